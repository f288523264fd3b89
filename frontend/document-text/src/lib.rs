//! The text of an invoice or a credit note, for its page and its PDF file.
//!
//! `wording.rs` writes the content once, when a document is issued. `layout.rs` and the page only arrange what is stored.

mod fonts;
pub mod labels;
mod layout;
mod old_formats;
mod sheet;
pub mod wording;

use bytes::Bytes;
use domain::billing::Document;
use domain::calendar::{Date, add_days};
use domain::order::Order;
use settings::appearance::Logo;
use text::Texts;

pub use fonts::FONTS;
pub use old_formats::PlainDocument;
pub use pdf::MissingCharacters;
pub use sheet::{Addressee, Sheet};

/// Returns `Invoice A3F9C1-2026-000123`.
pub fn title(texts: Texts, document: &Document) -> String {
    let amounts = document.amounts.clone().unwrap_or_default();
    format!("{} {}", wording::kind(texts, document.kind(), &amounts), document.number())
}

/// The text of a document, in the language of its order.
#[derive(Clone, Debug)]
pub enum DocumentText {
    /// A document with stored content.
    Sheet(Box<Sheet>),
    /// A [plain](Document::is_plain) document.
    Plain(Box<PlainDocument>),
}

impl DocumentText {
    /// Returns the text of a document that was issued at `at_ms`.
    pub fn new(
        order: &Order,
        document: &Document,
        at_ms: u64,
        addressee: Addressee,
        logo: Option<(Logo, Bytes)>,
    ) -> Self {
        let Some(content) = document.content.clone() else {
            return Self::Plain(Box::new(PlainDocument::new(order, document, at_ms, addressee.address().into())));
        };
        let void = order.replacement_of(document).map(|valid| Texts::for_order(order).documents().void(valid.number()));
        Self::Sheet(Box::new(Sheet { content, number: document.number(), addressee, void, logo }))
    }

    /// Returns the PDF file. It is written on another thread, because that may have to read the fonts of the machine.
    ///
    /// # Errors
    /// If no font has some of its characters. The page still shows them.
    pub async fn to_pdf(&self) -> Result<Vec<u8>, MissingCharacters> {
        let text = self.clone();
        let write = move || match text {
            Self::Sheet(sheet) => layout::write_pdf(&sheet, &FONTS),
            Self::Plain(document) => document.write_pdf(&FONTS),
        };
        tokio::task::spawn_blocking(write).await.unwrap_or_else(|error| {
            tracing::error!(%error, "a PDF file could not be written; a font of the machine may be damaged");
            Err(MissingCharacters::default())
        })
    }
}

/// Returns the last day for a payment. A document stores it as text, and the shop's terms may have changed since, so this looks
/// for the day with that text.
pub fn due_day(day_of_issue: Date, printed: &str) -> Option<Date> {
    (0..=u8::MAX)
        .map(|days| add_days(day_of_issue, days.into()))
        .find(|day| text::Language::ALL.into_iter().any(|language| Texts { language }.day(*day) == printed))
}
