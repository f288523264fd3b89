//! Objects of the cart tier: their keys, and the messages between frontends and replicas.
//!
//! The crate `crdt` defines objects and merges them.

mod difference;
mod digest;
mod layout;
mod places;

use crdt::{Actor, Content, Context, Object};
use derive_more::Display;
use domain::NotValid;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::fmt;
use std::str::FromStr;
use uuid::{Builder, Uuid, Version};

pub use difference::{LayoutDiff, LayoutDiffError};
pub use digest::Digest;
pub use layout::{Epoch, Holder, Layout, LayoutChangeError, LayoutRequest, Layouts, PlacedBy};
pub use places::{COPIES, Places};

/// Maximum keys or objects of a request between tiers.
pub const MAX_KEYS: usize = 1024;

/// Maximum keys of a page of a replica's key list.
pub const MAX_LISTED: u32 = 500;

/// The field of an item with the category of its book. The index of categories is built from it.
pub const CATEGORY: &str = "category";

/// The field of an item with the price, in whole cents, at which its book was last added to the cart.
pub const PRICE_CENTS: &str = "price_cents";

/// Days for which a browser keeps its session, and a guest's cart is kept after its last change.
pub const GUEST_DAYS: u16 = 90;

/// Makes the id of a browser's session from a random UUID. It has version 8, while the id of an account has version 4. So a cart
/// replica can tell a guest's cart from a member's.
pub const fn new_session_id(random: Uuid) -> Uuid {
    Builder::from_custom_bytes(random.into_bytes()).into_uuid()
}

/// The key of an object: its kind, a slash, and its name, such as `cart/7d0c…`.
///
/// 1 to 200 bytes of visible ASCII; a kind has 1 to 16 lower-case letters.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, Display)]
#[serde(try_from = "String", into = "String")]
pub struct Key(String);

impl Key {
    /// Maximum bytes of a key.
    pub const MAX: usize = 200;

    /// The key of the object of this `kind` with this `name`.
    ///
    /// # Errors
    /// [`NotValid`] if the key would be invalid.
    pub fn from_parts(kind: &str, name: impl fmt::Display) -> Result<Self, NotValid> {
        format!("{kind}/{name}").try_into()
    }

    /// The whole key.
    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// The kind of the object: `cart`, `list`, `gift`, `account`, `lookup`.
    pub fn kind(&self) -> &str {
        self.0.split('/').next().unwrap_or_default()
    }

    /// Whether it is the cart of a session with an id from [`new_session_id`]. Only its cookie leads to such a cart.
    pub fn is_cart_of_guest(&self) -> bool {
        self.kind() == "cart" && Uuid::try_parse(self.name()).is_ok_and(|id| id.get_version() == Some(Version::Custom))
    }

    /// The name of the object, unique in its kind.
    pub fn name(&self) -> &str {
        self.0.split_once('/').map_or("", |(_, name)| name)
    }
}

impl TryFrom<String> for Key {
    type Error = NotValid;
    fn try_from(text: String) -> Result<Self, NotValid> {
        let wrong =
            NotValid("a key is a kind in small letters, a slash and a name, up to 200 visible ASCII characters");
        let (kind, name) = text.split_once('/').ok_or(wrong.clone())?;
        let kind_fits = (1..=16).contains(&kind.len()) && kind.bytes().all(|byte| byte.is_ascii_lowercase());
        let name_fits = !name.is_empty() && name.bytes().all(|byte| byte.is_ascii_graphic());
        if kind_fits && name_fits && text.len() <= Self::MAX { Ok(Self(text)) } else { Err(wrong) }
    }
}

impl FromStr for Key {
    type Err = NotValid;
    fn from_str(text: &str) -> Result<Self, NotValid> {
        text.to_owned().try_into()
    }
}

impl From<Key> for String {
    fn from(key: Key) -> Self {
        key.0
    }
}

/// A request for a replica's copy of an object.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ReadRequest {
    pub key: Key,
    /// The epoch of the layouts that the caller knows. Replicas omit it, because they exchange layouts separately.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub epoch: Option<Epoch>,
}

/// A page of the keys that a replica holds.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct KeyPage {
    /// The keys, sorted.
    pub keys: Vec<Key>,
    /// Whether the replica has every write that met its quorum, for the keys that it holds under the current layout.
    pub whole: bool,
    /// The layouts that the replica knows.
    pub layouts: Layouts,
}

