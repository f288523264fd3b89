//! Decides the next call of the payment provider for an order.
//!
//! A frontend begins with [`first`], passes each answer to [`next`], and begins again after each [`PaymentStep::Record`]. It may stop
//! anywhere, its order may be outdated, and others may work on the same order meanwhile. These rules make that safe:
//!
//! 1. An order has one idempotency key, and so one session.
//! 2. The session ends at the order's deadline, so the provider refuses to open it later.
//! 3. Only the provider's answer ends the wait for the payment.
//! 4. If the session can't be opened, it is searched. "None" counts only after the deadline, by the provider's clock.
//! 5. The session of a cancelled order is closed. If it is paid first, the payment is recorded and refunded. The session of an order
//!    that is to be paid in the shop is closed too, and staff can record no payment before that.
//! 6. The provider's refunds are listed before one is requested, and its key contains their number.
//!
//! For an order with [`rounds`], rules 1 to 4 hold for each round. A gift card that pays a part ends the round early, so that the
//! next one asks for the rest.

use super::review::{news, refund_event};
use super::{automatic_refund, is_awaited, is_cleared, is_undecided, obstacles, open_refund, pending_cents, rounds};
use crate::advance_payment::deadline_ms;
use crate::balances::awaits_draws;
use domain::HOUR_MS;
use domain::online_payment::provider::{Failure, Refund, RefundRequest, Search, Session, SessionState};
use domain::online_payment::{
    Charge, Ending, Obstacle, PAYMENT_WINDOW_MS, PaymentEvent, PaymentPage, ProviderId, RefundKey,
};
use domain::order::Order;

/// How long before an order a search begins, in milliseconds. Clocks differ, and another sale of the order may be older.
const SEARCH_MARGIN_MS: u64 = 2 * HOUR_MS;
/// The same if the key is known to be used: providers keep a key for a day.
const USED_KEY_MARGIN_MS: u64 = 26 * HOUR_MS;

/// What a frontend does next.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum PaymentStep {
    /// Call the provider, and pass its answer to [`next`].
    Call(Call),
    /// Add this event to the order, and begin again with the result.
    Record(PaymentEvent),
    /// Stop: the customer has not finished. This is no failure.
    Wait,
    /// Stop, and try again later.
    Retry(Failure),
    /// Stop: the order needs nothing from the provider.
    Done,
}

/// A call of the provider.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Call {
    /// Open the order's session. The answer is [`Answer::Session`].
    Open,
    /// Search the order's session. The answer is [`Answer::Search`].
    Find {
        /// The earliest time of its creation, in Unix milliseconds.
        since_ms: u64,
        /// Why it could not be opened.
        cause: Failure,
    },
    /// Search the session of a round without opening it. The answer is [`Answer::Search`].
    Probe { since_ms: u64 },
    /// Read a session. The answer is [`Answer::Session`].
    Read(ProviderId),
    /// Let a session expire now. The answer is [`Answer::Session`].
    Close(ProviderId),
    /// List the refunds of a payment. The answer is [`Answer::Refunds`].
    Refunds {
        payment: ProviderId,
        /// The key that the provider has just reported as used.
        used_key: Option<RefundKey>,
    },
    /// Request a refund. The answer is [`Answer::Refund`].
    Refund(RefundRequest),
}

/// The provider's answer to a [`Call`].
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Answer {
    Session(Session),
    Search(Search),
    /// All refunds of a payment, oldest first.
    Refunds(Vec<Refund>),
    /// The requested refund.
    Refund(Refund),
}

/// The first step for an order.
pub fn first(order: &Order) -> PaymentStep {
    if let Some(page) = order.pending_page() {
        PaymentStep::Call(Call::Read(page.session.clone()))
    } else if awaits_draws(order) {
        // The amount of the session relies on the gift cards.
        PaymentStep::Done
    } else if is_undecided(order) && !is_awaited(order) && rounds::apply_to(order) {
        // Opening and closing would go through all rounds. A session that is opened later is recorded before its page is shown.
        PaymentStep::Call(Call::Probe { since_ms: search_start_ms(order, SEARCH_MARGIN_MS) })
    } else if is_undecided(order) {
        // Also for a cancelled order: another frontend may be opening the session, and only one that exists can be closed.
        PaymentStep::Call(Call::Open)
    } else if let [charge] = order.charges()[..]
        && (open_refund(order).is_some() || pending_cents(order) > 0)
    {
        // Also while refunds are stopped or pending, so that the order's page shows what the provider has paid back meanwhile.
        PaymentStep::Call(Call::Refunds { payment: charge.payment.clone(), used_key: None })
    } else {
        PaymentStep::Done
    }
}

