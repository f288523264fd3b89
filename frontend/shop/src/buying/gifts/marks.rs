//! Marks on gift lists: which copies givers have bought elsewhere, without an order in this shop.
//!
//! The marks of a list are a separate object of the cart tier, named by a keyed hash of the list's id. So they do not change
//! the list, and its id alone does not lead to them. Each item is one giver of one copy of one line. The giver is stored as a
//! hash, because a guest's own id opens their cart. If several givers want the same copy, one gets it: see `claim.rs`.

use super::Gift;
use crate::common::claim::{self, Attempt, ClaimStep};
use crdt::{CounterMap, EditError, Line, Object};
use domain::Buyer;
use lists::ListError;
use lists::edit::{Item, ListEditError};
use public_api::v1::LIST_LIMITS;
use serve::clock;
use std::time::Duration;
use tier_clients::objects::{Author, Objects, ObjectsError, counters, empty_map};
use uuid::Uuid;
use wire::cart::Key;

/// Maximum reads of the marks while other givers claim the same copy.
const MAX_READS: usize = 20;
/// The pause between two reads.
const READ_PAUSE: Duration = Duration::from_millis(25);
const CREATED: &str = "created";
const SURE: &str = "sure";

/// The marks of all gift lists.
pub struct Marks {
    objects: Objects,
    name_key: [u8; 32],
}

/// The marks of one list at the time they were read, the earliest first.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Marked(Vec<Mark>);

/// A giver's mark on a copy, final or not yet.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Mark {
    place: GiftCopy,
    by: Attempt,
}

/// One wanted copy of a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct GiftCopy {
    /// A hash of the line's item.
    line: Uuid,
    /// The number of the copy, from 1.
    copy: u64,
}

impl GiftCopy {
    /// Returns the name of this giver's item.
    fn name(self, giver: Uuid) -> String {
        format!("{}/{}/{giver}", self.line, self.copy)
    }
}

impl Mark {
    fn read(name: &str, line: &Line) -> Option<Self> {
        let mut parts = name.split('/');
        let place = GiftCopy { line: parts.next()?.parse().ok()?, copy: parts.next()?.parse().ok()? };
        let created_ms = line.fields.get(CREATED)?.parse().ok()?;
        let by = Attempt { id: parts.next()?.parse().ok()?, created_ms, sure: line.fields.contains_key(SURE) };
        Some(Self { place, by })
    }
}

impl Marked {
    fn from_object(object: Option<&Object>) -> Self {
        let Some(Object::Counters(map)) = object else { return Self::default() };
        let mut marks: Vec<Mark> = map.lines().iter().filter_map(|(name, line)| Mark::read(name, line)).collect();
        marks.sort_by_key(|mark| mark.by.rank());
        Self(marks)
    }

    fn of_line(&self, line: Uuid) -> impl Iterator<Item = &Mark> {
        self.0.iter().filter(move |mark| mark.place.line == line)
    }

    /// Returns how many givers have marked this item.
    pub fn givers(&self, item: &Item) -> u64 {
        self.of_line(line_id(item)).filter(|mark| mark.by.sure).count() as u64
    }

    /// Returns the copy to claim: the one that this giver has already begun to claim, or the first without a final mark.
    fn place(&self, line: Uuid, requested: u64, giver: Uuid) -> Option<GiftCopy> {
        let own = self.of_line(line).find(|mark| mark.by.id == giver).map(|mark| mark.place);
        let is_free = |place: &GiftCopy| !self.of_line(line).any(|mark| mark.place == *place && mark.by.sure);
        own.or_else(|| (1..=requested).map(|copy| GiftCopy { line, copy }).find(is_free))
    }

    /// Returns the attempts to claim this copy.
    fn attempts(&self, place: GiftCopy) -> Vec<Attempt> {
        self.0.iter().filter(|mark| mark.place == place).map(|mark| mark.by).collect()
    }
}

impl Marks {
    /// Creates the marks of the cluster with this token, stored in `objects`.
    pub(crate) fn new(objects: Objects, token: &str) -> Self {
        Self { objects, name_key: blake3::derive_key("bookend frontend gift marks v1", token.as_bytes()) }
    }

