//! The order tables, and their SQL as named constants. The crate `order-rules` decides what rows mean.

pub(super) mod check;
pub(super) mod customers;
pub(super) mod events;
pub(super) mod listing;
mod machine;

use config::Tier;
use domain::order::{ListPosition, Order};
use domain::sale::SaleRef;
use domain::{Buyer, OrderId, OrderNumber};
use journal::ActorId;
use listing::Entries;
use order_rules::listing::entry::Entry;
use order_rules::{Ledger, StoredOrder};
use replica::{Journalled, Kind, Pushes};
use sql::{
    Data, Params, Row, SharedTables, Value, Valued as _, all, each, first, json, of_each, only, parsed, read_json,
    signed,
};
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

pub(crate) use machine::OrderTables;

/// An order replica's data.
pub const KIND: Kind = Kind {
    tier: Tier::Order,
    file: "order.db",
    tables: &[
        replica::JOURNAL_TABLES,
        include_str!("../../tables/1_order.sql"),
        replica::RETIRED_TABLE,
        include_str!("../../tables/2_numbers.sql"),
        include_str!("../../tables/3_buyers.sql"),
        include_str!("../../tables/4_fulfilment.sql"),
        include_str!("../../tables/5_orders_of_sales.sql"),
        include_str!("../../tables/6_customer.sql"),
        include_str!("../../tables/7_events.sql"),
        replica::FACT_TABLE,
        include_str!("../../tables/8_listing.sql"),
        include_str!("../../tables/9_term_periods.sql"),
        include_str!("../../tables/10_relist.sql"),
        // Again, for the lists about waiting orders.
        include_str!("../../tables/10_relist.sql"),
        replica::ROW_CHANGE_TABLE,
        include_str!("../../tables/11_customer_changes.sql"),
        include_str!("../../tables/12_number_periods.sql"),
        include_str!("../../tables/13_without_fulfilment.sql"),
        include_str!("../../tables/10_relist.sql"),
    ],
    pages: replica::Pages::FOR_PURCHASES,
    shared: Some(SharedTables {
        schema: "bookend_order",
        steps: &[
            replica::SHARED_JOURNAL_TABLES,
            include_str!("../../tables/postgres/1_order.sql"),
            include_str!("../../tables/postgres/2_customer.sql"),
            include_str!("../../tables/postgres/3_events.sql"),
            replica::FACT_TABLE,
            include_str!("../../tables/postgres/4_listing.sql"),
            include_str!("../../tables/postgres/5_term_periods.sql"),
            include_str!("../../tables/10_relist.sql"),
            include_str!("../../tables/10_relist.sql"),
            replica::SHARED_ROW_CHANGE_TABLE,
            include_str!("../../tables/postgres/6_customer_changes.sql"),
            include_str!("../../tables/13_without_fulfilment.sql"),
            include_str!("../../tables/10_relist.sql"),
        ],
    }),
    export: replica::Export {
        table: "customer",
        rows: customers::export,
        rows_by_key: customers::export_by_id,
        layout: None,
    },
    own_table: "orders",
    any_row: "select 1 from orders limit 1",
    contradicts_secret: Some(customers::contradict_secret),
    identity_table: "identity",
};

/// The journal of an order replica.
pub(crate) const JOURNALLED: Journalled = Journalled {
    kind: KIND,
    // No other tier refers to entries of this journal; only the peers know them.
    evidence: None,
    // Immediately, because customers wait for the copies.
    pushes: Pushes { path: "/update", min_interval: Duration::ZERO },
};

const LOAD: &str = "select body, placed, sales, listing from orders where id = ?1";
const SET_ORDER: &str = "insert into orders (id, number, body, placed, sales, buyer, created_ms, listing)
    values (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8) on conflict (id) do update set
        number = excluded.number, body = excluded.body, placed = excluded.placed, sales = excluded.sales,
        buyer = excluded.buyer, created_ms = excluded.created_ms, listing = excluded.listing";
