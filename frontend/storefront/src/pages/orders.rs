//! `/orders`: the visitor's own orders, latest first. Members see theirs wherever they are signed in, guests in the browser
//! with which they bought. `/withdraw` is the same page, with the form of a withdrawal.

use super::order_lookup::LookupForm;
use actix_web::http::StatusCode;
use actix_web::web::Data;
use actix_web::{HttpRequest, HttpResponse};
use askama::Template;
use domain::Problem;
use domain::order::{Order, Receipt};
use futures::future::join_all;
use serde::Deserialize;
use serve::input::parse_pairs;
use session::Session;
use shop::Shop;
use shop::order_reader::OrderLookupError;
use shop::orders::progress;
use text::Texts;
use text::formats::Moment;
use web::cursor::OrderCursor;
use web::failure::PageRefusal;
use web::form_error::Error;
use web::page::{Frame, private_page, title_of};
use web::visitor;

/// Orders per page.
const PAGE: u32 = 20;

#[derive(Template)]
#[template(path = "pages/orders.html")]
struct OrdersPage {
    frame: Frame,
    orders: Vec<OrderWords>,
    next: Option<String>,
    /// Whether this is not the first page.
    later: bool,
    purpose: Purpose,
    /// Whether the latest orders may be missing.
    stale: bool,
    /// Whether the visitor is signed in.
    member: bool,
    lookup: LookupForm,
    /// Why the form found no order.
    errors: Vec<Error>,
}

/// What the form of the page does.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Purpose {
    MailLink,
    OpenOrder,
    Withdraw,
}

/// An order, as the page shows it.
struct OrderWords {
    href: String,
    /// `Order B17`.
    number: String,
    when: Moment,
    /// Its state in a few words.
    reached: &'static str,
    /// Whether it can be paid online now.
    is_payable: bool,
    /// The title of the first book.
    title: String,
    /// `and 2 more`; empty if there is only one book.
    more: String,
    total: String,
}

#[derive(Deserialize)]
struct OrderHistoryQuery {
    cursor: Option<String>,
}

pub(super) async fn list(shop: Data<Shop>, request: HttpRequest) -> Result<HttpResponse, PageRefusal> {
    render(&shop, &request, StatusCode::OK, LookupForm::default(), Vec::new()).await
}

/// Renders the page with this content of its form.
pub(super) async fn render(
    shop: &Data<Shop>,
    request: &HttpRequest,
    status: StatusCode,
    lookup: LookupForm,
    errors: Vec<Error>,
) -> Result<HttpResponse, PageRefusal> {
    let query: OrderHistoryQuery = parse_pairs(request.query_string().as_bytes())?;
    let after = query.cursor.map(|text| text.parse::<OrderCursor>()).transpose();
    let after = after.map_err(|error| Problem::invalid("cursor", format!("{error}.")))?.map(|cursor| cursor.0);
    let out_of_reach = |error: OrderLookupError| PageRefusal::from(Problem::from(error)).of_page("/orders");
    let session =
        visitor::certain_owner(request, shop).await.map_err(|_| out_of_reach(OrderLookupError::Unreachable))?;
    let (receipts, next, stale) = match &session {
        Some(session) => {
            let part = shop.order_reader.by_buyer(session.buyer(), after, PAGE).await.map_err(out_of_reach)?;
            (part.receipts, part.next, part.stale)
        }
        None => (Vec::new(), None, false),
    };
    let texts = visitor::texts(request);
    let title = texts.layout().your_orders();
    let title = if errors.is_empty() { title.to_owned() } else { texts.layout().check_form_title(title) };
    let frame = Frame::titled(request, title).unlisted();
    let page = OrdersPage {
        frame: session.iter().fold(frame, |frame, session| frame.with_session(shop, session)),
        orders: join_all(receipts.iter().map(|receipt| words(shop, texts, receipt))).await,
        next: next.map(|place| format!("/orders?cursor={}", OrderCursor(place))),
        later: after.is_some(),
        purpose: match shop.settings.current().sender() {
            _ if request.path() == "/withdraw" => Purpose::Withdraw,
            Some(_) => Purpose::MailLink,
            None => Purpose::OpenOrder,
        },
        stale,
        member: session.as_ref().and_then(Session::member).is_some(),
        lookup,
        errors,
    };
    let answer = private_page(status, &page);
    Ok(session.iter().fold(answer, |answer, session| visitor::with_session(shop, request, session, answer)))
}

async fn words(shop: &Shop, texts: Texts, Receipt { order, .. }: &Receipt) -> OrderWords {
    OrderWords {
        href: format!("/orders/{}", order.id),
        number: texts.order_name(order),
        when: texts.moment_as_day(order.created_ms, shop.settings.current().zone()),
        reached: progress::state(texts, order),
        is_payable: progress::online::invites_payment(order),
        title: first_title(shop, texts, order).await,
        more: match order.lines.len() {
            0 | 1 => String::new(),
            several => texts.orders().other_titles().format(several as u64 - 1),
        },
        total: texts.money(order.total_cents(), &shop.currency),
    }
}

/// Returns one title only: a page of long orders would need hundreds of requests.
async fn first_title(shop: &Shop, texts: Texts, order: &Order) -> String {
    match order.lines.first() {
        Some(line) => title_of(shop, texts, line.item).await,
        None => String::new(),
    }
}
