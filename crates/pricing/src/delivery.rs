//! Where a parcel goes, and what that costs.

use domain::billing::Tariff;
use domain::customer::Country;
use domain::{Problem, ProblemKind};
use public_api::customer::Customer;
use std::fmt;

/// Where a parcel goes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Destination {
    pub country: Country,
    /// The code of the state or province, such as `IL`.
    pub region: Option<String>,
}

impl Destination {
    /// The destination of a customer's order; `None` for a collection.
    pub fn from_customer(customer: &Customer) -> Option<Self> {
        let address = customer.address.as_ref()?;
        Some(Self { country: address.country, region: address.region_code().map(str::to_owned) })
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

/// What a delivery to a country costs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DeliveryCost {
    pub country: Country,
    pub tariff: Tariff,
}

/// What deliveries cost, in the order in which the shop lists the countries.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DeliveryCosts(pub Vec<DeliveryCost>);

impl DeliveryCosts {
    /// The cost of a delivery to this country; `None` if the shop does not deliver there.
    pub fn to(&self, country: Country) -> Option<&DeliveryCost> {
        self.0.iter().find(|cost| cost.country == country)
    }

    /// All countries with their costs.
    pub fn all(&self) -> &[DeliveryCost] {
        &self.0
    }

    /// A short hash of all costs. A form sends it back, so that a customer pays what the page has shown.
    pub fn fingerprint(&self) -> String {
        blake3::hash(format!("{:?}", self.0).as_bytes()).to_hex()[..16].to_owned()
    }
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
