//! Staff order books of [`STOCK`](crate::counter::STOCK) for customers, and receive them.

use crate::counter::{Clerk, list_of};
use crate::service::{Service, until_status};
use crate::{Answer, Form};
use reqwest::Method;
use serde_json::json;

/// The ISBN of book 1, which has five copies.
pub const LEDGER: &str = "9780306406157";
/// The ISBN of book 2, which has one copy.
pub const COMMA: &str = "9780804429573";
/// The ISBN of book 4, which has none.
pub const BADGER: &str = "9791034304776";

/// Orders a copy for each code, for `NAME@example.org`. Returns the address of the order at the desk.
pub async fn orders_for(service: &Service, name: &str, codes: &[&str], own: &[(&str, &str)]) -> String {
    let clerk = Clerk::new(service.desk.clone(), "phone").await;
    let list = list_of(&clerk.scans(codes).await);
    let email = format!("{name}@example.org");
    let usual = [("list", list.as_str()), ("name", name), ("email", &email), ("payment", "on-receipt")];
    let usual = usual.into_iter().filter(|(name, _)| own.iter().all(|(other, _)| other != name));
    let fields: Vec<_> = usual.chain(own.iter().copied()).collect();
    let form = service.posts("/desk/scan/phone", &[&fields[..], &[("update", "1")]].concat()).await;
    let placed = Form::order(&form).send(&service.desk).await;
    placed.has_status(303);
    format!("/desk/orders/{}", placed.header("location").rsplit('=').next().expect("a number"))
}

/// Scans a box and books it.
pub async fn receives(service: &Service, codes: &[&str]) -> Answer {
    let clerk = Clerk::new(service.desk.clone(), "receive").await;
    clerk.books(&list_of(&clerk.scans(codes).await)).await
}

pub async fn cancels(service: &Service, order: &str) {
    service.submits(order, &[("to", "cancelled"), ("sure", "yes")]).await;
}

/// The setting of a shop with two suppliers.
pub const SUPPLIERS: (&str, &str) = ("suppliers", "Example Wholesale; orders@example.org; ; 2\nSample Press; ; ; 5");
/// The fields of a delivery that is paid by invoice.
pub const BY_POST: [(&str, &str); 6] = [
    ("handover", "delivery"),
    ("payment", "invoice"),
    ("country", "DE"),
    ("street", "Weg 1"),
    ("postal_code", "10115"),
    ("city", "Berlin"),
];

/// The number in the address of an order.
pub fn number_in(order: &str) -> &str {
    order.rsplit('/').next().expect("a number")
}

/// Book 1 is in the shop, 2 and 4 can be ordered, and 3 has no supplier.
pub const ORDERABLE_STOCK: &str = "id,isbn,title,topic,price,units,supply\n\
    1,9780306406157,The Lighthouse Ledger,novels,24.00,5,Example Wholesale\n\
    2,9780804429573,The Quiet Comma,novels,11.00,0,Sample Press\n\
    3,,Marginalia Calendar,calendars,14.90,0,\n\
    4,9791034304776,Badger Learns to Read,novels,14.00,0,Example Wholesale\n";

/// Orders a copy through the API for `NAME@example.org`, who agrees to wait. Expects this status.
pub async fn waits_for(service: &Service, name: &str, item: u32, payment: &str, status: u16) -> Answer {
    let customer = json!({"name": name, "email": format!("{name}@example.org"), "payment": payment});
    let body = json!({"lines": [{"item": item, "quantity": 1, "wait": true}], "customer": customer});
    let buyer = service.shop.customer();
    let request = || buyer.request(Method::POST, "/api/v1/orders").header("Idempotency-Key", name).json(&body);
    until_status(status, async || buyer.send(request()).await).await
}

/// Runs `catalog import` with this text as its file.
pub async fn import(service: &Service, file: &str, flags: &[&str]) -> std::process::Output {
    let path = service.shop.seed().with_file_name("list.csv");
    std::fs::write(&path, file).expect("written");
    service.shop.command("catalog", &[&["import", path.to_str().expect("a text")], flags].concat()).await
}

/// The day in so many days, as in files.
pub fn in_days(days: i32) -> String {
    domain::calendar::add_days(domain::calendar::Zone::UTC.day(crate::now_ms()), days).to_string()
}
