//! Where a parcel goes, which rates apply to it, and what they cost.

use domain::address::area_covers;
use domain::address::normal_postal_code;
use domain::billing::{DeliveryDays, SoldRate, Tariff};
use domain::customer::{Country, Customer};
use domain::sale::QuoteLine;
use domain::tax::TaxClass;
use domain::{Problem, ProblemKind, Total};
use std::fmt;

/// Where a parcel goes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Destination {
    pub country: Country,
    /// The code of the state or province, such as `IL`.
    pub region: Option<String>,
    /// The postal code as the post writes it.
    pub postal_code: Option<String>,
}

impl Destination {
    /// A whole country, or one of its regions.
    pub fn new(country: Country, region: Option<&str>) -> Self {
        Self { country, region: region.map(str::to_owned), postal_code: None }
    }

    /// The destination of a customer's order; `None` for a collection.
    pub fn from_customer(customer: &Customer) -> Option<Self> {
        let address = customer.address.as_ref()?;
        let code = address.postal_code.as_ref().map_or("", |code| code.as_str());
        Some(Self::new(address.country, address.region_code()).with_postal_code(code))
    }

    /// Adds a typed postal code, if it has one of the country's forms.
    #[must_use]
    pub fn with_postal_code(self, text: &str) -> Self {
        Self { postal_code: normal_postal_code(self.country, text), ..self }
    }

    /// The five digits of the ZIP code; `None` outside the United States.
    pub fn zip_code(&self) -> Option<&str> {
        self.postal_code.as_ref().filter(|_| self.country == Country::UNITED_STATES)?.get(..5)
    }
}

/// `DE`, or `US-IL`.
impl fmt::Display for Destination {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.region {
            Some(region) => write!(to, "{}-{region}", self.country),
            None => self.country.fmt(to),
        }
    }
}

/// What a parcel contains. An article is a book if its tax class is that of books.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Contents {
    OnlyBooks,
    OtherGoods,
}

impl Contents {
    pub fn from_lines(lines: &[QuoteLine]) -> Self {
        Self::from_classes(lines.iter().map(|line| &line.class))
    }

    pub fn from_classes<'a>(classes: impl IntoIterator<Item = &'a TaxClass>) -> Self {
        if classes.into_iter().all(TaxClass::is_books) { Self::OnlyBooks } else { Self::OtherGoods }
    }
}

/// One way to deliver to a country.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DeliveryRate {
    pub country: Country,
    /// Such as `Media Mail`. Only the single rate of a country can have an empty name.
    pub name: String,
    pub tariff: Tariff,
    pub days: Option<DeliveryDays>,
    pub is_only_for_books: bool,
    /// The postal codes that it is limited to; empty for the whole country. See [`domain::address::normal_area`].
    pub postal_codes: Vec<String>,
}

/// Why a rate does not apply to a parcel.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RateLimit {
    Books,
    PostalCodes,
}

impl DeliveryRate {
    /// A rate without a name or a limit.
    pub const fn new(country: Country, tariff: Tariff) -> Self {
        Self { country, name: String::new(), tariff, days: None, is_only_for_books: false, postal_codes: Vec::new() }
    }

    pub fn is_named(&self, name: &str) -> bool {
        self.name.to_lowercase() == name.trim().to_lowercase()
    }

    /// Returns the limit that rules the rate out for a parcel to its country.
    pub fn limit(&self, destination: &Destination, contents: Contents) -> Option<RateLimit> {
        if self.is_only_for_books && contents == Contents::OtherGoods {
            return Some(RateLimit::Books);
        }
        let is_covered = |code: &String| self.postal_codes.iter().any(|area| area_covers(self.country, area, code));
        let is_in_area = self.postal_codes.is_empty() || destination.postal_code.as_ref().is_some_and(is_covered);
        (!is_in_area).then_some(RateLimit::PostalCodes)
    }
}

/// The delivery rates, in the order in which the shop lists them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DeliveryRates(pub Vec<DeliveryRate>);

impl DeliveryRates {
    pub fn all(&self) -> &[DeliveryRate] {
        &self.0
    }

