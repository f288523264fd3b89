//! Scans of an ISBN that has several offers. A scan that needs a choice stays on the list as its code, so staff can keep scanning.

use super::Visit;
use super::list::{Article, Mode};
use super::page::Button;
use super::row::{Advice, Row};
use domain::{ItemId, ItemState, Problem, offers};
use wire::book::CodeMatch;

/// What a code means on this list.
pub(super) enum Meaning {
    Book(ItemId),
    Choice(Vec<ItemState>),
    /// A delivery has an ISBN of which the shop has no new book.
    OnlyUsed,
    Unknown,
}

impl Visit<'_> {
    pub(super) async fn meaning(&self, code: &str) -> Result<Meaning, Problem> {
        let items = match self.shop.browse.by_code(code).await? {
            CodeMatch::None => return Ok(Meaning::Unknown),
            CodeMatch::OwnNumber(item) => return Ok(Meaning::Book(item)),
            CodeMatch::Isbn(items) => Vec::from_iter(items),
        };
        match self.list.mode {
            Mode::Receive => {
                let books = self.shop.browse.books_by_id(items).await?;
                let new: Vec<ItemState> =
                    books.iter().map(|book| book.state().clone()).filter(ItemState::is_new).collect();
                Ok(match offers::new_book(&new) {
                    Some(book) => Meaning::Book(book.id),
                    None if new.is_empty() => Meaning::OnlyUsed,
                    None => Meaning::Choice(new),
                })
            }
            Mode::HandOver | Mode::Count | Mode::Phone => {
                let stocked = self.shop.counter.stocked_offers(&items).await?;
                let choice = || Meaning::Choice(offers::candidates(&stocked).cloned().collect());
                Ok(offers::copy_in_hand(&stocked).map_or_else(choice, Meaning::Book))
            }
        }
    }

    /// Moves one copy from the line of a code to that of a book.
    pub(super) async fn choose_offer(&mut self, item: ItemId, code: &Article) {
        let Some(waiting) = self.list.line(code).map(|line| line.copies) else { return };
        let before = self.list.clone();
        self.add_chosen(item).await;
        if self.list != before {
            self.change(|list| if waiting > 1 { list.set_copies(code, waiting - 1) } else { list.remove(code) });
        }
    }

    /// Turns the row of a code into the question for its book.
    pub(super) fn choice_row(&self, books: &[ItemState], mut row: Row) -> Row {
        let words = self.texts.used_books();
        let button = |book: &ItemState| {
            let price = self.texts.money(book.cost.value.cents().into(), &self.shop.currency);
            let mut parts = vec![self.texts.condition(book.condition.value), &price, &book.sku.value, book.shelf()];
            parts.retain(|part| !part.is_empty());
            Button { value: format!("choose {} {}", book.id, row.article), label: parts.join(" · ") }
        };
        let advice = Advice {
            text: words.which_copy_hint().into(),
            buttons: books.iter().map(button).collect(),
            ..Advice::default()
        };
        if let Some(book) = books.first() {
            row.caption.details = vec![std::mem::replace(&mut row.caption.title, book.title.value.clone())];
        }
        Row { stock: words.which_copy().into(), is_void: false, advice: Some(advice), ..row }
    }
}
