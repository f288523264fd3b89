//! Tells an import which rate each tax class has today, at the shop's own place.

use actix_web::web::{Data, Json};
use domain::Problem;
use domain::tax::{TaxClass, TaxRate};
use serve::{Insider, Refusal};
use shop::Shop;
use std::collections::BTreeMap;

pub(super) async fn read(shop: Data<Shop>, _: Insider) -> Result<Json<BTreeMap<TaxClass, TaxRate>>, Refusal> {
    let settings = shop.settings.loaded().await.map_err(Problem::from)?;
    let taxes = settings.pricing.taxes(None, settings.today(), &shop.currency);
    Ok(Json(taxes.rates.into_iter().map(|(class, tax)| (class, tax.rate)).collect()))
}
