//! The settings of the shop that staff change at the desk: its contact details, delivery prices and legal texts.
//!
//! They are one object in the cart tier. Each frontend reads it every few seconds and keeps the last state, so no page waits for
//! it. A shop without carts has no settings.

mod cipher;
mod delivery;
mod edit;
mod history;
mod mail_texts;
mod record;
mod store;
mod vat;

use domain::customer::{Country, CustomerId, Handover, Terms};
use domain::{Money, Problem, ProblemKind, VatRate};
use public_api::customer::Customer;
use serve::{ShopUrl, clock};
use std::collections::BTreeMap;
use text::formats::utc;
use text::{Language, Texts};
use time::Date;

pub use delivery::{DeliveryCost, DeliveryCosts};
pub use edit::{Draft, SettingsForm};
pub use history::SettingChange;
pub use mail_texts::MailTexts;
pub use store::SaveError;
pub use store::{ChangeError, SettingsStore};
pub use vat::VatRates;
pub use vat::date as parse_date;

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
    /// Its country, which determines the VAT of collected books.
    Country,
    /// What a delivery costs, one line per country; see [`DeliveryCosts`].
    Delivery,
    /// The VAT rates of books; see [`VatRates`].
    Vat,
    /// How customers pay an invoice, such as the bank account.
    Bank,
    /// Its VAT or tax number, for invoices.
    TaxNumber,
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
    pub const ALL: [Self; 20] = [
        Self::Name,
        Self::Address,
        Self::Hours,
        Self::Email,
        Self::Phone,
        Self::Country,
        Self::Delivery,
        Self::Vat,
        Self::Bank,
        Self::TaxNumber,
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
            Self::Delivery => "delivery",
            Self::Vat => "vat",
            Self::Bank => "bank",
            Self::TaxNumber => "tax_number",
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
            | Self::TaxNumber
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
    country: Option<Country>,
    delivery: DeliveryCosts,
    vat: VatRates,
    mails: MailTexts,
}

impl ShopSettings {
    /// Reads settings as staff type them. Empty ones are omitted.
    ///
    /// # Errors
    /// The errors of all invalid settings.
    pub fn read(texts: BTreeMap<Setting, String>) -> Result<Self, Vec<SettingError>> {
        let mut texts = texts;
        for text in texts.values_mut() {
            *text = normalise(text);
        }
        texts.retain(|_, text| !text.is_empty());
        let mut errors = Vec::new();
        for (setting, text) in &texts {
            let most = setting.max_bytes();
            if text.len() > most {
                let message = format!("This text has {} bytes; at most {most}.", text.len());
                errors.push(SettingError { setting: *setting, message });
            }
        }
        let text = |setting| texts.get(&setting).map_or("", String::as_str);
        let mut note = |setting, message: String| errors.push(SettingError { setting, message });
        let country = Some(text(Setting::Country))
            .filter(|text| !text.is_empty())
            .and_then(|text| read_country(text).map_err(|error| note(Setting::Country, error)).ok());
        let delivery =
            text(Setting::Delivery).parse().map_err(|error| note(Setting::Delivery, error)).unwrap_or_default();
        let vat = text(Setting::Vat).parse().map_err(|error| note(Setting::Vat, error)).unwrap_or_default();
        let mails = text(Setting::Mails).parse().map_err(|error| note(Setting::Mails, error)).unwrap_or_default();
        if !text(Setting::Smtp).is_empty() {
            let needs = [
                (Setting::Smtp, text(Setting::Smtp).parse::<mail::Server>().is_ok(), "Write it like mail.example:587."),
                (Setting::Email, mail::is_address(text(Setting::Email)), "Mails need a valid sender."),
                (Setting::Url, text(Setting::Url).parse::<ShopUrl>().is_ok(), "Mails need the shop's web address."),
            ];
            needs
                .into_iter()
                .filter(|(_, is_valid, _)| !is_valid)
                .for_each(|(setting, _, message)| note(setting, message.into()));
        }
        if errors.is_empty() { Ok(Self { texts, country, delivery, vat, mails }) } else { Err(errors) }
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

    /// The pages of the shop that have a text.
    pub fn pages(&self) -> impl Iterator<Item = Setting> {
        Setting::PAGES.into_iter().filter(|page| self.texts.contains_key(page))
    }

    /// What deliveries cost. There are none if the shop does not deliver.
    pub fn delivery(&self) -> &DeliveryCosts {
        &self.delivery
    }

    /// The VAT rate of books that are delivered to this country, or collected in the shop.
    /// A country without a rate gets that of the shop's country.
    pub fn vat(&self, delivered_to: Option<Country>, on: Date) -> Option<VatRate> {
        delivered_to.into_iter().chain(self.country).find_map(|country| self.vat.rate(country, on))
    }

    /// Returns the customer with the shop's terms.
    ///
    /// # Errors
    /// If the shop does not deliver to the customer's country.
    pub fn recipient(&self, customer: Customer, language: Language) -> Result<Recipient, NoDelivery> {
        let country = customer.address.as_ref().map(|address| address.country);
        let cost = country.map(|country| self.delivery.to(country).cloned().ok_or(NoDelivery(country))).transpose()?;
        let vat = self.vat(country, utc(clock::now_ms()).date());
        Ok(Recipient { customer, cost, vat, language })
    }
}

/// Reads a country that has a name.
fn read_country(text: &str) -> Result<Country, String> {
    let country = text.parse::<Country>().ok().filter(|country| text::countries::is_known(*country));
    country.ok_or_else(|| format!("“{text}” is no country. Use its two capital letters, such as DE."))
}

/// The shop does not deliver to this country.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("the shop does not deliver to {0}")]
pub struct NoDelivery(pub Country);

impl From<NoDelivery> for Problem {
    fn from(NoDelivery(country): NoDelivery) -> Self {
        let detail = format!(
            "The shop does not deliver to {country}: nothing was bought. GET /api/v1/shop lists the countries."
        );
        Self::definite(409, ProblemKind::NoDelivery, detail).at("customer.address.country")
    }
}

/// A customer with the shop's terms at the time of the order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Recipient {
    /// The customer.
    pub customer: Customer,
    /// What the delivery costs; `None` for a collection.
    pub cost: Option<DeliveryCost>,
    vat: Option<VatRate>,
    language: Language,
}

