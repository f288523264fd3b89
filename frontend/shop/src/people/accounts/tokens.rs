//! API tokens, with which tills and other programs work on orders.
//!
//! Like staff accounts, they are records in the table of the shop's settings: a token is checked without a request, and every
//! frontend follows a change when it reads the settings. A token's key is the hash of its secret, which is not stored.
//!
//! A token belongs to an administrator, and works only while that person is one. Another administrator can take it over.

use super::staff::{is_former_administrator, is_same_name};
use crate::Shop;
use domain::note::Note;
use domain::{OperatorName, Problem};
use records::{Contents, Edit, Kind};
use serde::{Deserialize, Serialize};
use serve::clock;
use uuid::Uuid;

/// The start of every secret. It tells an API token from the operator's token.
pub const PREFIX: &str = "bookend_";
/// Maximum characters of a token's name. Its author's name is longer.
pub const MAX_NAME_LENGTH: usize = 50;
/// Maximum tokens of a shop.
pub const MAX_TOKENS: usize = 100;
const TOKEN: Kind<ApiToken> = Kind::json("token-", "token");

/// The rights of a token.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum TokenRole {
    Reader,
    /// Also sells, changes orders, and receives books.
    Seller,
    /// Also corrects invoices and credits amounts.
    Accountant,
    /// Also changes books, prices and stock, records returns and refunds, imports a till's sales, and downloads reports.
    Manager,
}

/// An API token, without its secret.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct ApiToken {
    /// Identifies the token in forms.
    pub id: Uuid,
    /// What it is for, such as `Till`.
    pub name: OperatorName,
    pub role: TokenRole,
    pub created_ms: u64,
    pub created_by: OperatorName,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub taken_over_by: Option<OperatorName>,
}

impl ApiToken {
    /// Returns the administrator with whose account the token ends.
    pub fn owner(&self) -> &OperatorName {
        self.taken_over_by.as_ref().unwrap_or(&self.created_by)
    }

    /// Whether its owner has been removed or made a seller. `table` is that of the settings.
    pub fn has_ended(&self, table: &Contents) -> bool {
        is_former_administrator(table, self.owner())
    }

    /// Returns the name under which its changes are recorded.
    pub fn author(&self) -> OperatorName {
        format!("{} (API)", self.name).parse().unwrap_or_else(|_| self.name.clone())
    }
}

/// A secret is random and long, so a fast hash without a salt is enough.
fn key(secret: &str) -> String {
    blake3::hash(secret.as_bytes()).to_string()
}

/// Returns the token with this secret, unless it has ended.
///
/// # Errors
/// 503 if this frontend has never read the tokens from a quorum, and can't now.
pub async fn find(shop: &Shop, secret: &str) -> Result<Option<ApiToken>, Problem> {
    let table = shop.settings.load_confirmed().await?;
    Ok(table.get(&TOKEN, &key(secret)).filter(|token| !token.has_ended(&table)))
}

/// Returns all tokens, by name.
pub fn all(shop: &Shop) -> Vec<ApiToken> {
    let mut all: Vec<ApiToken> = shop.settings.contents().unwrap_or_default().all(&TOKEN).into_values().collect();
    all.sort_by(|one, other| one.name.cmp(&other.name));
    all
}

/// Creates a token, and returns its secret.
pub async fn create(shop: &Shop, name: OperatorName, role: TokenRole, by: &OperatorName) -> Result<String, Problem> {
    let secret = format!("{PREFIX}{}{}", Uuid::new_v4().simple(), Uuid::new_v4().simple());
    let token = ApiToken {
        id: Uuid::new_v4(),
        name,
        role,
        created_ms: clock::now_ms(),
        created_by: by.clone(),
        taken_over_by: None,
    };
    shop.settings.change(|edit| edit.put(&TOKEN, &key(&secret), &token)).await?;
    let note = match role {
        TokenRole::Reader => Note::ReaderTokenCreated,
        TokenRole::Accountant => Note::AccountantTokenCreated,
        TokenRole::Manager => Note::ManagerTokenCreated,
        TokenRole::Seller => Note::SellerTokenCreated,
    };
    shop.changes.record(by, note(token.name.clone())).await;
    Ok(secret)
}

/// Makes an administrator the owner of a token. Returns whether the token exists.
pub async fn take_over(shop: &Shop, id: Uuid, by: &OperatorName) -> Result<bool, Problem> {
    let change = |edit: &mut Edit| {
        let (key, token) = edit.all(&TOKEN).into_iter().find(|(_, token)| token.id == id)?;
        edit.put(&TOKEN, &key, &ApiToken { taken_over_by: Some(by.clone()), ..token.clone() });
        Some(token)
    };
    let Some(token) = shop.settings.change(change).await? else { return Ok(false) };
    if !is_same_name(token.owner(), by) {
        shop.changes.record(by, Note::TokenTakenOver(token.name)).await;
    }
    Ok(true)
}

/// Removes the tokens of an administrator who has left.
pub(super) fn remove_all_of(edit: &mut Edit, owner: &OperatorName) {
    for (key, token) in edit.all(&TOKEN) {
        if is_same_name(token.owner(), owner) {
            edit.remove(&TOKEN, &key);
        }
    }
}

/// Revokes a token, if it exists.
pub async fn revoke(shop: &Shop, id: Uuid, by: &OperatorName) -> Result<(), Problem> {
    let remove = |edit: &mut Edit| {
        let (key, _) = edit.all(&TOKEN).into_iter().find(|(_, token)| token.id == id)?;
        edit.remove(&TOKEN, &key)
    };
    if let Some(token) = shop.settings.change(remove).await? {
        shop.changes.record(by, Note::TokenRevoked(token.name.clone())).await;
    }
    Ok(())
}
