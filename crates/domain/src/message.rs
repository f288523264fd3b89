//! What catalogs tell staff about files, values and stock.
//!
//! `Display` gives the published English texts, for the command line and the API. `frontend/text/src/messages.rs` has the words
//! of the desk.

mod file;
mod import;
mod place;
mod value;

pub use file::{ColumnError, FileError, ListNote, OnixError, ReadingNote, WorkbookError};
pub use import::{BookKey, ImportError, RowRemark, StockRemark};
pub use place::{FieldName, Position};
pub use value::{CoverError, ValueError};

use serde::{Deserialize, Serialize};

/// An error or a remark. The variants with a box add the circumstances to another one.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[serde(rename_all = "kebab-case")]
pub enum Message {
    #[error("{0}")]
    Place(Position),
    #[error("{0}")]
    Field(FieldName),
    #[error(transparent)]
    File(#[from] FileError),
    #[error(transparent)]
    Workbook(#[from] WorkbookError),
    #[error(transparent)]
    Column(#[from] ColumnError),
    #[error(transparent)]
    Onix(#[from] OnixError),
    #[error(transparent)]
    Reading(#[from] ReadingNote),
    #[error(transparent)]
    List(#[from] ListNote),
    #[error(transparent)]
    Value(#[from] ValueError),
    #[error(transparent)]
    Row(#[from] RowRemark),
    #[error(transparent)]
    Import(#[from] ImportError),
    #[error(transparent)]
    Stock(#[from] StockRemark),
    #[error("This can't be used as a cover: {0}.")]
    Cover(CoverError),
    #[error("{0}: {1}")]
    At(Position, Box<Message>),
    #[error("{0}, {1}: {2}")]
    InField(Position, FieldName, Box<Message>),
    #[error("{0} {1}")]
    Named(FieldName, ValueError),
    #[error("{0:?}: {1}")]
    Quoted(String, Box<Message>),
    #[error("{0:?} was left out: {1}")]
    LeftOut(String, Box<Message>),
    #[error("{0:?} was taken as {1}: {2}")]
    TakenAs(String, String, Box<Message>),
    #[error("the price for new books: {0}")]
    DefaultPrice(Box<Message>),
    #[error("SHOP_COUNTRY: {0}")]
    ShopCountry(Box<Message>),
    #[error("as an export of {0}: {1}")]
    AsExport(String, Box<Message>),
    #[error("{0}. {1}")]
    WithNote(Box<Message>, ReadingNote),
    #[error("this workbook can't be read: {0}")]
    WorkbookUnreadable(Box<Message>),
    #[error("this workbook is too large: {0}. Save the sheet with the books as CSV")]
    WorkbookTooLarge(WorkbookError),
    #[error("after {0} bytes: {1}")]
    AfterBytes(u64, Box<Message>),
    #[error("{0}. Reading stopped after {1} records")]
    ReadingStopped(Box<Message>, u64),
    #[error("{0}. Nothing was imported")]
    NothingImported(Box<Message>),
    #[error("The file was not compared with the shop: {0}")]
    NotCompared(Box<Message>),
    /// The error of a library, or the message of an earlier release. It is not translated.
    #[serde(untagged)]
    #[error("{0}")]
    Text(String),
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

/// Reads a value that stands beside its English text. One of a later release is `None`, so that the text remains readable.
pub fn if_known<'de, D: serde::Deserializer<'de>, T: serde::de::DeserializeOwned>(
    from: D,
) -> Result<Option<T>, D::Error> {
    Ok(serde_json::from_value(serde_json::Value::deserialize(from)?).ok())
}
