//! Stripe Checkout.
//!
//! `request` encodes and `response` decodes, both without I/O. `api` sends, and this file joins them.

mod api;
mod currency;
mod error;
mod items;
mod key;
mod old_formats;
mod request;
mod response;
mod schema;

pub use api::StripeApi;
pub use currency::{currency_for, minimum_cents};
pub use key::{KeyMistake, check_key_form, is_test_key};

use crate::{
    Dispute, Failure, PaidSession, PaymentQuery, Provider, ProviderId, Refund, RefundRequest, Reversal, ReversalKind,
    Search, Session, SessionRequest,
};
use key::Key;
use request::Request;
use response::{Page, Response};
use std::time::Duration;

/// The version of Stripe's API that every request names. The account's own default version has no effect.
pub const API_VERSION: &str = "2026-12-16.endive";

/// The time limit for all pages of a list.
const LIST_TIMEOUT: Duration = Duration::from_secs(45);

/// An account at Stripe.
#[derive(Clone, Debug)]
pub struct Stripe {
    api: StripeApi,
    /// The key, or why it must not be sent.
    key: Result<Key, Failure>,
}

impl Stripe {
    /// Creates the provider for a secret or restricted key. Sends nothing.
    ///
    /// With a malformed key, or a live key and an override, every call fails with [`Failure::BadKey`].
    pub fn new(api: &StripeApi, key: &str) -> Self {
        Self { api: api.clone(), key: Key::new(key, api.is_override()) }
    }

    async fn send(&self, request: &Request) -> Result<Response, Failure> {
        self.api.send(request, self.key.as_ref().map_err(Failure::clone)?).await
    }

    /// Sends a write to an object that does not exist. An error about the object means that the key may write.
    async fn check_permission(&self, probe: Request) -> Result<(), Failure> {
        match self.send(&probe).await?.failure() {
            None | Some(Failure::Unknown | Failure::Refused { .. } | Failure::KeyUsed) => Ok(()),
            Some(failure @ (Failure::BadKey(_) | Failure::Unavailable(_) | Failure::Unreadable(_))) => Err(failure),
        }
    }

    async fn search_sessions(&self, reference: &str, since_ms: u64) -> Result<Search, Failure> {
        let mut response = self.send(&Request::list_sessions(since_ms, None)).await?;
        // A session that is created while the pages are read may be missed, so only the first time proves anything.
        let provider_ms = response.time_ms();
        loop {
            let page = response.sessions(reference, self.api.is_override())?;
            match (page.items.into_iter().next(), page.cursor) {
                (None, Some(cursor)) => response = self.send(&Request::list_sessions(since_ms, Some(&cursor))).await?,
                (session, _) => return Ok(Search { session, provider_ms }),
            }
        }
    }

    /// Reads all pages of a list. `request` asks for the page after a cursor.
    async fn list<T>(
        &self,
        request: impl Fn(Option<&str>) -> Request,
        read: impl Fn(&Response) -> Result<Page<T>, Failure>,
    ) -> Result<Vec<T>, Failure> {
        let mut items = Vec::new();
        let mut cursor = None;
        loop {
            let page = read(&self.send(&request(cursor.as_deref())).await?)?;
            items.extend(page.items);
            cursor = page.cursor;
            if cursor.is_none() {
                // Stripe lists the newest first.
                items.reverse();
                return Ok(items);
            }
        }
    }
}

impl Provider for Stripe {
    async fn check(&self) -> Result<(), Failure> {
        self.send(&Request::latest_session()).await?.check_list()?;
        if self.key.as_ref().is_ok_and(Key::is_restricted) {
            tokio::try_join!(
                self.check_permission(Request::session_probe()),
                self.check_permission(Request::refund_probe())
            )?;
        }
        Ok(())
    }

    async fn open(&self, request: &SessionRequest) -> Result<Session, Failure> {
        let mut response = self.send(&Request::create_session(request)?).await?;
        // Stripe stores no result for most invalid parameters. A second idempotency key could lead to a second session.
        if request.email.is_some() && response.refuses_email() {
            let without_email = SessionRequest { email: None, ..request.clone() };
            response = self.send(&Request::create_session(&without_email)?).await?;
        }
        response.session(self.api.is_override())
    }

    async fn find(&self, reference: &str, since_ms: u64) -> Result<Search, Failure> {
        with_list_timeout(self.search_sessions(reference, since_ms)).await
    }

    async fn paid_sessions(&self, query: PaymentQuery<'_>) -> Result<Vec<PaidSession>, Failure> {
        let request = |cursor: Option<&str>| Request::list_complete_sessions(query.since_ms, cursor);
        with_list_timeout(self.list(request, |response| response.paid_sessions(query))).await
    }

    async fn paid_session(
        &self,
        query: PaymentQuery<'_>,
        payment: &ProviderId,
    ) -> Result<Option<PaidSession>, Failure> {
        Ok(self.send(&Request::session_of(payment)).await?.paid_sessions(query)?.items.pop())
    }

    async fn read(&self, session: &ProviderId) -> Result<Session, Failure> {
        self.send(&Request::read_session(session)).await?.session(self.api.is_override())
    }

    async fn close(&self, session: &ProviderId) -> Result<Session, Failure> {
        self.send(&Request::expire_session(session)).await?.session(self.api.is_override())
    }

    async fn refunds(&self, payment: &ProviderId) -> Result<Vec<Refund>, Failure> {
        with_list_timeout(self.list(|cursor| Request::list("refunds", payment, cursor), Response::refunds)).await
    }

    async fn disputes(&self, payment: &ProviderId) -> Result<Vec<Dispute>, Failure> {
        with_list_timeout(self.list(|cursor| Request::list("disputes", payment, cursor), Response::disputes)).await
    }

    async fn reversals(&self, kind: ReversalKind, since_ms: u64) -> Result<Vec<Reversal>, Failure> {
        with_list_timeout(self.list(|cursor| Request::list_reversals(kind, since_ms, cursor), Response::reversals))
            .await
    }

    async fn refund(&self, request: &RefundRequest, currency: &str) -> Result<Refund, Failure> {
        self.send(&Request::create_refund(request, currency)?).await?.refund()
    }
}

async fn with_list_timeout<T>(list: impl Future<Output = Result<T, Failure>>) -> Result<T, Failure> {
    let result = tokio::time::timeout(LIST_TIMEOUT, list).await;
    result.unwrap_or_else(|_| Err(Failure::Unavailable("Stripe did not finish a list in time".into())))
}
