//! The tax class of an article.

use crate::message::ValueError;
use derive_more::Display;
use serde::{Deserialize, Serialize};
use std::borrow::Cow;
use std::str::FromStr;

/// Articles with the same tax rates: `books`, `standard`, or a name that the shop chooses, such as `e-books`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, Display)]
#[serde(try_from = "String", into = "String")]
pub struct TaxClass(Cow<'static, str>);

impl TaxClass {
    /// The class of an article that has no other.
    pub const BOOKS: Self = Self(Cow::Borrowed("books"));
    /// Goods without a reduced rate.
    pub const STANDARD: Self = Self(Cow::Borrowed("standard"));
    /// Maximum characters of a name.
    pub const MAX_CHARS: usize = 30;

    /// The name, in lower case.
    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// Whether it is the default.
    pub fn is_books(&self) -> bool {
        *self == Self::BOOKS
    }
}

impl Default for TaxClass {
    fn default() -> Self {
        Self::BOOKS
    }
}

impl FromStr for TaxClass {
    type Err = ValueError;

    /// Reads a name in any letter case. The two classes of every shop may be named in German.
    fn from_str(text: &str) -> Result<Self, ValueError> {
        let name = text.trim().to_lowercase();
        let is_word = name.starts_with(char::is_alphabetic)
            && name.chars().all(|letter| letter.is_alphanumeric() || letter == '-')
            && name.chars().count() <= Self::MAX_CHARS;
        match name.as_str() {
            "books" | "book" | "bücher" | "buch" => Ok(Self::BOOKS),
            "standard" | "regelsatz" | "other goods" | "andere waren" => Ok(Self::STANDARD),
            _ if is_word => Ok(Self(name.into())),
            _ => Err(ValueError::TaxClass),
        }
    }
}

impl TryFrom<String> for TaxClass {
    type Error = ValueError;
    fn try_from(text: String) -> Result<Self, ValueError> {
        text.parse()
    }
}

impl From<TaxClass> for String {
    fn from(class: TaxClass) -> Self {
        class.0.into_owned()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_class_is_one_word_in_any_case() {
        let read = |text: &str| text.parse::<TaxClass>().map(String::from).ok();
        assert_eq!(
            [" Standard ", "Bücher", "E-Books"].map(read),
            ["standard", "books", "e-books"].map(|name| Some(name.into()))
        );
        assert_eq!(["", "19", "two words", "=sum", &"x".repeat(31)].map(read), [const { None }; 5]);
    }
}
