//! Formats requests and parses answers. Pure.

use crate::guest;
use crate::question::{Failed, Purchase, Question, ShopReply};
use bytes::Bytes;
use domain::{OrderId, OrderNumber, Problem, ProblemKind};
use form_urlencoded::byte_serialize;
use hyper::{Method, StatusCode};
use public_api::classic::{Bought, BoughtOrder, Failure};
use serde::Deserialize;
use serde_json::{Value, json};
use std::net::Ipv6Addr;
use std::sync::Arc;

/// Maximum characters of a failure's reason.
const MAX_REASON_LENGTH: usize = 120;

/// Books on a list.
const BOOKS_PER_LIST: usize = 10;

/// An HTTP request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Line {
    pub(super) method: Method,
    /// The path with its query.
    pub(super) path: String,
    /// The idempotency key of a purchase.
    pub(super) key: Option<String>,
    /// The customer's address for `X-Forwarded-For`. The shop has a rate limit for anonymous writes, which applies to each
    /// address.
    pub(super) from: Option<Ipv6Addr>,
    /// The session cookie.
    pub(super) cookie: Option<Arc<str>>,
    /// The JSON body; empty if there is none.
    pub(super) body: Bytes,
}

/// The fields of an order of the JSON API that the audit needs. Every release sends them.
#[derive(Deserialize)]
struct Order {
    number: OrderNumber,
    uuid: OrderId,
    copies: usize,
}

impl Line {
    pub(super) fn get(path: String) -> Self {
        Self { method: Method::GET, path, key: None, from: None, cookie: None, body: Bytes::new() }
    }
}

pub(super) fn request(question: &Question) -> Line {
    match question {
        Question::Lookup(item) => Line::get(format!("/lookup?id={item}")),
        Question::Search(topic) => {
            let topic: String = byte_serialize(topic.as_bytes()).collect();
            Line::get(format!("/search?topic={topic}"))
        }
        Question::Buy(Purchase { key, item, cart, has_customer }) => {
            let path = if cart.is_some() { "/api/v1/cart/checkout".to_owned() } else { format!("/buy?id={item}") };
            let line =
                Line { method: Method::POST, key: Some(key.to_string()), cookie: cart.clone(), ..Line::get(path) };
            if *has_customer {
                let body = json!({"customer": guest::customer(*key)}).to_string().into();
                Line { from: Some(guest::network_address(*key)), body, ..line }
            } else {
                line
            }
        }
        Question::FillCart(Purchase { key, item, .. }) => {
            let from = Some(guest::network_address(*key));
            let body = json!({"item": item}).to_string().into();
            Line { method: Method::POST, from, body, ..Line::get("/api/v1/cart/items".to_owned()) }
        }
        Question::ReadList(list) => Line::get(format!("/api/v1/lists/{list}")),
        Question::WriteList(list) => {
            let items = (1..=BOOKS_PER_LIST).map(|book| (format!("book {book}"), json!({"count": 1})));
            let items: serde_json::Map<_, _> = items.collect();
            let body = json!({"object": {"type": "counters", "items": items}}).to_string().into();
            let from = Some(Ipv6Addr::from_bits(list.as_u128()));
            Line { method: Method::PUT, path: format!("/api/v1/lists/{list}"), key: None, from, cookie: None, body }
        }
    }
}

pub(super) fn read(question: &Question, status: StatusCode, body: &Bytes) -> Result<ShopReply, Failed> {
    let nonsense = || Failed { reason: format!("{status} with an invalid body"), definite: false };
    match (question, status) {
        (Question::Lookup(item), StatusCode::OK) => {
            let expected = format!("{{\"item\":[{{\"id\":{item},");
            if body.starts_with(expected.as_bytes()) { Ok(ShopReply::Read) } else { Err(nonsense()) }
        }
        (Question::Search(_), StatusCode::OK) => {
            if body.starts_with(b"{\"item\":[") {
                Ok(ShopReply::Read)
            } else {
                Err(nonsense())
            }
        }
        (Question::Buy(_), StatusCode::OK) => {
            serde_json::from_slice::<Bought>(body).map(|bought| ShopReply::Bought(bought.order)).map_err(|_| nonsense())
        }
        (Question::FillCart(_), StatusCode::OK) => Ok(ShopReply::Read),
        (Question::Buy(_), StatusCode::CREATED) => {
            let Order { number, uuid, copies } = serde_json::from_slice(body).map_err(|_| nonsense())?;
            Ok(ShopReply::Bought(BoughtOrder { id: number, uuid, copies }))
        }
        (Question::FillCart(_) | Question::Buy(_), StatusCode::CONFLICT) if is_sold_out(body) => Ok(ShopReply::SoldOut),
        (Question::ReadList(_), StatusCode::OK) => {
            // The customer has written the list before, so it must be complete.
            let list: Value = serde_json::from_slice(body).unwrap_or_default();
            let shown = list["object"]["items"].as_object().map_or(0, serde_json::Map::len);
            if shown == BOOKS_PER_LIST { Ok(ShopReply::Read) } else { Err(nonsense()) }
        }
        (Question::WriteList(_), StatusCode::OK) => {
            let written: Value = serde_json::from_slice(body).unwrap_or_default();
            if written["acks"].as_u64() > Some(0) { Ok(ShopReply::Read) } else { Err(nonsense()) }
        }
        (Question::Buy(_), StatusCode::NOT_FOUND) if message(body).contains("no longer present") => {
            Ok(ShopReply::SoldOut)
        }
        _ => Err(Failed {
            reason: format!("{status}: {}", without_numbers(&message(body))),
            // Only a 4xx status says that a purchase did not happen. After any other failure it may have.
            definite: status.is_client_error(),
        }),
    }
}

