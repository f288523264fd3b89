//! Sessions and refunds, and their rules: a session is paid or expires, never both, and no more is refunded than was paid.

use crate::error::Error;
use crate::records::Dispute;
use crate::requests::{NewRefund, NewSession};
use crate::{Account, Payment, Refund, Session, SessionState, currency};
use std::collections::{BTreeMap, BTreeSet};

#[derive(Debug)]
pub(crate) struct Ledger {
    /// The address to which the id of a session is appended.
    page_url: String,
    /// A part of all ids, so that those of another double are unknown here.
    start_ms: u64,
    now_ms: u64,
    sessions: Vec<Session>,
    /// The positions in `sessions`, by the id of the session and by that of its payment.
    positions: BTreeMap<String, usize>,
    /// The times of expiry that have not passed, each with the position of its session.
    deadlines: BTreeSet<(u64, usize)>,
    refunds: Vec<Refund>,
    pub(crate) disputes: Vec<Dispute>,
    pub(crate) is_live: bool,
}

impl Ledger {
    pub(crate) const fn new(page_url: String, now_ms: u64) -> Self {
        Self {
            page_url,
            start_ms: now_ms,
            now_ms,
            sessions: Vec::new(),
            positions: BTreeMap::new(),
            deadlines: BTreeSet::new(),
            refunds: Vec::new(),
            disputes: Vec::new(),
            is_live: false,
        }
    }

    pub(crate) const fn now_ms(&self) -> u64 {
        self.now_ms
    }

    /// Sets the time, and expires the sessions that are due.
    pub(crate) fn set_time(&mut self, now_ms: u64) {
        self.now_ms = now_ms;
        while let Some(&(deadline_ms, position)) = self.deadlines.first()
            && deadline_ms <= now_ms
        {
            self.deadlines.pop_first();
            let session = &mut self.sessions[position];
            if session.state == SessionState::Open {
                session.state = SessionState::Expired;
                session.expired_ms = Some(deadline_ms);
            }
        }
    }

    pub(crate) fn sessions(&self) -> &[Session] {
        &self.sessions
    }

    pub(crate) fn refunds(&self) -> &[Refund] {
        &self.refunds
    }

    pub(crate) fn session(&self, id: &str) -> Option<&Session> {
        self.positions.get(id).map(|position| &self.sessions[*position]).filter(|session| session.id == id)
    }

    /// Returns a session as an account sees it.
    pub(crate) fn own_session(&self, account: Account, id: &str) -> Result<&Session, Error> {
        let session = self.session(id).filter(|session| session.account == account);
        session.ok_or_else(|| Error::not_found("checkout.session", id))
    }

    /// Returns the session of a payment as an account sees it.
    pub(crate) fn paid_session(&self, account: Account, payment: &str) -> Result<&Session, Error> {
        let session = self.positions.get(payment).map(|position| &self.sessions[*position]);
        let session = session.filter(|session| session.account == account && session.id != payment);
        session.ok_or_else(|| Error::unknown_object("payment_intent", payment, "payment_intent"))
    }

    pub(crate) fn create_session(&mut self, account: Account, request: NewSession) -> Result<&Session, Error> {
        let amount = total(&request)?;
        let position = self.sessions.len();
        let id = self.id("cs_test", position);
        self.positions.insert(id.clone(), position);
        self.deadlines.insert((request.expires_ms, position));
        self.sessions.push(Session {
            is_live: self.is_live,
            url: format!("{}{id}", self.page_url),
            id,
            account,
            reference: request.reference.unwrap_or_default(),
            description: request.description.unwrap_or_default(),
            items: request.items,
            amount,
            currency: request.currency,
            state: SessionState::Open,
            created_ms: self.now_ms,
            expires_ms: request.expires_ms,
            expired_ms: None,
            payment: None,
            email: request.email,
            locale: request.locale,
            success_url: request.success_url,
            cancel_url: request.cancel_url,
            metadata: request.metadata,
        });
        Ok(&self.sessions[position])
    }

    /// Pays a session if it is open.
    pub(crate) fn pay(&mut self, id: &str) -> bool {
        let Some(position) = self.open_position(id) else { return false };
        let payment = Payment { id: self.id("pi", position), paid_ms: self.now_ms };
        self.positions.insert(payment.id.clone(), position);
        self.sessions[position].state = SessionState::Complete;
        self.sessions[position].payment = Some(payment);
        true
    }

