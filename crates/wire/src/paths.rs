//! The paths that tiers call on each other.
//!
//! Route tables and callers use the same constant. A path with a parameter has a function that fills it in.

use domain::customer::CustomerId;
use domain::{ItemId, OrderNumber};
use journal::{ActorId, Hash};
use std::fmt::Display;
use uuid::Uuid;

/// The beginning of all paths of this module but [`ITEM`].
pub const SCOPE: &str = "/internal";

// Replicas with a journal: catalogs and orders.

/// Returns how far the replica holds each journal.
pub const JOURNAL_HEADS: &str = "/internal/journal/heads";
/// Returns the entries that the caller lacks.
pub const PULL_JOURNAL: &str = "/internal/journal/pull";

// Catalogs: books.

/// Returns a book, or sets its price or stock. It is part of the published API.
pub const ITEM: &str = "/item/{id}";
/// Returns books by their ids.
pub const READ_ITEMS: &str = "/internal/items/read";
/// Looks up books by their ISBNs.
pub const READ_ISBNS: &str = "/internal/isbns/read";
/// Looks up books by the shop's own numbers.
pub const READ_SKUS: &str = "/internal/skus/read";
/// The books of those ISBNs that several have.
pub const READ_OFFERS: &str = "/internal/offers/read";
/// Finds books by the address that they had in another shop.
pub const READ_HANDLES: &str = "/internal/handles/read";
/// Like [`READ_HANDLES`], for many products at once.
pub const READ_PRODUCTS: &str = "/internal/products/read";
/// The books of a scanned or typed code.
pub const READ_CODES: &str = "/internal/codes/read";
/// Lists all books, or those of a topic.
pub const BOOKS: &str = "/internal/books";
/// Lists the topics.
pub const TOPICS: &str = "/internal/topics";
/// Lists the ids of the books in a range.
pub const IDS: &str = "/internal/ids";
/// Lists the ranges of ids that have books.
pub const ID_RANGES: &str = "/internal/ids/ranges";
/// Returns the highest id of any book, archived or not.
pub const LAST_ID: &str = "/internal/ids/last";
/// Answers a [`BookListRequest`](crate::item::BookListRequest).
pub const LIST_BOOKS: &str = "/internal/books/list";
/// Takes an [`ArchiveRequest`](crate::item::ArchiveRequest), and returns the books that it has changed.
pub const ARCHIVE_BOOKS: &str = "/internal/books/archive";
/// Takes a [`PromotionRequest`](crate::promotion::PromotionRequest), and returns the new states of its books.
pub const PROMOTIONS: &str = "/internal/books/sale-prices";
/// Gives all open promotions a [`SaleLimit`](domain::promotion::SaleLimit), or none, and returns how many that has changed.
pub const SALE_LIMIT: &str = "/internal/books/sale-limit";
/// Catalog: records whether a book's copies are only promised.
pub const RECORD_PROMISE: &str = "/internal/books/promise";
/// Takes a [`PriorPriceRequest`](crate::promotion::PriorPriceRequest), and returns a price for each known book.
pub const PRIOR_PRICES: &str = "/internal/books/prior-prices";
/// Takes a [`FormerPromotionRequest`](crate::promotion::FormerPromotionRequest), and returns some changes that undo a bulk sale.
pub const FORMER_PROMOTIONS: &str = "/internal/books/former-sales";
/// Returns the [`SampleCounts`](crate::item::SampleCounts).
pub const SAMPLES: &str = "/internal/books/samples";
/// Lists the newest books.
pub const NEWEST: &str = "/internal/newest";
/// Lists the books that are related to one.
pub const RELATED: &str = "/internal/related";
/// Runs a search in the index.
pub const SEARCH: &str = "/internal/search";
/// Lists the books that have all words of a query in their title or authors.
pub const FIND: &str = "/internal/find";
/// Lists the books that have ever had copies.
pub const STOCKED: &str = "/internal/stocked";
/// Reads or replaces a [`SupplierList`](crate::supplier_list::SupplierList).
pub const SUPPLIER_LIST: &str = "/internal/supplier-lists/{key}";
/// Returns a cover picture.
pub const COVER: &str = "/internal/covers/{hash}";
/// Sets or removes the cover of a book.
pub const ITEM_COVER: &str = "/internal/items/{id}/cover";
/// Takes the currency that a frontend names, and returns the shop's.
pub const CURRENCY: &str = "/internal/currency";
/// Takes the currency that an administrator has chosen at the desk, and returns the shop's.
pub const DESK_CURRENCY: &str = "/internal/currency/desk";
/// Returns the [`TradeSoFar`](crate::currency::TradeSoFar) of an order replica.
pub const TRADE_SO_FAR: &str = "/internal/trade";
/// Takes a [`NoteRequest`](crate::change::NoteRequest).
pub const NOTE_CHANGE: &str = "/internal/changes";
/// Answers a [`ChangeQuery`](crate::change::ChangeQuery).
pub const READ_CHANGES: &str = "/internal/changes/read";
/// The [`Writers`](crate::change::Writers) of some books.
pub const READ_WRITERS: &str = "/internal/changes/writers";

