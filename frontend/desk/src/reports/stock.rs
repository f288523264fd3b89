//! `/desk/reports/stock.csv`: today's copies with their retail value. Those of unpacked orders still belong to the shop.

use super::files::decimal;
use crate::csv;
use actix_web::HttpResponse;
use actix_web::web::{Bytes, Data};
use domain::billing::signed;
use domain::csv::{Dialect, isbn_cell};
use domain::{ItemId, Problem};
use futures::{StreamExt, stream};
use shop::Shop;
use std::io;

const COLUMNS: [&str; 15] = [
    "day",
    "id",
    "isbn",
    "sku",
    "title",
    "shelf",
    "condition",
    "copies",
    "of_them_ordered",
    "price",
    "vat_percent",
    "net",
    "gross",
    "currency",
    "archived",
];

pub(super) async fn download(shop: Data<Shop>, dialect: Dialect) -> Result<HttpResponse, Problem> {
    // Read first, so that an outage shows a page and no broken download.
    let (first, last) = rows(&shop, dialect, None).await?;
    let rest = stream::try_unfold((shop, last), move |(shop, after)| async move {
        if after.is_none() {
            return Ok(None);
        }
        let (rows, last) = rows(&shop, dialect, after).await.map_err(io::Error::other)?;
        Ok(Some((Bytes::from(rows), (shop, last))))
    });
    Ok(csv::file("stock.csv", stream::iter([Ok(Bytes::from(dialect.row(COLUMNS) + &first))]).chain(rest)))
}

/// Returns the rows of the next books, and the last of them.
async fn rows(shop: &Shop, dialect: Dialect, after: Option<ItemId>) -> Result<(String, Option<ItemId>), Problem> {
    let books = shop.buying.counter.stocked_books(after).await?;
    let items: Vec<ItemId> = books.iter().map(|book| book.id).collect();
    let shelves = shop.buying.counter.shelves(&items).await?;
    let settings = shop.settings.current();
    let today = settings.today();
    let mut taxes = settings.pricing.taxes(None, today, &shop.currency);
    let money = |cents| dialect.number(&decimal(signed(cents), &shop.currency));
    let mut table = String::new();
    for book in &books {
        let Some(stock) = shelves.get(&book.id).filter(|stock| stock.copies() > 0) else { continue };
        taxes.classes = vec![(book.id, book.tax_class())];
        let tax = taxes.tax(book.id);
        let price = u64::from(book.cost.value.cents());
        let (net, tax_cents) = taxes.net_and_tax(price.saturating_mul(stock.copies()), tax);
        table += &dialect.row([
            today.to_string().as_str(),
            &book.id.to_string(),
            &isbn_cell(book.isbn.value),
            &book.sku.value,
            &book.title.value,
            book.shelf(),
            book.condition.value.name(),
            &stock.copies().to_string(),
            &stock.ordered.to_string(),
            &money(price),
            &tax.map(|tax| dialect.number(&tax.rate.to_string())).unwrap_or_default(),
            &money(net),
            &money(net.saturating_add(tax_cents)),
            &shop.currency,
            csv::flag(book.is_archived()),
        ]);
    }
    Ok((table, items.last().copied()))
}
