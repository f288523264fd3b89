//! Fills the form of an unknown ISBN from a library. Nothing is stored until staff save it.

use super::BookForm;
use isbn_lookup::Lookup;
use settings::Setting;

impl BookForm<'_> {
    /// Returns what the page says about the lookup; `None` if the form needs none.
    pub(super) async fn fill_from_library(&mut self) -> Option<String> {
        let isbn = self.isbn().filter(|_| self.edited.is_none() && self.text("title").is_empty())?;
        let settings = self.desk.settings();
        let words = self.desk.texts.used_books();
        if !settings.looks_up_isbns() {
            return Some(words.lookup_off().into());
        }
        Some(match self.desk.shop.books.libraries.look_up(isbn, settings.text(Setting::Email)).await {
            Lookup::Found(library, record) => {
                let values = [
                    ("title", record.title),
                    ("subtitle", record.subtitle),
                    ("series", record.series),
                    ("volume", record.volume),
                    ("authors", record.authors),
                    ("publisher", record.publisher),
                    ("published", record.published),
                    ("language", record.language),
                    ("format", record.format.map_or_default(|format| format.to_string())),
                ];
                self.values.extend(values.map(|(name, value)| (name.into(), value)));
                words.filled_from(library.name())
            }
            Lookup::Unknown => words.not_in_libraries().into(),
            Lookup::Unavailable => words.libraries_unavailable().into(),
        })
    }
}
