//! The kinds of settings, and the texts that each accepts. An empty text always means the default.

use crate::typed;
use std::ops::RangeInclusive;
use text::{Language, Texts};

/// Maximum bytes of a word, a number or a line.
pub(crate) const LINE: usize = 200;
/// Maximum bytes of a few lines.
pub(crate) const PARAGRAPH: usize = 1_000;
/// Maximum bytes of a text with a line for each row.
pub(crate) const TABLE: usize = 20_000;
const MAX_DAYS: u16 = 365;
/// The text of a box with a tick.
pub(crate) const YES: &str = "yes";

/// What a setting holds. The kinds of numbers carry their default.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Kind {
    Line,
    /// A line for which a phone shows the keyboard with this `inputmode`.
    Contact(&'static str),
    Paragraph,
    /// A secret that staff type. It needs an entry in `secret.rs`.
    Password,
    Table,
    Page,
    /// A tick box. It has no tick by default.
    Tick,
    Choice(&'static [&'static str]),
    Language,
    Days(u16),
    /// The days after which something happens; by default it never does.
    OptionalDays,
    Copies(u32),
    /// The highest discount in percent.
    DiscountCap,
    /// A period that documents depend on. Settings with one outside its range can't be read at all.
    Period(u8, RangeInclusive<u8>),
    /// Up to this many bytes that the shop writes itself. The form of the settings refuses them.
    Internal(usize),
}

impl Kind {
    pub(crate) const fn max_bytes(&self) -> usize {
        match self {
            Self::Paragraph | Self::Password => PARAGRAPH,
            Self::Table => TABLE,
            Self::Page => records::MAX_TEXT_BYTES,
            Self::Internal(bytes) => *bytes,
            _ => LINE,
        }
    }

    /// The default of a number, as staff would type it; empty for other kinds.
    pub fn default_text(&self) -> String {
        match self {
            Self::Days(default) => default.to_string(),
            Self::Copies(default) => default.to_string(),
            Self::Period(default, _) => default.to_string(),
            _ => String::new(),
        }
    }

    /// Returns why a text that is not empty can't be saved.
    pub(crate) fn mistake(&self, text: &str, texts: Texts) -> Option<String> {
        let unless_among =
            |values: &[&str]| (!values.contains(&text)).then(|| texts.setup().no_choice(text, values.join(", ")));
        match self {
            Self::Tick => unless_among(&[YES]),
            Self::Choice(values) => unless_among(values),
            Self::Language => unless_among(&Language::choices().map(Language::tag).collect::<Vec<_>>()),
            Self::Days(_) | Self::OptionalDays => {
                parse_days(text).is_none().then(|| texts.desk_payments().invalid_days(MAX_DAYS))
            }
            Self::Copies(_) => parse_copies(text).is_none().then(|| texts.desk_fakes().invalid_copies().into()),
            Self::DiscountCap => {
                crate::discounts::parse_cap(text).is_none().then(|| texts.desk_discounts().invalid_cap().into())
            }
            Self::Period(_, range) => {
                let is_valid = typed::number::<u8>(text).is_some_and(|number| range.contains(&number));
                (!is_valid).then(|| texts.desk_documents().no_period(range.start(), range.end()))
            }
            Self::Line
            | Self::Contact(_)
            | Self::Paragraph
            | Self::Password
            | Self::Table
            | Self::Page
            | Self::Internal(_) => None,
        }
    }
}

pub(crate) fn parse_days(text: &str) -> Option<u16> {
    typed::number(text).filter(|days| (1..=MAX_DAYS).contains(days))
}

pub(crate) fn parse_copies(text: &str) -> Option<u32> {
    text.parse().ok().filter(|copies| (1..=1_000_000).contains(copies))
}
