//! The settings that the desk shows as rows of fields. They are stored as texts, and rows can say all that those can.

mod delivery;
mod mails;
pub(crate) mod suppliers;
mod tax;

use crate::{Setting, ShopSettings};
use std::collections::BTreeMap;
use strum::EnumIter;
use text::Texts;

pub use crate::tax_rates::line::{ORIGIN, UNTAXED_DELIVERY};
pub use suppliers::supplier_origins;
pub use tax::{NEW_CLASS, nationwide_rate};

/// The value of [`Column::Goods`] for a rate that is limited to books.
pub const ONLY_BOOKS: &str = "books";

/// The [`Column::Origin`] of a row that staff have added. No supplier can have this name.
pub const NEW_SUPPLIER: &str = ";";

/// A setting with rows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, EnumIter)]
pub enum Table {
    /// The delivery rates. Each has a row for any order, and one for each other price of larger orders.
    Delivery,
    /// The tax rates.
    Tax,
    /// The shop's own texts in mails.
    Mails,
    Suppliers,
}

/// A column of a [`Table`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Column {
    /// The country of a delivery.
    Country,
    /// The name of its rate.
    RateName,
    /// Its usual working days.
    Days,
    /// What the rate is for: empty for all articles, or [`ONLY_BOOKS`].
    Goods,
    PostalCodes,
    Price,
    /// The least total of the goods for this price; empty for any order.
    Minimum,
    /// The least total of goods that are delivered free of charge.
    FreeFrom,
    /// The country or state of a tax rate: `DE`, `US-NY`.
    Place,
    /// Its tax class; empty for books, or [`NEW_CLASS`].
    Class,
    /// The name of a new class.
    NewClass,
    Rate,
    /// The reason for a rate of zero.
    Reason,
    /// The first day of the rate.
    Start,
    /// Whose ZIP code decides the rate in a state: empty for the customer's, or [`ORIGIN`].
    TaxedAddress,
    /// Empty if the state taxes the delivery charge, or [`UNTAXED_DELIVERY`].
    DeliveryTax,
    Mail,
    Language,
    Text,
    Name,
    Email,
    CutOff,
    WorkingDays,
    /// The name that a supplier had when the page was opened, or [`NEW_SUPPLIER`]. Its field is hidden.
    Origin,
}

impl Column {
    /// Its name in forms.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Country => "country",
            Self::Days => "days",
            Self::Goods => "goods",
            Self::PostalCodes => "postal_codes",
            Self::Price => "price",
            Self::Minimum => "minimum",
            Self::FreeFrom => "free_from",
            Self::Place => "place",
            Self::Class => "class",
            Self::NewClass => "new_class",
            Self::Rate => "rate",
            Self::Reason => "reason",
            Self::Start => "start",
            Self::TaxedAddress => "taxed_address",
            Self::DeliveryTax => "delivery_tax",
            Self::Mail => "mail",
            Self::Language => "language",
            Self::Text => "text",
            Self::Name | Self::RateName => "name",
            Self::Email => "email",
            Self::CutOff => "cut_off",
            Self::WorkingDays => "working_days",
            Self::Origin => "origin",
        }
    }
}

/// The fields of a row, valid or not.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Row(BTreeMap<Column, String>);

impl Row {
    /// The text of a field; empty if there is none.
    pub fn get(&self, column: Column) -> &str {
        self.0.get(&column).map_or("", String::as_str)
    }

    /// Sets a field to what a browser has sent.
    pub fn set(&mut self, column: Column, text: &str) {
        let text = text.replace("\r\n", "\n");
        // A space before `#` keeps a line of a mail from beginning the next text.
        let text = if column == Column::Text { text.trim_end().trim_start_matches('\n') } else { text.trim() };
        if text.is_empty() {
            self.0.remove(&column);
        } else {
            self.0.insert(column, text.to_owned());
        }
    }

    fn with(mut self, column: Column, text: &str) -> Self {
        self.set(column, text);
        self
    }

    /// Whether nothing was entered. The language has no empty choice.
    fn is_blank(&self) -> bool {
        self.0.keys().all(|column| matches!(column, Column::Language | Column::Origin))
    }
}

/// Why a field of a row is refused.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CellError {
    /// The position of the row.
    pub row: usize,
    pub column: Column,
    pub message: String,
}

