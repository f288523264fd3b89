//! Which books to rebalance besides those that change: all of them, once with each replica that can give units.
//!
//! A book that was checked while a replica was away was not checked with that replica. So a replica that returns causes a new
//! pass over all books. The driver reads them by id, page by page.

use domain::ItemId;
use journal::ActorId;
use std::collections::BTreeSet;

/// The progress of the passes over all books.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Sweep {
    /// The replicas with which every book was checked, and every change since.
    done: BTreeSet<ActorId>,
    /// The current pass: the replicas that have been there from its start, and the last book that was checked.
    under_way: Option<(BTreeSet<ActorId>, Option<ItemId>)>,
}

/// The next page of books to check.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Page {
    /// The last book of the previous page; `None` for the first page.
    pub after: Option<ItemId>,
}

impl Sweep {
    /// Returns the next page to check now that the replicas `there` are available; `None` if no pass is due.
    pub fn next(&mut self, there: &BTreeSet<ActorId>) -> Option<Page> {
        self.done.retain(|actor| there.contains(actor));
        if let Some((with, _)) = &mut self.under_way {
            with.retain(|actor| there.contains(actor));
        } else if !there.is_subset(&self.done) {
            self.under_way = Some((there.clone(), None));
        }
        self.under_way.as_ref().map(|(_, after)| Page { after: *after })
    }

    /// Records that the page was checked up to `last`; `None` if there was no further book.
    pub fn looked_at(&mut self, last: Option<ItemId>) {
        match (&mut self.under_way, last) {
            (Some((_, after)), Some(last)) => *after = Some(last),
            (under_way, None) => self.done = under_way.take().map_or_default(|(with, _)| with),
            (None, Some(_)) => (),
        }
    }

    /// Starts a new pass, because changes were missed.
    pub fn missed_some(&mut self) {
        *self = Self::default();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const A: ActorId = ActorId::from_bits(1);
    const B: ActorId = ActorId::from_bits(2);
    const FIRST: Option<Page> = Some(Page { after: None });

    fn there(actors: &[ActorId]) -> BTreeSet<ActorId> {
        actors.iter().copied().collect()
    }

    fn done(with: &[ActorId]) -> Sweep {
        Sweep { done: there(with), under_way: None }
    }

    #[test]
    fn all_books_are_looked_at_once_a_page_at_a_time() {
        let mut sweep = Sweep::default();
        assert_eq!(sweep.next(&there(&[])), None, "without other replicas there is nothing to share");
        assert_eq!(sweep.next(&there(&[A])), FIRST);
        sweep.looked_at(Some(ItemId(7)));
        assert_eq!(sweep.next(&there(&[A])), Some(Page { after: Some(ItemId(7)) }));
        sweep.looked_at(None);
        assert_eq!(sweep.next(&there(&[A])), None);
    }

    #[test]
    fn a_replica_that_is_new_or_was_away_causes_a_new_pass() {
        assert_eq!(done(&[A]).next(&there(&[A, B])), FIRST);
        let mut sweep = done(&[A]);
        assert_eq!(sweep.next(&there(&[])), None);
        assert_eq!(sweep.next(&there(&[A])), FIRST);
    }

    #[test]
    fn a_pass_does_not_count_for_a_replica_that_left_during_it() {
        let mut sweep = Sweep::default();
        assert_eq!(sweep.next(&there(&[A, B])), FIRST);
        sweep.looked_at(Some(ItemId(7)));
        assert_eq!(sweep.next(&there(&[A])), Some(Page { after: Some(ItemId(7)) }));
        sweep.looked_at(None);
        assert_eq!(sweep, done(&[A]));
        assert_eq!(sweep.next(&there(&[A, B])), FIRST);
    }

    #[test]
    fn missed_changes_cause_a_new_pass() {
        let mut sweep = done(&[A]);
        sweep.missed_some();
        assert_eq!(sweep.next(&there(&[A])), FIRST);
    }
}
