//! `/desk/orders`: the orders, their fulfilment, and the forms that advance it; also as a CSV file for other programs.
//!
//! These pages name orders by number. The id of an order gives access to it, so no address here contains one. The id of the
//! buyer is not shown either: it is a secret of guests.

pub(super) mod cancel;
pub(super) mod recipient;
pub(super) mod slip;

use super::{Around, Notice, csv, meant, session, to_the_way_in};
use crate::http::cursor::OrderCursor;
use crate::http::pages::failure::PageRefusal;
use crate::http::pages::{Frame, own_page, see_other, status_of, unnamed};
use crate::http::static_files::DESK_STYLE_HREF;
use crate::shop::Shop;
use crate::text::words::{Moment, counted, money};
use crate::tiers::orders::OrdersPart;
use actix_web::http::StatusCode;
use actix_web::web::{Bytes, Data, Path};
use actix_web::{HttpRequest, HttpResponse};
use askama::Template;
use domain::order::{Latest, Order, Place};
use domain::{Fulfilment, OrderId, OrderNumber, Problem};
use futures::future::join_all;
use futures::stream;
use serde::Deserialize;
use serve::input::{Form, parse_pairs};
use std::io;
use uuid::Uuid;

/// Orders per page.
const PAGE: u32 = 50;
/// Orders per chunk of the CSV file.
const CHUNK: u32 = 500;

#[derive(Template)]
#[template(path = "pages/desk/orders.html")]
struct OrdersPage {
    frame: Frame,
    style: &'static str,
    around: Around,
    states: Vec<Choice>,
    orders: Vec<Row>,
    /// The address of the CSV file with the chosen orders.
    export: String,
    next: Option<String>,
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
    lines: String,
    total: String,
}

#[derive(Template)]
#[template(path = "pages/desk/order.html")]
struct OrderPage {
    frame: Frame,
    style: &'static str,
    around: Around,
    number: OrderNumber,
    /// Other numbers of the same order.
    also: Vec<OrderNumber>,
    reached: &'static str,
    history: Vec<Taken>,
    lines: Vec<Line>,
    total: String,
    /// The customer, delivery and payment; empty for an anonymous order.
    recipient: Vec<recipient::Fact>,
    steps: Vec<Step>,
    notice: Option<Notice>,
}

/// A step that was taken.
struct Taken {
    what: &'static str,
    when: Moment,
}

struct Line {
    href: String,
    title: String,
    quantity: u32,
    sum: String,
}

/// A step that the operator can take.
struct Step {
    to: Fulfilment,
    says: &'static str,
    /// An explanation; empty if the label is enough.
    hint: &'static str,
}

#[derive(Deserialize)]
struct Asked {
    #[serde(default)]
    state: String,
    cursor: Option<String>,
    /// An order number that was typed.
    #[serde(default)]
    number: String,
    /// The step that was just taken, after a form.
    done: Option<String>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Sent {
    token: String,
    to: String,
    /// Present if the operator has confirmed a step that can't be undone.
    #[serde(default)]
    sure: Option<String>,
}

const fn name(reached: Fulfilment) -> &'static str {
    match reached {
        Fulfilment::Placed => "Placed",
        Fulfilment::Packed => "Packed",
        Fulfilment::Shipped => "Shipped",
        Fulfilment::Cancelled => "Cancelled",
    }
}

const fn step(to: Fulfilment) -> Step {
    let (says, hint) = match to {
        Fulfilment::Placed => ("Place", ""),
        Fulfilment::Packed => ("Mark as packed", ""),
        Fulfilment::Shipped => ("Mark as shipped", "From then on it can't be cancelled."),
        Fulfilment::Cancelled => ("Cancel the order", "You are asked once more."),
    };
    Step { to, says, hint }
}

/// Parses a state of fulfilment; an empty text means all orders.
fn parse_state(state: &str) -> Result<Option<Fulfilment>, Problem> {
    match state {
        "" => Ok(None),
        state => state.parse().map(Some).map_err(|why: domain::NotValid| Problem::invalid("state", format!("{why}."))),
    }
}

/// Clears half of the order's id, so that the address does not give access to the order.
fn without_secret(Place(ms, OrderId(id)): Place) -> Place {
    Place(ms, OrderId(Uuid::from_u128(id.as_u128() & !u128::from(u64::MAX))))
}

