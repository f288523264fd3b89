//! The return period, and where a law gives customers the right to return books. `docs/shop/legal-duties.md` names the sources.

use crate::{Setting, SettingError, ShopSettings};
use domain::customer::Country;
use domain::order::Order;
use order_rules::withdrawals::ReturnPolicy;
use pricing::is_in_eu;
use text::Texts;

pub const STATUTORY_DAYS: u16 = 14;
/// The countries outside the EU whose laws give the same right.
const LIKE_THE_EU: [&str; 4] = ["GB", "IS", "LI", "NO"];

fn has_statutory_right(country: Country) -> bool {
    is_in_eu(country) || LIKE_THE_EU.contains(&country.as_str())
}

fn policy(days: u16, is_statutory: bool) -> ReturnPolicy {
    ReturnPolicy { days: if is_statutory { days.max(STATUTORY_DAYS) } else { days }, is_statutory }
}

impl ShopSettings {
    /// How new orders in the shop's own country can be returned. A shop without a country is assumed to be bound by a law.
    pub fn own_return_policy(&self) -> ReturnPolicy {
        policy(self.chosen_return_days(), self.country().is_none_or(has_statutory_right))
    }

    /// How an order can be returned. It keeps the period of its sale, and a customer abroad keeps the rights of their country.
    pub fn return_policy(&self, order: &Order) -> ReturnPolicy {
        let own = self.own_return_policy();
        let days = order.terms.as_ref().map_or(own.days, |terms| terms.return_days.unwrap_or(STATUTORY_DAYS));
        policy(days, own.is_statutory || order.taxes().country.is_some_and(has_statutory_right))
    }

    pub(crate) fn return_mistake(&self, texts: Texts) -> Option<SettingError> {
        let is_too_short = self.chosen_return_days() < self.own_return_policy().days;
        let message = || texts.returns().too_short(STATUTORY_DAYS);
        is_too_short.then(|| SettingError { setting: Setting::ReturnDays, message: message() })
    }
}
