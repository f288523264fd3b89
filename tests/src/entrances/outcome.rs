//! Translates the responses of all entrances into the same outcomes.

use super::Voucher;
use crate::Answer;

/// The result of a request to order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// An order with this total, and this amount due, in cents.
    Ordered(u64, u64),
    /// An order with this total, which waits for a book.
    Waiting(u64),
    /// Nothing is ordered, and the form shows new terms to confirm.
    Changed,
    Refused(Reason),
    /// The same request may succeed later.
    Unavailable,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reason {
    Stock,
    Code,
    Card,
    Payment,
    /// The shop does not deliver to that country, or not at that rate.
    Delivery,
    /// The key has made another order.
    KeyReused,
    Field(&'static str),
}

/// The fields that cases leave out or get wrong.
const FIELDS: [&str; 3] = ["name", "email", "street"];

/// The markup by which pages give each reason.
const MARKUP: [(&str, Reason); 6] = [
    ("We don’t have enough copies", Reason::Stock),
    ("Copies that are no longer available", Reason::Stock),
    ("href=\"#payment\"", Reason::Payment),
    ("href=\"#country\"", Reason::Delivery),
    ("href=\"#delivery_rate\"", Reason::Delivery),
    ("has already been placed", Reason::KeyReused),
];

impl Outcome {
    /// Reads an order of the API.
    pub(super) fn from_order(order: &Answer) -> Self {
        let total = order.integer("/total_cents");
        let is_waiting = order.json().get("awaited").is_some();
        if is_waiting { Self::Waiting(total) } else { Self::Ordered(total, order.integer("/due_cents")) }
    }

    /// Reads a problem of the API; `None` if no case expects it.
    pub(super) fn from_problem(problem: &Answer) -> Option<Self> {
        let reason = match (problem.status, problem.string("/type").as_str()) {
            (503, _) => return Some(Self::Unavailable),
            (409, "not-enough") => Reason::Stock,
            (409, "code-refused") => Reason::Code,
            (409, "gift-card-refused") => Reason::Card,
            (409, "payment-not-offered") => Reason::Payment,
            (409, "no-delivery") => Reason::Delivery,
            (422, "other-basket") => Reason::KeyReused,
            (422, "invalid") => {
                Reason::Field(FIELDS.into_iter().find(|name| problem.string("/field").ends_with(name))?)
            }
            _ => return None,
        };
        Some(Self::Refused(reason))
    }

    /// Reads the response to a form that has made no order; `None` if no case expects it.
    pub(super) fn from_page(page: &Answer, voucher: Option<Voucher>) -> Option<Self> {
        let field = FIELDS.into_iter().find(|name| page.text.contains(&format!("href=\"#{name}\"")));
        let other = MARKUP.into_iter().find(|(markup, _)| page.text.contains(markup)).map(|(_, reason)| reason);
        // Codes and cards share a field, and so the place of their errors.
        let voucher = voucher.filter(|_| page.text.contains("<small class=\"error\">")).map(|voucher| match voucher {
            Voucher::Code => Reason::Code,
            Voucher::Card => Reason::Card,
        });
        match (page.status, field.map(Reason::Field).or(other).or(voucher)) {
            (303, _) if page.header("location").contains("?earlier") => Some(Self::Refused(Reason::KeyReused)),
            (409 | 422, Some(reason)) => Some(Self::Refused(reason)),
            (409, None) => Some(Self::Changed),
            (503, _) => Some(Self::Unavailable),
            _ => None,
        }
    }
}
