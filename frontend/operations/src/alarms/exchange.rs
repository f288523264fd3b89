//! Shares the record of alarms with the other frontends, and keeps it in a file. It needs no other tier, because any may be down.

use super::Alarms;
use super::fault::{PaymentFault, Translations};
use super::record::{Channel, Record};
use super::webhook::CallFailure;
use crate::{Config, Operations};
use actix_web::web::Data;
use config::Member;
use domain::online_payment::provider::Failure;
use futures::future::join_all;
use mail::SendError;
use serde::{Deserialize, Serialize};
use serve::endpoint::Endpoint;
use serve::{CallResult, handle};
use shop::orders::payment_provider::Status;
use std::collections::BTreeSet;
use std::net::IpAddr;
use std::path::{Path, PathBuf};
use std::time::Duration;
use std::{fs, io};
use text::Language;

/// Maximum size of a record, which has less than a kilobyte for each replica.
const RECORD_BYTES: usize = 256 * 1024;

/// What only one frontend knows.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(super) struct LocalStatus {
    /// The channels on which it is sending a notice, or is about to.
    pub(super) claims: BTreeSet<Channel>,
    /// When the mail server last took a mail of any frontend.
    pub(super) mail_sent_ms: u64,
    /// When and why the mail server has failed, unless it has worked since.
    pub(super) mail_failure: Option<(u64, Translations)>,
    /// Why the mail with the due notice was not sent.
    pub(super) notice_failure: Option<Translations>,
    pub(super) payment: Option<PaymentFault>,
    /// Why `webhook_url` has not taken its last message.
    pub(super) webhook: Option<CallFailure>,
    /// An address that several of its customers have shared.
    pub(super) shared_address: Option<IpAddr>,
    /// Whether a limit has lately kept one of its visitors from ordering.
    pub(super) has_refused_visitor: bool,
    /// Its name, if it can't accept connections.
    pub(super) exhausted_frontend: Option<String>,
    pub(super) url_failure: Option<CallFailure>,
    pub(super) heartbeat_failure: Option<CallFailure>,
}

/// The answer to a record.
#[derive(Serialize, Deserialize)]
pub(crate) struct ExchangeResponse {
    record: Record,
    status: LocalStatus,
}

wire::calls! {
    impl Record -> ExchangeResponse = change("/internal/alarms").timeout(Duration::from_secs(3));
}

/// Returns the endpoint for other frontends.
pub(crate) fn endpoint() -> Endpoint {
    handle(answer).body_up_to(RECORD_BYTES)
}

async fn answer(operations: Data<Operations>, record: Record) -> CallResult<Record> {
    // One lock for both, so that a notice that is being sent shows either as a claim or in the record.
    let mut state = operations.alarms.state.lock();
    state.record.merge(record);
    Ok(ExchangeResponse { record: state.record.clone(), status: state.own.clone() })
}

impl Alarms {
    /// Exchanges records with these frontends. Returns the status of those that have answered.
    pub(super) async fn exchange(&self, others: &[Member]) -> Vec<LocalStatus> {
        let record = self.state.lock().record.clone();
        let caller = self.frontends.caller();
        let calls = others.iter().map(|other| caller.call(other, &record));
        let responses = join_all(calls).await;
        let mut state = self.state.lock();
        let mut statuses = Vec::new();
        for ExchangeResponse { record, status } in responses.into_iter().flatten() {
            state.record.merge(record);
            state.own.mail_sent_ms = state.own.mail_sent_ms.max(status.mail_sent_ms);
            statuses.push(status);
        }
        statuses
    }

    /// Reads how mail, payment and visitors fare at this frontend.
    pub(super) fn update_own_status(&self) {
        let settings = self.shop.settings.current();
        let payments = &self.shop.orders.payments;
        let payment = match payments.known_status() {
            Status::Off | Status::Ready => None,
            Status::Failing(_) if settings.is_rehearsal() => None,
            Status::Failing(_) if payments.is_simulated() && !settings.is_payment_test() => {
                Some(PaymentFault::LiveKeyInSimulation)
            }
            Status::Failing(Failure::BadKey(_)) => Some(PaymentFault::BadKey),
            Status::Failing(Failure::Refused { .. }) => Some(PaymentFault::AccountRefuses),
            Status::Failing(_) => Some(PaymentFault::ProviderDown),
        };
        let mail = self.shop.mailer.status();
        let mail_failure = mail.failure.map(|(at_ms, error)| (at_ms, reasons(&error.into())));
        let exhausted_frontend = self.readiness.is_out_of_connections().then(|| self.config.name().to_string());
        let own = &mut self.state.lock().own;
        own.shared_address = self.shop.orders.visitor_limits.shared_address();
        own.has_refused_visitor = self.shop.orders.visitor_limits.has_refused_lately();
        own.exhausted_frontend = exhausted_frontend;
        own.payment = payment;
        own.webhook = self.order_webhook.failure();
        own.mail_failure = mail_failure;
        // A time from a clock that was ahead would hide all failures until then.
        own.mail_sent_ms = own.mail_sent_ms.max(mail.sent_ms).min(serve::clock::now_ms());
    }
}

/// Returns why a mail was not sent, in each language.
pub(super) fn reasons(error: &SendError) -> Translations {
    Language::ALL.map(|language| (language.tag().to_owned(), language.texts().mail_errors().send_error(error))).into()
}

/// The file with the record of this frontend.
pub(super) struct RecordFile {
    path: PathBuf,
    /// The record that was written last.
    content: Record,
    has_failed: bool,
}

impl RecordFile {
    /// Reads the file. Without it, alarms that last are announced again, unless another frontend knows them.
    pub(super) fn open(config: &Config) -> Self {
        let path = config.paths().replica_dir(config.name()).join("alarms.json");
        let content = serde_json::from_slice(&fs::read(&path).unwrap_or_default()).unwrap_or_default();
        Self { path, content, has_failed: false }
    }

    pub(super) const fn content(&self) -> &Record {
        &self.content
    }

    /// Writes the record if it has changed.
    pub(super) async fn save(&mut self, record: Record) {
        if record == self.content {
            return;
        }
        let path = self.path.clone();
        let written = tokio::task::spawn_blocking(move || write(&path, &record).map(|()| record)).await;
        let result = written.unwrap_or_else(|error| Err(error.into()));
        let had_failed = std::mem::replace(&mut self.has_failed, result.is_err());
        match result {
            Ok(record) => self.content = record,
            Err(_) if had_failed => (),
            Err(error) => {
                tracing::warn!(%error, file = %self.path.display(), "the alarms are not stored: a restart may announce them again");
            }
        }
    }
}

fn write(path: &Path, record: &Record) -> io::Result<()> {
    path.parent().map_or(Ok(()), fs::create_dir_all)?;
    config::replace_file(path, &serde_json::to_vec(record)?, 0o644)
}
