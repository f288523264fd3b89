//! Staff accounts for the desk. They are items in the object of the shop's settings, so a session is checked without a request,
//! and a removed account is signed out as soon as a frontend reads the settings.

use super::AccountError;
use super::password::StoredPassword;
use crate::Shop;
use crdt::{CounterMap, EditError};
use domain::account::Password;
use domain::note::Note;
use domain::{OperatorName, Problem};
use serde::{Deserialize, Serialize};
use settings::ChangeError;
use tier_clients::objects::{Author, ObjectsError};
use uuid::Uuid;

/// The field with the account as JSON. One field, so that concurrent changes do not mix.
const FIELD: &str = "staff";
/// The field with the name of a person who was an administrator, in an item of its own.
const FORMER_FIELD: &str = "former-administrator";

/// The rights of a member of staff.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Role {
    /// Works on orders and at the counter, and looks up books.
    Seller,
    /// May do everything.
    Administrator,
}

#[derive(Serialize, Deserialize)]
pub struct StaffAccount {
    /// The name with which the person signs in.
    pub name: OperatorName,
    /// What the person may do.
    pub role: Role,
    /// New with every change, which ends the account's sessions.
    pub version: Uuid,
    password: StoredPassword,
}

impl StaffAccount {
    /// Creates an account, which is not saved yet.
    ///
    /// # Errors
    /// [`AccountError::Busy`] if too many passwords are being hashed.
    pub async fn new(shop: &Shop, name: OperatorName, role: Role, password: Password) -> Result<Self, AccountError> {
        Ok(Self { name, role, version: Uuid::new_v4(), password: shop.people.accounts.passwords.hash(password).await? })
    }

    /// Returns the account with this role and its old password.
    #[must_use]
    pub fn with_role(self, role: Role) -> Self {
        Self { role, version: Uuid::new_v4(), ..self }
    }
}

/// The item of a name in any letter case.
fn item(name: &OperatorName) -> String {
    format!("staff-{}", blake3::hash(name.as_str().to_lowercase().as_bytes()))
}

fn read(map: &CounterMap, item: &str) -> Option<StaffAccount> {
    serde_json::from_str(map.field(item, FIELD)?).ok()
}

pub fn find(shop: &Shop, name: &OperatorName) -> Option<StaffAccount> {
    shop.settings.inspect(|map| read(map, &item(name)))
}

/// Returns all accounts, by name.
pub fn all(shop: &Shop) -> Vec<StaffAccount> {
    let mut all: Vec<StaffAccount> = shop
        .settings
        .inspect(|map| Some(map.lines().keys().filter_map(|item| read(map, item)).collect()))
        .unwrap_or_default();
    all.sort_by(|one, other| one.name.cmp(&other.name));
    all
}

/// Returns the account with this name and password. The caller limits the rate of guesses.
///
/// # Errors
/// [`AccountError`] if the accounts or the password can't be checked now.
pub async fn verify(shop: &Shop, name: &OperatorName, password: &str) -> Result<Option<StaffAccount>, AccountError> {
    let Ok(password) = Password::try_from(password.to_owned()) else { return Ok(None) };
    // The accounts are in the settings. Before those are read, a right password would be called wrong.
    shop.settings.loaded().await?;
    let account = find(shop, name);
    let is_right = shop
        .people
        .accounts
        .passwords
        .is_right(password, account.as_ref().map(|account| account.password.clone()))
        .await?;
    Ok(account.filter(|_| is_right))
}

/// Why an account was not changed.
#[derive(Debug)]
pub enum StaffError {
    /// The shop would have no administrator left.
    LastAdministrator,
    /// The cart tier can't store the change.
    Store(Problem),
}

impl From<ObjectsError> for StaffError {
    fn from(error: ObjectsError) -> Self {
        Self::Store(ChangeError::from(error).into())
    }
}

/// Creates, replaces or (with `None`) removes the account with this name, and records that. Returns the role that it had.
pub async fn set(
    shop: &Shop,
    name: &OperatorName,
    account: Option<&StaffAccount>,
    by: &OperatorName,
) -> Result<Option<Role>, StaffError> {
    let item = item(name);
    let mut former = None;
    let replace = |map: &mut CounterMap, author| {
        former = read(map, &item);
        let had_administrator = has_administrator(map);
        write(map, author, &item, account).map_err(|error| StaffError::Store(ChangeError::from(error).into()))?;
        if had_administrator && !has_administrator(map) { Err(StaffError::LastAdministrator) } else { Ok(()) }
    };
    shop.settings.change(replace).await?;
    for note in notes(former.as_ref(), account) {
        shop.changes.record(by, note).await;
    }
    Ok(former.map(|account| account.role))
}

/// Returns the names of those who were removed as administrators, or made sellers.
pub fn former_administrators(shop: &Shop) -> Vec<OperatorName> {
    let names =
        |map: &CounterMap| map.lines().keys().filter_map(|item| map.field(item, FORMER_FIELD)?.parse().ok()).collect();
    shop.settings.inspect(|map| Some(names(map))).unwrap_or_default()
}

/// Whether two names are those of one account.
pub fn is_same_name(one: &OperatorName, other: &OperatorName) -> bool {
    item(one) == item(other)
}

pub(super) fn has_administrator(map: &CounterMap) -> bool {
    map.lines().keys().filter_map(|item| read(map, item)).any(|account| account.role == Role::Administrator)
}

fn write(
    map: &mut CounterMap,
    Author { actor, stamp }: Author,
    item: &str,
    account: Option<&StaffAccount>,
) -> Result<(), EditError> {
    let former_item = format!("former-{item}");
    let is_administrator = |account: &StaffAccount| account.role == Role::Administrator;
    if account.is_some_and(is_administrator) {
        map.remove(actor, &former_item)?;
    } else if let Some(former) = read(map, item).filter(is_administrator) {
        map.add(actor, &former_item, 1)?;
        map.set(actor, &former_item, FORMER_FIELD, former.name.as_str(), stamp)?;
    }
    map.remove(actor, item)?;
    let Some(account) = account else { return Ok(()) };
    map.add(actor, item, 1)?;
    map.set(actor, item, FIELD, &serde_json::json!(account).to_string(), stamp).map(drop)
}

fn notes<'a>(former: Option<&'a StaffAccount>, new: Option<&'a StaffAccount>) -> Vec<Note> {
    match (former, new) {
        (None, None) => Vec::new(),
        (None, Some(new)) => vec![match new.role {
            Role::Administrator => Note::AdministratorAdded(new.name.clone()),
            Role::Seller => Note::SellerAdded(new.name.clone()),
        }],
        (Some(former), None) => vec![Note::AccountRemoved(former.name.clone())],
        (Some(former), Some(new)) => {
            let role = (former.role != new.role).then(|| match new.role {
                Role::Administrator => Note::MadeAdministrator(new.name.clone()),
                Role::Seller => Note::MadeSeller(new.name.clone()),
            });
            role.into_iter()
                .chain((former.password != new.password).then_some(Note::PasswordChanged(new.name.clone())))
                .collect()
        }
    }
}
