//! `/orders`: the visitor's own orders, latest first. Members see theirs wherever they are signed in, guests in the browser
//! with which they bought, also after signing in. `/withdraw` is the same page, with the form of a withdrawal.

use super::order_list::OrderList;
use super::order_lookup::LookupForm;
use actix_web::HttpRequest;
use actix_web::http::StatusCode;
use actix_web::web::Data;
use askama::Template;
use domain::Problem;
use serde::Deserialize;
use serve::input::parse_pairs;
use session::Session;
use shop::Shop;
use shop::order_reader::OrderLookupError;
use web::cursor::OrderCursor;
use web::failure::{PageRefusal, PageResult};
use web::form_error::Error;
use web::page::{Frame, private_page};
use web::visitor;

/// Orders per page.
const PAGE: u32 = 20;

#[derive(Template)]
#[template(path = "pages/orders.html")]
struct OrdersPage {
    frame: Frame,
    orders: OrderList,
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

#[derive(Deserialize)]
struct OrderHistoryQuery {
    cursor: Option<String>,
}

pub(super) async fn list(shop: Data<Shop>, request: HttpRequest) -> PageResult {
    render(&shop, &request, StatusCode::OK, LookupForm::default(), Vec::new()).await
}

/// Renders the page with this content of its form.
pub(super) async fn render(
    shop: &Data<Shop>,
    request: &HttpRequest,
    status: StatusCode,
    lookup: LookupForm,
    errors: Vec<Error>,
) -> PageResult {
    let query: OrderHistoryQuery = parse_pairs(request.query_string().as_bytes())?;
    let after = query.cursor.map(|text| text.parse::<OrderCursor>()).transpose();
    let after = after.map_err(|error| Problem::invalid("cursor", format!("{error}.")))?.map(|cursor| cursor.0);
    let out_of_reach = |error: OrderLookupError| PageRefusal::from(Problem::from(error)).of_page("/orders");
    let session =
        visitor::certain_owner(request, shop).await.map_err(|_| out_of_reach(OrderLookupError::Unreachable))?;
    let (receipts, next, stale) = match &session {
        Some(session) => {
            let part = shop.order_reader.by_session(session, after, PAGE).await.map_err(out_of_reach)?;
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
        orders: OrderList::new(shop, texts, session.as_ref(), &receipts).await,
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
