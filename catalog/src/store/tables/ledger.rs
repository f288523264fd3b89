//! The tables of sales, fulfilment steps, adjustments, incarnations and order numbers.

use domain::sale::{ListedSale, Sale, SaleRef};
use domain::{FulfilmentStep, ItemId, OrderId};
use journal::ActorId;
use sql::{Data, Row, all, damaged, each, first, of_each, only, parsed, read_json, signed};
use std::collections::BTreeMap;
use stock::{KnownSale, Numbers, Op, Reference, Shelf};

const SALES: &str = "select sale.actor, sale.seq, live, body from sale join journal using (actor, seq)
    where order_id = ?1";
const ADVANCES: &str = "select advance.actor, advance.seq, body from advance join journal using (actor, seq)
    where order_id = ?1";
const SALES_OF: &str = "select seq, order_id from sale where actor = ?1 and seq > ?2
    union all select seq, order_id from advance where actor = ?1 and seq > ?2 order by seq limit ?3";
const ADD_ADVANCE: &str = "insert into advance (actor, seq, order_id) values (?1, ?2, ?3)";
const ADD_SALE: &str = "insert into sale (actor, seq, order_id, live) values (?1, ?2, ?3, true)";
const VOID_SALE: &str = "update sale set live = false where actor = ?1 and seq = ?2";
// An adopted sale has a number from the lane of another replica, so it does not count as drawn by this actor.
const HAS_DRAWN: &str = "select exists (select 1 from sale join journal using (actor, seq)
    where actor = ?1 and json_extract(body, '$.number') % ?2 = ?3) as drawn";
const REFERENCE: &str = "select name, item, delta from reference where name = ?1";
const ADD_REFERENCE: &str = "insert into reference (name, item, delta) values (?1, ?2, ?3) on conflict do nothing";
const INCARNATIONS: &str = "select actor, replica from incarnation";
const ADD_INCARNATION: &str = "insert into incarnation (actor, replica) values (?1, ?2) on conflict do nothing";
const HIGHEST: &str = "select highest from number";
const SET_HIGHEST: &str = "insert into number (only_one, highest) values (1, ?1)
    on conflict (only_one) do update set highest = excluded.highest";

/// Every statement. A test prepares them against the tables.
#[cfg(test)]
pub(super) const STATEMENTS: &[&str] = &[
    SALES,
    ADVANCES,
    SALES_OF,
    ADD_ADVANCE,
    ADD_SALE,
    VOID_SALE,
    HAS_DRAWN,
    REFERENCE,
    ADD_REFERENCE,
    INCARNATIONS,
    ADD_INCARNATION,
    HIGHEST,
    SET_HIGHEST,
];

/// The changes of a batch to these tables, and to the history of changes.
pub(crate) struct LedgerChanges<'a> {
    pub(crate) shelf: &'a Shelf,
    pub(crate) opened: &'a [(ActorId, String)],
    pub(crate) highest_before: u64,
}

fn sale(row: &Row<'_>) -> sql::Result<Sale> {
    match read_json(row, "body")? {
        Op::Sell(sale) => Ok(sale),
        _ => Err(damaged("body", "a row of `sale` does not point to a sale")),
    }
}

pub(crate) fn sales<'a>(from: &dyn Data, orders: impl IntoIterator<Item = &'a OrderId>) -> sql::Result<Vec<KnownSale>> {
    let read_sale = |row: &Row<'_>| {
        let at = SaleRef { actor: parsed(row, "actor")?, seq: row.get("seq")? };
        Ok(KnownSale { at, sale: sale(row)?, live: row.get("live")? })
    };
    let orders: Vec<String> = orders.into_iter().map(ToString::to_string).collect();
    of_each(from, SALES, &orders, read_sale)
}

