//! The exceptions for wrong counts: by how many units the count of a title may be wrong, and when.

use super::super::{Case, Spans};
use crate::closing::Entry;
use crate::fault::Replica;
use crate::ledger::Ask;
use crate::operator::Retirement;
use crate::wares;
use journal::ActorId;
use std::collections::{BTreeMap, BTreeSet};
use stock::Op;
use uuid::Uuid;

/// Maximum time from the end of a retirement until every frontend shows its result. Links may be broken meanwhile.
const PROPAGATION_TIMEOUT_MS: u64 = 15_000;

/// A time in which a count may be wrong by some units.
#[derive(Clone, Copy)]
struct Window {
    from_ms: u64,
    until_ms: u64,
    units: u64,
}

/// All windows of one title.
#[derive(Default)]
pub(super) struct Slack {
    /// The beginning of each window in ascending order, with the units of all windows that have begun by then.
    begun: Vec<(u64, u64)>,
    /// The same for the ends of the windows.
    over: Vec<(u64, u64)>,
}

impl Slack {
    fn from_windows(windows: &[Window]) -> Self {
        let sums = |moment: fn(&Window) -> u64| {
            let mut moments: Vec<(u64, u64)> = windows.iter().map(|window| (moment(window), window.units)).collect();
            moments.sort_unstable();
            let mut sum = 0;
            for (_, units) in &mut moments {
                sum += *units;
                *units = sum;
            }
            moments
        };
        Self { begun: sums(|window| window.from_ms), over: sums(|window| window.until_ms) }
    }

    /// Returns the units of all windows that overlap this time.
    pub(super) fn during(&self, from_ms: u64, to_ms: u64) -> u64 {
        let sum = |moments: &[(u64, u64)], count: usize| count.checked_sub(1).map_or(0, |last| moments[last].1);
        let begun = self.begun.partition_point(|(ms, _)| *ms <= to_ms);
        let over = self.over.partition_point(|(ms, _)| *ms < from_ms);
        sum(&self.begun, begun) - sum(&self.over, over)
    }

    /// Returns the units of all windows.
    pub(super) fn total(&self) -> u64 {
        self.begun.last().map_or(0, |(_, units)| *units)
    }
}

/// The slack of each title.
pub(super) type Slacks = BTreeMap<u32, Slack>;

fn slacks(windows: BTreeMap<u32, Vec<Window>>) -> Slacks {
    windows.into_iter().map(|(item, windows)| (item, Slack::from_windows(&windows))).collect()
}

/// Returns when each order was first requested, for titles that only one customer buys.
pub(super) fn first_asked(case: &Case) -> BTreeMap<Uuid, u64> {
    let mut by_key = BTreeMap::new();
    for entry in &case.entries {
        if let Ask::Buy { item, key, .. } = entry.ask
            && wares::owner(item).is_some()
        {
            by_key.entry(key).or_insert(entry.at_ms);
        }
    }
    by_key.into_iter().map(|(key, at_ms)| (case.order_of(key), at_ms)).collect()
}

/// Returns the units of second sales of one order that the catalog or a retirement took back. Until then a count is too
/// low.
pub(super) fn taken_back(case: &Case, first_requests: &BTreeMap<Uuid, u64>) -> Slacks {
    let journals = || case.closing.catalogs.iter().flat_map(|view| &view.journal);
    let mut taken_back = BTreeSet::new();
    for entry in journals() {
        match &entry.body {
            Op::Void { order } => _ = taken_back.insert((entry.actor, order.0)),
            Op::Mint { reference, .. } => taken_back.extend(super::super::stock::sold_twice(reference)),
            _ => {}
        }
    }
    let mut sales = BTreeMap::new();
    for entry in journals() {
        if let Op::Sell(sale) = &entry.body
            && taken_back.contains(&(entry.actor, sale.order.0))
        {
            sales.insert((entry.actor, sale.order.0), sale);
        }
    }
    let mut windows: BTreeMap<u32, Vec<Window>> = BTreeMap::new();
    for ((_, order), sale) in sales {
        let from_ms = first_requests.get(&order).copied().unwrap_or(0);
        for line in &sale.lines {
            let window = Window { from_ms, until_ms: u64::MAX, units: line.quantity.into() };
            windows.entry(line.item.0).or_default().push(window);
        }
    }
    slacks(windows)
}

/// Returns the units of purchases that were under way while a catalog lost data.
///
/// The catalog may have sold and shown them, and lost the sale before it could report it. Then another catalog sold them
/// again.
pub(super) fn overtaken_by_loss(case: &Case) -> Slacks {
    let of_catalogs = |replica: Replica| Replica::CATALOGS.contains(&replica);
    let losses = case.losses(of_catalogs).map(|(_, spell)| (spell.from_ms, spell.to_ms));
    let losses = Spans::new(losses.collect());
    let mut overtaken: BTreeMap<Uuid, (u32, Window)> = BTreeMap::new();
    for entry in &case.entries {
        let Ask::Buy { item, quantity, key } = entry.ask else { continue };
        if losses.meet(entry.at_ms, entry.answered_ms()) {
            let window = Window { from_ms: entry.at_ms, until_ms: u64::MAX, units: quantity.into() };
            overtaken.entry(key).or_insert((item, window));
        }
    }
    let mut windows: BTreeMap<u32, Vec<Window>> = BTreeMap::new();
    for (item, window) in overtaken.into_values() {
        windows.entry(item).or_default().push(window);
    }
    slacks(windows)
}

