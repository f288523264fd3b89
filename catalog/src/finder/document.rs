//! A book as the search index stores it.

use crate::store::SharedIsbns;
use domain::{ItemId, ItemState, offers};
use search::{Document, Scope};
use std::collections::BTreeSet;

/// The documents of a book: none if it is archived, or while only its units are known. Unless it is a new book without other
/// offers, a lead has a second one for all of them.
pub(super) fn documents(book: &ItemState, shared: &SharedIsbns, sold_out: &BTreeSet<ItemId>) -> Vec<Document> {
    if book.title.value.is_empty() || book.is_archived() {
        return Vec::new();
    }
    let all = book.isbn.value.and_then(|isbn| shared.get(&isbn)).map_or(std::slice::from_ref(book), Vec::as_slice);
    if all.len() == 1 && book.is_new() {
        let mut document = Document::from_state(book);
        if !is_own(book) && !sold_out.contains(&book.id) {
            document.description.clear();
        }
        return vec![document];
    }
    let own = Document::from_state(offers::with_details(book, all).as_ref().unwrap_or(book));
    let cheapest = offers::cheapest(all);
    let on_sale = || all.iter().filter(|offer| !offer.is_archived() && offer.count() > 0);
    // Shops have long marked a copy in its title, as in "Emma (signed)".
    let notes = on_sale().flat_map(|offer| [offer.title.value.as_str(), &offer.condition_note.value]);
    let title = offers::lead(all).filter(|lead| lead.id == book.id).map(|lead| Document {
        scope: Scope::Title,
        available: cheapest.is_some(),
        used: on_sale().any(|offer| !offer.is_new()),
        notes: notes.collect::<Vec<_>>().join("\n"),
        price: cheapest.unwrap_or(lead).cost.value,
        ..own.clone()
    });
    [Document { scope: Scope::Offer, ..own }].into_iter().chain(title).collect()
}

/// Whether a book is more than a title of a supplier's list. The descriptions of a million such titles would match any word.
fn is_own(book: &ItemState) -> bool {
    book.count() > 0 || [&book.sku, &book.shelf, &book.handle].iter().any(|text| !text.value.is_empty())
}
