//! Descriptions of the classic endpoints for carts, products and users, including those for the operator.

use super::classic::cursor;
use domain::account::Email;
use domain::item::Versions;
use domain::sale::Basket;
use domain::{ItemId, Money, Quantity};
use public_api::classic::carts::{
    CartLines, Done, InCart, ListedUser, Owners, Product, Products, Stocked, User, UserState, Users,
};
use serde_json::{Value, json};
use serve::params::MAX_LIMIT;
use utoipa::openapi::request_body::{RequestBody, RequestBodyBuilder};
use utoipa::openapi::schema::{AdditionalProperties, ObjectBuilder, OneOfBuilder, Schema, Type};
use utoipa::openapi::{ContentBuilder, RefOr, Required};
use web::cursor::Cursor;
use web::openapi::{CLASSIC, Described, body, key, query, reference, whole, words};

const TITLE: &str = "RPCs for Dummies.";
const EMAIL: &str = "ada@example.org";
const USER: &str = "7d0c1f7e-9d0f-4b51-9a36-0c9b2f4f5a11";

const ACCESS: &str = "The cart belongs to a session. Send the session cookie, and identify that session's customer in \
    `userid` or `email`. The operator's token gives access to every cart.";
const OPERATOR_ONLY: &str =
    "Send the operator's token in `Authorization: Bearer`. To get the next page, send `next` as `after`.";
const NO_TOKEN: (u16, &str) =
    (401, "A token is required. Send Authorization: Bearer followed by the content of operator.token.");
const OTHER_CLUSTER: (u16, &str) = (403, "This is a replica of another cluster than the one you named.");
const NO_CARTS: (u16, &str) = (404, "This shop has no carts and no lists.");
const MISSING: (u16, &str) = (400, "userid is missing.");
const NO_SESSION: (u16, &str) = (401, "Send the session cookie of this cart.");
const NOT_YOURS: (u16, &str) = (403, "The session cookie belongs to another user.");
const NO_BOOK: (u16, &str) = (404, "The shop has no book called Nothing.");
const NONE_LEFT: (u16, &str) = (409, "No unit of RPCs for Dummies. is left.");
const TOO_LARGE: (u16, &str) = (413, "The body is larger than this route allows.");
const UNREADABLE: (u16, &str) = (415, "Send the body as application/json or application/x-www-form-urlencoded.");
const WRONG: (u16, &str) = (422, "userid must be a text string.");
const UNAVAILABLE: (u16, &str) = (503, "The catalog is temporarily unavailable. Try again in a moment.");
const TOO_OFTEN: (u16, &str) = (429, "There have been too many attempts; nothing was done. Try again in 1 s.");

fn object(fields: &[(&str, RefOr<Schema>)]) -> ObjectBuilder {
    let object = ObjectBuilder::new().schema_type(Type::Object);
    let object =
        fields.iter().fold(object, |object, (name, schema)| object.property(*name, schema.clone()).required(*name));
    object.additional_properties(Some(AdditionalProperties::<Schema>::FreeForm(false)))
}

fn text() -> RefOr<Schema> {
    words().min_length(Some(1)).into()
}

/// Schema of a name that may also be a number.
fn name() -> RefOr<Schema> {
    OneOfBuilder::new().item(text()).item(ObjectBuilder::new().schema_type(Type::Number)).into()
}

/// A request body with these fields, as JSON or as a form.
fn fields(fields: &[(&str, RefOr<Schema>)], example: &Value, description: &str) -> RequestBody {
    body(object(fields), object(fields), example, description)
}

fn line() -> RequestBody {
    let example = json!({"userid": USER, "item_name": TITLE});
    fields(&[("userid", name()), ("item_name", name())], &example, "The cart and the book.")
}

pub(in crate::api) fn insert() -> Described {
    Described::new(CLASSIC, "insert", "Add one copy of a book to a cart", ACCESS)
        .takes_body(line())
        .answers(200, "Added.", &Done::new("One more is in the cart."))
        .refuses_classic(&[
            MISSING,
            NO_SESSION,
            NOT_YOURS,
            NO_BOOK,
            NONE_LEFT,
            TOO_LARGE,
            UNREADABLE,
            WRONG,
            TOO_OFTEN,
            UNAVAILABLE,
        ])
}

pub(in crate::api) fn delete() -> Described {
    Described::new(CLASSIC, "delete", "Remove one copy of a book from a cart", ACCESS)
        .takes_body(line())
        .answers(200, "Removed.", &Done::new("One less is in the cart."))
        .refuses_classic(&[
            MISSING,
            NO_SESSION,
            NOT_YOURS,
            (404, "Item 2 is not in the cart."),
            TOO_LARGE,
            UNREADABLE,
            WRONG,
            UNAVAILABLE,
        ])
}