// Catalogs: stock and sales.

/// Sells a batch of purchases.
pub const SELL: &str = "/internal/reserve";
/// Sells one purchase, which may wait for units of other catalogs.
pub const SELL_PATIENTLY: &str = "/internal/reserve/alone";
/// Lists the sales and fulfilment steps of an actor.
pub const SALES: &str = "/internal/sales";
/// Returns sales by their orders.
pub const READ_SALES: &str = "/internal/sales/read";
/// Writes a fulfilment step of an order into the catalog's journal.
pub const ADVANCE_SALE: &str = "/internal/orders/take-on";
/// Fills or releases a waiting order in the catalog's journal.
pub const WAITING_SALE: &str = "/internal/orders/serve";
/// Takes a [`BalanceRequest`](domain::balance::BalanceRequest), and answers each of its changes.
pub const CHANGE_BALANCES: &str = "/internal/balances/change";
/// Takes ids, and returns [`BalanceStates`](crate::balance::BalanceStates).
pub const READ_BALANCES: &str = "/internal/balances/read";
/// Answers a [`CardQuery`](crate::balance::CardQuery).
pub const READ_GIFT_CARDS: &str = "/internal/gift-cards/read";
/// Gives units to another catalog.
pub const TRANSFERS: &str = "/internal/transfers";
/// Lists the replicas that hold units of a book.
pub const HOLDERS: &str = "/internal/items/{id}/holders";
/// Returns the [`ReachableStock`](crate::item::ReachableStock) of a list of books.
pub const READ_REACHABLE: &str = "/internal/reachable/read";
/// Takes a [`StockAdjustment`](crate::item::StockAdjustment).
pub const ADJUST_STOCK: &str = "/internal/adjust";
/// Sets the number of units for sale, at the book's home.
pub const TAKE_STOCK: &str = "/internal/stock-take";
/// Takes a [`CountRequest`](crate::count::CountRequest), and returns an outcome for each book.
pub const COUNT_SHELF: &str = "/internal/count";
/// Returns the [`ShelfStock`](crate::count::ShelfStock) of a list of books.
pub const READ_SHELVES: &str = "/internal/shelves/read";
/// Returns those of a list of references under which the stock was changed.
pub const READ_REFERENCES: &str = "/internal/references/read";
pub const READ_BOOKED_COUNTS: &str = "/internal/shelves/booked";

/// Returns when books were last counted.
pub const READ_LAST_COUNTS: &str = "/internal/shelves/last-counts";

// Catalogs: imports.

