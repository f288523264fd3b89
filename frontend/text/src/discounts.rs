//! Discounts and sales in words.

use crate::Texts;
use domain::discount::{DiscountName, DiscountReason};
use domain::promotion::Days;
use pricing::Benefit;

impl Texts {
    /// Returns `20% off`, `£5.00 off` or `free delivery`.
    pub fn benefit(self, benefit: Benefit, currency: &str) -> String {
        match benefit {
            Benefit::Percent(percent) => self.discounts().percent_off(percent),
            Benefit::Amount(amount) => self.discounts().amount_off(self.money(amount.cents().into(), currency)),
            Benefit::FreeDelivery => self.discounts().free_delivery().into(),
        }
    }

    pub const fn discount_reason(self, reason: DiscountReason) -> &'static str {
        let words = self.desk_discounts();
        match reason {
            DiscountReason::Teacher => words.teacher(),
            DiscountReason::BookGroup => words.book_group(),
            DiscountReason::RegularCustomer => words.regular_customer(),
            DiscountReason::Staff => words.staff(),
            DiscountReason::Library => words.library(),
            DiscountReason::School => words.school(),
            DiscountReason::Damaged => words.damaged(),
            DiscountReason::Other => words.other_reason(),
        }
    }

    /// Returns a code, or the reason of a discount by staff.
    pub fn discount_name(self, name: &DiscountName) -> String {
        match name {
            DiscountName::Code(code) => code.to_string(),
            DiscountName::Staff(reason) => self.desk_discounts().by_staff(self.discount_reason(*reason)),
        }
    }

    /// Returns `until 8 January 2027`, or the like.
    pub fn days(self, days: Days) -> String {
        let words = self.desk_discounts();
        match (days.first.map(|day| self.day(day)), days.last.map(|day| self.day(day))) {
            (None, None) => words.no_end().into(),
            (Some(first), None) => words.starting(first),
            (None, Some(last)) => words.until_day(last),
            (Some(first), Some(last)) => words.between_days(first, last),
        }
    }
}
