//! Withdrawals on the page of an order, and `/desk/orders/{number}/withdrawal`, where staff record one that came by letter.

use super::detail::show_result;
use super::outcome::Done;
use super::question::ask;
use super::{href, load};
use actix_web::web::Path;
use desk_frame::access::{Desk, Pairs, Seller, SellerForm};
use desk_frame::page::PageResult;
use domain::calendar::parse_day;
use domain::fulfilment::Remainder;
use domain::order::Order;
use domain::withdrawal::Withdrawal;
use domain::{Fulfilment, ItemId};
use order_rules::tasks::ToDo;
use order_rules::withdrawals::{Lateness, lateness, undoable, withdrawable};
use serde::Deserialize;
use settings::ShopSettings;
use shop::orders::packing::copies_to_pack;
use text::{Link, Texts};
use web::copies_form::{CopiesField, parse_remainders, value};
use web::dialog::{Dialog, Input};
use web::form_error::Error;
use web::order_lines::OrderLine;

/// What the page of an order shows about withdrawals.
pub(super) struct WithdrawalSection {
    /// What staff have to know about those that are not settled.
    pub(super) notices: Vec<String>,
    pub(super) can_record: bool,
    /// The time of the letter that can be undone, in Unix milliseconds.
    pub(super) undoable_ms: Option<u64>,
}

impl WithdrawalSection {
    pub(super) fn new(texts: Texts, settings: &ShopSettings, order: &Order, lines: &[OrderLine]) -> Self {
        let title = |item| lines.iter().find(|line| line.item == item).map_or("", |line| &line.title);
        let words = texts.desk_withdrawals();
        let days = settings.return_policy(order).days;
        let late_notice = |(at_ms, withdrawal): (u64, &Withdrawal)| {
            let reason = match lateness(order, at_ms, withdrawal, settings.zone(), days)? {
                Lateness::AfterLastDay(day) => words.after_last_day(days, texts.day(day)),
                Lateness::UnlessArrivedFrom(day) => words.unless_arrived(days, texts.day(day)),
            };
            let what = describe(texts, order, withdrawal, title);
            Some(format!("{what} ({}). {reason} {}", words.possibly_late(), words.how_to_decline()))
        };
        let is_open = ToDo::Withdrawal.applies_to(order);
        let notices = match order.fulfilment() {
            Fulfilment::Shipped if is_open => order.withdrawals().filter_map(late_notice).collect(),
            Fulfilment::Placed | Fulfilment::Packed if is_open && copies_to_pack(order) > 0 => {
                vec![words.leave_out().into()]
            }
            _ => Vec::new(),
        };
        Self { notices, can_record: can_record(order), undoable_ms: undoable(order).filter(|_| is_open) }
    }
}

fn can_record(order: &Order) -> bool {
    !order.is_counter_sale() && order.lines.iter().any(|line| withdrawable(order, line.item) > 0)
}

/// Whether the order waits for copies, and has a withdrawal that may be late.
pub(super) fn is_possibly_late(order: &Order, settings: &ShopSettings) -> bool {
    let days = || settings.return_policy(order).days;
    ToDo::Withdrawal.applies_to(order)
        && order
            .withdrawals()
            .any(|(at_ms, withdrawal)| lateness(order, at_ms, withdrawal, settings.zone(), days()).is_some())
}

/// Returns `Return requested by the customer: 1 × Emma`.
pub(super) fn describe<'a>(
    texts: Texts,
    order: &Order,
    withdrawal: &Withdrawal,
    title: impl Fn(ItemId) -> &'a str,
) -> String {
    let lines = withdrawal.lines(order);
    let books: Vec<String> =
        lines.iter().map(|line| format!("{} × {}", line.quantity.units(), title(line.item))).collect();
    match withdrawal.letter_day {
        Some(day) => texts.desk_withdrawals().by_letter(texts.day(day), books.join(", ")),
        None => texts.desk_withdrawals().by_customer(books.join(", ")),
    }
}

/// Shows the form for a letter, with all copies chosen.
pub(crate) async fn show(Seller(desk): Seller, number: Path<String>) -> PageResult {
    let order = load(&desk.shop, &number).await?;
    let chosen: Vec<Remainder> = order.lines.iter().map(|line| Remainder::nothing(line.item)).collect();
    let today = desk.settings().today().to_string();
    let dialog = dialog(&desk, &order, &chosen, &today).await;
    Ok(ask(&desk, &order, dialog))
}

