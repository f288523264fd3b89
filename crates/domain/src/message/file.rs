//! Messages about a file of books as a whole.

use super::FieldName;
use crate::Money;
use serde::{Deserialize, Serialize};

/// Why a file, or the rest of it, can't be read.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[serde(rename_all = "kebab-case")]
pub enum FileError {
    #[error("this is a folder: name a file in it")]
    Folder,
    #[error("this file was replaced while it was read")]
    Replaced,
    #[error("this file is empty")]
    Empty,
    #[error("this file is no text: CSV, Excel and ONIX files are read")]
    NoText,
    #[error("this is a PDF, from which books can't be read: ask for a CSV, Excel or ONIX file")]
    Pdf,
    #[error("it can't be read: something in it is damaged")]
    Damaged,
    #[error("this archive can't be read: {0}")]
    ArchiveUnreadable(String),
    #[error("this archive has a password: unpack it first")]
    ArchiveEncrypted,
    #[error("the archive is damaged: {0}")]
    ArchiveDamaged(String),
    #[error("this archive has no files")]
    ArchiveEmpty,
    #[error("this archive has another one, {0}: unpack it first")]
    NestedArchive(String),
    #[error("this archive has {0} files ({1}): unpack it, and import them one by one")]
    SeveralFiles(usize, String),
    #[error("the encoding {0:?} is not known: name one such as utf-8, windows-1250, iso-8859-2 or macintosh")]
    UnknownEncoding(String),
    #[error("it has a letter that is not {0}: name the file's encoding (--encoding, or \"More options\" at the desk)")]
    WrongEncoding(String),
    #[error("it ends within a letter: it was cut off")]
    CutInLetter,
    #[error("the file ends within this row: it was cut off")]
    CutInRow,
    #[error("a book of more than {0} MiB: something in it is not closed")]
    BookTooLarge(u64),
    #[error("a quote opens in this line and is never closed")]
    OpenQuote,
    #[error("a quote opens in line {0}, and a text goes on behind the next one: a quote is missing")]
    MissingQuote(u64),
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[serde(rename_all = "kebab-case")]
pub enum WorkbookError {
    #[error("the visible sheets of this workbook are empty")]
    Empty,
    #[error("this OpenDocument file is no spreadsheet")]
    NoSpreadsheet,
    #[error("it has a password. Save it without one")]
    Encrypted,
    #[error("it was cut off")]
    CutOff,
    #[error("its elements are nested too deeply")]
    TooDeep,
    #[error("it has an unknown entity")]
    UnknownEntity,
    #[error("its sheets span {0} cells")]
    Span(usize),
    #[error("its texts and styles need more than {0} MiB of memory")]
    Memory(u64),
    #[error("it unpacks to more than {0} GiB")]
    UnpackedSize(u64),
    #[error("it has a text of several MiB")]
    LongText,
    #[error("it has a text of more than 1 MiB")]
    LongRecord,
    #[error("it has a picture or another part of more than {0} MiB")]
    LargePart(u64),
    #[error("a sheet has more than {0} rows")]
    Rows(u32),
    #[error("it has more than {0} sheets")]
    Sheets(usize),
    #[error("row {0} has more than {1} KiB of text")]
    LongRow(u64, usize),
    #[error("it has more than {0} million cells")]
    Cells(u64),
    #[error("its cells have more than {0} GiB of text")]
    TextSize(u64),
}

/// Why the header of a table, or an operator's mapping, leaves the columns unclear.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[serde(rename_all = "kebab-case")]
pub enum ColumnError {
    #[error("write it as title=Titel,price=Preis, or name a system: {0}")]
    MappingSyntax(String),
    #[error("{0:?} is no column; known are {1}")]
    UnknownField(String, String),
    #[error("{0}= is followed by the name that the file has for it")]
    MappingWithoutName(String),
    #[error("{0} is mapped twice")]
    MappedTwice(FieldName),
    #[error("column {0} stands twice")]
    Duplicate(String),
    #[error("there is no column {0:?}, which was to be {1}")]
    Missing(String, FieldName),
    #[error("a file needs a column isbn, sku or id, by which its books are found again")]
    NoKey,
    #[error("a file needs a column isbn, sku or id. If it is one of {0}, name it: {1}")]
    UnclearKey(String, String),
    #[error("this file names books, but says nothing about them: it needs a title, a price or units")]
    OnlyKeys,
    #[error("--map has to say whose numbers the column id has: add id=id if they are this shop's own")]
    UnmappedId,
    #[error("are the numbers in column id this shop's own? Then add {0}")]
    UnclearId(String),
    #[error("the first line has to name the columns, but it has the value {0}")]
    ValueInHeader(String),
    #[error("the first line has to name the columns; known are {0}; it has {1}")]
    NoHeader(String, String),
    #[error("unknown columns: {0}. Say which field they have, as in {1}")]
    Unknown(String, String),
    #[error("unknown columns: {0}. If {1}: {2}")]
    Guessed(String, String, String),
    #[error("unknown columns: {0}. If {1}: {2}. To import only the others: {3}")]
    GuessedOptional(String, String, String, String),
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[serde(rename_all = "kebab-case")]
pub enum OnixError {
    #[error("{0} applies from {1} on: import the file again on that day")]
    LaterPrice(Money, String),
    #[error("an XML declaration in the middle of the file")]
    LateDeclaration,
    #[error("this XML is not an ONIX message")]
    OtherXml,
    #[error("there is no ONIX message in this file")]
    NoMessage,
    #[error("the file ends before its message does: it was cut off")]
    CutInMessage,
    #[error("the file ends within this record: it was cut off")]
    CutInRecord,
    #[error("elements are nested too deeply")]
    TooDeep,
    #[error("&{0}; is no character")]
    UnknownEntity(String),
    #[error("it declares entities of its own, which are not read")]
    OwnEntities,
    #[error("this is ONIX 2.1, which ended in 2014: ask the sender for ONIX 3")]
    Release2,
    #[error("ONIX {0} is not read, only ONIX 3")]
    OtherRelease(String),
    #[error("this is a test record")]
    TestRecord,
    #[error("the publisher allows neither its announcement nor orders before {0}: import it again on that day")]
    NotAnnounced(String),
    #[error("the publisher does not offer it for sale in {0}")]
    NoSalesRights(String),
    #[error("this is a pack for the trade")]
    TradePack,
    #[error("the number {0} is not that of a book")]
    NoBook(String),
    #[error("there is none (ProductIDType 15, 03 or 02), by which the book could be found again")]
    NoIsbn,
    #[error("there is none")]
    Missing,
    #[error("it is free of charge")]
    Free,
    #[error("it has no price yet")]
    NoPriceYet,
    #[error("it is not sold separately")]
    NotSoldSeparately,
    #[error("the supplier names its price on request")]
    PriceOnRequest,
    #[error("there is none for the country of this shop")]
    OtherCountries,
    #[error("there is none for consumers today, only others, such as those that the shop itself pays")]
    NoConsumerPrice,
    #[error("it depends on the country: set SHOP_COUNTRY, or name the country with --country")]
    UnknownCountry,
    #[error("it is without tax, and the tax is missing")]
    IncompleteTax,
    #[error("it is without tax, and the record does not name the tax")]
    NoTax,
    #[error("there is none in {0}, only in {1}; --currency {2} would take its number as it is")]
    OtherCurrencies(String, String, String),
    #[error(
        "there is one in {0}, and the currency of the shop is not known; --currency {1} would take its number as it is"
    )]
    UnknownCurrency(String, String),
}

