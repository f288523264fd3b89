//! Stock: no title sells more units than the shop received, and the units sold and left add up to those received.
//!
//! One exception: if a catalog lost data that no other replica had read, sales may exist only in the orders, and deliveries
//! nowhere. The units are counted. This is allowed only for actors whose data was lost. A retirement may add the units that such
//! sales need, up to the lost deliveries of the title. `cancellations` checks the orders whose copies can return.

mod cancellations;

use super::{Case, Verdict};
use crate::closing::CatalogView;
use crate::fault::Replica;
use crate::ledger::{Answer, Ask};
use crate::wares::is_judged_apart;
use domain::Fulfilment;
use domain::sale::SoldLine;
use journal::ActorId;
use std::collections::{BTreeMap, BTreeSet};
use stock::{LOST_DELIVERY_PREFIX, Op};
use uuid::Uuid;

const OVER: &str = "no title sold more units than the shop received";
const ADDS_UP: &str = "units sold and units left add up to the units received";
const SELLABLE: &str = "all units can be sold after the operator has retired the lost identities";

/// The state that results from the journals of one catalog.
#[derive(Default)]
struct Folded<'a> {
    /// Sales that were not taken back, with the title and the remaining units of each line.
    live: BTreeMap<(ActorId, Uuid), Vec<(u32, u64)>>,
    /// Deliveries by reference: title, units, and number of entries.
    minted: BTreeMap<&'a str, (u32, u64, u32)>,
    /// Units of each actor by title, which only that actor may sell.
    rights: BTreeMap<(ActorId, u32), i64>,
    given: BTreeMap<(ActorId, ActorId, u32), i64>,
    opened: BTreeMap<ActorId, &'a str>,
}

impl<'a> Folded<'a> {
    fn from_view(view: &'a CatalogView) -> Self {
        let mut folded = Self::default();
        for entry in &view.journal {
            folded.add(entry.actor, &entry.body);
        }
        folded
    }

    fn add(&mut self, actor: ActorId, op: &'a Op) {
        match op {
            Op::Open { replica } => {
                self.opened.insert(actor, replica);
            }
            Op::Mint { item, n, reference, .. } => {
                self.minted.entry(reference).or_insert((item.0, *n, 0)).2 += 1;
                *self.rights.entry((actor, item.0)).or_default() += signed(*n);
            }
            Op::Burn { item, n, .. } => *self.rights.entry((actor, item.0)).or_default() -= signed(*n),
            Op::Give { item, to, cum } => self.give(actor, *to, item.0, *cum),
            Op::Inherit { item, from, cum } => self.give(*from, actor, item.0, *cum),
            Op::Sell(sale) => {
                let held = |line: &SoldLine| if sale.awaits(line.item) { 0 } else { line.quantity.into() };
                let lines = sale.lines.iter().map(|line| (line.item.0, held(line)));
                self.live.insert((actor, sale.order.0), lines.collect());
                for line in sale.stocked_lines() {
                    *self.rights.entry((actor, line.item.0)).or_default() -= signed(line.quantity.into());
                }
            }
            Op::Void { order } | Op::Advance { order, to: Fulfilment::Cancelled, .. } => {
                for (item, units) in self.live.remove(&(actor, order.0)).unwrap_or_default() {
                    *self.rights.entry((actor, item)).or_default() += signed(units);
                }
            }
            Op::CancelLine { order, item, remaining, .. } => {
                let mut lines = self.live.get_mut(&(actor, order.0)).into_iter().flatten();
                if let Some((_, units)) = lines.find(|(title, _)| *title == item.0) {
                    let cancelled = units.saturating_sub((*remaining).into());
                    *units -= cancelled;
                    *self.rights.entry((actor, item.0)).or_default() += signed(cancelled);
                }
            }
            Op::Fill { order, fill, .. } => {
                *self.rights.entry((actor, fill.item.0)).or_default() -= i64::from(fill.units);
                let mut lines = self.live.get_mut(&(actor, order.0)).into_iter().flatten();
                if let Some((_, units)) = lines.find(|(title, _)| *title == fill.item.0) {
                    *units += u64::from(fill.units);
                }
            }
            Op::Release { .. }
            | Op::Shortage { .. }
            | Op::Advance { .. }
            | Op::Set { .. }
            | Op::Retire { .. }
            | Op::HandOver(_)
            | Op::After { .. }
            | Op::Skip { .. }
            | Op::Check(_)
            | Op::Balance(_)
            | Op::Note { .. } => {}
        }
    }

