//! Reads and extends the record of changes, which the catalogs keep in their journals.

use super::{CatalogAnswer, Catalogs, CatalogsError};
use config::Member;
use domain::change::Change;
use domain::note::Note;
use domain::{Cause, ItemId, Problem, timeouts};
use serve::CallError;
use wire::change::{ChangeQuery, NoteRequest};
use wire::paths;

impl Catalogs {
    /// Returns the changes that a query asks for, newest first. A catalog knows the entries that it has read of the other journals.
    pub async fn changes(&self, query: &ChangeQuery) -> Result<Vec<Change>, CatalogsError> {
        let ask = |member: Member| async move {
            let result = self.replicas.caller().post(&member, paths::READ_CHANGES, query, timeouts::REQUEST).await;
            result.map(CatalogAnswer::Answer)
        };
        if query.containing.is_none() {
            return self.first_answer(ask).await;
        }
        // The frontend searches the record on a timer. That takes no turn, so that the reads of a single client keep alternating.
        self.first_answer_among(|catalogs| catalogs.fleet().ready(), ask).await
    }

    /// Writes a note into the record, at any catalog. If one does not answer in time, the note may be written twice, which is
    /// better than losing it.
    ///
    /// # Errors
    /// The refusal of the last catalog that was asked, or 503.
    pub async fn note(&self, cause: &Cause, item: Option<ItemId>, note: &Note) -> Result<(), Problem> {
        let request = NoteRequest { cause: cause.clone(), item, text: note.to_string(), note: Some(note.clone()) };
        let mut answer = Err(Problem::from(CatalogsError(self.fleet().summary())));
        for member in self.ready_in_turn() {
            let noted: Result<(), _> =
                self.replicas.caller().post(&member, paths::NOTE_CHANGE, &request, timeouts::REQUEST).await;
            answer = match noted {
                Ok(()) => return Ok(()),
                Err(CallError::Refused { problem, .. }) => Err(*problem),
                Err(error) => Err(Problem::from(CatalogsError(error.to_string()))),
            };
        }
        answer
    }
}
