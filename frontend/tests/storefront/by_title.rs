//! The classic cart API: carts by title, and access to them.

use crate::browser::Browser;
use crate::stage::{Answer, Stage};
use reqwest::Method;
use serde_json::{Value, json};
use std::assert_matches;

const FIRST: &str = "How to get a good grade in 677 in 20 minutes a day.";

/// Returns the status and the message of an error in the classic format.
fn refused(answer: &Answer) -> (u16, String) {
    let problem = answer.json();
    assert_eq!((&problem["status"], &problem["validation_code"]), (&json!("Failed"), &json!(answer.status)));
    (answer.status, problem["message"].as_str().expect("a message").to_owned())
}

fn item(user: &str, title: &str) -> Value {
    json!({"userid": user, "item_name": title})
}

impl Browser<'_> {
    /// Creates a user of the classic API and returns its id.
    async fn is_created(&mut self, email: &str) -> String {
        let made = self.calls(Method::POST, "/createuser", Some(json!({"email": email}))).await;
        assert_eq!(made.status, 201, "{}", made.body);
        made.json()["user"]["userid"].as_str().expect("an id").to_owned()
    }

    async fn lists(&mut self, user: &str) -> Value {
        let answer = self.calls(Method::POST, "/api/list_all", Some(json!({"userid": user}))).await;
        assert_eq!(answer.status, 200, "{}", answer.body);
        answer.json()
    }
}

#[actix_web::test]
async fn a_user_adds_books_to_a_cart_by_title_and_removes_them_one_by_one() {
    let stage = Stage::open().await;
    let mut ada = Browser::new(&stage);
    let id = ada.is_created("ada@example.org").await;
    for user in [id.as_str(), "ada@example.org"] {
        let answer = ada.calls(Method::POST, "/api/insert", Some(item(user, FIRST))).await;
        assert_eq!((answer.status, &answer.json()["status"]), (200, &json!("Success")), "{}", answer.body);
    }
    ada.calls(Method::POST, "/api/insert", Some(item(&id, "rpcs FOR dummies."))).await;
    let expected = json!({"response": [
        {"name": FIRST, "price": 10, "category": "distributed systems", "qty": 2},
        {"name": "RPCs for Dummies.", "price": 20, "category": "distributed systems", "qty": 1},
    ]});
    assert_eq!(ada.lists(&id).await, expected);
    for status in [200, 200, 404] {
        let answer = ada.calls(Method::POST, "/api/delete", Some(item(&id, FIRST))).await;
        assert_eq!(answer.status, status, "{}", answer.body);
    }
    assert_eq!(ada.lists(&id).await["response"].as_array().map(Vec::len), Some(1));
    let cart = ada.calls(Method::GET, "/api/v1/cart", None).await;
    assert_eq!(cart.json()["lines"][0]["item"], 2, "it is the cart of the other API as well: {}", cart.body);
}

#[actix_web::test]
async fn unknown_and_sold_out_titles_are_not_added_to_a_cart() {
    let stage = Stage::open().await;
    let mut ada = Browser::new(&stage);
    let id = ada.is_created("ada@example.org").await;
    let unknown = refused(&ada.calls(Method::POST, "/api/insert", Some(item(&id, "No such book"))).await);
    assert_eq!(unknown, (404, "The shop has no book called No such book.".to_owned()));
    assert_eq!(
        refused(&ada.calls(Method::POST, "/api/insert", Some(item(&id, "RPCs"))).await).0,
        404,
        "half a title is none"
    );
    assert_eq!(refused(&ada.calls(Method::POST, "/api/insert", Some(item(&id, "Nothing left"))).await).0, 409);
    let missing = refused(&ada.calls(Method::POST, "/api/insert", Some(json!({"userid": id}))).await);
    assert_eq!(missing, (400, "item_name is missing.".to_owned()));
    // If one title is not available, none is added.
    let cart = json!({"email": "ada@example.org", "cart": {FIRST: 2, "Nothing left": 1}});
    assert_eq!(refused(&ada.calls(Method::POST, "/addtocart", Some(cart)).await).0, 409);
    let cart = json!({"email": "ada@example.org", "cart": {FIRST: 0}});
    assert_eq!(refused(&ada.calls(Method::POST, "/addtocart", Some(cart)).await).0, 422);
    assert_eq!(ada.lists(&id).await, json!({"response": []}));
}

