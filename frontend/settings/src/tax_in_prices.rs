//! Whether the prices that pages show include tax.

use super::{Destination, ShopSettings};
use domain::ItemId;
use domain::address::regions;
use domain::tax::{TaxClass, TaxRate, Taxes};

/// How tax relates to the price of an article.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TaxInPrices {
    /// The shop has no rate for it, or a rate of zero.
    NotCharged,
    /// The price includes it.
    Included,
    /// The checkout adds it, at least for some destinations.
    Added,
}

impl ShopSettings {
    /// Returns how tax relates to the prices of articles of these classes today.
    pub fn tax_in_prices(&self, classes: &[TaxClass], currency: &str) -> TaxInPrices {
        let today = self.today();
        let is_taxed = |destination: Option<&Destination>| {
            let taxes = self.taxes(destination, today, currency);
            classes.iter().any(|class| has_rate(&taxes, class))
        };
        if !self.adds_tax() {
            return if is_taxed(None) { TaxInPrices::Included } else { TaxInPrices::NotCharged };
        }
        let mut destinations = self.delivery().all().iter().flat_map(|cost| {
            let regions = regions(cost.country).iter().map(|(code, _)| Some((*code).to_owned()));
            regions.chain([None]).map(|region| Destination { country: cost.country, region })
        });
        let is_added = is_taxed(None) || destinations.any(|destination| is_taxed(Some(&destination)));
        if is_added { TaxInPrices::Added } else { TaxInPrices::NotCharged }
    }
}

fn has_rate(taxes: &Taxes, class: &TaxClass) -> bool {
    // `Taxes` knows which rate a class without its own gets, but only for an article.
    let article = ItemId(1);
    let taxes = Taxes { classes: vec![(article, class.clone())], ..taxes.clone() };
    taxes.tax(article).is_some_and(|tax| tax.rate != TaxRate::ZERO)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Setting;

    #[test]
    fn tax_is_named_only_where_it_is_charged() {
        let (books, both) = (&[TaxClass::BOOKS][..], &[TaxClass::BOOKS, TaxClass::STANDARD][..]);
        for (country, vat, mode, classes, expected) in [
            ("DE", "", "", both, TaxInPrices::NotCharged),
            ("DE", "DE 7", "", books, TaxInPrices::Included),
            ("GB", "GB 0\nGB standard 20", "", books, TaxInPrices::NotCharged),
            ("GB", "GB 0\nGB standard 20", "", both, TaxInPrices::Included),
            ("US", "US 0", "added", books, TaxInPrices::NotCharged),
            ("US", "US 0\nUS-NY 8.875", "added", books, TaxInPrices::Added),
        ] {
            let delivery = format!("{country} 5");
            let texts = [("country", country), ("vat", vat), ("tax_mode", mode), ("delivery", delivery.as_str())];
            let texts = texts.map(|(name, text)| (Setting::named(name).expect("a setting"), text.to_owned()));
            let settings = ShopSettings::read(texts.into(), text::ENGLISH).expect("valid settings");
            assert_eq!(settings.tax_in_prices(classes, "$"), expected, "{vat}");
        }
    }
}
