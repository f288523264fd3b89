//! Finds settings that can be read, but can't be meant.
//!
//! The desk refuses to save them. Those that are stored already stay in force, and `/desk/today` warns about them: a shop must not
//! lose its settings to a stricter check.

use super::rows::suppliers::is_wrong_email;
use super::{Setting, SettingError, ShopSettings};
use domain::Money;
use domain::calendar::Date;
use domain::money::has_decimals;
use domain::tax::TaxClass;
use serve::ShopUrl;
use text::Texts;

/// The settings that decide together whether the tax is right.
const TAX_SETTINGS: [Setting; 3] = [Setting::Country, Setting::Region, Setting::Vat];
/// The settings that decide together whether customers can pay.
const PAYMENT_SETTINGS: [Setting; 3] = [Setting::CollectionPayments, Setting::DeliveryPayments, Setting::Bank];
/// The settings that decide together whether a reminder comes in time.
const COLLECTION_SETTINGS: [Setting; 3] = [Setting::CollectionDays, Setting::ReminderDays, Setting::LapseDays];
/// The settings that can be wrong because the shop has a key for online payments, or has none.
const KEY_SETTINGS: [Setting; 3] = [Setting::CollectionPayments, Setting::DeliveryPayments, Setting::Url];

impl ShopSettings {
    /// Returns the mistakes of these settings on a day.
    pub fn mistakes(&self, day: Date, currency: &str, texts: Texts) -> Vec<SettingError> {
        if let Some(Err(errors)) = self.unreadable.clone().map(|values| Self::read(values, texts)) {
            let explain =
                |error: SettingError| SettingError { message: texts.setup().unreadable(&error.message), ..error };
            return errors.into_iter().map(explain).collect();
        }
        let mistakes = self.tax_mistake(day, texts).into_iter().chain(self.delivery_mistake(currency, texts));
        let mistakes = mistakes.chain(self.payment_mistakes(texts)).chain(self.key_mistakes(currency, texts));
        let mistakes = mistakes.chain(self.kind_mistakes(texts)).chain(self.reminder_mistake(texts));
        mistakes
            .chain(self.return_mistake(texts))
            .chain(self.url_mistake(texts))
            .chain(self.sender_mistake(texts))
            .chain(self.supplier_mistake(texts))
            .chain(self.supplier_email_mistake(texts))
            .collect()
    }

    /// Returns the mistakes that have to do with the changed settings.
    pub(super) fn new_mistakes(&self, changed: &[Setting], currency: &str, texts: Texts) -> Vec<SettingError> {
        let is_new = |error: &SettingError| {
            let is_related =
                |group: &[Setting; 3]| group.contains(&error.setting) && changed.iter().any(|one| group.contains(one));
            changed.contains(&error.setting)
                || [TAX_SETTINGS, PAYMENT_SETTINGS, COLLECTION_SETTINGS].iter().any(is_related)
                || (matches!(error.setting, Setting::Url | Setting::Email) && changed.contains(&Setting::Smtp))
                || (changed.contains(&Setting::StripeKey) && KEY_SETTINGS.contains(&error.setting))
        };
        self.mistakes(self.today(), currency, texts).into_iter().filter(is_new).collect()
    }

    /// Returns the mistakes of the texts that their setting's kind does not accept.
    pub(super) fn kind_mistakes(&self, texts: Texts) -> impl Iterator<Item = SettingError> {
        self.texts.iter().filter_map(move |(&setting, text)| {
            Some(SettingError { setting, message: setting.kind().mistake(text, texts)? })
        })
    }

    fn supplier_mistake(&self, texts: Texts) -> Option<SettingError> {
        let message = || texts.desk_supply().needs_supplier().into();
        (self.offers_sold_out() && self.suppliers().is_empty())
            .then(|| SettingError { setting: Setting::OffersSoldOut, message: message() })
    }

    fn supplier_email_mistake(&self, texts: Texts) -> Option<SettingError> {
        let supplier = self.suppliers().iter().find(|supplier| is_wrong_email(&supplier.email))?;
        Some(SettingError { setting: Setting::Suppliers, message: texts.desk_supply().wrong_email_of(&supplier.name) })
    }

    fn sender_mistake(&self, texts: Texts) -> Option<SettingError> {
        (!self.text(Setting::Smtp).is_empty() && !mail::is_address(self.text(Setting::Email)))
            .then(|| SettingError { setting: Setting::Email, message: texts.setup().no_sender().into() })
    }

    fn url_mistake(&self, texts: Texts) -> Option<SettingError> {
        let public_url = &self.deployment.url;
        let message = if self.url().is_empty() && self.sender().is_some() {
            texts.setup().no_url().into()
        } else if self.deployment.has_public_url && self.url().parse::<ShopUrl>() != public_url.parse() {
            texts.setup().other_url(public_url)
        } else {
            return None;
        };
        Some(SettingError { setting: Setting::Url, message })
    }