// Most changes of an order leave its indexed columns alone. Setting them anyway would write pages of their indexes.
const SET_BODY: &str = "update orders set number = ?2, body = ?3, placed = ?4, sales = ?5, listing = ?6 where id = ?1";
const BY_NUMBER: &str = "select order_id from number where number = ?1 order by order_id limit 1";
const SET_NUMBER: &str = "insert into number (number, order_id) values (?1, ?2) on conflict do nothing";
const ADD_SALE: &str = "insert into sale (actor, seq, order_id) values (?1, ?2, ?3) on conflict do nothing";
const SEEN: &str = "select seq from sale where actor = ?1 and seq between ?2 and ?3";
const HIGHEST_SEEN: &str = "select coalesce(max(seq), 0) as seq from sale where actor = ?1";
const COMPARED: &str = "select actor, seq from compared";
const SET_COMPARED: &str =
    "insert into compared (actor, seq) values (?1, ?2) on conflict (actor) do update set seq = excluded.seq";
// Lists each order once, at its main number.
const PAGE: &str = "select id, body, placed, sales from number join orders on id = order_id
    where number.number > ?1 and number.number = orders.number order by number.number, order_id limit ?2";
const NUMBERS: &str = "select number, order_id from number";
const SALES: &str = "select actor, seq, order_id from sale";
const EVERY: &str = "select id, number, body, placed, sales, buyer, created_ms from orders
    where id > ?1 order by id limit ?2";
const LAST_SALES: &str = "select actor, max(seq) as seq from sale group by actor";
const SOLD_BY: &str = "select id, body, placed, sales from orders
    where id in (select order_id from sale where actor = ?1 and seq > ?2 and seq <= ?3) order by number";
const NTH_SALE: &str = "select seq from sale where actor = ?1 and seq > ?2 order by seq limit 1 offset ?3";
// A row-value comparison lets SQLite read the index backwards from there.
const OF_BUYER: &str = "select body, placed, sales from orders
    where buyer = ?1 and (created_ms, id) < (?2, ?3) order by created_ms desc, id desc limit ?4";
const COUNT: &str = "select count(*) as orders from orders";

/// Every statement. A test prepares them against the tables.
#[cfg(test)]
const STATEMENTS: &[&str] = &[
    LOAD,
    SET_ORDER,
    SET_BODY,
    BY_NUMBER,
    SET_NUMBER,
    ADD_SALE,
    SEEN,
    HIGHEST_SEEN,
    COMPARED,
    SET_COMPARED,
    PAGE,
    NUMBERS,
    SALES,
    EVERY,
    LAST_SALES,
    SOLD_BY,
    NTH_SALE,
    OF_BUYER,
    COUNT,
];

fn read_order(row: &Row<'_>) -> sql::Result<StoredOrder> {
    let sales: Vec<(SaleRef, bool)> = read_json(row, "sales")?;
    let (order, placed) = (read_json(row, "body")?, read_json(row, "placed")?);
    Ok(StoredOrder { order, placed, sales: sales.into_iter().collect() })
}

/// The tables, for the decisions of `orders`.
struct Tables<'a> {
    data: &'a dyn Data,
    before: RefCell<Before>,
}

/// The list entries and indexed columns that the orders of a batch had before it.
#[derive(Default)]
struct Before {
    entries: Entries,
    columns: BTreeMap<OrderId, IndexedColumns>,
}

/// The columns by which the orders of a buyer or a time are found.
#[derive(PartialEq, Eq)]
struct IndexedColumns {
    buyer: Buyer,
    created_ms: u64,
}

impl IndexedColumns {
    fn from_order(order: &Order) -> Self {
        Self { buyer: order.buyer.clone(), created_ms: order.created_ms }
    }
}

impl order_rules::Rows for Tables<'_> {
    type Error = sql::Error;

    fn orders(&self, orders: &BTreeSet<OrderId>) -> sql::Result<Vec<StoredOrder>> {
        let ids: Vec<String> = orders.iter().map(ToString::to_string).collect();
        of_each(self.data, LOAD, &ids, |row| {
            let stored = read_order(row)?;
            let mut before = self.before.borrow_mut();
            before.entries.extend(listing::read_entry(row)?.map(|entry| (stored.order.id, entry)));
            before.columns.insert(stored.order.id, IndexedColumns::from_order(&stored.order));
            Ok(stored)
        })
    }

    fn last_serial(&self, series: &str) -> sql::Result<u64> {
        events::last_serial(self.data, series)
    }
}

