//! Decides which of the corrections in [`domain::correction`] an order accepts.
//!
//! `frontend/shop/src/orders/corrections.rs` turns a form or an API request into one event, which this module checks. The event
//! changes what is payable, and `crates/domain/src/billing/due.rs` derives the next invoice or credit note from the difference.
//!
//! Disconnected replicas may both issue such a document. At each position in the order's sequence of documents, the first one is
//! then valid, unless the document that it `follows` is void.

use crate::delays::open_reductions;
use crate::online_payment::refund_under_way;
use domain::billing::Document;
use domain::correction::{Credit, CreditReason, RemovalReason};
use domain::customer_edit::CustomerPart;
use domain::delay::Reduction;
use domain::event::EventKind;
use domain::fulfilment::Remainder;
use domain::order::Order;
use domain::tax::{Exemption, TaxRate, Taxes};
use domain::{Fulfilment, ItemId, Money, Problem, ProblemKind, Quantity};

/// Why an order does not accept a correction. The texts are those of the API.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum CorrectionError {
    #[error("This order has no invoice yet.")]
    NoInvoice,
    #[error("This order is cancelled or returned, or its invoice is past its retention period.")]
    Closed,
    #[error("The order has changed since it was read: read it again.")]
    Outdated,
    #[error("This order has no such line.")]
    NoSuchLine,
    #[error(
        "At most {0} cents can be credited for this part. The amount must be above 0, and a whole amount if the currency has no decimals."
    )]
    Amount(u64),
    #[error("A line can be cancelled only before the order is packed.")]
    Packed,
    #[error("Copies of this line have yet to arrive, so none can be written off here.")]
    Awaited,
    #[error("The recipient must have 1 to 12 lines with at most 1,500 characters.")]
    Recipient,
    #[error("A VAT number must be one line of at most 20 characters, and this exemption may need one.")]
    VatNumber,
    #[error("The address to which the books went needs a state and a ZIP code, such as WI 53703.")]
    Place,
    #[error("The new invoice would be the same as the old one.")]
    Unchanged,
}

impl From<CorrectionError> for Problem {
    fn from(error: CorrectionError) -> Self {
        let detail = error.to_string();
        match error {
            CorrectionError::Outdated => Self::definite(ProblemKind::OrderChanged, detail),
            CorrectionError::NoSuchLine => Self::invalid("item", detail),
            CorrectionError::Amount(_) => Self::invalid("amount_cents", detail),
            CorrectionError::Recipient | CorrectionError::Place => Self::invalid("recipient", detail),
            CorrectionError::VatNumber => Self::invalid("vat_number", detail),
            CorrectionError::NoInvoice
            | CorrectionError::Closed
            | CorrectionError::Packed
            | CorrectionError::Awaited
            | CorrectionError::Unchanged => Self::definite(ProblemKind::StepNotAllowed, detail),
        }
    }
}

/// The invoice that can be credited or replaced now.
pub fn open_invoice(order: &Order) -> Result<&Document, CorrectionError> {
    let invoice = order.invoice().ok_or(CorrectionError::NoInvoice)?;
    if order.payable().is_empty() || order.has_event(&EventKind::InvoiceAddressErased) {
        return Err(CorrectionError::Closed);
    }
    Ok(invoice)
}

/// Whether staff have edited the delivery address since this invoice was issued.
pub fn has_moved_since(order: &Order, invoice: &Document) -> bool {
    let is_invoice = |kind: &EventKind| matches!(kind, EventKind::Issued(document) if **document == *invoice);
    let mut later = order.events.iter().map(|event| &event.kind).skip_while(|kind| !is_invoice(kind));
    later.any(|kind| matches!(kind, EventKind::CustomerEdited(edit) if edit.parts.contains(&CustomerPart::Address)))
}

