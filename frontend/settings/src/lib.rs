//! The settings of the shop that staff change at the desk: its contact details, delivery prices and legal texts.
//!
//! They are one object in the cart tier. Each frontend reads it every few seconds and keeps the last state, so no page waits for
//! it. A shop without carts has no settings.

mod cipher;
mod delivery;
mod documents;
mod edit;
mod history;
pub mod legal_text;
mod mail_texts;
mod mistakes;
pub mod payment;
pub mod payments;
mod quote;
mod record;
mod store;
mod tax_in_prices;
mod tax_rates;
mod typed;

use domain::address::has_regions;
use domain::calendar::{Date, Zone};
use domain::customer::Country;
use domain::tax::TaxClass;
use serve::{ShopUrl, clock};
use std::collections::BTreeMap;
use tax_rates::TaxRates;
use text::Texts;

pub use delivery::{DeliveryCost, DeliveryCosts};
pub use edit::{Draft, SettingsForm};
pub use history::SettingChange;
pub use mail_texts::MailTexts;
pub use quote::{Destination, NoDelivery, QuoteLine, Recipient, RecipientError};
pub use store::SaveError;
pub use store::{ChangeError, SettingsStore};
pub use tax_in_prices::TaxInPrices;

/// The value of [`Setting::TaxMode`] for prices that include tax, which is the default.
pub const TAX_INCLUDED: &str = "included";
/// The value of [`Setting::TaxMode`] for tax that the checkout adds.
pub const TAX_ADDED: &str = "added";

/// A setting.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Setting {
    /// The name of the shop.
    Name,
    /// Its postal address.
    Address,
    /// Its opening hours.
    Hours,
    /// Its e-mail address.
    Email,
    /// Its phone number.
    Phone,
    /// Its country, which determines the tax of collected books.
    Country,
    /// Its state or province, where the tax depends on that.
    Region,
    /// Its time zone.
    TimeZone,
    /// What a delivery costs, one line per country; see [`DeliveryCosts`].
    Delivery,
    /// The tax rates, one on each line.
    Vat,
    /// Whether tax is [included](TAX_INCLUDED) in the prices or [added](TAX_ADDED).
    TaxMode,
    /// The ways to pay for a collection; see [`payments`].
    CollectionPayments,
    /// The ways to pay for a delivery.
    DeliveryPayments,
    /// The days after which an order that is not paid in advance lapses.
    AdvanceDays,
    /// The days for which a packed collection is kept.
    CollectionDays,
    /// How customers pay an invoice, such as the bank account.
    Bank,
    /// Its VAT or tax number, for invoices.
    TaxNumber,
    /// The days from the date of an invoice to its due date.
    PaymentDays,
    /// The years for which an invoice keeps the customer's address.
    RetentionYears,
    /// The shop's address for links in mails. The address in a request can be forged, so it is not used.
    Url,
    /// The host and port of the mail server.
    Smtp,
    /// The user name at the mail server.
    SmtpUser,
    /// The password at the mail server. It is stored encrypted, and no page shows it.
    SmtpPassword,
    /// The shop's own texts in mails; see [`MailTexts`].
    Mails,
    /// Legal notice that names the owner of the shop.
    Imprint,
    /// The terms of sale.
    Terms,
    /// The privacy policy.
    Privacy,
    /// The shipping information.
    Shipping,
    /// How to withdraw from a purchase.
    Withdrawal,
}