/// Loads these orders. Unknown orders are omitted.
fn load<'a>(from: &dyn Data, orders: impl IntoIterator<Item = &'a OrderId>) -> sql::Result<Vec<StoredOrder>> {
    let ids: Vec<String> = orders.into_iter().map(ToString::to_string).collect();
    of_each(from, LOAD, &ids, read_order)
}

/// The parameters of [`SET_ORDER`].
struct OrderRow<'a>(&'a StoredOrder, Option<&'a Entry>);

impl Params for OrderRow<'_> {
    fn pass<T>(self, with: impl FnOnce(&[Value<'_>]) -> T) -> T {
        let Self(StoredOrder { order, placed, sales }, entry) = self;
        let sales: Vec<_> = sales.iter().collect();
        with(&[
            order.id.to_string().value(),
            order.number.0.value(),
            json(order).value(),
            json(placed).value(),
            json(&sales).value(),
            Some(order.buyer.as_str()).filter(|buyer| !buyer.is_empty()).value(),
            order.created_ms.value(),
            entry.map(json).value(),
        ])
    }
}

/// Saves the changed orders of a batch. One without an entry is listed later.
fn save(
    to: &dyn Data,
    ledger: &Ledger,
    compared: &BTreeMap<ActorId, u64>,
    before: &Before,
    entries: &Entries,
) -> sql::Result<()> {
    let changed = || ledger.changed_orders();
    let has_same_columns = |order: &Order| before.columns.get(&order.id) == Some(&IndexedColumns::from_order(order));
    let (same_columns, new_columns): (Vec<_>, Vec<_>) = changed().partition(|stored| has_same_columns(&stored.order));
    each(to, SET_ORDER, new_columns.into_iter().map(|stored| OrderRow(stored, entries.get(&stored.order.id))))?;
    let bodies = same_columns.into_iter().map(|StoredOrder { order, placed, sales }| {
        let listing = entries.get(&order.id).map(json);
        (order.id.to_string(), order.number.0, json(order), json(placed), json(&Vec::from_iter(sales)), listing)
    });
    each(to, SET_BODY, bodies)?;
    let numbers = changed().flat_map(|StoredOrder { order, .. }| {
        std::iter::once(&order.number).chain(&order.also).map(|number| (number.0, order.id.to_string()))
    });
    each(to, SET_NUMBER, numbers)?;
    each(to, ADD_SALE, ledger.heard.iter().map(|(at, order)| (at.actor.to_string(), at.seq, order.to_string())))?;
    each(to, SET_COMPARED, compared.iter().map(|(actor, seq)| (actor.to_string(), *seq)))
}

/// These orders, by id. Unknown orders are omitted.
pub(crate) fn stored(from: &dyn Data, ids: &[OrderId]) -> sql::Result<BTreeMap<OrderId, StoredOrder>> {
    Ok(load(from, ids)?.into_iter().map(|stored| (stored.order.id, stored)).collect())
}

/// The order that has, or had, this number.
pub(crate) fn by_number(from: &dyn Data, number: OrderNumber) -> sql::Result<Option<OrderId>> {
    first(from, BY_NUMBER, [signed(number.0)], |row| parsed(row, "order_id"))
}

/// At most `limit` orders with numbers above `after`, by number.
pub(crate) fn page(from: &dyn Data, after: u64, limit: u32) -> sql::Result<Vec<StoredOrder>> {
    all(from, PAGE, (signed(after), limit), read_order)
}

/// Every number, and the order that it leads to.
pub(crate) fn numbers(from: &dyn Data) -> sql::Result<BTreeMap<u64, OrderId>> {
    Ok(all(from, NUMBERS, (), |row| Ok((row.get("number")?, parsed(row, "order_id")?)))?.into_iter().collect())
}

/// Every known sale and fulfilment step of the catalogs, with its order.
pub(crate) fn every_sale(from: &dyn Data) -> sql::Result<BTreeSet<(SaleRef, OrderId)>> {
    let read = |row: &Row<'_>| {
        let at = SaleRef { actor: parsed(row, "actor")?, seq: row.get("seq")? };
        Ok((at, parsed(row, "order_id")?))
    };
    Ok(all(from, SALES, (), read)?.into_iter().collect())
}

