//! How a message is declared, and put into words for its reader.

use crate::{BookField, Isbn, ItemId, Money, OperatorName};
use std::fmt::{self, Debug, Display, Formatter};

/// Who reads a message.
#[derive(Clone, Copy, Debug)]
pub enum Reader {
    /// Someone who has run a command, called the API or opened a log. `Display` writes for this reader.
    Operator,
    EnglishDesk,
    /// The function returns the label that the desk gives a book's field.
    GermanDesk(fn(BookField) -> &'static str),
}

/// A message, or one of its values.
pub trait Wording: Display {
    fn write(&self, _: Reader, to: &mut Formatter<'_>) -> fmt::Result {
        self.fmt(to)
    }
}

impl Wording for String {}
impl Wording for u8 {}
impl Wording for u32 {}
impl Wording for u64 {}
impl Wording for usize {}
impl Wording for Isbn {}
impl Wording for ItemId {}
impl Wording for Money {}
impl Wording for OperatorName {}

impl<T: Wording> Wording for Box<T> {
    fn write(&self, reader: Reader, to: &mut Formatter<'_>) -> fmt::Result {
        T::write(self, reader, to)
    }
}

/// A message or value with its reader. `{}` writes it, and `{:?}` writes it in that reader's quotation marks.
pub struct Phrase<'a>(pub &'a dyn Wording, pub Reader);

impl Display for Phrase<'_> {
    fn fmt(&self, to: &mut Formatter<'_>) -> fmt::Result {
        self.0.write(self.1, to)
    }
}

impl Debug for Phrase<'_> {
    fn fmt(&self, to: &mut Formatter<'_>) -> fmt::Result {
        match self.1 {
            // The text may come from a file, whose control characters must not reach a terminal.
            Reader::Operator => write!(to, "{:?}", self.to_string()),
            Reader::EnglishDesk => write!(to, "“{self}”"),
            Reader::GermanDesk(_) => write!(to, "„{self}“"),
        }
    }
}

/// Declares enums of messages. Each variant names its values, and has an English text after `en` and a German one after `de`.
///
/// Where the next step depends on the reader, the English text has endings: `desk` names the button, and `command` names the option
/// or the technical cause. Only the desk shows German.
macro_rules! messages {
    ($($(#[$doc:meta])* pub enum $type:ident {
        $($(#[$attribute:meta])* $variant:ident $(($($value:ident: $value_type:ty),+))?:
            en $en:literal, $(desk $desk:literal,)? $(command $command:literal,)? de $de:literal;)+
    })+) => {$(
        $(#[$doc])*
        #[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
        #[serde(rename_all = "kebab-case")]
        pub enum $type {
            $($(#[$attribute])* $variant $(($($value_type),+))?,)+
        }

        impl $crate::message::Wording for $type {
            #[allow(unused_variables, reason = "a text may omit a value")]
            fn write(&self, reader: $crate::message::Reader, to: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                use $crate::message::Reader;
                match self {
                    $(Self::$variant $(($($value),+))? => {
                        $($(let $value = $crate::message::Phrase($value, reader);)+)?
                        match reader {
                            Reader::GermanDesk(_) => write!(to, $de),
                            $(Reader::EnglishDesk => write!(to, $en).and_then(|()| write!(to, $desk)),)?
                            $(Reader::Operator => write!(to, $en).and_then(|()| write!(to, $command)),)?
                            #[allow(unreachable_patterns, reason = "a text may have both endings")]
                            _ => write!(to, $en),
                        }
                    })+
                }
            }
        }

        impl std::fmt::Display for $type {
            fn fmt(&self, to: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                $crate::message::Wording::write(self, $crate::message::Reader::Operator, to)
            }
        }

        impl std::error::Error for $type {}
    )+};
}

pub(crate) use messages;
