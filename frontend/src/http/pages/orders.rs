//! `/orders`: the visitor's own orders, latest first. Members see theirs wherever they are signed in, guests in the browser
//! with which they bought.

use super::failure::PageRefusal;
use super::sign_in::Error;
use super::{Frame, not_kept, own_page, see_other, title_of};
use crate::http::cursor::OrderCursor;
use crate::session::Session;
use crate::session::visitor;
use crate::shop::Shop;
use crate::text::say::Say;
use crate::text::words::Moment;
use crate::tiers::orders::OrderLookupError;
use actix_web::http::StatusCode;
use actix_web::web::Data;
use actix_web::{HttpRequest, HttpResponse};
use askama::Template;
use domain::account::Email;
use domain::order::{Order, Receipt};
use domain::{OrderNumber, Problem};
use futures::future::join_all;
use serde::Deserialize;
use serve::input::{Form, parse_pairs};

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
    /// The first steps for a visitor who came to withdraw from a purchase.
    notice: Option<&'static str>,
    /// Whether the latest orders may be missing.
    stale: bool,
    /// Whether the visitor is signed in.
    member: bool,
    /// The content of the form that finds an order; `None` if the shop does not offer it.
    lookup: Option<LookupForm>,
    /// Why the form found no order.
    errors: Vec<Error>,
}

/// The fields of the form that finds an order.
#[derive(Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct LookupForm {
    #[serde(default)]
    number: String,
    #[serde(default)]
    email: String,
}

/// An order, as the page shows it.
struct OrderWords {
    href: String,
    /// `Order B17`.
    number: String,
    when: Moment,
    /// The state of fulfilment.
    reached: &'static str,
    /// The title of the first book.
    title: String,
    /// `and 2 more`; empty if there is only one book.
    more: String,
    total: String,
}

#[derive(Deserialize)]
struct Place {
    cursor: Option<String>,
}

pub(super) async fn list(shop: Data<Shop>, request: HttpRequest) -> Result<HttpResponse, PageRefusal> {
    shown(&shop, &request, StatusCode::OK, LookupForm::default(), Vec::new()).await
}

/// Redirects to the order with this number, if its buyer left this e-mail address.
pub(super) async fn find(
    shop: Data<Shop>,
    Form(lookup): Form<LookupForm>,
    request: HttpRequest,
) -> Result<HttpResponse, PageRefusal> {
    serve::intent::reject_cross_site(&request)?;
    let say = visitor::say(&request);
    let number: Result<OrderNumber, _> = lookup.number.parse();
    let email: Result<Email, _> = lookup.email.parse();
    let (status, errors) = match (number, email) {
        (Ok(number), Ok(email)) => {
            let from = visitor::address(&request);
            match shop.lookups.find(number, &email, from).await.map_err(Problem::from)? {
                Some(order) => return Ok(not_kept(see_other(&format!("/orders/{order}")))),
                None => (StatusCode::NOT_FOUND, vec![Error::of("number", say.orders.not_found)]),
            }
        }
        (number, email) => {
            let number = number.err().map(|_| Error::of("number", say.orders.no_number));
            let email = email.err().map(|_| Error::of("email", say.accounts.no_email));
            (StatusCode::UNPROCESSABLE_ENTITY, number.into_iter().chain(email).collect())
        }
    };
    shown(&shop, &request, status, lookup, errors).await
}

async fn shown(
    shop: &Data<Shop>,
    request: &HttpRequest,
    status: StatusCode,
    lookup: LookupForm,
    errors: Vec<Error>,
) -> Result<HttpResponse, PageRefusal> {
    let place: Place = parse_pairs(request.query_string().as_bytes())?;
    let after = place.cursor.map(|text| text.parse::<OrderCursor>()).transpose();
    let after = after.map_err(|why| Problem::invalid("cursor", format!("{why}.")))?.map(|cursor| cursor.0);
    let out_of_reach = |why: OrderLookupError| PageRefusal::from(Problem::from(why)).of_page("/orders");
    let session =
        visitor::certain_owner(request, shop).await.map_err(|_| out_of_reach(OrderLookupError::Unreachable))?;
    let (receipts, next, stale) = match &session {
        Some(session) => {
            let part = shop.checkout.made_by(session.buyer(), after, PAGE).await.map_err(out_of_reach)?;
            (part.receipts, part.next, part.stale)
        }
        None => (Vec::new(), None, false),
    };
    let say = visitor::say(request);
    let title = say.around.orders;
    let title = if errors.is_empty() { title.to_owned() } else { (say.around.look_again_at)(title) };
    let frame = Frame::titled(request, title).unlisted();
    let page = OrdersPage {
        frame: session.iter().fold(frame, |frame, session| frame.of(shop, session)),
        orders: join_all(receipts.iter().map(|receipt| words(shop, say, receipt))).await,
        next: next.map(|place| format!("/orders?cursor={}", OrderCursor(place))),
        later: after.is_some(),
        notice: (request.path() == "/withdraw").then(|| say.service().withdraw_start()),
        stale,
        member: session.as_ref().and_then(Session::member).is_some(),
        lookup: Some(lookup).filter(|_| !shop.objects.is_none()),
        errors,
    };
    let answer = own_page(status, &page);
    Ok(session.iter().fold(answer, |answer, session| visitor::with_session(shop, request, session, answer)))
}

async fn words(shop: &Shop, say: &Say, Receipt { order, .. }: &Receipt) -> OrderWords {
    OrderWords {
        href: format!("/orders/{}", order.id),
        number: say.order_name(order),
        when: say.moment(order.created_ms),
        reached: say.fulfilment(order),
        title: first_title(shop, say, order).await,
        more: match order.lines.len() {
            0 | 1 => String::new(),
            several => say.counted(&say.orders.others, several as u64 - 1),
        },
        total: say.money(order.total_cents(), &shop.currency),
    }
}

/// Returns one title only: a page of long orders would need hundreds of requests.
async fn first_title(shop: &Shop, say: &Say, order: &Order) -> String {
    match order.lines.first() {
        Some(line) => title_of(shop, say, line.item).await,
        None => String::new(),
    }
}