fn parsed(number: &str) -> Result<OrderNumber, Problem> {
    let number = number.trim().parse().map(OrderNumber);
    number.map_err(|_| Problem::definite(404, "no-such-order", "There is no order of this number."))
}

pub(super) async fn list(shop: Data<Shop>, request: HttpRequest) -> Result<HttpResponse, PageRefusal> {
    let Some(session) = session(&shop, &request) else { return Ok(to_the_way_in()) };
    let asked: Asked = parse_pairs(request.query_string().as_bytes())?;
    if !asked.number.is_empty() {
        return Ok(see_other(&format!("/desk/orders/{}", parsed(&asked.number)?)));
    }
    let fulfilment = parse_state(&asked.state)?;
    let after = asked.cursor.map(|text| text.parse::<OrderCursor>()).transpose();
    let after = after.map_err(|why| Problem::invalid("cursor", format!("{why}.")))?.map(|cursor| cursor.0);
    let part = shop.checkout.orders().latest(&Latest { fulfilment, after, limit: PAGE }).await;
    let OrdersPart { receipts, next, stale } = part.map_err(Problem::from)?;
    let row = |order: &Order| Row {
        number: order.number,
        when: Moment::of(order.created_ms),
        reached: name(order.fulfilment()),
        lines: counted(order.lines.len() as u64, "title", "titles"),
        total: money(order.total_cents(), &shop.currency),
    };
    let choice = |state: Option<Fulfilment>| Choice {
        name: state.map_or("All", name),
        href: state.map_or("/desk/orders".to_owned(), |state| format!("/desk/orders?state={state}")),
        chosen: state == fulfilment,
    };
    let state = fulfilment.map_or_else(String::new, |state| format!("state={state}"));
    let page = OrdersPage {
        frame: Frame::new("Orders · Desk · Bookend").unlisted(),
        style: &DESK_STYLE_HREF,
        around: Around::of(&shop, &session, "orders"),
        states: std::iter::once(None).chain(Fulfilment::ALL.map(Some)).map(choice).collect(),
        orders: receipts.iter().map(|receipt| row(&receipt.order)).collect(),
        export: format!("/desk/orders.csv?{state}").trim_end_matches('?').to_owned(),
        next: next.map(|place| {
            format!("/desk/orders?{state}&cursor={}", OrderCursor(without_secret(place))).replace("?&", "?")
        }),
        stale,
    };
    Ok(own_page(StatusCode::OK, &page))
}

pub(super) async fn show(
    shop: Data<Shop>,
    number: Path<String>,
    request: HttpRequest,
) -> Result<HttpResponse, PageRefusal> {
    let Some(session) = session(&shop, &request) else { return Ok(to_the_way_in()) };
    let asked: Asked = parse_pairs(request.query_string().as_bytes())?;
    let receipt = shop.checkout.orders().numbered(parsed(&number)?).await.map_err(Problem::from)?;
    let done =
        asked.done.and_then(|done| done.parse::<Fulfilment>().ok()).filter(|to| *to == receipt.order.fulfilment());
    let notice = done.map(|to| Notice { text: format!("The order is {to}."), refused: false });
    let around = Around::of(&shop, &session, "orders");
    Ok(render(&shop, StatusCode::OK, &receipt.order, around, notice).await)
}

/// Advances the order and redirects to its page, so that a reload changes nothing.
pub(super) async fn advance_order(
    shop: Data<Shop>,
    number: Path<String>,
    request: HttpRequest,
    sent: Form<Sent>,
) -> Result<HttpResponse, PageRefusal> {
    let Form(sent) = sent;
    let session = meant(&shop, &request, &sent.token)?;
    let number = parsed(&number)?;
    let to = parse_state(&sent.to)?.ok_or_else(|| Problem::missing("to", "What becomes of the order?"))?;
    if to == Fulfilment::Cancelled && sent.sure.is_none() {
        return Ok(see_other(&format!("/desk/orders/{number}/cancel")));
    }
    match shop.checkout.orders().advance_order(number, to, session.who()).await {
        Ok(receipt) => {
            tracing::info!(operator = session.name(), who = %session.who(), %number, %to, "an order was advanced at the desk");
            if to == Fulfilment::Cancelled {
                // The catalogs push the new stock too, but this is sooner.
                receipt.order.lines.iter().for_each(|line| drop(shop.browse.refill(line.item)));
            }
            Ok(see_other(&format!("/desk/orders/{number}?done={to}")))
        }
        Err(problem) => {
            let receipt = shop.checkout.orders().numbered(number).await.map_err(Problem::from)?;
            let (status, around) = (status_of(&problem), Around::of(&shop, &session, "orders"));
            let notice = Notice { text: problem.detail, refused: true };
            Ok(render(&shop, status, &receipt.order, around, Some(notice)).await)
        }
    }
}

