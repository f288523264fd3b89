//! An issued document with what its stored content leaves out, for its page and its PDF file.

use bytes::Bytes;
use domain::billing::content::{Content, Field};
use serde::{Deserialize, Serialize};
use settings::appearance::{Accent, Logo};

/// The customer as a document names them. It is stored encrypted, and outlives the customer's other data.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(untagged)]
pub enum Addressee {
    /// The name and the address, with line breaks.
    Address(String),
    /// A customer with a VAT number.
    Business {
        /// The name and the address, with line breaks.
        address: String,
        vat_number: String,
    },
}

impl Default for Addressee {
    fn default() -> Self {
        Self::Address(String::new())
    }
}

impl Addressee {
    /// The name and the address; empty after their erasure.
    pub fn address(&self) -> &str {
        match self {
            Self::Address(address) | Self::Business { address, .. } => address,
        }
    }

    /// The VAT number, if it is no line of the address.
    pub fn vat_number(&self) -> Option<&str> {
        match self {
            Self::Address(_) => None,
            Self::Business { vat_number, .. } => Some(vat_number),
        }
    }

    pub fn new(address: String, vat_number: Option<String>) -> Self {
        match vat_number {
            Some(vat_number) => Self::Business { address, vat_number },
            None => Self::Address(address),
        }
    }

    /// Whether more follows the name: a house number or a postal code.
    pub fn has_postal_address(&self) -> bool {
        self.address().split(['\n', ',']).skip(1).any(|part| part.contains(char::is_numeric))
    }
}

/// All texts of a document.
#[derive(Clone, Debug)]
pub struct Sheet {
    /// The stored wording.
    pub content: Content,
    pub number: String,
    pub addressee: Addressee,
    /// The sentence that marks the document as void, if it is.
    pub void: Option<String>,
    /// The logo of the day of its issue, with its PNG file.
    pub logo: Option<(Logo, Bytes)>,
}

impl Sheet {
    /// Returns `Invoice A3F9C1-2026-000123`.
    pub fn title(&self) -> String {
        format!("{} {}", self.content.title, self.number)
    }

    /// Returns the accent colour of the day of its issue.
    pub fn accent(&self) -> Option<Accent> {
        self.content.accent.parse().ok().map(Accent)
    }

    /// Returns the fields beside the address, each with whether it is stressed.
    pub fn facts(&self) -> Vec<(Field, bool)> {
        let content = &self.content;
        let vat_number = self.addressee.vat_number().map(|number| Field::new(&content.vat_number_label, number));
        let mut facts = vec![(Field::new(&content.number_label, &self.number), true)];
        facts.extend(content.facts.iter().cloned().chain(vat_number).map(|fact| (fact, false)));
        facts.extend(content.due.clone().map(|due| (due, true)));
        facts
    }
}
