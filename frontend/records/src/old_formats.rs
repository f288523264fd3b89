//! The tables of releases up to 0.6. They are read as they are, because a replica that was away can bring one back at any time.

use crate::shard::mark;
use crdt::CounterMap;

/// Returns the position of a shard's first object that has not been replaced. These releases began a successor with a copy of all
/// items, and without the mark. Such a successor replaces the objects before it.
pub(crate) fn first_valid(objects: &[CounterMap]) -> usize {
    (0..objects.len()).rfind(|&position| objects[position].version().get(mark(position)) == 0).unwrap_or(0)
}
