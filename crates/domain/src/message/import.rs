//! Messages about the course of an import, its rows, and the stock.

use crate::{Isbn, ItemId, Money};
use serde::{Deserialize, Serialize};

/// Why an upload or an import has ended early.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[serde(rename_all = "kebab-case")]
pub enum ImportError {
    #[error("The file is larger than {0} MiB. Import it in parts, or with `bookend catalog import`.")]
    TooLarge(u64),
    #[error("This catalog's disk is full; nothing was imported.")]
    DiskFull,
    #[error("This catalog can't store the file; nothing was imported.")]
    NotStored,
    #[error("This catalog no longer has the file. Send it again.")]
    FileGone,
    #[error("Other files are being imported at this catalog; wait until one of them is done.")]
    Busy,
    #[error("This upload is no longer accepting data.")]
    UploadClosed,
    #[error("The upload was not completed.")]
    UploadIncomplete,
    #[error("The columns of the file were not chosen in time. Send it again.")]
    ColumnsNotChosen,
    #[error("It has bad rows, so nothing was imported. Correct them, or import the good ones.")]
    BadRows,
    #[error("The file could not be read.")]
    Unreadable,
    #[error("The file could not be read to the end.")]
    EndUnreadable,
    #[error("{0}; every catalog replica must be up for an import: run `bookend up`")]
    ReplicaDown(String),
    #[error("{0}; this replica manages the import queue")]
    QueueDown(String),
    #[error("this import stalled, and another import began. Import the file again")]
    LostTurn,
    #[error("stopped after {0} books: {1}. Import the file again")]
    Interrupted(u64, String),
    #[error("An import is running. Save the book again when it is done.")]
    Running,
    #[error("the file was changed after it was checked. Import the file again")]
    FileChanged,
    #[error(
        "Books in this file were changed after it was checked, so nothing was imported. Here are the results of a new check."
    )]
    ShopChanged,
    #[error("The shop was restarted during this import. Send the file again to import the rest.")]
    Restarted,
    #[error("The command has not finished this import. If it is no longer running, run it again to import the rest.")]
    CommandUnfinished,
    #[error("This import has no changes that can be undone now.")]
    NothingToUndo,
    #[error("the shop has no supplier {0:?}. Add it under Settings first, or choose one of these: {1}")]
    UnknownSupplier(String, String),
    #[error("the list has no valid rows; nothing was imported")]
    EmptyList,
    #[error("the list has {0} titles, and the limit is {1}; nothing was imported")]
    LongList(usize, usize),
    #[error("A supplier's list can't be a count of your own stock. Choose one of the two.")]
    ListAsCount,
    #[error(
        "no frontend is responding, so the stored answers about this list's columns can't be read; nothing was imported"
    )]
    LayoutUnreadable,
    #[error("the titles were imported, but not their availability: {0}. Import the file again")]
    ListNotStored(String),
}

/// The number by which a row names its book.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[serde(rename_all = "kebab-case")]
pub enum BookKey {
    #[error("number {0}")]
    Sku(String),
    #[error("ISBN {0}")]
    Isbn(Isbn),
    #[error("id {0}")]
    Id(ItemId),
    #[error("no number")]
    None,
}

