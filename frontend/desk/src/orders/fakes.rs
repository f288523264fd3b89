//! `/desk/orders/fake`: cancels the orders of a search, a filter or a selection as fakes. `blocked_senders.rs` shows the result.

use super::blocked_senders::Tally;
use super::bulk::selection::{CONCURRENCY, SelectionQuery};
use super::list::query::ListQuery;
use super::row::OrderRow;
use crate::access::{Seller, SellerForm};
use crate::page::{DeskFrame, Section, frame};
use actix_web::http::StatusCode;
use actix_web::web::Data;
use actix_web::{HttpRequest, HttpResponse};
use askama::Template;
use domain::{Fulfilment, OrderNumber, Problem};
use futures::{StreamExt as _, TryStreamExt as _, future, stream};
use order_rules::search::SENDER_PREFIX;
use order_rules::unpaid::{is_fake, may_be_fake};
use serve::clock;
use shop::Shop;
use shop::orders::fakes::{block_email, block_networks, common_email};
use shop::orders::listing::{ListedOrder, OrderFilter, Page, Tab};
use shop::settings::blocked_senders::BLOCK_DAYS;
use std::collections::BTreeSet;
use web::failure::PageRefusal;
use web::page::{Frame, private_page, see_other};
use web::visitor;

pub(crate) const PATH: &str = "/desk/orders/fake";
/// Maximum orders of one form.
const MAX_ORDERS: usize = 1_000;
/// Maximum size of the form, in bytes.
pub(crate) const FORM_BYTES: usize = 32 * MAX_ORDERS;
/// Maximum pages of a list that are read, each of [`Page::MAX_SIZE`] orders.
const MAX_PAGES: u32 = 20;
const BLOCK_NETWORKS: &str = "block_networks";
const BLOCK_EMAIL: &str = "block_email";

#[derive(Template)]
#[template(path = "pages/desk/fake_orders.html")]
struct FakeOrdersPage {
    frame: Frame,
    desk: DeskFrame,
    title: String,
    rows: Vec<OrderRow>,
    /// What the table leaves out.
    remarks: Vec<String>,
    /// The address and the text of the link to all open orders of the first order's sender.
    same_sender: Option<(String, String)>,
    /// The names and the labels of the boxes that block the sender.
    blocks: Vec<(&'static str, String)>,
    back: ListQuery,
}

/// The orders that staff have asked for.
#[derive(Default)]
struct Matches {
    /// Those that may be fakes.
    orders: Vec<ListedOrder>,
    /// The number of those that are paid or packed.
    real: usize,
    /// Whether there are more than one form takes.
    has_more: bool,
}

impl Matches {
    fn add(&mut self, orders: Vec<ListedOrder>) {
        for listed in orders {
            if !may_be_fake(&listed.order) {
                self.real += usize::from(listed.order.fulfilment() != Fulfilment::Cancelled);
            } else if self.orders.len() < MAX_ORDERS {
                self.orders.push(listed);
            } else {
                self.has_more = true;
            }
        }
    }