    fn tax_mistake(&self, day: Date, texts: Texts) -> Option<SettingError> {
        if self.pricing.tax_rates.is_empty() {
            return None;
        }
        let (setting, message) = match (crate::tax_rates::mistake(&self.pricing.tax_rates, texts), &self.pricing.home) {
            (Some(mistake), _) => (Setting::Vat, mistake),
            (None, None) => (Setting::Country, texts.setup().country_missing().into()),
            (None, Some(home)) if home.region.is_none() && self.pricing.tax_rates.has_regions(home.country) => {
                (Setting::Region, texts.setup().region_missing().into())
            }
            (None, Some(home)) if !self.pricing.tax_rates.has_rate(home, &TaxClass::BOOKS, day) => {
                let country = text::countries::name(home.country, texts.language);
                let place =
                    home.region.as_ref().map_or_else(|| country.clone(), |region| format!("{region}, {country}"));
                (Setting::Vat, texts.setup().no_rate_today(place))
            }
            (None, Some(_)) => return None,
        };
        Some(SettingError { setting, message })
    }

    fn delivery_mistake(&self, currency: &str, texts: Texts) -> Option<SettingError> {
        let prices = self
            .delivery()
            .all()
            .iter()
            .flat_map(|rate| rate.tariff.steps.iter().map(|(_, price)| *price).chain([rate.tariff.price]));
        let mut fractions = prices.map(Money::cents).filter(|cents| !has_decimals(currency) && cents % 100 != 0);
        let fraction =
            fractions.next().map(|cents| texts.setup().fraction_of_coin(texts.money(cents.into(), currency)));
        let message = fraction
            .or_else(|| self.delivery().all().iter().find_map(|rate| crate::delivery::useless_code(rate, texts)))?;
        Some(SettingError { setting: Setting::Delivery, message })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use Setting::{Country, Delivery, Hours, Region, Vat};
    use text::ENGLISH;

    fn refused(values: &[(Setting, &str)], changed: Setting, currency: &str) -> Vec<Setting> {
        let values = values.iter().map(|(setting, text)| (*setting, (*text).to_owned())).collect();
        let settings = ShopSettings::read(values, ENGLISH).expect("they can be read");
        settings.new_mistakes(&[changed], currency, ENGLISH).iter().map(|error| error.setting).collect()
    }

    #[test]
    fn rates_need_the_place_of_the_shop_and_a_rate_for_it() {
        assert_eq!(refused(&[(Vat, "DE 7")], Vat, "€"), [Country]);
        assert_eq!(refused(&[(Country, "DE"), (Vat, "DE 7 from 2999-01-01")], Vat, "€"), [Vat]);
        assert_eq!(refused(&[(Country, "DE"), (Vat, "AT 10\nDE standard 19")], Country, "€"), [Vat]);
        assert_eq!(refused(&[(Country, "US"), (Vat, "US-NY 4")], Vat, "$"), [Region]);
        assert_eq!(refused(&[(Country, "US"), (Region, "NY"), (Vat, "US-NY 4")], Vat, "$"), []);
    }

    #[test]
    fn a_delivery_costs_whole_yen() {
        assert_eq!(refused(&[(Delivery, "JP 350.50")], Delivery, "JPY"), [Delivery]);
        assert_eq!(refused(&[(Delivery, "JP 350; 0 from 5000")], Delivery, "JPY"), []);
    }

    #[test]
    fn bank_details_stay_while_customers_pay_in_advance() {
        assert_eq!(
            refused(&[(Setting::DeliveryPayments, "in-advance")], Setting::Bank, "€"),
            [Setting::DeliveryPayments]
        );
    }

    #[test]
    fn an_address_that_gets_no_mail_can_be_read_but_not_saved() {
        use Setting::{Email, Smtp, Suppliers, Url};
        let values = [
            (Smtp, "mail.example.org"),
            (Url, "https://example.org"),
            (Email, "shop@my_books.example"),
            (Suppliers, "Zinn; orders@my_wholesaler.example; 17:00; 1"),
        ];
        for (changed, expected) in [(Hours, &[][..]), (Email, &[Email]), (Smtp, &[Email]), (Suppliers, &[Suppliers])] {
            assert_eq!(refused(&values, changed, "€"), expected, "{changed:?}");
        }
    }

    #[test]
    fn a_stored_mistake_does_not_stop_other_changes() {
        assert_eq!(refused(&[(Vat, "DE 7\nDE 9 from 27-01-01"), (Hours, "9-5")], Hours, "€"), []);
    }
}
