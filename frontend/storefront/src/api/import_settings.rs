//! The settings that an import of books needs. Only frontends know them.

use actix_web::web::{Data, Json};
use domain::Problem;
use domain::supplier::Supplier;
use serve::{Insider, Refusal, input};
use settings::{SaveError, Setting, SettingsForm};
use shop::Shop;
use text::ENGLISH;
use wire::import::{ImportSettings, LayoutRequest, SupplierSettings};

pub(super) async fn read(_: Insider, shop: Data<Shop>) -> Result<Json<ImportSettings>, Refusal> {
    // Another frontend may have stored a layout or a supplier a moment ago.
    shop.settings.refresh().await;
    let settings = shop.settings.loaded().await.map_err(Problem::from)?;
    let taxes = settings.pricing.taxes(None, settings.today(), &shop.currency);
    let supplier = |supplier: &Supplier| SupplierSettings {
        names: supplier.names().cloned().collect(),
        layouts: settings.list_layouts(supplier),
    };
    Ok(Json(ImportSettings {
        tax_rates: taxes.rates.into_iter().map(|(class, tax)| (class, tax.rate)).collect(),
        country: settings.country().map(|country| country.to_string()),
        promotion_rules: settings.promotion_rules(),
        suppliers: settings.suppliers().iter().map(supplier).collect(),
    }))
}

pub(super) async fn store_layout(
    _: Insider,
    shop: Data<Shop>,
    request: input::Json<LayoutRequest>,
) -> Result<Json<()>, Refusal> {
    let LayoutRequest { supplier, layout } = request.0;
    shop.settings.refresh().await;
    let settings = shop.settings.loaded().await.map_err(Problem::from)?;
    let supplier =
        settings.supplier(&supplier).ok_or_else(|| Problem::invalid("supplier", "there is no such supplier"))?;
    let texts = [(Setting::SupplierLayouts, settings.with_list_layout(supplier, layout))].into();
    match shop.settings.save(&SettingsForm { texts, ..SettingsForm::default() }, &shop.currency, ENGLISH).await {
        Ok(_) => Ok(Json(())),
        Err(SaveError::Store(error)) => Err(Problem::from(error).into()),
        Err(SaveError::Refused(..)) => {
            Err(Problem::invalid("layout", "the settings can't be saved with this layout").into())
        }
    }
}
