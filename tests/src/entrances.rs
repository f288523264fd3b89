//! Runs a case through the entrances at which an order can be placed. The cases are in `tests/desk/entrances.rs`.
//!
//! A case has one shop. Each entrance gets a [`Visitor`] with their own books, code and gift card, and all visitors take each
//! [`Step`] together. At the end, the shop must have exactly the confirmed orders, and only their copies may be gone.

mod outcome;
mod visitor;

pub use outcome::{Outcome, Reason};
pub use visitor::{Book, Entrance, Voucher, Wish};

use crate::counter::wait_for_stock;
use crate::desk::sends_from;
use crate::discounts::{FREE_PRICES, order_with_code, save_code};
use crate::gift_cards::GiftCard;
use crate::online::PayingShop;
use crate::service::{Service, TASK_TIMEOUT, ada, until_status};
use crate::special_orders::{SUPPLIERS, in_days};
use crate::trade::{EMAIL, PlacedOrder};
use crate::{Builder, between, plain_text, wait_until};
use futures::future::{join, join_all};
use std::collections::BTreeSet;
use visitor::Visitor;

/// What a visitor, a rival or staff do, or what must be true. Amounts are in cents.
#[derive(Clone, Copy, Debug)]
pub enum Step {
    /// Only the visitors at these entrances take the following steps.
    At(&'static [Entrance]),
    /// Chooses the books, fills in the form, and gets the total.
    Open(Wish),
    /// Changes what the form or the request says, without getting the total again.
    Edit(Wish),
    /// Goes back to choose other books, and keeps the key.
    ChooseAgain(&'static [Book]),
    /// Sends the request. After an earlier `Send`, it is the very same request, and any order must be the same too.
    Send(Outcome),
    /// Sends the request twice at once.
    DoubleClick(Outcome),
    /// Sends the form of the last response as it is.
    Confirm(Outcome),

    /// Staff save these settings.
    Settings(&'static [(&'static str, &'static str)]),
    /// Staff change the price of the visitor's first book.
    Price(&'static str),
    /// Staff create or edit the visitor's code, which takes off this amount. It can have further fields.
    SaveCode(&'static str, &'static [(&'static str, &'static str)]),
    ExpireCode,
    DeleteCode,
    IssueCard(u64),
    /// The visitor's card pays at the till.
    SpendCard(u64),
    /// A rival buys one copy of the visitor's first book.
    RivalBuys,
    RivalUsesCode,
    Kill(&'static str),
    Restart(&'static str),

    CardBalance(u64),
    /// The uses of a code with a limit.
    CodeUses(u32),
    BasketLines(usize),
}

/// Starts a shop, and takes the steps at each entrance.
///
/// # Panics
/// With the first unexpected outcome of each entrance, or if the orders or the stock are wrong.
pub async fn run_case(builder: Builder, entrances: &[Entrance], steps: &[Step]) {
    let settings = [FREE_PRICES, SUPPLIERS, ("delivery", "DE 3.90; name Post")];
    let shop = PayingShop::start_with_settings(builder, &stock_file(), &settings).await;
    let service = &shop.service;
    let mut visitors: Vec<_> = entrances.iter().map(|entrance| Visitor::new(service, *entrance)).collect();
    let mut active = entrances.to_vec();
    let mut failures = Vec::new();
    for (number, step) in (1..).zip(steps) {
        match *step {
            Step::At(entrances) => active = entrances.to_vec(),
            Step::Settings(fields) => drop(service.submits("/desk/settings", fields).await),
            Step::Kill(replica) => service.shop.kill(replica).await,
            Step::Restart(replica) => {
                service.shop.restart(replica).await;
                service.shop.wait_for_probes(TASK_TIMEOUT).await;
            }
            _ => {
                let takers = visitors.iter_mut().filter(|visitor| active.contains(&visitor.entrance));
                let results = takers.map(async |visitor| (visitor.entrance, take_step(visitor, *step).await));
                for (entrance, result) in join_all(results).await {
                    if let Err(error) = result {
                        failures.push(format!("{entrance:?}, step {number}, {step:?}: {error}"));
                        visitors.retain(|visitor| visitor.entrance != entrance);
                    }
                }
            }
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n\n"));
    assert_orders_and_stock(service, &visitors).await;
}

async fn take_step(visitor: &mut Visitor<'_>, step: Step) -> Result<(), String> {
    let service = visitor.service;
    let shop = &service.shop;
    let code = visitor.code();
    let first_book = visitor.entrance.book_id(visitor.wish.books[0]);
    match step {
        Step::Open(wish) => visitor.open(wish).await,
        Step::Edit(wish) => visitor.fill_in(wish),
        Step::ChooseAgain(books) => visitor.choose_again(books).await,
        Step::Send(expected) => visitor.check(visitor.send(expected).await, expected).await?,
        Step::DoubleClick(expected) => {
            let (first, second) = join(visitor.send(expected), visitor.send(expected)).await;
            visitor.check(first, expected).await?;
            visitor.check(second, expected).await?;
        }
        Step::Confirm(expected) => {
            visitor.take_new_form();
            visitor.check(visitor.send(expected).await, expected).await?;
        }
        Step::Price(price) => {
            let page = format!("/desk/books/{first_book}");
            let fields = [("what", "price"), ("value", price)];
            until_status(303, async || sends_from(&service.desk, &page, &page, &fields).await).await;
        }
        Step::SaveCode(amount, fields) => {
            save_code(service, &code, "amount", amount, &[fields, &[("former", &code)]].concat()).await;
        }
        Step::ExpireCode => {
            save_code(service, &code, "amount", "2", &[("former", &code), ("last_day", &in_days(-2))]).await;
        }
        Step::DeleteCode => drop(service.submits("/desk/discounts", &[("delete", &code)]).await),
        Step::IssueCard(cents) => visitor.card = Some(GiftCard::issue(shop, cents).await),
        Step::SpendCard(cents) => {
            until_status(200, async || visitor.card().spend(shop, &code, cents).await).await;
        }
        Step::RivalBuys => {
            let order = PlacedOrder::place(service, &[(first_book, 1)], None).await;
            visitor.sales.insert((order.link, first_book, 1));
        }
        Step::RivalUsesCode => {
            let order = order_with_code(service, 201, &[(first_book, 1)], &ada(EMAIL), &code).await;
            visitor.sales.insert((PlacedOrder::from_answer(&order).link, first_book, 1));
        }
        Step::CardBalance(cents) => visitor.card().wait_for_balance(shop, cents).await,
        Step::CodeUses(uses) => {
            wait_until(TASK_TIMEOUT, &format!("{code} has {uses} uses"), async || {
                let page = service.desk.opens("/desk/discounts").await;
                let row = plain_text(between(&page.text, &format!(">{code}<"), "</tr>"));
                if row.contains(&format!(" {uses} of ")) { Ok(()) } else { Err(row) }
            })
            .await;
        }
        Step::BasketLines(lines) => {
            let cart = until_status(200, async || visitor.client.get("/api/v1/cart").await).await;
            if cart.json()["lines"].as_array().map(Vec::len) != Some(lines) {
                return Err(cart.text);
            }
        }
        Step::At(_) | Step::Settings(_) | Step::Kill(_) | Step::Restart(_) => unreachable!("a step of the whole shop"),
    }
    Ok(())
}

/// Returns the books of all entrances with their ids, by id.
fn all_books() -> impl Iterator<Item = (u32, Book)> {
    Entrance::ALL.iter().flat_map(|entrance| Book::ALL.map(|book| (entrance.book_id(book), book)))
}

fn stock_file() -> String {
    let rows = all_books().map(|(id, book)| {
        format!("{id},X-{id},Book {id},novels,{},{}", book.copies(), book.price_condition_and_supplier())
    });
    format!("id,sku,title,topic,units,price,condition,supply\n{}\n", rows.collect::<Vec<_>>().join("\n"))
}

async fn assert_orders_and_stock(service: &Service, visitors: &[Visitor<'_>]) {
    let sales: BTreeSet<_> = visitors.iter().flat_map(|visitor| visitor.sales.clone()).collect();
    let rows = service.shop.orders("orderA").await.expect("the order replica responds");
    let stored: BTreeSet<_> =
        rows.iter().map(|row| (format!("/orders/{}", row.uuid), row.item, row.quantity)).collect();
    assert_eq!(stored, sales, "the stored orders are not the confirmed ones");
    let stock = all_books().map(|(id, book)| {
        let sold = sales.iter().filter(|(_, item, _)| *item == id).map(|(_, _, copies)| copies).sum();
        // A line that waits takes no copy.
        book.copies().saturating_sub(sold)
    });
    wait_for_stock(&service.shop, &stock.collect::<Vec<_>>()).await;
}
