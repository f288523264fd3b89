//! Measures a workbook of Excel 97 to 2003 before it is read. Its reader loads all sheets, and gives each cell its own copy of
//! a shared text. The records are those of Microsoft's specification MS-XLS.

use super::budget::Budget;
use super::sheets::Stop;
use super::{Input, damaged, unreadable};
use cfb::CompoundFile;
use domain::message::WorkbookError;
use std::io::Read;

/// The types of records.
const BEGIN: u16 = 0x0809;
const END: u16 = 0x000a;
const CONTINUE: u16 = 0x003c;
const SHEET: u16 = 0x0085;
const SHARED_TEXTS: u16 = 0x00fc;
const SHARED_TEXT_CELL: u16 = 0x00fd;

/// The memory for each byte of a sheet's records: a number in a row of numbers has 6 bytes, and its cell 40.
const MEMORY_PER_BYTE: u64 = 7;
/// The memory of a shared text besides its letters.
const TEXT_MEMORY: u64 = 32;

/// Charges the budget with what the reader will keep in memory, except for the rectangles of the sheets.
pub(super) fn measure(file: &mut Input, budget: &mut Budget) -> Result<(), Stop> {
    let mut file = CompoundFile::open(file).map_err(unreadable)?;
    if file.exists("EncryptedPackage") {
        return Err(damaged(WorkbookError::Encrypted.into()));
    }
    let mut stream = file.open_stream("Workbook").or_else(|_| file.open_stream("Book")).map_err(unreadable)?;
    budget.charge(stream.len())?;
    let mut bytes = Vec::new();
    stream.read_to_end(&mut bytes).map_err(unreadable)?;

    let mut sheets = Vec::new();
    let mut lengths = Vec::new();
    let mut records = Records(&bytes);
    while let Some((kind, data)) = records.next() {
        match kind {
            SHEET => sheets.extend(number_at(data, 0)),
            SHARED_TEXTS => lengths = text_lengths(data, records.clone(), budget)?,
            END => break,
            _ => (),
        }
    }
    for start in sheets {
        measure_sheet(Records(bytes.get(start..).unwrap_or_default()), &lengths, budget)?;
    }
    Ok(())
}

fn measure_sheet(records: Records<'_>, lengths: &[u32], budget: &mut Budget) -> Result<(), Stop> {
    // A chart in a sheet has a beginning and an end of its own.
    let mut depth = 0;
    for (kind, data) in records {
        budget.charge(MEMORY_PER_BYTE * data.len().max(1) as u64)?;
        match kind {
            SHARED_TEXT_CELL => {
                let length = number_at(data, 6).and_then(|index| lengths.get(index));
                // The reader hands out a copy of the sheet.
                budget.charge(length.map_or(0, |length| 2 * u64::from(*length)))?;
            }
            BEGIN => depth += 1,
            END if depth <= 1 => break,
            END => depth -= 1,
            _ => (),
        }
    }
    Ok(())
}

/// Returns the number of four bytes at this place.
fn number_at(data: &[u8], at: usize) -> Option<usize> {
    u32::from_le_bytes(*data.get(at..)?.first_chunk()?).try_into().ok()
}

/// Iterates over the types and the data of records.
#[derive(Clone)]
struct Records<'a>(&'a [u8]);

impl<'a> Iterator for Records<'a> {
    type Item = (u16, &'a [u8]);

    fn next(&mut self) -> Option<Self::Item> {
        let (kind, rest) = self.0.split_first_chunk()?;
        let (length, rest) = rest.split_first_chunk()?;
        let (data, rest) = rest.split_at_checked(u16::from_le_bytes(*length).into())?;
        self.0 = rest;
        Some((u16::from_le_bytes(*kind), data))
    }
}

/// Returns the bytes of each shared text. `records` are those that follow the one with `data`.
fn text_lengths(data: &[u8], records: Records<'_>, budget: &mut Budget) -> Result<Vec<u32>, Stop> {
    // The texts follow two counts.
    let mut texts = SharedTexts { data: data.get(8..).unwrap_or_default(), records };
    let mut lengths = Vec::new();
    while let Some(length) = texts.skip_text() {
        budget.charge(TEXT_MEMORY + u64::from(length))?;
        lengths.push(length);
    }
    Ok(lengths)
}

/// The shared texts, which continue over several records.
struct SharedTexts<'a> {
    /// The rest of the current record.
    data: &'a [u8],
    records: Records<'a>,
}

impl SharedTexts<'_> {
    fn continue_record(&mut self) -> Option<()> {
        self.data = self.records.next().filter(|(kind, _)| *kind == CONTINUE)?.1;
        Some(())
    }

    fn read<const N: usize>(&mut self) -> Option<[u8; N]> {
        let (bytes, rest) = self.data.split_first_chunk()?;
        self.data = rest;
        Some(*bytes)
    }

    /// Skips a text and returns its bytes; `None` after the last one.
    fn skip_text(&mut self) -> Option<u32> {
        while self.data.is_empty() {
            self.continue_record()?;
        }
        let mut letters = usize::from(u16::from_le_bytes(self.read()?));
        let [mut flags] = self.read()?;
        let formats = if flags & 8 == 0 { 0 } else { usize::from(u16::from_le_bytes(self.read()?)) };
        let phonetics = if flags & 4 == 0 { 0 } else { usize::try_from(u32::from_le_bytes(self.read()?)).ok()? };
        let mut length = 0;
        loop {
            // Each record says anew whether a letter has one byte or two.
            let width = 1 + usize::from(flags & 1);
            let here = letters.min(self.data.len() / width);
            self.data = &self.data[here * width..];
            length += here * width;
            letters -= here;
            if letters == 0 {
                break;
            }
            self.continue_record()?;
            [flags] = self.read()?;
        }
        let mut rest = phonetics.saturating_add(4 * formats);
        while rest > self.data.len() {
            rest -= self.data.len();
            self.continue_record()?;
        }
        self.data = &self.data[rest..];
        length.try_into().ok()
    }
}