impl Setting {
    /// Returns the title of the page that shows this setting. Other settings have no page.
    pub fn page_title(self, texts: Texts) -> &'static str {
        match self {
            Self::Imprint => texts.legal().imprint(),
            Self::Terms => texts.legal().terms(),
            Self::Privacy => texts.legal().privacy(),
            Self::Shipping => texts.legal().shipping(),
            Self::Withdrawal => texts.legal().withdrawal(),
            _ => "",
        }
    }

    /// All settings, in the order of the desk.
    pub const ALL: [Self; 29] = [
        Self::Name,
        Self::Address,
        Self::Hours,
        Self::Email,
        Self::Phone,
        Self::Country,
        Self::Region,
        Self::TimeZone,
        Self::Delivery,
        Self::Vat,
        Self::TaxMode,
        Self::CollectionPayments,
        Self::DeliveryPayments,
        Self::AdvanceDays,
        Self::CollectionDays,
        Self::Bank,
        Self::TaxNumber,
        Self::PaymentDays,
        Self::RetentionYears,
        Self::Url,
        Self::Smtp,
        Self::SmtpUser,
        Self::SmtpPassword,
        Self::Mails,
        Self::Imprint,
        Self::Terms,
        Self::Privacy,
        Self::Shipping,
        Self::Withdrawal,
    ];

    /// The settings that have a page of their own.
    pub const PAGES: [Self; 5] = [Self::Imprint, Self::Terms, Self::Privacy, Self::Shipping, Self::Withdrawal];

    /// Its name in forms, addresses and in the stored object.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Name => "name",
            Self::Address => "address",
            Self::Hours => "hours",
            Self::Email => "email",
            Self::Phone => "phone",
            Self::Country => "country",
            Self::Region => "region",
            Self::TimeZone => "time_zone",
            Self::TaxMode => "tax_mode",
            Self::Delivery => "delivery",
            Self::Vat => "vat",
            Self::CollectionPayments => "collection_payments",
            Self::DeliveryPayments => "delivery_payments",
            Self::AdvanceDays => "advance_days",
            Self::CollectionDays => "collection_days",
            Self::Bank => "bank",
            Self::TaxNumber => "tax_number",
            Self::PaymentDays => "payment_days",
            Self::RetentionYears => "retention_years",
            Self::Url => "url",
            Self::Smtp => "smtp",
            Self::SmtpUser => "smtp_user",
            Self::SmtpPassword => "smtp_password",
            Self::Mails => "mails",
            Self::Imprint => "imprint",
            Self::Terms => "terms",
            Self::Privacy => "privacy",
            Self::Shipping => "shipping",
            Self::Withdrawal => "withdrawal",
        }
    }

    /// Returns the setting with this name.
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|setting| setting.name() == name)
    }

    /// Maximum length in bytes.
    pub const fn max_bytes(self) -> usize {
        match self {
            Self::Name
            | Self::Email
            | Self::Phone
            | Self::Country
            | Self::Region
            | Self::TimeZone
            | Self::TaxMode
            | Self::CollectionPayments
            | Self::DeliveryPayments
            | Self::AdvanceDays
            | Self::CollectionDays
            | Self::TaxNumber
            | Self::PaymentDays
            | Self::RetentionYears
            | Self::Url
            | Self::Smtp
            | Self::SmtpUser => 200,
            Self::Address | Self::Hours | Self::Bank | Self::SmtpPassword => 1_000,
            Self::Delivery | Self::Vat | Self::Mails => 20_000,
            Self::Imprint | Self::Terms | Self::Privacy | Self::Shipping | Self::Withdrawal => record::MAX_BYTES,
        }
    }
}

/// The texts of settings, valid or not.
pub(crate) type SettingTexts = BTreeMap<Setting, String>;

/// Returns a text as it is stored, whichever line ends a browser sends.
fn normalise(text: &str) -> String {
    text.replace("\r\n", "\n").trim().into()
}

/// Why a setting is refused.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{message}")]
pub struct SettingError {
    /// The setting.
    pub setting: Setting,
    /// The error message.
    pub message: String,
}

/// The settings of a shop. The default has none.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ShopSettings {
    texts: BTreeMap<Setting, String>,
    /// Where the shop is.
    home: Option<Destination>,
    delivery: DeliveryCosts,
    tax_rates: TaxRates,
    adds_tax: bool,
    zone: Zone,
    mails: MailTexts,
}

