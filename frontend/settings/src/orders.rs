//! The settings about orders whose value depends on other settings, or on how the shop is run.
//!
//! Like those about payments, they are checked when they are saved, and reading never fails.

use crate::{Setting, SettingError, ShopSettings};
use text::{Language, Texts};

/// The value of [`Setting::OpenPurchases`] that lets everyone buy without naming a customer.
pub const EVERYONE: &str = "everyone";
/// The value of [`Setting::OpenPurchases`] that requires a token for it, which is the default of a public shop.
pub const WITH_TOKEN: &str = "token";

impl ShopSettings {
    /// Whether the form of a new book is filled from a library. A rehearsal calls no outside service.
    pub fn looks_up_isbns(&self) -> bool {
        self.has_isbn_lookup() && !self.is_rehearsal()
    }

    /// The language of the mails to the shop; by default that of its country.
    pub fn language(&self) -> Language {
        let speaks_german = self.country().is_some_and(|country| ["AT", "CH", "DE", "LI"].contains(&country.as_str()));
        let usual = if speaks_german { Language::German } else { Language::English };
        self.text(Setting::Language).parse().unwrap_or(usual).in_country(self.country())
    }

    pub(super) fn reminder_mistake(&self, texts: Texts) -> Option<SettingError> {
        let last_day = self.lapse_days().unwrap_or_else(|| self.collection_days());
        let is_late = self.reminder_days()? >= last_day;
        is_late.then(|| SettingError { setting: Setting::ReminderDays, message: texts.setup().late_reminder(last_day) })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use Setting::{CollectionDays, LapseDays, OpenPurchases, ReminderDays};
    use text::ENGLISH;

    fn settings(texts: &[(Setting, &str)]) -> ShopSettings {
        ShopSettings::read(texts.iter().map(|(setting, text)| (*setting, (*text).to_owned())).collect(), ENGLISH)
            .expect("readable")
    }

    #[test]
    fn a_shop_that_has_not_chosen_sells_to_everyone_and_cancels_nothing() {
        let shop = settings(&[]);
        assert!(shop.has_open_purchases() && !shop.mails_the_shop());
        assert_eq!((shop.reminder_days(), shop.lapse_days()), (None, None));
    }

    #[test]
    fn an_unknown_choice_is_refused_and_opens_nothing() {
        let shop = settings(&[(OpenPurchases, "nobody")]);
        assert_eq!((shop.has_open_purchases(), shop.kind_mistakes(ENGLISH).count()), (false, 1));
    }

    #[test]
    fn a_reminder_comes_before_the_last_day() {
        let is_refused = |texts: &[(Setting, &str)]| settings(texts).reminder_mistake(ENGLISH).is_some();
        assert!(is_refused(&[(ReminderDays, "14")]));
        assert!(is_refused(&[(ReminderDays, "7"), (LapseDays, "7")]));
        assert!(!is_refused(&[(ReminderDays, "14"), (CollectionDays, "21")]));
    }
}
