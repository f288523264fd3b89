//! The sample books of a new shop, and how they are told from the shop's own.
//!
//! No stored field marks them: they are compared with the default opening stock.

use crate::store::Store;
use book_files::{Books, ReadOptions};
use domain::old_formats::is_former_sample_title;
use domain::{ItemId, ItemState};
use replica::ReadError;
use std::collections::BTreeMap;
use std::sync::LazyLock;
use stock::Fields;

/// The default opening stock.
pub(crate) const FILE: &[u8] = include_bytes!("../seed/books.csv");

/// The books of [`FILE`].
static SAMPLES: LazyLock<BTreeMap<ItemId, Fields>> = LazyLock::new(|| {
    let books = Books::read(FILE, &ReadOptions::default()).into_iter().flatten().flatten();
    books.filter_map(|book| Some((book.id?, book.fields))).collect()
});

/// Whether a book is a sample. One with an ISBN, an SKU, or another title or author is the shop's own. Prices and stock do not
/// count, because people change them to try the shop.
fn is_sample(book: &ItemState) -> bool {
    let is_unchanged = |sample: &Fields| {
        let title = &book.title.value;
        (sample.title.as_ref() == Some(title) || is_former_sample_title(book.id, title))
            && sample.authors.as_deref().unwrap_or_default() == book.authors.value
    };
    book.isbn.value.is_none() && book.sku.value.is_empty() && SAMPLES.get(&book.id).is_some_and(is_unchanged)
}

/// Like [`Store::stocked`], without archived samples: their copies never existed.
pub(crate) async fn real_stock(store: &Store, after: Option<ItemId>, limit: u32) -> Result<Vec<String>, ReadError> {
    let ahead = SAMPLES.keys().filter(|id| after < Some(**id)).count();
    let mut states = store.stocked(after, limit + u32::try_from(ahead).unwrap_or(0)).await?;
    states.retain(|state| {
        ahead == 0 || !serde_json::from_str(state).is_ok_and(|book| is_sample(&book) && book.is_archived())
    });
    states.truncate(limit as usize);
    Ok(states)
}

/// Returns the samples of the shop, archived or not.
pub(crate) async fn load(store: &Store) -> Result<Vec<ItemState>, ReadError> {
    let states = store.states(SAMPLES.keys().copied().collect()).await?;
    Ok(states.values().filter_map(|state| serde_json::from_str(state).ok()).filter(is_sample).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_sample_with_a_number_or_another_name_is_the_shops_own() {
        let changed = |change: fn(&mut ItemState)| {
            let mut book = ItemState::unknown(ItemId(5));
            book.title.value = "Pride and Prejudice".into();
            book.authors.value = "Jane Austen".into();
            change(&mut book);
            is_sample(&book)
        };
        assert_eq!(SAMPLES.len(), 405);
        assert!(changed(|book| book.cost.value = "3".parse().expect("a price")));
        assert!(!changed(|book| book.isbn.value = "9780141439518".parse().ok()));
        assert!(!changed(|book| book.sku.value = "A-17".into()));
        assert!(!changed(|book| book.title.value = "Emma".into()));
        assert!(!changed(|book| book.authors.value.clear()));
        assert!(!changed(|book| book.id = ItemId(406)));
        assert!(changed(|book| {
            book.id = ItemId(402);
            book.title.value = "Das Kapital".into();
            book.authors.value = "Karl Marx".into();
        }));
    }
}
