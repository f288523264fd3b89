//! `/desk/orders/pick`: the books to take from the shelves, for all orders to pack or for selected ones.

use crate::orders::bulk::selection::{self, Omission, OmissionCause, SelectionQuery};
use crate::orders::list::query::ListQuery;
use crate::orders::work_lists::{self, format_position};
use askama::Template;
use desk_frame::access::{Desk, Seller};
use desk_frame::page::{DeskFrame, PageResult, Section, ok_page};
use domain::order::Order;
use domain::shelf::ShelfKey;
use domain::{Fulfilment, ItemId, OrderNumber};
use futures::future::join_all;
use order_rules::put_aside::units_on_shelf;
use order_rules::tasks::ToDo;
use serve::clock;
use session::Seen;
use shop::order_reader::listing::{ListedOrder, OrderFilter, OrderPage, Page, Tab};
use std::collections::BTreeMap;

/// Maximum orders of a picking list. More are picked in several rounds.
const MAX_ORDERS: u32 = 500;

#[derive(Template)]
#[template(path = "pages/desk/pick.html")]
struct PickPage {
    frame: DeskFrame,
    /// The address of the list of orders.
    back: String,
    books: Vec<Pick>,
    summary: String,
    /// The time at which the list was made.
    moment: String,
    /// The orders with a withdrawal.
    withdrawn: Vec<OrderNumber>,
    /// The orders that are left out because they have only a test payment.
    test_orders: Vec<OrderNumber>,
    notes: Vec<(OrderNumber, String)>,
    omissions: Vec<Omission>,
    /// The address of the list with the next orders, and the number of all later orders.
    next: Option<(String, u64)>,
    /// Whether the latest orders may be missing.
    stale: bool,
}

/// A book to take from the shelves.
struct Pick {
    /// Its shelf, or that it is put aside.
    shelf: String,
    is_aside: bool,
    title: String,
    authors: String,
    isbn: String,
    copies: u32,
    /// Its orders: `A7, B8 (2×)`.
    orders: String,
}

/// Shows the books by shelf, except those that customers have withdrawn.
pub(crate) async fn show(Seller(desk): Seller) -> PageResult {
    let texts = desk.texts;
    let SelectionQuery { numbers, back } = SelectionQuery::parse(texts, desk.request.query_string())?;
    let for_packing = |order: &Order| OmissionCause::for_step(order, Fulfilment::Packed);
    let (part, mut omissions, back) = if numbers.is_empty() {
        let after = ListQuery::parse(texts, desk.request.query_string())?.after;
        // Unlike the orders to pack, these include the withdrawn ones, which the page names.
        let filter = OrderFilter::from(Tab::State(Fulfilment::Placed));
        let part = desk.shop.order_reader.list(&filter, Page { after, ..Page::first(MAX_ORDERS) }).await?;
        (part, Vec::new(), work_lists::href(Tab::ToPack))
    } else {
        let (orders, omissions) = selection::load(&desk.shop, &numbers, for_packing).await;
        (OrderPage { orders, ..OrderPage::default() }, omissions, back.href())
    };
    let mut to_pack = Vec::new();
    let mut test_orders = Vec::new();
    for listed in part.orders.iter().filter(|listed| Tab::ToPack.contains(&listed.order)) {
        match for_packing(&listed.order) {
            None => to_pack.push(listed),
            Some(OmissionCause::TestPayment) => test_orders.push(listed.order.number),
            Some(cause) => omissions.push(Omission { number: listed.order.number, cause }),
        }
    }
    let books = picks(&desk, &to_pack).await;
    let withdrawn = part.orders.iter().filter(|listed| ToDo::Withdrawal.applies_to(&listed.order));
    let later_orders = part.total.saturating_sub(part.skipped + part.orders.len() as u64);
    let copies: u64 = books.iter().map(|book| u64::from(book.copies)).sum();
    let page = PickPage {
        frame: desk.frame(Section::Orders, texts.desk_bulk().picking_list()),
        back,
        summary: texts.desk_bulk().pick_summary(copies, texts.desk_lists().orders().format(to_pack.len() as u64)),
        books,
        moment: texts.moment(clock::now_ms(), desk.settings().zone()).shown,
        withdrawn: withdrawn.map(|listed| listed.order.number).collect(),
        test_orders,
        notes: to_pack.iter().copied().filter_map(note).collect(),
        omissions,
        next: part.next.map(|next| (format!("/desk/orders/pick?after={}", format_position(next)), later_orders)),
        stale: part.stale,
    };
    ok_page(&page)
}

fn note(ListedOrder { order, customer }: &ListedOrder) -> Option<(OrderNumber, String)> {
    Some((order.number, customer.as_ref()?.note.as_ref()?.as_str().to_owned()))
}

async fn picks(desk: &Desk, orders: &[&ListedOrder]) -> Vec<Pick> {
    // The copies of each order, by book and by whether they are put aside.
    let mut by_place = BTreeMap::<(ItemId, bool), Vec<(&Order, u32)>>::new();
    for ListedOrder { order, .. } in orders.iter().copied() {
        for line in &order.lines {
            let on_shelf = units_on_shelf(order, line.item);
            let places = [(false, on_shelf), (true, order.wanted_units(line.item) - on_shelf)];
            for (is_aside, copies) in places.into_iter().filter(|(_, copies)| *copies > 0) {
                by_place.entry((line.item, is_aside)).or_default().push((order, copies));
            }
        }
    }
    let mut picks = join_all(by_place.iter().map(|(place, orders)| pick(desk, *place, orders))).await;
    picks.sort_by_cached_key(|pick| (pick.is_aside, ShelfKey::new(&pick.shelf), pick.title.to_lowercase()));
    picks
}

async fn pick(desk: &Desk, (item, is_aside): (ItemId, bool), orders: &[(&Order, u32)]) -> Pick {
    let texts = desk.texts;
    let book = desk.shop.books.browse.book(item, &Seen::default()).await.ok();
    let state = book.as_ref().map(|found| found.value.state());
    let share = |(order, copies): &(&Order, u32)| match copies {
        1 => order.number.short(),
        copies => format!("{}\u{a0}({copies}×)", order.number.short()),
    };
    let shelf = if is_aside { texts.desk_waiting().aside_place() } else { state.map_or("", domain::ItemState::shelf) };
    Pick {
        shelf: shelf.into(),
        is_aside,
        title: state.map_or_else(|| texts.sold_title(orders[0].0, item), |state| texts.offer_title(state)),
        authors: state.map_or_default(|state| texts.authors(&state.authors.value)),
        isbn: state.map_or_default(domain::ItemState::number),
        copies: orders.iter().map(|(_, copies)| copies).sum(),
        orders: orders.iter().map(share).collect::<Vec<_>>().join(", "),
    }
}
