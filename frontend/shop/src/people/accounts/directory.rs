//! Where the account of an e-mail address is stored.
//!
//! An account is stored in a table that is named after the address as the member typed it at sign-up. The table that is
//! named after the address's [comparison form](super::spelling) has the account itself, or a *reference* to it: a record with
//! the account's id and address, but without a password. So an account is found under every spelling, and an address has one
//! account.

use super::record::{self, RECORD, Record};
use super::spelling::comparison_form;
use super::{AccountError, LOOK_PAUSE};
use crate::common::claim;
use domain::account::Email;
use records::{Contents, ObjectsError, Store, StoreError, Table};
use serve::clock;
use uuid::Uuid;
use wire::cart::Key;

/// Maximum reads of a table while other visitors sign up with the same address.
const MAX_LOOKS: usize = 20;
/// The group of the tables of accounts.
const GROUP: &str = "account";

/// The name of an account's table.
pub(super) type Name = [u8; 32];

/// Finds accounts by e-mail address.
pub(super) struct Directory {
    store: Store,
    names: [u8; 32],
}

impl Directory {
    /// Creates the directory of the accounts in this store. `names` is the key of the hash that names them.
    pub(super) fn new(store: Store, names: [u8; 32]) -> Self {
        Self { store, names }
    }

    /// Returns the name that all spellings of an address share.
    pub(super) fn common_name(&self, email: &Email) -> Name {
        self.name(&comparison_form(email))
    }

    fn name_as_typed(&self, email: &Email) -> Name {
        self.name(email.as_str())
    }

    fn name(&self, address: &str) -> Name {
        blake3::keyed_hash(&self.names, address.as_bytes()).into()
    }

    /// Returns the account of an address and the name of its table. An account that was created with exactly this spelling
    /// comes first, because an account without its reference does not keep others from taking another spelling.
    pub(super) async fn find(&self, email: &Email) -> Result<Option<(Name, Record)>, AccountError> {
        let (typed, common) = (self.name_as_typed(email), self.common_name(email));
        let mut locations = self.locations(typed).await?;
        if common != typed {
            locations.extend(self.locations(common).await?);
        }
        let home = locations.iter().find(|(at, to)| at == to).or(locations.first()).map_or(typed, |(_, to)| *to);
        // Always read the table, even if it was read before: the number of reads must not reveal whether there is an account.
        Ok(self.account_at(home).await?.map(|account| (home, account)))
    }

    /// Returns, for each account and reference in a table, the name of this table and that of the account's table.
    async fn locations(&self, name: Name) -> Result<Vec<(Name, Name)>, AccountError> {
        let accounts = record::accounts(&self.see(name).await?);
        Ok(accounts.iter().map(|account| (name, self.name_as_typed(&account.email))).collect())
    }

    /// Returns the account that is stored in the table with this name. References do not count.
    pub(super) fn account_in(&self, name: Name, table: &Contents) -> Option<Record> {
        record::accounts(table).into_iter().find(|account| self.name_as_typed(&account.email) == name)
    }

    /// Reads the account that is stored under this name. References do not count.
    pub(super) async fn account_at(&self, name: Name) -> Result<Option<Record>, AccountError> {
        Ok(self.account_in(name, &self.see(name).await?))
    }

    /// Returns a page of the names of all tables, and the key after which the next page begins.
    pub(super) async fn names(&self, after: Option<&Key>) -> Result<(Vec<Name>, Option<Key>), AccountError> {
        let (names, next) = self.store.names(GROUP, after).await?;
        Ok((names.iter().filter_map(|name| Some(blake3::Hash::from_hex(name).ok()?.into())).collect(), next))
    }

    /// Stores a new account, unless its address has one. Returns the name of its table.
    pub(super) async fn add(&self, mine: &Record) -> Result<Name, AccountError> {
        let home = self.name_as_typed(&mine.email);
        let claimed = match self.claim(home, mine).await {
            Ok(()) => self.refer_to(mine).await,
            Err(error) => Err(error),
        };
        let Err(error) = claimed else { return Ok(home) };
        let withdrawn = self.remove(mine).await;
        // The removal has reached a quorum, so the account certainly does not exist.
        if error == AccountError::Unsure && withdrawn.is_ok() {
            Err(ObjectsError::Unreachable.into())
        } else {
            Err(error)
        }
    }

