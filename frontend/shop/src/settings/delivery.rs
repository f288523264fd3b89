//! What a delivery costs: a line per country, such as `DE 3.90; 0 from 30`.

use super::read_country;
use domain::Money;
use domain::customer::Country;
use std::str::FromStr;

/// What a delivery to a country costs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DeliveryCost {
    /// The country.
    pub country: Country,
    /// The price for any order.
    pub price: Money,
    /// Other prices for larger orders: the least total of the books, and the price from there on. Sorted by total.
    pub steps: Vec<(Money, Money)>,
}

impl DeliveryCost {
    /// The price for books that cost this many cents.
    pub fn price_for(&self, books_cents: u64) -> Money {
        let reached = self.steps.iter().take_while(|(from, _)| u64::from(from.cents()) <= books_cents);
        reached.last().map_or(self.price, |(_, price)| *price)
    }

    /// The least total of books that are delivered free of charge, if larger orders are.
    pub fn free_from(&self) -> Option<Money> {
        self.steps.iter().find(|(_, price)| price.is_zero()).map(|(from, _)| *from)
    }
}

impl FromStr for DeliveryCost {
    type Err = String;
    fn from_str(line: &str) -> Result<Self, String> {
        let wrong = || format!("“{line}” is no price of a delivery. Write it like “DE 3.90” or “DE 3.90; 0 from 30”.");
        let mut parts = line.split(';').map(str::trim);
        let (country, price) = parts.next().and_then(|first| first.split_once(' ')).ok_or_else(wrong)?;
        let price = Money::typed(price).map_err(|_| wrong())?;
        let step = |part: &str| {
            let (price, from) = part.split_once(" from ")?;
            Some((Money::typed(from).ok()?, Money::typed(price).ok()?))
        };
        let mut steps = parts.map(step).collect::<Option<Vec<_>>>().ok_or_else(wrong)?;
        steps.sort();
        Ok(Self { country: read_country(country)?, price, steps })
    }
}

/// What deliveries cost, in the order in which the shop lists the countries.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DeliveryCosts(Vec<DeliveryCost>);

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

impl FromStr for DeliveryCosts {
    type Err = String;
    fn from_str(text: &str) -> Result<Self, String> {
        let mut costs = Self::default();
        for line in text.lines().map(str::trim).filter(|line| !line.is_empty()) {
            let cost: DeliveryCost = line.parse()?;
            if costs.to(cost.country).is_some() {
                return Err(format!("{} has two lines.", cost.country));
            }
            costs.0.push(cost);
        }
        Ok(costs)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_larger_order_has_another_price() {
        let cost: DeliveryCost = "DE 3,90; 0 from 50; 1.90 from 20".parse().expect("a cost");
        let prices = [0, 1999, 2000, 4999, 5000].map(|cents| cost.price_for(cents).cents());
        assert_eq!((prices, cost.free_from().map(Money::cents)), ([390, 390, 190, 190, 0], Some(5000)));
    }

    #[test]
    fn a_wrong_line_is_named() {
        for wrong in ["DE", "DE three", "DE 3.90 from 30", "DE 3.90;", "DE 3.90; 0 from all"] {
            let error = format!("DE 3\nAT 5\n{wrong}").parse::<DeliveryCosts>().expect_err(wrong);
            assert!(error.contains(&format!("“{wrong}”")), "{error}");
        }
        assert!("Germany 3".parse::<DeliveryCosts>().expect_err("no code").contains("“Germany” is no country"));
        assert!("ZZ 3".parse::<DeliveryCosts>().is_err(), "no country has this code");
        assert_eq!("DE 3\n\n DE 4 ".parse::<DeliveryCosts>(), Err("DE has two lines.".into()));
    }
}
