//! The data of customers: stores what frontends have encrypted, and returns it.

use super::AppState;
use crate::missing_customers;
use actix_web::web::Data;
use domain::{Problem, ProblemKind};
use futures::TryFutureExt as _;
use futures::future::try_join_all;
use order_rules::Command;
use order_rules::calls::{FetchCustomers, ReadCustomer, StoreCustomers};
use serve::{CallResult, RawResponse, Refusal};
use wire::call::Blob;

pub(super) async fn keep(app: Data<AppState>, StoreCustomers(customers): StoreCustomers) -> CallResult<StoreCustomers> {
    let keep = |customer| app.coordinator.replica.execute(Command::Keep(customer)).map_ok(drop);
    Ok(try_join_all(customers.into_iter().map(keep)).await?)
}

pub(super) async fn fetch(app: Data<AppState>, _: FetchCustomers) -> CallResult<FetchCustomers> {
    let unavailable = |detail: String| Problem::definite(ProblemKind::PeerUnavailable, detail);
    missing_customers::fetch(&app.coordinator).await.map_err(unavailable)?;
    Ok(())
}

pub(super) async fn show(app: Data<AppState>, ReadCustomer { id }: ReadCustomer) -> Result<RawResponse<Blob>, Refusal> {
    let none = || Problem::definite(ProblemKind::NoSuchCustomer, "this replica has no data with this id");
    let sealed = app.coordinator.store.customer(id).await?.ok_or_else(none)?;
    Ok(RawResponse::from_bytes(sealed))
}
