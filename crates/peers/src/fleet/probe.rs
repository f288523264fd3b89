//! Probes a member repeatedly for its readiness.
//!
//! A probe that is late makes its member silent, but goes on until its timeout, so that a slow handshake can finish. Its packets
//! may also be lost, so further probes join it, after pauses that grow.

use super::table::{Finding, Table};
use crate::caller::{Answer, CallError, Caller, Failure};
use config::Member;
use futures::stream::{FuturesUnordered, StreamExt as _};
use serve::health::Ready;
use std::sync::Arc;
use std::time::{Duration, Instant};
use tokio::time::{sleep, timeout};
use uuid::Uuid;

/// Interval between probes of a ready member.
const READY_INTERVAL: Duration = Duration::from_millis(250);

/// Interval between probes of other members: they restart within a second, and customers wait.
const NOT_READY_INTERVAL: Duration = Duration::from_millis(100);

/// The longest pause between two attempts to connect.
const MAX_BACKOFF: Duration = Duration::from_secs(1);

/// Watches one member.
pub(super) struct Prober {
    pub(super) table: Arc<Table>,
    /// The member's row in the table.
    pub(super) at: usize,
    pub(super) caller: Caller,
    pub(super) member: Member,
}

/// A probe that has ended.
struct Outcome {
    /// The value of [`Table::marks`] at its start.
    marks: u64,
    took: Duration,
    answer: Result<Answer, Failure>,
}

impl Prober {
    pub(super) async fn run(self) {
        let mut failures = 0;
        loop {
            let Outcome { marks, took, answer } = self.probe_until_certain().await;
            failures = if answer.as_ref().is_err_and(|failure| !failure.is_refusal) { failures + 1 } else { 0 };
            match answer {
                Ok(_) => self.caller.contacts().record_answer(&self.member.name, took),
                Err(_) => self.caller.contacts().record_refusal(&self.member.name),
            }
            let finding = interpret(&self.caller, &self.member, answer, took);
            let ready = matches!(finding, Finding::Ready { .. });
            if !self.record(finding, marks) {
                // A caller has marked the member down since the probe started, so probe again.
                sleep(Duration::from_millis(1)).await;
            } else if failures > 0 {
                sleep(backoff(failures)).await;
            } else {
                tokio::select! {
                    () = serve::idle::pause(if ready { READY_INTERVAL } else { NOT_READY_INTERVAL }) => (),
                    () = self.table.nudged(self.at) => (),
                }
            }
        }
    }

    /// Returns the first probe that is answered, or that fails without a long wait. Records the silence until then.
    async fn probe_until_certain(&self) -> Outcome {
        let contacts = self.caller.contacts();
        let patience = contacts.probe_patience(&self.member.name);
        let mut probes = FuturesUnordered::from_iter([self.probe()]);
        let mut pause = patience;
        let mut attempts = 0;
        loop {
            match timeout(pause, probes.next()).await {
                Ok(Some(Outcome { answer: Err(failure), took, marks })) if took > patience => {
                    contacts.record_loss(&self.member.name, "it doesn't answer probes".into());
                    self.record(Finding::Down { reason: failure.error.to_string() }, marks);
                }
                Ok(Some(outcome)) => return outcome,
                Ok(None) | Err(_) => {
                    self.record(silence(&self.member, patience), 0);
                    probes.push(self.probe());
                    attempts += 1;
                    pause = backoff(attempts + 2);
                }
            }
        }
    }

    async fn probe(&self) -> Outcome {
        let (marks, began) = (self.table.marks(self.at), Instant::now());
        let answer = self.caller.probe(&self.member).await;
        Outcome { marks, took: began.elapsed(), answer }
    }

    fn record(&self, finding: Finding, marks: u64) -> bool {
        if !matches!(finding, Finding::Ready { .. }) {
            serve::idle::wake();
        }
        self.table.record(self.at, finding, marks)
    }
}

/// Returns the pause after so many attempts. It has a random part, so that not all callers begin their handshakes at once.
fn backoff(attempts: u32) -> Duration {
    let longest = NOT_READY_INTERVAL.saturating_mul(2_u32.saturating_pow(attempts - 1)).min(MAX_BACKOFF);
    let random = Uuid::new_v4().as_bytes()[0];
    longest / 2 + longest / 2 * u32::from(random) / u32::from(u8::MAX)
}

/// Probes a member once, for a caller that can't wait long.
pub(super) async fn look(caller: &Caller, member: &Member) -> Finding {
    let (began, patience) = (Instant::now(), caller.contacts().probe_patience(&member.name));
    match timeout(patience, caller.probe(member)).await {
        Ok(answer) => interpret(caller, member, answer, began.elapsed()),
        Err(_) => silence(member, patience),
    }
}

fn silence(member: &Member, patience: Duration) -> Finding {
    Finding::Silent { reason: CallError::timed_out(member, patience).to_string() }
}

fn interpret(caller: &Caller, member: &Member, answer: Result<Answer, Failure>, took: Duration) -> Finding {
    let answer = match answer {
        Ok(answer) => answer,
        Err(failure) => return Finding::Down { reason: failure.error.to_string() },
    };
    if let Err(error @ CallError::OtherVersion { .. }) = caller.check_version(member, &answer) {
        return Finding::NotReady { reason: error.to_string(), report: None };
    }
    let rtt_us = u64::try_from(took.as_micros()).unwrap_or(u64::MAX);
    match caller.read_state(member, &answer) {
        // Another replica of this cluster uses that port. It must not get requests for this one's stock.
        Some(state) if state.replica != member.name.as_str() => {
            Finding::NotReady { reason: format!("{} answers at its address", state.replica), report: None }
        }
        Some(state) if state.ready => Finding::Ready { report: state.into(), rtt_us },
        Some(state) => Finding::NotReady { reason: reasons(&state), report: Some(state.into()) },
        None => Finding::NotReady { reason: unexpected_status(answer.status), report: None },
    }
}

fn reasons(state: &Ready) -> String {
    let causes: Vec<&str> = state.reasons.iter().map(|reason| reason.message.as_str()).collect();
    causes.join("; ")
}

fn unexpected_status(status: u16) -> String {
    match status {
        403 => "a replica of another cluster answers at its address".to_owned(),
        status => format!("something else answers at its address, with status {status}"),
    }
}
