//! The settings of invoices and credit notes.

use super::{Setting, ShopSettings};
use domain::order::Order;
use domain::tax::{Exemption, TaxClass};

impl ShopSettings {
    /// The empty settings without which no document is issued.
    pub fn missing_for_documents(&self) -> impl Iterator<Item = Setting> {
        [Setting::Name, Setting::Address, Setting::TaxNumber]
            .into_iter()
            .filter(|setting| self.text(*setting).is_empty())
    }

    /// The class of an article whose tax the invoice could only guess. Later documents have the rates of the invoice.
    pub fn class_without_rate(&self, order: &Order) -> Option<TaxClass> {
        if order.invoice().is_some() || order.terms.is_none() || order.buys_gift_card() {
            return None;
        }
        let taxes = order.taxes();
        let day = order.supply_ms().map_or_else(|| self.today(), |supply_ms| self.zone().day(supply_ms));
        let is_unclear = |item| {
            let is_zero_rated = taxes.tax(item).is_some_and(|tax| tax.exemption == Some(Exemption::ZeroRated));
            !self.pricing.is_tax_known(&taxes, item, day) || is_zero_rated && self.has_zero_without_reason()
        };
        order.ordered().lines.iter().map(|line| line.item).find(|item| is_unclear(*item)).map(|item| taxes.class(item))
    }

    /// Whether books and other goods have a rate where the shop is.
    pub(super) fn has_rates_for_all_goods(&self) -> bool {
        !self.pricing.tax_rates.is_empty()
            && !self.has_zero_without_reason()
            && (self.is_american() || !self.pricing.lacks_rate(&TaxClass::STANDARD, self.today()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(days: &str, years: &str) -> Result<(u8, u8), Vec<Setting>> {
        let texts = [(Setting::PaymentDays, days.to_owned()), (Setting::RetentionYears, years.to_owned())];
        match ShopSettings::read(texts.into(), text::ENGLISH) {
            Ok(settings) => Ok((settings.payment_days(), settings.retention_years())),
            Err(errors) => Err(errors.iter().map(|error| error.setting).collect()),
        }
    }

    #[test]
    fn periods_have_defaults_and_limits() {
        assert_eq!(read("", ""), Ok((14, 11)));
        assert_eq!(read("0", " 7 "), Ok((0, 7)));
        for (days, years) in [("181", "0"), ("-1", "31"), ("two weeks", "6.5")] {
            assert_eq!(read(days, years), Err(vec![Setting::PaymentDays, Setting::RetentionYears]));
        }
    }
}