    pub async fn load(&self, list: Uuid) -> Result<Marked, ObjectsError> {
        Ok(Marked::from_object(self.objects.read(&self.key(list)).await?.as_ref()))
    }

    /// Returns whether this giver has marked a copy of this gift.
    pub fn is_by(&self, giver: &Buyer, gift: &Gift, marked: &Marked) -> bool {
        let giver = self.giver(gift.list, giver);
        marked.of_line(line_id(&gift.item)).any(|mark| mark.by.id == giver && mark.by.sure)
    }

    /// Marks a copy and returns the marks of the list; `None` if other givers have marked all wanted copies.
    ///
    /// # Errors
    /// [`ListError`] if there is no quorum, or the list has too many marks.
    pub(super) async fn take(&self, gift: &Gift, giver: &Buyer) -> Result<Option<Marked>, ListError> {
        let taken = self.claim(gift, self.giver(gift.list, giver)).await;
        if taken.is_err() {
            // Remove the unfinished attempt, so that other givers do not wait for it. If that fails, the next one removes it.
            let _ = self.remove(gift, giver, |mark| !mark.by.sure).await;
        }
        taken
    }

    async fn claim(&self, gift: &Gift, giver: Uuid) -> Result<Option<Marked>, ListError> {
        let line = line_id(&gift.item);
        for _ in 0..MAX_READS {
            let marked = Marked::from_object(self.objects.certain(&self.key(gift.list)).await?.as_ref());
            let Some(place) = marked.place(line, gift.requested, giver) else { return Ok(None) };
            let name = place.name(giver);
            match claim::next(&marked.attempts(place), giver, clock::now_ms()) {
                ClaimStep::Done => return Ok(Some(marked)),
                // Try the next free copy.
                ClaimStep::Taken => (),
                ClaimStep::Wait => tokio::time::sleep(READ_PAUSE).await,
                ClaimStep::Write => {
                    let write = |map: &mut CounterMap, Author { actor, stamp }| {
                        map.add(actor, &name, 1)?;
                        map.set(actor, &name, CREATED, &stamp.to_string(), stamp).map(drop)
                    };
                    self.change(gift.list, write).await?;
                }
                ClaimStep::Confirm => {
                    let confirm = |map: &mut CounterMap, Author { actor, stamp }| {
                        match map.set(actor, &name, SURE, "1", stamp) {
                            // Another giver has removed the attempt as abandoned. The next read shows it.
                            Ok(_) | Err(EditError::NotThere) => Ok(()),
                            Err(error) => Err(error),
                        }
                    };
                    self.change(gift.list, confirm).await?;
                }
                ClaimStep::Remove(id) => {
                    let remove = |map: &mut CounterMap, author: Author| {
                        let name = place.name(id);
                        // The attempt may have become final since.
                        let stays = id != giver && map.field(&name, SURE).is_some();
                        if stays { Ok(()) } else { map.remove(author.actor, &name).map(drop) }
                    };
                    self.change(gift.list, remove).await?;
                }
            }
        }
        Err(ObjectsError::Unreachable.into())
    }

    /// Removes this giver's marks from a line.
    pub async fn take_back(&self, gift: &Gift, giver: &Buyer) -> Result<(), ListError> {
        self.remove(gift, giver, |_| true).await
    }

    async fn remove(&self, gift: &Gift, giver: &Buyer, which: impl Fn(&Mark) -> bool) -> Result<(), ListError> {
        let (line, giver) = (line_id(&gift.item), self.giver(gift.list, giver));
        let remove = |map: &mut CounterMap, author: Author| {
            let marked = Marked::from_object(Some(&Object::Counters(map.clone())));
            let mut own = marked.of_line(line).filter(|mark| mark.by.id == giver && which(mark));
            own.try_for_each(|mark| map.remove(author.actor, &mark.place.name(giver)).map(drop))
        };
        self.change(gift.list, remove).await
    }

