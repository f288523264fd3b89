//! The layouts that a replica knows, and whether it has all data that it should have under them. No clock, no disk.
//!
//! A replica's data is *complete* if it has every write that it confirmed. After a restart it may lack writes that
//! other holders confirmed meanwhile: each quorum of readers includes one of those. A replica with an empty disk or a
//! new bucket has to compare with enough of the previous holders first: so many that the remaining ones could not have
//! formed a quorum without them. Until then its answers count towards no quorum, and the previous layout is not
//! dropped. A comparison counts only under the epoch that this replica knows. From then on the replica rejects writers
//! with an older epoch, so no write can bypass the comparison.

use config::{ReplicaName, Tier};
use std::collections::BTreeMap;
use wire::cart::{Epoch, LayoutChangeError, LayoutRequest, Layouts, Places};

/// The layouts that a replica knows, and the latest version for which its data is complete.
#[derive(Clone, Debug)]
pub(crate) struct LayoutStatus {
    layouts: Layouts,
    whole: u32,
    places: Places,
}

/// An event that changes a replica's layout status.
#[derive(Clone, Debug)]
pub(crate) enum LayoutEvent {
    /// Another replica knows these layouts, or they are the first ones.
    Heard(Layouts),
    /// The operator requests another layout.
    Change(LayoutRequest),
    /// This replica's data is complete for the layouts of this epoch.
    Whole(Epoch),
}

#[derive(Clone, Debug)]
pub(crate) struct Identity {
    pub(crate) name: ReplicaName,
    /// The random number of this process.
    pub(crate) birth: String,
}

/// An invalid layout, with the reason.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{0}")]
pub(crate) struct LayoutError(String);

/// Rejects names of other tiers: a holder that can't be called would be missing from every quorum.
fn check_holder_name(name: &str) -> Result<(), LayoutError> {
    match name.parse::<ReplicaName>() {
        Ok(name) if name.tier() == Tier::Cart => Ok(()),
        _ => Err(LayoutError(format!("holders: {name} is not the name of a cart replica"))),
    }
}

impl<E: Into<LayoutChangeError>> From<E> for LayoutError {
    fn from(error: E) -> Self {
        Self(error.into().to_string())
    }
}

impl LayoutStatus {
    /// Restores the status from disk.
    pub(crate) fn restore(layouts: Layouts, whole: u32) -> Result<Self, LayoutError> {
        Ok(Self { places: Places::under(&layouts)?, layouts, whole })
    }

    /// Applies `news` at the replica `me`. Returns `None` if nothing changes.
    pub(crate) fn after(held: Option<&Self>, news: LayoutEvent, me: &Identity) -> Result<Option<Self>, LayoutError> {
        let before = held.map(|held| (held.layouts.clone(), held.whole));
        let (mut layouts, mut whole) = match (before.clone(), news) {
            // A disk without a layout has no data that counted towards a quorum.
            (None, LayoutEvent::Heard(layouts)) => (layouts, 0),
            (Some((mut layouts, whole)), LayoutEvent::Heard(others)) => {
                layouts.join(&others);
                (layouts, whole)
            }
            (Some((layouts, whole)), LayoutEvent::Change(request)) => {
                request.holders.keys().try_for_each(|name| check_holder_name(name))?;
                (layouts.change(request)?, whole)
            }
            (Some((layouts, _)), LayoutEvent::Whole(epoch)) if layouts.epoch() == epoch => {
                let version = layouts.latest().version;
                (layouts, version)
            }
            (Some(_), LayoutEvent::Whole(_)) | (None, LayoutEvent::Change(_) | LayoutEvent::Whole(_)) => {
                return Ok(None);
            }
        };
        if layouts.is_founder(&me.birth) {
            // No write is older than this disk, so its data is complete.
            whole = layouts.latest().version;
        }
        if whole >= layouts.latest().version {
            layouts.note_whole(me.name.as_str());
        }
        whole = whole.min(layouts.latest().version);
        if before.as_ref() == Some(&(layouts.clone(), whole)) {
            Ok(None)
        } else {
            Self::restore(layouts, whole).map(Some)
        }
    }

    pub(crate) fn layouts(&self) -> &Layouts {
        &self.layouts
    }

    pub(crate) fn places(&self) -> &Places {
        &self.places
    }

    pub(crate) fn epoch(&self) -> Epoch {
        self.places.epoch()
    }

    /// The latest layout version for which the data is complete; 0 for none.
    pub(crate) fn whole(&self) -> u32 {
        self.whole
    }

    /// Whether the data is complete for all active layouts.
    pub(crate) fn is_whole(&self) -> bool {
        self.whole >= self.layouts.latest().version
    }

    /// Whether the data is complete for the current layout.
    pub(crate) fn is_whole_now(&self) -> bool {
        self.whole >= self.layouts.now().version
    }

    /// Whether this replica's answers for this bucket count towards a quorum.
    pub(crate) fn counts(&self, bucket: u16, me: &str) -> bool {
        self.is_whole() || self.held_before(bucket, me)
    }

