//! `/desk/orders/{number}/slip`: the packing slip of an order, with the address for the parcel; and `/desk/orders/pick`, the list
//! of all books that are to be taken from the shelves. Both are made to be printed.

use super::{Line, lines, parsed};
use crate::http::pages::desk::{session, to_the_way_in};
use crate::http::pages::failure::PageRefusal;
use crate::http::pages::{Frame, own_page};
use crate::http::static_files::DESK_STYLE_HREF;
use crate::shop::Shop;
use crate::text::words::{Moment, counted};
use actix_web::http::StatusCode;
use actix_web::web::{Data, Path};
use actix_web::{HttpRequest, HttpResponse};
use askama::Template;
use domain::order::Latest;
use domain::{Fulfilment, ItemId, OrderNumber, Problem};
use futures::future::join_all;
use public_api::customer::{Address, Customer};
use std::collections::BTreeMap;

/// Maximum orders of a picking list. More are picked in several rounds.
const MAX_ORDERS: u32 = 200;

#[derive(Template)]
#[template(path = "pages/desk/slip.html")]
struct SlipPage {
    frame: Frame,
    style: &'static str,
    /// The shop's name and address.
    sender: Vec<String>,
    /// The customer's name and address; empty for an anonymous order.
    label: Vec<String>,
    number: OrderNumber,
    when: Moment,
    lines: Vec<Line>,
    gift_message: Option<String>,
}

#[derive(Template)]
#[template(path = "pages/desk/pick.html")]
struct PickPage {
    frame: Frame,
    style: &'static str,
    books: Vec<Picked>,
    /// `3 copies of 2 titles for 2 orders`.
    summary: String,
    /// Whether more orders are open than the list contains.
    has_more: bool,
}

/// A book to take from the shelves.
struct Picked {
    title: String,
    copies: u32,
    /// The orders for which it is: `196, 2 for 197`.
    orders: String,
}

/// Returns the lines of an address label.
fn label(customer: &Customer) -> Vec<String> {
    let company = customer.company.iter().map(|company| company.as_str().to_owned());
    let name = customer.name.as_str().to_owned();
    company.chain([name]).chain(customer.address.iter().flat_map(Address::lines)).collect()
}

pub(in crate::http::pages::desk) async fn show(
    shop: Data<Shop>,
    number: Path<String>,
    request: HttpRequest,
) -> Result<HttpResponse, PageRefusal> {
    if session(&shop, &request).is_none() {
        return Ok(to_the_way_in());
    }
    let order = shop.checkout.orders().numbered(parsed(&number)?).await.map_err(Problem::from)?.order;
    let (customer, settings) = (shop.checkout.recipient(&order).await, shop.settings.current());
    let page = SlipPage {
        frame: Frame::new(format!("Packing slip {} · Desk · Bookend", order.number)).unlisted(),
        style: &DESK_STYLE_HREF,
        sender: std::iter::once(settings.name()).chain(settings.address()).map(str::to_owned).collect(),
        label: customer.as_ref().map(label).unwrap_or_default(),
        number: order.number,
        when: Moment::of(order.created_ms),
        lines: lines(&shop, &order).await,
        gift_message: customer.and_then(|customer| customer.gift_message).map(String::from),
    };
    Ok(own_page(StatusCode::OK, &page))
}

/// Shows the books of all placed orders, the earliest orders first.
pub(in crate::http::pages::desk) async fn pick(
    shop: Data<Shop>,
    request: HttpRequest,
) -> Result<HttpResponse, PageRefusal> {
    if session(&shop, &request).is_none() {
        return Ok(to_the_way_in());
    }
    let placed = Latest { fulfilment: Some(Fulfilment::Placed), after: None, limit: MAX_ORDERS };
    let part = shop.checkout.orders().latest(&placed).await.map_err(Problem::from)?;
    let mut wanted = BTreeMap::<ItemId, Vec<(OrderNumber, u32)>>::new();
    for receipt in part.receipts.iter().rev() {
        for line in &receipt.order.lines {
            wanted.entry(line.item).or_default().push((receipt.order.number, line.quantity.units()));
        }
    }
    let copies: u32 = wanted.values().flatten().map(|(_, units)| units).sum();
    let summary = format!(
        "{} of {} for {}",
        counted(copies.into(), "copy", "copies"),
        counted(wanted.len() as u64, "title", "titles"),
        counted(part.receipts.len() as u64, "order", "orders")
    );
    let mut books = join_all(wanted.into_iter().map(|(item, orders)| picked(&shop, item, orders))).await;
    books.sort_by(|one, other| one.title.cmp(&other.title));
    let page = PickPage {
        frame: Frame::new("Picking list · Desk · Bookend").unlisted(),
        style: &DESK_STYLE_HREF,
        books,
        summary,
        has_more: part.next.is_some(),
    };
    Ok(own_page(StatusCode::OK, &page))
}

async fn picked(shop: &Shop, item: ItemId, orders: Vec<(OrderNumber, u32)>) -> Picked {
    let order = |(number, units): &(OrderNumber, u32)| match units {
        1 => number.to_string(),
        units => format!("{units} for {number}"),
    };
    Picked {
        title: crate::http::pages::title_of(shop, &crate::text::say::ENGLISH, item).await,
        copies: orders.iter().map(|(_, units)| units).sum(),
        orders: orders.iter().map(order).collect::<Vec<_>>().join(", "),
    }
}