    pub fn to(&self, country: Country) -> impl Iterator<Item = &DeliveryRate> {
        self.0.iter().filter(move |rate| rate.country == country)
    }

    pub fn reach(&self, country: Country) -> bool {
        self.to(country).next().is_some()
    }

    /// The countries to which the shop delivers, each once.
    pub fn countries(&self) -> Vec<Country> {
        let mut countries = Vec::new();
        for rate in &self.0 {
            if !countries.contains(&rate.country) {
                countries.push(rate.country);
            }
        }
        countries
    }

    /// The rate to name while the address is unknown: the first one for the whole country, or else the first local one.
    pub fn usual(&self, country: Country, contents: Contents) -> Option<&DeliveryRate> {
        let fitting = self.to(country).filter(|rate| !rate.is_only_for_books || contents == Contents::OnlyBooks);
        fitting.min_by_key(|rate| !rate.postal_codes.is_empty())
    }

    /// The rate that a page proposes for goods at this price: the first one that applies, unless a local one is cheaper.
    fn proposed(&self, destination: &Destination, contents: Contents, goods: Total) -> Option<&DeliveryRate> {
        let offered = self.to(destination.country).filter(|rate| rate.limit(destination, contents).is_none());
        let candidates = offered.enumerate().filter(|(position, rate)| *position == 0 || !rate.postal_codes.is_empty());
        candidates.map(|(_, rate)| rate).min_by_key(|rate| rate.tariff.price_for(goods.cents()))
    }

    /// Returns the shipment at the rate with this name if that applies, and otherwise at the [proposed](Self::proposed) one.
    pub fn choose_or_propose(
        &self,
        destination: &Destination,
        contents: Contents,
        name: Option<&str>,
        goods: Total,
    ) -> Result<Shipment, NoDelivery> {
        let choose = |name| self.choose(destination.clone(), contents, name);
        let proposed = || choose(self.proposed(destination, contents, goods).map(|rate| rate.name.as_str()));
        name.and_then(|name| choose(Some(name)).ok()).map_or_else(proposed, Ok)
    }

    /// Returns the shipment at the rate with this name, or at the first one that applies.
    pub fn choose(
        &self,
        destination: Destination,
        contents: Contents,
        name: Option<&str>,
    ) -> Result<Shipment, NoDelivery> {
        if !self.reach(destination.country) {
            return Err(NoDelivery::Country(destination.country));
        }
        let mut offered: Vec<&DeliveryRate> =
            self.to(destination.country).filter(|rate| rate.limit(&destination, contents).is_none()).collect();
        if offered.is_empty() {
            return Err(NoDelivery::Parcel);
        }
        let position = offered.iter().position(|rate| name.is_none_or(|name| rate.is_named(name)));
        let chosen = offered.remove(position.ok_or(NoDelivery::Rate)?);
        let alternatives = offered.into_iter().map(|rate| rate.tariff.clone()).collect();
        let rate = SoldRate { name: chosen.name.clone(), days: chosen.days, alternatives };
        Ok(Shipment { destination, tariff: chosen.tariff.clone(), rate })
    }
}

/// A delivery with its rate.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Shipment {
    pub destination: Destination,
    pub tariff: Tariff,
    pub rate: SoldRate,
}

/// Why the shop does not deliver a parcel.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum NoDelivery {
    #[error("The shop does not deliver to {0}: nothing was bought. GET /api/v1/shop lists the countries.")]
    Country(Country),
    #[error(
        "No delivery rate applies to this postal code and these articles: nothing was bought. GET /api/v1/shop lists the rates."
    )]
    Parcel,
    #[error(
        "This delivery rate is unknown, or does not apply to this order: nothing was bought. GET /api/v1/shop lists the rates."
    )]
    Rate,
}

impl From<NoDelivery> for Problem {
    fn from(error: NoDelivery) -> Self {
        let field = match error {
            NoDelivery::Country(_) => "customer.address.country",
            NoDelivery::Parcel => "customer.address",
            NoDelivery::Rate => "customer.delivery_rate",
        };
        Self::definite(ProblemKind::NoDelivery, error.to_string()).at(field)
    }
}