/// A stored order, and the columns by which it is listed.
pub(crate) struct ListedOrder {
    pub(crate) stored: StoredOrder,
    pub(crate) number: u64,
    pub(crate) buyer: Option<String>,
    pub(crate) created_ms: i64,
}

impl ListedOrder {
    /// Whether the order is listed for its buyer and at its time.
    pub(crate) fn is_found_by_its_columns(&self) -> bool {
        let order = &self.stored.order;
        self.buyer.as_deref().unwrap_or_default() == order.buyer.as_str() && self.created_ms == signed(order.created_ms)
    }
}

/// At most `limit` orders after the id `after`, by id.
pub(crate) fn every_order(from: &dyn Data, after: &str, limit: u32) -> sql::Result<Vec<ListedOrder>> {
    all(from, EVERY, (after, limit), |row| {
        Ok(ListedOrder {
            stored: read_order(row)?,
            number: row.get("number")?,
            buyer: row.get("buyer")?,
            created_ms: row.get("created_ms")?,
        })
    })
}

/// The last entry of each catalog actor that is known here.
pub(crate) fn last_sales(from: &dyn Data) -> sql::Result<BTreeMap<ActorId, u64>> {
    Ok(all(from, LAST_SALES, (), |row| Ok((parsed(row, "actor")?, row.get("seq")?)))?.into_iter().collect())
}

/// Returns the orders with a sale or fulfilment step of this catalog actor after its entry `after`, for at most `limit` such
/// entries. Also returns the last of these entries, or `None` if there are fewer than `limit`.
pub(crate) fn sold_by(
    from: &dyn Data,
    actor: ActorId,
    after: u64,
    limit: u32,
) -> sql::Result<(Vec<StoredOrder>, Option<u64>)> {
    let actor = actor.to_string();
    let upto = first(from, NTH_SALE, (&actor, signed(after), limit.saturating_sub(1)), |row| row.get("seq"))?;
    let orders = all(from, SOLD_BY, (&actor, signed(after), signed(upto.unwrap_or(u64::MAX))), read_order)?;
    Ok((orders, upto))
}

/// At most `limit` orders of this buyer before `before`, the latest first.
pub(crate) fn of_buyer(
    from: &dyn Data,
    buyer: &Buyer,
    before: Option<ListPosition>,
    limit: u32,
) -> sql::Result<Vec<StoredOrder>> {
    let (ms, id) = before_of(before);
    all(from, OF_BUYER, (buyer.as_str(), ms, id, limit), read_order)
}

/// The time and id before which a list continues; without a place, a value after all orders.
fn before_of(place: Option<ListPosition>) -> (i64, String) {
    // This text sorts after every id.
    place.map_or((i64::MAX, "~".to_owned()), |ListPosition(ms, id)| (signed(ms), id.to_string()))
}

/// The number of orders.
pub(crate) fn count(from: &dyn Data) -> sql::Result<i64> {
    only(from, COUNT, (), |row| row.get("orders"))
}

/// The entries of a catalog actor between `first` and `last`, both included, that are known here.
pub(crate) fn seen(from: &dyn Data, of: ActorId, first: u64, last: u64) -> sql::Result<BTreeSet<u64>> {
    Ok(all(from, SEEN, (of.to_string(), first, last), |row| row.get("seq"))?.into_iter().collect())
}

/// The highest entry of a catalog actor that is known here; 0 if there is none.
pub(crate) fn highest_seen(from: &dyn Data, of: ActorId) -> sql::Result<u64> {
    only(from, HIGHEST_SEEN, [of.to_string()], |row| row.get("seq"))
}

/// The entry of each catalog actor up to which its sales were compared.
pub(crate) fn compared(from: &dyn Data) -> sql::Result<BTreeMap<ActorId, u64>> {
    Ok(all(from, COMPARED, (), |row| Ok((parsed(row, "actor")?, row.get("seq")?)))?.into_iter().collect())
}

#[cfg(test)]
mod tests;
