//! The settings about orders: who may buy without a customer and how much without paying, mails to the shop, and what happens to uncollected orders.
//!
//! Like those about payments, they are checked when they are saved, and reading never fails.

use crate::accepted_payments::{MAX_DAYS, parse_days};
use crate::{Setting, SettingError, ShopSettings};
use text::{Language, Texts};

/// The value of [`Setting::OpenPurchases`] that lets everyone buy without naming a customer.
pub const EVERYONE: &str = "everyone";
/// The value of [`Setting::OpenPurchases`] that requires a token for it, which is the default of a public shop.
pub const WITH_TOKEN: &str = "token";
/// The value of a setting that is switched on.
pub const YES: &str = "yes";
/// The default of [`Setting::UnpaidCopies`].
pub const DEFAULT_UNPAID_COPIES: u32 = 50;

impl ShopSettings {
    /// Whether `/buy`, and API orders without a customer, need no token.
    pub fn has_open_purchases(&self) -> bool {
        match self.text(Setting::OpenPurchases) {
            "" => !self.deployment.is_public,
            choice => choice == EVERYONE,
        }
    }

    /// The copies that one visitor of a public shop may order in a day without paying.
    pub fn max_unpaid_copies(&self) -> u32 {
        self.chosen_unpaid_copies().unwrap_or(DEFAULT_UNPAID_COPIES)
    }

    fn chosen_unpaid_copies(&self) -> Option<u32> {
        self.text(Setting::UnpaidCopies).parse().ok().filter(|copies| (1..=1_000_000).contains(copies))
    }

    /// Whether the shop gets a mail about each new order, cancellation and withdrawal.
    pub fn mails_the_shop(&self) -> bool {
        self.text(Setting::ShopMails) == YES
    }

    /// Whether the form of a new book is filled from a library. A rehearsal calls no outside service.
    pub fn looks_up_isbns(&self) -> bool {
        self.text(Setting::IsbnLookup) == YES && !self.is_rehearsal()
    }

    pub fn sellers_may_add_copies(&self) -> bool {
        self.text(Setting::SellersAddCopies) == YES
    }

    /// The language of the mails to the shop; by default that of its country.
    pub fn language(&self) -> Language {
        let speaks_german = self.country().is_some_and(|country| ["AT", "CH", "DE", "LI"].contains(&country.as_str()));
        self.text(Setting::Language).parse().unwrap_or(if speaks_german { Language::German } else { Language::English })
    }

    /// The days after packing at which the customer of a collection is reminded; `None` for never.
    pub fn reminder_days(&self) -> Option<u16> {
        parse_days(self.text(Setting::ReminderDays))
    }

    /// The days after packing at which an uncollected order is cancelled; `None` for never.
    pub fn lapse_days(&self) -> Option<u16> {
        parse_days(self.text(Setting::LapseDays))
    }

    /// Returns why these settings about orders can't be saved.
    pub(super) fn order_mistakes(&self, texts: Texts) -> Vec<SettingError> {
        let mut errors = Vec::new();
        let languages = Language::ALL.map(Language::tag);
        let choices: [(Setting, &[&str]); 7] = [
            (Setting::IsbnLookup, &[YES]),
            (Setting::SellersAddCopies, &[YES]),
            (Setting::OnlyLanguage, &languages),
            (Setting::InvoiceFor, &[EVERYONE, crate::accepted_payments::STAFF]),
            (Setting::OpenPurchases, &[EVERYONE, WITH_TOKEN]),
            (Setting::ShopMails, &[YES]),
            (Setting::Language, &languages),
        ];
        for (setting, values) in choices {
            let text = self.text(setting);
            if !text.is_empty() && !values.contains(&text) {
                errors.push(SettingError { setting, message: texts.setup().no_choice(text, values.join(", ")) });
            }
        }
        for setting in [Setting::ReminderDays, Setting::LapseDays] {
            if !self.text(setting).is_empty() && parse_days(self.text(setting)).is_none() {
                errors.push(SettingError { setting, message: texts.desk_payments().invalid_days(MAX_DAYS) });
            }
        }
        if !self.text(Setting::UnpaidCopies).is_empty() && self.chosen_unpaid_copies().is_none() {
            let message = texts.desk_fakes().invalid_copies().into();
            errors.push(SettingError { setting: Setting::UnpaidCopies, message });
        }
        let last_day = self.lapse_days().unwrap_or_else(|| self.collection_days());
        if self.reminder_days().is_some_and(|days| days >= last_day) {
            errors
                .push(SettingError { setting: Setting::ReminderDays, message: texts.setup().late_reminder(last_day) });
        }
        errors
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
        assert_eq!((shop.has_open_purchases(), shop.order_mistakes(ENGLISH).len()), (false, 1));
    }

    #[test]
    fn a_reminder_comes_before_the_last_day() {
        let is_refused = |texts: &[(Setting, &str)]| !settings(texts).order_mistakes(ENGLISH).is_empty();
        assert!(is_refused(&[(ReminderDays, "14")]));
        assert!(is_refused(&[(ReminderDays, "7"), (LapseDays, "7")]));
        assert!(!is_refused(&[(ReminderDays, "14"), (CollectionDays, "21")]));
    }
}