    fn give(&mut self, from: ActorId, to: ActorId, item: u32, cum: u64) {
        let given = self.given.entry((from, to, item)).or_default();
        let more = (signed(cum) - *given).max(0);
        *given += more;
        *self.rights.entry((from, item)).or_default() -= more;
        *self.rights.entry((to, item)).or_default() += more;
    }

    /// Returns the number of valid sales of each order. A sale does not count if a retirement returned its units because
    /// another catalog had sold the same order.
    fn sold(&self) -> BTreeMap<Uuid, u32> {
        let given_back: BTreeSet<_> = self.minted.keys().filter_map(|reference| sold_twice(reference)).collect();
        let mut sold = BTreeMap::new();
        for (_, order) in self.live.keys().filter(|sale| !given_back.contains(sale)) {
            *sold.entry(*order).or_default() += 1;
        }
        sold
    }

    /// Returns the units of each title that retirements added for the sales that they adopted.
    fn added_for_lost_deliveries(&self) -> BTreeMap<u32, u64> {
        let mut added = BTreeMap::new();
        for (_, (item, units, times)) in self.minted.iter().filter(|(name, _)| name.starts_with(LOST_DELIVERY_PREFIX)) {
            *added.entry(*item).or_default() += units * u64::from(*times);
        }
        added
    }
}

/// A delivery, as the operator requested it.
struct Delivery {
    item: u32,
    units: u64,
    done: bool,
}

pub(super) fn judge(case: &Case, verdict: &mut Verdict) {
    let deliveries = deliveries(case);
    let folded: Vec<Folded<'_>> = case.closing.catalogs.iter().map(Folded::from_view).collect();
    check_oversold(case, verdict, &deliveries);
    let lost = lost_actors(case, &folded);
    let mut books = StockAudit::default();
    for (view, folded) in case.closing.catalogs.iter().zip(&folded) {
        books.check_catalog(case, view, folded, &deliveries, &lost);
    }
    let looked = format!("{} titles at {} catalogs", case.closing.stock.len(), folded.len());
    verdict.check(ADDS_UP, &books.breaches, looked);
    verdict
        .count("sold units that a catalog shows as left, because their sale was lost with its data", books.sold_unseen);
    verdict.count(
        "delivered units that a catalog lacks, because their delivery was lost with its data",
        books.delivered_unseen,
    );
    verdict.count(
        "cancelled units that a catalog lacks, because their cancellation was lost or their order was sold twice",
        books.cancelled_unseen,
    );
    check_stranded(case, verdict, &folded, &lost);
}

/// Checks that units of lost actors can be sold after the operator has retired these. Before, they can't.
fn check_stranded(case: &Case, verdict: &mut Verdict, folded: &[Folded<'_>], lost: &BTreeSet<ActorId>) {
    let held = |folded: &Folded<'_>| -> i64 {
        let stranded = folded.rights.iter().filter(|((actor, _), _)| lost.contains(actor));
        stranded.map(|(_, units)| (*units).max(0)).sum()
    };
    let stranded = folded.iter().map(held).max().unwrap_or(0);
    verdict.count("units of lost identities that no catalog can sell", u64::try_from(stranded).unwrap_or(0));
    let Some(retirement) = case.retirements.last() else { return };
    let left = match (retirement.done, stranded) {
        (true, 0) => Vec::new(),
        (true, units) => vec![format!("{units} units are left after the last `catalog retire`")],
        (false, _) => vec![format!("the last `catalog retire` failed: {}", retirement.says)],
    };
    let looked = format!("`catalog retire` was run {} times", case.retirements.len());
    verdict.check(SELLABLE, &left, looked);
}

