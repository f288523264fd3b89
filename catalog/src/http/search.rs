//! The search endpoint for the frontends.

use super::AppState;
use actix_web::web::Data;
use serve::{RawResponse, Refusal};
use wire::search::{SearchRequest, SearchResult};

pub(super) async fn search(app: Data<AppState>, request: SearchRequest) -> Result<RawResponse<SearchResult>, Refusal> {
    Ok(RawResponse::from_json(app.finder.answer(&app.store, request).await?.json()))
}
