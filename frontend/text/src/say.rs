//! The texts for visitors: one value of the type [`Say`] for each language.
//!
//! The compiler keeps the languages complete: a missing text, an unused parameter and an unused text are errors or warnings. A
//! text that contains a link is split into the parts before, inside and after the link. `words.rs` inserts numbers, and
//! `language.rs` chooses the visitor's language.

mod english;
mod german;
mod pages;

pub use english::ENGLISH;
pub use german::GERMAN;
pub use pages::{
    Accounts, Book, Carts, Checkout, Find, Home, Kinds, Lists, Offline, Orders, Reads, ShopPages, StatusTexts, Stock,
    Topic,
};

use crate::language::Language;
use serde::Serialize;

/// All texts in one language.
pub struct Say {
    pub language: Language,
    pub figures: Figures,
    pub around: Around,
    pub home: Home,
    pub topic: Topic,
    pub stock: Stock,
    pub book: Book,
    pub reads: Reads,
    pub find: Find,
    pub carts: Carts,
    pub checkout: Checkout,
    pub shop_pages: ShopPages,
    pub orders: Orders,
    pub accounts: Accounts,
    pub kinds: Kinds,
    pub lists: Lists,
    pub scripts: Scripts,
    pub offline: Offline,
    pub doing: StatusTexts,
    pub failures: Failures,
    pub wrong: Wrong,
}

/// A text that depends on a number, which replaces `{n}`. The fields are the plural forms `one` and `other` of the Unicode
/// CLDR. A language with more plural forms needs more fields here.
#[derive(Debug, Serialize)]
pub struct Counted {
    pub one: &'static str,
    pub other: &'static str,
}

impl Scripts {
    /// Returns the texts as JSON that is safe inside a script element.
    pub fn to_json(&self) -> String {
        // Serializing a struct of strings does not fail.
        serde_json::to_string(self).unwrap_or_default().replace('<', "\\u003c")
    }
}

/// What happened, and what the customer can do now.
pub type Failure = (&'static str, &'static str);

/// The formats of numbers, dates and lists.
pub struct Figures {
    pub decimal: char,
    pub thousands: char,
    pub months: [&'static str; 12],
    pub day: fn(&str, &str, &str) -> String,
    pub moment: fn(&str, &str) -> String,
    pub before_our_era: fn(&str) -> String,
    pub and: &'static str,
    pub seconds: &'static str,
    pub minutes: &'static str,
    pub hours: &'static str,
    pub days: &'static str,
    pub titles: Counted,
}

/// The texts around every page, and those that several pages share.
pub struct Around {
    pub skip: &'static str,
    pub find_label: &'static str,
    pub find_hint: &'static str,
    pub feed_of_all: &'static str,
    pub feed_of_new: &'static str,
    pub find: &'static str,
    pub suggestions: &'static str,
    pub suggested: Counted,
    pub shop: &'static str,
    pub topics: &'static str,
    pub lists: &'static str,
    pub cart: &'static str,
    pub in_it: &'static str,
    pub sign_in: &'static str,
    pub account: &'static str,
    pub about: &'static str,
    pub motto: &'static str,
    pub doing: &'static str,
    pub programs: &'static str,
    pub languages: &'static str,
    pub here: &'static str,
    pub pages: &'static str,
    pub beginning: &'static str,
    pub shelves: &'static str,
    pub again: &'static str,
    pub orders: &'static str,
    pub your_cart: &'static str,
    pub copies: &'static str,
    pub add: &'static str,
    pub remove: &'static str,
    pub look_again: &'static str,
    pub look_again_at: fn(&str) -> String,
    pub unnamed: fn(&str) -> String,
    pub manifest: &'static str,
    pub opensearch: &'static str,
}

/// The texts for the scripts of lists. The page contains them as JSON.
#[derive(Serialize)]
pub struct Scripts {
    pub saved: &'static str,
    pub saving: &'static str,
    pub offline: &'static str,
    pub missing: &'static str,
    pub unknown: &'static str,
    pub refused: &'static str,
    pub no_line: &'static str,
    pub no_count: &'static str,
    pub full: &'static str,
    pub book: &'static str,
    pub unnamed: &'static str,
    pub put_on: &'static str,
    pub titles: Counted,
    pub others: Counted,
}

/// The texts of error pages: a title, and what the customer can do now.
pub struct Failures {
    pub incomplete: Failure,
    pub not_of_list: Failure,
    pub not_of_page: Failure,
    pub no_carts: Failure,
    pub no_order: Failure,
    pub no_list: Failure,
    pub not_here: Failure,
    pub not_like_that: Failure,
    pub gone: Failure,
    pub too_large: Failure,
    pub other_form: Failure,
    pub wrong: Failure,
    pub slower: Failure,
    pub no_catalog: Failure,
    pub no_search: Failure,
    pub orders_out_of_reach: Failure,
    pub list_unsure: Failure,
    pub lists_out_of_reach: Failure,
    pub copy_out_of_reach: Failure,
    pub copy_stranded: Failure,
    pub carts_out_of_reach: Failure,
    pub cart_unsure: Failure,
    pub checkout_unsure: Failure,
    pub accounts_out_of_reach: Failure,
    pub order_unsure: Failure,
    pub not_bought: Failure,
    pub paused: Failure,
    pub broken: Failure,
    pub lists_work: [&'static str; 3],
    pub buys_once: &'static str,
    pub nothing_changed: &'static str,
    pub back: &'static str,
    pub back_to_list: &'static str,
    pub back_to_lists: &'static str,
    pub report: [&'static str; 2],
}

/// The reasons why a field of a form or a part of an address is invalid.
pub struct Wrong {
    pub token: &'static str,
    pub read_only: &'static str,
    pub topic: &'static str,
    pub book: &'static str,
    pub copies: &'static str,
    pub key: &'static str,
    pub form: &'static str,
    pub query: &'static str,
    pub cursor: &'static str,
    pub price: &'static str,
    pub basket: &'static str,
    pub line: &'static str,
    pub name: &'static str,
    pub by: &'static str,
    pub note: &'static str,
    pub kind: &'static str,
    pub not_there: &'static str,
    pub full: &'static str,
    pub link: &'static str,
}

#[cfg(test)]
mod tests;
