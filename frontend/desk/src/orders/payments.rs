//! The payments on the page of an order: what is paid and open, and the forms that `bookings.rs` takes.

use super::next_action::{NextAction, takes_payment_at_handover};
use super::times::Times;
use super::{online, online_refund};
use desk_frame::access::Desk;
use domain::balance::BalanceId;
use domain::booking::{Booking, Direction, Method, RecordedBooking};
use domain::draw::{BalanceEvent, DrawKey};
use domain::event::EventKind;
use domain::gift_card::CardKey;
use domain::order::Order;
use domain::{Fulfilment, MINUTE_MS};
use order_rules::{advance_payment, balances, online_payment};
use settings::payment_method;
use shop::orders::balance::last_day_to_pay;
use shop::orders::packing::{copies_to_pack, lapses_uncollected, last_day_to_collect, payment_doubt};
use text::formats::Moment;
use text::{Fact, Texts};

/// The content of `parts/desk/orders/payments.html`, and the payments in `parts/desk/orders/next.html`.
pub(super) struct Payments {
    /// Why the order can't be packed, or until when it is kept.
    pub(super) remark: Option<String>,
    /// How the customer has chosen to pay; empty in an anonymous order.
    pub(super) way: &'static str,
    /// The booking that is the next action.
    pub(super) next_form: Option<AmountForm>,
    pub(super) handover: Option<HandoverForm>,
    /// All bookings. The forms send their number back, so that each books once.
    pub(super) bookings: Vec<BookingRow>,
    /// The random number of this page's forms.
    pub(super) form_number: u32,
    pub(super) sums: Vec<Fact>,
    /// The other bookings that are possible.
    pub(super) forms: Vec<AmountForm>,
    /// Whether staff can take a gift card as a payment.
    pub(super) takes_card: bool,
    /// The card that the order has bought.
    pub(super) bought_card: Option<BalanceId>,
}

/// The form that marks an order as collected and records its payment.
pub(super) struct HandoverForm {
    pub(super) shown_amount: String,
    pub(super) cents: u64,
    pub(super) copies: u32,
    pub(super) doubt: Option<u64>,
    pub(super) methods: Vec<MethodChoice>,
}

pub(super) struct BookingRow {
    pub(super) when: Moment,
    /// `Payment, Cash`.
    pub(super) name: String,
    pub(super) amount: String,
    pub(super) before: usize,
    pub(super) form_number: Option<u32>,
    pub(super) cents: u64,
    pub(super) is_reversed: bool,
    /// The provider's id of money that it has moved. Staff can't reverse such a booking.
    pub(super) reference: Option<String>,
    /// Its address in the provider's dashboard.
    pub(super) dashboard: Option<String>,
    /// How much its reversal sends back to the customer's card.
    pub(super) refund: Option<String>,
    /// The gift card that has paid or got the money.
    pub(super) card: Option<BalanceId>,
    pub(super) is_by_hand: bool,
    /// The draw, if staff have taken the card and can undo that.
    pub(super) undoable_draw: Option<DrawKey>,
}

/// The form for a payment or a refund.
pub(super) struct AmountForm {
    direction: Direction,
    pub(super) what: &'static str,
    pub(super) title: &'static str,
    pub(super) legend: &'static str,
    pub(super) button: &'static str,
    pub(super) hint: &'static str,
    /// The amount that is due, with its label.
    pub(super) due: Fact,
    /// The amount that is due, as staff would type it; empty if there is none.
    pub(super) amount: String,
    pub(super) methods: Vec<MethodChoice>,
}

pub(super) struct MethodChoice {
    pub(super) value: &'static str,
    pub(super) label: &'static str,
    pub(super) is_checked: bool,
}