pub(in crate::api) fn list_all() -> Described {
    let price = Money::from_cents(2000).unwrap_or_default();
    let response = vec![InCart { name: TITLE.into(), price, category: "distributed systems".into(), qty: 2 }];
    Described::new(CLASSIC, "listAll", "Show a cart", ACCESS)
        .takes_body(fields(&[("userid", name())], &json!({"userid": USER}), "The cart."))
        .answers(200, "The lines.", &CartLines { response })
        .refuses_classic(&[MISSING, NO_SESSION, NOT_YOURS, NO_CARTS, TOO_LARGE, UNREADABLE, WRONG, UNAVAILABLE])
}

fn ada(validation_code: u16) -> User {
    let user = UserState {
        // `EMAIL` is valid.
        email: EMAIL.parse().unwrap_or_else(|_| unreachable!("an address")),
        userid: USER.into(),
        cart: [(TITLE.to_owned(), 2)].into(),
        context: format!("1..00000000.{}~2x2", "5e".repeat(32)),
    };
    User::found(validation_code, user)
}

/// Schema of the quantities of titles.
fn titles() -> ObjectBuilder {
    ObjectBuilder::new()
        .schema_type(Type::Object)
        .property_names(Some(words().min_length(Some(1)).build()))
        .additional_properties(Some(reference::<Quantity>()))
        .max_properties(Some(Basket::MAX_LINES))
}

fn json_only(schema: ObjectBuilder, example: Value, description: &str) -> RequestBody {
    let content = ContentBuilder::new().schema(Some(schema)).example(Some(example)).build();
    let body = RequestBodyBuilder::new().description(Some(description)).required(Some(Required::True));
    body.content("application/json", content).build()
}

pub(in crate::api) fn store_user() -> Described {
    let schema = object(&[("email", reference::<Email>())]).property("cart", titles());
    let schema = ["context", "version", "userid"]
        .into_iter()
        .fold(schema, |schema, name| schema.property(name, ObjectBuilder::new().schema_type(Type::String)));
    let example = json!({"email": EMAIL, "cart": {TITLE: 3}, "context": ada(200).user.context});
    Described::new(
        CLASSIC,
        "storeUser",
        "Create a user, or store a cart",
        "Without `context`, it creates the user as `/createuser` does, with `cart` as the first cart. To store a cart, send the \
         `context` that `GET /user` has returned, also under the name `version`. Only your own changes since that version are applied, \
         so those of other clients stay. This needs the user's session cookie, or the operator's token.",
    )
    .takes_body(json_only(schema, example, "The user, the whole cart, and the version that was read."))
    .answers(200, "Stored. Returns the merged cart and its version.", &ada(200))
    .answers(201, "Created, and signed in.", &ada(201))
    .refuses_classic(&[
        (400, "cart is missing."),
        NO_SESSION,
        NOT_YOURS,
        NO_BOOK,
        (409, "An account with this email address already exists."),
        TOO_LARGE,
        (415, "The body must be sent as Content-Type: application/json."),
        (422, "context: send it as GET /user has returned it for this user."),
        TOO_OFTEN,
        UNAVAILABLE,
    ])
}

pub(in crate::api) fn add_to_cart() -> Described {
    let schema = object(&[("email", reference::<Email>()), ("cart", titles().min_properties(Some(1)).into())]);
    let example = json!({"email": EMAIL, "cart": {TITLE: 2}});
    Described::new(CLASSIC, "addToCartByTitle", "Add several books to a cart, all or none", ACCESS)
        .takes_body(json_only(schema, example, "The cart, and how many copies of each title to add."))
        .answers(200, "The cart and its version.", &ada(200))
        .refuses_classic(&[
            MISSING,
            NO_SESSION,
            NOT_YOURS,
            NO_BOOK,
            NONE_LEFT,
            TOO_LARGE,
            (415, "The body must be sent as Content-Type: application/json."),
            WRONG,
            TOO_OFTEN,
            UNAVAILABLE,
        ])
}

pub(in crate::api) fn products() -> Described {
    Described::new(
        CLASSIC,
        "productsList",
        "List all titles",
        "Sorted by book id. The `Link` header gives the URL of the next page.",
    )
    .takes([
        query("limit", false, whole(1, MAX_LIMIT as u64), "Maximum titles per page.", 10),
        query(
            "cursor",
            false,
            cursor(),
            "Where to continue, as given in the `Link` header.",
            Cursor(ItemId(1)).to_string(),
        ),
    ])
    .answers(200, "The titles.", &Products::found(vec![TITLE.into()]))
    .refuses_classic(&[
        (400, "The body is not JSON."),
        TOO_LARGE,
        UNREADABLE,
        (422, "limit is wrong: a limit must be a whole number from 1 to 1000."),
        UNAVAILABLE,
    ])
}

