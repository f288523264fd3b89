//! The texts for visitors: one value of the type [`Say`] for each language.
//!
//! The compiler keeps the languages complete: a missing text, an unused parameter and an unused text are errors or warnings. A
//! text that contains a link is split into the parts before, inside and after the link. `words.rs` inserts numbers, and
//! `language.rs` chooses the visitor's language.

mod english;
mod german;
mod pages;

pub(crate) use english::ENGLISH;
pub(crate) use german::GERMAN;
pub(crate) use pages::{
    Accounts, Book, Carts, Checkout, Find, Home, Kinds, Lists, Offline, Orders, Reads, ShopPages, StatusTexts, Stock,
    Topic,
};

use crate::text::language::Language;
use serde::Serialize;

/// All texts in one language.
pub(crate) struct Say {
    pub(crate) language: Language,
    pub(crate) figures: Figures,
    pub(crate) around: Around,
    pub(crate) home: Home,
    pub(crate) topic: Topic,
    pub(crate) stock: Stock,
    pub(crate) book: Book,
    pub(crate) reads: Reads,
    pub(crate) find: Find,
    pub(crate) carts: Carts,
    pub(crate) checkout: Checkout,
    pub(crate) shop_pages: ShopPages,
    pub(crate) orders: Orders,
    pub(crate) accounts: Accounts,
    pub(crate) kinds: Kinds,
    pub(crate) lists: Lists,
    pub(crate) scripts: Scripts,
    pub(crate) offline: Offline,
    pub(crate) doing: StatusTexts,
    pub(crate) failures: Failures,
    pub(crate) wrong: Wrong,
}

/// A text that depends on a number, which replaces `{n}`. The fields are the plural forms `one` and `other` of the Unicode
/// CLDR. A language with more plural forms needs more fields here.
#[derive(Debug, Serialize)]
pub(crate) struct Counted {
    pub(crate) one: &'static str,
    pub(crate) other: &'static str,
}

impl Scripts {
    /// Returns the texts as JSON that is safe inside a script element.
    pub(crate) fn to_json(&self) -> String {
        // Serializing a struct of strings does not fail.
        serde_json::to_string(self).unwrap_or_default().replace('<', "\\u003c")
    }
}

/// What happened, and what the customer can do now.
pub(crate) type Failure = (&'static str, &'static str);

