//! Pages to print: the packing slip and the address label of an order, and the picking list of all open orders.

use super::work_lists::{format_position, parse_position};
use super::{href, load};
use crate::access::{redirect_to_sign_in, session};
use crate::page::frame;
use actix_web::http::StatusCode;
use actix_web::web::{Data, Path};
use actix_web::{HttpRequest, HttpResponse};
use askama::Template;
use domain::customer::Country;
use domain::{Fulfilment, ItemId, OrderNumber, Problem};
use futures::future::join_all;
use order_rules::tasks::ToDo;
use order_rules::work_list::{WorkList, WorkQuery};
use serde::Deserialize;
use serve::input::parse_pairs;
use shop::Shop;
use shop::orders::packing::lines_to_pack;
use shop::settings::ShopSettings;
use std::collections::BTreeMap;
use text::{Language, Texts, countries};
use web::failure::PageRefusal;
use web::order_lines::OrderLine;
use web::page::{Frame, private_page, title_of};
use web::visitor;

/// Maximum orders of a picking list. More are picked in several rounds.
const MAX_ORDERS: u32 = 500;

#[derive(Template)]
#[template(path = "pages/desk/slip.html")]
struct SlipPage {
    frame: Frame,
    href: String,
    /// The shop's name and address.
    sender: String,
    /// The customer's name and address, with line breaks.
    label: String,
    title: String,
    /// Empty on an address label.
    lines: Vec<OrderLine>,
    gift_message: Option<String>,
}

#[derive(Template)]
#[template(path = "pages/desk/pick.html")]
struct PickPage {
    frame: Frame,
    books: Vec<Picked>,
    summary: String,
    /// The number and the address of each order with a withdrawal.
    withdrawn: Vec<(String, String)>,
    /// The address of the list with the next orders.
    next: Option<String>,
    /// The number of orders after those in this list.
    more: u64,
    /// Whether the latest orders may be missing.
    stale: bool,
}

#[derive(Deserialize)]
struct PickQuery {
    after: Option<String>,
}

/// A book to take from the shelves.
struct Picked {
    title: String,
    copies: u32,
    /// Its orders: `A7, 2 × B8`.
    orders: String,
}

/// Returns the shop's name and address in one line. A parcel that goes abroad can only come back with the country.
fn sender(settings: &ShopSettings, texts: Texts, destination: Option<Country>) -> String {
    let mut lines: Vec<String> =
        std::iter::once(settings.name()).chain(settings.address()).map(str::to_owned).collect();
    if let Some(home) = settings.country().filter(|home| destination.is_some_and(|country| country != *home)) {
        let last_line = settings.address().last().unwrap_or_default().to_lowercase();
        let is_named = |language: &Language| last_line.ends_with(&countries::name(home, *language).to_lowercase());
        if !Language::ALL.iter().any(is_named) {
            lines.push(countries::name(home, texts.language));
        }
    }
    lines.join(" · ")
}

async fn slip(shop: &Shop, request: &HttpRequest, number: &str) -> Result<SlipPage, Problem> {
    let (order, texts, settings) = (load(shop, number).await?, visitor::texts(request), shop.settings.current());
    let customer = shop.orders.customer(&order).await;
    let absent = if order.terms.is_some() {
        texts.desk_orders().data_missing().into()
    } else {
        texts.desk_orders().by_number(order.number.short())
    };
    let destination = customer.as_ref().and_then(|customer| customer.address.as_ref()).map(|address| address.country);
    let mut lines = OrderLine::open(shop, texts, &order).await;
    if order.fulfilment() != Fulfilment::Shipped {
        for line in &mut lines {
            line.quantity = order.wanted_units(line.item);
        }
    }
    Ok(SlipPage {
        frame: frame(request, texts.order_name(&order)),
        href: href(&order),
        sender: sender(&settings, texts, destination),
        label: customer.as_ref().map_or(absent, |customer| texts.address_label(customer).join("\n")),
        title: format!(
            "{} · {}",
            texts.order_name(&order),
            texts.day(shop.settings.current().zone().day(order.created_ms))
        ),
        lines,
        gift_message: customer.and_then(|customer| customer.gift_message).map(String::from),
    })
}

pub(crate) async fn show(
    shop: Data<Shop>,
    number: Path<String>,
    request: HttpRequest,
) -> Result<HttpResponse, PageRefusal> {
    if session(&shop, &request).is_none() {
        return Ok(redirect_to_sign_in());
    }
    Ok(private_page(StatusCode::OK, &slip(&shop, &request, &number).await?))
}

pub(crate) async fn label(
    shop: Data<Shop>,
    number: Path<String>,
    request: HttpRequest,
) -> Result<HttpResponse, PageRefusal> {
    if session(&shop, &request).is_none() {
        return Ok(redirect_to_sign_in());
    }
    Ok(private_page(StatusCode::OK, &SlipPage { lines: Vec::new(), ..slip(&shop, &request, &number).await? }))
}

/// Shows the books of the oldest placed orders, by title, except those that customers have withdrawn.
pub(crate) async fn pick(shop: Data<Shop>, request: HttpRequest) -> Result<HttpResponse, PageRefusal> {
    if session(&shop, &request).is_none() {
        return Ok(redirect_to_sign_in());
    }
    let query: PickQuery = parse_pairs(request.query_string().as_bytes())?;
    let list = WorkList::State(Fulfilment::Placed);
    let after = query.after.as_deref().map(parse_position).transpose()?;
    let (part, stale) = shop.orders.work_list(&WorkQuery { list, after, limit: MAX_ORDERS }).await?;
    let (texts, mut picks) = (visitor::texts(&request), BTreeMap::<ItemId, Vec<(OrderNumber, u32)>>::new());
    for order in &part.orders {
        for line in order.lines.iter().filter(|line| order.wanted_units(line.item) > 0) {
            picks.entry(line.item).or_default().push((order.number, order.wanted_units(line.item)));
        }
    }
    let mut books = join_all(picks.into_iter().map(|(item, orders)| picked(&shop, texts, item, orders))).await;
    books.sort_by(|one, other| one.title.cmp(&other.title));
    let withdrawn = part.orders.iter().filter(|order| ToDo::Withdrawal.applies_to(order));
    let to_pick = part.orders.iter().filter(|order| lines_to_pack(order) > 0).count();
    let page = PickPage {
        withdrawn: withdrawn.map(|order| (order.number.short(), href(order))).collect(),
        frame: frame(&request, texts.desk_orders().picking_list()),
        summary: texts.desk_orders().pick_summary(books.iter().map(|book| book.copies).sum::<u32>(), to_pick),
        books,
        next: part.next(list).map(|next| format!("/desk/orders/pick?after={}", format_position(next))),
        more: part.more,
        stale,
    };
    Ok(private_page(StatusCode::OK, &page))
}

async fn picked(shop: &Shop, texts: Texts, item: ItemId, orders: Vec<(OrderNumber, u32)>) -> Picked {
    let order = |(number, units): &(OrderNumber, u32)| match units {
        1 => number.short(),
        units => format!("{units} × {}", number.short()),
    };
    Picked {
        title: title_of(shop, texts, item).await,
        copies: orders.iter().map(|(_, units)| units).sum(),
        orders: orders.iter().map(order).collect::<Vec<_>>().join(", "),
    }
}
