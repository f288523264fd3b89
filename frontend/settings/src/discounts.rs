//! What the shop's country and its settings say about sales and discounts.

use crate::{Setting, ShopSettings};
use domain::customer::Country;
use domain::money::smallest_coin;
use domain::promotion::SaleLimit;
use domain::promotion::{DiscountCap, PromotionRules};
use pricing::{DiscountRules, is_in_eu};

/// Reads a value of [`Setting::FixedPrices`]: the highest discount in percent, or `none`.
pub(crate) fn parse_cap(text: &str) -> Option<DiscountCap> {
    match text.trim_end_matches('%').trim() {
        "none" | "100" => Some(DiscountCap(None)),
        percent => percent.parse().ok().filter(|percent| *percent < 100).map(|percent| DiscountCap(Some(percent))),
    }
}

/// The countries of the European Economic Area outside the EU, which apply its rules on prices too.
const EEA: [&str; 3] = ["IS", "LI", "NO"];

/// Returns the cap of a country with fixed book prices. Austria and France allow 5 %, but not in advertising and not for parcels.
pub fn usual_cap(country: Option<Country>) -> DiscountCap {
    DiscountCap(match country.as_ref().map(Country::as_str) {
        Some("AT" | "DE" | "FR" | "NL") => Some(0),
        Some("ES" | "IT") => Some(5),
        Some(_) | None => None,
    })
}

impl ShopSettings {
    pub fn discount_cap(&self) -> DiscountCap {
        parse_cap(self.text(Setting::FixedPrices)).unwrap_or_else(|| usual_cap(self.country()))
    }

    pub fn sale_limit(&self, currency: &str) -> Option<SaleLimit> {
        self.discount_cap().for_sales(smallest_coin(currency))
    }

    pub fn promotion_rules(&self) -> PromotionRules {
        let needs_prior_price = self.country().is_some_and(|home| is_in_eu(home) || EEA.contains(&home.as_str()));
        PromotionRules { zone: self.zone().clone(), cap: self.discount_cap(), needs_prior_price }
    }

    pub fn discount_rules(&self, currency: &str) -> DiscountRules {
        DiscountRules { cap: self.discount_cap(), home: self.country(), unit: smallest_coin(currency) }
    }

    /// Whether the shop has ever had a discount code.
    pub fn has_had_codes(&self) -> bool {
        !self.text(Setting::HasCodes).is_empty()
    }
}
