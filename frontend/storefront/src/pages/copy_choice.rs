//! "Choose a copy" on a book's page. Each choice links to the page of its offer, which buys that one.

use domain::{ItemId, ItemState};
use shop::browse::Title;
use text::Texts;

pub(super) struct CopyChoice {
    pub(super) item: ItemId,
    pub(super) condition: &'static str,
    pub(super) note: String,
    pub(super) price: String,
    pub(super) is_chosen: bool,
}

impl CopyChoice {
    /// Returns the offers with copies, unless there is nothing to choose or to know.
    pub(super) fn all(texts: Texts, title: &Title, currency: &str) -> Vec<Self> {
        let (chosen, offers) = (title.book.state(), title.available());
        if offers.iter().all(|book| book.id == chosen.id && book.is_new() && book.condition_note.value.is_empty()) {
            return Vec::new();
        }
        let choice = |book: &ItemState| Self {
            item: book.id,
            condition: texts.condition(book.condition.value),
            // Before there were conditions, shops described a copy in its title.
            note: if book.condition_note.value.is_empty() && book.title.value != chosen.title.value {
                book.title.value.clone()
            } else {
                book.condition_note.value.clone()
            },
            price: texts.money(book.cost.value.cents().into(), currency),
            is_chosen: book.id == chosen.id,
        };
        offers.into_iter().map(choice).collect()
    }
}
