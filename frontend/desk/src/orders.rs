//! `/desk/orders`: the lists of orders, also as a CSV file for other programs.
//!
//! These pages name orders by number. The id of an order gives access to it, so no address here contains one. The id of the
//! buyer is not shown either: it is a secret of guests.

pub(crate) mod badges;
pub(super) mod bookings;
pub(super) mod cancel;
pub(super) mod correction;
pub(super) mod detail;
pub(crate) mod document_warnings;
pub(super) mod exemption;
mod history;
mod items;
mod next_action;
pub(crate) mod outcome;
pub(super) mod packing;
mod payments;
mod question;
pub(super) mod recipient;
pub(super) mod record;
pub(super) mod slip;
mod steps;
mod times;
pub(super) mod tracking;
pub(super) mod withdrawal;
pub(super) mod work_lists;

use crate::access::{redirect_to_sign_in, session};
use crate::csv;
use crate::page::{DeskFrame, Section, frame};
use actix_web::http::StatusCode;
use actix_web::web::{Bytes, Data};
use actix_web::{HttpRequest, HttpResponse};
use askama::Template;
use domain::order::{Latest, ListPosition, Order};
use domain::{Fulfilment, OrderNumber, Problem, ProblemKind};
use futures::future::join_all;
use futures::stream;
use order_rules::tasks::ToDo;
use order_rules::work_list::{WorkList, WorkQuery};
use serde::Deserialize;
use serve::input::parse_pairs;
use shop::Shop;
use shop::browse::Book;
use shop::orders::OrdersPart;
use std::io;
use std::sync::Arc;
use text::Texts;
use text::formats::Moment;
use web::cursor::OrderCursor;
use web::failure::PageRefusal;
use web::page::{Frame, private_page, see_other, unnamed};
use web::visitor;

/// Orders per page.
const PAGE: u32 = 50;
/// Orders per chunk of the CSV file.
const CHUNK: u32 = 500;

#[derive(Template)]
#[template(path = "pages/desk/orders.html")]
struct OrdersPage {
    frame: Frame,
    desk: DeskFrame,
    states: Vec<Choice>,
    /// The name of the list, if staff work it off.
    heading: Option<&'static str>,
    orders: Vec<Row>,
    /// The address of the CSV file with the chosen orders.
    export: Option<String>,
    /// The address and the text of the link to the next page.
    next: Option<(String, String)>,
    /// Whether the latest orders may be missing.
    stale: bool,
}

/// A link to the orders with one state of fulfilment.
struct Choice {
    name: &'static str,
    href: String,
    chosen: bool,
}

struct Row {
    number: OrderNumber,
    when: Moment,
    reached: &'static str,
    /// Whether it has an open withdrawal that may be late.
    is_possibly_late: bool,
    lines: String,
    total: String,
}

#[derive(Deserialize)]
struct OrderListQuery {
    #[serde(default)]
    state: String,
    /// The name of a to-do list, instead of a state.
    to_do: Option<String>,
    /// The position in a list that has the latest orders first.
    cursor: Option<String>,
    /// The position in a list that has the oldest orders first.
    after: Option<String>,
    /// An order number that was typed.
    #[serde(default)]
    number: String,
}

const fn state_name(texts: Texts, state: Fulfilment) -> &'static str {
    match state {
        Fulfilment::Placed => texts.desk_orders().placed(),
        Fulfilment::Packed => texts.desk_orders().packed(),
        Fulfilment::Shipped => texts.desk_orders().shipped(),
        Fulfilment::Cancelled => texts.desk_orders().cancelled(),
    }
}

/// Like [`state_name`], but tells orders apart that wait for their payment in advance.
fn order_state_name(texts: Texts, order: &Order) -> &'static str {
    if ToDo::AdvancePayment.applies_to(order) {
        texts.desk_payments().awaited()
    } else {
        state_name(texts, order.fulfilment())
    }
}

/// Parses a state of fulfilment; an empty text means all orders.
fn parse_state(state: &str) -> Result<Option<Fulfilment>, Problem> {
    match state {
        "" => Ok(None),
        state => {
            state.parse().map(Some).map_err(|error: domain::NotValid| Problem::invalid("state", format!("{error}.")))
        }
    }
}

/// Clears half of the order's id, so that the address does not give access to the order.
fn without_secret(ListPosition(ms, id): ListPosition) -> ListPosition {
    ListPosition(ms, id.without_secret())
}

