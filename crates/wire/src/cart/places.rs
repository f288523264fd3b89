//! The holders of each key under the active layouts, computed once for all buckets.

use super::{Epoch, Key, Layout, Layouts};
use placement::{BadMembers, Bucket};
use std::collections::BTreeSet;

/// Number of replicas that store an object, if there are enough.
pub const COPIES: usize = 3;

/// The holders of each bucket. Every replica and frontend computes the same ones from the same layouts.
#[derive(Clone, Debug)]
pub struct Places {
    epoch: Epoch,
    /// The holders by layout and bucket, the current layout first.
    sets: Vec<Vec<Vec<String>>>,
    /// By bucket: the replicas that hold it under no active layout, in order of preference.
    after: Vec<Vec<String>>,
}

/// Returns all replicas of a layout for each bucket, in order of preference.
fn ranked(layout: &Layout) -> Result<Vec<Vec<String>>, BadMembers> {
    let placement = layout.placement()?;
    let names: Vec<&str> = placement.members().iter().map(|member| member.name.as_str()).collect();
    let table = placement.table(names.len());
    Ok(table.rows().map(|(_, row)| row.iter().map(|index| names[index.get()].to_owned()).collect()).collect())
}

impl Places {
    /// Computes the holders under these layouts.
    pub fn under(layouts: &Layouts) -> Result<Self, BadMembers> {
        let alive = [Some(layouts.now()), layouts.next()].into_iter().flatten();
        let mut sets = alive.map(ranked).collect::<Result<Vec<_>, _>>()?;
        let mut after = Vec::new();
        for bucket in 0..Bucket::COUNT {
            let mut seen: BTreeSet<&String> = sets.iter().flat_map(|set| set[bucket].iter().take(COPIES)).collect();
            let later = sets.iter().rev().flat_map(|set| set[bucket].iter().skip(COPIES));
            after.push(later.filter(|name| seen.insert(name)).cloned().collect());
        }
        for row in sets.iter_mut().flatten() {
            row.truncate(COPIES);
        }
        Ok(Self { epoch: layouts.epoch(), sets, after })
    }

    /// The epoch of the layouts.
    pub fn epoch(&self) -> Epoch {
        self.epoch
    }

    pub fn bucket_of(key: &Key) -> u16 {
        placement::bucket_of(key.as_str()).number()
    }

    /// The holders of a bucket in order of preference: one set, or two during a change of layout.
    pub fn sets(&self, bucket: u16) -> impl DoubleEndedIterator<Item = &[String]> {
        self.sets.iter().map(move |set| set.get(usize::from(bucket)).map_or(&[][..], Vec::as_slice))
    }

    /// All holders of the bucket under the active layouts, each once.
    pub fn holders(&self, bucket: u16) -> BTreeSet<&str> {
        self.sets(bucket).flatten().map(String::as_str).collect()
    }

    /// The other replicas, in order of preference. They keep copies for holders that are down.
    pub fn after(&self, bucket: u16) -> &[String] {
        self.after.get(usize::from(bucket)).map_or(&[], Vec::as_slice)
    }

    /// Whether this replica holds the bucket under an active layout.
    pub fn holds(&self, bucket: u16, name: &str) -> bool {
        self.sets(bucket).any(|set| set.iter().any(|holder| holder == name))
    }

    /// Whether both replicas hold the bucket.
    pub fn share(&self, bucket: u16, one: &str, other: &str) -> bool {
        self.holds(bucket, one) && self.holds(bucket, other)
    }

    /// The numbers of all buckets.
    pub fn buckets() -> impl Iterator<Item = u16> {
        Bucket::all().map(Bucket::number)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cart::{LayoutRequest, PlacedBy};

    fn layout(names: &[&str]) -> Layout {
        Layout::first(names.iter().map(|name| ((*name).to_owned(), format!("host of {name}"))))
    }

    #[test]
    fn every_bucket_has_three_holders_and_the_other_replicas_follow() {
        let places =
            Places::under(&Layouts::first(layout(&["A", "B", "C", "D", "E"]), BTreeSet::new())).expect("places");
        for bucket in Places::buckets() {
            assert_eq!((places.holders(bucket).len(), places.after(bucket).len()), (3, 2));
            assert!(places.after(bucket).iter().all(|name| !places.holds(bucket, name)));
        }
        let alone = Places::under(&Layouts::first(layout(&["A"]), BTreeSet::new())).expect("places");
        assert_eq!(alone.sets(0).collect::<Vec<_>>(), [["A"]]);
    }

    #[test]
    fn during_a_change_a_bucket_has_holders_under_both_layouts() {
        let first = Layouts::first(layout(&["A", "B", "C"]), BTreeSet::new());
        let holders = layout(&["A", "B", "C", "D"]).holders;
        let four = LayoutRequest { holders, by: PlacedBy::Crush, lost: BTreeSet::new() };
        let places = Places::under(&first.change(four).expect("a change")).expect("places");
        for bucket in Places::buckets() {
            let sets: Vec<_> = places.sets(bucket).collect();
            assert_eq!((sets.len(), sets[0].len(), sets[1].len()), (2, 3, 3));
            assert!(["A", "B", "C"].iter().all(|name| places.holds(bucket, name)));
            assert_eq!(places.after(bucket).is_empty(), places.holds(bucket, "D"));
        }
    }
}
