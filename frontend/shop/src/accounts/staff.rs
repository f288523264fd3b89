//! Staff accounts for the desk. They are items in the object of the shop's settings, so a session is checked without a request,
//! and a removed account is signed out as soon as a frontend reads the settings.

use super::AccountError;
use super::password::StoredPassword;
use crate::Shop;
use clients::objects::Author;
use crdt::CounterMap;
use domain::account::Password;
use domain::{OperatorName, Problem};
use serde::{Deserialize, Serialize};
use uuid::Uuid;

/// The field with the account as JSON. One field, so that concurrent changes do not mix.
const FIELD: &str = "staff";

/// The rights of a member of staff.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Role {
    /// Works on orders and at the counter, and looks up books.
    Seller,
    /// May do everything.
    Administrator,
}

/// A staff account.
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
        Ok(Self { name, role, version: Uuid::new_v4(), password: shop.accounts.passwords.hash(password).await? })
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

/// Returns the account with this name.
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
    let is_right =
        shop.accounts.passwords.is_right(password, account.as_ref().map(|account| account.password.clone())).await?;
    Ok(account.filter(|_| is_right))
}

/// Creates or replaces an account.
///
/// # Errors
/// If the cart tier can't store it.
pub async fn save(shop: &Shop, account: &StaffAccount) -> Result<(), Problem> {
    let item = item(&account.name);
    let account = serde_json::json!(account).to_string();
    let replace = |map: &mut CounterMap, Author { actor, stamp }| {
        map.remove(actor, &item)?;
        map.add(actor, &item, 1)?;
        map.set(actor, &item, FIELD, &account, stamp).map(drop)
    };
    Ok(shop.settings.edit(replace).await?)
}

/// Removes an account.
///
/// # Errors
/// If the cart tier can't store the change.
pub async fn remove(shop: &Shop, name: &OperatorName) -> Result<(), Problem> {
    Ok(shop.settings.edit(|map, author| map.remove(author.actor, &item(name)).map(drop)).await?)
}
