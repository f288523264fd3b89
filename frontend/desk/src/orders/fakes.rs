//! `/desk/orders/fake`: cancels the orders of a search or a filter, or a single one, as fakes. `blocked_senders.rs` shows the result.

use super::blocked_senders::Tally;
use super::bulk::selection::{CONCURRENCY, SelectionQuery, format_numbers};
use super::list::query::ListQuery;
use super::row::OrderRow;
use askama::Template;
use desk_frame::access::{Desk, Pairs, Seller, SellerForm};
use desk_frame::page::{DeskFrame, PageResult, Section, ok_page};
use domain::order::Order;
use domain::{Fulfilment, OrderNumber, Problem};
use futures::{StreamExt as _, TryStreamExt as _, stream};
use order_rules::search::SENDER_PREFIX;
use order_rules::unpaid::{is_fake, may_be_fake};
use serde::Deserialize;
use serve::clock;
use settings::blocked_senders::BLOCK_DAYS;
use shop::Shop;
use shop::order_reader::listing::{ListedOrder, OrderFilter, Page, Tab};
use shop::orders::fakes::{block_email, block_networks, common_email};
use std::collections::{BTreeMap, BTreeSet};
use text::Link;
use web::page::see_other;

pub(crate) const PATH: &str = "/desk/orders/fake";
/// Maximum orders of one form.
const MAX_ORDERS: usize = 1_000;
/// Maximum size of the form, in bytes.
pub(crate) const FORM_BYTES: usize = 64 * MAX_ORDERS;
/// Maximum pages of a list that are read, each of [`Page::MAX_SIZE`] orders.
const MAX_PAGES: u32 = 20;
/// Maximum real orders that are named.
const MAX_NAMED: usize = 20;

#[derive(Template)]
#[template(path = "pages/desk/fake_orders.html")]
struct FakeOrdersPage {
    frame: DeskFrame,
    title: String,
    senders: Vec<Sender>,
    /// The address of the same page with all orders ticked; `None` if they are.
    tick_all: Option<String>,
    /// What the tables leave out.
    remarks: Vec<String>,
    /// The link to all open orders of the first order's sender.
    same_sender: Option<Link>,
    /// Whether the shop has limits for visitors, and can block them.
    can_block: bool,
    /// The label of the box that blocks the e-mail address of all orders.
    block_email: Option<String>,
    back: ListQuery,
}

/// The orders from one network address.
struct Sender {
    /// `None` for the orders whose address is not known.
    code: Option<String>,
    heading: String,
    rows: Vec<OrderRow>,
}

impl Sender {
    /// The address of the page with only its orders.
    fn href(&self) -> Option<String> {
        Some(href(&search_for(self.code.as_ref()?)))
    }
}

#[derive(Deserialize)]
struct Ticks {
    #[serde(default)]
    all: bool,
}

/// The orders that staff have asked for.
#[derive(Default)]
struct Matches {
    /// Those that may be fakes.
    orders: Vec<ListedOrder>,
    /// Those that are paid or packed.
    real: Vec<OrderNumber>,
    /// Whether there are more than one form takes.
    has_more: bool,
}