    /// Stores a reference, so that an account is found under every spelling of its address.
    ///
    /// # Errors
    /// [`AccountError::Taken`] if another account is found under them.
    async fn refer_to(&self, account: &Record) -> Result<(), AccountError> {
        let common = self.common_name(&account.email);
        if common == self.name_as_typed(&account.email) {
            return Ok(());
        }
        // The reference is a new attempt, and expires some time after this moment.
        let reference = Record { password: None, created_ms: clock::now_ms(), sure: false, ..account.clone() };
        self.claim(common, &reference).await
    }

    /// Removes an account and its reference. The reference goes first: alone, it would block the address.
    pub(super) async fn remove(&self, account: &Record) -> Result<(), AccountError> {
        let (home, common) = (self.name_as_typed(&account.email), self.common_name(&account.email));
        self.withdraw(common, account.id).await?;
        if common == home {
            return Ok(());
        }
        self.withdraw(home, account.id).await?;
        // `add_reference` may have written it again between the two steps.
        self.withdraw(common, account.id).await
    }

    async fn withdraw(&self, name: Name, id: Uuid) -> Result<(), AccountError> {
        Ok(self.table(name).change(|edit| record::remove(edit, id, id)).await?)
    }

    async fn claim(&self, name: Name, mine: &Record) -> Result<(), AccountError> {
        for _ in 0..MAX_LOOKS {
            let seen = record::attempts(&self.see(name).await?);
            match claim::next(&seen, mine.id, clock::now_ms()) {
                claim::ClaimStep::Done => return Ok(()),
                claim::ClaimStep::Taken => return Err(AccountError::Taken),
                claim::ClaimStep::Wait => tokio::time::sleep(LOOK_PAUSE).await,
                claim::ClaimStep::Write => {
                    // An attempt that is not sure is no account, so a failure here has no effect.
                    self.table(name).put(&RECORD, &mine.id.to_string(), mine).await.map_err(|error| match error {
                        StoreError::Objects(ObjectsError::Full) => ObjectsError::Full,
                        _ => ObjectsError::Unreachable,
                    })?;
                }
                claim::ClaimStep::Remove(id) => {
                    let removed = self.table(name).change(|edit| record::remove(edit, id, mine.id)).await;
                    removed.map_err(|_| ObjectsError::Unreachable)?;
                }
                claim::ClaimStep::Confirm => return self.confirm(name, mine).await,
            }
        }
        Err(AccountError::Busy)
    }

    /// Marks the attempt as sure. From here on it may be the account, even if this returns an error.
    async fn confirm(&self, name: Name, mine: &Record) -> Result<(), AccountError> {
        self.table(name).change(|edit| claim::confirm(edit, &mine.id.to_string())).await?;
        let seen = self.see(name).await.map_err(|_| AccountError::Unsure)?;
        match claim::next(&record::attempts(&seen), mine.id, clock::now_ms()) {
            claim::ClaimStep::Done => Ok(()),
            claim::ClaimStep::Taken | claim::ClaimStep::Remove(_) => Err(AccountError::Taken),
            claim::ClaimStep::Write | claim::ClaimStep::Confirm | claim::ClaimStep::Wait => Err(AccountError::Busy),
        }
    }

    /// Returns an account's table as a quorum knows it.
    pub(super) async fn see(&self, name: Name) -> Result<Contents, AccountError> {
        Ok(self.table(name).certain().await?)
    }

    pub(super) fn table(&self, name: Name) -> Table {
        self.store.table(GROUP, blake3::Hash::from_bytes(name)).with_quorum()
    }

    /// Adds the reference of the account with exactly this address, and takes it back if the member has deleted the account meanwhile.
    pub(super) async fn add_reference(&self, email: &Email) -> Result<(), AccountError> {
        let home = self.name_as_typed(email);
        let Some(account) = self.account_at(home).await? else { return Ok(()) };
        let result = self.refer_to(&account).await;
        if self.account_at(home).await?.is_none_or(|current| current.id != account.id) {
            return self.withdraw(self.common_name(email), account.id).await;
        }
        result
    }
}
