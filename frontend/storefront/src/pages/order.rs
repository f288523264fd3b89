//! `/orders/{uuid}`: an order, for visitors who have its link. The link is a secret, so the page is neither cached nor named to
//! other sites.

use super::checkout::FOUND;
use super::withdrawal::Undo;
use actix_web::http::StatusCode;
use actix_web::http::header::{HeaderValue, REFERRER_POLICY};
use actix_web::web::{Data, Path};
use actix_web::{HttpRequest, HttpResponse};
use askama::Template;
use domain::event::EventKind;
use domain::order::{Order, Receipt};
use domain::{Fulfilment, Problem};
use futures::future::join;
use shop::{Shop, payment};
use text::say::Say;
use text::words::Moment;
use web::failure::PageRefusal;
use web::order_lines::OrderLine;
use web::page::{Frame, private_page};
use web::{document, visitor};

#[derive(Template)]
#[template(path = "pages/order.html")]
struct OrderPage {
    frame: Frame,
    /// Whether the visitor is the buyer.
    own: bool,
    /// `Order B17`.
    title: String,
    /// A sentence about other numbers of the same order; empty if it has none.
    also: String,
    when: Moment,
    /// The state of fulfilment.
    reached: &'static str,
    /// When the order reached this state; `None` if it has only been placed.
    since: Option<Moment>,
    kept: &'static str,
    /// Whether it can be found by its number and an e-mail address.
    found: bool,
    lines: Vec<OrderLine>,
    /// The price of the delivery.
    delivery: Option<String>,
    total: String,
    /// `includes 7 % VAT: 1.50 €`.
    vat: Option<String>,
    /// The customer's name and address, line by line.
    label: Vec<String>,
    /// Sentences about the handover, the payment, withdrawals and refunds.
    progress: Vec<String>,
    /// The addresses and labels of the documents, and of what the customer can do.
    links: Vec<(String, String)>,
}

pub(super) async fn order(
    shop: Data<Shop>,
    id: Path<String>,
    request: HttpRequest,
) -> Result<HttpResponse, PageRefusal> {
    let Receipt { order, copies, state, .. } = &shop.orders.by_link(&id).await.map_err(Problem::from)?;
    let say = visitor::say(&request);
    let (lines, customer) = join(OrderLine::all(&shop, say, order), shop.orders.customer(order)).await;
    let session = visitor::session(&request, &shop.signer);
    let also: Vec<_> = order.also.iter().map(|number| number.short()).collect();
    let frame = Frame::titled(&request, say.order_name(order)).unlisted();
    let (money, total) = (|cents| say.money(cents, &shop.currency), order.total_cents());
    let page = OrderPage {
        frame: session.iter().fold(frame, |frame, session| frame.of(&shop, session)),
        own: session.is_some_and(|session| session.buyer() == order.buyer),
        title: say.order_name(order),
        also: if also.is_empty() { String::new() } else { (say.orders.also)(&also.join(", ")) },
        when: say.moment(order.created_ms),
        reached: say.fulfilment(order),
        since: (order.fulfilment() != Fulfilment::Placed).then(|| say.moment(order.reached_ms())),
        kept: say.kept(*copies, *state),
        found: request.query_string() == &FOUND[1..],
        lines,
        delivery: order.is_delivery().then(|| money(order.ordered().delivery.cents().into())),
        total: money(total),
        vat: order.vat().map(|rate| (say.orders.vat)(&say.percent(rate), &money(rate.within(total)))),
        label: customer.map(|customer| say.label(&customer)).unwrap_or_default(),
        progress: progress(say, order, &shop.currency),
        links: links(&shop, &request, order),
    };
    let mut answer = private_page(StatusCode::OK, &page);
    answer.headers_mut().insert(REFERRER_POLICY, HeaderValue::from_static("no-referrer"));
    Ok(answer)
}

fn progress(say: &Say, order: &Order, currency: &str) -> Vec<String> {
    let (text, money) = (say.service(), |cents: u64| (cents > 0).then(|| say.money(cents, currency)));
    let mut sentences: Vec<String> = Vec::new();
    if let Some(terms) = &order.terms {
        let (delivered, collected) = say.orders.handover;
        if !order.fulfilment().next().is_empty() {
            sentences.push(if order.is_delivery() { delivered } else { collected }.into());
        }
        if order.payment_due_cents() > 0 {
            sentences.push(payment::instructions(terms.payment, say).into());
        }
    }
    sentences.extend(order.payment().and_then(|(_, cents)| money(cents)).map(|amount| text.paid(amount)));
    let withdrawals = order.events.iter().filter(|event| matches!(event.kind, EventKind::Withdrawn(_)));
    sentences.extend(withdrawals.map(|event| text.withdrawal_received(say.moment(event.at_ms).shown)));
    sentences.extend(money(order.refunded_cents()).map(|amount| text.refunded(amount)));
    sentences.extend(money(order.refund_due_cents()).map(|amount| text.refund_due(amount)));
    sentences
}

fn links(shop: &Shop, request: &HttpRequest, order: &Order) -> Vec<(String, String)> {
    let (say, base) = (visitor::say(request), format!("/orders/{}", order.id));
    let mut links = document::links(say, order, &base);
    for (undo, path, label) in
        [(Undo::Cancel, "cancel", say.service().cancel()), (Undo::Withdraw, "withdraw", say.service().withdraw())]
    {
        if !undo.books(shop, request, order).is_empty() {
            links.push((format!("{base}/{path}"), label.into()));
        }
    }
    links
}
