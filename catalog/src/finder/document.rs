//! A book as the search index stores it.

use crate::store::SharedIsbns;
use domain::{ItemId, ItemState, offers};
use search::{Document, SaleState, Scope};
use std::collections::BTreeSet;

/// The documents of a book: none if it is archived, or while only its units are known. Unless it is a new book without other
/// offers, a lead has a second one for all of them.
pub(super) fn documents(
    book: &ItemState,
    shared: &SharedIsbns,
    sold_out: &BTreeSet<ItemId>,
    now_ms: u64,
) -> Vec<Document> {
    if book.title.value.is_empty() || book.is_archived() {
        return Vec::new();
    }
    let all = book.isbn.value.and_then(|isbn| shared.get(&isbn)).map_or(std::slice::from_ref(book), Vec::as_slice);
    if all.len() == 1 && book.is_new() {
        let mut document = Document::from_state(book, now_ms);
        if !is_own(book) && !sold_out.contains(&book.id) {
            document.description.clear();
        }
        return vec![document];
    }
    let own = Document::from_state(offers::with_details(book, all).as_ref().unwrap_or(book), now_ms);
    let cheapest = offers::cheapest(all, now_ms);
    let on_sale = || all.iter().filter(|offer| !offer.is_archived() && offer.count() > 0);
    // Shops have long marked a copy in its title, as in "Emma (signed)".
    let notes = on_sale().flat_map(|offer| [offer.title.value.as_str(), &offer.condition_note.value]);
    let title = offers::lead(all).filter(|lead| lead.id == book.id).map(|lead| Document {
        scope: Scope::Title,
        available: cheapest.is_some(),
        used: on_sale().any(|offer| !offer.is_new()),
        notes: notes.collect::<Vec<_>>().join("\n"),
        price: cheapest.unwrap_or(lead).price_at(now_ms),
        sale: on_sale().map(|offer| SaleState::new(offer, now_ms)).fold(own.sale, SaleState::max),
        ..own.clone()
    });
    [Document { scope: Scope::Offer, ..own }].into_iter().chain(title).collect()
}

/// The next moment at which a sale changes the documents of a book, in Unix milliseconds.
pub(super) fn next_change_ms(book: &ItemState, shared: &SharedIsbns, now_ms: u64) -> Option<u64> {
    let offers = book.isbn.value.and_then(|isbn| shared.get(&isbn)).into_iter().flatten();
    offers.chain([book]).filter_map(|offer| offer.next_price_change_ms(now_ms)).min()
}

/// Whether a book is more than a title of a supplier's list. The descriptions of a million such titles would match any word.
fn is_own(book: &ItemState) -> bool {
    book.count() > 0 || [&book.sku, &book.shelf, &book.handle].iter().any(|text| !text.value.is_empty())
}
