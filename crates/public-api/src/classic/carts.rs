//! The classic cart APIs: carts by title, products and users.
//!
//! As published, these APIs identify books by title. Prices have the same form as in the rest of the classic API.

use super::Nothing;
use domain::account::Email;
use domain::item::Versions;
use domain::{Money, Quantity};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The response to a successful write: `{"message": "…", "status": "Success", "validation_code": 200}`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct Done {
    /// A human-readable message.
    pub message: String,
    /// `Success`.
    #[cfg_attr(feature = "openapi", schema(pattern = "^Success$"))]
    pub status: String,
    /// 200.
    #[cfg_attr(feature = "openapi", schema(minimum = 200, maximum = 200))]
    pub validation_code: u16,
}

impl Done {
    /// Creates a response with this message.
    pub fn new(message: impl Into<String>) -> Self {
        Self { message: message.into(), status: "Success".into(), validation_code: 200 }
    }
}

/// A line of a cart.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct InCart {
    /// The book's title.
    pub name: String,
    /// Price of one unit in the shop's currency, a JSON number.
    pub price: Money,
    /// The book's topic.
    pub category: String,
    /// The number of units.
    pub qty: u64,
}

/// The contents of a cart: `{"response": [...]}`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct CartLines {
    /// The lines, sorted by book id.
    pub response: Vec<InCart>,
}

/// A page of the operator's list of carts: `{"response": [...], "next": …}`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct Owners {
    /// The ids of the carts, which are the userids of their owners.
    pub response: Vec<String>,
    /// The value of `after` for the next page; `null` on the last page.
    pub next: Option<String>,
}

/// A request to add books to a cart.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AddToCart {
    /// The e-mail address of the cart's owner.
    pub email: Email,
    /// The quantity of each title.
    #[serde(deserialize_with = "crate::whole::quantities")]
    pub cart: BTreeMap<String, Quantity>,
}

/// A request to create a user, or to store a user's cart.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct StoreUser {
    pub email: Email,
    /// The quantity of each title.
    #[serde(default, deserialize_with = "crate::whole::some_quantities")]
    pub cart: Option<BTreeMap<String, Quantity>>,
    /// The version of the cart that was read.
    #[serde(default, alias = "version")]
    pub context: Option<String>,
    /// It is ignored, so that a client can send back the whole user that it has read.
    #[serde(default)]
    pub userid: serde::de::IgnoredAny,
}

/// All titles, or a page of them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct Products {
    /// The titles, sorted by book id.
    pub products: Vec<String>,
    /// Always empty.
    pub message: Nothing,
    /// `Success`.
    #[cfg_attr(feature = "openapi", schema(pattern = "^Success$"))]
    pub status: String,
    /// 200.
    #[cfg_attr(feature = "openapi", schema(minimum = 200, maximum = 200))]
    pub validation_code: u16,
}

impl Products {
    /// Creates a response with these titles.
    pub fn found(products: Vec<String>) -> Self {
        Self { products, message: Nothing {}, status: "Success".into(), validation_code: 200 }
    }
}

/// The stock of a book, and the version of this information.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct Stocked {
    /// The book's title.
    pub name: String,
    /// The last known number of copies in stock; never negative.
    pub quantity: u64,
    /// For each catalog actor that changed the stock, the number of its last change that `quantity` includes.
    #[cfg_attr(feature = "openapi", schema(value_type = BTreeMap<String, u64>))]
    pub version: Versions,
}

/// A book: `{"product": {...}, "message": {}, "status": "Success", "validation_code": 200}`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct Product {
    /// The book.
    pub product: Stocked,
    /// Always empty.
    pub message: Nothing,
    /// `Success`.
    #[cfg_attr(feature = "openapi", schema(pattern = "^Success$"))]
    pub status: String,
    /// 200, or 201 if units were added.
    #[cfg_attr(feature = "openapi", schema(minimum = 200, maximum = 201))]
    pub validation_code: u16,
}

impl Product {
    /// Creates a response with this product.
    pub fn found(validation_code: u16, product: Stocked) -> Self {
        Self { product, message: Nothing {}, status: "Success".into(), validation_code }
    }
}

/// A user with an account, and their cart.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct UserState {
    /// The email address.
    pub email: Email,
    /// The userid, which can be used in requests instead of the email address.
    pub userid: String,
    /// The quantity of each title in the cart.
    pub cart: BTreeMap<String, u64>,
    /// The signed version of the cart in this response.
    pub context: String,
}

/// A user: `{"user": {...}, "message": {}, "status": "Success", "validation_code": 200}`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct User {
    /// The user.
    pub user: UserState,
    /// Always empty.
    pub message: Nothing,
    /// `Success`.
    #[cfg_attr(feature = "openapi", schema(pattern = "^Success$"))]
    pub status: String,
    /// 200, or 201 if the user is new.
    #[cfg_attr(feature = "openapi", schema(minimum = 200, maximum = 201))]
    pub validation_code: u16,
}

impl User {
    /// Creates a response with this user.
    pub fn found(validation_code: u16, user: UserState) -> Self {
        Self { user, message: Nothing {}, status: "Success".into(), validation_code }
    }
}

/// A user in the operator's list.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct ListedUser {
    /// The email address.
    pub email: Email,
    /// The userid, which is also the id of the cart.
    pub userid: String,
}

/// A page of the list of users: `{"response": [...], "next": …}`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct Users {
    /// The users.
    pub response: Vec<ListedUser>,
    /// The value of `after` for the next page; `null` on the last page.
    pub next: Option<String>,
}
