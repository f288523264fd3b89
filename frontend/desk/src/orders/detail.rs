//! `/desk/orders/{number}`: an order with its customer, documents and history, and the forms for its next steps.

use super::document_warnings::{self, DocumentWarning};
use super::exemption::TaxPart;
use super::payments::{self, Payments};
use super::withdrawal::{self, WithdrawalSection};
use super::{href, load, order_state_name, recipient, state_name};
use crate::access::{redirect_to_sign_in, session};
use crate::page::{DeskFrame, Notice, Section, frame};
use actix_web::http::StatusCode;
use actix_web::web::{Data, Path};
use actix_web::{HttpRequest, HttpResponse};
use askama::Template;
use domain::event::{Disposal, Event, EventKind, MailOutcome};
use domain::order::Order;
use domain::{Fulfilment, ItemId, Problem, ProblemKind};
use order_rules::advance_payment;
use order_rules::events::returnable;
use shop::desk::OperatorSession;
use shop::orders::document_text;
use shop::orders::packing::{awaits_cancellation, copies_to_pack};
use shop::totals::Totals;
use shop::{Shop, mails};
use text::Texts;
use text::formats::Moment;
use web::failure::PageRefusal;
use web::order_lines::OrderLine;
use web::page::{Frame, private_page, see_other, status_of};
use web::{document, visitor};

#[derive(Template)]
#[template(path = "pages/desk/order.html")]
struct OrderPage {
    frame: Frame,
    desk: DeskFrame,
    title: String,
    href: String,
    /// A sentence about other numbers of the same order.
    also: Option<String>,
    lines: Vec<OrderLine>,
    totals: Totals,
    tax: TaxPart,
    is_delivery: bool,
    /// The customer, delivery and payment; empty for an anonymous order.
    recipient: Vec<recipient::Fact>,
    upkeep: recipient::Upkeep,
    actions: Vec<Action>,
    payments: Payments,
    returns: Vec<ReturnForm>,
    withdrawals: WithdrawalSection,
    /// The address and the title of each document.
    documents: Vec<(String, String)>,
    document_warnings: Vec<DocumentWarning>,
    history: Vec<(Moment, String)>,
    notice: Option<Notice>,
}

