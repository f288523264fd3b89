//! Probes a member repeatedly for its readiness.

use super::table::{Finding, Table};
use crate::caller::Caller;
use crate::health::Ready;
use cluster::Member;
use std::sync::Arc;
use std::time::{Duration, Instant};

/// Interval between probes of a ready member.
const READY_INTERVAL: Duration = Duration::from_millis(250);

/// Interval between probes of other members: they restart within a second, and customers wait.
const NOT_READY_INTERVAL: Duration = Duration::from_millis(100);

/// Timeout of a probe. A paused process still accepts connections.
const PROBE_TIMEOUT: Duration = Duration::from_millis(400);

pub(super) async fn forever(table: Arc<Table>, at: usize, caller: Caller, member: Member) {
    loop {
        let marks = table.marks(at);
        let finding = probe(&caller, &member).await;
        let ready = matches!(finding, Finding::Ready { .. });
        if !table.record(at, finding, marks) {
            // A caller has marked the member down since the probe started, so probe again.
            tokio::time::sleep(Duration::from_millis(1)).await;
            continue;
        }
        if !ready {
            crate::idle::wake();
        }
        tokio::select! {
            () = crate::idle::pause(if ready { READY_INTERVAL } else { NOT_READY_INTERVAL }) => (),
            () = table.nudged(at) => (),
        }
    }
}

pub(super) async fn probe(caller: &Caller, member: &Member) -> Finding {
    let started = Instant::now();
    let answer = match caller.get_any_status(member, "/readyz", PROBE_TIMEOUT).await {
        Ok(answer) => answer,
        Err(error) => return Finding::Down { reason: error.to_string() },
    };
    let rtt_us = u64::try_from(started.elapsed().as_micros()).unwrap_or(u64::MAX);
    let state = serde_json::from_slice::<Ready>(&answer.body);
    if let Some(state) = state.as_ref().ok().filter(|state| state.replica == member.name.as_str()) {
        caller.heard_uptime(&member.name, state.uptime_ms);
    }
    match state {
        // Another replica of this cluster uses that port. It must not get requests for this one's stock.
        Ok(state) if state.replica != member.name.as_str() => {
            Finding::NotReady { reason: format!("{} answers at its address", state.replica), report: None }
        }
        Ok(state) if state.ready => Finding::Ready { report: state.into(), rtt_us },
        Ok(state) => Finding::NotReady { reason: reasons(&state), report: Some(state.into()) },
        Err(_) => Finding::NotReady { reason: unexpected_status(answer.status), report: None },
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
