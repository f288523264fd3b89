//! In-memory columns of the data that is read for each matching book, in the order of a segment's documents.
//!
//! A search counts many thousands of books, and is limited by memory access. So the data that all of them need has 8 bytes per
//! book, and the data that only few need is in 16 more: 24 MB for a million titles.

use crate::bits::Bits;
use crate::facets::band;
use crate::index::{Frequent, Standings};
use crate::rank::Numbers;
use crate::{IndexError, Scope};
use domain::ItemId;
use std::collections::HashMap;
use std::sync::Arc;
use tantivy::columnar::StrColumn;
use tantivy::{SegmentReader, TantivyError};

/// Stands for an unknown year.
const NO_YEAR: i16 = i16::MIN;

/// The data of a book for facets and relevance.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Counted {
    /// Its number in [`Dictionary::topics`].
    pub(crate) topic: u32,
    /// Its number in [`Dictionary::languages`].
    pub(crate) language: u16,
    pub(crate) title_words: u8,
    flags: u8,
}

impl Counted {
    /// The bit of `flags` for a book in stock. Two bits of the scope follow, and then the price band.
    const AVAILABLE: u8 = 1 << 7;
    const SCOPE_SHIFT: u8 = 5;
    const BAND: u8 = (1 << Self::SCOPE_SHIFT) - 1;

    pub(crate) fn has_scope(self, scope: Scope) -> bool {
        (self.flags & !Self::AVAILABLE) >> Self::SCOPE_SHIFT == scope as u8
    }

    /// Returns the price band.
    pub(crate) fn band(self) -> usize {
        usize::from(self.flags & Self::BAND)
    }

    /// Whether the book is in stock.
    pub(crate) fn available(self) -> bool {
        self.flags & Self::AVAILABLE != 0
    }
}

fn flags(price: u32, available: bool, scope: u64) -> u8 {
    let band =
        u8::try_from(band(price)).unwrap_or(Counted::BAND) | u8::try_from(scope).unwrap_or(0) << Counted::SCOPE_SHIFT;
    if available { band | Counted::AVAILABLE } else { band }
}

/// The data of a book for sorting.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Sorted {
    pub(crate) id: u32,
    pub(crate) price: u32,
    /// The ordinal of its title in the segment.
    pub(crate) title: u32,
    year: i16,
}

impl Sorted {
    pub(crate) fn numbers(self) -> Numbers {
        let year = Some(self.year).filter(|year| *year != NO_YEAR);
        Numbers { price: self.price, year, id: ItemId(self.id) }
    }
}

/// The books of one segment, their titles, and its cached document sets.
pub(crate) struct Columns {
    pub(crate) counted: Vec<Counted>,
    pub(crate) sorted: Vec<Sorted>,
    pub(crate) titles: Option<StrColumn>,
    pub(crate) frequent_words: Frequent<Standings>,
    pub(crate) frequent_beginnings: Frequent<Bits>,
}

/// Numbered names, which are the same in all segments. Names are never removed.
#[derive(Clone, Default)]
pub(crate) struct Names {
    numbers: HashMap<Arc<str>, u32>,
    names: Vec<Arc<str>>,
}

impl Names {
    /// Returns the number of a name. Adds the name if it is new.
    fn number(&mut self, name: &str) -> u32 {
        if let Some(number) = self.numbers.get(name) {
            return *number;
        }
        let number = u32::try_from(self.names.len()).unwrap_or(u32::MAX);
        let name: Arc<str> = name.into();
        self.names.push(Arc::clone(&name));
        self.numbers.insert(name, number);
        number
    }

    /// Returns the number of a name, if any book has or had it.
    pub(crate) fn find_number(&self, name: &str) -> Option<u32> {
        self.numbers.get(name).copied()
    }

    pub(crate) fn all(&self) -> &[Arc<str>] {
        &self.names
    }
}

/// The names of topics and languages.
#[derive(Clone, Default)]
pub(crate) struct Dictionary {
    pub(crate) topics: Names,
    pub(crate) languages: Names,
}

impl Columns {
    pub(crate) fn read(segment: &SegmentReader, dictionary: &mut Dictionary) -> Result<Self, IndexError> {
        let fast = segment.fast_fields();
        let numbers = |field| fast.u64(field).map(|column| column.first_or_default_col(0));
        let (ids, prices, title_words) = (numbers("id")?, numbers("price")?, numbers("title_words")?);
        let (available, years) = (fast.u64("available")?.first_or_default_col(0), fast.i64("year")?);
        let topics = TextColumn::from_column(fast.str("topic")?, &mut dictionary.topics)?;
        let languages = TextColumn::from_column(fast.str("language")?, &mut dictionary.languages)?;
        let scopes = numbers("scope")?;
        let titles = fast.str("title")?;
        let counted = |doc: u32| Counted {
            topic: topics.number_of(doc),
            language: u16::try_from(languages.number_of(doc)).unwrap_or(u16::MAX),
            title_words: u8::try_from(title_words.get_val(doc)).unwrap_or(u8::MAX),
            flags: flags(to_u32(prices.get_val(doc)), available.get_val(doc) != 0, scopes.get_val(doc)),
        };
        let sorted = |doc: u32| Sorted {
            id: to_u32(ids.get_val(doc)),
            price: to_u32(prices.get_val(doc)),
            title: titles.as_ref().and_then(|titles| titles.ords().first(doc)).map_or(0, to_u32),
            year: years.first(doc).and_then(|year| i16::try_from(year).ok()).unwrap_or(NO_YEAR),
        };
        let documents = 0..segment.max_doc();
        let (counted, sorted) = (documents.clone().map(counted).collect(), documents.map(sorted).collect());
        Ok(Self { counted, sorted, titles, frequent_words: Frequent::new(), frequent_beginnings: Frequent::new() })
    }

    /// Returns the text of a title.
    pub(crate) fn title(&self, number: u32) -> Result<String, IndexError> {
        let mut title = String::new();
        if let Some(titles) = &self.titles {
            titles.ord_to_str(number.into(), &mut title)?;
        }
        Ok(title)
    }
}

/// A text column, with the global number of each text.
struct TextColumn {
    column: Option<StrColumn>,
    numbers: Vec<u32>,
    /// The number for a missing text.
    none: u32,
}

impl TextColumn {
    fn from_column(column: Option<StrColumn>, names: &mut Names) -> Result<Self, IndexError> {
        let mut numbers = Vec::new();
        if let Some(column) = &column {
            let mut text = String::new();
            for ord in 0..column.dictionary().num_terms() as u64 {
                if !column.ord_to_str(ord, &mut text)? {
                    return Err(TantivyError::InternalError("a term is missing from a segment".into()).into());
                }
                numbers.push(names.number(&text));
            }
        }
        Ok(Self { column, numbers, none: names.number("") })
    }

    fn number_of(&self, doc: u32) -> u32 {
        let ord = self.column.as_ref().and_then(|column| column.ords().first(doc));
        ord.and_then(|ord| self.numbers.get(usize::try_from(ord).ok()?)).copied().unwrap_or(self.none)
    }
}

/// Converts a value that was written as a `u32`.
fn to_u32(value: u64) -> u32 {
    u32::try_from(value).unwrap_or(u32::MAX)
}