/// A form with one button.
struct Action {
    /// Its address below the order's page.
    path: &'static str,
    hidden: Vec<(&'static str, String)>,
    label: String,
    hint: &'static str,
}

/// The form for a return of one line.
struct ReturnForm {
    item: ItemId,
    title: String,
    /// The copies that were returned earlier.
    before: u32,
    max: u32,
    /// The copies that the customer has withdrawn from, and not returned yet.
    withdrawn: u32,
}

pub(crate) async fn show(
    shop: Data<Shop>,
    number: Path<String>,
    request: HttpRequest,
) -> Result<HttpResponse, PageRefusal> {
    let Some(session) = session(&shop, &request) else { return Ok(redirect_to_sign_in()) };
    let order = load(&shop, &number).await?;
    let texts = visitor::texts(&request);
    let state = order.fulfilment();
    let notice = match request.query_string().strip_prefix("done=") {
        Some("saved") => Some(Notice::done(texts.desk().saved())),
        Some("total") => Some(Notice::done(texts.tax().new_total(texts.money(order.total_cents(), &shop.currency)))),
        Some(done) if done == state.as_str() => {
            Some(Notice::done(texts.desk_orders().order_is(state_name(texts, state).to_lowercase())))
        }
        _ => None,
    };
    Ok(render(&shop, &request, &session, &order, StatusCode::OK, notice).await)
}

/// Shows an invoice or a credit note.
pub(crate) async fn document(
    shop: Data<Shop>,
    path: Path<(String, String)>,
    request: HttpRequest,
) -> Result<HttpResponse, PageRefusal> {
    if session(&shop, &request).is_none() {
        return Ok(redirect_to_sign_in());
    }
    let order = load(&shop, &path.0).await?;
    document::render(&shop, &request, &order, &href(&order), &path.1).await
}

/// Redirects to the changed order, or shows it with the reason why it was not changed.
pub(super) async fn show_result(
    shop: &Shop,
    request: &HttpRequest,
    session: &OperatorSession,
    number: &str,
    changed: Result<Order, Problem>,
    done: &str,
) -> Result<HttpResponse, PageRefusal> {
    match changed {
        Ok(order) => {
            tracing::info!(operator = session.name(), who = %session.who(), number = %order.number, done, "an order was changed at the desk");
            Ok(see_other(&format!("{}?done={done}", href(&order))))
        }
        Err(problem) => {
            let text = match problem.kind {
                ProblemKind::OrderChanged => visitor::texts(request).desk_orders().order_changed(),
                ProblemKind::NotPaid => visitor::texts(request).desk_payments().not_packed(),
                _ => &problem.detail,
            };
            let order = load(shop, number).await?;
            Ok(render(shop, request, session, &order, status_of(&problem), Some(Notice::refusal(text))).await)
        }
    }
}

pub(super) async fn render(
    shop: &Shop,
    request: &HttpRequest,
    session: &OperatorSession,
    order: &Order,
    status: StatusCode,
    notice: Option<Notice>,
) -> HttpResponse {
    let texts = visitor::texts(request);
    let (lines, customer) = futures::join!(OrderLine::all(shop, texts, order), shop.orders.customer(order));
    let also: Vec<String> = order.also.iter().map(|number| number.short()).collect();
    let return_form = |OrderLine { item, title, .. }: &OrderLine| ReturnForm {
        item: *item,
        title: title.clone(),
        before: order.returned_units(*item),
        max: returnable(order, *item),
        withdrawn: order.withdrawn_units(*item),
    };
    let page = OrderPage {
        frame: frame(request, texts.order_name(order)),
        desk: DeskFrame::new(shop, session, Section::Orders),
        title: format!("{}: {}", texts.order_name(order), order_state_name(texts, order)),
        href: href(order),
        also: (!also.is_empty()).then(|| texts.orders().other_numbers(also.join(", "))),
        totals: Totals::from_order(texts, &shop.currency, order),
        tax: TaxPart::new(shop, texts, order),
        is_delivery: order.is_delivery(),
        recipient: recipient::facts(texts, order, customer.as_ref()),
        upkeep: recipient::Upkeep::new(shop, texts, order),
        actions: actions(texts, order),
        payments: Payments::new(shop, texts, order),
        returns: lines.iter().map(return_form).filter(|form| form.max > 0).collect(),
        withdrawals: WithdrawalSection::new(texts, shop.settings.current().zone(), order, &lines),
        documents: document::links(texts, order, &href(order)),
        document_warnings: document_warnings::for_order(shop, texts, order).await,
        history: history(texts, shop, order, &lines),
        lines,
        notice: notice
            .or_else(|| awaits_cancellation(order).then(|| Notice::refusal(texts.desk_orders().all_withdrawn()))),
    };
    private_page(status, &page)
}

fn actions(texts: Texts, order: &Order) -> Vec<Action> {
    let is_withdrawn = awaits_cancellation(order);
    let step = |to: &Fulfilment| {
        let (label, hint) = match to {
            Fulfilment::Placed | Fulfilment::Packed => (texts.desk_orders().pack(), ""),
            Fulfilment::Shipped if order.terms.is_some() && !order.is_delivery() => {
                (texts.desk_orders().hand_over(), texts.desk_orders().ship_hint())
            }
            Fulfilment::Shipped => (texts.desk_orders().ship(), texts.desk_orders().ship_hint()),
            Fulfilment::Cancelled => (texts.desk_orders().cancel(), texts.desk_orders().cancel_hint()),
        };
        Action {
            path: "",
            hidden: vec![("to", to.to_string()), ("copies", copies_to_pack(order).to_string())],
            label: label.into(),
            hint: if is_withdrawn && *to != Fulfilment::Cancelled {
                texts.desk_orders().despite_withdrawal()
            } else {
                hint
            },
        }
    };
    // The first action is the one that the page recommends.
    let mut steps = order.fulfilment().next().to_vec();
    steps.retain(|to| *to != Fulfilment::Packed || !advance_payment::is_awaited(order));
    steps.sort_by_key(|to| is_withdrawn && *to != Fulfilment::Cancelled);
    steps.iter().map(step).collect()
}

fn history(texts: Texts, shop: &Shop, order: &Order, lines: &[OrderLine]) -> Vec<(Moment, String)> {
    let title = |item| lines.iter().find(|line| line.item == item).map_or("", |line| &line.title);
    let mut history = vec![(order.created_ms, texts.desk_orders().placed().to_owned())];
    history.extend(order.advances.iter().map(|step| match step.cancelled_line {
        Some(item) => {
            let copies = order.cancelled_units(step);
            (step.at_ms, format!("{}: {copies} × {}", texts.desk_orders().cancelled(), title(item)))
        }
        None if step.to == Fulfilment::Cancelled && advance_payment::has_lapsed(order) => {
            (step.at_ms, texts.desk_payments().lapsed().into())
        }
        None => (step.at_ms, state_name(texts, step.to).into()),
    }));
    for Event { at_ms, kind, by } in &order.events {
        let what = describe(texts, &shop.currency, order, kind, title);
        history.push((*at_ms, if by.is_anonymous() { what } else { format!("{what} ({by})") }));
    }
    history.sort_by_key(|(ms, _)| *ms);
    let settings = shop.settings.current();
    history.into_iter().map(|(ms, what)| (texts.moment(ms, settings.zone()), what)).collect()
}

fn describe<'a>(
    texts: Texts,
    currency: &str,
    order: &Order,
    event: &EventKind,
    title: impl Fn(ItemId) -> &'a str,
) -> String {
    let subject = |mail| mails::wording(texts, mail).1;
    match event {
        EventKind::Paid(cents) => texts.orders().paid(texts.money(*cents, currency)),
        EventKind::Refunded(cents) => texts.orders().refunded(texts.money(*cents, currency)),
        EventKind::Booked(booking) => payments::describe(texts, currency, *booking),
        EventKind::Reversed(booking) => texts.desk_payments().reversal(payments::describe(texts, currency, *booking)),
        EventKind::Assessed(_) => texts.tax().assessed().into(),
        EventKind::Exempted(Some(reason)) => texts.tax().no_tax(texts.exemption(*reason)),
        EventKind::Exempted(None) => texts.tax().exemption_removed().into(),
        EventKind::Withdrawn(one) => withdrawal::describe(texts, order, one, title),
        EventKind::WithdrawalUndone(_) => texts.desk_withdrawals().undone().into(),
        EventKind::Returned(one) => {
            let disposal = match one.disposal {
                Disposal::Shelf => texts.desk_orders().shelf(),
                Disposal::Damaged => texts.desk_orders().damaged(),
                Disposal::Kept => texts.desk_orders().kept(),
            };
            texts.desk_orders().return_of(format!("{} × {}. {disposal}", one.quantity.units(), title(one.item)))
        }
        EventKind::Restocked(_) => texts.desk_orders().restocked().into(),
        EventKind::Issued(document) => match order.replacement_of(document) {
            Some(valid) => {
                format!("{}. {}", document_text::title(texts, document), texts.documents().void(valid.number()))
            }
            None => document_text::title(texts, document),
        },
        EventKind::Enclosed(mail, index) => {
            let document = order.valid_document(*index).map(domain::billing::Document::number).unwrap_or_default();
            texts.desk_payments().enclosed(document, subject(*mail))
        }
        EventKind::DocumentHeld(..) => texts.desk_documents().held().into(),
        EventKind::FontMissing => texts.desk_documents().font_missing().into(),
        EventKind::Mailed(mail, MailOutcome::Accepted, _) => texts.desk_orders().mail_sent(subject(*mail)),
        EventKind::Mailed(mail, MailOutcome::Refused, detail) => recipient::refused_mail(texts, *mail, detail),
        EventKind::Mailed(mail, MailOutcome::NoServer, _) => texts.desk_orders().mail_skipped(subject(*mail)),
        EventKind::Corrected(correction) => texts.desk_customers().correction(correction),
        EventKind::Erased => texts.desk_orders().erased().into(),
        EventKind::InvoiceAddressErased => texts.desk_orders().address_erased().into(),
    }
}
