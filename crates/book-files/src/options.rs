//! The options for reading a file, and their defaults from the shop's settings.

use crate::Mapping;
use crate::source::EncodingHint;
use domain::calendar::Zone;
use domain::message::{Message, ValueError};
use domain::money::currency_code;
use domain::promotion::PromotionRules;
use domain::tax::{TaxClass, TaxRate};
use domain::{Money, Published};
use encoding_rs::Encoding;
use std::collections::BTreeMap;
use wire::import::Answers;

/// The options for reading a file.
#[derive(Clone, Debug, Default)]
pub struct ReadOptions {
    /// The file's own names of columns.
    pub mapping: Mapping,
    /// The encoding of a text; by default it is detected.
    pub encoding: Option<&'static Encoding>,

    /// The price of new books in a table without prices.
    pub price: Option<Money>,
    /// The currency of the prices to import, as an ISO 4217 code; by default the shop's.
    pub currency: Option<String>,
    /// The sign or code of the shop's currency, if it is not the default.
    pub shop_currency: Option<String>,
    /// The country of the shop, as an ISO 3166 code, by which an ONIX file has different prices; by default `SHOP_COUNTRY`.
    pub country: Option<String>,
    /// The country in the shop's settings, which counts if neither of those is set.
    pub shop_country: Option<String>,
    /// The day on which prices of an ONIX file must be valid.
    pub today: Option<Published>,
    /// Whether to use the stock on hand in an ONIX file as the shop's own units. This is not the default, because it is the
    /// suppliers' stock. The units of a table are always the shop's.
    pub with_stock: bool,
    /// The rate of each tax class of the shop; `None` if they could not be read.
    pub tax_rates: Option<BTreeMap<TaxClass, TaxRate>>,
    /// `None` if the shop's settings could not be read.
    pub promotion_rules: Option<PromotionRules>,
    /// The time by which a sale has begun or ended, in Unix milliseconds.
    pub now_ms: u64,
    pub answers: Answers,
    pub earlier_columns: EarlierColumns,
    /// Whether the file is a supplier's list, whose stock and numbers are not the shop's.
    pub is_supplier_list: bool,
}

/// The columns that answers about a supplier's earlier files have named. Under another header, they are asked about again.
#[derive(Clone, Debug, Default)]
pub struct EarlierColumns {
    /// In lower case.
    pub prices: Vec<String>,
    pub availability: Vec<String>,
}

impl ReadOptions {
    /// Whether the shop charges tax, and has no such class.
    pub fn lacks_tax_class(&self, class: &TaxClass) -> bool {
        let is_own = !class.is_books() && *class != TaxClass::STANDARD;
        is_own && self.tax_rates.as_ref().is_some_and(|rates| !rates.is_empty() && !rates.contains_key(class))
    }

    /// The ISO 3166 code of the country that counts for this file.
    pub(crate) fn country_code(&self) -> Option<String> {
        let code = self.country.clone().or_else(country_of_shop).or_else(|| self.shop_country.clone());
        code.map(|code| code.to_uppercase())
    }

    pub(crate) fn encoding_hint(&self) -> EncodingHint {
        EncodingHint { choice: self.encoding, country: self.country_code().and_then(|code| code.parse().ok()) }
    }

    /// The sign or code of the shop's currency.
    pub(crate) fn shop_sign(&self) -> &str {
        self.shop_currency.as_deref().unwrap_or(wire::currency::DEFAULT_SIGN)
    }
}

/// The ISO 4217 code of the shop's currency, if it has one. Selects the prices of a file with several currencies.
pub(crate) fn currency_of_shop(reading: &ReadOptions) -> Option<String> {
    currency_code(reading.shop_sign()).map(str::to_owned)
}

/// The country of the shop, if it is set.
fn country_of_shop() -> Option<String> {
    std::env::var("SHOP_COUNTRY").ok().filter(|country| !country.is_empty())
}

/// Returns the UTC day of a time in Unix milliseconds.
pub fn day_of(now_ms: u64) -> Option<Published> {
    crate::values::dates::published(Zone::UTC.day(now_ms))
}

/// Checks that a country is an ISO 3166 code, such as DE.
pub fn country(text: &str) -> Result<String, Message> {
    let is_code = text.len() == 2 && text.bytes().all(|letter| letter.is_ascii_alphabetic());
    if is_code { Ok(text.to_uppercase()) } else { Err(ValueError::Country.into()) }
}

/// Checks that the shop's country code is valid.
pub fn check_settings() -> Result<(), Message> {
    country_of_shop()
        .map_or(Ok(()), |code| country(&code).map(drop).map_err(|error| Message::ShopCountry(Box::new(error))))
}