/// How a file was read, and what was ignored.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[serde(rename_all = "kebab-case")]
pub enum ReadingNote {
    #[error(
        "Pictures that the file names and that are not imported: {0}. `bookend catalog import --covers` imports them"
    )]
    PicturesNotImported(u64),
    #[error("Covers that the file names by a web address: {0}. You can fetch them after the import")]
    CoversOnline(u64),
    #[error("Read as an export of {0}")]
    Export(String),
    #[error("Read the sheet {0:?}, and not {1}")]
    Sheet(String, String),
    #[error("Read the sheet {0:?}, and not {1} and {2} more")]
    SheetAmongMany(String, String, usize),
    #[error(
        "Read as {0}. If letters are wrong, name the file's encoding (--encoding, or \"More options\" at the desk)"
    )]
    Encoding(String),
    #[error("Letters that were not UTF-8 and were read as Windows-1252: {0}")]
    RepairedLetters(u64),
    #[error("Columns not imported: {0}")]
    IgnoredColumns(String),
    #[error("Cells in columns without a name were not imported; the first is in line {0}")]
    StrayCells(u64),
    #[error(
        "Pictures in the archive that belong to no row: {0}, such as {1:?}. Name each after its ISBN, or in a column cover"
    )]
    UnusedPictures(usize, String),
    #[error("{0} covers imported, {1} not.")]
    CoversImported(u64, u64),
    #[error(
        "New articles without an ISBN and a tax class, which are taxed as books: {0}. Give other goods their class"
    )]
    TaxedAsBooks(u64),
    #[error(
        "Used variants that come beside a stocked book: {0}. If an earlier import has added them to its copies, import this file as a stock count"
    )]
    UsedBesideStock(u64),
    #[error("Used copies that cost far more than the new book: {0}")]
    FarAboveNew(u64),
    #[error(
        "The column supply names suppliers that the shop does not have: {0}. Customers can't order these books until you add the supplier under Settings"
    )]
    UnknownSuppliers(String),
}

/// What the import of a supplier's list does, besides changing books.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[serde(rename_all = "kebab-case")]
pub enum ListNote {
    #[error("Of its titles, {0} lists {1} as available, {2} as missing for now, and {3} as discontinued.")]
    Totals(String, u64, u64, u64),
    #[error("Titles that have left the list, so that customers can no longer order them from it: {0}.")]
    Dropped(u64),
    #[error("Titles with another availability than in the last list: {0}.")]
    Changed(u64),
    #[error("Books that keep the title, author, topic or first day of sale that staff gave them: {0}.")]
    Corrected(u64),
    #[error("The file was read with the answers that were given for this supplier's last file with these columns.")]
    Recalled,
    #[error("The answers could not be saved with the supplier, so the next import will ask again.")]
    NotRemembered,
    #[error("The shop has no whole list of this supplier, so customers can order only the titles in this file.")]
    NoWholeList,
}
