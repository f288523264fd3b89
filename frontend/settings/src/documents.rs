//! The settings of invoices and credit notes.

use super::{Setting, ShopSettings};

impl ShopSettings {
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