/// Records a letter.
pub(crate) async fn record(SellerForm(desk, form): SellerForm<Pairs>, number: Path<String>) -> PageResult {
    let texts = desk.texts;
    let order = load(&desk.shop, &number).await?;
    let settings = desk.settings();
    let days = settings.zone().day(order.created_ms)..=settings.today();
    let typed_day = value(&form, "date").unwrap_or_default();
    let chosen = parse_remainders(&form, &order);
    let error = match parse_day(typed_day).filter(|day| days.contains(day)) {
        None => {
            let message = texts.desk_withdrawals().invalid_day(texts.day(*days.start()), texts.day(*days.end()));
            Error::in_field("date", message)
        }
        Some(_) if chosen.is_empty() => Error::in_field("", texts.withdrawal().choose_a_book()),
        Some(day) => {
            let result = desk.shop.orders.record_withdrawal_letter(&order, chosen, day, desk.who()).await;
            return show_result(&desk, &number, result, Done::Withdrawn).await;
        }
    };
    let dialog = dialog(&desk, &order, &chosen, typed_day).await;
    Ok(ask(&desk, &order, Dialog { errors: vec![error], ..dialog }))
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct UndoForm {
    /// The time at which the letter was recorded, in Unix milliseconds.
    at_ms: u64,
}

/// Undoes a letter that was recorded by mistake.
pub(crate) async fn undo(SellerForm(desk, form): SellerForm<UndoForm>, number: Path<String>) -> PageResult {
    let order = load(&desk.shop, &number).await?;
    let result = desk.shop.orders.undo_withdrawal(&order, form.at_ms, desk.who()).await;
    show_result(&desk, &number, result, Done::WithdrawalUndone).await
}

async fn dialog(desk: &Desk, order: &Order, chosen: &[Remainder], day: &str) -> Dialog {
    let texts = desk.texts;
    let words = texts.desk_withdrawals();
    let dialog =
        Dialog::new(&desk.request, words.record_letter(), Link::new(href(order), texts.orders().back_to_order()));
    if !can_record(order) {
        return Dialog { paragraphs: vec![words.nothing_left().into()], ..dialog };
    }
    let lines = OrderLine::all(&desk.shop, texts, order).await;
    Dialog {
        paragraphs: vec![words.letter_hint().into()],
        hidden: vec![("token", desk.shop.people.staff.gate.form_token(&desk.session))],
        input: Some(Input { kind: "date", label: words.letter_day(), autocomplete: "off", value: day.into() }),
        copies: CopiesField::all(texts, &lines, |item| withdrawable(order, item), chosen),
        button: words.save_letter().into(),
        ..dialog
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use text::ENGLISH;

    /// Three copies that left on Thursday, 1 January 1970, with a withdrawal from one of them on the 21st.
    const ORDER: &str = r#"{
        "id": "00000000-0000-0000-0000-000000000001", "number": 26, "buyer": "", "created_ms": 0, "told": true,
        "sale": {"actor": "00000000000000000000000000000001", "seq": 1},
        "lines": [{"item": 1, "quantity": 3, "cost": 10}],
        "advances": [{"at": {"actor": "00000000000000000000000000000001", "seq": 2}, "to": "shipped", "at_ms": 0}],
        "terms": {"customer": "00000000-0000-0000-0000-000000000001", "handover": "delivery", "payment": "invoice"},
        "events": [
            {"at_ms": 1728000000, "by": "", "kind": {"withdrawn": {"lines": [{"item": 1, "quantity": 1, "remaining": 2}]}}}
        ]
    }"#;

    #[test]
    fn staff_read_why_a_withdrawal_may_be_late() {
        let order: Order = serde_json::from_str(ORDER).expect("an order");
        let line = OrderLine {
            whereabouts: None,
            item: ItemId(1),
            title: "Emma".into(),
            quantity: 3,
            price: String::new(),
            sum: String::new(),
            is_cancelled: false,
            remark: String::new(),
        };
        let notice = "Return requested by the customer: 1 × Emma (possibly late). The request is in time if the parcel \
            arrived on or after 7 January 1970. Public holidays can extend the 14 days. To decline the \
            request, tell the customer, then record the return as “Kept by the customer” without crediting the price.";
        assert_eq!(WithdrawalSection::new(ENGLISH, &ShopSettings::default(), &order, &[line]).notices, [notice]);
        assert!(is_possibly_late(&order, &ShopSettings::default()));
    }
}