async fn render(
    shop: &Shop,
    status: StatusCode,
    order: &Order,
    around: Around,
    notice: Option<Notice>,
) -> HttpResponse {
    let reached = order.fulfilment();
    let mut taken: Vec<(u64, &'static str)> =
        order.advances.iter().map(|advance| (advance.at_ms, name(advance.to))).collect();
    taken.push((order.created_ms, name(Fulfilment::Placed)));
    taken.sort_unstable();
    let customer = shop.checkout.recipient(order).await;
    let facts = |terms| recipient::facts(terms, customer.as_ref());
    let page = OrderPage {
        frame: Frame::new(format!("Order {} · Desk · Bookend", order.number)).unlisted(),
        style: &DESK_STYLE_HREF,
        around,
        number: order.number,
        also: order.also.clone(),
        reached: name(reached),
        history: taken.into_iter().map(|(ms, what)| Taken { what, when: Moment::of(ms) }).collect(),
        lines: lines(shop, order).await,
        total: money(order.total_cents(), &shop.currency),
        recipient: order.terms.as_ref().map(facts).unwrap_or_default(),
        steps: reached.next().iter().map(|to| step(*to)).collect(),
        notice,
    };
    own_page(status, &page)
}

async fn lines(shop: &Shop, order: &Order) -> Vec<Line> {
    let books = shop.checkout.books(order).await;
    let line = |(line, book): (&domain::sale::SoldLine, Option<_>)| Line {
        href: format!("/desk/books/{}", line.item),
        title: title(line.item, book.as_ref()),
        quantity: line.quantity.units(),
        sum: money(line.cost.times(line.quantity.units()), &shop.currency),
    };
    order.lines.iter().zip(books).map(line).collect()
}

fn title(item: domain::ItemId, book: Option<&std::sync::Arc<crate::tiers::cache::Book>>) -> String {
    book.map_or_else(|| unnamed(item), |book| book.state().title.value.clone())
}

/// Streams the orders as a CSV file with one row per line of an order, latest first.
pub(super) async fn table(shop: Data<Shop>, request: HttpRequest) -> Result<HttpResponse, PageRefusal> {
    if session(&shop, &request).is_none() {
        return Ok(to_the_way_in());
    }
    let asked: Asked = parse_pairs(request.query_string().as_bytes())?;
    let latest = Latest { fulfilment: parse_state(&asked.state)?, after: None, limit: CHUNK };
    // The first chunk is loaded before the response starts, so that an error is shown as a page and not as half a table.
    let first = shop.checkout.orders().latest(&latest).await.map_err(Problem::from)?;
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
                    let asked = Latest { after, ..latest };
                    Some(shop.checkout.orders().latest(&asked).await.map_err(io::Error::other)?)
                }
            };
            Ok(Some((Bytes::from(text), (next, String::new()))))
        }
    });
    Ok(csv::file("orders.csv", pieces))
}

const COLUMNS: [&str; 9] = ["order", "placed", "state", "since", "book", "title", "quantity", "price", "currency"];

async fn rows(shop: &Shop, order: &Order) -> String {
    let books = shop.checkout.books(order).await;
    let row = |(line, book): (&domain::sale::SoldLine, Option<_>)| {
        csv::row([
            order.number.to_string().as_str(),
            &Moment::of(order.created_ms).machine,
            order.fulfilment().as_str(),
            &Moment::of(order.reached_ms()).machine,
            &line.item.to_string(),
            &title(line.item, book.as_ref()),
            &line.quantity.units().to_string(),
            &line.cost.to_string(),
            &shop.currency,
        ])
    };
    order.lines.iter().zip(books).map(row).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_cursor_does_not_contain_the_id_of_an_order() {
        let id = Uuid::from_u128(0x1234_5678_9abc_def0_1234_5678_9abc_def0);
        let Place(ms, OrderId(without_secret)) = without_secret(Place(7, OrderId(id)));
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
