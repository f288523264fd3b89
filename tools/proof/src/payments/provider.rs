//! The payment provider: its sessions, refunds, idempotency keys and clock. Its records are the truth about the money.

use domain::MINUTE_MS;
use domain::online_payment::provider::{Failure, Refund, RefundState, Search, Session, SessionState};
use domain::online_payment::{PAYMENT_WINDOW_MS, ProviderId, RefundKey};
use order_rules::online_payment::steps::Answer;
use std::collections::BTreeMap;

/// The shortest life of a new session, in milliseconds.
pub(super) const MIN_LIFE_MS: u64 = 30 * MINUTE_MS;

/// A request to the provider. Sessions are identified by their index.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Request {
    Open { parameters: PageParameters, has_key: bool },
    Find { since_ms: u64, round_ms: Option<u64> },
    Read(usize),
    Close(usize),
    Refunds,
    Refund { cents: u64, key: Option<RefundKey> },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct PageParameters {
    pub(super) cents: u64,
    /// `None` gives the session the whole time for a payment from its creation.
    pub(super) expires_ms: Option<u64>,
    /// Stands for the reference and the key.
    pub(super) round_ms: Option<u64>,
}

/// How the provider fails to carry out a request whose key is new.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Error {
    /// It stores a server error for the key, and does nothing.
    BeforeEffect,
    /// It stores a server error for the key, but has carried out the request.
    AfterEffect,
    /// It stores a server error for the key, and makes the refund later.
    WithLateEffect,
    /// It refuses the refund, and the key stays unused.
    Refusal,
    /// It refuses the refund, and stores that for the key.
    StoredRefusal,
    /// It makes a refund that has failed.
    FailedRefund,
    /// It makes a refund that is pending.
    PendingRefund,
}

impl Request {
    pub(super) const fn has_effect(self) -> bool {
        match self {
            Self::Open { .. } | Self::Close(_) | Self::Refund { .. } => true,
            Self::Find { .. } | Self::Read(_) | Self::Refunds => false,
        }
    }
}

