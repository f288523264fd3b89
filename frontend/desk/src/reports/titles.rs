//! The sales of a period by title, as CSV, and the totals of its discounts.

use super::files::decimal;
use domain::Problem;
use domain::billing::signed;
use domain::csv::{Dialect, isbn_cell};
use order_rules::report::{Sales, SalesByTitle};
use shop::Shop;
use std::cmp::Reverse;
use text::Texts;

/// The discounts of a period, as text.
pub(super) struct Discounts {
    /// What all of them have taken off.
    pub(super) total: String,
    pub(super) rows: Vec<DiscountRow>,
    /// What sale prices have taken off, if anything.
    pub(super) of_sales: Option<String>,
}

pub(super) struct DiscountRow {
    pub(super) name: String,
    pub(super) orders: String,
    pub(super) sales: String,
    pub(super) discount: String,
}

impl Discounts {
    /// `None` for a period without any.
    pub(super) fn new(texts: Texts, currency: &str, report: &SalesByTitle) -> Option<Self> {
        let titles = report.titles.values().flat_map(|title| [title.web, title.counter]);
        let all_cents: u64 = titles.chain([report.deliveries]).map(|sales| sales.discount_cents).sum();
        let sale_cents = all_cents.saturating_sub(report.discounts.iter().map(|total| total.discount_cents).sum());
        let rows = report.discounts.iter().map(|total| DiscountRow {
            name: texts.discount_name(&total.name),
            orders: texts.desk_reports().orders(total.orders),
            sales: texts.money(total.sales_cents, currency),
            discount: texts.money(total.discount_cents, currency),
        });
        let of_sales = (sale_cents > 0).then(|| texts.money(sale_cents, currency));
        (of_sales.is_some() || !report.discounts.is_empty()).then(|| Self {
            total: texts.money(all_cents, currency),
            rows: rows.collect(),
            of_sales,
        })
    }
}

/// A title has a row for the web and one for the counter, the highest net amount first. The last row has the deliveries, so that
/// the file adds up to the sales of the period.
pub(super) async fn table(shop: &Shop, dialect: Dialect, report: &SalesByTitle) -> Result<String, Problem> {
    let currency: &str = &shop.currency;
    let books = shop.books.browse.known_books(report.titles.keys().copied().collect()).await?;
    let rows =
        report.titles.iter().flat_map(|(item, title)| [(item, "web", title.web), (item, "counter", title.counter)]);
    let mut rows: Vec<_> = rows.filter(|(.., sales)| sales.copies > 0).collect();
    rows.sort_by_key(|(.., sales)| Reverse(sales.net_cents));
    let figures = |sales: Sales| {
        let amounts = [sales.net_cents, sales.tax_cents, sales.net_cents + sales.tax_cents, sales.discount_cents];
        amounts.map(|cents| dialect.number(&decimal(signed(cents), currency))).into_iter().chain([currency.to_owned()])
    };
    let names = ["id", "isbn", "sku", "title", "authors", "category", "channel", "copies"];
    let mut table = dialect.row(names.into_iter().chain(["net", "tax", "gross", "discount", "currency"]));
    for (item, channel, sales) in rows {
        let details = books.get(item).map(|book| book.state()).map(|book| {
            let category = text::desk_topic(&book.topic.value).to_owned();
            [
                isbn_cell(book.isbn.value),
                book.sku.value.clone(),
                book.full_title(),
                book.authors.value.clone(),
                category,
            ]
        });
        let cells = [item.to_string()].into_iter().chain(details.unwrap_or_default());
        table += &dialect.row(cells.chain([channel.to_owned(), sales.copies.to_string()]).chain(figures(sales)));
    }
    if report.deliveries != Sales::default() {
        let cells = ["", "", "", "Delivery", "", "", "web", ""].map(String::from);
        table += &dialect.row(cells.into_iter().chain(figures(report.deliveries)));
    }
    Ok(table)
}
