//! A book as the search index stores it.

use crate::store::SharedIsbns;
use domain::{ItemState, offers};
use search::{Document, Scope};

/// The document of a book; `None` if it is archived, or while only its units are known.
pub(super) fn document(state: &ItemState) -> Option<Document> {
    if state.title.value.is_empty() || state.is_archived() {
        return None;
    }
    Some(Document {
        scope: Scope::All,
        id: state.id,
        title: state.title.value.clone(),
        authors: state.authors.value.clone(),
        isbn: state.isbn.value.map(|isbn| isbn.to_string()).unwrap_or_default(),
        publisher: state.publisher.value.clone(),
        topic: state.topic.value.clone(),
        language: state.language.value.clone(),
        price: state.cost.value,
        available: state.count() > 0,
        year: state.year.value.or_else(|| i16::try_from(state.published.value?.year()).ok()),
    })
}

/// The documents of a book. Unless it is a new book without other offers, a lead has a second one for all of them.
pub(super) fn documents(book: &ItemState, shared: &SharedIsbns) -> Vec<Document> {
    let Some(own) = document(book) else { return Vec::new() };
    let all = book.isbn.value.and_then(|isbn| shared.get(&isbn)).map_or(std::slice::from_ref(book), Vec::as_slice);
    if all.len() == 1 && book.is_new() {
        return vec![own];
    }
    let cheapest = offers::cheapest(all);
    let title = offers::lead(all).filter(|lead| lead.id == book.id).map(|lead| Document {
        scope: Scope::Title,
        available: cheapest.is_some(),
        price: cheapest.unwrap_or(lead).cost.value,
        ..own.clone()
    });
    [Document { scope: Scope::Offer, ..own }].into_iter().chain(title).collect()
}
