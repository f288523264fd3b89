//! Checks the invariants after every step, from everything that was written and every answer to a customer.

use domain::Fulfilment;
use domain::order::Order;
use domain::sale::SoldLine;
use domain::{ItemId, OrderId};
use journal::{ActorId, Entry, Hash, Held};
use std::collections::{BTreeMap, BTreeSet};
use stock::Op;

/// The union of all catalog journals, including those on lost disks.
#[derive(Default)]
pub(super) struct Auditor {
    written: BTreeMap<ActorId, Vec<(Hash, Op)>>,
    /// The written entries that no longer count, because no disk has them.
    lost: BTreeSet<(ActorId, usize)>,
    /// Units stocked minus units removed, by book.
    stocked: BTreeMap<ItemId, i128>,
    /// Units in live sales, by book. An order that two separated catalogs sold counts twice.
    sold: BTreeMap<ItemId, i128>,
    /// Live sales, by order.
    live: BTreeMap<OrderId, BTreeMap<ActorId, Vec<SoldLine>>>,
    seen: BTreeMap<ActorId, u64>,
    adopting: BTreeMap<OrderId, Vec<ActorId>>,
    /// The last adoption of each sale that is in no journal: its actor and entry.
    adopted: BTreeMap<(ActorId, OrderId), (ActorId, u64)>,
    confirmed: BTreeMap<OrderId, Order>,
    /// The confirmed orders that wait for no book.
    promised: BTreeSet<OrderId>,
    confirmed_units: BTreeMap<ItemId, i128>,
    /// Orders whose customers were told that nothing was bought.
    refused: BTreeSet<OrderId>,
    /// Orders with a duplicated request. Real connections do not duplicate requests, and the copy may arrive after the
    /// answer.
    repeated: BTreeSet<OrderId>,
    /// The failed checks, in the order in which they were found.
    pub(super) breaches: Vec<String>,
}

impl Auditor {
    /// Records that another process has seen the journal of `actor` up to entry `seq`.
    pub(super) fn seen(&mut self, actor: ActorId, seq: u64) {
        let seen = self.seen.entry(actor).or_default();
        *seen = seq.max(*seen);
    }

    /// Returns the last entry of `actor` that another process has seen.
    pub(super) fn seen_of(&self, actor: ActorId) -> u64 {
        self.seen.get(&actor).copied().unwrap_or(0)
    }

    /// Records a catalog's own journal after a commit. Restored data may replace only entries that no other process has
    /// seen.
    pub(super) fn wrote(&mut self, journal: &[Entry]) {
        let Some(first) = journal.first() else { return };
        let actor = first.actor;
        let seen = self.seen_of(actor);
        let written_count = self.written.get(&actor).map_or(0, Vec::len);
        for entry in journal {
            let index = usize::try_from(entry.head.seq - 1).unwrap_or(usize::MAX);
            let before = self.written.get(&actor).and_then(|written| written.get(index)).map(|(hash, _)| *hash);
            match before {
                Some(hash) if hash == entry.head.hash => (),
                Some(_) if entry.head.seq <= seen => {
                    self.breach(format!("entry {} of {actor:?} was written twice", entry.head.seq));
                }
                _ if index < written_count => {
                    self.remove_lost_entries(actor, index);
                    self.add_entry(actor, entry);
                }
                _ => self.add_entry(actor, entry),
            }
        }
        self.check_units();
    }

    fn add_entry(&mut self, actor: ActorId, entry: &Entry) {
        let Ok(op) = entry.body.read::<Op>() else {
            return self.breach(format!("entry {} of {actor:?} can't be read", entry.head.seq));
        };
        self.written.entry(actor).or_default().push((entry.head.hash, op.clone()));
        self.fold(actor, &op, 1);
    }

    /// Removes entries that were lost with a disk before any other process saw them.
    fn remove_lost_entries(&mut self, actor: ActorId, index: usize) {
        let gone = self.written.entry(actor).or_default().split_off(index);
        for (offset, (_, op)) in gone.iter().enumerate().rev() {
            if !self.lost.remove(&(actor, index + offset)) {
                self.fold(actor, op, -1);
            }
        }
    }

    fn fold(&mut self, actor: ActorId, op: &Op, sign: i128) {
        match op {
            Op::Mint { item, n, .. } => *self.stocked.entry(*item).or_default() += sign * i128::from(*n),
            Op::Burn { item, n, .. } => *self.stocked.entry(*item).or_default() -= sign * i128::from(*n),
            Op::Sell(sale) if sign > 0 => self.sell(actor, sale.order, sale.stocked_lines().copied().collect()),
            Op::Sell(sale) => self.take_back(actor, sale.order),
            Op::Void { order } | Op::Advance { order, to: Fulfilment::Cancelled, .. } if sign > 0 => {
                self.take_back(actor, *order);
            }
            // Sales and write-offs after the end no longer count, but deliveries do. Sales that are named in orders are adopted.
            Op::Retire { actor: retired, end, .. } if sign > 0 => {
                self.discount(*retired, end.seq, |op| matches!(op, Op::Burn { .. } | Op::Sell { .. }));
            }
            Op::Advance { to, .. } if *to != Fulfilment::Cancelled => (),
            Op::Void { .. } | Op::Advance { .. } | Op::CancelLine { .. } => {
                self.breach("an entry that changes others is gone".into());
            }
            // If a retirement is lost, the entries after its end stay lost too.
            Op::Retire { .. }
            | Op::Open { .. }
            | Op::Give { .. }
            | Op::Fill { .. }
            | Op::Release { .. }
            | Op::Shortage { .. }
            | Op::Inherit { .. }
            | Op::Set { .. }
            | Op::HandOver(_)
            | Op::After { .. }
            | Op::Skip { .. }
            | Op::Check(_)
            | Op::Balance(_)
            | Op::Note { .. } => (),
        }
    }

