//! Streams the cells of an OpenDocument spreadsheet. `calamine` would load each sheet as a rectangle, so that one far or repeated
//! cell takes gigabytes, and it would drop the currency of a cell.

use super::budget::{MAX_DEPTH, MAX_UNPACKED, Xml, check_unpacked, xml, xml_error};
use super::sheets::{Sheets, Stop, Value};
use super::{Input, damaged, too_large, unreadable};
use crate::markup;
use crate::source::MAX_COLUMNS;
use domain::message::WorkbookError;
use quick_xml::XmlVersion;
use quick_xml::events::{BytesStart, Event};
use std::collections::HashSet;
use std::io::Read;
use zip::ZipArchive;

const MEDIA_TYPE: &[u8] = b"application/vnd.oasis.opendocument.spreadsheet";
/// Maximum number of a row with content, as in spreadsheets.
const MAX_ROWS: u32 = 1 << 20;
/// Maximum blanks in a row of blanks, maximum styles of hidden sheets, and maximum bytes of the name of an element or a style.
const MAX_BLANKS: u32 = 16;
const MAX_HIDDEN_STYLES: usize = 1000;
const MAX_NAME: usize = 200;

pub(super) fn read(file: Input, sheets: &mut Sheets<'_>) -> Result<(), Stop> {
    let mut archive = ZipArchive::new(file).map_err(unreadable)?;
    let mut media_type = [0; MEDIA_TYPE.len()];
    let result = archive.by_name("mimetype").map_err(unreadable)?.read_exact(&mut media_type);
    if result.is_err() || media_type != MEDIA_TYPE {
        return Err(Stop::Error(WorkbookError::NoSpreadsheet.into()));
    }
    let content = archive.by_name("content.xml").map_err(unreadable)?;
    check_unpacked(content.size())?;
    Document { reader: xml(content.take(MAX_UNPACKED)), depth: 0 }.read(sheets)
}

/// The content of a spreadsheet.
struct Document<R> {
    reader: Xml<R>,
    /// The number of open elements.
    depth: usize,
}

