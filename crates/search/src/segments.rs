//! Decides which segments to merge. Fewer segments make searches faster, but a merge rewrites all books in them.

/// A segment is merged with all smaller ones when these have at least one book for this many of its own. So each book is
/// rewritten only a few times, however many are added.
const MERGE_RATIO: u64 = 8;
/// Minimum number of small segments for a merge.
const MIN_SEGMENTS: usize = 4;

/// The size of a segment, in books.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Size {
    /// Books that are not deleted.
    pub(crate) alive: u64,
    /// Deleted books, which still take time in searches.
    pub(crate) dead: u64,
}

/// Returns the index of the first segment to merge with all after it. `parts` must be sorted from the largest to the smallest.
/// `None` if a merge is not worth it.
pub(crate) fn gathered(parts: &[Size]) -> Option<usize> {
    let first = (0..parts.len()).find(|first| {
        let (part, behind) = (parts[*first], &parts[first + 1..]);
        let smaller: u64 = part.dead + behind.iter().map(|part| part.alive + part.dead).sum::<u64>();
        smaller > 0 && smaller * MERGE_RATIO >= part.alive
    })?;
    (first == 0 || parts.len() - first >= MIN_SEGMENTS).then_some(first)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn first(alive: &[u64]) -> Option<usize> {
        gathered(&alive.iter().map(|alive| Size { alive: *alive, dead: 0 }).collect::<Vec<_>>())
    }

    #[test]
    fn segments_of_similar_size_are_merged_and_small_ones_if_there_are_many() {
        assert_eq!((first(&[]), first(&[7])), (None, None));
        assert_eq!(first(&[600, 400]), Some(0));
        assert_eq!(first(&[1_000, 125]), Some(0));
        assert_eq!(first(&[1_000, 124]), None);
        assert_eq!(first(&[1_000_000, 1, 1, 1]), None, "three are few");
        assert_eq!(first(&[1_000_000, 1, 1, 1, 1]), Some(1));
    }

    #[test]
    fn a_segment_with_many_deleted_books_is_rewritten() {
        assert_eq!(gathered(&[Size { alive: 1_000, dead: 124 }]), None);
        assert_eq!(gathered(&[Size { alive: 1_000, dead: 125 }]), Some(0));
    }

    #[test]
    fn small_commits_cause_few_rewrites_and_few_segments() {
        let (mut parts, mut moved) = (Vec::<u64>::new(), 0);
        for _ in 0..10_000 {
            parts.push(100);
            parts.sort_unstable_by(|a, b| b.cmp(a));
            if let Some(first) = first(&parts) {
                let books = parts.drain(first..).sum();
                moved += books;
                parts.push(books);
            }
            assert!(parts.len() <= 12, "{parts:?}");
        }
        assert!(moved < 40_000_000, "{moved} books were moved");
    }
}