impl Payments {
    pub(super) fn new(desk: &Desk, times: &Times, order: &Order, next: NextAction) -> Self {
        let shop = &desk.shop;
        let texts = desk.texts;
        let money = |cents| texts.money(cents, &shop.currency);
        let issued_card = |key| {
            order
                .has_balance_event(BalanceEvent::Issued(key))
                .then(|| shop.gift_cards.keys.order_card_id(order.id, key))
        };
        let row = |RecordedBooking { booking, at_ms, reversed_ms, draw }: RecordedBooking| {
            let reference = order.booking_reference(booking);
            let refund_cents = online_refund::after_event(order, EventKind::Reversed(booking));
            BookingRow {
                when: times.at(order.clock_ms(at_ms)),
                name: if order.is_chargeback(booking) {
                    texts.desk_online().chargeback().into()
                } else {
                    let ending = draw.and_then(|key| order.card_ending(key)).map(|ending| format!(" …{ending}"));
                    booking_name(texts, booking.direction, booking.method) + &ending.unwrap_or_default()
                },
                card: draw.map(|key| key.balance).or_else(|| issued_card(CardKey::from_booking(booking))),
                is_by_hand: booking.is_by_hand(),
                undoable_draw: draw
                    .filter(|key| booking.direction == Direction::Payment && balances::is_undoable(order, *key)),
                amount: money(booking.cents),
                before: booking.before,
                form_number: booking.form,
                cents: booking.cents,
                is_reversed: reversed_ms.is_some(),
                reference: reference.map(ToString::to_string),
                dashboard: reference.and_then(|reference| online::dashboard_href(shop, order, reference)),
                refund: refund_cents.map(|cents| texts.desk_online().will_refund(money(cents))),
            }
        };
        let refund_due = order.refund_due_cents();
        // Beside a card, "charged" would read as "paid".
        let payable =
            if order.is_paid_online() { texts.desk_online().order_value() } else { texts.desk_payments().payable() };
        let sums = [
            (payable, order.payable_amounts().total_cents(), true),
            (texts.payments().paid(), order.paid_cents(), true),
            (texts.payments().refunded(), order.refunded_cents(), order.refunded_cents() > 0),
            (texts.desk_payments().open(), order.payment_due_cents(), refund_due == 0),
            (texts.payments().refund_due(), refund_due, refund_due > 0),
        ];
        let sums = sums.into_iter().filter(|(.., is_shown)| *is_shown);
        let mut forms = forms(texts, &shop.currency, order);
        let next_form =
            forms.iter().position(|form| next == NextAction::Book(form.direction)).map(|nth| forms.remove(nth));
        Self {
            remark: card_remark(texts, &shop.currency, order)
                .or_else(|| online::remark(texts, &shop.currency, order))
                .or_else(|| remark(desk, order)),
            takes_card: shop.settings.current().has_gift_cards() && balances::takes_card(order),
            bought_card: issued_card(CardKey::BOUGHT),
            way: order.terms.as_ref().map_or("", |terms| payment_method::label(terms.payment, terms.handover, texts)),
            next_form,
            handover: takes_payment_at_handover(order).then(|| HandoverForm {
                shown_amount: money(order.payment_due_cents()),
                cents: order.payment_due_cents(),
                copies: copies_to_pack(order),
                doubt: payment_doubt(order, Fulfilment::Shipped),
                methods: method_choices(texts, &[Method::Card, Method::Cash], Method::Card),
            }),
            bookings: order.bookings().into_iter().map(row).collect(),
            form_number: uuid::Uuid::new_v4().as_fields().0,
            sums: sums.map(|(label, cents, _)| Fact { label, value: money(cents) }).collect(),
            forms,
        }
    }
}

/// Returns `Payment, Cash: €5.00`.
pub(super) fn describe(texts: Texts, currency: &str, booking: Booking) -> String {
    format!("{}: {}", booking_name(texts, booking.direction, booking.method), texts.money(booking.cents, currency))
}

/// Returns `Payment, Cash`.
fn booking_name(texts: Texts, direction: Direction, method: Option<Method>) -> String {
    let name = match direction {
        Direction::Payment => texts.desk_payments().payment(),
        Direction::Refund => texts.desk_payments().refund(),
    };
    method.map_or_else(|| name.to_owned(), |method| format!("{name}, {}", method_name(texts, method)))
}

pub(crate) const fn method_name(texts: Texts, method: Method) -> &'static str {
    match method {
        Method::Cash => texts.desk_payments().cash(),
        Method::Card => texts.desk_payments().card(),
        Method::Transfer => texts.desk_payments().transfer(),
        Method::Cheque => texts.desk_payments().cheque(),
        Method::Online => texts.desk_online().method(),
        Method::GiftCard => texts.gift_cards().gift_card(),
        Method::StoreCredit => texts.gift_cards().store_credit(),
    }
}

fn method_choices(texts: Texts, methods: &[Method], checked: Method) -> Vec<MethodChoice> {
    let choice = |method: &Method| MethodChoice {
        value: method.as_str(),
        label: method_name(texts, *method),
        is_checked: *method == checked,
    };
    methods.iter().map(choice).collect()
}

/// Says what an order waits for from its gift cards.
fn card_remark(texts: Texts, currency: &str, order: &Order) -> Option<String> {
    let words = texts.desk_gift_cards();
    if balances::awaits_draws(order) || balances::has_open_request(order) {
        return Some(words.awaits_confirmation().into());
    }
    if balances::unpaid_cards(order).next().is_some() {
        return Some(match balances::unpaid_card_cents(order) {
            0 => words.refunded_to_unpaid().into(),
            cents => words.paid_with_unpaid(texts.money(cents, currency)),
        });
    }
    if balances::has_refund_to_blocked_card(order) {
        return Some(words.refunded_to_blocked().into());
    }
    Some(balances::card_refund_cents(order))
        .filter(|cents| *cents > 0)
        .map(|cents| words.goes_back(texts.money(cents, currency)))
}