/// Whether the body is a problem of the JSON API about a book without enough units.
fn is_sold_out(body: &[u8]) -> bool {
    serde_json::from_slice::<Problem>(body)
        .is_ok_and(|problem| problem.kind == ProblemKind::SoldOut || problem.kind == ProblemKind::NotEnough)
}

/// Returns the message of a failure, in the classic format or as plain text.
fn message(body: &[u8]) -> String {
    serde_json::from_slice::<Failure>(body).map_or_else(|_| clipped(body), |failure| failure.message)
}

/// Returns the beginning of a body as text.
pub(super) fn clipped(body: &[u8]) -> String {
    String::from_utf8_lossy(body).chars().filter(|letter| !letter.is_control()).take(MAX_REASON_LENGTH).collect()
}

/// Replaces numbers in a message, so that failures of different items count as one reason.
fn without_numbers(message: &str) -> String {
    let mut text = String::new();
    for letter in message.chars().take(MAX_REASON_LENGTH) {
        match letter {
            '0'..='9' if text.ends_with('#') => {}
            '0'..='9' => text.push('#'),
            letter => text.push(letter),
        }
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;
    use domain::ItemId;
    use uuid::Uuid;

    const BOUGHT: &str = r#"{"message":"Item with id 3 bought successfully.","order":{"id":52,"uuid":"00000000-0000-0000-0000-000000000009","copies":2},"status":"Success","validation_code":200}"#;

    fn buy() -> Question {
        Question::Buy(Purchase { key: Uuid::from_u128(5), item: ItemId(3), cart: None, has_customer: false })
    }

    fn read_reply(question: &Question, status: u16, body: &str) -> Result<ShopReply, Failed> {
        read(question, StatusCode::from_u16(status).expect("a status"), &Bytes::copy_from_slice(body.as_bytes()))
    }

    fn failure(status: u16, message: &str) -> String {
        format!(r#"{{"message":"{message}","status":"Failed","validation_code":{status}}}"#)
    }

    #[test]
    fn questions_are_those_of_the_classic_api() {
        assert_eq!(request(&Question::Lookup(ItemId(3))), Line::get("/lookup?id=3".to_owned()));
        let search = request(&Question::Search("graduate school & more".into()));
        assert_eq!(search.path, "/search?topic=graduate+school+%26+more");
        let key = Some("00000000-0000-0000-0000-000000000005".to_owned());
        let line = Line {
            method: Method::POST,
            path: "/buy?id=3".to_owned(),
            key,
            from: None,
            cookie: None,
            body: Bytes::new(),
        };
        assert_eq!(request(&buy()), line);
    }

    #[test]
    fn a_list_that_lacks_what_was_put_on_it_is_no_answer() {
        let (list, id) = (Question::ReadList(Uuid::from_u128(7)), "00000000-0000-0000-0000-000000000007");
        let write = request(&Question::WriteList(Uuid::from_u128(7)));
        assert_eq!((write.method, write.path), (Method::PUT, format!("/api/v1/lists/{id}")));
        assert_eq!(write.from, Some(Ipv6Addr::from_bits(7)));
        let mut shown: Value = serde_json::from_slice(&write.body).expect("JSON");
        assert_eq!(read_reply(&list, 200, &shown.to_string()), Ok(ShopReply::Read));
        shown["object"]["items"].as_object_mut().expect("items").remove("book 3");
        assert!(read_reply(&list, 200, &shown.to_string()).is_err());
        let written = Question::WriteList(Uuid::from_u128(7));
        assert_eq!(read_reply(&written, 200, r#"{"acks":1}"#), Ok(ShopReply::Read));
        assert!(read_reply(&written, 200, r#"{"acks":0}"#).is_err());
    }

    #[test]
    fn an_order_is_read_with_its_number_its_id_and_its_copies() {
        let Ok(ShopReply::Bought(order)) = read_reply(&buy(), 200, BOUGHT) else { panic!("an order") };
        assert_eq!((order.id.0, order.copies), (52, 2));
    }

    #[test]
    fn sold_out_is_an_answer_and_an_unknown_title_a_failure() {
        let sold_out = failure(404, "The item with id 3 is no longer present in the catalog server");
        assert_eq!(read_reply(&buy(), 404, &sold_out), Ok(ShopReply::SoldOut));
        let unknown = failure(404, "Item with id 3 not found in the catalog server.");
        let failed = read_reply(&buy(), 404, &unknown).expect_err("not found");
        assert_eq!(
            (failed.definite, failed.reason.as_str()),
            (true, "404 Not Found: Item with id # not found in the catalog server.")
        );
    }

    #[test]
    fn a_purchase_that_may_have_happened_is_never_called_definite() {
        for (status, body) in [(503, failure(503, "Ask again.")), (500, "oops".to_owned()), (200, "{}".to_owned())] {
            let failed = read_reply(&buy(), status, &body).expect_err("no order");
            assert!(!failed.definite, "{failed:?}");
        }
    }

    #[test]
    fn a_book_that_was_not_asked_for_is_no_answer() {
        let other = r#"{"item":[{"id":33,"title":"x"}]}"#;
        assert!(read_reply(&Question::Lookup(ItemId(3)), 200, other).is_err());
        assert_eq!(read_reply(&Question::Lookup(ItemId(33)), 200, other), Ok(ShopReply::Read));
    }
}
