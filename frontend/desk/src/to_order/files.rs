//! An order as a file or a mail for the supplier, and the waiting lines as a file. Suppliers get no names of customers.

use crate::scan::encode;
use actix_web::HttpResponse;
use desk_frame::access::{Desk, Seller};
use desk_frame::csv;
use desk_frame::page::PageResult;
use domain::csv::{Dialect, isbn_cell};
use domain::{ItemId, Problem};
use shop::Shop;
use shop::stock::purchasing::{WaitingLine, lines_by_book};
use std::collections::BTreeMap;

/// Mail programs cut longer addresses.
const MAX_LINK_LENGTH: usize = 2_000;

pub(super) struct OrderMail {
    pub(super) text: String,
    /// Has the text only if that is short enough.
    pub(super) href: String,
}

fn download(name: &str, rows: String) -> HttpResponse {
    csv::file(name, futures::stream::iter([Ok(rows.into())]))
}

/// Suppliers' programs read this file, so it has bare ISBNs. The reference names the orders that wait.
pub(super) async fn order_file(shop: &Shop, titles: &BTreeMap<ItemId, u32>) -> Result<HttpResponse, Problem> {
    let settings = shop.settings.current();
    let queue = shop.order_reader.queue(None).await?;
    let waiting = lines_by_book(&queue, settings.zone());
    let mut rows = Dialect::Comma.row(["isbn", "quantity", "reference"]);
    for (item, book) in shop.books.browse.known_books(titles.keys().copied().collect()).await? {
        let orders: Vec<_> =
            waiting.get(&item).into_iter().flatten().map(|line| line.listed.order.number.short()).collect();
        rows += &Dialect::Comma.row([book.state().number(), titles[&item].to_string(), orders.join(" ")]);
    }
    Ok(download(&format!("order-{}.csv", settings.today()), rows))
}

pub(super) async fn order_mail(
    desk: &Desk,
    supplier: &str,
    titles: &BTreeMap<ItemId, u32>,
) -> Result<OrderMail, Problem> {
    let settings = desk.settings();
    let words = desk.texts.desk_supply();
    let books = desk.shop.books.browse.known_books(titles.keys().copied().collect()).await?;
    let lines: Vec<_> = books
        .values()
        .map(|book| book.state())
        .map(|book| format!("{} × {} {}", titles[&book.id], book.number(), book.full_title()))
        .collect();
    let sender: Vec<_> = std::iter::once(settings.name()).chain(settings.address()).collect();
    let text = [words.mail_opening(), &lines.join("\r\n"), &sender.join("\r\n")].join("\r\n\r\n");
    let address = settings.supplier(supplier).map_or("", |supplier| &supplier.email);
    let short = format!(
        "mailto:{}?subject={}",
        encode(address).replace("%40", "@"),
        encode(&words.mail_subject(settings.name()))
    );
    let whole = format!("{short}&body={}", encode(&text));
    Ok(OrderMail { text, href: if whole.len() <= MAX_LINK_LENGTH { whole } else { short } })
}

pub(crate) async fn waiting_lines(Seller(desk): Seller) -> PageResult {
    let dialect = csv::dialect(&desk.request)?;
    let settings = desk.settings();
    let queue = desk.shop.order_reader.queue(None).await?;
    let mut rows =
        dialect.row(["order", "ordered", "customer", "item", "isbn", "title", "missing", "put_aside", "overdue_after"]);
    for (item, lines) in lines_by_book(&queue, settings.zone()) {
        for WaitingLine { listed, copies, last_day } in lines {
            let order = &listed.order;
            rows += &dialect.row([
                order.number.short(),
                csv::local_time(settings.zone(), order.queued_ms()),
                listed.name().into(),
                item.to_string(),
                isbn_cell(order.sold_book(item).and_then(|book| book.isbn)),
                text::ENGLISH.sold_title(order, item),
                copies.to_string(),
                order.held_units(item).to_string(),
                last_day.to_string(),
            ]);
        }
    }
    Ok(download("waiting.csv", rows))
}