pub const ENTER_BOOK: &str = "/internal/book-entries";
pub const EDIT_BOOK: &str = "/internal/book-edits";
/// Imports a batch of checked books.
pub const IMPORT_BOOKS: &str = "/internal/import";
/// Tells whether it is an import's turn, or removes it from the queue.
pub const IMPORT_TURN: &str = "/internal/import/turn/{id}";
/// Lists the imports of files, or starts an upload.
pub const IMPORTS: &str = "/internal/imports";
pub const IMPORT_STATUS: &str = "/internal/imports/{id}";
/// Takes the next part of an uploaded file.
pub const IMPORT_PARTS: &str = "/internal/imports/{id}/parts";
/// Lists the bad rows of an import.
pub const IMPORT_BAD_ROWS: &str = "/internal/imports/{id}/bad";
/// Begins the import of a complete upload.
pub const BEGIN_IMPORT: &str = "/internal/imports/{id}/begin";
/// Begins an import again, with other options.
pub const REPEAT_IMPORT: &str = "/internal/imports/{id}/again";
pub const CANCEL_IMPORT: &str = "/internal/imports/{id}/cancel";
pub const UNDO_IMPORT: &str = "/internal/imports/{id}/undo";
/// Takes the files and the status that let the desk undo an import by a command.
pub const IMPORT_RECORD: &str = "/internal/imports/{id}/record";
/// Lists the tags in the file of an import, with their books.
pub const IMPORT_TAGS: &str = "/internal/imports/{id}/tags";
/// Claims the missing covers of an import for a command that fetches them.
pub const BEGIN_COVERS: &str = "/internal/imports/{id}/covers/begin";
/// Takes the results of that command, and returns the next covers.
pub const NEXT_COVERS: &str = "/internal/imports/{id}/covers/next";

// Catalogs: handovers.

/// Takes the name of a stopping catalog. Reads its journals, and returns the actor that would stand in for it, if any.
pub const STAND_IN: &str = "/internal/handover/stand-in";
/// Takes a [`HandBack`](crate::handover::HandBack).
pub const HAND_BACK: &str = "/internal/handover/back";
/// Announces that all catalogs are about to stop, so that none hands over. The launcher sends it to any version, so it must not change.
pub const CLOSING: &str = "/internal/handover/closing";

// Catalogs: retirements.

/// Plans or runs a retirement.
pub const RETIRE: &str = "/internal/retire";
/// Tells whether the catalog is running a retirement.
pub const RETIREMENT_TURN: &str = "/internal/retire/turn";
/// Lists the stranded units.
pub const STRANDED: &str = "/internal/stranded";

// Order replicas.

/// Takes a batch of purchases.
pub const BUY: &str = "/internal/orders";
/// Takes one purchase, which may wait for units of other catalogs.
pub const BUY_PATIENTLY: &str = "/internal/orders/alone";
/// Lists the orders of one buyer.
pub const ORDERS_OF_BUYER: &str = "/internal/orders/of";
/// Returns those of some orders that the replica has.
pub const ORDERS_BY_ID: &str = "/internal/orders/by-id";
/// Returns the receipt of an order, by its number or its id.
pub const RECEIPT: &str = "/internal/orders/{id}";
/// Takes a [`StepRequest`](crate::order::StepRequest).
pub const ORDER_STEP: &str = "/internal/orders/{id}/step";
/// Cancels an order if its payment in advance is overdue.
pub const ORDER_LAPSE: &str = "/internal/orders/{id}/lapse";
/// Fills or releases a waiting order.
pub const ORDER_WAITING: &str = "/internal/orders/{id}/serve";
/// Adds an event to an order.
pub const ORDER_EVENT: &str = "/internal/orders/{id}/event";
/// Adds an event to each of several orders.
pub const ORDER_EVENTS: &str = "/internal/tasks/events";
/// Returns the orders of leased tasks, with their customers.
pub const TASK_ORDERS: &str = "/internal/tasks/orders";
/// Stores the sealed data of customers.
pub const CUSTOMERS: &str = "/internal/customers";
/// Returns the sealed data of a customer.
pub const CUSTOMER: &str = "/internal/customers/{id}";
/// Returns how far an order replica holds each journal.
pub const ORDER_HEADS: &str = "/internal/listing/heads";
/// Returns a page of a list of orders.
pub const LIST_ORDERS: &str = "/internal/listing/page";
/// Returns the sizes of all lists of orders.
pub const COUNT_ORDERS: &str = "/internal/listing/counts";
/// Returns a page of the orders that a search finds.
pub const SEARCH_ORDERS: &str = "/internal/listing/search";
/// Returns the orders that have changed after a cursor.
pub const CHANGED_ORDERS: &str = "/internal/listing/changes";
/// Returns the sales of each day of a period.
pub const DAILY_SALES: &str = "/internal/listing/sales";
/// Returns the most sold books of a period.
pub const TOP_SELLERS: &str = "/internal/listing/top-sellers";
/// Returns what all waiting orders need.
pub const DEMAND: &str = "/internal/listing/demand";
/// The net value of deliveries by country.
pub const DELIVERED_SALES: &str = "/internal/listing/delivered-sales";
/// Returns customers whose search terms are missing.
pub const UNINDEXED_CUSTOMERS: &str = "/internal/listing/unindexed";
/// Stores the search terms of customers.
pub const INDEX_CUSTOMERS: &str = "/internal/listing/terms";
/// Leases open tasks to a frontend.
pub const LEASE_TASKS: &str = "/internal/tasks/lease";
/// Leases waiting mails to a frontend.
pub const LEASE_MAILS: &str = "/internal/mails/lease";
/// Claims, defers or resumes mails.
pub const CHANGE_MAIL_LEASES: &str = "/internal/mails/change";
/// Returns the figures of a period.
pub const REPORT: &str = "/internal/report";
/// Fetches the missing data of customers from the peers now.
pub const FETCH_CUSTOMERS: &str = "/internal/fetch-customers";
/// Returns the last entry of a catalog's actor that an order refers to.
pub const EVIDENCE: &str = "/internal/evidence/{actor}";
/// Answers a [`LastSalesRequest`](crate::evidence::LastSalesRequest).
pub const EVIDENCE_SALES: &str = "/internal/evidence/sales";
/// Accepts the sales of an actor again, after its retirement was given up.
pub const REOPEN_ACTOR: &str = "/internal/evidence/reopen";

