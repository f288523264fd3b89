//! The settings that an import of books needs. Only frontends know them.

use actix_web::web::{Data, Json};
use domain::Problem;
use domain::tax::{TaxClass, TaxRate};
use serve::{Insider, Refusal};
use shop::Shop;
use std::collections::BTreeMap;

pub(super) async fn tax_rates(shop: Data<Shop>, _: Insider) -> Result<Json<BTreeMap<TaxClass, TaxRate>>, Refusal> {
    let settings = shop.settings.loaded().await.map_err(Problem::from)?;
    let taxes = settings.pricing.taxes(None, settings.today(), &shop.currency);
    Ok(Json(taxes.rates.into_iter().map(|(class, tax)| (class, tax.rate)).collect()))
}

pub(super) async fn suppliers(_: Insider, shop: Data<Shop>) -> Result<Json<Vec<String>>, Refusal> {
    let settings = shop.settings.loaded().await.map_err(Problem::from)?;
    Ok(Json(settings.suppliers().iter().map(|supplier| supplier.name.clone()).collect()))
}
