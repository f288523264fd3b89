//! `/orders/{uuid}`: an order, for visitors who have its link. The link is a secret, so the page is neither cached nor named to
//! other sites.

use super::checkout::FOUND;
use super::withdrawal::Undo;
use actix_web::http::StatusCode;
use actix_web::http::header::{HeaderValue, REFERRER_POLICY};
use actix_web::web::{Data, Path};
use actix_web::{HttpRequest, HttpResponse};
use askama::Template;
use domain::calendar::Zone;
use domain::order::{Order, Receipt};
use domain::{Fulfilment, Problem};
use futures::future::join;
use shop::totals::Totals;
use shop::{Shop, payment};
use text::Texts;
use text::formats::Moment;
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
    totals: Totals,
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
    let texts = visitor::texts(&request);
    let (lines, customer) = join(OrderLine::all(&shop, texts, order), shop.orders.customer(order)).await;
    let session = visitor::session(&request, &shop.signer);
    let also: Vec<_> = order.also.iter().map(|number| number.short()).collect();
    let frame = Frame::titled(&request, texts.order_name(order)).unlisted();
    let settings = shop.settings.current();
    let page = OrderPage {
        frame: session.iter().fold(frame, |frame, session| frame.with_session(&shop, session)),
        own: session.is_some_and(|session| session.buyer() == order.buyer),
        title: texts.order_name(order),
        also: if also.is_empty() { String::new() } else { texts.orders().other_numbers(also.join(", ")) },
        when: texts.moment(order.created_ms, settings.zone()),
        reached: texts.fulfilment(order),
        since: (order.fulfilment() != Fulfilment::Placed).then(|| texts.moment(order.reached_ms(), settings.zone())),
        kept: texts.storage_note(*copies, *state),
        found: request.query_string() == &FOUND[1..],
        lines,
        totals: Totals::from_order(texts, &shop.currency, order),
        label: customer.map(|customer| texts.address_label(&customer)).unwrap_or_default(),
        progress: progress(texts, order, &shop.currency, settings.zone()),
        links: links(&shop, &request, order),
    };
    let mut answer = private_page(StatusCode::OK, &page);
    answer.headers_mut().insert(REFERRER_POLICY, HeaderValue::from_static("no-referrer"));
    Ok(answer)
}

fn progress(texts: Texts, order: &Order, currency: &str, zone: &Zone) -> Vec<String> {
    let money = |cents: u64| (cents > 0).then(|| texts.money(cents, currency));
    let mut sentences: Vec<String> = Vec::new();
    if let Some(terms) = &order.terms {
        if !order.fulfilment().next().is_empty() {
            let orders = texts.orders();
            let handover = if order.is_delivery() { orders.handover_delivery() } else { orders.handover_collection() };
            sentences.push(handover.into());
        }
        if order.payment_due_cents() > 0 {
            sentences.push(payment::instructions(terms.payment, texts).into());
        }
    }
    sentences.extend(money(order.paid_cents()).map(|amount| texts.orders().paid(amount)));
    sentences.extend(order.withdrawals().map(|(at_ms, withdrawal)| texts.withdrawal_receipt(at_ms, withdrawal, zone)));
    sentences.extend(money(order.refunded_cents()).map(|amount| texts.orders().refunded(amount)));
    sentences.extend(money(order.refund_due_cents()).map(|amount| texts.orders().refund_due(amount)));
    sentences
}

fn links(shop: &Shop, request: &HttpRequest, order: &Order) -> Vec<(String, String)> {
    let (texts, base) = (visitor::texts(request), format!("/orders/{}", order.id));
    let mut links = document::links(texts, order, &base);
    for (undo, path, label) in [
        (Undo::Cancel, "cancel", texts.withdrawal().cancel_title()),
        (Undo::Withdraw, "withdraw", texts.withdrawal().title()),
    ] {
        if !undo.books(shop, request, order).is_empty() {
            links.push((format!("{base}/{path}"), label.into()));
        }
    }
    links
}