/// Loads the order whose number is in an address.
async fn load(shop: &Shop, number: &str) -> Result<Order, Problem> {
    Ok(shop.orders.by_number(parsed(number)?).await?)
}

/// Returns the address of an order's page.
fn href(order: &Order) -> String {
    format!("/desk/orders/{}", order.number)
}

fn parsed(number: &str) -> Result<OrderNumber, Problem> {
    number.parse().map_err(|_| Problem::definite(404, ProblemKind::NoSuchOrder, "There is no order of this number."))
}

/// The orders of one page.
struct Listing {
    orders: Vec<Order>,
    /// The address and the text of the link to the next page.
    next: Option<(String, String)>,
    stale: bool,
}

/// Lists orders that wait for staff, the oldest first.
async fn oldest(shop: &Shop, texts: Texts, list: WorkList, after: Option<&str>) -> Result<Listing, Problem> {
    let after = after.map(work_lists::parse_position).transpose()?;
    let (part, stale) = shop.orders.work_list(&WorkQuery { list, after, limit: PAGE }).await?;
    let next = part.next(list).map(|next| (work_lists::href(list, next), texts.desk_today().later_orders(part.more)));
    Ok(Listing { orders: part.orders, next, stale })
}

/// Lists all orders or those in one state, the latest first.
async fn latest(
    shop: &Shop,
    texts: Texts,
    fulfilment: Option<Fulfilment>,
    cursor: Option<&str>,
) -> Result<Listing, Problem> {
    let after = cursor.map(str::parse::<OrderCursor>).transpose();
    let after = after.map_err(|error| Problem::invalid("cursor", format!("{error}.")))?.map(|cursor| cursor.0);
    let OrdersPart { receipts, next, stale } = shop.orders.latest(&Latest { fulfilment, after, limit: PAGE }).await?;
    let state = fulfilment.map_or_else(String::new, |state| format!("state={state}&"));
    let href = |place| format!("/desk/orders?{state}cursor={}", OrderCursor(without_secret(place)));
    Ok(Listing {
        orders: receipts.into_iter().map(|receipt| receipt.order).collect(),
        next: next.map(|place| (href(place), texts.orders().earlier().to_owned())),
        stale,
    })
}

pub(super) async fn list(shop: Data<Shop>, request: HttpRequest) -> Result<HttpResponse, PageRefusal> {
    let Some(session) = session(&shop, &request) else { return Ok(redirect_to_sign_in()) };
    let query: OrderListQuery = parse_pairs(request.query_string().as_bytes())?;
    if !query.number.is_empty() {
        return Ok(see_other(&format!("/desk/orders/{}", parsed(&query.number)?)));
    }
    let fulfilment = parse_state(&query.state)?;
    let to_do = query.to_do.as_deref().map(work_lists::parse_to_do).transpose()?;
    let open_state = fulfilment.filter(|state| !state.next().is_empty() && query.cursor.is_none());
    let work_list = to_do.map(WorkList::ToDo).or(open_state.map(WorkList::State));
    let texts = visitor::texts(&request);
    let Listing { orders, next, stale } = match work_list {
        Some(list) => oldest(&shop, texts, list, query.after.as_deref()).await?,
        None => latest(&shop, texts, fulfilment, query.cursor.as_deref()).await?,
    };
    let row = |order: &Order| Row {
        number: order.number,
        when: texts.moment(order.created_ms, shop.settings.current().zone()),
        reached: order_state_name(texts, order),
        is_possibly_late: withdrawal::is_possibly_late(order, shop.settings.current().zone()),
        lines: texts.titles(order.open_lines().count() as u64),
        total: texts.money(order.total_cents(), &shop.currency),
    };
    let choice = |state: Option<Fulfilment>| Choice {
        name: state.map_or(texts.desk_orders().all(), |state| state_name(texts, state)),
        href: state.map_or("/desk/orders".to_owned(), |state| format!("/desk/orders?state={state}")),
        chosen: to_do.is_none() && state == fulfilment,
    };
    let awaited = Choice {
        name: texts.desk_payments().awaited(),
        href: format!("/desk/orders?to_do={}", ToDo::AdvancePayment.queue()),
        chosen: to_do == Some(ToDo::AdvancePayment),
    };
    let state = fulfilment.map_or_else(String::new, |state| format!("?state={state}"));
    let page = OrdersPage {
        frame: frame(&request, texts.desk().orders()),
        desk: DeskFrame::new(&shop, &session, Section::Orders),
        states: std::iter::once(None).chain(Fulfilment::ALL.map(Some)).map(choice).chain([awaited]).collect(),
        heading: work_list.map(|list| work_lists::heading(texts, list)),
        orders: orders.iter().map(row).collect(),
        export: to_do.is_none().then(|| format!("/desk/orders.csv{state}")),
        next,
        stale,
    };
    Ok(private_page(StatusCode::OK, &page))
}

