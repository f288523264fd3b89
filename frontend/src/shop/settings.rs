//! The settings of the shop that staff change at the desk: who runs it, what a delivery costs, and its legal texts.
//!
//! They are one object in the cart tier. Each frontend reads it every few seconds and keeps the last state, so no page waits for
//! it. A shop without carts has no settings.

mod delivery;
mod record;
mod vat;

use crate::tiers::objects::{Author, Objects, ObjectsError, counters, empty_map};
use crdt::{EditError, Object};
use domain::customer::{Country, CustomerId, Handover, Terms};
use domain::{Money, Problem, VatRate};
use public_api::customer::Customer;
use serve::clock;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;
use time::{Date, OffsetDateTime};
use tokio::sync::watch;
use wire::cart::Key;

pub use delivery::{DeliveryCost, DeliveryCosts};
pub use vat::VatRates;

/// Time between two reads. A change made at another frontend is visible here after at most this time.
const REFRESH_INTERVAL: Duration = Duration::from_secs(3);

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
    /// Who is responsible for the shop.
    Imprint,
    /// The terms of sale.
    Terms,
    /// What happens to the data of customers.
    Privacy,
    /// About deliveries.
    Shipping,
    /// How to withdraw from a purchase.
    Withdrawal,
}

impl Setting {
    /// All settings, in the order of the desk.
    pub const ALL: [Self; 14] = [
        Self::Name,
        Self::Address,
        Self::Hours,
        Self::Email,
        Self::Phone,
        Self::Country,
        Self::Delivery,
        Self::Vat,
        Self::Bank,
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
            Self::Name | Self::Email | Self::Phone | Self::Country => 200,
            Self::Address | Self::Hours | Self::Bank => 1_000,
            Self::Delivery | Self::Vat => 20_000,
            Self::Imprint | Self::Terms | Self::Privacy | Self::Shipping | Self::Withdrawal => record::MAX_BYTES,
        }
    }
}

/// Why a setting is refused.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{why}")]
pub struct SettingError {
    /// The setting.
    pub setting: Setting,
    /// A sentence.
    pub why: String,
}

/// The settings of a shop. The default has none.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ShopSettings {
    texts: BTreeMap<Setting, String>,
    country: Option<Country>,
    delivery: DeliveryCosts,
    vat: VatRates,
}

