//! Limits the bytes that a workbook unpacks to, and the memory that its reader takes.

use super::sheets::Stop;
use super::{damaged, too_large};
use crate::bad_row::xml_message;
use crate::bounded::Bounded;
use domain::message::WorkbookError;
use std::io::{self, BufReader, ErrorKind, Read};
use std::sync::Arc;

/// Maximum unpacked bytes of a workbook. A sheet with a million books has about half of it.
pub(super) const MAX_UNPACKED: u64 = 2 << 30;
/// The memory that any workbook may take, the memory for each byte of its file, and the maximum.
const BASE_MEMORY: u64 = 128 << 20;
const MEMORY_PER_BYTE: u64 = 16;
const MAX_MEMORY: u64 = 512 << 20;

/// The memory that the reader of a workbook may still take.
pub(super) struct Budget {
    limit: u64,
    used: u64,
    max_rows: Option<u32>,
}

impl Budget {
    /// Returns the budget of a file with this many bytes.
    pub(super) fn new(file: u64, max_rows: Option<u32>) -> Self {
        Self {
            limit: file.saturating_mul(MEMORY_PER_BYTE).saturating_add(BASE_MEMORY).min(MAX_MEMORY),
            used: 0,
            max_rows,
        }
    }

    pub(super) fn charge(&mut self, bytes: u64) -> Result<(), Stop> {
        self.used = self.used.saturating_add(bytes);
        if self.used > self.limit {
            return Err(too_large(WorkbookError::Memory(self.limit >> 20)));
        }
        Ok(())
    }

    /// Checks the number of filled rows of a sheet.
    pub(super) fn check_rows(&self, rows: u32) -> Result<(), Stop> {
        self.max_rows.filter(|most| rows > *most).map_or(Ok(()), |most| Err(too_large(WorkbookError::Rows(most))))
    }

    pub(super) fn left(&self) -> usize {
        usize::try_from(self.limit.saturating_sub(self.used)).unwrap_or(usize::MAX)
    }
}

/// Checks the number of unpacked bytes.
pub(super) fn check_unpacked(bytes: u64) -> Result<(), Stop> {
    if bytes > MAX_UNPACKED {
        return Err(too_large(WorkbookError::UnpackedSize(MAX_UNPACKED >> 30)));
    }
    Ok(())
}

/// Maximum depth of XML elements, of which a reader remembers the names.
pub(super) const MAX_DEPTH: usize = 64;

/// Reads a part of an archive as XML. The caller marks where a cell or a tag begins, so that their size is limited.
pub(super) type Xml<R> = quick_xml::Reader<Bounded<BufReader<R>>>;

pub(super) fn xml<R: Read>(part: R) -> Xml<R> {
    let mut reader = quick_xml::Reader::from_reader(Bounded::new(BufReader::new(part)));
    reader.config_mut().expand_empty_elements = true;
    reader
}

/// Converts an error of [`Xml`].
pub(super) fn xml_error(error: quick_xml::Error) -> Stop {
    let is_too_large = |error: &Arc<io::Error>| error.kind() == ErrorKind::FileTooLarge;
    match error {
        quick_xml::Error::Io(error) if is_too_large(&error) => too_large(WorkbookError::LongText),
        error => damaged(xml_message(&error)),
    }
}