/// The step after a call. `now_ms` is the frontend's time in Unix milliseconds.
pub fn next(order: &Order, call: Call, answer: Result<Answer, Failure>, now_ms: u64) -> PaymentStep {
    match (call, answer) {
        // A repeated request gets the first answer again, so the state of the session is read afterwards.
        (Call::Open, Ok(Answer::Session(session)))
        | (Call::Find { .. } | Call::Probe { .. }, Ok(Answer::Search(Search { session: Some(session), .. }))) => {
            record_page(order, session)
        }
        (Call::Find { .. } | Call::Probe { .. }, Ok(Answer::Search(Search { provider_ms, .. })))
            if rounds::session_end_ms(order).is_none_or(|end_ms| end_ms < provider_ms) =>
        {
            record_ending(order, None)
        }
        (Call::Probe { .. }, Ok(Answer::Search(_))) => {
            PaymentStep::Record(PaymentEvent::Ended(None, Ending::Cancellation))
        }
        (Call::Find { cause, .. }, Ok(Answer::Search(_))) => PaymentStep::Retry(cause),
        (Call::Read(_), Ok(Answer::Session(Session { id, state: SessionState::Open { .. }, .. })))
            if !is_awaited(order) || rounds::is_page_outdated(order) && rounds::can_end_early(order, now_ms) =>
        {
            PaymentStep::Call(Call::Close(id))
        }
        (Call::Read(_) | Call::Close(_), Ok(Answer::Session(session))) => follow_session(order, session),
        (Call::Refunds { used_key, .. }, Ok(Answer::Refunds(refunds))) => follow_refunds(order, &refunds, used_key),
        (Call::Refund(_), Ok(Answer::Refund(refund))) => PaymentStep::Record(refund_event(&refund)),
        (call, Ok(answer)) => unreachable!("{answer:?} is not a valid response to {call:?}"),
        (call, Err(failure)) => after_failure(order, call, failure, now_ms),
    }
}

fn after_failure(order: &Order, call: Call, failure: Failure, now_ms: u64) -> PaymentStep {
    match (call, failure) {
        (_, failure @ Failure::BadKey(_)) => PaymentStep::Retry(failure),
        (Call::Open, cause) => {
            let margin_ms = if cause == Failure::KeyUsed { USED_KEY_MARGIN_MS } else { SEARCH_MARGIN_MS };
            let since_ms = search_start_ms(order, margin_ms);
            PaymentStep::Call(Call::Find { since_ms, cause })
        }
        // Real money may be in the other account, so only staff give such an order up.
        (Call::Read(session), Failure::Unknown)
            if is_past_deadline(order, now_ms) && (order.has_test_payment() || !is_awaited(order)) =>
        {
            PaymentStep::Record(PaymentEvent::Ended(Some(session), Ending::OtherAccount))
        }
        (Call::Find { .. } | Call::Probe { .. }, Failure::Unknown)
            if is_past_deadline(order, now_ms) && !is_awaited(order) =>
        {
            PaymentStep::Record(PaymentEvent::Ended(None, Ending::OtherAccount))
        }
        // The session has ended since it was read.
        (Call::Close(_), Failure::Refused { .. }) => PaymentStep::Wait,
        (Call::Refund(request), Failure::KeyUsed) => {
            PaymentStep::Call(Call::Refunds { payment: request.payment, used_key: Some(request.key) })
        }
        // This key can never make a refund, so all frontends go on to the same next one.
        (Call::Refund(request), Failure::Refused { is_replay: true, .. }) if is_refusal_cleared(order, request.key) => {
            let key = usable_key(order, RefundKey { attempt: request.key.attempt + 1, ..request.key });
            PaymentStep::Call(Call::Refund(RefundRequest { key, ..request }))
        }
        (Call::Refund(request), Failure::Refused { code, .. }) => record_refusal(order, code, Some(request.key)),
        (Call::Refunds { .. }, Failure::Refused { code, .. }) => record_refusal(order, code, None),
        (Call::Refund(_) | Call::Refunds { .. }, Failure::Unknown) => {
            record_refusal(order, UNKNOWN_PAYMENT.into(), None)
        }
        (_, failure) => PaymentStep::Retry(failure),
    }
}

