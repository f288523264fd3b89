//! The wording of an issued document, in the language and the formats of its day.
//!
//! It has every text except the number, which the order replica gives, and the customer's data, which stay encrypted. Pages and files
//! only lay it out, so neither a later release nor a setting changes what a document says. Texts may contain line breaks.

use serde::{Deserialize, Serialize};

/// A size of paper.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Paper {
    /// 210 × 297 mm.
    #[default]
    A4,
    /// 8.5 × 11 inches.
    Letter,
}

/// A label and its value.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Field(pub String, pub String);

impl Field {
    pub fn new(label: impl Into<String>, value: impl Into<String>) -> Self {
        Self(label.into(), value.into())
    }
}

/// A row of the table: an article, or a share of the delivery.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Row {
    /// What it charges.
    pub item: String,
    /// A line below that, such as the ISBN.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub detail: String,
    /// The quantity, unit price, tax rate and amount. Only an article has the first two.
    pub figures: [String; 4],
}

impl Row {
    /// Whether it charges an article.
    pub fn is_article(&self) -> bool {
        !self.figures[0].is_empty()
    }
}

/// The net amount, tax and gross amount for each rate.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct TaxTable {
    /// The heads of the columns.
    pub columns: [String; 4],
    /// A row for each rate.
    pub rows: Vec<[String; 4]>,
    /// The sums, if there are several rates.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub sums: Option<[String; 4]>,
}

/// What a document says about its payment.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct PaymentBox {
    /// What the customer has to do, or has done.
    pub title: String,
    /// The bank details.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub bank: Option<Field>,
    /// The label under which the document's number is the reference of a transfer.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reference_label: Option<String>,
}

/// The texts of an invoice or a credit note, from top to bottom.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Content {
    /// The language, as a tag such as `de`.
    pub language: String,
    /// The size of its pages.
    pub paper: Paper,
    pub shop: String,
    /// The shop's logo, by the hash of its picture; empty if it had none.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub logo: String,
    /// The colour of the total, such as `#1d6b4f`; empty for the usual one.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub accent: String,
    /// The shop's website and phone number.
    pub contact: String,
    /// The shop's address in one line, for the window of an envelope.
    pub sender: String,
    pub number_label: String,
    /// Dates and references.
    pub facts: Vec<Field>,
    /// The label of the customer's VAT number.
    pub vat_number_label: String,
    /// The last day for the payment.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub due: Option<Field>,
    /// The kind of document, such as `Invoice`.
    pub title: String,
    /// The sentences below the title.
    pub introduction: String,
    /// The heads of the table: position, item, and the [figures](Row::figures). A column without a head is left out.
    pub columns: [String; 6],
    /// The rows of the table.
    pub rows: Vec<Row>,
    /// The tax; `None` if the document names none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub taxes: Option<TaxTable>,
    /// The parts of the total.
    pub sums: Vec<Field>,
    pub total: Field,
    /// Remarks, such as the reason for an exemption from tax.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub notes: Vec<String>,
    /// How to pay.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub payment: Option<PaymentBox>,
    /// The shop's address below its name, its contact details, and its tax numbers.
    pub footer: [String; 3],
    /// The words before the number of a page, and before the number of all pages.
    pub page_words: [String; 2],
}