    /// Whether this replica held the bucket, with complete data, before the current change of layout.
    fn held_before(&self, bucket: u16, me: &str) -> bool {
        let mut before = self.places.sets(bucket).take(1).flatten();
        self.is_whole_now() && before.any(|holder| holder == me)
    }

    /// Whether the data of `me` is complete after comparisons with the peers in `heard` under these layouts, except for data
    /// that is lost for good. `heard` says for each peer whether its own data was complete.
    pub(crate) fn lacks_nothing(&self, me: &str, heard: &BTreeMap<String, bool>) -> bool {
        let lost = &self.layouts.latest().lost;
        let mine = Places::buckets().filter(|bucket| self.places.holds(*bucket, me));
        mine.filter(|bucket| !self.held_before(*bucket, me)).all(|bucket| {
            let before = self.places.sets(bucket).next().unwrap_or_default();
            let gone = |holder: &String| holder == me || lost.contains(holder);
            // A holder that is lost or incomplete may have been part of a quorum whose write is missing. But if all other
            // holders were compared, no replica has that write any more.
            let unheard = before.iter().filter(|holder| !gone(holder) && !heard.contains_key(*holder)).count();
            let weak = before.iter().filter(|holder| gone(holder) || heard.get(*holder) == Some(&false)).count();
            unheard == 0 || unheard + weak < before.len() / 2 + 1
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;
    use wire::cart::{Holder, Layout, PlacedBy};

    fn holders(names: &[&str]) -> BTreeMap<String, Holder> {
        Layout::first(names.iter().map(|name| ((*name).to_owned(), (*name).to_owned()))).holders
    }

    fn first(names: &[&str]) -> Layouts {
        let (holders, by, lost) = (holders(names), PlacedBy::Crush, BTreeSet::new());
        // These processes were running when the layout was created.
        Layouts::first(Layout { version: 1, holders, by, lost }, BTreeSet::from(["cartA of old".into()]))
    }

    fn change(names: &[&str], lost: &[&str]) -> LayoutEvent {
        LayoutEvent::Change(LayoutRequest {
            holders: holders(names),
            by: PlacedBy::Ring,
            lost: lost.iter().map(|name| (*name).to_owned()).collect(),
        })
    }

    fn heard(names: &[&str]) -> BTreeMap<String, bool> {
        names.iter().map(|name| ((*name).to_owned(), true)).collect()
    }

    fn me(name: &str) -> Identity {
        Identity { name: name.parse().expect("a name"), birth: format!("{name} of old") }
    }

    fn after(held: &LayoutStatus, news: LayoutEvent, name: &str) -> LayoutStatus {
        LayoutStatus::after(Some(held), news, &me(name)).expect("taken").expect("something new")
    }

    fn new(news: LayoutEvent, name: &str) -> LayoutStatus {
        LayoutStatus::after(None, news, &me(name)).expect("taken").expect("something new")
    }

    #[test]
    fn only_replicas_that_created_the_first_layout_start_with_complete_data() {
        let made = new(LayoutEvent::Heard(first(&["cartA", "cartB", "cartC"])), "cartA");
        assert!(made.is_whole() && made.counts(7, "cartA"));
        let again = Identity { birth: "cartA on another disk".into(), ..me("cartA") };
        let lost =
            LayoutStatus::after(None, LayoutEvent::Heard(made.layouts().clone()), &again).expect("taken").expect("new");
        assert!(!lost.is_whole());
        let lost = new(LayoutEvent::Heard(first(&["cartA", "cartB", "cartC"])), "cartC");
        assert!(!lost.is_whole() && !lost.counts(7, "cartC"));
        assert!(!lost.lacks_nothing("cartC", &heard(&[])));
        assert!(!lost.lacks_nothing("cartC", &heard(&["cartA"])), "B and the lost disk may have had it");
        assert!(lost.lacks_nothing("cartC", &heard(&["cartA", "cartB"])));
        let filled = after(&lost, LayoutEvent::Whole(lost.epoch()), "cartC");
        assert!(filled.is_whole() && filled.counts(7, "cartC"));
    }

    #[test]
    fn replicas_do_not_wait_for_data_that_is_lost_for_good() {
        let lost = new(LayoutEvent::Heard(first(&["cartA", "cartB", "cartC"])), "cartC");
        let without = after(&lost, change(&["cartA", "cartC"], &[]), "cartC");
        assert!(!without.lacks_nothing("cartC", &heard(&["cartA"])), "B may come back");
        let given_up = after(&without, change(&["cartA", "cartC"], &["cartB"]), "cartC");
        assert!(given_up.lacks_nothing("cartC", &heard(&["cartA"])));
        assert!(!given_up.lacks_nothing("cartC", &heard(&[])));
    }

    #[test]
    fn a_lost_or_incomplete_replica_may_have_been_part_of_a_quorum() {
        let held = new(LayoutEvent::Heard(first(&["cartA", "cartB", "cartC"])), "cartA");
        let changing = after(&held, change(&["cartA", "cartC", "cartD"], &["cartB"]), "cartA");
        let newcomer = new(LayoutEvent::Heard(changing.layouts().clone()), "cartD");
        assert!(!newcomer.lacks_nothing("cartD", &heard(&["cartA"])), "B and C may have had it");
        assert!(newcomer.lacks_nothing("cartD", &heard(&["cartA", "cartC"])));
        let lost = new(LayoutEvent::Heard(changing.layouts().clone()), "cartC");
        let partly = BTreeMap::from([("cartA".to_owned(), false)]);
        assert!(lost.lacks_nothing("cartC", &partly), "no other replica has data that it lacks");
        let none_lost = after(&held, change(&["cartA", "cartB", "cartC", "cartD"], &[]), "cartA");
        let newcomer = new(LayoutEvent::Heard(none_lost.layouts().clone()), "cartD");
        assert!(newcomer.lacks_nothing("cartD", &heard(&["cartA", "cartB"])));
        let one_lacks = BTreeMap::from([("cartA".to_owned(), true), ("cartB".to_owned(), false)]);
        assert!(!newcomer.lacks_nothing("cartD", &one_lacks), "B, before it lost its disk, and C may have had it");
    }

    #[test]
    fn a_layout_names_cart_replicas_only() {
        let held = new(LayoutEvent::Heard(first(&["cartA"])), "cartA");
        let news = change(&["cartA", "frontend"], &[]);
        assert!(LayoutStatus::after(Some(&held), news, &me("cartA")).is_err());
    }

    #[test]
    fn two_concurrent_changes_merge_into_a_third_that_needs_new_comparisons() {
        let held = new(LayoutEvent::Heard(first(&["cartA", "cartB"])), "cartA");
        let one = after(&held, change(&["cartA", "cartB", "cartC"], &[]), "cartA");
        let other = after(&held, change(&["cartA", "cartB", "cartD"], &[]), "cartA");
        let whole = after(&one, LayoutEvent::Whole(one.epoch()), "cartA");
        let merged = after(&whole, LayoutEvent::Heard(other.layouts().clone()), "cartA");
        assert!(!merged.is_whole() && merged.epoch() > one.epoch());
    }

    #[test]
    fn a_single_replica_waits_for_no_other() {
        assert!(new(LayoutEvent::Heard(first(&["cartA"])), "cartA").lacks_nothing("cartA", &heard(&[])));
    }

    #[test]
    fn a_new_replica_compares_with_a_quorum_of_the_previous_holders() {
        let held = new(LayoutEvent::Heard(first(&["cartA", "cartB", "cartC"])), "cartA");
        let changing = after(&held, change(&["cartA", "cartB", "cartC", "cartD"], &[]), "cartA");
        let newcomer = new(LayoutEvent::Heard(changing.layouts().clone()), "cartD");
        assert!(!newcomer.lacks_nothing("cartD", &heard(&["cartA"])));
        assert!(newcomer.lacks_nothing("cartD", &heard(&["cartA", "cartC"])));
        // A replica that held everything before has nothing to fetch, and its answers always count.
        assert!(changing.lacks_nothing("cartA", &heard(&[])) && changing.counts(7, "cartA") && !changing.is_whole());
    }

    #[test]
    fn a_change_ends_when_the_data_of_all_holders_is_complete_in_any_order() {
        let mut standings = BTreeMap::new();
        let held = new(LayoutEvent::Heard(first(&["cartA", "cartB"])), "cartA");
        let changing = after(&held, change(&["cartA", "cartB", "cartC"], &[]), "cartA");
        for name in ["cartA", "cartB", "cartC"] {
            let layout_status = if name == "cartC" {
                new(LayoutEvent::Heard(changing.layouts().clone()), "cartC")
            } else {
                after(&held, LayoutEvent::Heard(changing.layouts().clone()), name)
            };
            let whole = after(&layout_status, LayoutEvent::Whole(layout_status.epoch()), name);
            standings.insert(name, whole);
        }
        let mut last = standings.remove("cartA").expect("cartA");
        for other in standings.into_values() {
            last = after(&last, LayoutEvent::Heard(other.layouts().clone()), "cartA");
        }
        assert!(last.layouts().next().is_none() && last.is_whole());
        assert_eq!(last.layouts().now().version, 2);
    }

    #[test]
    fn a_comparison_under_older_layouts_does_not_count_for_newer_ones() {
        let held = new(LayoutEvent::Heard(first(&["cartA", "cartB"])), "cartA");
        let before = held.epoch();
        let changing = after(&held, change(&["cartA", "cartB", "cartC"], &[]), "cartA");
        assert!(
            LayoutStatus::after(Some(&changing), LayoutEvent::Whole(before), &me("cartA")).expect("taken").is_none()
        );
    }

    #[test]
    fn an_empty_layout_is_rejected_and_known_news_change_nothing() {
        let held = new(LayoutEvent::Heard(first(&["cartA", "cartB"])), "cartA");
        assert!(LayoutStatus::after(Some(&held), change(&[], &[]), &me("cartA")).is_err());
        assert!(
            LayoutStatus::after(Some(&held), LayoutEvent::Heard(first(&["cartA", "cartB"])), &me("cartA"))
                .expect("taken")
                .is_none()
        );
        assert!(LayoutStatus::after(None, LayoutEvent::Whole(held.epoch()), &me("cartA")).expect("taken").is_none());
    }
}
