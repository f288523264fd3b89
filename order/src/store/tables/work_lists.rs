//! Reads and counts the orders that wait for staff, the oldest first.

use super::read_order;
use order_rules::work_list::{WorkList, WorkPart, WorkQuery};
use sql::{Data, all, only, signed};

// Orders that wait for their payment in advance have a list of their own: staff can't pack them.
const IN_STATE: &str = "select body, placed, sales from orders
    where fulfilment = ?1 and (created_ms, number) > (?2, ?3)
    and not exists (select 1 from task where order_id = id and queue = 'advance-payment')
    order by created_ms, number limit ?4";
const COUNT_IN_STATE: &str = "select count(*) as orders from orders
    where fulfilment = ?1 and (created_ms, number) > (?2, ?3)
    and not exists (select 1 from task where order_id = id and queue = 'advance-payment')";
const TO_DO: &str = "select orders.body as body, placed, sales from task join orders on id = order_id
    where queue = ?1 and (due_ms, number) > (?2, ?3) order by due_ms, number limit ?4";
const COUNT_TO_DO: &str = "select count(*) as orders from task join orders on id = order_id
    where queue = ?1 and (due_ms, number) > (?2, ?3)";

/// Every statement. A test prepares them against the tables.
#[cfg(test)]
pub(super) const STATEMENTS: &[&str] = &[IN_STATE, COUNT_IN_STATE, TO_DO, COUNT_TO_DO];

/// A part of a list, and the number of orders after it.
pub(crate) fn part(from: &dyn Data, WorkQuery { list, after, limit }: WorkQuery) -> sql::Result<WorkPart> {
    let (select, count, name) = match list {
        WorkList::State(state) => (IN_STATE, COUNT_IN_STATE, state.as_str()),
        WorkList::ToDo(to_do) => (TO_DO, COUNT_TO_DO, to_do.queue()),
    };
    let (since_ms, number) = after.map_or((-1, 0), |after| (signed(after.since_ms), signed(after.number.0)));
    let orders = all(from, select, (name, since_ms, number, limit), |row| Ok(read_order(row)?.order))?;
    let total: u64 = only(from, count, (name, since_ms, number), |row| row.get("orders"))?;
    Ok(WorkPart { more: total.saturating_sub(orders.len() as u64), orders })
}