/// What becomes of a row, compared with other rows and with the shop.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[serde(rename_all = "kebab-case")]
pub enum RowRemark {
    #[error(
        "the barcode {0} is not an ISBN, so the item keeps its own number. To scan it, use the barcode as its number"
    )]
    SecondNumber(String),
    #[error("the sale price {0} is ignored: the book gets its regular price")]
    SalePrice(String),
    #[error("no sale is imported, because this book has a fixed price")]
    SaleOfFixedPrice,
    #[error("no sale is imported, because its price is 0")]
    ZeroSalePrice,
    #[error("no sale is imported, because {0:?} is not a valid price or day")]
    UnreadableSale(String),
    #[error("the variations of this product share one quantity, so this one has none of its own")]
    SharedStock,
    #[error("{0:?} only groups the products of other rows")]
    ProductGroup(String),
    #[error("{0:?} is a gift card or a subscription, which this shop does not sell")]
    NoGoods(String),
    #[error("{0:?} was not on sale in the other shop ({1})")]
    OffSale(String, String),
    #[error("{0} has the ISBN of {1:?}, which costs {2}")]
    UnclearCopy(String, String, Money),
    #[error("several books have the ISBN {0}: identify one by its number in a sku column")]
    SeveralOffers(Isbn),
    #[error("this used copy costs {0}, far more than the new book. Is that right?")]
    FarAboveNew(Money),
    #[error("a used or damaged copy needs its own stock number (sku)")]
    UsedWithoutNumber,
    #[error("{0} fields where the first line names {1}")]
    Width(usize, usize),
    #[error("a book needs an ISBN, a stock number (sku) or an id to identify it")]
    NoKey,
    #[error("{0} is also in an earlier row")]
    Duplicate(String),
    #[error("{0} is the ISBN of the book in line {1} too: two books can't share one")]
    SharedIsbn(Isbn, u32),
    #[error("{0} is in record {1} too, and nothing has changed")]
    SameRecord(Isbn, u32),
    #[error("{0} is in record {1} too: it is imported there, with the changes of this record")]
    Revision(Isbn, u32),
    #[error("{0} is in record {1} too, as are more than {2} others: split the file")]
    TooManyRevisions(Isbn, u32, usize),
    #[error(
        "{0} is in line {1} too: its unit is added there. To sell copies separately, give each a number in a sku column"
    )]
    FurtherCopy(Isbn, u32),
    #[error(
        "{0} is in line {1} too: its {2} units are added there. To sell copies separately, give each a number in a sku column"
    )]
    FurtherCopies(Isbn, u32, u64),
    #[error("{0} is in line {1} too: it is not used. To sell copies separately, give each a number in a sku column")]
    Unused(Isbn, u32),
    #[error("is empty, and the shop does not have this book yet")]
    EmptyInNewBook,
    #[error("no book has {0}, and a new one needs a title")]
    NeedsTitle(BookKey),
    #[error("no book has {0}, and a new one needs a price")]
    NeedsPrice(BookKey),
    #[error("there is no book {0}, and a new one needs a title and a price")]
    UnknownId(ItemId),
    #[error("{0} belongs to book {1}")]
    KeyTaken(BookKey, ItemId),
    #[error("{0:?} becomes {1:?}")]
    Retitled(String, String),
    #[error("{0:?} (book {1}), copies for sale: {2}")]
    Deleted(String, ItemId, u64),
    #[error("it deletes a book that this shop does not have")]
    DeletesUnknown,
    #[error("{0:?} stays archived")]
    StaysArchived(String),
    #[error("the archive has no picture {0:?}")]
    MissingPicture(String),
    #[error("a supplier's list can only add new books that have an ISBN")]
    NoNewBook,
    #[error("{0:?} has a number and a price of your own, so it may be a special copy, and stays as it is")]
    OwnPrice(String),
    #[error("it is a download, which the shop can't deliver")]
    Download,
    #[error("it is zero, which in a list means that the title has no price yet")]
    ZeroPrice,
    #[error("{0:?} is a download or a service, which the shop can't deliver")]
    NotPhysical(String),
    #[error("{0:?} is only a link to another shop")]
    External(String),
    #[error("{0:?} has a price of zero")]
    Free(String),
    #[error("no single book matches {0:?}. Import the export of the products first")]
    UnknownVariant(String),
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[serde(rename_all = "kebab-case")]
pub enum StockRemark {
    #[error("item {0}: its stock changed during the count")]
    CountOutdated(ItemId),
    #[error("item {0}: {1}")]
    CountFailed(ItemId, String),
    #[error("Book {0}: {1} counted, {2} ordered, {3} for sale.")]
    Counted(ItemId, u64, u64, u64),
    #[error(
        "Book {0}: {1} counted, {2} ordered, {3} for sale. Missing for orders: {4}. Those orders will wait for the next copy."
    )]
    CountedTooFew(ItemId, u64, u64, u64, u64),
    #[error("Further books with ordered copies: {0}.")]
    MoreWithOrders(usize),
    #[error(
        "Books already counted with this file: {0}. Their stock is unchanged, so that sold copies are not added back. Enter a new count on the book's page, or import a different file."
    )]
    CountedBefore(u64),
    #[error("The item with id {0} has only {1} units left; the stock can't be negative")]
    Negative(ItemId, u64),
}