fn remark(desk: &Desk, order: &Order) -> Option<String> {
    let texts = desk.texts;
    let settings = desk.settings();
    if order.fulfilment() == Fulfilment::Packed && order.has_event(&EventKind::Kept) {
        return Some(texts.desk_collections().kept().into());
    }
    if online_payment::is_awaited(order) {
        return None;
    }
    if order.is_paid_in_shop() && advance_payment::is_awaited(order) {
        return Some(texts.desk_online().kept_until_paid().into());
    }
    if !advance_payment::is_awaited(order) {
        let kept = texts.desk_payments().kept_until(texts.day(last_day_to_collect(&settings, order)?));
        let lapses = lapses_uncollected(&settings, order);
        return Some(if lapses { format!("{kept} {}", texts.desk_collections().lapses()) } else { kept });
    }
    let outlook = match advance_payment::lapse_ms(order) {
        Some(ms) => {
            // The lapse follows its deadline by a minute.
            let deadline_ms = advance_payment::deadline_ms(order).filter(|deadline_ms| ms - deadline_ms <= MINUTE_MS);
            texts.desk_payments().lapses(texts.deadline(deadline_ms.unwrap_or(ms), settings.zone()).shown)
        }
        None if advance_payment::is_deadline_lifted(order) => texts.desk_waiting().deadline_lifted().into(),
        None if !order.holds_other_money() && order.sold_cents() > 0 => texts.desk_waiting().not_told().into(),
        None => texts.desk_payments().partly_paid(texts.day(last_day_to_pay(&settings, order)?)),
    };
    let open = desk.money(order.payment_due_cents());
    let reason = if order.buys_gift_card() {
        texts.desk_gift_cards().not_paid(open)
    } else {
        texts.desk_payments().not_paid(open)
    };
    Some(format!("{reason} {outlook}"))
}

fn forms(texts: Texts, currency: &str, order: &Order) -> Vec<AmountForm> {
    let is_transfer = order.is_paid_online() && !order.is_paid_in_shop()
        || order.terms.as_ref().is_some_and(|terms| payment_method::asks_for_transfer(terms.payment));
    let methods = order.valid_bookings(Direction::Payment).filter_map(|one| one.booking.method);
    let last_method = methods.filter(|method| Method::BY_HAND.contains(method)).last();
    let is_stopped = online_payment::current_obstacle(order).is_some();
    let method = last_method.unwrap_or(if is_transfer { Method::Transfer } else { Method::Card });
    let typed = |cents| if cents == 0 { String::new() } else { texts.typed_amount(cents, currency) };
    let payment = AmountForm {
        direction: Direction::Payment,
        what: "paid",
        due: Fact {
            label: texts.desk_order_page().open_amount(),
            value: texts.money(order.payment_due_cents(), currency),
        },
        title: texts.desk_payments().record_payment(),
        legend: texts.desk_payments().paid_by(),
        button: texts.desk_payments().save_payment(),
        hint: texts.desk_payments().payment_hint(),
        amount: typed(online_payment::bookable_cents(order, Direction::Payment)),
        methods: method_choices(texts, &Method::BY_HAND, method),
    };
    let store_credit = balances::takes_store_credit(order).then_some(Method::StoreCredit);
    let refund_methods: Vec<Method> = Method::BY_HAND.into_iter().chain(store_credit).collect();
    // A gift card gets its money back by itself.
    let refund = order.holds_other_money().then(|| AmountForm {
        direction: Direction::Refund,
        what: "refunded",
        due: Fact {
            label: texts.payments().refund_due(),
            value: texts.money(online_payment::staff_refund_cents(order), currency),
        },
        title: if is_stopped {
            texts.desk_online().record_other_refund()
        } else {
            texts.desk_payments().record_refund()
        },
        legend: texts.desk_payments().refunded_by(),
        button: texts.desk_payments().mark_refunded(),
        hint: if is_stopped { texts.desk_online().other_refund_hint() } else { texts.desk_payments().refund_hint() },
        amount: typed(online_payment::staff_refund_cents(order)),
        methods: method_choices(texts, &refund_methods, method),
    });
    std::iter::once(payment).chain(refund).filter(|form| offers_form(order, form.direction)).collect()
}

/// An order that is paid online has a form only for money that is due, and that the provider does not move.
fn offers_form(order: &Order, direction: Direction) -> bool {
    if balances::awaits_draws(order) {
        return false;
    }
    let due_cents = online_payment::bookable_cents(order, direction);
    !order.is_paid_online()
        || (due_cents > 0 || order.is_paid_in_shop()) && online_payment::takes_booking(order, direction)
}