pub(in crate::api) fn product() -> Described {
    let stocked = Stocked { name: TITLE.into(), quantity: 15, version: Versions::default() };
    Described::new(CLASSIC, "product", "Show the stock of a book", "Looks up the book by title, ignoring case.")
        .takes([query("name", true, text(), "The title.", TITLE)])
        .answers(200, "The book.", &Product::found(200, stocked))
        .refuses_classic(&[
            (400, "name is missing."),
            NO_BOOK,
            TOO_LARGE,
            UNREADABLE,
            (422, "name must be a text string."),
            UNAVAILABLE,
        ])
}

pub(in crate::api) fn add_product() -> Described {
    let optional = || {
        object(&[("name", name()), ("quantity", whole(1, 1_000_000).into())])
            .property("id", reference::<ItemId>())
            .property("price", reference::<Money>())
            .property("category", name())
    };
    let stocked = Stocked { name: TITLE.into(), quantity: 20, version: Versions::default() };
    Described::new(
        CLASSIC,
        "addProduct",
        "Add copies of a book to the stock",
        "Send the operator's token in `Authorization: Bearer`. Retrying with the same `Idempotency-Key` does not add \
         the copies again. A new book needs `id`, `price` and `category`.",
    )
    .takes([key()])
    .takes_body(body(
        optional(),
        optional(),
        &json!({"name": TITLE, "quantity": 5}),
        "The book and the number of copies.",
    ))
    .answers(201, "Added. Returns the book with its new stock.", &Product::found(201, stocked))
    .refuses_classic(&[
        (400, "quantity is missing."),
        NO_TOKEN,
        OTHER_CLUSTER,
        (404, "Item with id 99 not found in the catalog server."),
        (409, "Item 2 is another book: RPCs for Dummies."),
        TOO_LARGE,
        UNREADABLE,
        (422, "quantity is wrong: a quantity to be added is a whole number from 1 to 1000000."),
        UNAVAILABLE,
    ])
}

pub(in crate::api) fn list_category() -> Described {
    let optional = || object(&[("category", name())]).property("after", text());
    let owners = Owners { response: vec![USER.into()], next: None };
    Described::new(CLASSIC, "listCategory", "List the carts that contain a book from a category", OPERATOR_ONLY)
        .takes_body(body(optional(), optional(), &json!({"category": "novels"}), "The category."))
        .answers(200, "The ids of the carts.", &owners)
        .refuses_classic(&[
            (400, "category is missing."),
            NO_TOKEN,
            OTHER_CLUSTER,
            NO_CARTS,
            TOO_LARGE,
            UNREADABLE,
            (422, "category must be a text string."),
            UNAVAILABLE,
        ])
}

pub(in crate::api) fn users_list() -> Described {
    let ada = ada(200).user;
    let users = Users { response: vec![ListedUser { email: ada.email, userid: ada.userid }], next: None };
    Described::new(CLASSIC, "usersList", "List all users", OPERATOR_ONLY)
        .takes([query("after", false, text(), "The `next` value from the previous page.", "5e1f")])
        .answers(200, "The users.", &users)
        .refuses_classic(&[
            (400, "The body is not JSON."),
            NO_TOKEN,
            OTHER_CLUSTER,
            NO_CARTS,
            TOO_LARGE,
            UNREADABLE,
            (422, "after must be a text string."),
            UNAVAILABLE,
        ])
}

pub(in crate::api) fn create_user() -> Described {
    Described::new(
        CLASSIC,
        "createUser",
        "Create a user",
        "Creates an account without a password and signs in. No other client can sign in to it until `PUT \
         /api/v1/session/password` sets a password.",
    )
    .takes_body(fields(&[("email", reference::<Email>())], &json!({"email": EMAIL}), "The account."))
    .answers(201, "Created, and signed in.", &ada(201))
    .refuses_classic(&[
        (400, "email is missing."),
        (401, "That token is not valid for this cluster."),
        (403, "The request was made by another site. It must come from one of this shop's pages."),
        (404, "This shop has no accounts; customers buy as guests."),
        (409, "An account with this email address already exists."),
        TOO_LARGE,
        UNREADABLE,
        (422, "email is wrong: an email address must have a name, one @ and a domain, with no spaces and at most 254 characters."),
        TOO_OFTEN,
        UNAVAILABLE,
    ])
}

pub(in crate::api) fn user() -> Described {
    Described::new(CLASSIC, "user", "Show a customer's cart and its version", ACCESS)
        .takes([query("email", true, reference::<Email>(), "The customer.", EMAIL)])
        .answers(200, "The user.", &ada(200))
        .refuses_classic(&[
            (400, "email is missing."),
            NO_SESSION,
            NOT_YOURS,
            (404, "There is no account of this e-mail address."),
            TOO_LARGE,
            UNREADABLE,
            (422, "email is wrong: an email address must have a name, one @ and a domain, with no spaces and at most 254 characters."),
            UNAVAILABLE,
        ])
}
