//! Lists all accounts, for operators.

use super::Accounts;
use domain::Problem;
use domain::account::Email;
use futures::{StreamExt as _, TryStreamExt as _, stream};
use uuid::Uuid;
use wire::cart::Key;

/// Maximum accounts that are loaded concurrently.
const MAX_READS: usize = 32;

impl Accounts {
    /// Returns a page of the accounts' addresses and ids, and the key after which the next page starts.
    ///
    /// # Errors
    /// 503 if too few cart replicas answer.
    pub async fn list(&self, after: Option<&Key>) -> Result<(Vec<(Email, Uuid)>, Option<Key>), Problem> {
        let (names, next) = self.directory.names(after).await?;
        let load = |name| async move { self.directory.account_at(name).await };
        let accounts: Vec<_> = stream::iter(names).map(load).buffered(MAX_READS).try_collect().await?;
        Ok((accounts.into_iter().flatten().map(|account| (account.email, account.id)).collect(), next))
    }
}
