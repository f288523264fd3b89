//! Reads the orders that have changed after a cursor, from the journals.

use super::pages::LoadedOrders;
use domain::OrderId;
use journal::{Head, Heads};
use order_rules::Op;
use order_rules::listing::Page;
use order_rules::listing::cursor::ChangeCursor;
use order_rules::listing::messages::ChangesQuery;
use replica::{bodies_after, hash_at};
use sql::Data;

/// Entries per query.
const PART: u32 = 200;

#[derive(Debug)]
pub(crate) struct LoadedChanges {
    pub(crate) orders: LoadedOrders,
    pub(crate) cursor: ChangeCursor,
    pub(crate) has_more: bool,
}

/// The orders of the entries after the cursor and up to `heads`, which have to be committed.
pub(crate) fn changes(from: &dyn Data, query: &ChangesQuery, heads: &Heads) -> sql::Result<LoadedChanges> {
    let limit = query.limit.clamp(1, Page::MAX_SIZE) as usize;
    let mut ids: Vec<OrderId> = Vec::new();
    let mut cursor = ChangeCursor::default();
    let mut has_more = false;
    for (actor, head) in heads {
        let hash = hash_at(from, *actor, query.cursor.seq(*actor))?;
        let mut seq = query.cursor.resume_after(*actor, *head, hash, from.is_shared());
        while seq < head.seq && !has_more {
            let bodies = bodies_after(from, *actor, seq, head.seq, PART)?;
            if bodies.is_empty() {
                return Err(sql::damaged("seq", "a journal ends before its head"));
            }
            for (at, body) in bodies {
                let op: Op = body.read().map_err(|error| sql::damaged("body", error))?;
                let order = op.order().filter(|id| !ids.contains(id));
                has_more = order.is_some() && ids.len() == limit;
                if has_more {
                    break;
                }
                ids.extend(order);
                seq = at;
            }
        }
        if let Some(hash) = hash_at(from, *actor, seq)? {
            cursor.advance(*actor, Head { seq, hash });
        }
    }
    Ok(LoadedChanges { orders: LoadedOrders::from_ids(from, &ids)?, cursor, has_more })
}
