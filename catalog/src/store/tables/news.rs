//! The books that journal entries changed, for the search index.
//!
//! The journals are the queue of the index: they are on disk, and a position in them is all that the index stores. Entries may
//! be read twice without harm.

use super::found_by::{self, SharedIsbns};
use super::{books, ledger};
use domain::{Fulfilment, ItemId, ItemState, OrderId};
use journal::{ActorId, Head, Heads};
use sql::Data;
use std::collections::BTreeSet;
use stock::Op;

/// Maximum entries of one query.
const MAX_ENTRIES: u32 = 2_000;

/// The books that some entries changed.
#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct BookChanges {
    /// Books with changed fields.
    pub(crate) described: BTreeSet<ItemId>,
    /// Books whose number of units changed.
    pub(crate) counted: BTreeSet<ItemId>,
    /// The current states of all these books, and of the other offers of their present and former ISBNs.
    pub(crate) states: Vec<ItemState>,
    pub(crate) shared: SharedIsbns,
    /// The sold-out books that have a description and were once in stock.
    pub(crate) sold_out: BTreeSet<ItemId>,
    /// The position after these entries.
    pub(crate) read: Heads,
    pub(crate) entries: u64,
    /// Whether more entries follow.
    pub(crate) more: bool,
}

/// Whether these journals, which end at `held`, contain the entries up to `position`.
pub(crate) fn contains(from: &dyn Data, position: &Heads, held: &Heads) -> sql::Result<bool> {
    for (actor, then) in position {
        let reaches = held.get(actor).is_some_and(|now| now.seq >= then.seq);
        if !reaches || replica::hash_at(from, *actor, then.seq)? != Some(then.hash) {
            return Ok(false);
        }
    }
    Ok(true)
}

/// The books that the next entries after `position` and up to `held` changed.
pub(crate) fn changed_since(from: &dyn Data, position: &Heads, held: &Heads) -> sql::Result<BookChanges> {
    let mut changed = BookChanges { read: position.clone(), ..BookChanges::default() };
    let mut taken_back = BTreeSet::new();
    let mut former_isbns = Vec::new();
    for (actor, head) in held {
        let after = position.get(actor).map_or(0, |then| then.seq);
        if head.seq <= after {
            continue;
        }
        let room = u64::from(MAX_ENTRIES).saturating_sub(changed.entries);
        if room == 0 {
            changed.more = true;
            break;
        }
        let bodies = replica::bodies_after(from, *actor, after, head.seq, u32::try_from(room).unwrap_or(MAX_ENTRIES))?;
        changed.entries += bodies.len() as u64;
        let Some(last) = bodies.last().map(|(seq, _)| *seq) else { continue };
        changed.more |= last < head.seq;
        for (_, body) in bodies {
            // The writer and every reader refuse an entry that can't be parsed.
            let Ok(op) = body.read::<Op>() else { continue };
            changed.take(&op, &mut taken_back);
            former_isbns.extend(op.provenance().and_then(|before| before.fields.as_ref()?.isbn));
        }
        changed.read.insert(*actor, head_at(from, *actor, last, *head)?);
    }
    if !taken_back.is_empty() {
        let orders: Vec<OrderId> = taken_back.into_iter().collect();
        let sales = ledger::sales(from, &orders)?;
        changed.counted.extend(sales.iter().flat_map(|stored| stored.sale.lines.iter().map(|line| line.item)));
    }
    changed.described.extend(found_by::by_isbn(from, &former_isbns)?.into_values().flatten());
    let ids: Vec<ItemId> = changed.described.union(&changed.counted).copied().collect();
    let states = books::states(from, &ids)?;
    changed.states = states.into_values().filter_map(|state| serde_json::from_str(&state).ok()).collect();
    let isbns: Vec<_> = changed.states.iter().filter_map(|book| book.isbn.value).collect();
    changed.shared = found_by::shared_isbns(from, &isbns)?;
    changed
        .states
        .extend(changed.shared.values().flatten().filter(|book| ids.binary_search(&book.id).is_err()).cloned());
    changed.sold_out = books::ever_stocked(from, &described_without_copies(&changed.states))?;
    Ok(changed)
}

/// The books whose states don't show whether they are the shop's own, although it matters for the index.
pub(crate) fn described_without_copies(books: &[ItemState]) -> Vec<ItemId> {
    books.iter().filter(|book| book.count() == 0 && !book.description.value.is_empty()).map(|book| book.id).collect()
}

fn head_at(from: &dyn Data, actor: ActorId, seq: u64, head: Head) -> sql::Result<Head> {
    if seq == head.seq {
        return Ok(head);
    }
    let hash = replica::hash_at(from, actor, seq)?;
    Ok(hash.map_or_else(|| Head::genesis(actor), |hash| Head { seq, hash }))
}

impl BookChanges {
    fn take(&mut self, op: &Op, taken_back: &mut BTreeSet<OrderId>) {
        match op {
            Op::Set { item, .. } => drop(self.described.insert(*item)),
            Op::Mint { item, .. } | Op::Burn { item, .. } | Op::CancelLine { item, .. } => {
                self.counted.insert(*item);
            }
            Op::Fill { fill, .. } => drop(self.counted.insert(fill.item)),
            Op::Sell(sale) => self.counted.extend(sale.lines.iter().map(|line| line.item)),
            Op::Void { order } | Op::Advance { order, to: Fulfilment::Cancelled, .. } => {
                taken_back.insert(*order);
            }
            // The number of units for sale stays the same.
            Op::Open { .. }
            | Op::Advance { .. }
            | Op::Release { .. }
            | Op::Shortage { .. }
            | Op::Give { .. }
            | Op::Retire { .. }
            | Op::Inherit { .. }
            | Op::HandOver(_)
            | Op::After { .. }
            | Op::Skip { .. }
            | Op::Check(_)
            | Op::Balance(_)
            | Op::Note { .. } => (),
        }
    }
}
