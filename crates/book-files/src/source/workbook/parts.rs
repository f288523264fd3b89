//! Measures the parts of an Excel archive without keeping them, before the reader loads its texts and styles.
//!
//! An archive can give any name to any part, and the sizes in its directory may be wrong. So all parts are read.

use super::budget::{Budget, MAX_DEPTH, MAX_UNPACKED, Xml, check_unpacked, xml, xml_error};
use super::sheets::Stop;
use super::{Input, damaged, too_large, unreadable};
use domain::message::WorkbookError;
use quick_xml::events::Event;
use std::io::{self, BufReader, Read};
use zip::ZipArchive;

/// Maximum bytes of a part that is not XML, such as a picture.
const MAX_OPAQUE: u64 = 64 << 20;
/// Maximum bytes of a record of the binary format. The longest text of a cell has 64 KiB.
const MAX_RECORD: u64 = 1 << 20;
/// The memory of a shared text besides its letters, and that of a style or a sheet.
const TEXT_MEMORY: u64 = 48;
const DEFINITION_MEMORY: u64 = 512;

/// Charges the budget with what the reader will keep in memory.
pub(super) fn measure(file: &mut Input, budget: &mut Budget) -> Result<(), Stop> {
    let mut archive = ZipArchive::new(file).map_err(unreadable)?;
    check_unpacked(archive.decompressed_size().map_or(0, |size| u64::try_from(size).unwrap_or(u64::MAX)))?;
    let mut definitions = Definitions::default();
    let mut unpacked = 0;
    for index in 0..archive.len() {
        let part = archive.by_index(index).map_err(unreadable)?;
        let name = part.name().map_err(unreadable)?.to_lowercase().replace('\\', "/");
        let limit = MAX_UNPACKED + 1 - unpacked;
        let mut part = part.take(limit);
        let result = match Content::from_name(&name) {
            Content::Xml => measure_xml(&mut xml(&mut part), &mut definitions, budget),
            Content::Records { is_kept } => measure_records(BufReader::new(&mut part), is_kept, budget),
            Content::Unknown => measure_unknown(&mut part, &mut definitions, budget),
        };
        unpacked += limit - part.limit();
        check_unpacked(unpacked)?;
        result?;
    }
    budget.charge(definitions.styles.bytes())?;
    budget.charge(definitions.sheets.bytes())
}

/// What a part has, by its name.
enum Content {
    Xml,
    /// Records of the binary format. Those of sheets are streamed.
    Records {
        is_kept: bool,
    },
    Unknown,
}

impl Content {
    fn from_name(name: &str) -> Self {
        let (folder, file) = name.rsplit_once('/').unwrap_or(("", name));
        let extension = file.rsplit('.').next().unwrap_or_default();
        match (folder, file, extension) {
            // Add-ins store their data here, also in UTF-16.
            ("customxml", ..) => Self::Unknown,
            (.., "xml" | "rels") => Self::Xml,
            ("xl", "workbook.bin" | "styles.bin" | "sharedstrings.bin", _) | ("xl/externallinks", ..) => {
                Self::Records { is_kept: true }
            }
            ("xl/worksheets", ..) => Self::Records { is_kept: false },
            _ => Self::Unknown,
        }
    }
}

/// The definitions that copy a value of another one: a style its font and its number format, a sheet its path.
#[derive(Default)]
struct Definitions {
    styles: Copies,
    sheets: Copies,
}

#[derive(Default)]
struct Copies {
    number: u64,
    /// The bytes of the longest tag with such a value.
    longest_tag: u64,
}

impl Copies {
    fn bytes(&self) -> u64 {
        self.number.saturating_mul(DEFINITION_MEMORY + 2 * self.longest_tag)
    }
}

/// An element that the reader holds in memory as a whole.
#[derive(Clone, Copy)]
enum Unit {
    /// It is dropped before the next one is read.
    Cell,
    /// A shared text or a name.
    Text,
    Style,
    /// A part of styles, such as a font.
    StylePart,
    Sheet,
    Path,
}

impl Unit {
    fn from_name(name: &str) -> Option<Self> {
        match name {
            "c" => Some(Self::Cell),
            "si" | "definedName" => Some(Self::Text),
            "xf" => Some(Self::Style),
            "font" | "fill" | "border" | "numFmt" => Some(Self::StylePart),
            "sheet" => Some(Self::Sheet),
            "Relationship" => Some(Self::Path),
            _ => None,
        }
    }
}