fn title(item: domain::ItemId, book: Option<&Arc<Book>>) -> String {
    book.map_or_else(|| unnamed(item), |book| book.state().title.value.clone())
}

/// Streams the orders as a CSV file with one row per line of an order, latest first.
pub(super) async fn table(shop: Data<Shop>, request: HttpRequest) -> Result<HttpResponse, PageRefusal> {
    if session(&shop, &request).is_none() {
        return Ok(redirect_to_sign_in());
    }
    let query: OrderListQuery = parse_pairs(request.query_string().as_bytes())?;
    let latest = Latest { fulfilment: parse_state(&query.state)?, after: None, limit: CHUNK };
    // The first chunk is loaded before the response starts, so that an error is shown as a page and not as half a table.
    let first = shop.orders.latest(&latest).await.map_err(Problem::from)?;
    let begin = (Some(first), csv::row(COLUMNS));
    let pieces = stream::try_unfold(begin, move |(part, mut text)| {
        let shop = shop.clone();
        async move {
            let Some(part) = part else { return Ok(None) };
            let orders = part.receipts.iter().map(|receipt| rows(&shop, &receipt.order));
            text.extend(join_all(orders).await);
            let next = match part.next {
                None => None,
                // An error aborts the download, so that an incomplete file does not look complete.
                after => {
                    let query = Latest { after, ..latest };
                    Some(shop.orders.latest(&query).await.map_err(io::Error::other)?)
                }
            };
            Ok(Some((Bytes::from(text), (next, String::new()))))
        }
    });
    Ok(csv::file("orders.csv", pieces))
}

const COLUMNS: [&str; 11] =
    ["order", "placed", "state", "since", "book", "title", "quantity", "price", "currency", "number", "country"];

async fn rows(shop: &Shop, order: &Order) -> String {
    let books = shop.orders.books(order).await;
    let country = order.taxes().country.map(String::from).unwrap_or_default();
    let row = |line: &domain::sale::SoldLine, title: &str, state: Fulfilment, copies: u32| {
        csv::row([
            order.number.short().as_str(),
            &Moment::from_ms(order.created_ms).machine,
            state.as_str(),
            &Moment::from_ms(order.reached_ms()).machine,
            &line.item.to_string(),
            title,
            &copies.to_string(),
            &line.cost.to_string(),
            &shop.currency,
            &order.number.to_string(),
            &country,
        ])
    };
    let mut rows = String::new();
    for (line, book) in order.lines.iter().zip(books) {
        // The cancelled copies of a line have a row of their own.
        let open = order.open_units(line.item);
        for (state, copies) in [(order.fulfilment(), open), (Fulfilment::Cancelled, line.quantity.units() - open)] {
            if copies > 0 {
                rows += &row(line, &title(line.item, book.as_ref()), state, copies);
            }
        }
    }
    rows
}

#[cfg(test)]
mod tests {
    use super::*;
    use domain::OrderId;
    use uuid::Uuid;

    #[test]
    fn a_cursor_does_not_contain_the_id_of_an_order() {
        let id = Uuid::from_u128(0x1234_5678_9abc_def0_1234_5678_9abc_def0);
        let ListPosition(ms, OrderId(without_secret)) = without_secret(ListPosition(7, OrderId(id)));
        assert_eq!((ms, without_secret.as_u128()), (7, 0x1234_5678_9abc_def0_u128 << 64));
    }

    #[test]
    fn an_unknown_state_is_rejected() {
        assert_eq!(parse_state("packed").expect("a state"), Some(Fulfilment::Packed));
        assert_eq!(parse_state("").expect("all"), None);
        let problem = parse_state("Packed").expect_err("no state");
        assert_eq!((problem.status, problem.field.as_deref()), (422, Some("state")));
    }
}
