//! The data of customers: stores what frontends have encrypted, and returns it.

use super::AppState;
use crate::missing_customers;
use actix_web::HttpResponse;
use actix_web::http::header::ContentType;
use actix_web::web::{Data, Json, Path};
use domain::customer::{CustomerId, SealedCustomer};
use domain::{Problem, ProblemKind};
use futures::TryFutureExt as _;
use futures::future::try_join_all;
use order_rules::Command;
use serve::{Insider, Refusal, input};

/// Stores the data of several customers. A repetition changes nothing. The answer has an element for each.
pub(super) async fn keep(
    _: Insider,
    app: Data<AppState>,
    customers: input::Json<Vec<SealedCustomer>>,
) -> Result<Json<Vec<()>>, Refusal> {
    let keep = |customer| app.coordinator.replica.execute(Command::Keep(customer)).map_ok(drop);
    Ok(Json(try_join_all(customers.into_inner().into_iter().map(keep)).await?))
}

/// Fetches the data that orders name and this replica lacks, before a peer that has them is stopped.
pub(super) async fn fetch(_: Insider, app: Data<AppState>) -> Result<Json<()>, Refusal> {
    let unavailable = |detail: String| Problem::definite(ProblemKind::PeerUnavailable, detail);
    missing_customers::fetch(&app.coordinator).await.map_err(unavailable)?;
    Ok(Json(()))
}

pub(super) async fn show(_: Insider, app: Data<AppState>, id: Path<String>) -> Result<HttpResponse, Refusal> {
    let none = || Problem::definite(ProblemKind::NoSuchCustomer, "this replica has no data with this id");
    let sealed = app.coordinator.store.customer(parse(&id)?).await?.ok_or_else(none)?;
    Ok(HttpResponse::Ok().content_type(ContentType::octet_stream()).body(sealed))
}

fn parse(id: &str) -> Result<CustomerId, Problem> {
    id.parse().map_err(|error: domain::NotValid| Problem::invalid("id", error.to_string()))
}