    /// Changes the marks of a list at a quorum.
    async fn change(
        &self,
        list: Uuid,
        edit: impl FnOnce(&mut CounterMap, Author) -> Result<(), EditError>,
    ) -> Result<(), ListError> {
        let edit = |object: &mut Object, author: Author| {
            edit(counters(object)?, author).map_err(ListEditError::from)?;
            object.fits(&LIST_LIMITS).map_err(|error| ListError::Wrong(error.to_string()))
        };
        let changed = self.objects.change(&self.key(list), empty_map, edit).await?;
        if changed.quorum { Ok(()) } else { Err(ObjectsError::Uncertain.into()) }
    }

    fn key(&self, list: Uuid) -> Key {
        // A kind and 64 hexadecimal digits always form a valid key.
        Key::from_parts("gift", blake3::keyed_hash(&self.name_key, list.as_bytes()))
            .unwrap_or_else(|_| unreachable!("a hash is short and visible"))
    }

    /// Returns the giver's id on this list. It is different on each list.
    fn giver(&self, list: Uuid, giver: &Buyer) -> Uuid {
        short(blake3::keyed_hash(&self.name_key, format!("{list}/{}", giver.as_str()).as_bytes()))
    }
}

/// Returns the name of a line's marks. The line's own text may be too long for a name.
fn line_id(item: &Item) -> Uuid {
    short(blake3::hash(item.to_string().as_bytes()))
}

fn short(hash: blake3::Hash) -> Uuid {
    let mut half = [0; 16];
    half.copy_from_slice(&hash.as_bytes()[..16]);
    Uuid::from_bytes(half)
}

#[cfg(test)]
mod tests {
    use super::*;

    const LINE: Uuid = Uuid::from_u128(1);

    /// Creates marks from copy number, giver, and whether the mark is final; the earliest first.
    fn marked(marks: &[(u64, u128, bool)]) -> Marked {
        let mark = |(at, (copy, id, sure)): (u64, &(u64, u128, bool))| Mark {
            place: GiftCopy { line: LINE, copy: *copy },
            by: Attempt { id: Uuid::from_u128(*id), created_ms: at, sure: *sure },
        };
        Marked((0..).zip(marks).map(mark).collect())
    }

    #[test]
    fn giver_resumes_their_copy_or_takes_the_first_free_one() {
        let marked = marked(&[(1, 7, true), (2, 8, false), (3, 9, true)]);
        let copy = |requested, giver| marked.place(LINE, requested, Uuid::from_u128(giver)).map(|place| place.copy);
        assert_eq!((copy(3, 9), copy(3, 8), copy(3, 5)), (Some(3), Some(2), Some(2)));
        assert_eq!((copy(1, 5), copy(1, 7)), (None, Some(1)));
        let other = marked.place(Uuid::from_u128(2), 1, Uuid::from_u128(5));
        assert_eq!(other.map(|place| place.copy), Some(1), "another line is another gift");
    }

    #[test]
    fn a_mark_is_read_as_it_was_written_and_other_items_are_ignored() {
        let (mut map, actor) = (CounterMap::new(), crdt::Actor::from_bits(1));
        let name = GiftCopy { line: LINE, copy: 2 }.name(Uuid::from_u128(7));
        for item in [name.as_str(), "1/2", "x/2/y", &format!("{LINE}/x/{LINE}")] {
            map.add(actor, item, 1).expect("an edit");
            map.set(actor, item, CREATED, "5", 5).expect("it is there");
        }
        let read = |map: &CounterMap| Marked::from_object(Some(&Object::Counters(map.clone()))).0;
        let by = Attempt { id: Uuid::from_u128(7), created_ms: 5, sure: false };
        assert_eq!(read(&map), [Mark { place: GiftCopy { line: LINE, copy: 2 }, by }]);
        map.set(actor, &name, SURE, "1", 6).expect("it is there");
        assert!(read(&map)[0].by.sure);
    }

    #[test]
    fn every_line_has_a_name_of_its_own_that_fits() {
        let words = |text: &str| line_id(&Item::Words(text.into()));
        assert_ne!(words("A red kite"), words("A red kite."));
        let long = GiftCopy { line: words(&"é".repeat(120)), copy: u64::MAX }.name(LINE);
        assert!(long.len() <= LIST_LIMITS.name, "{long}");
    }
}
