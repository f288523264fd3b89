//! Sessions, refunds and pages of lists as Stripe's JSON.

use crate::error::Error;
use crate::records::Dispute;
use crate::requests::{Cursor, ListQuery};
use crate::{Refund, Session, SessionState};
use serde_json::{Value, json};

/// An object of the API.
pub(crate) trait Object {
    /// Its field `object`.
    const NAME: &'static str;
    /// The path of its list.
    const PATH: &'static str;

    fn id(&self) -> &str;
    fn created_ms(&self) -> u64;
    fn payment(&self) -> Option<&str>;
    fn to_json(&self) -> Value;
}

pub(crate) const fn status(state: SessionState) -> &'static str {
    match state {
        SessionState::Open => "open",
        SessionState::Complete => "complete",
        SessionState::Expired => "expired",
    }
}

impl Object for Session {
    const NAME: &'static str = "checkout.session";
    const PATH: &'static str = "/v1/checkout/sessions";

    fn id(&self) -> &str {
        &self.id
    }

    fn created_ms(&self) -> u64 {
        self.created_ms
    }

    fn payment(&self) -> Option<&str> {
        self.payment.as_ref().map(|payment| payment.id.as_str())
    }

    fn to_json(&self) -> Value {
        let reference = (!self.reference.is_empty()).then_some(&self.reference);
        let payment_status = if self.payment.is_some() { "paid" } else { "unpaid" };
        let url = (self.state == SessionState::Open).then_some(&self.url);
        json!({
            "id": self.id,
            "object": Self::NAME,
            "amount_subtotal": self.amount,
            "amount_total": self.amount,
            "cancel_url": self.cancel_url,
            "client_reference_id": reference,
            "created": self.created_ms / 1_000,
            "currency": self.currency,
            "customer": null,
            "customer_email": self.email,
            "expires_at": self.expires_ms / 1_000,
            "livemode": self.is_live,
            "locale": self.locale,
            "metadata": self.metadata,
            "mode": "payment",
            "payment_intent": self.payment(),
            "payment_status": payment_status,
            "status": status(self.state),
            "success_url": self.success_url,
            "ui_mode": "hosted_page",
            "url": url,
        })
    }
}

impl Object for Refund {
    const NAME: &'static str = "refund";
    const PATH: &'static str = "/v1/refunds";

    fn id(&self) -> &str {
        &self.id
    }

    fn created_ms(&self) -> u64 {
        self.created_ms
    }

    fn payment(&self) -> Option<&str> {
        Some(&self.payment)
    }

    fn to_json(&self) -> Value {
        let mut object = json!({
            "id": self.id,
            "object": Self::NAME,
            "amount": self.amount,
            "charge": self.payment.replacen("pi_", "ch_", 1),
            "created": self.created_ms / 1_000,
            "currency": self.currency,
            "metadata": self.metadata,
            "payment_intent": self.payment,
            "reason": self.reason,
            "status": if self.is_pending { "pending" } else { "succeeded" },
        });
        if self.is_pending {
            object["pending_reason"] = "insufficient_funds".into();
        }
        if self.has_failed {
            object["status"] = "failed".into();
            object["failure_reason"] = "expired_or_canceled_card".into();
        }
        object
    }
}

impl Object for Dispute {
    const NAME: &'static str = "dispute";
    const PATH: &'static str = "/v1/disputes";

    fn id(&self) -> &str {
        &self.id
    }

    fn created_ms(&self) -> u64 {
        self.created_ms
    }

    fn payment(&self) -> Option<&str> {
        self.session.payment()
    }

    fn to_json(&self) -> Value {
        let amount = 0_i64.saturating_sub_unsigned(self.session.amount);
        let withdrawal = json!({"id": format!("txn_{}", self.id), "object": "balance_transaction", "amount": amount});
        json!({
            "id": self.id,
            "object": Self::NAME,
            "amount": self.session.amount,
            "balance_transactions": Vec::from_iter(self.is_withdrawn.then_some(withdrawal)),
            "created": self.created_ms / 1_000,
            "currency": self.session.currency,
            "payment_intent": self.payment(),
            "reason": "general",
            "status": self.status,
        })
    }
}

/// Returns a page of an account's objects, newest first. `objects` has the oldest first.
pub(crate) fn list<T: Object>(objects: &[&T], query: &ListQuery, filter: impl Fn(&T) -> bool) -> Result<Value, Error> {
    let position = |id: &str, parameter: &str| {
        let position = objects.iter().position(|object| object.id() == id);
        position.ok_or_else(|| Error::unknown_object(T::NAME, id, parameter))
    };
    let candidates = match &query.cursor {
        None => objects,
        Some(Cursor::StartingAfter(id)) => &objects[..position(id, "starting_after")?],
        Some(Cursor::EndingBefore(id)) => &objects[position(id, "ending_before")? + 1..],
    };
    let is_match = |object: &T| {
        query.created.contains(&(object.created_ms() / 1_000))
            && (query.payment.is_none() || query.payment.as_deref() == object.payment())
            && filter(object)
    };
    let matches: Vec<&T> = candidates.iter().copied().filter(|object| is_match(object)).collect();
    let length = matches.len().min(query.limit);
    let page = match query.cursor {
        None | Some(Cursor::StartingAfter(_)) => &matches[matches.len() - length..],
        Some(Cursor::EndingBefore(_)) => &matches[..length],
    };
    let data: Vec<Value> = page.iter().rev().map(|object| object.to_json()).collect();
    Ok(json!({ "object": "list", "url": T::PATH, "has_more": matches.len() > length, "data": data }))
}