/// The fulfilment steps of these orders.
pub(crate) fn advances<'a>(
    from: &dyn Data,
    orders: impl IntoIterator<Item = &'a OrderId>,
) -> sql::Result<Vec<(OrderId, FulfilmentStep)>> {
    let read_advance = |row: &Row<'_>| {
        let at = SaleRef { actor: parsed(row, "actor")?, seq: row.get("seq")? };
        let op: Op = read_json(row, "body")?;
        op.step(at).ok_or_else(|| damaged("body", "a row of `advance` does not point to a step"))
    };
    let orders: Vec<String> = orders.into_iter().map(ToString::to_string).collect();
    of_each(from, ADVANCES, &orders, read_advance)
}

/// A shelf with the sales and steps of these orders, to read from.
pub(crate) fn shelf_of_orders(from: &dyn Data, orders: &[OrderId]) -> sql::Result<Shelf> {
    let no_actor = ActorId::from_bits(0);
    let mut shelf = Shelf::new(no_actor, Numbers::new('A', 0, false));
    sales(from, orders)?.into_iter().for_each(|sale| shelf.load_sale(sale));
    advances(from, orders)?.into_iter().for_each(|(order, step)| shelf.load_advance(order, step));
    Ok(shelf)
}

/// The positions of the sales and fulfilment steps of `actor` after entry `after`.
pub(crate) fn sales_of(from: &dyn Data, actor: ActorId, after: u64, limit: u32) -> sql::Result<Vec<ListedSale>> {
    let row = |row: &Row<'_>| Ok(ListedSale { seq: row.get("seq")?, order: parsed(row, "order_id")? });
    all(from, SALES_OF, (actor.to_string(), signed(after), limit), row)
}

/// The replica of each actor.
pub(crate) fn incarnations(from: &dyn Data) -> sql::Result<BTreeMap<ActorId, String>> {
    let incarnations = all(from, INCARNATIONS, (), |row| Ok((parsed(row, "actor")?, row.get("replica")?)))?;
    Ok(incarnations.into_iter().collect())
}

/// The highest known order number, and whether `me`, whose replica has this letter, has drawn one yet.
pub(crate) fn numbers(from: &dyn Data, me: ActorId, letter: char) -> sql::Result<(u64, bool)> {
    let highest = first(from, HIGHEST, (), |row| row.get("highest"))?.unwrap_or(0);
    if from.is_shared() {
        // With shared tables, losing a replica loses no order number.
        return Ok((highest, true));
    }
    let parameters = (me.to_string(), Numbers::LANES, Numbers::lane(letter));
    let drawn = only(from, HAS_DRAWN, parameters, |row| row.get("drawn"))?;
    Ok((highest, drawn))
}

/// The adjustments with these references.
pub(crate) fn references<'a>(
    from: &dyn Data,
    names: impl IntoIterator<Item = &'a String>,
) -> sql::Result<Vec<(String, Reference)>> {
    let names: Vec<&String> = names.into_iter().collect();
    of_each(from, REFERENCE, &names, |row| {
        Ok((row.get("name")?, Reference { item: ItemId(row.get("item")?), delta: row.get("delta")? }))
    })
}

/// Saves these changes. The same transaction writes the entries that the rows refer to.
pub(crate) fn write_ledger(to: &dyn Data, changes: &LedgerChanges<'_>) -> sql::Result<()> {
    let LedgerChanges { shelf, opened, highest_before } = changes;
    let sale = |sale: &KnownSale| (sale.at.actor.to_string(), sale.at.seq, sale.sale.order.to_string());
    each(to, ADD_SALE, shelf.new_sales().map(sale))?;
    let advances = shelf.new_advances().iter();
    each(to, ADD_ADVANCE, advances.map(|(order, at)| (at.actor.to_string(), at.seq, order.to_string())))?;
    each(to, VOID_SALE, shelf.new_voids().iter().map(|at| (at.actor.to_string(), at.seq)))?;
    each(to, ADD_REFERENCE, shelf.new_references().map(|(name, done)| (name, done.item.0, done.delta)))?;
    each(to, ADD_INCARNATION, opened.iter().map(|(actor, replica)| (actor.to_string(), replica)))?;
    super::changes::write(to, shelf.new_changes())?;
    let highest = shelf.highest_number();
    each(to, SET_HIGHEST, (highest > *highest_before).then_some([highest]))
}
