//! What is usual in a country, and is proposed to a shop that chooses it.

use domain::customer::Country;

/// A line for each country: its code, its currency (Unicode CLDR) unless the shop can't keep prices in that, and its time zones
/// (`zone.tab` of the tz database), the most populous first.
const COUNTRIES: &str = include_str!("countries.txt");

/// The usual settings of a shop in a country.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Proposal {
    /// The ISO 4217 code of its currency.
    pub currency: Option<&'static str>,
    /// Its time zones. The first one is proposed.
    pub zones: Vec<&'static str>,
    /// Whether tax is added at the checkout.
    pub adds_tax: bool,
}

impl Proposal {
    /// Returns what is usual in this country.
    pub fn from_country(country: Country) -> Self {
        let line = COUNTRIES.lines().find_map(|line| line.strip_prefix(country.as_str())?.strip_prefix('|'));
        let (currency, zones) = line.and_then(|line| line.split_once('|')).unwrap_or_default();
        Self {
            currency: Some(currency).filter(|code| !code.is_empty()),
            zones: zones.split_whitespace().collect(),
            adds_tax: matches!(country.as_str(), "US" | "CA"),
        }
    }
}

/// Returns the country in `SHOP_COUNTRY`, which the desk offers to a shop without one.
pub fn default_country() -> Option<Country> {
    std::env::var("SHOP_COUNTRY").ok()?.to_uppercase().parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;
    use domain::money::shop_currency;
    use text::{Language, countries, currencies};

    #[test]
    fn a_country_proposes_its_currency_zone_and_kind_of_tax() {
        let proposal = |code: &str| {
            let proposal = Proposal::from_country(code.parse().expect("a country"));
            (proposal.currency, proposal.zones[0], proposal.adds_tax)
        };
        assert_eq!(proposal("CH"), (Some("CHF"), "Europe/Zurich", false));
        assert_eq!(proposal("CA"), (Some("CAD"), "America/Toronto", true));
        assert_eq!(proposal("KW"), (None, "Asia/Kuwait", false));
    }

    #[test]
    fn every_proposed_currency_can_be_chosen() {
        let offered = currencies::all(Language::English);
        assert!(offered.iter().all(|(code, _)| shop_currency(code).is_ok()));
        for country in countries::all(Language::English) {
            let currency = Proposal::from_country(country).currency;
            assert!(currency.is_none_or(|currency| offered.iter().any(|(code, _)| *code == currency)), "{country}");
        }
    }
}