#[actix_web::test]
async fn adding_to_a_cart_keeps_its_books_and_returns_its_versions() {
    let stage = Stage::open().await;
    let mut ada = Browser::new(&stage);
    let id = ada.is_created("ada@example.org").await;
    let add = |cart: Value| Some(json!({"email": "ada@example.org", "cart": cart}));
    let first = ada.calls(Method::POST, "/addtocart", add(json!({FIRST: 2}))).await;
    let (first, second) = (first.json(), ada.calls(Method::POST, "/addtocart", add(json!({FIRST: 1}))).await);
    let second = second.json();
    assert_eq!((&first["user"]["cart"][FIRST], &second["user"]["cart"][FIRST]), (&json!(2), &json!(3)));
    assert_eq!((&second["user"]["userid"], &second["validation_code"]), (&json!(id), &json!(200)));
    assert_ne!(first["user"]["context"], second["user"]["context"]);
    let shown = ada.calls(Method::GET, "/user?email=ada@example.org", None).await;
    assert_eq!(shown.json()["user"], second["user"]);
}

#[actix_web::test]
async fn an_address_or_a_userid_gives_no_access_to_a_cart() {
    let stage = Stage::open().await;
    let mut ada = Browser::new(&stage);
    let id = ada.is_created("ada@example.org").await;
    ada.calls(Method::POST, "/api/insert", Some(item(&id, FIRST))).await;
    let mut bob = Browser::new(&stage);
    bob.is_created("bob@example.org").await;
    let mut guest = Browser::new(&stage);
    guest.calls(Method::POST, "/api/v1/cart/items", Some(json!({"item": 2}))).await;
    let mut anonymous = Browser::new(&stage);
    let before = ada.lists(&id).await;
    for user in [id.as_str(), "ada@example.org", "carol@example.org", "u1"] {
        let cart = json!({"email": "ada@example.org", "cart": {FIRST: 1}});
        for (method, path, given) in [
            (Method::POST, "/api/insert".to_owned(), Some(item(user, FIRST))),
            (Method::POST, "/api/delete".to_owned(), Some(item(user, FIRST))),
            (Method::POST, "/api/list_all".to_owned(), Some(json!({"userid": user}))),
            (Method::GET, format!("/user?email={}@example.org", user.split('@').next().unwrap_or_default()), None),
            (Method::POST, "/addtocart".to_owned(), Some(cart)),
        ] {
            for (browser, status) in [(&mut bob, 403), (&mut guest, 403), (&mut anonymous, 401)] {
                let answer = browser.calls(method.clone(), &path, given.clone()).await;
                assert_eq!(refused(&answer).0, status, "{path} {user}: {}", answer.body);
                assert!(!answer.body.contains(FIRST));
            }
        }
    }
    assert_eq!(ada.lists(&id).await, before);
    let request = stage.request(Method::POST, "/api/list_all").bearer_auth("not the token");
    assert_eq!(refused(&Stage::send(request.json(&json!({"userid": id}))).await).0, 401);
    let request = stage.request(Method::POST, "/api/list_all").bearer_auth(stage.secrets.token.expose());
    let answer = Stage::send(request.json(&json!({"userid": "ada@example.org"}))).await;
    assert_eq!((answer.status, answer.json(), answer.cookie().as_str()), (200, before, ""), "the operator may");
}

#[actix_web::test]
async fn a_user_without_a_password_can_not_sign_in_until_one_is_set() {
    let stage = Stage::open().await;
    let mut ada = Browser::new(&stage);
    ada.is_created("ada@example.org").await;
    let again = ada.calls(Method::POST, "/createuser", Some(json!({"email": "ada@EXAMPLE.org"}))).await;
    assert_eq!(refused(&again).0, 409);
    let mut elsewhere = Browser::new(&stage);
    let given = json!({"email": "ada@example.org", "password": "correct horse"});
    for path in ["/api/v1/session", "/api/v1/accounts"] {
        let answer = elsewhere.calls(Method::POST, path, Some(given.clone())).await;
        assert_matches!(answer.status, 401 | 409, "{path}: {}", answer.body);
    }
    let set = ada.calls(Method::PUT, "/api/v1/session/password", Some(json!({"new": "correct horse"}))).await;
    assert_eq!(set.status, 200, "{}", set.body);
    assert_eq!(elsewhere.calls(Method::POST, "/api/v1/session", Some(given)).await.status, 200);
    let blind = ada.calls(Method::PUT, "/api/v1/session/password", Some(json!({"new": "battery staple"}))).await;
    assert_eq!(blind.status, 401, "the next one needs the one before: {}", blind.body);
}

