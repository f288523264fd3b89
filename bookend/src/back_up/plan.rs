//! Decides what a backup reads from which replica. Pure: it gets what the replicas have reported.

use backup::Row;
use journal::{ActorId, Head, Held};
use replica::Holders;
use std::collections::{BTreeMap, BTreeSet};

/// The part of a journal that a backup reads.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct JournalPlan {
    /// The index of the replica that has most of it. All entries come from one replica, so that they form one history.
    pub(super) source: usize,
    /// The last entry.
    pub(super) end: Head,
}

/// Plans the journals of a tier from what each replica holds. That of a retired actor ends where it was retired.
pub(super) fn journals(held: &[&Held]) -> BTreeMap<ActorId, JournalPlan> {
    let retired: BTreeMap<_, _> = held.iter().flat_map(|held| &held.retired).collect();
    let mut plans: BTreeMap<ActorId, JournalPlan> = BTreeMap::new();
    for (source, held) in held.iter().enumerate() {
        for (actor, head) in &held.heads {
            let end = retired.get(actor).copied().filter(|end| end.seq < head.seq).unwrap_or(head);
            if end.seq > plans.get(actor).map_or(0, |plan| plan.end.seq) {
                plans.insert(*actor, JournalPlan { source, end: *end });
            }
        }
    }
    plans
}

/// Returns the cart replicas without which a confirmed write may be missing; none if enough were read. `read` are those that were.
///
/// Two replicas of a group confirm a write, so one of each group may be missing or incomplete, unless it is alone.
pub(super) fn needed_holders(read: &[(&str, &Holders)]) -> Vec<String> {
    let is_read = |holder: &&String| read.iter().any(|(name, holders)| name == holder && holders.is_whole);
    let mut needed = BTreeSet::new();
    for group in read.iter().flat_map(|(_, holders)| &holders.groups) {
        let missing: Vec<&String> = group.iter().filter(|holder| !is_read(holder)).collect();
        if missing.len() > 1 || missing.len() == group.len() {
            needed.extend(missing);
        }
    }
    needed.into_iter().cloned().collect()
}

/// Merges the pages that the replicas have after one key, without repeated rows.
///
/// The result ends with the page that ends first: after that key, its replica may have rows that were not read yet.
pub(super) fn merge_pages(pages: Vec<Vec<Row>>) -> Vec<Row> {
    let end = pages.iter().filter_map(|page| Some(page.last()?.key.clone())).min().unwrap_or_default();
    let rows: BTreeSet<Row> = pages.into_iter().flatten().filter(|row| row.key <= end).collect();
    rows.into_iter().collect()
}

#[cfg(test)]
mod tests {
    use super::{JournalPlan, journals, merge_pages, needed_holders};
    use backup::Row;
    use journal::{ActorId, Head, Held};
    use replica::Holders;

    #[test]
    fn each_journal_comes_from_the_replica_with_most_of_it_up_to_its_retirement() {
        let [a, b, gone] = [1, 2, 3].map(ActorId::from_bits);
        let head = |actor, seq| (actor, Head { seq, ..Head::genesis(actor) });
        let first = Held { heads: [head(a, 9), head(b, 2), head(gone, 8)].into(), ..Held::default() };
        let second = Held {
            heads: [head(a, 7), head(b, 4), head(gone, 5)].into(),
            retired: [head(gone, 5)].into(),
            ..Held::default()
        };
        let plan = |source, (actor, end)| (actor, JournalPlan { source, end });
        assert_eq!(
            journals(&[&first, &second]),
            [plan(0, head(a, 9)), plan(1, head(b, 4)), plan(0, head(gone, 5))].into()
        );
    }

    #[test]
    fn one_cart_replica_of_each_group_may_be_missing_or_incomplete() {
        let group = |names: [&str; 3]| names.map(String::from).into();
        let whole = Holders { groups: [group(["cartA", "cartB", "cartC"])].into(), is_whole: true };
        let filling = Holders { is_whole: false, ..whole.clone() };
        assert_eq!(needed_holders(&[("cartA", &whole), ("cartC", &whole)]), [""; 0]);
        assert_eq!(needed_holders(&[("cartA", &whole)]), ["cartB", "cartC"]);
        assert_eq!(needed_holders(&[("cartA", &whole), ("cartB", &filling)]), ["cartB", "cartC"]);
        let six = Holders { groups: [group(["A", "B", "C"]), group(["D", "E", "F"])].into(), is_whole: true };
        assert_eq!(
            needed_holders(&["B", "C", "E", "F"].map(|name| (name, &six))),
            [""; 0],
            "A and D are on one machine"
        );
    }

    #[test]
    fn pages_are_merged_up_to_the_first_end_and_keep_differing_values() {
        let rows = |rows: &[(&str, &str)]| -> Vec<Row> {
            rows.iter().map(|(key, value)| Row { key: (*key).into(), value: (*value).into() }).collect()
        };
        let pages =
            vec![rows(&[("a", "1"), ("c", "1")]), rows(&[("a", "1"), ("b", "1"), ("c", "2"), ("d", "1")]), Vec::new()];
        assert_eq!(merge_pages(pages), rows(&[("a", "1"), ("b", "1"), ("c", "1"), ("c", "2")]));
    }
}