impl ShopSettings {
    /// Reads settings as staff type them. Empty ones are omitted.
    ///
    /// # Errors
    /// Everything that is wrong.
    pub fn read(texts: BTreeMap<Setting, String>) -> Result<Self, Vec<SettingError>> {
        let mut texts = texts;
        for text in texts.values_mut() {
            *text = text.replace("\r\n", "\n").trim().into();
        }
        texts.retain(|_, text| !text.is_empty());
        let mut errors = Vec::new();
        for (setting, text) in &texts {
            let most = setting.max_bytes();
            if text.len() > most {
                let why = format!("This text has {} bytes; at most {most}.", text.len());
                errors.push(SettingError { setting: *setting, why });
            }
        }
        let text = |setting| texts.get(&setting).map_or("", String::as_str);
        let mut note = |setting, why: String| errors.push(SettingError { setting, why });
        let country = Some(text(Setting::Country))
            .filter(|text| !text.is_empty())
            .and_then(|text| read_country(text).map_err(|why| note(Setting::Country, why)).ok());
        let delivery = text(Setting::Delivery).parse().map_err(|why| note(Setting::Delivery, why)).unwrap_or_default();
        let vat = text(Setting::Vat).parse().map_err(|why| note(Setting::Vat, why)).unwrap_or_default();
        if errors.is_empty() { Ok(Self { texts, country, delivery, vat }) } else { Err(errors) }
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

    /// The pages of the shop that have a text.
    pub fn pages(&self) -> impl Iterator<Item = Setting> {
        Setting::PAGES.into_iter().filter(|page| self.texts.contains_key(page))
    }

    /// What deliveries cost. There are none if the shop does not deliver.
    pub fn delivery(&self) -> &DeliveryCosts {
        &self.delivery
    }

    /// The VAT rate of books that are delivered to this country, or collected in the shop.
    pub fn vat(&self, delivered_to: Option<Country>, on: Date) -> Option<VatRate> {
        self.vat.rate(delivered_to.or(self.country)?, on)
    }

    /// Returns the customer with the shop's terms.
    ///
    /// # Errors
    /// If the shop does not deliver to the customer's country.
    pub fn recipient(&self, customer: Customer) -> Result<Recipient, NoDelivery> {
        let country = customer.address.as_ref().map(|address| address.country);
        let cost = country.map(|country| self.delivery.to(country).cloned().ok_or(NoDelivery(country))).transpose()?;
        let vat = self.vat(country, today());
        Ok(Recipient { customer, cost, vat })
    }
}

/// Reads a country that has a name.
fn read_country(text: &str) -> Result<Country, String> {
    let country = text.parse::<Country>().ok().filter(|country| crate::text::countries::is_known(*country));
    country.ok_or_else(|| format!("“{text}” is no country. Use its two capital letters, such as DE."))
}

fn today() -> Date {
    let seconds = i64::try_from(clock::now_ms() / 1000).unwrap_or_default();
    OffsetDateTime::from_unix_timestamp(seconds).unwrap_or(OffsetDateTime::UNIX_EPOCH).date()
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
        Self::definite(409, "no-delivery", detail).at("customer.address.country")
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
}

impl Recipient {
    /// The terms of an order whose books cost this many cents.
    pub fn terms(&self, id: CustomerId, books_cents: u64) -> Terms {
        Terms {
            customer: id,
            handover: if self.cost.is_some() { Handover::Delivery } else { Handover::Collection },
            payment: self.customer.payment,
            delivery: self.cost.as_ref().map_or(Money::default(), |cost| cost.of(books_cents)),
            vat: self.vat,
        }
    }
}

/// Why the settings can't be changed.
#[derive(Debug, thiserror::Error)]
pub enum ChangeError {
    /// The cart tier can't store them.
    #[error(transparent)]
    Objects(#[from] ObjectsError),
    /// The object can't be edited.
    #[error(transparent)]
    Edit(#[from] EditError),
}

/// Reads and writes the settings. It knows the last state.
pub struct SettingsStore {
    objects: Objects,
    current: watch::Sender<Arc<ShopSettings>>,
}

impl SettingsStore {
    /// Settings that are stored in `objects`. They are empty until [`refresh`](Self::refresh).
    pub fn new(objects: Objects) -> Self {
        Self { objects, current: watch::Sender::default() }
    }

    /// The last known settings.
    pub fn current(&self) -> Arc<ShopSettings> {
        self.current.borrow().clone()
    }

    /// Reads the settings again and again. Does not return, unless the shop has no carts.
    pub async fn keep_current(&self) {
        while !self.objects.is_none() {
            self.refresh().await;
            tokio::time::sleep(REFRESH_INTERVAL).await;
        }
    }

    /// Reads the settings. Keeps the last state if they can't be read.
    pub async fn refresh(&self) {
        match self.objects.read(&key()).await {
            Ok(object) => self.show(object.as_ref()),
            Err(why) => tracing::debug!(%why, "the settings of the shop can't be read"),
        }
    }

    fn show(&self, object: Option<&Object>) {
        match ShopSettings::read(record::texts(object)) {
            Ok(settings) => {
                self.current.send_if_modified(|current| {
                    let is_new = **current != settings;
                    if is_new {
                        *current = Arc::new(settings);
                    }
                    is_new
                });
            }
            // Another version of the program may have written them.
            Err(errors) => tracing::warn!(?errors, "the settings of the shop are not valid here; the last ones stay"),
        }
    }

    /// Changes settings. Only those whose text differs are written, so that concurrent changes of others remain.
    ///
    /// # Errors
    /// [`ChangeError`] if they may not be stored.
    pub async fn change(&self, wanted: &ShopSettings) -> Result<(), ChangeError> {
        let before = self.current();
        let differ = |setting: &Setting| wanted.text(*setting) != before.text(*setting);
        let changes: Vec<(Setting, &str)> =
            Setting::ALL.into_iter().filter(differ).map(|setting| (setting, wanted.text(setting))).collect();
        if changes.is_empty() {
            return Ok(());
        }
        let edit = |object: &mut Object, Author { actor, stamp }: Author| {
            let map = counters(object)?;
            changes.iter().try_for_each(|(setting, text)| record::write(map, actor, stamp, *setting, text))?;
            Ok::<_, ChangeError>(())
        };
        let written = self.objects.change(&key(), empty_map, edit).await?;
        self.show(Some(&written.object));
        Ok(())
    }
}

fn key() -> Key {
    Key::of("shop", "settings").unwrap_or_else(|_| unreachable!("a kind and a visible name are a key"))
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
            let recipient = settings.recipient(customer(country)).expect("a recipient");
            let terms = recipient.terms(CustomerId(uuid::Uuid::nil()), cents);
            (terms.handover, terms.delivery.cents(), terms.vat.map(|rate| rate.to_string()))
        };
        assert_eq!(terms(None, 1000), (Handover::Collection, 0, Some("7".into())));
        assert_eq!(terms(Some("DE"), 2999), (Handover::Delivery, 390, Some("7".into())));
        assert_eq!(terms(Some("DE"), 3000), (Handover::Delivery, 0, Some("7".into())));
        assert_eq!(terms(Some("AT"), 3000), (Handover::Delivery, 790, Some("10".into())));
        let france = "FR".parse().expect("a country");
        assert_eq!(settings.recipient(customer(Some("FR"))), Err(NoDelivery(france)));
        assert!(
            ShopSettings::default().recipient(customer(Some("DE"))).is_err(),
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
