//! A book as the search index stores it.

use domain::ItemState;
use search::Document;

/// The document of a book; `None` if it is archived, or while only its units are known.
pub(super) fn document(state: &ItemState) -> Option<Document> {
    if state.title.value.is_empty() || state.is_archived() {
        return None;
    }
    Some(Document {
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
