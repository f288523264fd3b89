//! The list of the shop's languages.

use crate::Texts;
use crate::plural::{self, PluralCategory};
use domain::NotValid;
use std::str::FromStr;

/// Declares [`Language`] from a list of rows.
macro_rules! languages {
    ($($variant:ident { tag: $tag:ident, name: $name:literal, direction: $direction:literal, plural: $rule:expr },)+) => {
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Language {
            $(#[doc = $name] $variant,)+
        }

        /// The languages under their tags, by which `texts!` matches them.
        pub(crate) mod tag {
            $(pub(crate) use super::Language::$variant as $tag;)+
        }

        const UNKNOWN_LANGUAGE: NotValid = NotValid(languages!(@unknown $($tag)+));

        impl Language {
            /// All languages of the shop.
            pub const ALL: [Self; [$($name),+].len()] = [$(Self::$variant),+];

            /// Returns the language tag (BCP 47): `de`.
            pub const fn tag(self) -> &'static str {
                match self {
                    $(Self::$variant => stringify!($tag),)+
                }
            }

            /// Returns the language's own name for itself.
            pub const fn name(self) -> &'static str {
                match self {
                    $(Self::$variant => $name,)+
                }
            }

            /// Returns the writing direction: `ltr` or `rtl`.
            pub const fn direction(self) -> &'static str {
                match self {
                    $(Self::$variant => $direction,)+
                }
            }

            /// Returns the plural form that goes with a number.
            pub(crate) fn plural_category(self, number: u64) -> PluralCategory {
                match self {
                    $(Self::$variant => $rule(number),)+
                }
            }
        }
    };
    (@unknown $first:ident $($other:ident)*) => {
        concat!("a language of the shop: ", stringify!($first), $(" or ", stringify!($other)),*)
    };
}

// The first language is the default.
languages! {
    English { tag: en, name: "English", direction: "ltr", plural: plural::one_or_other },
    German { tag: de, name: "Deutsch", direction: "ltr", plural: plural::one_or_other },
}

impl Language {
    pub const fn texts(self) -> Texts {
        Texts { language: self }
    }
}

impl Default for Language {
    fn default() -> Self {
        Self::ALL[0]
    }
}

impl FromStr for Language {
    type Err = NotValid;

    fn from_str(tag: &str) -> Result<Self, NotValid> {
        let language = Self::ALL.into_iter().find(|language| language.tag().eq_ignore_ascii_case(tag));
        language.ok_or(UNKNOWN_LANGUAGE)
    }
}