/// Returns the units of orders whose sale was lost with a catalog's data and made again by a retirement. A frontend that
/// was shown the lost sale counts both.
pub(super) fn made_again(case: &Case, first_requests: &BTreeMap<Uuid, u64>) -> Slacks {
    let (stands_on, replicas, orders) = (case.stands_on(), replicas(case), case.listed());
    let sellers = sellers(case.closing.catalogs.iter().flat_map(|view| &view.journal));
    let mut windows: BTreeMap<u32, Vec<Window>> = BTreeMap::new();
    for (order, sellers) in sellers {
        let lost = stands_on.get(&order).into_iter().flatten().find(|actor| !sellers.contains(actor));
        let replica = lost.and_then(|actor| replicas.get(actor).copied());
        let sold_ms = first_requests.get(&order).copied().unwrap_or(0);
        let retirement = replica.and_then(|replica| retirement_after_loss(case, replica, sold_ms));
        if let (Some(retirement), Some((item, units))) = (retirement, orders.get(&order)) {
            let window = Window { from_ms: retirement.from_ms, until_ms: u64::MAX, units: *units };
            windows.entry(*item).or_default().push(window);
        }
    }
    slacks(windows)
}

/// Returns the catalog actors that sold each order, according to these entries.
fn sellers<'a>(journal: impl Iterator<Item = &'a Entry<Op>>) -> BTreeMap<Uuid, BTreeSet<ActorId>> {
    let mut sellers: BTreeMap<Uuid, BTreeSet<ActorId>> = BTreeMap::new();
    for entry in journal {
        if let Op::Sell(sale) = &entry.body {
            sellers.entry(sale.order.0).or_default().insert(entry.actor);
        }
    }
    sellers
}

/// Returns, for each catalog, the units of orders whose sale was lost with a catalog's data. There a count is too high
/// until the operator has retired the actor that made the sale.
pub(super) fn lost_sales(case: &Case, first_requests: &BTreeMap<Uuid, u64>) -> Vec<Slacks> {
    let (stands_on, replicas, orders) = (case.stands_on(), replicas(case), case.listed());
    let of_view = |view: &crate::closing::CatalogView| {
        let sellers = sellers(view.journal.iter());
        let mut windows: BTreeMap<u32, Vec<Window>> = BTreeMap::new();
        for (order, (item, units)) in &orders {
            let from_ms = first_requests.get(order).copied().unwrap_or(0);
            let until_ms = match sellers.get(order) {
                None => Some(u64::MAX),
                Some(sellers) => {
                    let lost = stands_on.get(order).into_iter().flatten().find(|actor| !sellers.contains(actor));
                    lost.map(|actor| restored_ms(case, replicas.get(actor).copied(), from_ms))
                }
            };
            if let Some(until_ms) = until_ms {
                windows.entry(*item).or_default().push(Window { from_ms, until_ms, units: *units });
            }
        }
        slacks(windows)
    };
    case.closing.catalogs.iter().map(of_view).collect()
}

/// Returns the catalog that each actor belonged to.
fn replicas(case: &Case) -> BTreeMap<ActorId, Replica> {
    let opened = case.closing.catalogs.iter().flat_map(|view| &view.journal).filter_map(|entry| match &entry.body {
        Op::Open { replica } => Some((entry.actor, replica.as_str())),
        _ => None,
    });
    let pairs = opened.filter_map(|(actor, name)| {
        Replica::CATALOGS.into_iter().find(|replica| replica.as_str() == name).map(|replica| (actor, replica))
    });
    pairs.collect()
}

/// Returns when the lost sales of a catalog were restored, if it lost data after `sold_ms`: with the first retirement after
/// that loss.
fn restored_ms(case: &Case, replica: Option<Replica>, sold_ms: u64) -> u64 {
    let retirement = replica.and_then(|replica| retirement_after_loss(case, replica, sold_ms));
    retirement.map_or(u64::MAX, |retirement| retirement.to_ms + PROPAGATION_TIMEOUT_MS)
}

/// Returns the first retirement of a catalog's lost actors after its first loss of data since `sold_ms`.
fn retirement_after_loss(case: &Case, replica: Replica, sold_ms: u64) -> Option<&Retirement> {
    let lost_ms = case.losses(|other| other == replica).map(|(_, spell)| spell.to_ms).find(|ms| *ms >= sold_ms)?;
    let retired = case.retirements.iter().filter(|retirement| {
        retirement.done && retirement.replicas.contains(&replica) && retirement.from_ms >= lost_ms
    });
    retired.min_by_key(|retirement| retirement.to_ms)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn units_count_while_their_window_is_open() {
        let slack = Slack::from_windows(&[
            Window { from_ms: 10, until_ms: 20, units: 2 },
            Window { from_ms: 15, until_ms: u64::MAX, units: 3 },
        ]);
        let at = |ms| slack.during(ms, ms);
        assert_eq!([9, 10, 15, 20, 21].map(at), [0, 2, 5, 5, 3]);
        assert_eq!((slack.during(0, 12), slack.total()), (2, 5));
    }
}