/// The code of a refusal because the shop's key belongs to another account than the payment.
pub const UNKNOWN_PAYMENT: &str = "unknown_payment";

fn is_past_deadline(order: &Order, time_ms: u64) -> bool {
    deadline_ms(order).is_none_or(|deadline_ms| deadline_ms < time_ms)
}

/// A round can begin early, if the session before it was closed.
fn search_start_ms(order: &Order, margin_ms: u64) -> u64 {
    let life_ms = if rounds::apply_to(order) { 2 * rounds::ROUND_MS } else { PAYMENT_WINDOW_MS };
    rounds::session_end_ms(order).unwrap_or(order.created_ms).saturating_sub(life_ms + margin_ms)
}

fn record_page(order: &Order, Session { id, state, is_test }: Session) -> PaymentStep {
    let url = match state {
        SessionState::Open { url } => Some(url),
        SessionState::Processing | SessionState::Paid { .. } | SessionState::Expired => None,
    };
    PaymentStep::Record(PaymentEvent::Opened(PaymentPage {
        session: id,
        url,
        is_test,
        round_ms: rounds::current_ms(order),
    }))
}

fn follow_session(order: &Order, Session { id, state, is_test }: Session) -> PaymentStep {
    match state {
        SessionState::Open { .. } | SessionState::Processing => PaymentStep::Wait,
        SessionState::Paid { payment, cents } => {
            PaymentStep::Record(PaymentEvent::Charged(Charge { session: id, payment, cents, is_test }))
        }
        SessionState::Expired => record_ending(order, Some(id)),
    }
}

fn record_ending(order: &Order, session: Option<ProviderId>) -> PaymentStep {
    // Also for a cancelled order: the record of a later round's payment may be lost.
    let round_ms = order.pending_page().map_or_else(|| rounds::current_ms(order), |page| page.round_ms);
    if let Some(end_ms) = round_ms.filter(|_| round_ms < deadline_ms(order)) {
        return PaymentStep::Record(PaymentEvent::RoundEnded(end_ms));
    }
    PaymentStep::Record(PaymentEvent::Ended(
        session,
        if is_awaited(order) { Ending::Lapse } else { Ending::Cancellation },
    ))
}

/// The order learns of all refunds first, also of those that the owner made at the provider. Then the rest is requested.
fn follow_refunds(order: &Order, refunds: &[Refund], used_key: Option<RefundKey>) -> PaymentStep {
    if let Some(event) = news(order, refunds, &[]).into_iter().next() {
        return PaymentStep::Record(event);
    }
    let Some((charge, cents)) = automatic_refund(order) else { return PaymentStep::Done };
    match used_key {
        Some(key) if key.before == refunds.len() => {
            PaymentStep::Record(PaymentEvent::RefundStopped(Obstacle::Doubt(key)))
        }
        Some(_) | None => {
            let key = usable_key(order, RefundKey { before: refunds.len(), attempt: 0 });
            PaymentStep::Call(Call::Refund(RefundRequest { payment: charge.payment.clone(), cents, key }))
        }
    }
}

/// The first key from this one on that staff have not given up.
fn usable_key(order: &Order, mut key: RefundKey) -> RefundKey {
    while is_cleared(order, &Obstacle::Doubt(key)) {
        key.attempt += 1;
    }
    key
}

fn is_refusal_cleared(order: &Order, refused: RefundKey) -> bool {
    order.payment_events().any(
        |event| matches!(event, PaymentEvent::RefundResumed(Obstacle::Refusal { key, .. }) if *key == Some(refused)),
    )
}

fn record_refusal(order: &Order, code: String, key: Option<RefundKey>) -> PaymentStep {
    if !obstacles(order).is_empty() {
        return PaymentStep::Done;
    }
    let before = order.payment_events().filter(|event| matches!(event, PaymentEvent::RefundResumed(_))).count();
    PaymentStep::Record(PaymentEvent::RefundStopped(Obstacle::Refusal { before, code, key }))
}
