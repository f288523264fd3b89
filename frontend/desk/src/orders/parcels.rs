//! `/desk/orders/parcels`: addresses go to a label service as a file, and its file of tracking numbers ships the orders.

pub(crate) mod addresses;
pub(crate) mod tracking;
mod tracking_file;

use super::bulk::selection::{self, Omission, OmissionCause, SelectionQuery};
use super::work_lists;
use askama::Template;
use desk_frame::access::{Desk, Seller};
use desk_frame::page::{DeskFrame, Notice, PageResult, Section, ok_page};
use domain::order::Order;
use domain::{Fulfilment, OrderNumber};
use shop::Shop;
use shop::order_reader::listing::{ListedOrder, Tab};
use std::collections::BTreeMap;
use text::{Link, Texts};

pub(crate) const PATH: &str = "/desk/orders/parcels";

#[derive(Template)]
#[template(path = "pages/desk/parcels.html")]
struct ParcelsPage {
    frame: DeskFrame,
    to_ship: String,
    notice: Option<Notice>,
    /// The file of all ticked orders, and one for each rate if they have several.
    downloads: Vec<Link>,
    omissions: Vec<Omission>,
}

impl ParcelsPage {
    fn new(desk: &Desk) -> Self {
        Self {
            frame: desk.frame(Section::Orders, desk.texts.parcels().title()),
            to_ship: work_lists::href(Tab::ToShip),
            notice: None,
            downloads: Vec::new(),
            omissions: Vec::new(),
        }
    }
}

/// Returns why staff should not buy a label for this order now.
pub(crate) fn obstacle_to_label(order: &Order) -> Option<OmissionCause> {
    match order.fulfilment() {
        _ if !order.is_delivery() => Some(OmissionCause::Collection),
        Fulfilment::Placed => OmissionCause::for_step(order, Fulfilment::Packed),
        Fulfilment::Packed | Fulfilment::Shipped | Fulfilment::Cancelled => {
            OmissionCause::for_step(order, Fulfilment::Shipped)
        }
    }
}

/// Returns the orders that need a label, and those that are left out.
async fn load(shop: &Shop, numbers: &[OrderNumber]) -> (Vec<ListedOrder>, Vec<Omission>) {
    let (orders, mut omissions) = selection::load(shop, numbers, obstacle_to_label).await;
    let (orders, unreadable): (Vec<_>, Vec<_>) = orders.into_iter().partition(|listed| listed.customer.is_some());
    omissions.extend(
        unreadable.iter().map(|listed| Omission { number: listed.order.number, cause: OmissionCause::NoAddress }),
    );
    (orders, omissions)
}

pub(crate) async fn show(Seller(desk): Seller) -> PageResult {
    let SelectionQuery { numbers, .. } = SelectionQuery::parse(desk.texts, desk.request.query_string())?;
    let (orders, omissions) = load(&desk.shop, &numbers).await;
    let page = ParcelsPage { downloads: downloads(desk.texts, &orders), omissions, ..ParcelsPage::new(&desk) };
    ok_page(&page)
}

/// A label service applies one service to a whole file, so each rate also gets a file of its own.
fn downloads(texts: Texts, orders: &[ListedOrder]) -> Vec<Link> {
    let link = |numbers: &[OrderNumber], label| {
        Link::new(format!("{PATH}.csv?orders={}", selection::format_numbers(numbers)), label)
    };
    let all: Vec<OrderNumber> = orders.iter().map(|listed| listed.order.number).collect();
    let mut links = Vec::from_iter((!all.is_empty()).then(|| link(&all, texts.parcels().download(all.len() as u64))));
    let mut by_rate: BTreeMap<&str, Vec<OrderNumber>> = BTreeMap::new();
    for ListedOrder { order, .. } in orders {
        by_rate.entry(order.rate_name().unwrap_or(texts.orders().delivery())).or_default().push(order.number);
    }
    if by_rate.len() > 1 {
        links.extend(
            by_rate.iter().map(|(name, numbers)| link(numbers, texts.parcels().only_rate(name, numbers.len()))),
        );
    }
    links
}
