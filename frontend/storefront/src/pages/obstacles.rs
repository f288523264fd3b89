//! What may keep a customer from ordering: a limit of a public shop, and their own orders that wait for an online payment.
//! Such an order may hold the last copy, or use up the limit.

use super::order_list::first_titles;
use actix_web::HttpRequest;
use askama::Template;
use domain::VisitorLimit;
use domain::order::Order;
use futures::future::join_all;
use session::Session;
use settings::ShopSettings;
use shop::Shop;
use shop::orders::progress::online::invites_payment;
use std::time::Duration;
use text::{Link, Texts};
use tokio::time::timeout;
use web::visitor;

/// Timeout of a lookup that a page can do without.
pub(super) const LOOKUP_TIMEOUT: Duration = Duration::from_millis(300);
/// The same for a visitor who seems to be at a limit. Each of their network's orders is looked up.
const LIMIT_TIMEOUT: Duration = Duration::from_secs(2);
/// The latest orders that are searched for unfinished payments.
const RECENT_ORDERS: u32 = 5;

#[derive(Template)]
#[template(path = "parts/obstacles.html")]
pub(super) struct Obstacles {
    texts: Texts,
    /// Whether the limit has just refused an order. Otherwise it is a warning.
    is_refusal: bool,
    limit: Option<String>,
    /// The links to the shop's phone number and e-mail address.
    contact: Vec<Link>,
    payments: Vec<UnpaidOrder>,
}

struct UnpaidOrder {
    order_name: String,
    sentence: String,
    pay: Link,
    cancel_href: String,
}

impl Obstacles {
    /// Describes a limit, and those of the visitor's `orders` that wait for an online payment.
    pub(super) async fn new(shop: &Shop, texts: Texts, limit: Option<VisitorLimit>, orders: &[Order]) -> Self {
        let settings = shop.settings.current();
        let unfinished = orders.iter().filter(|order| invites_payment(order));
        Self {
            texts,
            is_refusal: false,
            limit: limit.map(|limit| describe_limit(texts, &settings, limit)),
            contact: limit.map_or_default(|_| settings.contact_links()),
            payments: join_all(unfinished.map(|order| UnpaidOrder::new(shop, texts, order))).await,
        }
    }

    #[must_use]
    pub(super) fn after_refusal(self) -> Self {
        Self { is_refusal: true, ..self }
    }

    /// Whether it offers an order for payment, and so has that order's secret link.
    pub(super) const fn has_unpaid_order(&self) -> bool {
        !self.payments.is_empty()
    }
}

impl UnpaidOrder {
    async fn new(shop: &Shop, texts: Texts, order: &Order) -> Self {
        let order_name = texts.order_name(order);
        let page = order.page_path();
        let amount = texts.money(order.sold_cents(), &shop.currency);
        Self {
            sentence: if order.buys_gift_card() {
                texts.obstacles().unfinished_card(&order_name)
            } else {
                texts.obstacles().unfinished(&order_name, first_titles(shop, texts, order).await)
            },
            pay: Link::new(shop.orders.payments.page_url(order).unwrap_or(&page), texts.payments().pay(amount)),
            cancel_href: format!("{page}/cancel"),
            order_name,
        }
    }
}

/// Returns the visitor's latest orders, the latest first; none if they can't be read at once.
pub(super) async fn recent_orders(shop: &Shop, session: &Session) -> Vec<Order> {
    let part = timeout(LOOKUP_TIMEOUT, shop.order_reader.by_session(session, None, RECENT_ORDERS)).await;
    let receipts = part.ok().and_then(Result::ok).map_or_default(|part| part.receipts);
    receipts.into_iter().map(|receipt| receipt.order).collect()
}

/// Returns the limit that the visitor would meet with an order of so many copies.
pub(super) async fn limit_ahead(shop: &Shop, request: &HttpRequest, copies: u64) -> Option<VisitorLimit> {
    let copies = u32::try_from(copies).ok().filter(|copies| *copies > 0)?;
    let from = visitor::limited_buyer(request).await?;
    timeout(LIMIT_TIMEOUT, Box::pin(shop.orders.visitor_limits.limit_ahead(from, copies))).await.ok()?
}

/// Says why a limit applies, and what the customer can do.
pub(super) fn describe_limit(texts: Texts, settings: &ShopSettings, limit: VisitorLimit) -> String {
    let words = texts.obstacles();
    let most = settings.max_unpaid_copies();
    match limit {
        VisitorLimit::LargeOrder => words.large_order(most),
        VisitorLimit::Network { ordered } => {
            let advice = match most.saturating_sub(ordered) {
                0 => words.no_copies_left().to_owned(),
                left => words.copies_left(left),
            };
            format!("{} {advice}", words.copies_used(ordered, most))
        }
        VisitorLimit::Mailbox => words.mailbox_used(most),
        VisitorLimit::Recipients => words.busy_network().into(),
        VisitorLimit::Blocked => words.blocked().into(),
    }
}
