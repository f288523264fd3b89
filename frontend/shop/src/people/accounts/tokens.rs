//! API tokens, with which tills and other programs work on orders.
//!
//! Like staff accounts, they are items in the object of the shop's settings: a token is checked without a request, and every
//! frontend follows a change when it reads the settings. An item is named after the hash of its secret, which is not stored.

use crate::Shop;
use crdt::CounterMap;
use domain::note::Note;
use domain::{OperatorName, Problem};
use serde::{Deserialize, Serialize};
use serve::clock;
use tier_clients::objects::Author;
use uuid::Uuid;

/// The start of every secret. It tells an API token from the operator's token.
pub const PREFIX: &str = "bookend_";
/// Maximum characters of a token's name. Its author's name is longer.
pub const MAX_NAME_LENGTH: usize = 50;
/// Maximum tokens of a shop.
pub const MAX_TOKENS: usize = 100;
/// The field with the token as JSON.
const FIELD: &str = "token";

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
    /// What it may do.
    pub role: TokenRole,
    /// When it was created, in Unix milliseconds.
    pub created_ms: u64,
    /// The administrator who created it.
    pub created_by: OperatorName,
}

impl ApiToken {
    /// Returns the name under which its changes are recorded.
    pub fn author(&self) -> OperatorName {
        format!("{} (API)", self.name).parse().unwrap_or_else(|_| self.name.clone())
    }
}

/// A secret is random and long, so a fast hash without a salt is enough.
fn item(secret: &str) -> String {
    format!("token-{}", blake3::hash(secret.as_bytes()))
}

fn read(map: &CounterMap, item: &str) -> Option<ApiToken> {
    serde_json::from_str(map.field(item, FIELD)?).ok()
}

/// Returns the token with this secret.
///
/// # Errors
/// 503 if this frontend has never read the tokens, and can't now.
pub async fn find(shop: &Shop, secret: &str) -> Result<Option<ApiToken>, Problem> {
    shop.settings.loaded().await?;
    Ok(shop.settings.inspect(|map| read(map, &item(secret))))
}

/// Returns all tokens, by name.
pub fn all(shop: &Shop) -> Vec<ApiToken> {
    let mut all: Vec<ApiToken> = shop
        .settings
        .inspect(|map| Some(map.lines().keys().filter_map(|item| read(map, item)).collect()))
        .unwrap_or_default();
    all.sort_by(|one, other| one.name.cmp(&other.name));
    all
}

/// Creates a token, and returns its secret.
///
/// # Errors
/// If the cart tier can't store it.
pub async fn create(shop: &Shop, name: OperatorName, role: TokenRole, by: &OperatorName) -> Result<String, Problem> {
    let secret = format!("{PREFIX}{}{}", Uuid::new_v4().simple(), Uuid::new_v4().simple());
    let token = ApiToken { id: Uuid::new_v4(), name, role, created_ms: clock::now_ms(), created_by: by.clone() };
    let item = item(&secret);
    let json = serde_json::json!(token).to_string();
    let add = |map: &mut CounterMap, Author { actor, stamp }| {
        map.add(actor, &item, 1)?;
        map.set(actor, &item, FIELD, &json, stamp).map(drop)
    };
    shop.settings.edit(add).await?;
    let note = match role {
        TokenRole::Reader => Note::ReaderTokenCreated,
        TokenRole::Accountant => Note::AccountantTokenCreated,
        TokenRole::Manager => Note::ManagerTokenCreated,
        TokenRole::Seller => Note::SellerTokenCreated,
    };
    shop.changes.record(by, note(token.name.clone())).await;
    Ok(secret)
}

/// Revokes a token, if it exists.
///
/// # Errors
/// If the cart tier can't store the change.
pub async fn revoke(shop: &Shop, id: Uuid, by: &OperatorName) -> Result<(), Problem> {
    let mut revoked = None;
    let remove = |map: &mut CounterMap, author: Author| {
        let item = map.lines().into_keys().find(|item| read(map, item).is_some_and(|token| token.id == id));
        revoked = item.as_ref().and_then(|item| read(map, item));
        item.map_or(Ok(()), |item| map.remove(author.actor, &item).map(drop))
    };
    shop.settings.edit(remove).await?;
    if let Some(token) = revoked {
        shop.changes.record(by, Note::TokenRevoked(token.name.clone())).await;
    }
    Ok(())
}