#[actix_web::test]
async fn products_are_paged_by_title_with_quantity_and_version() {
    let stage = Stage::open().await;
    let all = stage.get("/productslist").await.json();
    assert_eq!(all["products"].as_array().map(Vec::len), Some(5));
    assert_eq!(all["products"][0], FIRST);
    let part = stage.get("/productslist?limit=2").await;
    let next = part.header("link").split(['<', '>']).nth(1).expect("a link").to_owned();
    assert_eq!(stage.get(&next).await.json()["products"][0], all["products"][2]);
    let one = stage.get("/product?name=Nothing%20left").await;
    let one = one.json();
    assert_eq!((&one["product"]["name"], &one["product"]["quantity"]), (&json!("Nothing left"), &json!(0)));
    assert_eq!(one["product"]["version"].as_object().map(serde_json::Map::len), Some(1));
    assert_eq!(refused(&stage.get("/product?name=No%20such%20book").await).0, 404);
    assert_eq!(refused(&stage.get("/product").await).0, 400);
}

#[actix_web::test]
async fn a_stored_cart_keeps_what_others_changed_since_it_was_read() {
    const SECOND: &str = "RPCs for Dummies.";
    const EMAIL: &str = "ada@example.org";
    let stage = Stage::open().await;
    let mut ada = Browser::new(&stage);
    let created = ada.calls(Method::POST, "/user", Some(json!({"email": EMAIL, "cart": {FIRST: 2}}))).await;
    assert_eq!((created.status, &created.json()["user"]["cart"]), (201, &json!({FIRST: 2})), "{}", created.body);
    let context = created.json()["user"]["context"].clone();
    ada.calls(Method::POST, "/api/insert", Some(item(EMAIL, SECOND))).await;
    ada.calls(Method::POST, "/api/insert", Some(item(EMAIL, FIRST))).await;

    let mut three = created.json()["user"].clone();
    three["cart"][FIRST] = json!(3);
    for _ in 0..2 {
        let stored = ada.calls(Method::POST, "/user", Some(three.clone())).await;
        assert_eq!(
            (stored.status, &stored.json()["user"]["cart"]),
            (200, &json!({FIRST: 4, SECOND: 1})),
            "{}",
            stored.body
        );
    }
    let emptied = ada.calls(Method::POST, "/user", Some(json!({"email": EMAIL, "cart": {}, "version": context}))).await;
    assert_eq!(emptied.json()["user"]["cart"], json!({FIRST: 2, SECOND: 1}), "it removes the two that it had seen");

    let before = ada.lists(EMAIL).await;
    for (body, status) in [
        (json!({"email": EMAIL, "cart": {FIRST: 1}}), 409),
        (json!({"email": EMAIL, "context": context}), 400),
        (json!({"email": EMAIL, "cart": {}, "context": "1~1x2"}), 422),
        (json!({"email": EMAIL, "cart": {"Nothing left": 1}, "context": context}), 409),
    ] {
        assert_eq!(refused(&ada.calls(Method::POST, "/user", Some(body)).await).0, status);
    }
    assert_eq!(refused(&Browser::new(&stage).calls(Method::POST, "/user", Some(three)).await).0, 401);
    assert_eq!(ada.lists(EMAIL).await, before);
}

#[actix_web::test]
async fn old_clients_may_send_numbers_as_names_and_call_an_id_item_num() {
    let stage = Stage::open().await;
    let post = async |path, body: Value| {
        Stage::send(stage.request(Method::POST, path).bearer_auth(stage.secrets.token.expose()).json(&body)).await
    };
    assert_eq!(post("/api/insert", json!({"userid": 7, "item_name": FIRST})).await.status, 200);
    assert_eq!(post("/api/list_all", json!({"userid": "7"})).await.json()["response"][0]["name"], FIRST);
    assert_eq!(stage.get("/lookup?itemNum=1").await.json()["item"][0]["title"], FIRST);
    assert_eq!(post("/buy", json!({"itemNum": 1})).await.status, 200);
    assert_eq!(post("/buy", json!({"itemNum": 1, "id": 2})).await.status, 422);
}
