//! The way of a request through the API: key, idempotency, validation, injected faults, the work, and the log.

use crate::error::Error;
use crate::faults::Faults;
use crate::idempotency::{self, Results};
use crate::ledger::Ledger;
use crate::objects::{self, Object as _};
use crate::requests::{self, Command};
use crate::{Account, Fault, KEY, OTHER_ACCOUNT_KEY, Operation, READ_ONLY_KEY, Refund, Request, SPARE_KEY, Session};
use serde_json::Value;
use std::collections::{BTreeSet, VecDeque};
use std::time::Duration;

const LOG_LIMIT: usize = 10_000;

#[derive(Clone, Debug)]
pub(crate) struct Response {
    pub(crate) status: u16,
    pub(crate) body: String,
    pub(crate) should_retry: Option<bool>,
    pub(crate) is_replay: bool,
}

/// What the server does with a request.
#[derive(Debug)]
pub(crate) enum Outcome {
    /// Send this response, which was made at this time.
    Respond(Response, u64),
    /// Close the connection.
    Close,
    /// Hold the connection, then close it.
    Hold,
    /// Wait, then call [`Api::finish`].
    Delay(Duration, Box<Job>),
}

/// A request whose work has begun.
#[derive(Debug)]
pub(crate) struct Job {
    request: Request,
    account: Account,
    command: Command,
}

/// The whole state of a double.
#[derive(Debug)]
pub(crate) struct Api {
    pub(crate) ledger: Ledger,
    pub(crate) faults: Faults,
    pub(crate) revoked_keys: BTreeSet<String>,
    results: Results,
    log: VecDeque<Request>,
}

impl Api {
    pub(crate) fn new(ledger: Ledger) -> Self {
        Self {
            ledger,
            faults: Faults::default(),
            revoked_keys: BTreeSet::new(),
            results: Results::default(),
            log: VecDeque::new(),
        }
    }

    pub(crate) fn log(&self) -> Vec<Request> {
        self.log.iter().cloned().collect()
    }

    pub(crate) fn begin(&mut self, mut request: Request) -> Outcome {
        let Some(operation) = request.operation else {
            let error = Error::no_route(&request.path);
            return self.respond(request, error.into());
        };
        let admission = self.admit(operation, &request);
        request.fault = self.faults.take(operation, admission.is_ok());
        match (request.fault, admission) {
            (Some(Fault::Silence), _) => {
                self.record(request);
                Outcome::Hold
            }
            (Some(Fault::RateLimit), _) => self.respond(request, Error::rate_limit().into()),
            (Some(Fault::NoPermission), _) => self.respond(request, Error::no_permission().into()),
            (Some(Fault::RefusingAccount), Ok(_)) => {
                self.respond(request, Error::invalid("Your account cannot currently make live charges.").into())
            }
            (_, Err(response)) => self.respond(request, response),
            (fault, Ok((account, command))) => {
                self.results.begin(account, &request, self.ledger.now_ms());
                let job = Job { request, account, command };
                if let Some(Fault::Delay(time)) = fault {
                    Outcome::Delay(time, Box::new(job))
                } else {
                    self.finish(job)
                }
            }
        }
    }

    pub(crate) fn finish(&mut self, job: Job) -> Outcome {
        let Job { request, account, command } = job;
        let server_error = Error::internal(idempotency::key(&request).is_some());
        let result = match request.fault {
            Some(Fault::ErrorBeforeWork) => Err(server_error),
            Some(Fault::ErrorAfterWork) => {
                // The error hides the result, whatever it is.
                let _result = self.execute(account, command, None);
                Err(server_error)
            }
            Some(Fault::RefusedRefund) => Err(Error::disputed()),
            fault => self.execute(account, command, fault),
        };
        let response = match result {
            Ok(object) => Response { status: 200, body: object.to_string(), should_retry: None, is_replay: false },
            Err(error) => error.into(),
        };
        self.results.finish(account, &request, &response);
        self.respond(request, response)
    }

    /// Returns the work of a request, or the response that takes its place.
    fn admit(&self, operation: Operation, request: &Request) -> Result<(Account, Command), Response> {
        let now_ms = self.ledger.now_ms();
        let account = match request.key.as_deref().filter(|key| !self.revoked_keys.contains(*key)) {
            Some(READ_ONLY_KEY) if operation.is_write() => return Err(Error::no_permission().into()),
            Some(KEY | SPARE_KEY | READ_ONLY_KEY) => Account::Main,
            Some(OTHER_ACCOUNT_KEY) => Account::Other,
            _ => return Err(Error::bad_key().into()),
        };
        if let Some(response) = self.results.check(account, request, now_ms) {
            return Err(response);
        }
        Ok((account, requests::validate(operation, request, now_ms)?))
    }

    fn execute(&mut self, account: Account, command: Command, fault: Option<Fault>) -> Result<Value, Error> {
        let ledger = &mut self.ledger;
        match command {
            Command::CreateSession(request) => Ok(ledger.create_session(account, *request)?.to_json()),
            Command::RetrieveSession { id } => Ok(ledger.own_session(account, &id)?.to_json()),
            Command::ListSessions { query, status } => {
                let sessions: Vec<&Session> =
                    ledger.sessions().iter().filter(|session| session.account == account).collect();
                let has_status =
                    |session: &Session| status.as_deref().is_none_or(|status| status == objects::status(session.state));
                objects::list(&sessions, &query, has_status)
            }
            Command::ExpireSession { id } => {
                let status = objects::status(ledger.own_session(account, &id)?.state);
                if !ledger.expire(&id) {
                    return Err(Error::invalid(format!("Only an open session can be expired. This one is {status}.")));
                }
                Ok(ledger.own_session(account, &id)?.to_json())
            }
            Command::CreateRefund(request) => {
                let refund = ledger.create_refund(account, request)?;
                refund.has_failed = fault == Some(Fault::FailedRefund);
                refund.is_pending = fault == Some(Fault::PendingRefund);
                Ok(refund.to_json())
            }
            Command::ListDisputes(query) => {
                let disputes: Vec<_> =
                    ledger.disputes.iter().filter(|dispute| dispute.session.account == account).collect();
                objects::list(&disputes, &query, |_| true)
            }
            Command::ListRefunds(query) => {
                if let Some(payment) = &query.payment {
                    ledger.paid_session(account, payment)?;
                }
                let refunds: Vec<&Refund> =
                    ledger.refunds().iter().filter(|refund| refund.account == account).collect();
                objects::list(&refunds, &query, |_| true)
            }
        }
    }

    fn respond(&mut self, mut request: Request, response: Response) -> Outcome {
        let is_lost = request.fault == Some(Fault::LostAnswer);
        request.status = (!is_lost).then_some(response.status);
        request.is_replay = response.is_replay;
        self.record(request);
        if is_lost { Outcome::Close } else { Outcome::Respond(response, self.ledger.now_ms()) }
    }

    fn record(&mut self, mut request: Request) {
        request.time_ms = self.ledger.now_ms();
        if self.log.len() == LOG_LIMIT {
            self.log.pop_front();
        }
        self.log.push_back(request);
    }
}
