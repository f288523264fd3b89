//! In-memory columns of the data that is read for each matching book, in the order of a segment's documents.
//!
//! A search counts many thousands of books, and is limited by memory access. So the data that all of them need has 8 bytes per
//! book, and the data that only few need is in 32 more: 40 MB for a million titles.

use crate::bits::Bits;
use crate::facets::band;
use crate::index::{Frequent, Standings};
use crate::rank::Numbers;
use crate::{IndexError, Scope};
use domain::work::NO_VOLUME;
use domain::{Format, ItemId};
use std::collections::HashMap;
use std::sync::{Arc, OnceLock};
use strum::VariantArray as _;
use tantivy::columnar::StrColumn;
use tantivy::{SegmentReader, TantivyError};

/// Stands for an unknown year.
const NO_YEAR: i16 = i16::MIN;

/// Neighbouring documents that share an entry of [`Columns::lowest_ids`].
const NEIGHBOURS: usize = 1_024;

/// The data of a book for facets and relevance.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Counted {
    /// Its number in [`Dictionary::topics`], above the last byte of its title's hash.
    topic_and_hash: u32,
    /// Its number in [`Dictionary::languages`].
    pub(crate) language: u16,
    /// The [`format_number`] above four bits for the number of words in the title.
    format_and_words: u8,
    flags: u8,
}

impl Counted {
    /// The bits of `flags`.
    const AVAILABLE: u8 = 1 << 7;
    const USED: u8 = 1 << 6;
    const HAS_SUBTITLE: u8 = 1 << 5;
    const SCOPE_SHIFT: u8 = 3;
    const BAND: u8 = (1 << Self::SCOPE_SHIFT) - 1;

    pub(crate) fn topic(self) -> usize {
        (self.topic_and_hash >> 8) as usize
    }

    /// Whether the title may have this hash. Most books fail here, so their [`Sorted`] is not read.
    pub(crate) fn may_have_title(self, hash: u32) -> bool {
        self.topic_and_hash & 0xff == hash & 0xff
    }

    pub(crate) fn format(self) -> u8 {
        self.format_and_words >> 4
    }

    pub(crate) fn title_words(self) -> u8 {
        self.format_and_words & 0xf
    }

    pub(crate) fn has_scope(self, scope: Scope) -> bool {
        self.flags >> Self::SCOPE_SHIFT & 0b11 == scope as u8
    }

    /// Returns the price band.
    pub(crate) fn band(self) -> usize {
        usize::from(self.flags & Self::BAND)
    }

    /// Whether the book is in stock.
    pub(crate) fn available(self) -> bool {
        self.flags & Self::AVAILABLE != 0
    }

    pub(crate) fn used(self) -> bool {
        self.flags & Self::USED != 0
    }

    pub(crate) fn has_subtitle(self) -> bool {
        self.flags & Self::HAS_SUBTITLE != 0
    }
}

/// Returns the place of a format in [`Format`], from 1; 0 for an unknown one.
pub(crate) fn format_number(format: Option<Format>) -> u8 {
    (1..)
        .zip(Format::VARIANTS.iter().copied())
        .find_map(|(number, other)| (Some(other) == format).then_some(number))
        .unwrap_or(0)
}

/// The data of a book for sorting.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Sorted {
    pub(crate) id: u32,
    pub(crate) price: u32,
    /// The ordinal of its title in the segment.
    pub(crate) title: u32,
    pub(crate) title_hash: u32,
    pub(crate) work: u32,
    volume: u32,
    year: i16,
}

impl Sorted {
    pub(crate) fn numbers(self) -> Numbers {
        let year = Some(self.year).filter(|year| *year != NO_YEAR);
        Numbers { price: self.price, year, volume: self.volume, id: ItemId(self.id) }
    }
}

/// The books of one segment, their titles, and its cached document sets.
pub(crate) struct Columns {
    pub(crate) counted: Vec<Counted>,
    pub(crate) sorted: Vec<Sorted>,
    lowest_ids: Vec<u32>,
    pub(crate) titles: Option<StrColumn>,
    /// All documents, by the hashes of their titles. The first search with many matches sorts them.
    by_title_hash: OnceLock<Vec<u32>>,
    pub(crate) frequent_words: Frequent<Standings>,
    pub(crate) frequent_beginnings: Frequent<Bits>,
    /// Special terms, such as the words of descriptions.
    pub(crate) frequent_terms: Frequent<Bits>,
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
        let (formats, used, subtitles) = (numbers("format")?, numbers("used")?, numbers("has_subtitle")?);
        let (title_hashes, works, volumes) = (numbers("title_hash")?, numbers("work")?, fast.u64("volume")?);
        let counted = |doc: u32| Counted {
            topic_and_hash: topics.number_of(doc) << 8 | to_u32(title_hashes.get_val(doc)) & 0xff,
            language: u16::try_from(languages.number_of(doc)).unwrap_or(u16::MAX),
            format_and_words: to_u8(formats.get_val(doc)) << 4 | to_u8(title_words.get_val(doc)),
            flags: (to_u8(available.get_val(doc)) * Counted::AVAILABLE)
                | (to_u8(used.get_val(doc)) * Counted::USED)
                | (to_u8(subtitles.get_val(doc)) * Counted::HAS_SUBTITLE)
                | to_u8(scopes.get_val(doc)) << Counted::SCOPE_SHIFT
                | to_u8(band(to_u32(prices.get_val(doc))) as u64),
        };
        let sorted = |doc: u32| Sorted {
            id: to_u32(ids.get_val(doc)),
            price: to_u32(prices.get_val(doc)),
            title: titles.as_ref().and_then(|titles| titles.ords().first(doc)).map_or(0, to_u32),
            title_hash: to_u32(title_hashes.get_val(doc)),
            work: to_u32(works.get_val(doc)),
            volume: volumes.first(doc).map_or(NO_VOLUME, to_u32),
            year: years.first(doc).and_then(|year| i16::try_from(year).ok()).unwrap_or(NO_YEAR),
        };
        let documents = 0..segment.max_doc();
        let (counted, sorted): (_, Vec<_>) =
            (documents.clone().map(counted).collect(), documents.map(sorted).collect());
        let lowest_id = |books: &[Sorted]| books.iter().map(|book| book.id).min().unwrap_or(0);
        Ok(Self {
            counted,
            lowest_ids: sorted.chunks(NEIGHBOURS).map(lowest_id).collect(),
            sorted,
            titles,
            by_title_hash: OnceLock::new(),
            frequent_words: Frequent::new(),
            frequent_beginnings: Frequent::new(),
            frequent_terms: Frequent::new(),
        })
    }

    /// Returns the lowest id of a document and its neighbours. That is much faster to read than its own id, and decides
    /// most ties.
    pub(crate) fn lowest_id_near(&self, doc: u32) -> u32 {
        self.lowest_ids[doc as usize / NEIGHBOURS]
    }

    /// Returns the documents whose titles have this hash, in ascending order.
    pub(crate) fn with_title(&self, hash: u32) -> &[u32] {
        let hash_of = |doc: &u32| self.sorted[*doc as usize].title_hash;
        let all = self.by_title_hash.get_or_init(|| {
            let mut all: Vec<u32> = (0..to_u32(self.sorted.len() as u64)).collect();
            all.sort_by_cached_key(hash_of);
            all
        });
        &all[all.partition_point(|doc| hash_of(doc) < hash)..all.partition_point(|doc| hash_of(doc) <= hash)]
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

/// Converts a value that was written as a `u8`.
fn to_u8(value: u64) -> u8 {
    u8::try_from(value).unwrap_or(0)
}
