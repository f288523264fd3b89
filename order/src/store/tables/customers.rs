//! The data of customers: encrypted by the frontends, named by orders, and erased on request.

use super::listing::Entries;
use config::Token;
use domain::customer::{CustomerId, SealedCustomer};
use domain::event::EventKind;
use domain::order::Order;
use order_rules::{Batch, CustomerKey};
use sql::{Data, all, each, first, of_each, parsed};
use std::collections::BTreeMap;

/// How long data without an order is kept: its purchase may have failed, or still be on its way here.
const KEPT_WITHOUT_ORDER_MS: i64 = domain::DAY_MS.cast_signed();
/// Customers with which a secret is tried.
const SAMPLE_SIZE: u32 = 256;
/// Customers in one page of a backup.
const EXPORT_PAGE_SIZE: u32 = 1000;

// Every change of an order names its customers again. Writing an unchanged row would write pages of its indexes.
const NAME: &str = "insert into customer (id, order_id, for_invoice, is_searched, is_erased, kept_ms)
    values (?1, ?2, ?3, ?4, false, 0) on conflict (id) do update set
        order_id = excluded.order_id, for_invoice = excluded.for_invoice, is_searched = excluded.is_searched
    where customer.order_id is null or customer.order_id <> excluded.order_id
        or customer.for_invoice <> excluded.for_invoice or customer.is_searched <> excluded.is_searched";
const KEEP: &str = "insert into customer (id, sealed, is_erased, kept_ms) values (?1, ?2, false, ?3)
    on conflict (id) do update set sealed = excluded.sealed where customer.sealed is null and customer.is_erased = false";
const ERASE: &str = "update customer set sealed = null, is_erased = true where order_id = ?1 and for_invoice = ?2";
const FORGET: &str = "delete from customer where order_id is null and kept_ms < ?1";
const READ: &str = "select id, sealed from customer where id = ?1 and sealed is not null";
const MISSING: &str =
    "select id from customer where sealed is null and is_erased = false and id > ?1 order by id limit ?2";
const OF_ORDER: &str = "select id from customer where order_id = ?1 and for_invoice = false and is_erased = ?2";
const PAGE: &str = "select id, sealed from customer where sealed is not null and id > ?1 order by id limit ?2";

/// Every statement. A test prepares them against the tables.
#[cfg(test)]
pub(super) const STATEMENTS: &[&str] = &[NAME, KEEP, ERASE, FORGET, READ, MISSING, OF_ORDER, PAGE];

/// Saves the changes of a batch.
pub(super) fn save(to: &dyn Data, batch: &Batch, entries: &Entries, now_ms: i64) -> sql::Result<()> {
    let (ledger, kept) = (batch.ledger(), batch.customers());
    let orders = || ledger.changed_orders().map(|stored| &stored.order);
    let of_invoices = orders().flat_map(|order| order.invoice_addresses().map(|id| (id, (order.id, true))));
    let of_edits = orders().flat_map(|order| order.customer_edits().map(|edit| (edit.customer, (order.id, false))));
    let of_notes = orders().flat_map(|order| order.notes().into_iter().map(|(id, _)| (id, (order.id, false))));
    // PostgreSQL changes a row only once in a statement, and credit notes repeat the address of their invoice.
    let named: BTreeMap<_, _> = ledger
        .named
        .iter()
        .map(|(id, order)| (*id, (*order, false)))
        .chain(of_edits)
        .chain(of_notes)
        .chain(of_invoices)
        .collect();
    let rows = named.into_iter().map(|(id, (order, for_invoice))| {
        let is_searched = entries.get(&order).is_some_and(|entry| entry.customer == Some(id));
        (id.to_string(), order.to_string(), for_invoice, is_searched)
    });
    each(to, NAME, rows)?;
    each(to, KEEP, kept.iter().map(|customer| (customer.id.to_string(), &*customer.sealed, now_ms)))?;
    // With every change of the order: another sale of it may have named more data since the erasure.
    for (erased, for_invoice) in [(EventKind::Erased, false), (EventKind::InvoiceAddressErased, true)] {
        each(
            to,
            ERASE,
            orders().filter(|order| order.has_event(&erased)).map(|order| (order.id.to_string(), for_invoice)),
        )?;
    }
    each(to, FORGET, batch.forgets().then_some([now_ms - KEPT_WITHOUT_ORDER_MS]))
}

/// The data with this id, if they are here.
pub(crate) fn sealed(from: &dyn Data, id: CustomerId) -> sql::Result<Option<Vec<u8>>> {
    first(from, READ, [id.to_string()], |row| row.get("sealed"))
}

/// The data with these ids, as far as they are here.
pub(crate) fn sealed_by_id(
    from: &dyn Data,
    ids: impl Iterator<Item = CustomerId>,
) -> sql::Result<BTreeMap<CustomerId, Vec<u8>>> {
    let ids: Vec<String> = ids.map(|id| id.to_string()).collect();
    Ok(of_each(from, READ, &ids, |row| Ok((parsed(row, "id")?, row.get("sealed")?)))?.into_iter().collect())
}

/// At most `limit` ids after `after` whose data orders name, but which are not here.
pub(crate) fn missing(from: &dyn Data, after: Option<CustomerId>, limit: u32) -> sql::Result<Vec<CustomerId>> {
    let after = after.map_or_default(|id| id.to_string());
    all(from, MISSING, (after, limit), |row| parsed(row, "id"))
}

/// The data that an order names, but that would not be erased with it, or have not been.
pub(super) fn detached(from: &dyn Data, order: &Order) -> sql::Result<Vec<CustomerId>> {
    if order.terms.is_none() {
        return Ok(Vec::new());
    }
    let parameters = (order.id.to_string(), order.has_event(&EventKind::Erased));
    let attached: Vec<CustomerId> = all(from, OF_ORDER, parameters, |row| parsed(row, "id"))?;
    let notes = order.notes().into_iter().map(|(id, _)| id);
    Ok(order.customer_ids().chain(notes).filter(|id| !attached.contains(id)).collect())
}

/// Whether there are customers, and this secret decrypts none in a sample of them.
pub(super) fn contradict_secret(from: &dyn Data, secret: &Token) -> sql::Result<bool> {
    if !replica::has_table(from, "customer")? {
        return Ok(false);
    }
    let key = CustomerKey::new(secret.expose());
    let sample = page(from, None, SAMPLE_SIZE)?;
    Ok(!sample.is_empty() && sample.iter().all(|customer| key.open(customer.id, &customer.sealed).is_none()))
}

/// The next customers after the id `after`, for a backup.
pub(super) fn export(from: &dyn Data, after: &str) -> sql::Result<Vec<backup::Row>> {
    all(from, PAGE, (after, EXPORT_PAGE_SIZE), backup_row)
}

/// The customers with these ids, for the off-site copy.
pub(super) fn export_by_id(from: &dyn Data, ids: &[&str]) -> sql::Result<Vec<backup::Row>> {
    of_each(from, READ, ids, backup_row)
}

fn backup_row(row: &sql::Row<'_>) -> sql::Result<backup::Row> {
    Ok(backup::Row::from_bytes(row.get("id")?, &row.get::<Vec<u8>>("sealed")?))
}

/// At most `limit` customers after the id `after`, with their data.
pub(crate) fn page(from: &dyn Data, after: Option<CustomerId>, limit: u32) -> sql::Result<Vec<SealedCustomer>> {
    let after = after.map_or_default(|id| id.to_string());
    all(from, PAGE, (after, limit), |row| Ok(SealedCustomer { id: parsed(row, "id")?, sealed: row.get("sealed")? }))
}
