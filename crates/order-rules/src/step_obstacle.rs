//! Decides whether an order may be packed, shipped or cancelled.
//!
//! The order tier enforces prohibitions. Buttons, bulk actions and the API only show the answer, and each decides whether a
//! warning stops it.

use crate::listing::Tab;
use crate::{advance_payment, balances, online_payment};
use domain::order::Order;
use domain::{Fulfilment, Problem, ProblemKind};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StepObstacle {
    Prohibition(Prohibition),
    Warning(Warning),
}

/// A reason that forbids a step. The texts are those of the API.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Prohibition {
    #[error("This order is cancelled.")]
    Cancelled,
    #[error("This order has left the shop. Record a return at the desk.")]
    Shipped,
    #[error("This order is packed, and that can't be undone.")]
    Packed,
    #[error("This order is not packed yet. Pack it first.")]
    NotPacked,
    #[error("This order is waiting for books, and can't be packed until all of them are here.")]
    Waiting,
    #[error("This order is to be paid in advance, and can't be packed until its payment is recorded in full.")]
    Unpaid,
    #[error("This order is to be paid online, and can't be packed until the payment provider has the money.")]
    UnpaidOnline,
    #[error("This order can't be packed until its gift card or discount code is confirmed.")]
    UnconfirmedDraws,
    #[error("The online payment of this order was refunded or disputed. Cancel the order, or record a new payment.")]
    PaidBack,
    #[error("The customer has withdrawn from the whole order. Cancel it.")]
    UnpaidAndWithdrawn,
    /// Packing would keep those copies in the order, and a cancellation would put missing ones on sale.
    #[error("Copies in this order are being cancelled. Try again in a moment.")]
    BeingReduced,
    /// Packing would issue an invoice without a recipient.
    #[error("The address for this delivery was erased, so it can't be packed. Cancel it.")]
    AddressErased,
    #[error("This order was paid with a test card, so no money has been received. Cancel it.")]
    TestPayment,
}

/// Why staff should look at an order before they take a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Warning {
    /// The customer has withdrawn from all books.
    Withdrawn,
    /// The parcel may have got its label before the erasure.
    AddressErased,
    /// A part of the online payment has gone back, or a bank asks about it. Or that for one of its gift cards has.
    PaymentInDoubt,
    TestPayment,
    /// A count did not find copies of the order.
    LostCopies,
}

impl From<Prohibition> for Problem {
    fn from(prohibition: Prohibition) -> Self {
        let is_unpaid = matches!(prohibition, Prohibition::Unpaid | Prohibition::UnpaidOnline | Prohibition::PaidBack);
        let kind = if is_unpaid { ProblemKind::NotPaid } else { ProblemKind::StepNotAllowed };
        Self::definite(kind, prohibition.to_string())
    }
}

/// Returns the gravest obstacle to a step. The repetition of the last step is never prohibited: it changes nothing.
pub fn step_obstacle(order: &Order, to: Fulfilment) -> Option<StepObstacle> {
    use Fulfilment::{Cancelled, Packed, Placed, Shipped};
    let forbid = |prohibition| Some(StepObstacle::Prohibition(prohibition));
    let warn = |warning| Some(StepObstacle::Warning(warning));
    let mut open_removals = order.removals().into_iter().filter(|(line, _)| !order.is_reduced(*line));
    let is_being_reduced = open_removals.any(|(line, _)| line.is_written_off || to == Packed);
    match (order.fulfilment(), to) {
        (Cancelled, Placed | Packed | Shipped) => forbid(Prohibition::Cancelled),
        (Shipped, Placed | Packed | Cancelled) => forbid(Prohibition::Shipped),
        (Packed, Placed) => forbid(Prohibition::Packed),
        (Placed, Shipped) => forbid(Prohibition::NotPacked),
        (Placed, Packed | Cancelled) if is_being_reduced => forbid(Prohibition::BeingReduced),
        (Placed, Packed) if order.is_undeliverable() => forbid(Prohibition::AddressErased),
        (Placed, Packed) if balances::awaits_draws(order) => forbid(Prohibition::UnconfirmedDraws),
        (Placed, Packed) if order.is_waiting() => forbid(Prohibition::Waiting),
        (Placed, Packed) if advance_payment::is_awaited(order) && awaits_cancellation(order) => {
            forbid(Prohibition::UnpaidAndWithdrawn)
        }
        (Placed, Packed) if online_payment::is_awaited(order) => forbid(Prohibition::UnpaidOnline),
        (Placed, Packed) if advance_payment::is_awaited(order) => forbid(Prohibition::Unpaid),
        (Placed, Packed) | (Packed, Shipped) if online_payment::is_paid_back(order) => forbid(Prohibition::PaidBack),
        (Placed | Packed, Packed) | (Packed, Shipped) if awaits_cancellation(order) => warn(Warning::Withdrawn),
        (Placed, Packed) | (Packed, Shipped) if online_payment::is_in_doubt(order) => warn(Warning::PaymentInDoubt),
        (Placed, Packed) if Tab::Waiting.contains(order) => warn(Warning::LostCopies),
        (Placed, Packed) | (Packed, Shipped) if has_test_money(order) => warn(Warning::TestPayment),
        (Packed, Shipped) if order.is_undeliverable() => warn(Warning::AddressErased),
        (Placed, Placed) | (Placed | Packed, Packed) | (Packed | Shipped, Shipped) | (_, Cancelled) => None,
    }
}

/// Returns the obstacle to a step, unless it is only a warning.
pub fn prohibition(order: &Order, to: Fulfilment) -> Option<Prohibition> {
    match step_obstacle(order, to)? {
        StepObstacle::Prohibition(prohibition) => Some(prohibition),
        StepObstacle::Warning(_) => None,
    }
}

/// Whether the order's books must stay because anybody could have "paid" for them. Only a shop that is not public may try
/// out packing with a test card.
///
/// The order tier does not know whether the shop is public, so the frontends enforce [`Prohibition::TestPayment`].
pub fn is_stopped_as_test(order: &Order, is_public: bool) -> bool {
    is_public && !order.fulfilment().next().is_empty() && has_test_money(order)
}

/// Whether the customer has withdrawn from all books before they left the shop.
pub fn awaits_cancellation(order: &Order) -> bool {
    !order.fulfilment().next().is_empty() && order.lines.iter().all(|line| order.wanted_units(line.item) == 0)
}

/// Whether the order counts as paid although real money does not cover it.
pub fn has_test_money(order: &Order) -> bool {
    let test_cents: u64 = order.charges().iter().filter(|charge| charge.is_test).map(|charge| charge.cents).sum();
    let is_paid_again = || order.has_payment_by_hand() && order.paid_cents() >= order.total_cents() + test_cents;
    test_cents > 0 && !is_paid_again()
}
