//! What the shop's country and its settings say about sales and discounts.

use crate::{Setting, ShopSettings};
use domain::customer::Country;
use domain::discount::DiscountReason;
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

/// Returns the setting with the cap of a reason.
pub const fn cap_setting(reason: DiscountReason) -> Setting {
    match reason {
        DiscountReason::Teacher => Setting::TeacherCap,
        DiscountReason::BookGroup => Setting::BookGroupCap,
        DiscountReason::RegularCustomer => Setting::RegularCustomerCap,
        DiscountReason::Staff => Setting::StaffCap,
        DiscountReason::Library => Setting::LibraryCap,
        DiscountReason::School => Setting::SchoolCap,
        DiscountReason::Damaged => Setting::DamagedCap,
        DiscountReason::Other => Setting::OtherCap,
    }
}

/// Returns the cap of a reason for which the owner has set none. `general` is the cap for everyone.
///
/// The exceptions are those of § 7 of Germany's Buchpreisbindungsgesetz, and of article 3 of France's law 81-766. The German one
/// for teachers covers only inspection copies, so it is left to the owner.
pub fn usual_reason_cap(reason: DiscountReason, country: Option<Country>, general: DiscountCap) -> DiscountCap {
    let exception = match (reason, country.as_ref().map(Country::as_str)) {
        (DiscountReason::Damaged, _) | (DiscountReason::Staff, Some("DE")) => return DiscountCap(None),
        (DiscountReason::Library, Some("DE")) => 10,
        (DiscountReason::School, Some("DE")) => 15,
        (DiscountReason::Library | DiscountReason::School, Some("FR")) => 9,
        _ => 0,
    };
    DiscountCap(general.0.map(|percent| percent.max(exception)))
}

impl ShopSettings {
    /// The highest discount that staff can give on a new book for this reason.
    pub fn reason_cap(&self, reason: DiscountReason) -> DiscountCap {
        let usual = || usual_reason_cap(reason, self.country(), self.discount_cap());
        parse_cap(self.text(cap_setting(reason))).unwrap_or_else(usual)
    }

    pub fn discount_cap(&self) -> DiscountCap {
        parse_cap(self.text(Setting::FixedPrices)).unwrap_or_else(|| usual_cap(self.country()))
    }

    pub fn sale_limit(&self, currency: &str) -> Option<SaleLimit> {
        self.discount_cap().for_sales(smallest_coin(currency))
    }

    pub fn promotion_rules(&self) -> PromotionRules {
        let needs_prior_price = self.country().is_some_and(|home| is_in_eu(home) || EEA.contains(&home.as_str()));
        let is_cap_legal = usual_cap(self.country()).0.is_some();
        PromotionRules { zone: self.zone().clone(), cap: self.discount_cap(), is_cap_legal, needs_prior_price }
    }

    pub fn discount_rules(&self, currency: &str) -> DiscountRules {
        DiscountRules { cap: self.discount_cap(), home: self.country(), unit: smallest_coin(currency) }
    }

    /// Whether the shop has ever had a discount code.
    pub fn has_had_codes(&self) -> bool {
        !self.text(Setting::HasCodes).is_empty()
    }
}