/// A replica's answer to [`ReadRequest`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ReadReply {
    /// Its copy of the object.
    Copy {
        /// `None` if it has no copy.
        object: Option<Object>,
        /// Whether the answer counts towards a quorum. It does not while the replica is still being filled, because it may lack
        /// a write that met its quorum.
        counts: bool,
    },
    /// The caller knows older layouts. It has to ask again, under these.
    Behind(Box<Layouts>),
}

/// The actor of a process of the shop, made of random bits. It differs from every browser's actor.
pub const fn shop_actor(random: u128) -> Actor {
    Actor::from_bits(random & !BROWSER_BIT)
}

/// Whether an actor can belong to a browser, which edits its own copy. A browser can't write as a process of the shop, because
/// their actors differ in the first bit.
pub const fn is_browser_actor(actor: Actor) -> bool {
    u128::from_be_bytes(actor.bytes()) & BROWSER_BIT != 0
}

const BROWSER_BIT: u128 = 1 << 127;

/// A request to merge a state into the replica's copy: idempotent, in any order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Merge {
    pub key: Key,
    pub object: Object,
    /// Names of replicas that lack this state. The receiver sends it to them when they are up.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub owed: Vec<String>,
    /// The epoch of the layouts that the writer knows. Replicas omit it, because they exchange layouts separately.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub epoch: Option<Epoch>,
}

impl Merge {
    /// A request without owed replicas and without an epoch.
    pub fn new(key: Key, object: Object) -> Self {
        Self { key, object, owed: Vec::new(), epoch: None }
    }
}

/// The result of a [`Merge`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Merged {
    /// The state is on this replica's disk.
    Stored,
    /// The state is invalid and will never be accepted; nothing changed. The reason names the field.
    Refused(String),
    /// The writer knows older layouts. It has to write again, under these.
    Behind(Box<Layouts>),
}

/// A request to delete an object if it is still in the given state.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DeleteRequest {
    pub key: Key,
    pub digest: Digest,
}

/// What a replica knows about layouts. Two replicas exchange this: request and answer have the same form.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct LayoutKnowledge {
    /// The layouts; `None` if the replica knows none yet.
    pub layouts: Option<Layouts>,
    /// The version of the latest layout for which its data is complete; 0 for none.
    pub whole: u32,
    /// The random id of its process. Until a process knows a layout, it accepts no writes, and the data on its disk is not
    /// trusted.
    pub birth: String,
}

/// The layout status of a replica, for operators.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LayoutReport {
    /// The layouts that the replica knows.
    pub layouts: Layouts,
    /// The version of the latest layout for which its data is complete.
    pub whole: u32,
}

/// The number of objects that a replica has in each bucket; empty buckets are omitted.
pub type BucketCounts = BTreeMap<u16, u64>;

/// The visible content of an object, and the version that was read.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ObjectView {
    /// The content; `None` if the object does not exist.
    pub object: Option<Content>,
    /// The version that was read, to be sent with the next [`Put`].
    pub context: Context,
}

/// A request to replace the version of an object that the caller has read.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Put {
    /// The version to replace. If it is omitted, nothing is replaced.
    #[serde(default)]
    pub context: Context,
    pub object: Content,
}

/// The result of a [`Put`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Written {
    /// The version that the caller now knows.
    pub context: Context,
    /// Number of replicas that have stored it so far.
    pub acks: usize,
}

/// The digest of each bucket; empty buckets are omitted.
pub type BucketDigests = BTreeMap<u16, Digest>;

/// The digest of each object in a bucket.
pub type ObjectDigests = BTreeMap<Key, Digest>;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_browsers_actor_is_never_one_of_the_shop() {
        for random in [0, 7, u128::MAX] {
            assert!(!is_browser_actor(shop_actor(random)));
        }
        assert!(is_browser_actor(Actor::from_bits(u128::MAX)) && is_browser_actor(Actor::from_bits(1 << 127)));
    }

    #[test]
    fn a_key_has_a_kind_and_a_name() {
        let key: Key = "cart/7d0c".parse().expect("a key");
        assert_eq!((key.kind(), key.name(), key.to_string().as_str()), ("cart", "7d0c", "cart/7d0c"));
        assert_eq!(Key::from_parts("list", "a/b").expect("a name may have slashes").name(), "a/b");
        let long = format!("cart/{}", "x".repeat(Key::MAX));
        for wrong in
            ["", "cart", "cart/", "/x", "Cart/x", "cart/a b", "cart/ä", "averyveryverylongkind/x", long.as_str()]
        {
            assert!(wrong.parse::<Key>().is_err(), "{wrong:?}");
        }
    }
}
