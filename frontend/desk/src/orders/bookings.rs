//! `/desk/orders/{number}/bookings`: staff record a payment or a refund, reverse one, or mark an order as collected and paid.

use super::detail::{show_rejection, show_result};
use super::outcome::{Done, Rejection};
use super::question::ask;
use super::{href, load, online, online_refund};
use actix_web::web::Path;
use desk_frame::access::{Desk, SellerForm};
use desk_frame::page::PageResult;
use domain::booking::{Booking, Direction, Method};
use domain::event::EventKind;
use domain::order::Order;
use domain::{Fulfilment, Problem, ProblemKind};
use serde::Deserialize;
use shop::orders::packing::{ShownOrder, StaffStep};
use text::typed_amounts::parse_amount;
use text::{Link, Texts};
use web::dialog::Dialog;

/// The amount in the message about an invalid one, in cents. It is whole in every currency.
const EXAMPLE_CENTS: u64 = 1200;

#[derive(Clone, Copy, Deserialize)]
#[serde(rename_all = "kebab-case")]
enum BookingAction {
    Paid,
    Refunded,
    Reversed,
    HandedOver,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct BookingForm {
    what: BookingAction,
    /// The number of bookings before this one.
    before: usize,
    /// The random number of the page, or that of the booking to reverse. Not every stored booking has one.
    form: Option<u32>,
    /// The amount that staff have typed.
    #[serde(default)]
    amount: String,
    /// The amount that the page showed, for a reversal or a handover.
    #[serde(default)]
    cents: u64,
    method: Option<Method>,
    // Fields of `ShownOrder`.
    copies: Option<u32>,
    doubt: Option<u64>,
    /// Present if staff have confirmed an amount above the one that is due.
    sure: Option<String>,
}

/// Takes a form of `parts/desk/orders/payments.html` or `parts/desk/orders/next.html`.
pub(crate) async fn submit(SellerForm(desk, form): SellerForm<BookingForm>, number: Path<String>) -> PageResult {
    let order = load(&desk.shop, &number).await?;
    let (result, done) = match form.what {
        BookingAction::Paid => return book(&desk, &order, &form, Direction::Payment).await,
        BookingAction::Refunded => return book(&desk, &order, &form, Direction::Refund).await,
        BookingAction::Reversed => (reverse(&desk, &order, &form).await, Done::Reversed),
        BookingAction::HandedOver => {
            let shown = ShownOrder { copies: form.copies, split: None, doubt: form.doubt };
            let step = StaffStep { order: &order, shown: Some(shown), by: desk.who() };
            let payment = form.booking(desk.texts, Direction::Payment, form.cents)?;
            (
                desk.shop.orders.hand_over_against(step, payment).await.map_err(Rejection::from),
                Done::Step(Fulfilment::Shipped),
            )
        }
    };
    show_result(&desk, &number, result, done).await
}

impl BookingForm {
    fn booking(&self, texts: Texts, direction: Direction, cents: u64) -> Result<Booking, Problem> {
        let method = self.method.filter(|method| method.is_by_hand(direction));
        let method = method.ok_or_else(|| Problem::missing("method", texts.desk_outcomes().method_missing()))?;
        let form = self.form.ok_or_else(|| Problem::missing("form", texts.desk_outcomes().incomplete()))?;
        Ok(Booking { before: self.before, direction, cents, method: Some(method), form: Some(form) })
    }
}

async fn reverse(desk: &Desk, order: &Order, form: &BookingForm) -> Result<Order, Rejection> {
    let mut bookings = order.bookings().into_iter().map(|one| one.booking);
    let booking = bookings.find(|one| (one.before, one.cents, one.form) == (form.before, form.cents, form.form));
    let booking = booking.ok_or_else(|| Problem::definite(ProblemKind::OrderChanged, ""))?;
    if !booking.is_by_hand() {
        return Err(Rejection::conflict(desk.texts.desk_online().no_reversal()));
    }
    let is_valid = order.valid_bookings(Direction::Payment).any(|one| one.booking == booking);
    if is_valid && order.refunded_cents() + booking.cents > order.paid_cents() {
        return Err(Rejection::conflict(desk.texts.desk_payments().refund_first()));
    }
    Ok(desk.shop.orders.reverse_booking(order, booking, desk.who()).await?)
}

async fn book(desk: &Desk, order: &Order, form: &BookingForm, direction: Direction) -> PageResult {
    let shop = &desk.shop;
    let texts = desk.texts;
    let number = order.number.to_string();
    let refuse = async |text: String| show_rejection(desk, &number, Rejection::invalid(text)).await;
    let Some(amount) = parse_amount(&form.amount, &shop.currency).filter(|amount| !amount.is_zero()) else {
        let example = texts.typed_amount(EXAMPLE_CENTS, &shop.currency);
        return refuse(texts.desk_payments().invalid_amount(&form.amount, example)).await;
    };
    let booking = form.booking(texts, direction, amount.cents().into())?;
    // The order tier answers a repeated or outdated form, whatever is due by now.
    if booking.before == order.bookings().len() {
        if let Err(rejection) = online::check_booking(texts, order, direction) {
            return show_rejection(desk, &number, rejection).await;
        }
        let held_cents = order.paid_cents().saturating_sub(order.refunded_cents());
        if direction == Direction::Refund && booking.cents > held_cents {
            return refuse(texts.desk_payments().refund_too_large(texts.money(held_cents, &shop.currency))).await;
        }
        if let Some(warning) = excess_warning(texts, &shop.currency, order, booking).filter(|_| form.sure.is_none()) {
            return Ok(ask(desk, order, question(desk, order, form, booking, warning)));
        }
    }
    let result = shop.orders.record_booking(order, booking, desk.who()).await;
    show_result(desk, &number, result, Done::Booked).await
}

/// Says what follows from a booking of more than is due.
fn excess_warning(texts: Texts, currency: &str, order: &Order, booking: Booking) -> Option<String> {
    let due_cents = order_rules::online_payment::bookable_cents(order, booking.direction);
    let excess_cents = booking.cents.checked_sub(due_cents).filter(|cents| *cents > 0)?;
    let due = texts.money(due_cents, currency);
    let excess = texts.money(excess_cents, currency);
    Some(match booking.direction {
        Direction::Payment => texts.desk_payments().excess_payment(due, excess),
        Direction::Refund => texts.desk_payments().excess_refund(due, excess),
    })
}

fn question(desk: &Desk, order: &Order, form: &BookingForm, booking: Booking, warning: String) -> Dialog {
    let texts = desk.texts;
    let amount = desk.money(booking.cents);
    let what = match booking.direction {
        Direction::Payment => "paid",
        Direction::Refund => "refunded",
    };
    let refund = online_refund::after_event(order, EventKind::Booked(booking));
    let refund = refund.map(|cents| texts.desk_online().will_refund(desk.money(cents)));
    let back = Link::new(href(order), texts.orders().back_to_order());
    Dialog {
        paragraphs: std::iter::once(warning).chain(refund).collect(),
        hidden: vec![
            ("token", desk.shop.people.staff.gate.form_token(&desk.session)),
            ("what", what.into()),
            ("before", booking.before.to_string()),
            ("amount", form.amount.clone()),
            ("method", booking.method.map_or("", Method::as_str).into()),
            ("sure", "yes".into()),
        ]
        .into_iter()
        .chain(booking.form.map(|number| ("form", number.to_string())))
        .collect(),
        button: texts.desk_payments().excess_yes(&amount),
        ..Dialog::new(&desk.request, &texts.desk_payments().excess_title(&amount), back)
    }
}