// Cart replicas.

/// Returns objects by their keys.
pub const READ_OBJECTS: &str = "/internal/objects/read";
/// Merges objects into the stored ones.
pub const MERGE_OBJECTS: &str = "/internal/objects/merge";
/// Deletes objects that still have the given digests.
pub const FORGET_OBJECTS: &str = "/internal/objects/forget";
/// Lists the keys of one kind.
pub const KEYS_OF_KIND: &str = "/internal/kinds/{kind}";
/// Lists the keys of the carts with a book of one category.
pub const KEYS_OF_CATEGORY: &str = "/internal/categories/{category}";
/// Returns the digests of the buckets that the replica shares with the caller.
pub const BUCKET_DIGESTS: &str = "/internal/digests";
/// Returns the digests of the objects in a bucket.
pub const OBJECT_DIGESTS: &str = "/internal/digests/{bucket}";
/// Takes the layouts that the caller knows, and returns the replica's.
pub const EXCHANGE_LAYOUTS: &str = "/internal/layouts";

// Frontends.

/// Takes changed books from a catalog, for the cache.
pub const PUSH_ITEMS: &str = "/internal/items";
/// Takes the ended desk sessions that another frontend knows, and returns its own.
pub const EXCHANGE_SIGN_OUTS: &str = "/internal/sign-outs";
/// Reads the [`ImportSettings`](crate::import::ImportSettings), or stores the layout of a supplier's list.
pub const IMPORT_SETTINGS: &str = "/internal/import-settings";

/// Returns [`ITEM`] with its parameter.
pub fn item(id: ItemId) -> String {
    fill(ITEM, id)
}

/// Returns [`SUPPLIER_LIST`] for the supplier of this name.
pub fn supplier_list(supplier: &str) -> String {
    SUPPLIER_LIST.replace("{key}", &crate::supplier_list::SupplierList::key(supplier))
}

/// Returns [`COVER`] with its parameter.
pub fn cover(hash: Hash) -> String {
    fill(COVER, hash)
}

/// Returns [`ITEM_COVER`] with its parameter.
pub fn item_cover(item: ItemId) -> String {
    fill(ITEM_COVER, item)
}

/// Returns [`HOLDERS`] with its parameter.
pub fn holders(item: ItemId) -> String {
    fill(HOLDERS, item)
}

/// Returns [`IMPORT_TURN`] with its parameter.
pub fn import_turn(id: Uuid) -> String {
    fill(IMPORT_TURN, id)
}

/// Returns [`IMPORT_STATUS`] with its parameter.
pub fn import_status(id: Uuid) -> String {
    fill(IMPORT_STATUS, id)
}