/// Collects the errors of rows.
#[derive(Default)]
struct CellErrors(Vec<CellError>);

impl CellErrors {
    fn add(&mut self, row: usize, column: Column, message: &str) {
        self.0.push(CellError { row, column, message: message.to_owned() });
    }

    /// Returns the value, or adds the error.
    fn check<T>(&mut self, result: Result<T, String>, row: usize, column: Column) -> Option<T> {
        result.map_err(|message| self.add(row, column, &message)).ok()
    }

    /// Returns the value, and adds the error if there is none.
    fn require<T>(&mut self, value: Option<T>, row: usize, column: Column, message: &str) -> Option<T> {
        if value.is_none() {
            self.add(row, column, message);
        }
        value
    }
}

impl Table {
    /// The setting that stores it.
    pub const fn setting(self) -> Setting {
        match self {
            Self::Delivery => Setting::Delivery,
            Self::Tax => Setting::Vat,
            Self::Mails => Setting::Mails,
            Self::Suppliers => Setting::Suppliers,
        }
    }

    pub const fn columns(self) -> &'static [Column] {
        match self {
            Self::Delivery => &[
                Column::Country,
                Column::RateName,
                Column::Days,
                Column::Goods,
                Column::Price,
                Column::Minimum,
                Column::FreeFrom,
                Column::PostalCodes,
            ],
            Self::Tax => &[
                Column::Place,
                Column::Class,
                Column::Rate,
                Column::Reason,
                Column::Start,
                Column::NewClass,
                Column::TaxedAddress,
                Column::DeliveryTax,
            ],
            Self::Suppliers => &[Column::Name, Column::Email, Column::CutOff, Column::WorkingDays],
            Self::Mails => &[Column::Mail, Column::Language, Column::Text],
        }
    }

    /// Returns the row that the page adds. Most tax rates are those of the shop's own country or state.
    pub fn new_row(self, settings: &ShopSettings) -> Row {
        match (self, &settings.pricing.home) {
            (Self::Tax, Some(home)) if settings.adds_tax() => Row::default().with(Column::Place, &home.to_string()),
            (Self::Tax, Some(home)) => Row::default().with(Column::Place, home.country.as_str()),
            (Self::Suppliers, _) => Row::default().with(Column::Origin, NEW_SUPPLIER),
            _ => Row::default(),
        }
    }

    /// Returns the rows of a setting's text; `None` if it can't be read.
    pub fn to_rows(self, text: &str, currency: &str, texts: Texts) -> Option<Vec<Row>> {
        match self {
            Self::Delivery => delivery::to_rows(text, currency, texts),
            Self::Tax => tax::to_rows(text, texts),
            Self::Suppliers => Some(suppliers::to_rows(text)),
            Self::Mails => mails::to_rows(text),
        }
    }

    /// Returns the setting's text for rows. Blank rows are omitted.
    ///
    /// # Errors
    /// The errors of all fields.
    pub fn to_text(self, rows: &[Row], currency: &str, texts: Texts) -> Result<String, Vec<CellError>> {
        let rows: Vec<(usize, &Row)> = rows.iter().enumerate().filter(|(_, row)| !row.is_blank()).collect();
        let mut errors = CellErrors::default();
        let lines = match self {
            Self::Delivery => delivery::to_lines(&rows, currency, texts, &mut errors),
            Self::Tax => tax::to_lines(&rows, texts, &mut errors),
            Self::Suppliers => suppliers::to_lines(&rows, texts, &mut errors),
            Self::Mails => mails::to_lines(&rows, texts, &mut errors),
        };
        if errors.0.is_empty() { Ok(lines.join("\n")) } else { Err(errors.0) }
    }

    /// Like [`to_text`](Self::to_text), but returns the text that the page showed while the rows are its own. So rows that
    /// nobody has touched are no change.
    ///
    /// # Errors
    /// The errors of all fields.
    pub fn edit(self, shown: &str, rows: &[Row], currency: &str, texts: Texts) -> Result<String, Vec<CellError>> {
        let is_same = |own: Vec<Row>| own.iter().eq(rows.iter().filter(|row| !row.is_blank()));
        if self.to_rows(shown, currency, texts).is_some_and(is_same) {
            return Ok(shown.to_owned());
        }
        self.to_text(rows, currency, texts)
    }
}

#[cfg(test)]
mod tests;
