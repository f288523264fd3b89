//! What is usual in a country, and is proposed to a shop that chooses it.

use domain::customer::Country;

/// A line for each country: its code, its currency (Unicode CLDR) unless the shop can't keep prices in that, and its time zones
/// (`zone.tab` of the tz database), the most populous first.
const COUNTRIES: &str = include_str!("countries.txt");

/// Countries with their VAT on printed books and on other goods, in per cent. The owner checks them before they are saved.
const TAX_RATES: &str = "AT 10 20, AU 10 10, BE 6 21, BG 9 20, CH 2.6 8.1, CY 3 19, CZ 0 21, DE 7 19, EE 9 24, ES 4 21, FI 13.5 25.5, \
    FR 5.5 20, GB 0 20, GR 6 24, HR 5 25, HU 5 27, IE 0 23, IS 11 24, IT 4 22, JP 10 10, LI 2.6 8.1, LU 3 17, MC 5.5 20, MT 5 18, \
    NL 9 21, NO 0 25, NZ 15 15, PL 5 23, PT 6 23, RO 11 21, SE 6 25, SI 5 22, SK 5 23, ZA 15 15";

/// The usual settings of a shop in a country.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Proposal {
    /// The ISO 4217 code of its currency.
    pub currency: Option<&'static str>,
    /// Its time zones. The first one is proposed.
    pub zones: Vec<&'static str>,
    /// Whether tax is added at the checkout.
    pub adds_tax: bool,
    /// Its tax rates, as the text of that setting.
    pub tax_rates: Option<String>,
}

impl Proposal {
    /// Returns what is usual in this country.
    pub fn from_country(country: Country) -> Self {
        let line = COUNTRIES.lines().find_map(|line| line.strip_prefix(country.as_str())?.strip_prefix('|'));
        let (currency, zones) = line.and_then(|line| line.split_once('|')).unwrap_or_default();
        let rates =
            TAX_RATES.split(", ").find_map(|entry| entry.strip_prefix(country.as_str())?.trim().split_once(' '));
        Self {
            tax_rates: rates.map(|(books, others)| format!("{country} {books}\n{country} standard {others}")),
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