/// Returns [`IMPORT_TAGS`] with its parameter.
pub fn import_tags(id: Uuid) -> String {
    fill(IMPORT_TAGS, id)
}

/// Returns [`BEGIN_COVERS`] with its parameter.
pub fn begin_covers(id: Uuid) -> String {
    fill(BEGIN_COVERS, id)
}

/// Returns [`NEXT_COVERS`] with its parameter.
pub fn next_covers(id: Uuid) -> String {
    fill(NEXT_COVERS, id)
}

/// Returns [`IMPORT_PARTS`] with its parameter.
pub fn import_parts(id: Uuid) -> String {
    fill(IMPORT_PARTS, id)
}

/// Returns [`IMPORT_BAD_ROWS`] with its parameter.
pub fn import_bad_rows(id: Uuid) -> String {
    fill(IMPORT_BAD_ROWS, id)
}

/// Returns [`BEGIN_IMPORT`] with its parameter.
pub fn begin_import(id: Uuid) -> String {
    fill(BEGIN_IMPORT, id)
}

/// Returns [`REPEAT_IMPORT`] with its parameter.
pub fn repeat_import(id: Uuid) -> String {
    fill(REPEAT_IMPORT, id)
}

/// Returns [`CANCEL_IMPORT`] with its parameter.
pub fn cancel_import(id: Uuid) -> String {
    fill(CANCEL_IMPORT, id)
}

/// Returns [`IMPORT_RECORD`] with its parameter.
pub fn import_record(id: Uuid) -> String {
    fill(IMPORT_RECORD, id)
}

/// Returns [`UNDO_IMPORT`] with its parameter.
pub fn undo_import(id: Uuid) -> String {
    fill(UNDO_IMPORT, id)
}

/// Returns [`RECEIPT`] with its parameter.
pub fn receipt(order: impl Display) -> String {
    fill(RECEIPT, order)
}

/// Returns [`ORDER_STEP`] with its parameter.
pub fn order_step(number: OrderNumber) -> String {
    fill(ORDER_STEP, number)
}

/// Returns [`ORDER_WAITING`] with its parameter.
pub fn order_waiting(number: OrderNumber) -> String {
    fill(ORDER_WAITING, number)
}

/// Returns [`ORDER_LAPSE`] with its parameter.
pub fn order_lapse(number: OrderNumber) -> String {
    fill(ORDER_LAPSE, number)
}

/// Returns [`ORDER_EVENT`] with its parameter.
pub fn order_event(number: OrderNumber) -> String {
    fill(ORDER_EVENT, number)
}

/// Returns [`CUSTOMER`] with its parameter.
pub fn customer(id: CustomerId) -> String {
    fill(CUSTOMER, id)
}

/// Returns [`EVIDENCE`] with its parameter.
pub fn evidence(actor: ActorId) -> String {
    fill(EVIDENCE, actor)
}

/// Returns [`KEYS_OF_KIND`] with its parameter.
pub fn keys_of_kind(encoded_kind: impl Display) -> String {
    fill(KEYS_OF_KIND, encoded_kind)
}

/// Returns [`KEYS_OF_CATEGORY`] with its parameter.
pub fn keys_of_category(encoded_category: impl Display) -> String {
    fill(KEYS_OF_CATEGORY, encoded_category)
}

/// Returns [`OBJECT_DIGESTS`] with its parameter.
pub fn object_digests(bucket: u16) -> String {
    fill(OBJECT_DIGESTS, bucket)
}

/// Returns a path without [`SCOPE`], for a router that has the scope already.
pub fn within_scope(path: &str) -> &str {
    path.strip_prefix(SCOPE).unwrap_or(path)
}

/// Replaces the parameter of a path with `value`.
fn fill(path: &str, value: impl Display) -> String {
    let (before, rest) = path.split_once('{').expect("the path has a parameter");
    let (_, after) = rest.split_once('}').expect("the parameter ends");
    format!("{before}{value}{after}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parameter_is_filled_in_at_any_position() {
        assert_eq!(holders(ItemId(7)), "/internal/items/7/holders");
        assert_eq!(object_digests(12), "/internal/digests/12");
    }
}