/// The stored result of an idempotency key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Outcome {
    /// The session or refund at this position.
    Object(usize),
    ServerError,
    Refusal,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Page {
    pub(super) state: PageState,
    /// Whether the customer may have its address.
    pub(super) is_offered: bool,
    pub(super) expires_ms: u64,
    created_ms: u64,
    round_ms: Option<u64>,
    cents: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum PageState {
    Open,
    Paid,
    Expired,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Payout {
    pub(super) cents: u64,
    pub(super) state: RefundState,
}

/// The provider's records of the order.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Provider {
    pub(super) now_ms: u64,
    pub(super) pages: Vec<Page>,
    pub(super) session_keys: BTreeMap<Option<u64>, (PageParameters, Outcome)>,
    pub(super) payouts: Vec<Payout>,
    /// The cents and the result of each key.
    refund_keys: BTreeMap<RefundKey, (u64, Outcome)>,
    /// The cents of refunds that will follow their stored errors.
    pub(super) unfinished_refunds: Vec<u64>,
}

impl Provider {
    pub(super) fn new(now_ms: u64) -> Self {
        Self { now_ms, ..Self::default() }
    }

    pub(super) fn count_pages(&self, state: PageState) -> usize {
        self.pages.iter().filter(|page| page.state == state).count()
    }

    pub(super) fn charged_cents(&self) -> u64 {
        self.pages.iter().filter(|page| page.state == PageState::Paid).map(|page| page.cents).sum()
    }

    pub(super) fn refunded_cents(&self) -> u64 {
        self.payouts.iter().filter(|payout| payout.state != RefundState::Failed).map(|payout| payout.cents).sum()
    }

    /// The ways in which this request can fail now.
    pub(super) fn possible_errors(&self, request: Request) -> &'static [Error] {
        match request {
            Request::Open { parameters, .. }
                if !self.session_keys.contains_key(&parameters.round_ms) && self.is_in_time(parameters) =>
            {
                &[Error::BeforeEffect, Error::AfterEffect]
            }
            Request::Refund { key: Some(key), .. } if !self.refund_keys.contains_key(&key) => &[
                Error::BeforeEffect,
                Error::AfterEffect,
                Error::WithLateEffect,
                Error::Refusal,
                Error::StoredRefusal,
                Error::FailedRefund,
                Error::PendingRefund,
            ],
            _ => &[],
        }
    }

    pub(super) fn serve(&mut self, request: Request, error: Option<Error>) -> Result<Answer, Failure> {
        match request {
            Request::Open { parameters, has_key } => self.open(parameters, has_key, error),
            Request::Find { since_ms, round_ms } => {
                let index = self.pages.iter().position(|page| since_ms <= page.created_ms && page.round_ms == round_ms);
                let session = index.map(|index| self.session(index, self.pages[index].state));
                Ok(Answer::Search(Search { session, provider_ms: self.now_ms }))
            }
            Request::Read(index) => Ok(Answer::Session(self.session(index, self.pages[index].state))),
            Request::Close(index) if self.pages[index].state == PageState::Open => {
                self.pages[index].state = PageState::Expired;
                self.serve(Request::Read(index), None)
            }
            Request::Close(_) => Err(refusal(false)),
            Request::Refunds => Ok(Answer::Refunds(self.refunds())),
            Request::Refund { cents, key } => self.request_refund(cents, key, error),
        }
    }

    /// Makes a refund, unless that exceeds the charge. Returns its position.
    pub(super) fn pay_out(&mut self, payout: Payout) -> Option<usize> {
        (self.refunded_cents() + payout.cents <= self.charged_cents()).then(|| {
            self.payouts.push(payout);
            self.payouts.len() - 1
        })
    }

    fn is_in_time(&self, parameters: PageParameters) -> bool {
        parameters.expires_ms.is_none_or(|expires_ms| self.now_ms + MIN_LIFE_MS <= expires_ms)
    }

    fn open(&mut self, parameters: PageParameters, has_key: bool, error: Option<Error>) -> Result<Answer, Failure> {
        match self.session_keys.get(&parameters.round_ms).copied() {
            Some((first, Outcome::Object(index))) if first == parameters => {
                return Ok(Answer::Session(self.session(index, PageState::Open)));
            }
            Some(_) => return Err(Failure::KeyUsed),
            None if !self.is_in_time(parameters) => return Err(refusal(false)),
            None => (),
        }
        let index = self.pages.len();
        if error != Some(Error::BeforeEffect) {
            self.pages.push(Page {
                state: PageState::Open,
                is_offered: false,
                expires_ms: parameters.expires_ms.unwrap_or(self.now_ms + PAYMENT_WINDOW_MS),
                created_ms: self.now_ms,
                round_ms: parameters.round_ms,
                cents: parameters.cents,
            });
        }
        let outcome = if error.is_some() { Outcome::ServerError } else { Outcome::Object(index) };
        self.session_keys.extend(has_key.then_some((parameters.round_ms, (parameters, outcome))));
        if error.is_some() { Err(unavailable()) } else { Ok(Answer::Session(self.session(index, PageState::Open))) }
    }

    fn request_refund(&mut self, cents: u64, key: Option<RefundKey>, error: Option<Error>) -> Result<Answer, Failure> {
        if let Some(&(first_cents, outcome)) = key.and_then(|key| self.refund_keys.get(&key)) {
            return match outcome {
                Outcome::Object(index) if first_cents == cents => Ok(Answer::Refund(self.refund(index))),
                Outcome::Refusal if first_cents == cents => Err(refusal(true)),
                Outcome::Object(_) | Outcome::Refusal | Outcome::ServerError => Err(Failure::KeyUsed),
            };
        }
        let state = match error {
            Some(Error::FailedRefund) => RefundState::Failed,
            Some(Error::PendingRefund) => RefundState::Pending,
            _ => RefundState::Succeeded,
        };
        let payout = Payout { cents, state };
        let outcome = match error {
            None | Some(Error::FailedRefund | Error::PendingRefund) => {
                self.pay_out(payout).map_or(Outcome::Refusal, Outcome::Object)
            }
            Some(Error::BeforeEffect) => Outcome::ServerError,
            Some(Error::AfterEffect) => {
                self.pay_out(payout);
                Outcome::ServerError
            }
            Some(Error::WithLateEffect) => {
                self.unfinished_refunds.push(cents);
                Outcome::ServerError
            }
            Some(Error::Refusal) => return Err(refusal(false)),
            Some(Error::StoredRefusal) => Outcome::Refusal,
        };
        self.refund_keys.extend(key.map(|key| (key, (cents, outcome))));
        match outcome {
            Outcome::Object(index) => Ok(Answer::Refund(self.refund(index))),
            Outcome::ServerError => Err(unavailable()),
            Outcome::Refusal => Err(refusal(false)),
        }
    }

    fn session(&self, index: usize, state: PageState) -> Session {
        let state = match state {
            PageState::Open => SessionState::Open { url: new_id("session", index).0 },
            PageState::Paid => SessionState::Paid { payment: new_id("payment", index), cents: self.pages[index].cents },
            PageState::Expired => SessionState::Expired,
        };
        Session { id: new_id("session", index), state, is_test: false }
    }

    pub(super) fn refunds(&self) -> Vec<Refund> {
        (0..self.payouts.len()).map(|index| self.refund(index)).collect()
    }

    fn refund(&self, index: usize) -> Refund {
        let Payout { cents, state } = self.payouts[index];
        Refund { id: new_id("refund", index), cents, state }
    }
}

fn new_id(kind: &str, index: usize) -> ProviderId {
    ProviderId(format!("{kind}-{index}"))
}

/// The position of the session with this id or address.
pub(super) fn page_index(name: &str) -> usize {
    name.trim_start_matches("session-").parse().expect("the provider named it")
}

pub(super) const fn unavailable() -> Failure {
    Failure::Unavailable(String::new())
}

const fn refusal(is_replay: bool) -> Failure {
    Failure::Refused { code: String::new(), message: String::new(), is_replay }
}
