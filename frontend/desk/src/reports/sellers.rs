//! A title with its sold copies, for lists of best sellers and of sold-out titles.

use shop::books::browse::Book;
use web::page::cover_href;

/// A title that was sold in a period.
pub(crate) struct SoldTitle {
    pub(crate) href: String,
    pub(crate) cover: String,
    pub(crate) title: String,
    /// The authors, as they are stored.
    pub(crate) authors: String,
    pub(crate) sold: u64,
    /// The copies that are for sale now.
    pub(crate) left: u64,
}

impl SoldTitle {
    pub(crate) fn new(texts: text::Texts, book: &Book, sold: u64) -> Self {
        let state = book.state();
        Self {
            href: format!("/desk/books/{}", state.id),
            cover: cover_href(book),
            title: texts.offer_title(state),
            authors: state.authors.value.clone(),
            sold,
            left: state.count(),
        }
    }
}