    fn sell(&mut self, actor: ActorId, order: OrderId, lines: Vec<SoldLine>) {
        let entry = self.written.get(&actor).map_or(0, |written| written.len() as u64);
        for from in self.adopting.remove(&order).unwrap_or_default() {
            self.take_back(from, order);
            self.adopted.insert((from, order), (actor, entry));
        }
        for line in &lines {
            *self.sold.entry(line.item).or_default() += i128::from(line.quantity.units());
        }
        self.live.entry(order).or_default().insert(actor, lines);
    }

    fn take_back(&mut self, actor: ActorId, order: OrderId) {
        let lines = self.live.get_mut(&order).and_then(|sales| sales.remove(&actor)).unwrap_or_default();
        for line in lines {
            *self.sold.entry(line.item).or_default() -= i128::from(line.quantity.units());
        }
    }

    /// Stops counting some of the entries that an actor wrote after `end`, and that were lost with its disk.
    fn discount(&mut self, actor: ActorId, end: u64, is_selected: fn(&Op) -> bool) {
        let written = self.written.get(&actor).cloned().unwrap_or_default();
        for (index, (_, op)) in written.iter().enumerate().skip(usize::try_from(end).unwrap_or(usize::MAX)).rev() {
            if is_selected(op) && self.lost.insert((actor, index)) {
                self.fold(actor, op, -1);
            }
        }
    }

    /// Stops counting the write-offs that none of the catalogs' `disks` holds. Their units can return when any actor is retired, because
    /// the transfer to the actor that wrote them off may be lost too.
    pub(super) fn forget_lost_write_offs(&mut self, disks: &[Held]) {
        for actor in self.written.keys().copied().collect::<Vec<_>>() {
            let end = disks.iter().map(|held| held.head(actor).seq).max().unwrap_or(0);
            self.discount(actor, end, |op| matches!(op, Op::Burn { .. }));
        }
    }

    /// Records that a replica is about to adopt a sale of `from` that is in no journal. `held` are the journals that it has
    /// read. An earlier adoption that they lack was lost with its disk.
    pub(super) fn adopting(&mut self, from: ActorId, order: OrderId, held: &Held) {
        let before = self.adopted.get(&(from, order)).filter(|(by, entry)| *entry > held.head(*by).seq);
        self.adopting.entry(order).or_default().extend([from].into_iter().chain(before.map(|(by, _)| *by)));
    }

    /// Records an order that was confirmed to its customer.
    pub(super) fn record_confirmed(&mut self, order: &Order) {
        if let Some(before) = self.confirmed.get(&order.id) {
            if before.lines != order.lines || before.buyer != order.buyer {
                self.breach(format!("order {} was confirmed with two different contents", order.id));
            }
            return;
        }
        self.confirmed.insert(order.id, order.clone());
        self.record_promise(order);
    }

    /// Counts the units of an order once, as soon as it waits for no book.
    pub(super) fn record_promise(&mut self, order: &Order) {
        if order.lacks_release() || !self.promised.insert(order.id) {
            return;
        }
        for line in &order.lines {
            *self.confirmed_units.entry(line.item).or_default() += i128::from(line.quantity.units());
        }
        self.check_units();
    }

    /// Records that a customer was told that nothing was bought, while all their requests had been answered.
    pub(super) fn refused(&mut self, order: OrderId) {
        self.refused.insert(order);
    }

    /// Records that a request for this order was duplicated.
    pub(super) fn repeated(&mut self, order: OrderId) {
        self.repeated.insert(order);
    }

    /// Returns whether the customer was told that this order does not exist.
    pub(super) fn was_refused(&self, order: &OrderId) -> bool {
        self.refused.contains(order) && !self.repeated.contains(order)
    }

    /// Returns all confirmed orders.
    pub(super) fn orders(&self) -> &BTreeMap<OrderId, Order> {
        &self.confirmed
    }

    /// Returns the units of a book that are left in the shop, by the union of the journals.
    pub(super) fn left(&self, item: ItemId) -> i128 {
        self.stocked.get(&item).copied().unwrap_or(0) - self.sold.get(&item).copied().unwrap_or(0)
    }

    /// Returns the books that ever had units.
    pub(super) fn items(&self) -> Vec<ItemId> {
        self.stocked.keys().copied().collect()
    }

    fn check_units(&mut self) {
        for item in self.items() {
            let stocked = self.stocked.get(&item).copied().unwrap_or(0);
            let confirmed = self.confirmed_units.get(&item).copied().unwrap_or(0);
            if confirmed > stocked {
                self.breach(format!("item {item}: {confirmed} units in confirmed orders, {stocked} stocked"));
            }
            if self.left(item) < 0 {
                self.breach(format!(
                    "item {item}: {} more sold than stocked, in all journals together",
                    -self.left(item)
                ));
            }
        }
    }

    /// Records a failed check.
    pub(super) fn breach(&mut self, what: String) {
        if !self.breaches.contains(&what) {
            self.breaches.push(what);
        }
    }
}
