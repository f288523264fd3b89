//! Gives each purchase its turn in the round robin over the order replicas.

use crate::round_robin::{RoundRobin, Traffic, Turn};
use config::Member;
use domain::OrderId;
use parking_lot::Mutex;
use std::collections::BTreeMap;

#[derive(Debug, Default)]
pub(super) struct PurchaseTurns(Mutex<State>);

#[derive(Debug, Default)]
struct State {
    round_robin: RoundRobin,
    in_progress: BTreeMap<OrderId, Turn>,
}

/// The turn of a purchase, which is in progress until this is dropped.
pub(super) struct PurchaseTurn<'a> {
    pub(super) turn: Turn,
    turns: &'a PurchaseTurns,
    order: OrderId,
}

impl PurchaseTurns {
    /// Gives a purchase its turn among the `ready` replicas. `is_gathering` says whether a replica's next batch can
    /// still be joined.
    ///
    /// If the same purchase is already in progress, as after a double click, it gets the same turn. Both requests then
    /// go to one replica, which handles them one after the other.
    pub(super) fn begin(
        &self,
        order: OrderId,
        ready: &[Member],
        is_gathering: impl FnOnce(&Member) -> bool,
    ) -> PurchaseTurn<'_> {
        let State { round_robin, in_progress } = &mut *self.0.lock();
        let traffic = if in_progress.is_empty() {
            Traffic::Alone
        } else if round_robin.turn().and_then(|turn| turn.member(ready)).is_some_and(is_gathering) {
            Traffic::Gathering
        } else {
            Traffic::Sent
        };
        let turn = *in_progress.entry(order).or_insert_with(|| round_robin.next_turn(ready.len(), traffic));
        PurchaseTurn { turn, turns: self, order }
    }
}

impl Drop for PurchaseTurn<'_> {
    fn drop(&mut self) {
        self.turns.0.lock().in_progress.remove(&self.order);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_purchase_in_progress_keeps_its_turn() {
        let turns = PurchaseTurns::default();
        let order = OrderId(uuid::Uuid::from_u128(1));
        let ready = ["orderA", "orderB"].map(|name| {
            let name: config::ReplicaName = name.parse().expect("a name");
            Member {
                tier: name.tier(),
                letter: name.letter(),
                name,
                host: std::net::Ipv4Addr::LOCALHOST.into(),
                port: 1,
            }
        });
        let begin = || turns.begin(order, &ready, |_| false);
        let first = begin();
        let turn = first.turn;
        let double_click = begin();
        assert_eq!(double_click.turn, turn);
        drop((first, double_click));
        assert_ne!(begin().turn, turn);
    }
}
