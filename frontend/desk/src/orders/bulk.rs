//! `/desk/orders/bulk`: actions on the orders that staff have ticked in a list.
//!
//! Each order is changed on its own, so one that can't be changed holds up no other, and the form can be sent again.

pub(crate) mod outcome;
pub(crate) mod selection;

use super::list::query::ListQuery;
use super::online_refund;
use super::row::OrderRow;
use askama::Template;
use desk_frame::access::{Desk, Pairs, Seller, SellerForm};
use desk_frame::page::{DeskFrame, PageResult, Section, ok_page};
use domain::{OrderNumber, Problem};
use futures::{StreamExt as _, stream};
use order_rules::split_delivery::Canceller;
use outcome::{Change, Outcome};
use selection::{CONCURRENCY, Omission, OmissionCause, SelectionQuery};
use shop::orders::packing::StaffStep;
use text::Texts;
use web::page::see_other;

/// The question before orders are cancelled.
#[derive(Template)]
#[template(path = "pages/desk/cancel_orders.html")]
struct CancelPage {
    frame: DeskFrame,
    title: String,
    button: String,
    /// How much goes back to the customers' cards.
    refund: Option<String>,
    /// The delivery charges that move to later parts of split orders.
    delivery_notes: Vec<String>,
    rows: Vec<OrderRow>,
    omissions: Vec<Omission>,
    back: ListQuery,
}

/// The fields of the form. `order` and `shown` occur once for each order.
struct BulkForm(Vec<(String, String)>);

impl BulkForm {
    fn values(&self, name: &'static str) -> impl Iterator<Item = &str> {
        self.0.iter().filter(move |(field, _)| field == name).map(|(_, value)| value.as_str())
    }

    fn value(&self, name: &'static str) -> &str {
        self.values(name).next().unwrap_or_default()
    }

    /// Returns the number and the wanted copies of each order that the page showed.
    fn shown(&self) -> impl Iterator<Item = (&str, &str)> {
        self.values("shown").filter_map(|value| value.split_once(':'))
    }

    fn shown_copies(&self, number: OrderNumber) -> Option<u32> {
        self.shown().find(|(shown, _)| shown.parse::<OrderNumber>().ok() == Some(number))?.1.parse().ok()
    }

    /// Returns the ticked orders. Without the script, "select all" ticks no other box.
    fn numbers(&self, texts: Texts) -> Result<Vec<OrderNumber>, Problem> {
        if self.value("all").is_empty() {
            selection::parse_numbers(texts, self.values("order"))
        } else {
            selection::parse_numbers(texts, self.shown().map(|(number, _)| number))
        }
    }
}

/// Changes the ticked orders and returns to their list, or leads to the page that the action needs.
pub(crate) async fn submit(SellerForm(desk, fields): SellerForm<Pairs>) -> PageResult {
    let form = BulkForm(fields);
    let query =
        SelectionQuery { numbers: form.numbers(desk.texts)?, back: ListQuery::parse(desk.texts, form.value("back"))? };
    if query.numbers.is_empty() {
        return Ok(see_other(&Outcome::NOTHING_SELECTED.href(&query.back)));
    }
    let change = match form.value("do") {
        "pack" => Change::Pack,
        "cancel" if !form.value("sure").is_empty() => Change::Cancel,
        "cancel" => return Ok(see_other(&query.href("/desk/orders/bulk"))),
        sheet @ ("pick" | "slips" | "labels" | "parcels") => {
            return Ok(see_other(&query.href(&format!("/desk/orders/{sheet}"))));
        }
        _ => return Err(selection::invalid(desk.texts).into()),
    };
    let changes = query.numbers.iter().map(|number| apply(&desk, change, *number, form.shown_copies(*number)));
    let (done, omissions) = selection::partition(stream::iter(changes).buffered(CONCURRENCY).collect().await);
    Ok(see_other(&Outcome { change, done, omissions }.href(&query.back)))
}

async fn apply(
    desk: &Desk,
    change: Change,
    number: OrderNumber,
    shown_copies: Option<u32>,
) -> Result<OrderNumber, Omission> {
    let attempt = || apply_once(desk, change, number, shown_copies);
    match attempt().await {
        // Many orders at once can keep a replica from answering in time.
        Err(Omission { cause: OmissionCause::Unavailable, .. }) => match (change, attempt().await) {
            // The first attempt has succeeded after all.
            (Change::Pack, Err(Omission { cause: OmissionCause::Packed, .. }))
            | (Change::Cancel, Err(Omission { cause: OmissionCause::Cancelled, .. })) => Ok(number),
            (_, result) => result,
        },
        result => result,
    }
}

async fn apply_once(
    desk: &Desk,
    change: Change,
    number: OrderNumber,
    shown_copies: Option<u32>,
) -> Result<OrderNumber, Omission> {
    let load =
        || selection::load_order(&desk.shop, number, move |order| OmissionCause::for_step(order, change.target()));
    let order = load().await?;
    let step = StaffStep::from_copies(&order, shown_copies, desk.who());
    let result = desk.shop.orders.advance_order(step, change.target()).await;
    if let Err(problem) = result {
        if problem.status == 409 {
            // The attempt may have brought news from the payment provider.
            load().await?;
        }
        return Err(Omission { number, cause: OmissionCause::from_problem(&problem) });
    }
    let done = change.target().as_str();
    tracing::info!(operator = desk.session.name(), who = %desk.who(), %number, done, "an order was changed at the desk");
    Ok(number)
}

/// Lists the orders that would be cancelled, and asks for confirmation.
pub(crate) async fn confirm(Seller(desk): Seller) -> PageResult {
    let texts = desk.texts;
    let SelectionQuery { numbers, back } = SelectionQuery::parse(texts, desk.request.query_string())?;
    let (orders, omissions) =
        selection::load(&desk.shop, &numbers, |order| OmissionCause::for_step(order, Change::Cancel.target())).await;
    let count = orders.len() as u64;
    let title =
        if count == 0 { texts.desk_bulk().nothing_to_cancel().into() } else { texts.desk_bulk().cancel_title(count) };
    let refund_cents: u64 = orders.iter().filter_map(|listed| online_refund::after_cancellation(&listed.order)).sum();
    let mut delivery_notes = Vec::new();
    for order in orders.iter().map(|listed| &listed.order) {
        let note = desk.shop.orders.delivery_note(texts, order, Canceller::from_order(order)).await?;
        delivery_notes.extend(note.map(|note| format!("{}: {note}", texts.order_name(order))));
    }
    let page = CancelPage {
        frame: desk.frame(Section::Orders, &title),
        title,
        button: texts.desk_bulk().cancel_yes(count),
        refund: (refund_cents > 0).then(|| texts.desk_online().will_refund_all(desk.money(refund_cents))),
        delivery_notes,
        rows: OrderRow::all(&desk, &orders).await,
        omissions,
        back,
    };
    ok_page(&page)
}
