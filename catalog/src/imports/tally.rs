//! The results of an import.

use super::stock_count::CountReport;
use domain::ItemId;
use domain::message::{Message, ReadingNote};
use std::collections::HashMap;
use stock::command::{NewBook, Shelved};
use wire::import::{ArchivedBooks, Deletions, Excerpt};

/// The results of an import.
#[derive(Clone, Debug, Default)]
pub(crate) struct Tally {
    pub(crate) added: u64,
    pub(crate) changed: u64,
    pub(crate) warnings: Vec<Message>,
    pub(crate) count: CountReport,
    /// Known books whose units differ from those in the file, which is no stock count.
    pub(crate) not_recounted: u64,
    pub(crate) deletions: Deletions,
    pub(crate) archived: ArchivedBooks,
    /// Rows that brought no book.
    pub(crate) left_out: Excerpt<Message>,
    /// The covers from the file's own archive.
    pub(crate) covers: u64,
    pub(crate) failed_covers: Excerpt<Message>,
}

impl Tally {
    /// Notes about new books, the count and the covers.
    pub(crate) fn notes(&self) -> Vec<Message> {
        let failed = &self.failed_covers;
        let mut notes = [self.warnings.clone(), self.count.notes()].concat();
        notes.extend(
            (self.covers + failed.number > 0).then(|| ReadingNote::CoversImported(self.covers, failed.number).into()),
        );
        notes.extend_from_slice(&failed.first);
        notes
    }
}

/// What an import does to a book.
#[derive(Clone, Copy)]
pub(super) enum Effect {
    Add,
    Change,
    /// Offers an archived book again, which is also a change.
    BringBack,
}

/// The effects that the plan expects for books whose ids it knows.
pub(super) type Effects = HashMap<ItemId, Effect>;

/// Completes a home's answer to a batch with what the plan expects. If the first answer was lost, the repeated batch finds its
/// books imported already, and the home counts none of them.
pub(super) fn with_effects(shelved: Shelved, batch: &[NewBook], effects: &Effects) -> Shelved {
    let mut planned = Shelved::default();
    for book in batch.iter().filter(|book| !shelved.taken.contains(&book.id) && !shelved.incomplete.contains(&book.id))
    {
        match if book.drawn { Some(&Effect::Add) } else { effects.get(&book.id) } {
            Some(Effect::Add) => planned.added += 1,
            Some(Effect::Change) => planned.changed += 1,
            Some(Effect::BringBack) => planned.brought_back += 1,
            None => (),
        }
    }
    Shelved {
        added: shelved.added.max(planned.added),
        changed: shelved.changed.max(planned.changed + planned.brought_back),
        brought_back: shelved.brought_back.max(planned.brought_back),
        ..shelved
    }
}
