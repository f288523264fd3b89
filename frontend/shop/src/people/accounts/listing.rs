//! Lists all accounts, for operators.

use super::{AccountError, Accounts};
use domain::Problem;
use domain::account::Email;
use futures::{StreamExt as _, TryStreamExt as _, stream};
use tier_clients::objects::Listing;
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
        let page = self.objects.list(Listing::Kind("account"), after).await.map_err(AccountError::from)?;
        let load = |key: Key| async move {
            let object = self.objects.certain(&key).await?;
            Ok::<_, Problem>(self.directory.account_at(&key, object.as_ref()))
        };
        let accounts: Vec<_> = stream::iter(page.keys).map(load).buffered(MAX_READS).try_collect().await?;
        Ok((accounts.into_iter().flatten().map(|account| (account.email, account.id)).collect(), page.next))
    }
}