impl Matches {
    fn add(&mut self, orders: Vec<ListedOrder>) {
        for listed in orders {
            if !may_be_fake(&listed.order) {
                self.real.extend((listed.order.fulfilment() != Fulfilment::Cancelled).then_some(listed.order.number));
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
pub(crate) async fn confirm(Seller(desk): Seller) -> PageResult {
    let shop = &desk.shop;
    let words = desk.texts.desk_fakes();
    let SelectionQuery { numbers, back } = SelectionQuery::parse(desk.texts, desk.request.query_string())?;
    // A filter alone, such as that of the alarm, finds the orders of real customers too.
    let Ticks { all } = desk.query()?;
    let are_ticked = all || !numbers.is_empty() || !back.search.is_empty();
    let mut matches = Matches::default();
    if numbers.is_empty() {
        matches = Matches::from_list(shop, &back).await?;
    } else {
        matches.add(with_second_orders(shop, load(shop, numbers).await?).await);
    }
    let count = matches.orders.len() as u64;
    let title = match count {
        0 => desk.texts.desk_bulk().nothing_to_cancel().into(),
        _ if are_ticked => words.title(count),
        _ => words.which_are_fakes().into(),
    };
    let real = format_numbers(&matches.real[..matches.real.len().min(MAX_NAMED)]).replace(',', ", ");
    let real = if matches.real.len() > MAX_NAMED { real + " …" } else { real };
    let remarks = [
        (!matches.real.is_empty()).then(|| words.real_orders(matches.real.len() as u64, real)),
        matches.has_more.then(|| words.more_orders().into()),
    ];
    let senders = by_sender(&desk, &matches.orders).await;
    let same_sender = same_sender(shop, senders.last().and_then(|sender| sender.code.clone()), &matches.orders).await;
    let page = FakeOrdersPage {
        frame: desk.frame(Section::Orders, &title),
        title,
        senders,
        tick_all: (!are_ticked).then(|| format!("{}&all=true", href(&back))),
        remarks: remarks.into_iter().flatten().collect(),
        same_sender: same_sender.map(|(list, count)| Link::new(href(&list), words.same_sender(count))),
        can_block: can_block(shop),
        block_email: common_email(&matches.orders).map(|email| words.block_email(email.as_str(), BLOCK_DAYS)),
        back,
    };
    ok_page(&page)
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

/// Whether an order was cancelled as a fake, and has come from a known network.
pub(super) async fn can_block_sender(shop: &Shop, order: &Order) -> bool {
    let is_cancelled_fake = is_fake(order) && order.fulfilment() == Fulfilment::Cancelled;
    is_cancelled_fake && can_block(shop) && shop.orders.sender_of(order).await.is_ok_and(|code| code.is_some())
}

fn can_block(shop: &Shop) -> bool {
    shop.settings.current().is_public() && shop.buying.carts.are_enabled()
}

/// Groups orders by their network address, so that a real customer among the fakes stands out. The largest group comes last.
async fn by_sender(desk: &Desk, orders: &[ListedOrder]) -> Vec<Sender> {
    let codes = stream::iter(orders).map(|listed| desk.shop.orders.sender_of(&listed.order)).buffered(CONCURRENCY);
    let codes: Vec<_> = codes.collect().await;
    let mut groups: BTreeMap<Option<String>, Vec<OrderRow>> = BTreeMap::new();
    for (code, row) in codes.into_iter().zip(OrderRow::all(desk, orders).await) {
        groups.entry(code.ok().flatten()).or_default().push(row);
    }
    let sender = |(code, rows): (Option<String>, Vec<OrderRow>)| {
        let (words, count) = (desk.texts.desk_fakes(), rows.len() as u64);
        let heading = if code.is_some() { words.from_one_address(count) } else { words.from_unknown_address(count) };
        Sender { code, heading, rows }
    };
    let mut senders: Vec<Sender> = groups.into_iter().map(sender).collect();
    senders.sort_by_key(|sender| (sender.code.is_some(), sender.rows.len()));
    senders
}

fn search_for(code: &str) -> ListQuery {
    ListQuery { search: format!("{SENDER_PREFIX}{code}"), ..ListQuery::default() }
}

/// Returns the search for a sender's network, and the number of its possible fakes, if some are not among `shown`.
async fn same_sender(shop: &Shop, code: Option<String>, shown: &[ListedOrder]) -> Option<(ListQuery, u64)> {
    let list = search_for(&code?);
    let all = Matches::from_list(shop, &list).await.ok()?.orders;
    let shown: BTreeSet<OrderNumber> = shown.iter().map(|listed| listed.order.number).collect();
    all.iter().any(|listed| !shown.contains(&listed.order.number)).then_some((list, all.len() as u64))
}

/// Cancels the ticked orders. The form can be sent again.
pub(crate) async fn submit(SellerForm(desk, fields): SellerForm<Pairs>) -> PageResult {
    let texts = desk.texts;
    let values = |name: &'static str| fields.iter().filter(move |(field, _)| field == name).map(|(_, value)| value);
    let back = ListQuery::parse(texts, values("back").next().map_or("", String::as_str))?;
    let numbers_in = |name| {
        let numbers: Option<BTreeSet<OrderNumber>> = values(name).map(|number| number.parse().ok()).collect();
        let numbers = numbers.filter(|numbers| numbers.len() <= MAX_ORDERS);
        numbers.ok_or_else(|| Problem::invalid(name, texts.desk_bulk().invalid_selection(MAX_ORDERS)))
    };
    let (numbers, senders) = (numbers_in("order")?, numbers_in("block_network")?);
    let mut fakes = load(&desk.shop, numbers.iter().copied()).await?;
    fakes.retain(|listed| may_be_fake(&listed.order) || is_fake(&listed.order));
    // First, so that a bot can't take the freed copies again.
    if !senders.is_empty() {
        block_networks(&desk.shop, &load(&desk.shop, senders.iter().copied()).await?).await?;
    }
    if values("block_email").next().is_some() {
        block_email(&desk.shop, &fakes).await?;
    }
    let (open, earlier): (Vec<_>, Vec<_>) = fakes.into_iter().partition(|listed| may_be_fake(&listed.order));
    let cancelled = earlier.len() + desk.shop.orders.cancel_as_fakes(&open, desk.who()).await;
    tracing::info!(operator = desk.session.name(), who = %desk.who(), cancelled, "fake orders were cancelled at the desk");
    Ok(see_other(&Tally { cancelled, kept: numbers.len() - cancelled, has_blocked: !senders.is_empty() }.href(&back)))
}

async fn load(shop: &Shop, numbers: impl IntoIterator<Item = OrderNumber>) -> Result<Vec<ListedOrder>, Problem> {
    let load_one = |number| async move {
        let order = shop.order_reader.by_number(number).await?;
        Ok(ListedOrder { customer: shop.order_reader.customer(&order).await, order })
    };
    stream::iter(numbers).map(load_one).buffered(CONCURRENCY).try_collect().await
}
