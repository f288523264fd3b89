//! Remembers what staff have said about the values in uploaded tables, such as a till's word for a cancelled receipt.

use book_files::plain_table::{Meaning, RowAnswers, RowFilter};
use domain::Problem;
use records::{Edit, Kind, Store, Table};

const ANSWER: Kind<Meaning> = Kind::json("answer ", "json");

#[derive(Clone)]
pub struct UploadAnswers(Table);

impl UploadAnswers {
    pub(crate) fn new(store: &Store) -> Self {
        Self(store.table("shop", "upload-answers"))
    }

    /// Applies the earlier answers to a filter, and then the `new` ones.
    pub async fn apply(&self, filter: &mut RowFilter, new: &RowAnswers) -> Result<(), Problem> {
        if !filter.questions.is_empty() {
            filter.apply(&RowAnswers { by_key: self.0.certain().await?.all(&ANSWER), ..RowAnswers::default() });
            filter.apply(new);
        }
        Ok(())
    }

    /// Stores the answers of a filter that differ from its proposals, or from earlier answers.
    pub async fn remember(&self, filter: &RowFilter) -> Result<(), Problem> {
        let store = |edit: &mut Edit| {
            for (_, value) in filter.values() {
                let earlier = edit.get(&ANSWER, &value.key).or(value.proposal);
                if let Some(meaning) = value.meaning.filter(|meaning| Some(*meaning) != earlier) {
                    edit.put(&ANSWER, &value.key, &meaning);
                }
            }
        };
        Ok(self.0.change(store).await?)
    }
}
