//! Reads and writes the table of an account. A table belongs to one e-mail address. It has a record for each attempt to sign up with
//! that address, under the account's id.
//!
//! An attempt becomes the account when it is marked as `sure`; `claim` decides when. This module does not wait or hash.

use super::password::StoredPassword;
use super::sign_outs;
use crate::common::claim::{self, Attempt};
use crate::old_formats::AnyPassword;
use domain::account::Email;
use records::{Contents, Edit, Fields, Kind};
use uuid::Uuid;

pub(super) const RECORD: Kind<Record> = Kind::fields("");
const EMAIL: &str = "email";
const PASSWORD: &str = "password";

/// An attempt to sign up, or an account.
#[derive(Clone, PartialEq, Eq)]
pub(super) struct Record {
    /// The account's id.
    pub(super) id: Uuid,
    /// The address as [`Email`] parsed it.
    pub(super) email: Email,
    /// The hashed password; `None` if none has been set.
    pub(super) password: Option<StoredPassword>,
    /// When the attempt began, in Unix milliseconds.
    pub(super) created_ms: u64,
    /// Whether it is the account.
    pub(super) sure: bool,
}

impl records::Record for Record {
    fn from_fields(key: &str, fields: &Fields) -> Option<Self> {
        let Attempt { id, created_ms, sure } = Attempt::from_fields(key, fields)?;
        let password = fields.get(PASSWORD).map(|hash| AnyPassword::from_account(hash, fields).into());
        Some(Self { id, email: fields.get(EMAIL)?.parse().ok()?, password, created_ms, sure })
    }

    fn to_fields(&self) -> Fields {
        let mut fields = self.attempt().to_fields();
        fields.insert(EMAIL.into(), self.email.as_str().into());
        fields.extend(self.password.clone().map(|password| (PASSWORD.into(), password.hash)));
        fields
    }
}

impl Record {
    const fn attempt(&self) -> Attempt {
        Attempt { id: self.id, created_ms: self.created_ms, sure: self.sure }
    }
}

/// Returns all attempts and accounts in a table, the earliest first.
fn records(table: &Contents) -> Vec<Record> {
    let mut records: Vec<Record> = table.all(&RECORD).into_values().collect();
    records.sort_by_key(|record| record.attempt().rank());
    records
}

/// Returns the same records as [`claim`] needs them.
pub(super) fn attempts(table: &Contents) -> Vec<Attempt> {
    records(table).iter().map(Record::attempt).collect()
}

/// Returns the accounts in a table, and the references to accounts that are stored in another table. There is normally one.
/// There can be more after frontends stopped at the worst moment; then the first one counts, which is the earliest.
pub(super) fn accounts(table: &Contents) -> Vec<Record> {
    records(table).into_iter().filter(|record| record.sure).collect()
}

/// Sets the password of an account, unless the account has been removed.
pub(super) fn set_password(edit: &mut Edit, id: Uuid, kept: &StoredPassword) {
    edit.update(&RECORD, &id.to_string(), |account| account.password = Some(kept.clone()));
}

/// Removes an attempt with its sign-outs. One that is sure is only removed if it is `mine`.
pub(super) fn remove(edit: &mut Edit, id: Uuid, mine: Uuid) {
    claim::remove(edit, &id.to_string(), mine);
    if !edit.has(&RECORD, &id.to_string()) {
        sign_outs::clear(edit, id);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn kept(hash: &str) -> StoredPassword {
        StoredPassword { hash: hash.into() }
    }

    /// Writes an attempt with this id and time.
    fn add_attempt(table: &mut Contents, id: u128, created_ms: u64) -> Record {
        let email = "ada@example.org".parse().expect("an address");
        let record = Record { id: Uuid::from_u128(id), email, password: Some(kept("$kept")), created_ms, sure: false };
        table.edit_as(1, |edit| edit.put(&RECORD, &record.id.to_string(), &record)).expect("room");
        record
    }

    fn confirm(table: &mut Contents, record: &Record) {
        table.edit_as(1, |edit| claim::confirm(edit, &record.id.to_string())).expect("room");
    }

    #[test]
    fn an_attempt_is_an_account_once_it_is_sure_and_keeps_its_fields() {
        let mut table = Contents::default();
        let mine = add_attempt(&mut table, 7, 1000);
        assert!(records(&table) == [mine.clone()] && accounts(&table).is_empty());
        confirm(&mut table, &mine);
        assert!(accounts(&table) == [Record { sure: true, ..mine.clone() }]);
        table.edit_as(2, |edit| set_password(edit, mine.id, &kept("$new"))).expect("room");
        assert!(accounts(&table) == [Record { sure: true, password: Some(kept("$new")), ..mine }]);
    }

    #[test]
    fn a_removed_attempt_is_not_restored_by_a_mark() {
        let mut table = Contents::default();
        let mine = add_attempt(&mut table, 7, 1000);
        table.edit_as(2, |edit| remove(edit, mine.id, mine.id)).expect("room");
        confirm(&mut table, &mine);
        assert!(table.is_empty());
    }

    #[test]
    fn of_two_accounts_of_one_address_the_earlier_one_counts() {
        let mut table = Contents::default();
        for (id, created_ms) in [(1, 2000), (2, 1000)] {
            let record = add_attempt(&mut table, id, created_ms);
            confirm(&mut table, &record);
        }
        assert!(accounts(&table)[0].id == Uuid::from_u128(2));
    }
}
