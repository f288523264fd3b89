//! Staff order books of [`STOCK`](crate::counter::STOCK) for customers, and receive them.

use crate::counter::{Clerk, list_of};
use crate::service::Service;
use crate::{Answer, hidden};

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
    let amount = hidden(&form.text, "amount").expect("a total");
    let placed = service.submits("/desk/scan/phone", &[&fields[..], &[("amount", &amount)]].concat()).await;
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
