//! Messages about a file of books as a whole.

use super::FieldName;
use crate::Money;
use serde::{Deserialize, Serialize};

/// Why a file, or the rest of it, can't be read.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[serde(rename_all = "kebab-case")]
pub enum FileError {
    #[error("this is a folder: choose a file in it")]
    Folder,
    #[error("this file was replaced while it was being read")]
    Replaced,
    #[error("this file is empty")]
    Empty,
    #[error("this is not a text file: use a CSV, Excel or ONIX file")]
    NoText,
    #[error(
        "this file lists a till's sales, not your stock: import it with `bookend till-sales FILE`. If it does list your stock, remove its column of times"
    )]
    TillSales,
    #[error("this is a PDF, which can't be imported: ask for a CSV, Excel or ONIX file")]
    Pdf,
    #[error("it can't be read: part of it is damaged")]
    Damaged,
    #[error("this archive can't be read: {0}")]
    ArchiveUnreadable(String),
    #[error("this archive is password-protected: unpack it first")]
    ArchiveEncrypted,
    #[error("the archive is damaged: {0}")]
    ArchiveDamaged(String),
    #[error("this archive has no files")]
    ArchiveEmpty,
    #[error("this archive contains another archive, {0}: unpack it first")]
    NestedArchive(String),
    #[error("this archive has {0} files ({1}): unpack it, and import them one by one")]
    SeveralFiles(usize, String),
    #[error("the encoding {0:?} is not known: use one such as utf-8, windows-1250, iso-8859-2 or macintosh")]
    UnknownEncoding(String),
    #[error(
        "it contains a character that is not valid {0}: specify the file's encoding (--encoding, or \"More options\" at the desk)"
    )]
    WrongEncoding(String),
    #[error("it ends in the middle of a character: it was cut off")]
    CutInLetter,
    #[error("the file ends in the middle of this row: it was cut off")]
    CutInRow,
    #[error("a book's record is larger than {0} MiB: something in it is not closed")]
    BookTooLarge(u64),
    #[error("a quote opens in this line and is never closed")]
    OpenQuote,
    #[error("a quote opens in line {0}, and there is more text after the next one: a quote is missing")]
    MissingQuote(u64),
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[serde(rename_all = "kebab-case")]
pub enum WorkbookError {
    #[error("the visible sheets of this workbook are empty")]
    Empty,
    #[error("this OpenDocument file is not a spreadsheet")]
    NoSpreadsheet,
    #[error("it is password-protected. Save it without a password")]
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
    #[error("it contains a text value of several MiB")]
    LongText,
    #[error("it contains a text value of more than 1 MiB")]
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
    #[error("{0:?} is not a known column; the known columns are {1}")]
    UnknownField(String, String),
    #[error("{0}= must be followed by the column's name in the file")]
    MappingWithoutName(String),
    #[error("{0} is mapped twice")]
    MappedTwice(FieldName),
    #[error("column {0} appears twice")]
    Duplicate(String),
    #[error("there is no column {0:?} to use as {1}")]
    Missing(String, FieldName),
    #[error("the file needs an isbn, sku or id column to identify its books")]
    NoKey,
    #[error("the file needs an isbn, sku or id column. If it is one of {0}, specify it: {1}")]
    UnclearKey(String, String),
    #[error("this file names books, but says nothing about them: it needs a title, a price or units")]
    OnlyKeys,
    #[error("--map must say what the id column contains: add id=id if the numbers are this shop's own")]
    UnmappedId,
    #[error("are the numbers in the id column this shop's own? If so, add {0}")]
    UnclearId(String),
    #[error("the first line has to name the columns, but it has the value {0}")]
    ValueInHeader(String),
    #[error("the first line has to name the columns; the known columns are {0}; it has {1}")]
    NoHeader(String, String),
    #[error("unknown columns: {0}. Map them to fields, as in {1}")]
    Unknown(String, String),
    #[error("unknown columns: {0}. If {1}: {2}")]
    Guessed(String, String, String),
    #[error("unknown columns: {0}. If {1}: {2}. To import only the others: {3}")]
    GuessedOptional(String, String, String, String),
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[serde(rename_all = "kebab-case")]
pub enum OnixError {
    #[error("{0} applies from {1}: import the file again on that day")]
    LaterPrice(Money, String),
    #[error("an XML declaration in the middle of the file")]
    LateDeclaration,
    #[error("this XML is not an ONIX message")]
    OtherXml,
    #[error("there is no ONIX message in this file")]
    NoMessage,
    #[error("the file ends before its message does: it was cut off")]
    CutInMessage,
    #[error("the file ends in the middle of this record: it was cut off")]
    CutInRecord,
    #[error("elements are nested too deeply")]
    TooDeep,
    #[error("&{0}; is not a valid character")]
    UnknownEntity(String),
    #[error("it declares its own entities, which are not supported")]
    OwnEntities,
    #[error("this is ONIX 2.1, which was retired in 2014: ask the sender for ONIX 3")]
    Release2,
    #[error("ONIX {0} is not supported, only ONIX 3")]
    OtherRelease(String),
    #[error("this is a test record")]
    TestRecord,
    #[error("the publisher does not allow it to be announced or ordered before {0}: import it again on that day")]
    NotAnnounced(String),
    #[error("the publisher does not offer it for sale in {0}")]
    NoSalesRights(String),
    #[error("this is a trade pack")]
    TradePack,
    #[error("the number {0} does not identify a book")]
    NoBook(String),
    #[error("missing (ProductIDType 15, 03 or 02), so the book can't be identified")]
    NoIsbn,
    #[error("missing")]
    Missing,
    #[error("it is free of charge")]
    Free,
    #[error("it has no price yet")]
    NoPriceYet,
    #[error("it is not sold separately")]
    NotSoldSeparately,
    #[error("the supplier only gives its price on request")]
    PriceOnRequest,
    #[error("there is none for this shop's country")]
    OtherCountries,
    #[error("there is no current retail price, only others such as trade prices")]
    NoConsumerPrice,
    #[error("it depends on the country: set SHOP_COUNTRY, or specify the country with --country")]
    UnknownCountry,
    #[error("it excludes tax, and the tax is missing")]
    IncompleteTax,
    #[error("it excludes tax, and the record does not state the tax")]
    NoTax,
    #[error("there is none in {0}, only in {1}; --currency {2} would use that amount unconverted")]
    OtherCurrencies(String, String, String),
    #[error(
        "there is one in {0}, but the shop's currency is not known; --currency {1} would use that amount unconverted"
    )]
    UnknownCurrency(String, String),
}

