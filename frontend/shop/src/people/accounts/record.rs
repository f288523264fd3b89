//! Reads and writes the object of an account. An object belongs to one e-mail address. It is a map of counters with an item for
//! each attempt to sign up with that address, named by the account's id.
//!
//! An attempt becomes the account when it is marked as `sure`; `claim` decides when. This module does not wait or hash.

use super::password::StoredPassword;
use super::sign_outs;
use crate::common::claim::Attempt;
use crdt::{Actor, Content, Context, CounterMap, EditError, Line, Object};
use domain::account::Email;
use std::collections::BTreeMap;
use uuid::Uuid;

const EMAIL: &str = "email";
const PASSWORD: &str = "password";
const NORMALISED_PASSWORD: &str = "password-nfc";
const CREATED: &str = "created";
const SURE: &str = "sure";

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

impl Record {
    fn read(name: &str, line: &Line) -> Option<Self> {
        let field = |name| line.fields.get(name);
        Some(Self {
            id: name.parse().ok()?,
            email: field(EMAIL)?.parse().ok()?,
            password: field(PASSWORD)
                .cloned()
                .map(|hash| StoredPassword { hash, normalised: field(NORMALISED_PASSWORD).cloned() }),
            created_ms: field(CREATED)?.parse().ok()?,
            sure: field(SURE).is_some(),
        })
    }

    fn line(&self) -> Line {
        let mut fields = BTreeMap::from([
            (EMAIL.to_owned(), self.email.as_str().to_owned()),
            (CREATED.to_owned(), self.created_ms.to_string()),
        ]);
        if let Some(StoredPassword { hash, normalised }) = self.password.clone() {
            fields.insert(PASSWORD.to_owned(), hash);
            fields.extend(normalised.map(|hash| (NORMALISED_PASSWORD.to_owned(), hash)));
        }
        Line { fields, ..Line::from_count(1) }
    }

    fn attempt(&self) -> Attempt {
        Attempt { id: self.id, created_ms: self.created_ms, sure: self.sure }
    }
}

/// Returns all attempts and accounts in an object, the earliest first.
fn records(object: Option<&Object>) -> Vec<Record> {
    let Some(Content::Counters { items }) = object.map(Object::content) else { return Vec::new() };
    let mut records: Vec<Record> = items.iter().filter_map(|(name, line)| Record::read(name, line)).collect();
    records.sort_by_key(|record| record.attempt().rank());
    records
}

/// Returns the same records as [`claim`](crate::common::claim) needs them.
pub(super) fn attempts(object: Option<&Object>) -> Vec<Attempt> {
    records(object).iter().map(Record::attempt).collect()
}

/// Returns the accounts in an object, and the references to accounts that are stored in another object. There is normally one.
/// There can be more after frontends stopped at the worst moment; then the first one counts, which is the earliest.
pub(super) fn accounts(object: Option<&Object>) -> Vec<Record> {
    let mut records = records(object);
    records.retain(|record| record.sure);
    records
}

/// Writes an attempt.
pub(super) fn write(map: &mut CounterMap, actor: Actor, stamp: u64, record: &Record) -> Result<(), EditError> {
    let lines = [(record.id.to_string(), record.line())].into();
    // The empty context replaces nothing.
    map.put(actor, &Context::default(), &lines, stamp).map(|_| ())
}

/// Marks an attempt as the account, unless it has been removed.
pub(super) fn confirm(map: &mut CounterMap, actor: Actor, stamp: u64, id: Uuid) -> Result<(), EditError> {
    set(map, actor, stamp, id, (SURE, "1"))
}

/// Sets the password of an account, unless the account has been removed.
pub(super) fn set_password(
    map: &mut CounterMap,
    actor: Actor,
    stamp: u64,
    id: Uuid,
    kept: &StoredPassword,
) -> Result<(), EditError> {
    // The normalised hash of an earlier password may remain. It has another salt than the new hash, so it is ignored.
    if let Some(normalised) = &kept.normalised {
        set(map, actor, stamp, id, (NORMALISED_PASSWORD, normalised))?;
    }
    set(map, actor, stamp, id, (PASSWORD, &kept.hash))
}

fn set(map: &mut CounterMap, actor: Actor, stamp: u64, id: Uuid, field: (&str, &str)) -> Result<(), EditError> {
    match map.set(actor, &id.to_string(), field.0, field.1, stamp) {
        Ok(_) | Err(EditError::NotThere) => Ok(()),
        Err(error) => Err(error),
    }
}

/// Removes an attempt. One that is sure is only removed if it is `mine`.
pub(super) fn remove(map: &mut CounterMap, actor: Actor, id: Uuid, mine: Uuid) -> Result<(), EditError> {
    let name = id.to_string();
    if id != mine && map.field(&name, SURE).is_some() {
        return Ok(());
    }
    sign_outs::clear(map, actor, id)?;
    map.remove(actor, &name).map(|_| ())
}

#[cfg(test)]
mod tests {
    use super::*;

    const ACTOR: Actor = Actor::from_bits(1);

    fn kept(hash: &str) -> StoredPassword {
        StoredPassword { hash: hash.into(), normalised: None }
    }

    /// Returns the first account of an object.
    fn account(object: Option<&Object>) -> Option<Record> {
        accounts(object).into_iter().next()
    }

    /// Creates an attempt with this id and time.
    fn attempt(id: u128, created_ms: u64) -> Record {
        let email = "ada@example.org".parse().expect("an address");
        Record { id: Uuid::from_u128(id), email, password: Some(kept("$kept")), created_ms, sure: false }
    }

    #[test]
    fn an_attempt_is_an_account_once_it_is_sure_and_keeps_its_fields() {
        let mut map = CounterMap::new();
        let mine = attempt(7, 1000);
        write(&mut map, ACTOR, 1000, &mine).expect("written");
        assert!(records(Some(&Object::Counters(map.clone()))) == vec![mine.clone()]);
        assert!(account(Some(&Object::Counters(map.clone()))).is_none());
        confirm(&mut map, ACTOR, 1001, mine.id).expect("written");
        let found = account(Some(&Object::Counters(map.clone()))).expect("an account");
        assert!(found == Record { sure: true, ..mine.clone() });
        set_password(&mut map, ACTOR, 1002, mine.id, &kept("$new")).expect("written");
        let found = account(Some(&Object::Counters(map.clone()))).expect("an account");
        assert!(found.password == Some(kept("$new")) && found.sure);
    }

    #[test]
    fn a_removed_attempt_is_not_restored_by_a_mark() {
        let mut map = CounterMap::new();
        let mine = attempt(7, 1000);
        write(&mut map, ACTOR, 1000, &mine).expect("written");
        remove(&mut map, Actor::from_bits(2), mine.id, mine.id).expect("removed");
        confirm(&mut map, ACTOR, 1001, mine.id).expect("nothing to mark");
        assert!(records(Some(&Object::Counters(map))).is_empty());
    }

    #[test]
    fn of_two_accounts_of_one_address_the_earlier_one_counts() {
        let mut map = CounterMap::new();
        for record in [attempt(1, 2000), attempt(2, 1000)] {
            write(&mut map, ACTOR, 1000, &record).expect("written");
            confirm(&mut map, ACTOR, 1001, record.id).expect("written");
        }
        assert!(account(Some(&Object::Counters(map))).expect("an account").id == Uuid::from_u128(2));
    }
}
