//! The results of an import.

use super::stock_count::CountReport;
use domain::message::{Message, ReadingNote};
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
