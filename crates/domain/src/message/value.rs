//! Messages about one value in a file or a form.

use crate::Money;
use serde::{Deserialize, Serialize};

/// Why a value is refused, or was changed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[serde(rename_all = "kebab-case")]
pub enum ValueError {
    #[error("is empty")]
    Empty,
    #[error("has a control character")]
    ControlCharacter,
    #[error("has {0} characters; at most {1}")]
    Length(usize, usize),
    #[error("has more than {0} characters")]
    TooLong(usize),
    #[error("was left out: it has {0} characters; at most {1}")]
    LeftOutAsTooLong(usize, usize),
    #[error("has more than {0} characters: the last names were left out")]
    NamesCut(usize),
    #[error("has {0} bytes and was cut: at most {1}")]
    TextCut(usize, usize),
    #[error("has {0} bytes; at most {1}")]
    TooManyBytes(usize, usize),
    #[error("a price is a number from 0 to 10000000 with at most two decimals")]
    Price,
    #[error("a price is a number from 0 to 10000000")]
    ComputedPrice,
    #[error("{0:?} can be {1} or {2}: write {1}.00 or two decimals")]
    AmbiguousPrice(String, String, String),
    #[error("{0} has decimals, but {1} has none: a price is a whole number")]
    Decimals(Money, String),
    #[error("{0} was rounded to {1}")]
    RoundedPrice(String, Money),
    #[error("units are a whole number from 0 to {0}")]
    Units(u64),
    #[error("units are a whole number")]
    WholeUnits,
    #[error("{0}: units are a whole number")]
    FractionOfUnits(String),
    #[error("{0:?} can be {1} or {2}: write one of these")]
    AmbiguousUnits(String, u64, String),
    #[error("{0:?} was taken as {1}, not as {2}")]
    GuessedUnits(String, u64, String),
    #[error("an ISBN has 13 digits and begins with 978 or 979, or has 10, the last of which may be an X")]
    Isbn,
    #[error("the check digit of this ISBN does not match: one of its digits is wrong")]
    CheckDigit,
    #[error("a spreadsheet has shortened this number. Format the column as text, and export the file again")]
    ShortenedNumber,
    #[error(
        "a spreadsheet has probably rounded this number. Format the column as text, and enter the ISBNs again; if the number is right, write it with a hyphen"
    )]
    RoundedNumber,
    #[error("an item's id is a whole number from 0 to 4294967295")]
    Id,
    #[error("a year is a whole number from -5000 to 3000")]
    Year,
    #[error("the century is unclear; write four digits, such as {0} or {1}")]
    Century(String, String),
    #[error("a date is 2024, 2024-05 or 2024-05-17")]
    Date,
    #[error("a date is a year, a month of it or a day")]
    CoarseDate,
    #[error("it is a date of another calendar")]
    OtherCalendar,
    #[error("a format is hardback, paperback, board-book, e-book, audio, map, sheet-music or other")]
    Format,
    #[error("a tax class is one word of at most 30 letters, such as books, standard or e-books")]
    TaxClass,
    #[error("it is not a known language code")]
    Language,
    #[error("each topic of a path has a name: fiction / crime")]
    Topic,
    #[error("it is no availability that the shop knows, such as yes, no or out of print")]
    Availability,
    #[error("it is no time such as 3 days or 2 weeks, so the title gets no date")]
    OrderTime,
    #[error(
        "it is in {0}, and the shop sells in {1}. To take such numbers as they are, name that currency with --currency"
    )]
    OtherCurrency(String, String),
    #[error("a currency has three capital letters, such as EUR")]
    Currency,
    #[error("a country has two letters, such as DE or GB")]
    Country,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[serde(rename_all = "kebab-case")]
pub enum CoverError {
    #[error("it is empty")]
    Empty,
    #[error("it is larger than {0} KiB")]
    TooLarge(usize),
    #[error("it is neither PNG nor JPEG nor WebP")]
    OtherKind,
    #[error("it is damaged or incomplete")]
    NotWhole,
    #[error("its sides are not 1 to {0} pixels")]
    Sides(u32),
    #[error("it has more than {0} MiB")]
    PhotoTooLarge(usize),
    #[error("save it as a JPEG or PNG file of at most 12 megapixels")]
    NotReducible,
}