    /// Expires a session if it is open.
    pub(crate) fn expire(&mut self, id: &str) -> bool {
        let Some(position) = self.open_position(id) else { return false };
        self.sessions[position].state = SessionState::Expired;
        self.sessions[position].expired_ms = Some(self.now_ms);
        true
    }

    pub(crate) fn create_refund(&mut self, account: Account, request: NewRefund) -> Result<&mut Refund, Error> {
        let session = self.paid_session(account, &request.payment)?;
        if self.disputes.iter().any(|dispute| dispute.session.id == session.id && dispute.is_withdrawn) {
            return Err(Error::disputed());
        }
        let earlier = self.refunds.iter().filter(|refund| refund.payment == request.payment && !refund.has_failed);
        let rest = session.amount - earlier.map(|refund| refund.amount).sum::<u64>();
        if rest == 0 {
            return Err(Error::invalid("The charge has already been refunded.").with_code("charge_already_refunded"));
        }
        let amount = request.amount.unwrap_or(rest);
        if amount > rest {
            let [amount, rest] = [amount, rest].map(|amount| currency::format(amount, &session.currency, '.'));
            let message = format!("Refund amount ({amount}) is greater than unrefunded amount on charge ({rest}).");
            return Err(Error::invalid(message).with_parameter("amount"));
        }
        check_step(amount, &session.currency)?;
        let position = self.refunds.len();
        let refund = Refund {
            id: self.id("re", position),
            account,
            session: session.id.clone(),
            payment: request.payment,
            amount,
            currency: session.currency.clone(),
            has_failed: false,
            is_pending: false,
            is_from_dashboard: false,
            created_ms: self.now_ms,
            reason: request.reason,
            metadata: request.metadata,
        };
        self.refunds.push(refund);
        Ok(&mut self.refunds[position])
    }

    pub(crate) fn refund_in_dashboard(&mut self, payment: &str, amount: u64) -> Option<Refund> {
        if amount == 0 {
            return None;
        }
        let account = self.sessions[*self.positions.get(payment)?].account;
        let request =
            NewRefund { payment: payment.to_owned(), amount: Some(amount), reason: None, metadata: BTreeMap::new() };
        let refund = self.create_refund(account, request).ok()?;
        refund.is_from_dashboard = true;
        Some(refund.clone())
    }

    pub(crate) fn end_refund(&mut self, id: &str, has_failed: bool) -> Option<()> {
        let refund = self.refunds.iter_mut().find(|refund| refund.id == id && !refund.has_failed)?;
        refund.is_pending = false;
        refund.has_failed = has_failed;
        Some(())
    }

    pub(crate) fn dispute(&mut self, payment: &str, status: &str, is_withdrawn: bool) -> Option<()> {
        let position = *self.positions.get(payment)?;
        let id = self.id("du", position);
        self.disputes.retain(|dispute| dispute.id != id);
        let session = self.sessions[position].clone();
        self.disputes.push(Dispute { id, session, status: status.to_owned(), is_withdrawn, created_ms: self.now_ms });
        Some(())
    }

    fn open_position(&self, id: &str) -> Option<usize> {
        self.session(id).filter(|session| session.state == SessionState::Open)?;
        self.positions.get(id).copied()
    }

    fn id(&self, prefix: &str, position: usize) -> String {
        format!("{prefix}_Sim{:X}n{:06}", self.start_ms, position + 1)
    }
}

/// Returns the sum of the items, if it can be charged.
fn total(request: &NewSession) -> Result<u64, Error> {
    let mut amount: u64 = 0;
    for item in &request.items {
        check_step(item.unit_amount, &request.currency)?;
        amount = amount.saturating_add(item.unit_amount.saturating_mul(item.quantity));
    }
    let minimum = currency::minimum(&request.currency);
    let format = |amount| currency::format(amount, &request.currency, '.');
    if amount < minimum {
        let message = format!("The total amount due must add up to at least {}.", format(minimum));
        return Err(Error::invalid(message).with_code("amount_too_small"));
    }
    if amount > currency::MAXIMUM {
        let message = format!("The total amount due must be no more than {}.", format(currency::MAXIMUM));
        return Err(Error::invalid(message).with_code("amount_too_large"));
    }
    Ok(amount)
}

fn check_step(amount: u64, currency: &str) -> Result<(), Error> {
    let step = currency::step(currency);
    if !amount.is_multiple_of(step) {
        return Err(Error::invalid(format!("Amounts in {currency} must be evenly divisible by {step}.")));
    }
    Ok(())
}
