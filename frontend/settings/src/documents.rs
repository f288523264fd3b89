//! The settings of invoices and credit notes.

use super::reader::Reader;
use super::{Setting, ShopSettings, typed};
use domain::billing::DEFAULT_RETENTION_YEARS;
use std::ops::RangeInclusive;
use text::Texts;

const DEFAULT_PAYMENT_DAYS: u8 = 14;
const PAYMENT_DAYS: RangeInclusive<u8> = 0..=180;
const RETENTION_YEARS: RangeInclusive<u8> = 1..=30;

impl Reader<'_> {
    pub(super) fn check_document_periods(&mut self, texts: Texts) {
        for (setting, range) in [(Setting::PaymentDays, PAYMENT_DAYS), (Setting::RetentionYears, RETENTION_YEARS)] {
            self.read(setting, |text| {
                let number = typed::number::<u8>(text).filter(|number| range.contains(number));
                number.ok_or_else(|| texts.desk_documents().no_period(range.start(), range.end()))
            });
        }
    }
}

impl ShopSettings {
    /// The days from the date of an invoice to its due date.
    pub fn payment_days(&self) -> u8 {
        typed::number(self.text(Setting::PaymentDays)).unwrap_or(DEFAULT_PAYMENT_DAYS)
    }

    /// The years for which a new document keeps the customer's name and address.
    pub fn retention_years(&self) -> u8 {
        typed::number(self.text(Setting::RetentionYears)).unwrap_or(DEFAULT_RETENTION_YEARS)
    }

    /// The empty settings without which no document is issued.
    pub fn missing_for_documents(&self) -> impl Iterator<Item = Setting> {
        [Setting::Name, Setting::Address, Setting::TaxNumber]
            .into_iter()
            .filter(|setting| self.text(*setting).is_empty())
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