impl Recipient {
    /// The terms of an order whose books cost this many cents.
    pub fn terms(&self, id: CustomerId, books_cents: u64) -> Terms {
        Terms {
            customer: id,
            handover: if self.cost.is_some() { Handover::Delivery } else { Handover::Collection },
            payment: self.customer.payment,
            delivery: self.cost.as_ref().map_or(Money::default(), |cost| cost.price_for(books_cents)),
            vat: self.vat,
            language: self.language.tag().into(),
            books: Vec::new(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn settings(texts: &[(Setting, &str)]) -> Result<ShopSettings, Vec<SettingError>> {
        ShopSettings::read(texts.iter().map(|(setting, text)| (*setting, (*text).to_owned())).collect())
    }

    fn customer(country: Option<&str>) -> Customer {
        let mut customer = serde_json::json!({"name": "Ada", "email": "ada@example.org", "payment": "invoice"});
        if let Some(country) = country {
            customer["address"] =
                serde_json::json!({"street": "Main St 1", "postal_code": "1", "city": "X", "country": country});
        }
        serde_json::from_value(customer).expect("a customer")
    }

    #[test]
    fn an_order_gets_the_terms_of_the_customers_country() {
        let texts = [
            (Setting::Country, "DE"),
            (Setting::Delivery, "DE 3,90; 0 from 30\nAT 7.90"),
            (Setting::Vat, "DE 7\nAT 10"),
        ];
        let settings = settings(&texts).expect("valid settings");
        let terms = |country: Option<&str>, cents| {
            let recipient = settings.recipient(customer(country), Language::English).expect("a recipient");
            let terms = recipient.terms(CustomerId(uuid::Uuid::nil()), cents);
            (terms.handover, terms.delivery.cents(), terms.vat.map(|rate| rate.to_string()))
        };
        assert_eq!(terms(None, 1000), (Handover::Collection, 0, Some("7".into())));
        assert_eq!(terms(Some("DE"), 2999), (Handover::Delivery, 390, Some("7".into())));
        assert_eq!(terms(Some("DE"), 3000), (Handover::Delivery, 0, Some("7".into())));
        assert_eq!(terms(Some("AT"), 3000), (Handover::Delivery, 790, Some("10".into())));
        let france = "FR".parse().expect("a country");
        assert_eq!(settings.recipient(customer(Some("FR")), Language::English), Err(NoDelivery(france)));
        assert!(
            ShopSettings::default().recipient(customer(Some("DE")), Language::English).is_err(),
            "a shop without prices does not deliver"
        );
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