fn check_oversold(case: &Case, verdict: &mut Verdict, deliveries: &BTreeMap<Uuid, Delivery>) {
    // Only requested deliveries count, so that an entry for a delivery without a request can't hide an oversold title.
    let mut came_in = case.closing.stock.clone();
    for delivery in deliveries.values() {
        *came_in.entry(delivery.item).or_default() += delivery.units;
    }
    let mut orders = case.listed();
    for (key, purchase) in case.purchases() {
        if !purchase.confirmed.is_empty() {
            orders.insert(case.order_of(key), (purchase.item, purchase.quantity));
        }
    }
    let mut sold: BTreeMap<u32, u64> = BTreeMap::new();
    for (item, quantity) in orders.values() {
        *sold.entry(*item).or_default() += quantity;
    }
    let over = sold.iter().filter(|(item, sold)| **sold > came_in.get(item).copied().unwrap_or(0));
    let over: Vec<String> = over
        .map(|(item, sold)| format!("title {item}: {sold} units sold of {}", came_in.get(item).copied().unwrap_or(0)))
        .collect();
    let looked = format!("{} orders, {} units of {} titles", orders.len(), sold.values().sum::<u64>(), sold.len());
    verdict.check(OVER, &over, looked);
}

/// The comparison of the catalogs' journals with orders and deliveries.
#[derive(Default)]
struct StockAudit {
    breaches: Vec<String>,
    sold_unseen: u64,
    delivered_unseen: u64,
    cancelled_unseen: u64,
}

impl StockAudit {
    fn check_catalog(
        &mut self,
        case: &Case,
        view: &CatalogView,
        folded: &Folded<'_>,
        deliveries: &BTreeMap<Uuid, Delivery>,
        lost: &BTreeSet<ActorId>,
    ) {
        let (at, mut orders, mut sold) = (view.replica, case.listed(), folded.sold());
        for order in case.closing.service.waiting.orders.iter().chain(&case.closing.service.cards.orders) {
            sold.remove(&order.id.0);
        }
        for online in case.closing.payments.at_rest.orders.keys() {
            orders.remove(online);
            sold.remove(online);
        }
        let mut expected: BTreeMap<u32, i64> =
            case.closing.stock.iter().map(|(item, units)| (*item, signed(*units))).collect();
        for (order, times) in &sold {
            match orders.get(order) {
                None => {
                    self.breaches.push(format!("{at}: a sale belongs to order {order}, which no order replica has"));
                }
                Some(_) if *times > 1 => self.breaches.push(format!("{at}: order {order} was sold {times} times")),
                Some((item, quantity)) => *expected.entry(*item).or_default() -= signed(*quantity),
            }
        }
        let mut unseen = self.check_online_orders(case, view, folded, lost, &mut expected);
        let stands_on = case.stands_on();
        for (order, (_, quantity)) in orders.iter().filter(|(order, _)| !sold.contains_key(order)) {
            let actors = stands_on.get(order);
            if actors.is_some_and(|actors| actors.iter().all(|actor| lost.contains(actor))) {
                unseen += quantity;
            } else {
                self.breaches.push(format!("{at}: order {order} has no sale, although no sale was lost"));
            }
        }
        self.sold_unseen = self.sold_unseen.max(unseen);
        self.check_deliveries(view, folded, deliveries, !lost.is_empty(), &mut expected);
        for book in view.books.iter().filter(|book| !is_judged_apart(book.id.0)) {
            let shown: i64 = book.parts.values().map(|part| part.net).sum();
            let expected = expected.get(&book.id.0).copied().unwrap_or(0);
            if shown != expected {
                let title = book.id;
                self.breaches.push(format!("{at}: title {title}: {shown} units are left, expected {expected}"));
            }
        }
    }