    /// Reads all pages of a search or a list.
    async fn from_list(shop: &Shop, query: &ListQuery) -> Result<Self, Problem> {
        let filter = query.filter(shop.settings.current().zone(), clock::now_ms());
        // Otherwise years of closed orders would be read.
        let tab = if filter.tab == Tab::All { Tab::State(Fulfilment::Placed) } else { filter.tab };
        let filter = OrderFilter { tab, ..filter };
        let mut matches = Self::default();
        for number in 1..=MAX_PAGES {
            let page = Page::new(number, Page::MAX_SIZE);
            let part = match query.search.as_str() {
                "" => shop.order_reader.list(&filter, page).await?,
                text => shop.order_reader.search(text, page).await?,
            };
            let is_last = (part.orders.len() as u64) < page.limit();
            matches.add(part.orders);
            if is_last || matches.has_more {
                return Ok(matches);
            }
        }
        Ok(Self { has_more: true, ..matches })
    }
}

/// Returns the address of the page about all orders of a search or a list.
pub(crate) fn href(list: &ListQuery) -> String {
    SelectionQuery { numbers: Vec::new(), back: list.at_page(1) }.href(PATH)
}

/// Lists the orders that would be cancelled, and asks for confirmation.
pub(crate) async fn confirm(
    Seller(session): Seller,
    shop: Data<Shop>,
    request: HttpRequest,
) -> Result<HttpResponse, PageRefusal> {
    let texts = visitor::texts(&request);
    let words = texts.desk_fakes();
    let SelectionQuery { numbers, back } = SelectionQuery::parse(texts, request.query_string())?;
    let mut matches = Matches::default();
    if numbers.is_empty() {
        matches = Matches::from_list(&shop, &back).await?;
    } else {
        matches.add(with_second_orders(&shop, load(&shop, numbers).await?).await);
    }
    let count = matches.orders.len() as u64;
    let title = if count == 0 { texts.desk_bulk().nothing_to_cancel().into() } else { words.title(count) };
    let remarks = [
        (matches.real > 0).then(|| words.real_orders(matches.real as u64)),
        matches.has_more.then(|| words.more_orders().into()),
    ];
    let sender = first_sender(&shop, &matches.orders).await;
    let blocks = [
        sender.is_some().then(|| (BLOCK_NETWORKS, words.block_network(BLOCK_DAYS))),
        common_email(&matches.orders).map(|email| (BLOCK_EMAIL, words.block_email(email.as_str(), BLOCK_DAYS))),
    ];
    let can_block = shop.settings.current().deployment().is_public && shop.carts.are_enabled();
    let same_sender = same_sender(&shop, sender, &matches.orders).await;
    let page = FakeOrdersPage {
        frame: frame(&request, &title),
        desk: DeskFrame::new(&shop, &session, Section::Orders),
        title,
        rows: OrderRow::all(&shop, texts, &matches.orders).await,
        remarks: remarks.into_iter().flatten().collect(),
        same_sender: same_sender.map(|(list, count)| (href(&list), words.same_sender(count))),
        blocks: blocks.into_iter().flatten().filter(|_| can_block).collect(),
        back,
    };
    Ok(private_page(StatusCode::OK, &page))
}

/// Adds the orders that were split off from these, such as the later order for a book that comes out next year.
async fn with_second_orders(shop: &Shop, mut orders: Vec<ListedOrder>) -> Vec<ListedOrder> {
    let mut seconds = Vec::new();
    for ListedOrder { order, customer } in &orders {
        let parts = shop.order_reader.second_orders(order).await.into_iter();
        let new = parts.filter(|part| orders.iter().all(|listed| listed.order.number != part.number));
        seconds.extend(new.map(|order| ListedOrder { order, customer: customer.clone() }));
    }
    orders.append(&mut seconds);
    orders
}

/// Returns the code of the first network that is known for any of these orders.
async fn first_sender(shop: &Shop, orders: &[ListedOrder]) -> Option<String> {
    let senders = stream::iter(orders).map(|listed| shop.orders.sender_of(&listed.order)).buffered(CONCURRENCY);
    senders.filter_map(|sender| future::ready(sender.ok().flatten())).next().await
}

/// Returns the search for a sender's network, and the number of its possible fakes, if some are not among `shown`.
async fn same_sender(shop: &Shop, code: Option<String>, shown: &[ListedOrder]) -> Option<(ListQuery, u64)> {
    let code = code?;
    let list = ListQuery { search: format!("{SENDER_PREFIX}{code}"), ..ListQuery::default() };
    let all = Matches::from_list(shop, &list).await.ok()?.orders;
    let shown: BTreeSet<OrderNumber> = shown.iter().map(|listed| listed.order.number).collect();
    all.iter().any(|listed| !shown.contains(&listed.order.number)).then_some((list, all.len() as u64))
}

/// Cancels the ticked orders. The form can be sent again.
pub(crate) async fn submit(
    shop: Data<Shop>,
    request: HttpRequest,
    SellerForm(session, fields): SellerForm<Vec<(String, String)>>,
) -> Result<HttpResponse, PageRefusal> {
    let texts = visitor::texts(&request);
    let values = |name: &'static str| fields.iter().filter(move |(field, _)| field == name).map(|(_, value)| value);
    let back = ListQuery::parse(texts, values("back").next().map_or("", String::as_str))?;
    let numbers: Option<BTreeSet<OrderNumber>> = values("order").map(|number| number.parse().ok()).collect();
    let numbers = numbers.filter(|numbers| numbers.len() <= MAX_ORDERS);
    let numbers = numbers.ok_or_else(|| Problem::invalid("order", texts.desk_bulk().invalid_selection(MAX_ORDERS)))?;
    let (open, others): (Vec<_>, Vec<_>) =
        load(&shop, numbers.iter().copied()).await?.into_iter().partition(|listed| may_be_fake(&listed.order));
    // First, so that a bot can't take the freed copies again.
    if values(BLOCK_NETWORKS).next().is_some() {
        block_networks(&shop, &open).await?;
    }
    if values(BLOCK_EMAIL).next().is_some() {
        block_email(&shop, &open).await?;
    }
    let earlier = others.iter().filter(|listed| is_fake(&listed.order)).count();
    let cancelled = earlier + shop.orders.cancel_as_fakes(&open, session.who()).await;
    tracing::info!(operator = session.name(), who = %session.who(), cancelled, "fake orders were cancelled at the desk");
    Ok(see_other(&Tally { cancelled, kept: numbers.len() - cancelled }.href(&back)))
}

async fn load(shop: &Shop, numbers: impl IntoIterator<Item = OrderNumber>) -> Result<Vec<ListedOrder>, Problem> {
    let load_one = |number| async move {
        let order = shop.order_reader.by_number(number).await?;
        Ok(ListedOrder { customer: shop.order_reader.customer(&order).await, order })
    };
    stream::iter(numbers).map(load_one).buffered(CONCURRENCY).try_collect().await
}
