//! Fills the form of an unknown ISBN from a library. Nothing is stored until staff save it.

use super::BookForm;
use isbn_lookup::{Lookup, Record};
use shop::settings::Setting;

impl BookForm<'_> {
    /// Returns what the page says about the lookup; `None` if the form needs none.
    pub(super) async fn fill_from_library(&mut self) -> Option<String> {
        let isbn = self.isbn().filter(|_| self.edited.is_none() && self.text("title").is_empty())?;
        let settings = self.shop.settings.current();
        let words = self.texts.used_books();
        if !settings.looks_up_isbns() {
            return Some(words.lookup_off().into());
        }
        Some(match self.shop.libraries.look_up(isbn, settings.text(Setting::Email)).await {
            Lookup::Found(library, Record { title, authors, publisher, year, language }) => {
                let values = [
                    ("title", title),
                    ("authors", authors),
                    ("publisher", publisher),
                    ("year", year),
                    ("language", language),
                ];
                self.values.extend(values.map(|(name, value)| (name.into(), value)));
                words.filled_from(library.name())
            }
            Lookup::Unknown => words.not_in_libraries().into(),
            Lookup::Unavailable => words.libraries_unavailable().into(),
        })
    }
}