impl ShopSettings {
    /// Reads settings as staff type them. Empty ones are omitted.
    ///
    /// # Errors
    /// The errors of all settings that can't be read.
    pub fn read(mut values: BTreeMap<Setting, String>, texts: Texts) -> Result<Self, Vec<SettingError>> {
        for text in values.values_mut() {
            *text = normalise(text);
        }
        values.retain(|_, text| !text.is_empty());
        let mut reader = Reader { values: &values, errors: Vec::new() };
        for setting in Setting::ALL {
            let limit = setting.max_bytes();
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
        let delivery = reader.read(Setting::Delivery, |text| DeliveryCosts::read(text, texts));
        let tax_rates = reader.read(Setting::Vat, |text| TaxRates::read(text, texts));
        let adds_tax = reader.read(Setting::TaxMode, |text| match text {
            TAX_INCLUDED => Ok(false),
            TAX_ADDED => Ok(true),
            other => Err(texts.setup().no_tax_mode_value(other)),
        });
        let mails = reader.read(Setting::Mails, |text| text.parse().map_err(|line| texts.setup().no_mail_name(line)));
        reader.check_mail_server(texts);
        reader.check_document_periods(texts);
        if !reader.errors.is_empty() {
            return Err(reader.errors);
        }
        let home = country.map(|country| Destination { country, region });
        Ok(Self { texts: values, home, delivery, tax_rates, adds_tax, zone, mails })
    }

    /// The text of a setting; empty if there is none.
    pub fn text(&self, setting: Setting) -> &str {
        self.texts.get(&setting).map_or("", String::as_str)
    }

    /// The name of the shop.
    pub fn name(&self) -> &str {
        Some(self.text(Setting::Name)).filter(|name| !name.is_empty()).unwrap_or("Bookend")
    }

    /// The lines of the postal address.
    pub fn address(&self) -> impl Iterator<Item = &str> {
        self.text(Setting::Address).lines()
    }

    /// The lines of the shop's address, hours, phone number and e-mail address.
    pub fn contact(&self) -> impl Iterator<Item = &str> {
        [Setting::Address, Setting::Hours, Setting::Phone, Setting::Email]
            .into_iter()
            .flat_map(|setting| self.text(setting).lines())
    }

    /// The sender of mails; `None` without a mail server.
    pub fn sender(&self) -> Option<mail::Sender<'_>> {
        Some(mail::Sender {
            server: self.text(Setting::Smtp).parse().ok()?,
            user: self.text(Setting::SmtpUser),
            password: self.text(Setting::SmtpPassword),
            name: self.name(),
            address: self.text(Setting::Email),
        })
    }

    /// The link to a page of the shop, for a mail.
    pub fn link(&self, path: &str) -> String {
        format!("{}{path}", self.text(Setting::Url).trim_end_matches('/'))
    }

    /// The shop's own texts in mails.
    pub fn mails(&self) -> &MailTexts {
        &self.mails
    }

    /// The pages of the shop that have a text. That about shipping needs none if the shop delivers: it lists the costs.
    pub fn pages(&self) -> impl Iterator<Item = Setting> {
        let lists_costs = |page: &Setting| matches!(page, Setting::Shipping) && !self.delivery.all().is_empty();
        Setting::PAGES.into_iter().filter(move |page| self.texts.contains_key(page) || lists_costs(page))
    }

    /// What deliveries cost. There are none if the shop does not deliver.
    pub fn delivery(&self) -> &DeliveryCosts {
        &self.delivery
    }

    /// The shop's country.
    pub fn country(&self) -> Option<Country> {
        self.home.as_ref().map(|home| home.country)
    }

    /// The shop's time zone.
    pub const fn zone(&self) -> &Zone {
        &self.zone
    }

    /// The current day in the shop's time zone.
    pub fn today(&self) -> Date {
        self.zone.day(clock::now_ms())
    }

    /// Whether tax is added to the prices at the checkout; otherwise they include it.
    pub const fn adds_tax(&self) -> bool {
        self.adds_tax
    }

    /// Whether the shop's own books have the rate zero, and the line does not say why.
    pub fn has_zero_without_reason(&self) -> bool {
        self.home.as_ref().is_some_and(|home| self.tax_rates.has_zero_without_reason(home, self.today()))
    }

    /// Whether the tax of a delivery to this country depends on its state or province.
    pub fn taxes_by_region(&self, country: Country) -> bool {
        self.tax_rates.has_regions(country)
    }

    /// The tax classes that articles can have: `books`, `standard`, and those that have a rate.
    pub fn tax_classes(&self) -> Vec<TaxClass> {
        self.tax_rates.classes()
    }
}

/// Reads the texts of settings, and collects their errors.
struct Reader<'a> {
    values: &'a SettingTexts,
    errors: Vec<SettingError>,
}

impl Reader<'_> {
    /// Returns the default for a setting that is empty or wrong.
    fn read<T: Default>(&mut self, setting: Setting, read: impl FnOnce(&str) -> Result<T, String>) -> T {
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
            (Setting::Email, mail::is_address(text(Setting::Email)), texts.setup().no_sender()),
            (Setting::Url, text(Setting::Url).parse::<ShopUrl>().is_ok(), texts.setup().no_url()),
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
