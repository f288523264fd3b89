//! Reads the texts of the settings, and collects the errors of all that can't be read.

use crate::access::Access;
use crate::address::postal_code_in;
use crate::supplier_records::with_former_names;
use crate::tax_rates::read_rates;
use crate::{Kind, Setting, SettingError, SettingTexts, ShopSettings, TAX_ADDED, TAX_INCLUDED, normalise, typed};
use domain::address::has_regions;
use pricing::{Destination, Pricing};
use serve::ShopUrl;
use text::Texts;

impl ShopSettings {
    /// Reads settings as staff type them. Empty ones are omitted.
    ///
    /// # Errors
    /// The errors of all settings that can't be read.
    pub fn read(mut values: SettingTexts, texts: Texts) -> Result<Self, Vec<SettingError>> {
        for text in values.values_mut() {
            *text = normalise(text);
        }
        values.retain(|_, text| !text.is_empty());
        let mut reader = Reader { values: &values, errors: Vec::new() };
        for setting in Setting::ALL {
            let limit = setting.kind().max_bytes();
            reader.read(setting, |text| {
                if text.len() > limit { Err(texts.setup().too_long(text.len(), limit)) } else { Ok(()) }
            });
        }
        let country = reader.read(Setting::Country, |text| typed::country(text, texts).map(Some));
        let region = reader.read(Setting::Region, |text| {
            country
                .filter(|country| has_regions(*country))
                .map(|country| typed::region(country, text, texts))
                .transpose()
        });
        let zone = reader.read(Setting::TimeZone, |text| typed::zone(text, texts));
        let delivery = reader.read(Setting::Delivery, |text| crate::delivery::read_rates(text, texts));
        let tax_rates = reader.read(Setting::Vat, |text| read_rates(text, texts));
        let adds_tax = reader.read(Setting::TaxMode, |text| match text {
            TAX_INCLUDED => Ok(false),
            TAX_ADDED => Ok(true),
            other => Err(texts.setup().no_tax_mode_value(other)),
        });
        let mails = reader.read(Setting::Mails, |text| text.parse().map_err(|line| texts.setup().no_mail_name(line)));
        let suppliers = reader.read(Setting::Suppliers, |text| crate::rows::suppliers::read(text, texts));
        let suppliers = with_former_names(&suppliers, values.get(&Setting::SupplierNames).map_or("", String::as_str));
        reader.check_mail_server(texts);
        reader.check_delivery_days(texts);
        for setting in Setting::ALL.into_iter().filter(|setting| matches!(setting.kind(), Kind::Period(..))) {
            reader.read(setting, |text| setting.kind().mistake(text, texts).map_or(Ok(()), Err));
        }
        if !reader.errors.is_empty() {
            return Err(reader.errors);
        }
        let address = values.get(&Setting::Address).map_or("", String::as_str);
        let home =
            country.map(|country| Destination { country, region, postal_code: postal_code_in(address, country) });
        Ok(Self {
            access: Access::from_texts(&values),
            texts: values,
            pricing: Pricing { home, delivery, tax_rates, adds_tax, ..Pricing::default() },
            loaded_zip_table: String::new(),
            zone,
            mails,
            suppliers,
            has_unclear_currency: false,
            unreadable: None,
            deployment: crate::Deployment::default(),
        })
    }
}

/// Reads the texts of settings, and collects their errors.
pub(super) struct Reader<'a> {
    values: &'a SettingTexts,
    errors: Vec<SettingError>,
}

impl Reader<'_> {
    /// Returns the default for a setting that is empty or wrong.
    pub(super) fn read<T: Default>(&mut self, setting: Setting, read: impl FnOnce(&str) -> Result<T, String>) -> T {
        let value = self.values.get(&setting).map(|text| read(text)).transpose();
        value.map_err(|message| self.errors.push(SettingError { setting, message })).ok().flatten().unwrap_or_default()
    }

    fn check_mail_server(&mut self, texts: Texts) {
        let text = |setting| self.values.get(&setting).map_or("", String::as_str);
        if text(Setting::Smtp).is_empty() {
            return;
        }
        let needs = [
            (Setting::Smtp, text(Setting::Smtp).parse::<mail::Server>().is_ok(), texts.setup().no_mail_server()),
            // The exact check is in `mistakes`, so that a stored address can always be read.
            (Setting::Email, text(Setting::Email).contains('@'), texts.setup().no_sender()),
            (
                Setting::Url,
                text(Setting::Url).is_empty() || text(Setting::Url).parse::<ShopUrl>().is_ok(),
                texts.setup().no_url(),
            ),
        ];
        let unmet = needs.into_iter().filter(|(_, is_valid, _)| !is_valid);
        self.errors.extend(unmet.map(|(setting, _, message)| SettingError { setting, message: message.into() }));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn settings(texts: &[(Setting, &str)]) -> Result<ShopSettings, Vec<SettingError>> {
        ShopSettings::read(texts.iter().map(|(setting, text)| (*setting, (*text).to_owned())).collect(), text::ENGLISH)
    }

    #[test]
    fn everything_that_is_wrong_is_reported_at_once() {
        let long = "x".repeat(201);
        let errors = settings(&[(Setting::Name, &long), (Setting::Country, "Germany"), (Setting::Vat, "DE")]);
        let named: Vec<&str> = errors.expect_err("three errors").iter().map(|error| error.setting.name()).collect();
        assert_eq!(named, ["name", "country", "vat"]);
        let blank = settings(&[(Setting::Name, " \r\n ")]).expect("valid");
        assert_eq!((blank.name(), blank.pages().count()), ("Bookend", 0));
    }
}
