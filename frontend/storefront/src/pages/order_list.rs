//! A visitor's orders as a list with covers, for `/orders` and `/account`.

use askama::Template;
use domain::order::{Order, Receipt};
use futures::future::join_all;
use session::{Seen, Session};
use shop::Shop;
use shop::orders::progress;
use text::Texts;
use text::formats::Moment;
use web::page::{cover_href, title_of};

#[derive(Template)]
#[template(path = "parts/order_list.html")]
pub(super) struct OrderList {
    texts: Texts,
    rows: Vec<OrderRow>,
}

struct OrderRow {
    href: String,
    /// `Order B17`.
    number: String,
    when: Moment,
    /// Its state in a few words.
    state: &'static str,
    /// Whether it can be paid online now.
    is_payable: bool,
    /// Whether a member sees it only in this browser, because they were a guest when they ordered.
    is_of_guest: bool,
    titles: String,
    /// The cover of the first book.
    cover: Option<String>,
    total: String,
}

impl OrderList {
    pub(super) async fn new(shop: &Shop, texts: Texts, session: Option<&Session>, receipts: &[Receipt]) -> Self {
        let account = session.and_then(Session::member).map(session::Member::buyer);
        let row = async |Receipt { order, .. }: &Receipt| OrderRow {
            href: order.page_path(),
            number: texts.order_name(order),
            when: texts.moment_as_day(order.created_ms, shop.settings.current().zone()),
            state: progress::state(texts, order),
            is_payable: progress::online::invites_payment(order),
            is_of_guest: account.as_ref().is_some_and(|account| *account != order.buyer),
            titles: first_titles(shop, texts, order).await,
            cover: first_cover(shop, order).await,
            total: texts.money(order.total_cents(), &shop.currency),
        };
        Self { texts, rows: join_all(receipts.iter().map(row)).await }
    }

    pub(super) const fn is_empty(&self) -> bool {
        self.rows.is_empty()
    }
}

/// Returns `Emma and 2 others`. It names one title only: a page of long orders would need hundreds of requests.
pub(super) async fn first_titles(shop: &Shop, texts: Texts, order: &Order) -> String {
    let Some((first, others)) = order.lines.split_first() else { return String::new() };
    let title = if order.buys_gift_card() {
        texts.sold_title(order, first.item)
    } else {
        title_of(shop, texts, first.item).await
    };
    match others.len() as u64 {
        0 => title,
        others => format!("{title} {}", texts.orders().other_titles().format(others)),
    }
}

async fn first_cover(shop: &Shop, order: &Order) -> Option<String> {
    let book = shop.books.browse.book(order.lines.first()?.item, &Seen::default()).await.ok()?.value;
    Some(cover_href(&*shop.books.browse.with_details(book).await))
}