    fn check_deliveries(
        &mut self,
        view: &CatalogView,
        folded: &Folded<'_>,
        deliveries: &BTreeMap<Uuid, Delivery>,
        data_were_lost: bool,
        expected: &mut BTreeMap<u32, i64>,
    ) {
        let (at, mut unseen) = (view.replica, 0);
        let mut possibly_lost: BTreeMap<u32, u64> = BTreeMap::new();
        for (key, delivery) in deliveries {
            match folded.minted.get(format!("key-{key}").as_str()) {
                Some((item, units, 1)) if (*item, *units) == (delivery.item, delivery.units) => {
                    *expected.entry(*item).or_default() += signed(*units);
                }
                Some((_, _, times)) => self.breaches.push(format!("{at}: delivery {key} was recorded {times} times")),
                None if data_were_lost => {
                    *possibly_lost.entry(delivery.item).or_default() += delivery.units;
                    unseen += if delivery.done { delivery.units } else { 0 };
                }
                None if !delivery.done => {}
                None => self.breaches.push(format!("{at}: delivery {key} was confirmed, but is missing")),
            }
        }
        for (item, added) in folded.added_for_lost_deliveries() {
            *expected.entry(item).or_default() += signed(added);
            let lost = possibly_lost.get(&item).copied().unwrap_or(0);
            if added > lost && !is_judged_apart(item) {
                self.breaches
                    .push(format!("{at}: title {item}: a retirement added {added} units, but {lost} were lost"));
            }
        }
        self.delivered_unseen = self.delivered_unseen.max(unseen);
    }
}

fn deliveries(case: &Case) -> BTreeMap<Uuid, Delivery> {
    let mut deliveries = BTreeMap::new();
    for entry in &case.entries {
        if let Ask::Deliver { item, units, key } = entry.ask {
            let delivery = deliveries.entry(key).or_insert(Delivery { item, units, done: false });
            delivery.done |= entry.answer == Answer::Delivered;
        }
    }
    deliveries
}

/// Returns the sale whose units were returned by a delivery with this reference: a retirement found that the order was sold
/// twice and that the actor of this sale is gone.
pub(super) fn sold_twice(reference: &str) -> Option<(ActorId, Uuid)> {
    // sold-twice-<order>-<title>-<actor>
    let rest = reference.strip_prefix("sold-twice-")?;
    let (order, rest) = (rest.get(..36)?.parse().ok()?, rest.get(37..)?);
    let (_, actor) = rest.split_once('-')?;
    Some((actor.parse().ok()?, order))
}

/// Returns the catalog actors whose data was lost and that no replica uses any more.
fn lost_actors(case: &Case, folded: &[Folded<'_>]) -> BTreeSet<ActorId> {
    let lost_data = case.deeds.iter().filter(|deed| deed.spell.fault.loses_data());
    let losers: BTreeSet<&str> = lost_data.filter_map(|deed| deed.spell.fault.replica()).map(Replica::as_str).collect();
    let present: BTreeSet<ActorId> = case.closing.catalogs.iter().map(|view| view.actor).collect();
    let opened: BTreeMap<ActorId, &str> = folded.iter().flat_map(|folded| folded.opened.clone()).collect();
    let theirs = opened.iter().filter(|(_, replica)| losers.contains(**replica)).map(|(actor, _)| *actor);
    // An actor that existed only between two losses of data may be known only by its sales.
    let sold = case.stands_on().into_values().flatten().filter(|actor| !opened.contains_key(actor));
    let unknown = sold.filter(|_| Replica::CATALOGS.iter().any(|at| losers.contains(at.as_str())));
    theirs.chain(unknown).filter(|actor| !present.contains(actor)).collect()
}

fn signed(units: u64) -> i64 {
    i64::try_from(units).unwrap_or(i64::MAX)
}

#[cfg(test)]
mod tests;
