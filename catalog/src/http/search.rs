//! The search endpoint for the frontends.

use super::AppState;
use actix_web::HttpResponse;
use actix_web::http::header::ContentType;
use actix_web::web::Data;
use serve::{Insider, Refusal, input};
use wire::search::SearchRequest;

/// Returns one page of results. A POST because the query has many fields; it changes nothing.
pub(super) async fn search(
    _: Insider,
    app: Data<AppState>,
    request: input::Json<SearchRequest>,
) -> Result<HttpResponse, Refusal> {
    let answer = app.finder.answer(&app.store, request.0).await.map_err(Refusal)?;
    Ok(HttpResponse::Ok().content_type(ContentType::json()).body(answer.json()))
}
