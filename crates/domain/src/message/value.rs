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
    #[error("was left out: it has {0} characters; the limit is {1}")]
    LeftOutAsTooLong(usize, usize),
    #[error("has more than {0} characters: the last names were left out")]
    NamesCut(usize),
    #[error("has {0} bytes and was shortened: the limit is {1}")]
    TextCut(usize, usize),
    #[error("has {0} bytes; the limit is {1}")]
    TooManyBytes(usize, usize),
    #[error("a price must be a number from 0 to 10000000 with at most two decimals")]
    Price,
    #[error("a price must be a number from 0 to 10000000")]
    ComputedPrice,
    #[error("{0:?} could mean {1} or {2}: write {1}.00 or use two decimals")]
    AmbiguousPrice(String, String, String),
    #[error("{0} has decimals, but {1} has none: the price must be a whole number")]
    Decimals(Money, String),
    #[error("{0} was rounded to {1}")]
    RoundedPrice(String, Money),
    #[error("units must be a whole number from 0 to {0}")]
    Units(u64),
    #[error("units must be a whole number")]
    WholeUnits,
    #[error("{0}: units must be a whole number")]
    FractionOfUnits(String),
    #[error("{0:?} could mean {1} or {2}: write one of these")]
    AmbiguousUnits(String, u64, String),
    #[error("{0:?} was taken as {1}, not as {2}")]
    GuessedUnits(String, u64, String),
    #[error("an ISBN must have 13 digits beginning with 978 or 979, or 10 digits, the last of which may be an X")]
    Isbn,
    #[error("the check digit of this ISBN does not match: one of its digits is wrong")]
    CheckDigit,
    #[error("a spreadsheet has shortened this number. Format the column as text, and export the file again")]
    ShortenedNumber,
    #[error(
        "a spreadsheet has probably rounded this number. Format the column as text, and enter the ISBNs again; if the number is right, write it with a hyphen"
    )]
    RoundedNumber,
    #[error("an item's id must be a whole number from 0 to 4294967295")]
    Id,
    #[error("a year must be a whole number from -5000 to 3000")]
    Year,
    #[error("the century is unclear; write four digits, such as {0} or {1}")]
    Century(String, String),
    #[error("a date must look like 2024, 2024-05 or 2024-05-17")]
    Date,
    #[error("a date must be a year, a year and month, or a full date")]
    CoarseDate,
    #[error("the date uses a different calendar")]
    OtherCalendar,
    #[error("a format must be hardback, paperback, board-book, e-book, audio, map, sheet-music or other")]
    Format,
    #[error("a tax class must be one word of at most 30 letters, such as books, standard or e-books")]
    TaxClass,
    #[error("it is not a known language code")]
    Language,
    #[error("it must be yes or no")]
    YesOrNo,
    #[error("each topic in a path needs a name, as in fiction / crime")]
    Topic,
    #[error("it is not a recognised availability, such as yes, no or out of print")]
    Availability,
    #[error("it is not a period such as 3 days or 2 weeks, so the title gets no date")]
    OrderTime,
    #[error(
        "it is in {0}, and the shop sells in {1}. To use these amounts unconverted, specify that currency with --currency"
    )]
    OtherCurrency(String, String),
    #[error("a currency must be three capital letters, such as EUR")]
    Currency,
    #[error("a country must be two letters, such as DE or GB")]
    Country,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[serde(rename_all = "kebab-case")]
pub enum CoverError {
    #[error("it is empty")]
    Empty,
    #[error("it is larger than {0} KiB")]
    TooLarge(usize),
    #[error("it is not a PNG, JPEG or WebP image")]
    OtherKind,
    #[error("it is damaged or incomplete")]
    NotWhole,
    #[error("its width and height must be 1 to {0} pixels")]
    Sides(u32),
    #[error("it is larger than {0} MiB")]
    PhotoTooLarge(usize),
    #[error("save it as a JPEG or PNG file of at most 12 megapixels")]
    NotReducible,
}
