//! The settings that an import of books needs. Only frontends know them.

use actix_web::web::Data;
use domain::Problem;
use domain::supplier::Supplier;
use serve::CallResult;
use settings::{SaveError, Setting, SettingsForm};
use shop::Shop;
use text::ENGLISH;
use wire::calls::{ReadImportSettings, StoreListLayout};
use wire::import::{ImportSettings, LayoutRequest, SupplierSettings};

pub(super) async fn read(shop: Data<Shop>, _: ReadImportSettings) -> CallResult<ReadImportSettings> {
    // Another frontend may have stored a layout or a supplier a moment ago.
    shop.settings.refresh().await;
    let settings = shop.settings.loaded().await.map_err(Problem::from)?;
    let taxes = settings.pricing.taxes(None, settings.today(), &shop.currency);
    let supplier = |supplier: &Supplier| SupplierSettings {
        names: supplier.names().cloned().collect(),
        layouts: settings.list_layouts(supplier),
    };
    Ok(ImportSettings {
        tax_rates: taxes.rates.into_iter().map(|(class, tax)| (class, tax.rate)).collect(),
        country: settings.country().map(|country| country.to_string()),
        promotion_rules: settings.promotion_rules(),
        suppliers: settings.suppliers().iter().map(supplier).collect(),
    })
}

pub(super) async fn store_layout(
    shop: Data<Shop>,
    StoreListLayout(request): StoreListLayout,
) -> CallResult<StoreListLayout> {
    let LayoutRequest { supplier, layout } = request;
    shop.settings.refresh().await;
    let settings = shop.settings.loaded().await.map_err(Problem::from)?;
    let supplier =
        settings.supplier(&supplier).ok_or_else(|| Problem::invalid("supplier", "there is no such supplier"))?;
    let texts = [(Setting::SupplierLayouts, settings.with_list_layout(supplier, layout))].into();
    match shop.settings.save(&SettingsForm { texts, ..SettingsForm::default() }, &shop.currency, ENGLISH).await {
        Ok(_) => Ok(()),
        Err(SaveError::Store(error)) => Err(Problem::from(error).into()),
        Err(SaveError::Refused(..)) => {
            Err(Problem::invalid("layout", "the settings can't be saved with this layout").into())
        }
    }
}