/// How a file was read, and what was ignored.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[serde(rename_all = "kebab-case")]
pub enum ReadingNote {
    #[error("Pictures listed in the file but not imported: {0}. `bookend catalog import --covers` imports them")]
    PicturesNotImported(u64),
    #[error("Covers given as web addresses in the file: {0}. You can fetch them after the import")]
    CoversOnline(u64),
    #[error("Read as an export of {0}")]
    Export(String),
    #[error("Only the sheet {0:?} was read, not {1}")]
    Sheet(String, String),
    #[error("Only the sheet {0:?} was read, not {1} or {2} more")]
    SheetAmongMany(String, String, usize),
    #[error(
        "Read as {0}. If any characters look wrong, specify the file's encoding (--encoding, or \"More options\" at the desk)"
    )]
    Encoding(String),
    #[error("Characters that were not UTF-8 and were read as Windows-1252: {0}")]
    RepairedLetters(u64),
    #[error("Columns not imported: {0}")]
    IgnoredColumns(String),
    #[error("Cells in columns without a name were not imported; the first is in line {0}")]
    StrayCells(u64),
    #[error(
        "Pictures in the archive that match no row: {0}, such as {1:?}. Name each after its ISBN, or list it in a cover column"
    )]
    UnusedPictures(usize, String),
    #[error("{0} covers imported, {1} not imported.")]
    CoversImported(u64, u64),
    #[error(
        "New items with no ISBN or tax class, which are taxed as books: {0}. Set a tax class for any that are not books"
    )]
    TaxedAsBooks(u64),
    #[error("New items with no ISBN or author that count as books: {0}. If they are other goods, add --goods")]
    WithoutIsbn(u64),
    #[error(
        "Used variants added alongside a stocked book: {0}. If an earlier import added them to that book's copies, import this file as a stock count"
    )]
    UsedBesideStock(u64),
    #[error("Used copies that cost far more than the new book: {0}")]
    FarAboveNew(u64),
    #[error(
        "The supply column names suppliers that the shop does not have: {0}. Customers can't order these books until you add the supplier under Settings"
    )]
    UnknownSuppliers(String),
    #[error(
        "New books without a quantity, which will be sold out: {0}. To give them copies, import a stock count with --count (from Shopify: its inventory file)"
    )]
    WithoutQuantity(u64),
    #[error("Used or single copies without a quantity, which get one copy each: {0}")]
    OneCopyEach(u64),
    #[error("New books with a price of zero, which customers can order for free: {0}")]
    FreeBooks(u64),
}

/// What the import of a supplier's list does, besides changing books.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[serde(rename_all = "kebab-case")]
pub enum ListNote {
    #[error("Of its titles, {0} lists {1} as available, {2} as temporarily unavailable, and {3} as discontinued.")]
    Totals(String, u64, u64, u64),
    #[error("Titles that are no longer on the list, so customers can't order them from it: {0}.")]
    Dropped(u64),
    #[error("Titles whose availability has changed since the last list: {0}.")]
    Changed(u64),
    #[error("Books that keep the title, author, topic or first day of sale that staff gave them: {0}.")]
    Corrected(u64),
    #[error(
        "Books that keep the price that staff gave them: {0}. --list-prices replaces it, except for special copies."
    )]
    KeptPrices(u64),
    #[error("{0:?} keeps its price of {1}. The list has {2}.")]
    KeptPrice(String, Money, Money),
    #[error("The file was read with the answers that were given for this supplier's last file with these columns.")]
    Recalled,
    #[error("The answers could not be saved with the supplier, so the next import will ask again.")]
    NotRemembered,
    #[error("The shop has no complete list from this supplier, so customers can order only the titles in this file.")]
    NoWholeList,
}