impl<R: Read> Document<R> {
    fn next<'a>(&mut self, buffer: &'a mut Vec<u8>) -> Result<Event<'a>, Stop> {
        buffer.clear();
        let event = self.reader.read_event_into(buffer).map_err(xml_error)?;
        match &event {
            Event::Start(tag) if self.depth >= MAX_DEPTH || tag.name().as_ref().len() > MAX_NAME => {
                return Err(damaged(WorkbookError::TooDeep.into()));
            }
            Event::Start(_) => self.depth += 1,
            Event::End(_) => self.depth -= 1,
            Event::Eof if self.depth > 0 => return Err(damaged(WorkbookError::CutOff.into())),
            _ => (),
        }
        Ok(event)
    }

    /// Returns the next element inside the one at this depth; `None` at its end.
    fn next_element(&mut self, depth: usize, buffer: &mut Vec<u8>) -> Result<Option<BytesStart<'static>>, Stop> {
        loop {
            self.reader.get_mut().next_book();
            match self.next(buffer)? {
                Event::Start(tag) => return Ok(Some(tag.into_owned())),
                Event::End(_) if self.depth < depth => return Ok(None),
                Event::Eof => return Ok(None),
                _ => (),
            }
        }
    }

    /// Skips the rest of the element that was just opened.
    fn skip(&mut self, buffer: &mut Vec<u8>) -> Result<(), Stop> {
        let depth = self.depth;
        while self.next_element(depth, buffer)?.is_some() {}
        Ok(())
    }

    fn read(&mut self, sheets: &mut Sheets<'_>) -> Result<(), Stop> {
        let mut buffer = Vec::new();
        let mut style = None;
        let mut hidden_styles = HashSet::new();
        while let Some(tag) = self.next_element(0, &mut buffer)? {
            match tag.local_name().as_ref() {
                "style" => style = attribute(&tag, "name").filter(|name| name.len() <= MAX_NAME),
                "table-properties" if attribute(&tag, "display").as_deref() == Some("false") => {
                    let has_room = hidden_styles.len() < MAX_HIDDEN_STYLES;
                    hidden_styles.extend(style.take().filter(|_| has_room));
                }
                "table" if attribute(&tag, "style-name").is_some_and(|style| hidden_styles.contains(&style)) => {
                    self.skip(&mut buffer)?;
                }
                "table" => {
                    sheets.begin(&attribute(&tag, "name").unwrap_or_default())?;
                    self.read_sheet(sheets, &mut buffer)?;
                }
                _ => (),
            }
        }
        Ok(())
    }

    fn read_sheet(&mut self, sheets: &mut Sheets<'_>, buffer: &mut Vec<u8>) -> Result<(), Stop> {
        let depth = self.depth;
        let mut row = 0_u32;
        while let Some(tag) = self.next_element(depth, buffer)? {
            match tag.local_name().as_ref() {
                "table-row" if sheets.wants_cells() => {
                    let times = count(&tag, "number-rows-repeated");
                    let is_filled = self.read_row(row, sheets, buffer)?;
                    row = row.saturating_add(times);
                    if is_filled && row > MAX_ROWS {
                        return Err(too_large(WorkbookError::Rows(MAX_ROWS)));
                    }
                    sheets.repeat_row(times)?;
                }
                // A chart may have a table of its own.
                "shapes" => self.skip(buffer)?,
                _ => (),
            }
        }
        Ok(())
    }

    /// Reads the cells of a row. Returns whether one has content.
    fn read_row(&mut self, row: u32, sheets: &mut Sheets<'_>, buffer: &mut Vec<u8>) -> Result<bool, Stop> {
        let depth = self.depth;
        let mut column = 0_u32;
        let mut is_filled = false;
        while let Some(cell) = self.next_element(depth, buffer)? {
            let text = self.read_text(buffer)?;
            let value = stored_value(&cell).unwrap_or_else(|| Value::text(text));
            let end = column.saturating_add(count(&cell, "number-columns-repeated"));
            if !value.is_empty() {
                is_filled = true;
                (column..end).take(MAX_COLUMNS + 1).try_for_each(|column| sheets.add((row, column), &value))?;
            }
            column = end;
        }
        Ok(is_filled)
    }

    /// Reads the paragraphs of a cell, without its comment and its pictures.
    fn read_text(&mut self, buffer: &mut Vec<u8>) -> Result<String, Stop> {
        let depth = self.depth;
        let mut text = String::new();
        let mut is_paragraph = false;
        while self.depth >= depth {
            match self.next(buffer)? {
                Event::Start(tag) if self.depth == depth + 1 => {
                    is_paragraph = matches!(tag.local_name().as_ref(), "p" | "h");
                    if is_paragraph && !text.is_empty() {
                        text.push('\n');
                    }
                }
                Event::End(_) if self.depth == depth => is_paragraph = false,
                _ if !is_paragraph => (),
                Event::Start(tag) => match tag.local_name().as_ref() {
                    "s" => text.extend((0..count(&tag, "c").min(MAX_BLANKS)).map(|_| ' ')),
                    "tab" => text.push('\t'),
                    "line-break" => text.push('\n'),
                    _ => (),
                },
                Event::Text(piece) => text.push_str(&piece),
                Event::CData(piece) => text.push_str(&piece),
                Event::GeneralRef(name) => {
                    text.push_str(&markup::entity(&name).ok_or_else(|| damaged(WorkbookError::UnknownEntity.into()))?);
                }
                _ => (),
            }
        }
        Ok(text)
    }
}

/// Returns the value that a cell has besides the text that it shows.
fn stored_value(cell: &BytesStart<'_>) -> Option<Value<'static>> {
    let mut attributes = cell.attributes();
    let (mut value, mut currency) = (None, None);
    for attribute in attributes.with_checks(false).flatten() {
        let text = || attribute.normalized_value(XmlVersion::Implicit1_0).ok().filter(|text| !text.is_empty());
        match attribute.key.local_name().as_ref() {
            "value" => value = attribute.value.parse().ok().map(Value::number),
            "string-value" | "date-value" | "time-value" | "boolean-value" => {
                value = text().map(|text| Value::text(text.into_owned()));
            }
            "currency" => currency = text().map(|code| format!("{code:.20}")),
            _ => (),
        }
    }
    let mut value = value?;
    value.currency = currency;
    Some(value)
}

/// Returns an attribute by its name without a prefix.
fn attribute(tag: &BytesStart<'_>, name: &str) -> Option<String> {
    let mut attributes = tag.attributes();
    let attribute =
        attributes.with_checks(false).flatten().find(|attribute| attribute.key.local_name().as_ref() == name)?;
    Some(attribute.normalized_value(XmlVersion::Implicit1_0).ok()?.into_owned())
}

/// Returns an attribute that says how often something is repeated.
fn count(tag: &BytesStart<'_>, name: &str) -> u32 {
    attribute(tag, name).map_or(1, |count| count.trim().parse().unwrap_or(u32::MAX)).max(1)
}
