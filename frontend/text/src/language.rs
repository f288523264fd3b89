//! The languages of the shop.

use crate::say::{ENGLISH, GERMAN, Say};
use domain::NotValid;
use std::str::FromStr;

/// A language of the shop.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Language {
    /// English.
    #[default]
    English,
    /// German.
    German,
}

impl Language {
    /// All languages of the shop.
    pub const ALL: [Self; 2] = [Self::English, Self::German];

    /// Returns the language tag (BCP 47): `de`.
    pub const fn tag(self) -> &'static str {
        match self {
            Self::English => "en",
            Self::German => "de",
        }
    }

    /// Returns the language's own name for itself.
    pub const fn name(self) -> &'static str {
        match self {
            Self::English => "English",
            Self::German => "Deutsch",
        }
    }

    /// Returns the writing direction: `ltr` or `rtl`.
    pub const fn direction(self) -> &'static str {
        match self {
            Self::English | Self::German => "ltr",
        }
    }

    /// Returns the texts in this language.
    pub fn say(self) -> &'static Say {
        match self {
            Self::English => &ENGLISH,
            Self::German => &GERMAN,
        }
    }
}

impl FromStr for Language {
    type Err = NotValid;

    fn from_str(tag: &str) -> Result<Self, NotValid> {
        let known = Self::ALL.into_iter().find(|language| language.tag().eq_ignore_ascii_case(tag));
        known.ok_or(NotValid("a language of the shop: en or de"))
    }
}
