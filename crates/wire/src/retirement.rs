//! Retirement of catalog replicas: the request, the result, and which catalog executes it.

use domain::{ItemId, OperatorName};
use journal::ActorId;
use placement::home;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// All retirements have one home, so that two can't take over the same units.
const KEY: &[u8] = b"retirement";
/// Maximum books in [`Done::recount_advice`].
pub const MAX_NAMED_BOOKS: usize = 200;

/// A request to retire replicas that will not come back.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RetirementRequest {
    /// The names of the replicas, as in env.cfg now or before.
    pub replicas: BTreeSet<String>,
    /// Only report what would be done.
    pub dry_run: bool,
    /// Also retire a replica that is running.
    pub although_it_answers: bool,
    pub by: OperatorName,
    /// Only these actors of the replicas, which the caller knows to be gone. If it is empty, all former actors.
    pub actors: BTreeSet<ActorId>,
    /// The order replicas that are lost with them, and so are not asked for their last sales.
    pub lost_orders: BTreeSet<String>,
}

impl RetirementRequest {
    /// A request to retire all former actors of these replicas.
    pub const fn new(replicas: BTreeSet<String>, by: OperatorName) -> Self {
        Self {
            replicas,
            dry_run: false,
            although_it_answers: false,
            by,
            actors: BTreeSet::new(),
            lost_orders: BTreeSet::new(),
        }
    }
}

/// The result of one call.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Done {
    /// The retired actors, with the end of each journal.
    pub actors: Vec<Ended>,
    /// The number of titles with units that were taken over.
    pub titles: u64,
    /// The number of those units, without the ones in sales.
    pub units: u64,
    /// The number of adopted sales.
    pub sales: u64,
    /// The number of sales that were cancelled, because another replica had sold the same order.
    pub twice: u64,
    /// The books whose adopted sales need more units than the journals show. Their stock is unknown until they are counted.
    pub lost_deliveries: BTreeSet<ItemId>,
    /// Whether another call is needed.
    pub unfinished: bool,
}

impl Done {
    /// Adds the result of the next call.
    #[must_use]
    pub fn and(self, now: Self) -> Self {
        Self {
            titles: self.titles.saturating_add(now.titles),
            units: self.units.saturating_add(now.units),
            sales: self.sales.saturating_add(now.sales),
            twice: self.twice.saturating_add(now.twice),
            lost_deliveries: &self.lost_deliveries | &now.lost_deliveries,
            ..now
        }
    }

    /// Tells the operator which books to count, if any.
    pub fn recount_advice(&self) -> Option<String> {
        let named: Vec<String> = self.lost_deliveries.iter().take(MAX_NAMED_BOOKS).map(ItemId::to_string).collect();
        let more = if self.lost_deliveries.len() > named.len() {
            ", and more; the catalog logs all of them when it takes over"
        } else {
            ""
        };
        let reason = "Orders contain more copies of them than the journals show, so deliveries were lost.";
        (!named.is_empty()).then(|| format!("Count these books: {}{more}. {reason}", named.join(", ")))
    }
}

/// A retired actor.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Ended {
    pub actor: ActorId,
    pub replica: String,
    /// The last valid entry of its journal.
    pub end: u64,
}

/// The remaining units of an actor that may never write again.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Stranded {
    pub actor: ActorId,
    pub replica: String,
    /// How it ended, in words; empty if it has not ended.
    pub end: String,
    /// The number of titles with remaining units.
    pub titles: u64,
    /// The number of those units.
    pub units: u64,
    /// Whether its replica has lost the data or left the shop. Otherwise the replica is only silent, and may still be selling.
    pub is_lost: bool,
}

impl Stranded {
    /// Whether the units are for sale again as soon as their replica responds.
    pub const fn is_silent(&self) -> bool {
        !self.is_lost && self.end.is_empty()
    }
}

/// The alarm about units that no catalog can sell. It is the field `stranded` in the `detail` of a catalog's `/readyz`.
///
/// It only counts actors that have certainly been replaced. The units of a replica that does not answer are not among them:
/// it sells them as soon as it is back.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct StrandedAlarm {
    /// Number of units that no catalog can sell.
    pub units: u64,
    /// The command that makes them sellable; empty where `units` is 0.
    pub command: String,
    /// Whether a catalog is about to make them sellable by itself, after a restore.
    pub settling: bool,
}

impl StrandedAlarm {
    /// The alarm for the units left by the former actors of each replica. All replicas are retired in one call, because the
    /// last transfers between them may be known to none of the others.
    pub fn new(units_of: &BTreeMap<String, u64>, settling: bool) -> Self {
        let units = units_of.values().sum();
        let names: Vec<&str> = units_of.keys().map(String::as_str).collect();
        let command = if units == 0 { String::new() } else { format!("bookend catalog retire {}", names.join(" ")) };
        Self { units, command, settling }
    }
}

/// Returns the catalog that takes over when these replicas are retired: another one if there is one, otherwise one of them,
/// which has a new actor.
pub fn taker<'a>(names: impl Iterator<Item = &'a str> + Clone, retired: &BTreeSet<String>) -> Option<&'a str> {
    let others = names.clone().filter(|name| !retired.contains(*name));
    home::home(KEY, others).or_else(|| home::home(KEY, names))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_retired_replica_takes_over_only_if_there_is_no_other() {
        let retired = |names: &[&str]| names.iter().map(|name| (*name).to_owned()).collect();
        let all = ["catalogA", "catalogB"];
        assert_eq!(taker(all.into_iter(), &retired(&["catalogA"])), Some("catalogB"));
        assert_eq!(taker(all.into_iter(), &retired(&["catalogB"])), Some("catalogA"));
        assert!(taker(all.into_iter(), &retired(&all)).is_some());
        assert_eq!(taker([].into_iter(), &retired(&all)), None);
    }

    #[test]
    fn an_alarm_names_the_command_for_all_replicas_only_where_units_are_stranded() {
        let units_of = |units| BTreeMap::from([("catalogA".to_owned(), units), ("catalogB".to_owned(), 0)]);
        let alarm = StrandedAlarm::new(&units_of(7), false);
        assert_eq!((alarm.units, alarm.command.as_str()), (7, "bookend catalog retire catalogA catalogB"));
        assert_eq!(StrandedAlarm::new(&units_of(0), false), StrandedAlarm::default());
    }

    #[test]
    fn results_add_up_and_the_last_call_decides_on_more() {
        let step = |units, unfinished| Done { titles: 1, units, unfinished, ..Done::default() };
        let all = step(3, true).and(step(4, false));
        assert_eq!((all.titles, all.units, all.unfinished), (2, 7, false));
        assert_eq!(step(u64::MAX, true).and(step(1, true)).units, u64::MAX);
    }

    #[test]
    fn the_advice_names_the_books_of_all_calls_up_to_a_limit() {
        let lost = |ids: std::ops::Range<u32>| Done { lost_deliveries: ids.map(ItemId).collect(), ..Done::default() };
        assert_eq!(lost(0..0).recount_advice(), None);
        let few = lost(1..3).and(lost(2..4)).recount_advice().expect("advice");
        assert!(few.starts_with("Count these books: 1, 2, 3. "), "{few}");
        let many = lost(1..5_000).recount_advice().expect("advice");
        assert!(many.contains("199, 200, and more; "), "{many}");
    }
}