/// The taxes of an invoice with other rates and another exemption. A line whose rate stays keeps the reason for a rate of zero.
pub fn corrected_taxes(old: Taxes, rates: &[(ItemId, TaxRate)], exemption: Option<Exemption>) -> Taxes {
    let mut taxes = Taxes { exemption: None, ..old };
    for &(item, rate) in rates {
        taxes.corrected_rates.retain(|(other, _)| *other != item);
        if taxes.tax(item).is_none_or(|tax| tax.rate != rate) {
            taxes.corrected_rates.push((item, rate));
        }
    }
    taxes.corrected_rates.sort_unstable();
    Taxes { exemption, ..taxes }
}

/// The cents that remain of the price of a line, or of the delivery.
pub fn creditable_cents(order: &Order, item: Option<ItemId>) -> u64 {
    let payable = order.payable();
    let Some(item) = item else { return payable.delivery.cents().into() };
    payable
        .lines
        .iter()
        .find(|line| line.item == item)
        .map_or(0, |line| line.cost.times(line.quantity.units()) - order.line_credit_cents(line))
}

/// The credit of this amount for a line, or for the delivery.
pub fn credit(
    order: &Order,
    item: Option<ItemId>,
    amount: Money,
    reason: CreditReason,
) -> Result<Credit, CorrectionError> {
    open_invoice(order)?;
    item.map_or(Ok(()), |item| check_line(order, item))?;
    let cents = u64::from(amount.cents());
    let limit = creditable_cents(order, item);
    if !(1..=limit).contains(&cents) || !cents.is_multiple_of(order.taxes().unit()) {
        return Err(CorrectionError::Amount(limit));
    }
    let before = order.credits().iter().filter(|credit| credit.item == item).count();
    let copies =
        order.payable().lines.iter().find(|line| Some(line.item) == item).map_or(Quantity::ONE, |line| line.quantity);
    Ok(Credit { before, item, amount, copies, reason })
}

pub fn check_line(order: &Order, item: ItemId) -> Result<(), CorrectionError> {
    if order.lines.iter().any(|line| line.item == item) { Ok(()) } else { Err(CorrectionError::NoSuchLine) }
}

/// The credits that staff can take back. A refund that ended afterwards would count as the owner's gift, so none may be under way.
pub fn undoable_credits(order: &Order) -> Vec<Credit> {
    let is_charged = |item| order.payable().lines.iter().any(|line| line.item == item);
    let mut credits = order.credits();
    credits.retain(|credit| {
        open_invoice(order).is_ok()
            && refund_under_way(order).is_none()
            && !order.is_credit_undone(*credit)
            && credit.item.is_none_or(is_charged)
    });
    credits
}

pub fn check_unpacked(order: &Order) -> Result<(), CorrectionError> {
    match order.fulfilment() {
        Fulfilment::Placed => Ok(()),
        Fulfilment::Packed | Fulfilment::Shipped => Err(CorrectionError::Packed),
        Fulfilment::Cancelled => Err(CorrectionError::Closed),
    }
}

/// The reduction by which staff leave so many copies of a line.
pub fn removal(
    order: &Order,
    Remainder { item, copies: remaining }: Remainder,
    reason: RemovalReason,
) -> Result<Reduction, CorrectionError> {
    check_line(order, item)?;
    check_unpacked(order)?;
    if reason.writes_off() && order.booked_units(item) < order.open_units(item) {
        return Err(CorrectionError::Awaited);
    }
    // A cancellation takes the lost copies first, so the damaged one would stay.
    if reason == RemovalReason::Damaged && order.lost_units(item) > 0 && remaining > 0 {
        return Err(CorrectionError::Awaited);
    }
    let copies = u64::from(order.open_units(item).saturating_sub(remaining)).try_into().ok();
    let copies = copies.filter(|_| open_reductions(order).is_empty()).ok_or(CorrectionError::Outdated)?;
    Ok(Reduction { item, copies, remaining, is_written_off: reason.writes_off(), form: None })
}
