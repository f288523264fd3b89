//! "Choose a copy" on a book's page. Each choice links to the page of its offer, which buys that one.

use super::price_tag::PriceTag;
use domain::{ItemId, ItemState};
use shop::Shop;
use shop::books::browse::Title;
use text::Texts;

pub(super) struct CopyChoice {
    pub(super) item: ItemId,
    pub(super) name: String,
    pub(super) note: String,
    pub(super) price: PriceTag,
    pub(super) is_chosen: bool,
}

impl CopyChoice {
    /// Returns the offers that can be bought, unless there is nothing to choose or to know.
    pub(super) fn all(texts: Texts, title: &Title, shop: &Shop) -> Vec<Self> {
        let chosen = title.book.state();
        let orderable =
            title.offers().filter(|book| book.count() == 0 && shop.books.sourcing.awaited_line(book).is_some());
        let offers: Vec<_> = orderable.chain(title.available()).collect();
        if offers.iter().all(|book| book.id == chosen.id && book.is_new() && book.condition_note.value.is_empty()) {
            return Vec::new();
        }
        // Before there were conditions, a used copy had only a number and a title of its own. It must not be called new.
        let has_several_new = title.offers().filter(|book| book.is_new()).count() > 1;
        let is_ungraded = |book: &ItemState| has_several_new && book.is_new() && !book.sku.value.is_empty();
        let choice = |book: &ItemState| Self {
            item: book.id,
            name: if is_ungraded(book) { &book.title.value } else { texts.condition(book.condition.value) }.into(),
            note: shop
                .books
                .sourcing
                .stock_words(book)
                .expectation()
                .map_or_else(|| book.condition_note.value.clone(), |expectation| texts.wait_words(expectation)),
            price: PriceTag::new(shop, texts, book, serve::clock::now_ms()),
            is_chosen: book.id == chosen.id,
        };
        offers.into_iter().map(choice).collect()
    }
}
