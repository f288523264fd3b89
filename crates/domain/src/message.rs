//! What catalogs tell staff about files, values and stock.
//!
//! Each message has its English and German text here, because the commands and the API show it as well as the desk. Catalogs store
//! the messages of recent imports, so a variant keeps its name and its fields.

mod file;
mod import;
mod place;
mod value;
mod wording;

pub use file::{ColumnError, FileError, ListNote, OnixError, ReadingNote, WorkbookError};
pub use import::{BookKey, ImportError, RowRemark, StockRemark};
pub use place::{FieldName, Position};
pub use value::{CoverError, ValueError};
pub(crate) use wording::messages;
pub use wording::{Phrase, Reader, Wording};

messages! {
    /// An error or a remark. The variants with a box add the circumstances to another one.
    pub enum Message {
        Place(value: Position): en "{value}", de "{value}";
        Field(value: FieldName): en "{value}", de "{value}";
        File(value: FileError): en "{value}", de "{value}";
        Workbook(value: WorkbookError): en "{value}", de "{value}";
        Column(value: ColumnError): en "{value}", de "{value}";
        Onix(value: OnixError): en "{value}", de "{value}";
        Reading(value: ReadingNote): en "{value}", de "{value}";
        List(value: ListNote): en "{value}", de "{value}";
        Value(value: ValueError): en "{value}", de "{value}";
        Row(value: RowRemark): en "{value}", de "{value}";
        Import(value: ImportError): en "{value}", de "{value}";
        Stock(value: StockRemark): en "{value}", de "{value}";
        Cover(reason: CoverError):
            en "This picture can’t be used as a cover: {reason}.",
            de "Das Bild eignet sich nicht als Cover: {reason}.";
        At(place: Position, reason: Box<Message>): en "{place}: {reason}", de "{place}: {reason}";
        InField(place: Position, field: FieldName, reason: Box<Message>):
            en "{place}, {field}: {reason}",
            de "{place}, {field}: {reason}";
        Named(field: FieldName, error: ValueError): en "{field} {error}", de "{field} {error}";
        Quoted(text: String, reason: Box<Message>): en "{text:?}: {reason}", de "{text:?}: {reason}";
        LeftOut(text: String, reason: Box<Message>):
            en "{text:?} was left out: {reason}",
            de "{text:?} wurde ausgelassen: {reason}";
        TakenAs(text: String, part: String, reason: Box<Message>):
            en "{text:?} was read as {part}: {reason}",
            de "{text:?} wurde als {part} gelesen: {reason}";
        DefaultPrice(reason: Box<Message>):
            en "the price for new books: {reason}",
            de "Der Preis für neue Bücher: {reason}";
        ShopCountry(reason: Box<Message>): en "SHOP_COUNTRY: {reason}", de "SHOP_COUNTRY: {reason}";
        AsExport(system: String, reason: Box<Message>):
            en "read as an export from {system}: {reason}",
            de "Gelesen als Export aus {system}: {reason}";
        WithNote(reason: Box<Message>, note: ReadingNote): en "{reason}", command ". {note}", de "{reason}";
        WorkbookUnreadable(reason: Box<Message>):
            en "this workbook can’t be read: {reason}",
            de "Diese Arbeitsmappe ist nicht lesbar: {reason}";
        WorkbookTooLarge(reason: WorkbookError):
            en "this workbook is too large: {reason}. Save the sheet that lists your books as a CSV file",
            de "Diese Arbeitsmappe ist zu groß: {reason}. Speichern Sie das Blatt mit den Büchern als CSV";
        AfterBytes(n: u64, error: Box<Message>): en "after {n} bytes: {error}", de "Nach {n} Bytes: {error}";
        ReadingStopped(reason: Box<Message>, n: u64):
            en "{reason}. Reading stopped after {n} records",
            de "{reason}. Das Einlesen wurde nach {n} Datensätzen abgebrochen";
        NothingImported(reason: Box<Message>):
            en "{reason}. Nothing was imported",
            de "{reason}. Nichts wurde importiert";
        NotCompared(reason: Box<Message>):
            en "The file couldn’t be compared with your catalogue: {reason}",
            de "Die Datei ließ sich nicht mit Ihrem Katalog vergleichen: {reason}";
        /// Any other text, such as the error of a library. It is not translated.
        #[serde(untagged)]
        Text(value: String): en "{value}", de "{value}";
    }
}

/// Implements `From` for the variants that only wrap a kind of message.
macro_rules! from_kinds {
    ($($variant:ident($kind:ident)),+) => {$(
        impl From<$kind> for Message {
            fn from(message: $kind) -> Self {
                Self::$variant(message)
            }
        }
    )+};
}

from_kinds! {
    File(FileError), Workbook(WorkbookError), Column(ColumnError), Onix(OnixError), Reading(ReadingNote),
    List(ListNote), Value(ValueError), Row(RowRemark), Import(ImportError), Stock(StockRemark)
}

impl Message {
    pub fn at(place: &Position, reason: impl Into<Self>) -> Self {
        Self::At(place.clone(), Box::new(reason.into()))
    }

    /// Quotes the text that a reason is about.
    pub fn quoted(text: impl Into<String>, reason: impl Into<Self>) -> Self {
        Self::Quoted(text.into(), Box::new(reason.into()))
    }

    /// Whether an import of books has stopped because the file lists a till's sales.
    pub fn is_about_till_file(&self) -> bool {
        match self {
            Self::NothingImported(reason) | Self::ReadingStopped(reason, _) => reason.is_about_till_file(),
            other => *other == Self::File(FileError::TillSales),
        }
    }

    pub fn text(error: impl std::fmt::Display) -> Self {
        Self::Text(format!("{error}"))
    }
}