/// The formats of numbers, dates and lists.
pub(crate) struct Figures {
    pub(crate) decimal: char,
    pub(crate) thousands: char,
    pub(crate) months: [&'static str; 12],
    pub(crate) day: fn(&str, &str, &str) -> String,
    pub(crate) moment: fn(&str, &str) -> String,
    pub(crate) before_our_era: fn(&str) -> String,
    pub(crate) and: &'static str,
    pub(crate) seconds: &'static str,
    pub(crate) minutes: &'static str,
    pub(crate) hours: &'static str,
    pub(crate) days: &'static str,
    pub(crate) titles: Counted,
}

/// The texts around every page, and those that several pages share.
pub(crate) struct Around {
    pub(crate) skip: &'static str,
    pub(crate) find_label: &'static str,
    pub(crate) find_hint: &'static str,
    pub(crate) feed_of_all: &'static str,
    pub(crate) feed_of_new: &'static str,
    pub(crate) find: &'static str,
    pub(crate) suggestions: &'static str,
    pub(crate) suggested: Counted,
    pub(crate) shop: &'static str,
    pub(crate) topics: &'static str,
    pub(crate) lists: &'static str,
    pub(crate) cart: &'static str,
    pub(crate) in_it: &'static str,
    pub(crate) sign_in: &'static str,
    pub(crate) account: &'static str,
    pub(crate) about: &'static str,
    pub(crate) motto: &'static str,
    pub(crate) doing: &'static str,
    pub(crate) programs: &'static str,
    pub(crate) languages: &'static str,
    pub(crate) here: &'static str,
    pub(crate) pages: &'static str,
    pub(crate) beginning: &'static str,
    pub(crate) shelves: &'static str,
    pub(crate) again: &'static str,
    pub(crate) orders: &'static str,
    pub(crate) your_cart: &'static str,
    pub(crate) copies: &'static str,
    pub(crate) add: &'static str,
    pub(crate) remove: &'static str,
    pub(crate) look_again: &'static str,
    pub(crate) look_again_at: fn(&str) -> String,
    pub(crate) unnamed: fn(&str) -> String,
    pub(crate) manifest: &'static str,
    pub(crate) opensearch: &'static str,
}

/// The texts for the scripts of lists. The page contains them as JSON.
#[derive(Serialize)]
pub(crate) struct Scripts {
    pub(crate) saved: &'static str,
    pub(crate) saving: &'static str,
    pub(crate) offline: &'static str,
    pub(crate) missing: &'static str,
    pub(crate) unknown: &'static str,
    pub(crate) refused: &'static str,
    pub(crate) no_line: &'static str,
    pub(crate) no_count: &'static str,
    pub(crate) full: &'static str,
    pub(crate) book: &'static str,
    pub(crate) unnamed: &'static str,
    pub(crate) put_on: &'static str,
    pub(crate) titles: Counted,
    pub(crate) others: Counted,
}

/// The texts of error pages: a title, and what the customer can do now.
pub(crate) struct Failures {
    pub(crate) incomplete: Failure,
    pub(crate) not_of_list: Failure,
    pub(crate) not_of_page: Failure,
    pub(crate) no_carts: Failure,
    pub(crate) no_order: Failure,
    pub(crate) no_list: Failure,
    pub(crate) not_here: Failure,
    pub(crate) not_like_that: Failure,
    pub(crate) gone: Failure,
    pub(crate) too_large: Failure,
    pub(crate) other_form: Failure,
    pub(crate) wrong: Failure,
    pub(crate) slower: Failure,
    pub(crate) no_catalog: Failure,
    pub(crate) no_search: Failure,
    pub(crate) orders_out_of_reach: Failure,
    pub(crate) list_unsure: Failure,
    pub(crate) lists_out_of_reach: Failure,
    pub(crate) copy_out_of_reach: Failure,
    pub(crate) copy_stranded: Failure,
    pub(crate) carts_out_of_reach: Failure,
    pub(crate) cart_unsure: Failure,
    pub(crate) checkout_unsure: Failure,
    pub(crate) accounts_out_of_reach: Failure,
    pub(crate) order_unsure: Failure,
    pub(crate) not_bought: Failure,
    pub(crate) paused: Failure,
    pub(crate) broken: Failure,
    pub(crate) lists_work: [&'static str; 3],
    pub(crate) buys_once: &'static str,
    pub(crate) nothing_changed: &'static str,
    pub(crate) back: &'static str,
    pub(crate) back_to_list: &'static str,
    pub(crate) back_to_lists: &'static str,
    pub(crate) report: [&'static str; 2],
}

/// The reasons why a field of a form or a part of an address is invalid.
pub(crate) struct Wrong {
    pub(crate) token: &'static str,
    pub(crate) read_only: &'static str,
    pub(crate) topic: &'static str,
    pub(crate) book: &'static str,
    pub(crate) copies: &'static str,
    pub(crate) key: &'static str,
    pub(crate) form: &'static str,
    pub(crate) query: &'static str,
    pub(crate) cursor: &'static str,
    pub(crate) price: &'static str,
    pub(crate) basket: &'static str,
    pub(crate) line: &'static str,
    pub(crate) name: &'static str,
    pub(crate) by: &'static str,
    pub(crate) note: &'static str,
    pub(crate) kind: &'static str,
    pub(crate) not_there: &'static str,
    pub(crate) full: &'static str,
    pub(crate) link: &'static str,
}

#[cfg(test)]
mod tests;