fn measure_xml(reader: &mut Xml<impl Read>, definitions: &mut Definitions, budget: &mut Budget) -> Result<(), Stop> {
    let mut buffer = Vec::new();
    let mut depth = 0;
    // Many sheets have a format for far more rows than they fill.
    let (mut filled_rows, mut is_row_empty) = (0, false);
    // The units that are open, each with its depth.
    let mut open: Vec<(Unit, usize)> = Vec::new();
    loop {
        if open.is_empty() {
            reader.get_mut().next_book();
        }
        buffer.clear();
        let is_kept = open.iter().any(|(unit, _)| !matches!(unit, Unit::Cell));
        match reader.read_event_into(&mut buffer).map_err(xml_error)? {
            Event::Start(_) if depth >= MAX_DEPTH => return Err(damaged(WorkbookError::TooDeep.into())),
            Event::Start(tag) => {
                depth += 1;
                match tag.local_name().as_ref() {
                    "row" => is_row_empty = true,
                    "v" | "is" if is_row_empty => (filled_rows, is_row_empty) = (filled_rows + 1, false),
                    _ => (),
                }
                budget.check_rows(filled_rows)?;
                let unit = Unit::from_name(tag.local_name().as_ref());
                let length = tag.len() as u64;
                match unit {
                    Some(Unit::Cell) | None => (),
                    Some(Unit::Text) => budget.charge(TEXT_MEMORY + length)?,
                    Some(Unit::Style) => definitions.styles.number += 1,
                    Some(Unit::Sheet) => definitions.sheets.number += 1,
                    Some(Unit::StylePart | Unit::Path) => budget.charge(4 * TEXT_MEMORY)?,
                }
                open.extend(unit.map(|unit| (unit, depth)));
                for (unit, _) in &open {
                    let copies = match unit {
                        Unit::Cell | Unit::Text => continue,
                        Unit::Style | Unit::StylePart => &mut definitions.styles,
                        Unit::Sheet | Unit::Path => &mut definitions.sheets,
                    };
                    copies.longest_tag = copies.longest_tag.max(length);
                    budget.charge(length)?;
                }
            }
            Event::End(_) => {
                open.pop_if(|(_, start)| *start == depth);
                depth -= 1;
            }
            Event::Text(text) if is_kept => budget.charge(text.len() as u64)?,
            Event::CData(text) if is_kept => budget.charge(text.len() as u64)?,
            Event::GeneralRef(name) if is_kept => budget.charge(name.len() as u64)?,
            Event::Eof => return Ok(()),
            _ => (),
        }
    }
}

/// Measures a part that is probably a picture, but that the workbook could name as one of its sheets.
fn measure_unknown(mut part: impl Read, definitions: &mut Definitions, budget: &mut Budget) -> Result<(), Stop> {
    let mut part = part.by_ref().take(MAX_OPAQUE + 1);
    // It need not be XML. A budget that is used up stays so.
    drop(measure_xml(&mut xml(&mut part), definitions, budget));
    io::copy(&mut part, &mut io::sink()).map_err(unreadable)?;
    if part.limit() == 0 {
        return Err(too_large(WorkbookError::LargePart(MAX_OPAQUE >> 20)));
    }
    budget.charge(0)
}

/// Measures records of the binary format: a type, a length, and that many bytes.
fn measure_records(mut part: impl Read, is_kept: bool, budget: &mut Budget) -> Result<(), Stop> {
    while read_number(&mut part, 2).is_some()
        && let Some(length) = read_number(&mut part, 4)
    {
        if length > MAX_RECORD {
            return Err(too_large(WorkbookError::LongRecord));
        }
        if is_kept {
            budget.charge(TEXT_MEMORY + length)?;
        }
        io::copy(&mut part.by_ref().take(length), &mut io::sink()).map_err(unreadable)?;
    }
    Ok(())
}

/// Reads a number of up to `bytes` groups of seven bits, the lowest first; `None` at the end.
fn read_number(part: &mut impl Read, bytes: u32) -> Option<u64> {
    let mut number = 0;
    for place in 0..bytes {
        let mut byte = [0];
        part.read_exact(&mut byte).ok()?;
        number |= u64::from(byte[0] & 0x7f) << (7 * place);
        if byte[0] < 0x80 {
            break;
        }
    }
    Some(number)
}
