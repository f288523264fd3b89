//! The state of all members of a fleet, with notification of changes.

use config::{Member, ReplicaName};
use derive_more::Display;
use domain::timeouts::MAX_ROUND_TRIP;
use serde_json::{Value, json};
use serve::certificate::CertificateStatus;
use serve::clock::{self, ClockJump};
use serve::disk::DiskStatus;
use serve::health::Ready;
use std::time::{Duration, Instant};
use tokio::sync::{Notify, watch};

/// How long a member may be away before that is logged as a warning. Replicas miss each other whenever the shop opens or closes.
const GRACE: Duration = Duration::from_secs(10);

/// The state of a member.
#[derive(Clone, Debug, PartialEq, Eq, Display)]
pub enum State {
    /// It was neither probed nor called yet.
    #[display("has not been asked yet")]
    Unknown,
    /// It reports that it is ready for traffic.
    #[display("is ready")]
    Ready,
    /// It responds, but is not ready for traffic, for this reason.
    #[display("is not ready ({_0})")]
    NotReady(String),
    /// It does not respond. The text is the error.
    #[display("is down ({_0})")]
    Down(String),
}

/// A member and its last known state.
#[derive(Clone, Debug)]
pub struct Seen {
    pub member: Member,
    pub state: State,
    /// Whether it counts as down only because its answers are late. It was ready before, for all we know.
    pub may_be_slow: bool,
    /// The start of this state, in Unix milliseconds.
    pub since_ms: u64,
    /// The time since its process started in its last `/readyz`, in milliseconds.
    pub uptime_ms: Option<u64>,
    /// The `detail` of its last `/readyz`; `{}` before that.
    pub detail: Value,
    /// The space for its data in its last `/readyz`.
    pub disk: Option<DiskStatus>,
    /// Its certificate for customers in its last `/readyz`.
    pub certificate: Option<CertificateStatus>,
    /// The jump of its clock in its last `/readyz`.
    pub clock_jump: Option<ClockJump>,
    /// The duration of its last successful probe, in microseconds.
    pub rtt_us: Option<u64>,
}

/// The result of a probe.
pub(super) enum Finding {
    Ready {
        report: Report,
        rtt_us: u64,
    },
    NotReady {
        reason: String,
        report: Option<Report>,
    },
    /// No answer yet. The member may only be slow.
    Silent {
        reason: String,
    },
    Down {
        reason: String,
    },
}

/// What a member reports about itself.
pub(super) struct Report {
    uptime_ms: Option<u64>,
    detail: Value,
    disk: Option<DiskStatus>,
    certificate: Option<CertificateStatus>,
    clock_jump: Option<ClockJump>,
}

impl Default for Report {
    fn default() -> Self {
        Self { uptime_ms: None, detail: json!({}), disk: None, certificate: None, clock_jump: None }
    }
}

impl From<Ready> for Report {
    fn from(Ready { detail, disk, certificate, clock_jump, uptime_ms, .. }: Ready) -> Self {
        Self { uptime_ms: Some(uptime_ms), detail, disk, certificate, clock_jump }
    }
}

impl Seen {
    pub(super) fn unknown(member: &Member, now_ms: u64) -> Self {
        let Report { uptime_ms, detail, disk, certificate, clock_jump } = Report::default();
        Self {
            member: member.clone(),
            state: State::Unknown,
            may_be_slow: false,
            since_ms: now_ms,
            uptime_ms,
            detail,
            disk,
            certificate,
            clock_jump,
            rtt_us: None,
        }
    }

    fn store(&mut self, report: Report) {
        if report.uptime_ms < self.uptime_ms {
            // It has restarted between two probes.
            serve::idle::wake();
        }
        self.uptime_ms = report.uptime_ms;
        self.detail = report.detail;
        self.disk = report.disk;
        self.certificate = report.certificate;
        self.clock_jump = report.clock_jump;
    }

    /// Stores the details of a probe, and returns the resulting state.
    pub(super) fn found(&mut self, finding: Finding) -> State {
        match finding {
            Finding::Ready { report, rtt_us } => {
                self.store(report);
                self.rtt_us = Some(rtt_us);
                State::Ready
            }
            Finding::NotReady { reason, report } => {
                self.store(report.unwrap_or_default());
                State::NotReady(reason)
            }
            Finding::Silent { reason } | Finding::Down { reason } => State::Down(reason),
        }
    }
}

/// The members in their order. Waiting tasks wake when a state changes, not when a detail does.
pub(super) struct Table {
    rows: watch::Sender<Vec<Row>>,
    /// Wakes the prober of each member.
    nudges: Vec<Notify>,
    start: Instant,
}

struct Row {
    seen: Seen,
    /// Number of times that callers have marked this member down.
    marks: u64,
    /// How many of its latest successful probes in a row took longer than [`MAX_ROUND_TRIP`].
    slow_probes: u32,
    /// When it stopped being ready, or was first watched; `None` while it is ready.
    outage_start: Option<Instant>,
    /// Whether the log has a warning about the current outage.
    has_warning: bool,
}

impl Table {
    pub(super) fn new(members: &[Member]) -> Self {
        let since_ms = clock::now_ms();
        let unknown = |member: &Member| Row {
            seen: Seen::unknown(member, since_ms),
            marks: 0,
            slow_probes: 0,
            outage_start: Some(Instant::now()),
            has_warning: false,
        };
        let rows = watch::Sender::new(members.iter().map(unknown).collect());
        Self { rows, nudges: members.iter().map(|_| Notify::new()).collect(), start: Instant::now() }
    }

    pub(super) fn view(&self) -> Vec<Seen> {
        self.rows.borrow().iter().map(|row| row.seen.clone()).collect()
    }

    pub(super) fn is_ready(&self, name: &ReplicaName) -> bool {
        self.rows.borrow().iter().any(|row| row.seen.member.name == *name && row.seen.state == State::Ready)
    }

    pub(super) fn is_down(&self, name: &ReplicaName) -> bool {
        self.rows.borrow().iter().any(|row| row.seen.member.name == *name && matches!(row.seen.state, State::Down(_)))
    }

    pub(super) fn may_be_slow(&self, name: &ReplicaName) -> bool {
        self.rows.borrow().iter().any(|row| row.seen.member.name == *name && row.seen.may_be_slow)
    }

    pub(super) fn slow_probes(&self, name: &ReplicaName) -> u32 {
        self.rows.borrow().iter().find(|row| row.seen.member.name == *name).map_or(0, |row| row.slow_probes)
    }

    pub(super) fn read_detail<T>(&self, name: &ReplicaName, read: impl FnOnce(&Value) -> T) -> Option<T> {
        self.rows.borrow().iter().find(|row| row.seen.member.name == *name).map(|row| read(&row.seen.detail))
    }

    pub(super) fn is_starting(&self) -> bool {
        self.start.elapsed() < GRACE
    }

    pub(super) fn downtime(&self, name: &ReplicaName) -> Duration {
        let rows = self.rows.borrow();
        let start = rows.iter().find(|row| row.seen.member.name == *name).and_then(|row| row.outage_start);
        start.map_or(Duration::ZERO, |start| start.elapsed())
    }

    /// Returns the ready members, or if there are none, those that may be ready.
    pub(super) fn candidates(&self) -> Vec<Member> {
        let rows = self.rows.borrow();
        let select = |is_fit: fn(&Row) -> bool| -> Vec<Member> {
            rows.iter().filter(|row| is_fit(row)).map(|row| row.seen.member.clone()).collect()
        };
        let ready = select(|row| row.seen.state == State::Ready);
        if ready.is_empty() { select(|row| row.seen.state == State::Unknown || row.seen.may_be_slow) } else { ready }
    }

    /// Waits until `condition` is true for any member.
    pub(super) async fn until(&self, condition: impl Fn(&Seen) -> bool) {
        let mut changes = self.rows.subscribe();
        // This fails only if the sender is dropped, and `self` owns it.
        let _ = changes.wait_for(|rows| rows.iter().any(|row| condition(&row.seen))).await;
    }

    /// Returns how often callers have marked this member down. A probe reads it when it starts, for [`Self::record`].
    pub(super) fn marks(&self, at: usize) -> u64 {
        self.rows.borrow()[at].marks
    }

    /// Waits for a request to probe this member now.
    pub(super) async fn nudged(&self, at: usize) {
        self.nudges[at].notified().await;
    }

    /// Records the result of a probe. `marks` is the value of [`Self::marks`] when the probe started.
    ///
    /// Ignores a successful probe and returns false if a caller has marked the member down since: the probe may be older than
    /// the failure.
    pub(super) fn record(&self, at: usize, finding: Finding, marks: u64) -> bool {
        let mut recorded = true;
        self.rows.send_if_modified(|rows| {
            let row = &mut rows[at];
            let is_good = matches!(finding, Finding::Ready { .. });
            if is_good && row.marks != marks {
                recorded = false;
                return false;
            }
            if let Finding::Ready { rtt_us, .. } = finding {
                let is_slow = Duration::from_micros(rtt_us) > MAX_ROUND_TRIP;
                row.slow_probes = if is_slow { row.slow_probes.saturating_add(1) } else { 0 };
            }
            match finding {
                Finding::Silent { reason } => row.fall_silent(reason),
                finding => {
                    let state = row.seen.found(finding);
                    row.enter(state)
                }
            }
        });
        recorded
    }

    pub(super) fn mark_down(&self, name: &ReplicaName, reason: &str) {
        self.with_row(name, |row| {
            row.marks += 1;
            row.enter(State::Down(reason.to_owned()))
        });
    }

    pub(super) fn mark_silent(&self, name: &ReplicaName, reason: String) {
        self.with_row(name, |row| {
            // Only the first report counts. Each further one would void the probe in progress, and delay the member's return.
            row.marks += u64::from(!matches!(row.seen.state, State::Down(_)));
            row.fall_silent(reason)
        });
    }

    pub(super) fn heard_from(&self, name: &ReplicaName) {
        // This runs after each successful call, when the member is nearly always ready already.
        if self.is_ready(name) {
            return;
        }
        self.with_row(name, |row| match row.seen.state {
            State::Unknown => row.enter(State::Ready),
            State::Ready | State::NotReady(_) | State::Down(_) => false,
        });
    }

    /// Changes the row of `name`, if it exists, and requests a probe.
    fn with_row(&self, name: &ReplicaName, change: impl FnOnce(&mut Row) -> bool) {
        self.rows.send_if_modified(|rows| {
            let Some(at) = rows.iter().position(|row| row.seen.member.name == *name) else { return false };
            self.nudges[at].notify_one();
            change(&mut rows[at])
        });
    }
}

impl Row {
    /// Records that an answer is late. Returns whether the kind of the state changed.
    fn fall_silent(&mut self, reason: String) -> bool {
        let may_be_slow = match self.seen.state {
            State::Down(_) => return false,
            State::Unknown | State::Ready => true,
            State::NotReady(_) => false,
        };
        let changed = self.enter(State::Down(reason));
        self.seen.may_be_slow = may_be_slow;
        changed
    }

    /// Sets the state. Returns whether its kind changed, not only its text.
    fn enter(&mut self, state: State) -> bool {
        let changed = std::mem::discriminant(&self.seen.state) != std::mem::discriminant(&state);
        self.log(&state, changed);
        if changed {
            let peer = self.seen.member.name.to_string();
            metrics::gauge!("peer_ready", "peer" => peer).set(if state == State::Ready { 1.0 } else { 0.0 });
            self.seen.since_ms = clock::now_ms();
            self.outage_start = (state != State::Ready).then(|| self.outage_start.unwrap_or_else(Instant::now));
        }
        self.seen.state = state;
        self.seen.may_be_slow = false;
        changed
    }

    /// Logs each change of state, and warns once about an outage that lasts.
    fn log(&mut self, state: &State, changed: bool) {
        let peer = self.seen.member.name.as_str();
        let needs_warning = !self.has_warning && self.outage_start.is_some_and(|start| start.elapsed() >= GRACE);
        match state {
            State::Down(why) | State::NotReady(why) if needs_warning => {
                self.has_warning = true;
                tracing::warn!(peer, why, "a peer is still unavailable");
            }
            _ if !changed => {}
            State::Down(why) => tracing::info!(peer, why, "a peer is not responding"),
            State::NotReady(why) => tracing::info!(peer, why, "a peer is not ready"),
            State::Ready => {
                self.has_warning = false;
                tracing::info!(peer, "a peer is ready");
            }
            State::Unknown => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use super::{Finding, State, Table};
    use config::{Member, ReplicaName};
    use std::net::Ipv4Addr;

    fn name(text: &str) -> ReplicaName {
        text.parse().expect("a name")
    }

    fn member(text: &str) -> Member {
        let name = name(text);
        let (tier, letter) = (name.tier(), name.letter());
        Member { name, tier, letter, host: Ipv4Addr::LOCALHOST.into(), port: 1 }
    }

    fn pair() -> Table {
        Table::new(&[member("orderA"), member("orderB")])
    }

    fn good() -> Finding {
        Finding::Ready { report: super::Report::default(), rtt_us: 1 }
    }

    fn names(table: &Table) -> Vec<String> {
        table.candidates().iter().map(|member| member.name.to_string()).collect()
    }

    #[test]
    fn members_in_unknown_state_are_candidates_until_one_is_ready() {
        let table = pair();
        assert_eq!(names(&table), ["orderA", "orderB"]);
        table.record(1, good(), 0);
        assert_eq!(names(&table), ["orderB"]);
        table.record(1, Finding::Down { reason: "gone".into() }, 0);
        assert_eq!(names(&table), ["orderA"]);
        table.record(0, Finding::NotReady { reason: "starting".into(), report: None }, 0);
        assert_eq!(names(&table), Vec::<String>::new());
    }

    #[test]
    fn a_silent_member_is_the_last_resort_until_a_probe_has_failed() {
        let table = pair();
        let late = || Finding::Silent { reason: "late".into() };
        table.record(1, good(), 0);
        table.record(0, late(), 0);
        assert_eq!(names(&table), ["orderB"]);
        table.mark_silent(&name("orderB"), "late".into());
        assert_eq!(names(&table), ["orderA", "orderB"]);
        table.record(0, Finding::Down { reason: "timed out".into() }, 0);
        table.record(0, late(), 0);
        assert_eq!(names(&table), ["orderB"]);
        table.record(1, Finding::NotReady { reason: "catching up".into(), report: None }, 0);
        table.record(1, late(), 0);
        assert_eq!(names(&table), Vec::<String>::new());
    }

    #[test]
    fn a_probe_that_started_before_a_failed_call_does_not_mark_the_member_ready() {
        let table = pair();
        let before = table.marks(0);
        table.mark_down(&name("orderA"), "broke off");
        assert!(!table.record(0, good(), before));
        assert!(!table.is_ready(&name("orderA")));
        assert!(table.record(0, good(), table.marks(0)));
        assert!(table.is_ready(&name("orderA")));
    }

    #[test]
    fn slow_probes_are_counted_until_one_is_quick() {
        let table = pair();
        let count_after = |rtt_us| {
            table.record(0, Finding::Ready { report: super::Report::default(), rtt_us }, 0);
            table.slow_probes(&name("orderA"))
        };
        assert_eq!([300_000, 900_000, 600_000, 1_000].map(count_after), [0, 1, 2, 0]);
        assert_eq!(table.slow_probes(&name("orderB")), 0);
    }

    #[test]
    fn successful_call_marks_only_a_new_member_ready() {
        let table = pair();
        table.heard_from(&name("orderA"));
        assert!(table.is_ready(&name("orderA")));
        table.mark_down(&name("orderA"), "broke off");
        table.heard_from(&name("orderA"));
        assert!(!table.is_ready(&name("orderA")));
        table.record(1, Finding::NotReady { reason: "stopping".into(), report: None }, 0);
        table.heard_from(&name("orderB"));
        assert_eq!(table.view()[1].state, State::NotReady("stopping".into()));
    }

    #[test]
    fn only_an_outage_that_lasts_causes_a_warning() {
        let log = tempfile::NamedTempFile::new().expect("a file");
        // With only one dispatcher, `tracing` switches a log statement off if another test's thread reaches it first.
        let _second = tracing::Dispatch::new(tracing_subscriber::fmt().with_writer(std::io::sink).finish());
        let subscriber =
            tracing_subscriber::fmt().json().flatten_event(true).with_writer(log.reopen().expect("a file"));
        let _guard = tracing::subscriber::set_default(subscriber.finish());
        let table = pair();
        let refuse = |at| table.record(at, Finding::Down { reason: "refused".into() }, 0);
        refuse(0);
        refuse(1);
        table.record(0, good(), 0);
        refuse(0);
        table.rows.send_modify(|rows| rows[1].outage_start = std::time::Instant::now().checked_sub(super::GRACE));
        refuse(1);
        refuse(1);
        let summary = |line: &str| {
            let line: serde_json::Value = serde_json::from_str(line).expect("JSON");
            ["level", "message", "peer"].map(|field| line[field].as_str().expect("a text")).join(" ")
        };
        let expected = [
            "INFO a peer is not responding orderA",
            "INFO a peer is not responding orderB",
            "INFO a peer is ready orderA",
            "INFO a peer is not responding orderA",
            "WARN a peer is still unavailable orderB",
        ];
        let log = std::fs::read_to_string(log).expect("a log");
        assert_eq!(log.lines().map(summary).collect::<Vec<_>>(), expected);
    }

    #[test]
    fn reports_about_unknown_replicas_are_ignored() {
        let table = pair();
        table.mark_down(&name("catalogA"), "gone");
        table.heard_from(&name("catalogA"));
        assert!(table.view().iter().all(|seen| seen.state == State::Unknown));
    }

    #[test]
    fn the_start_of_a_state_does_not_change_while_its_kind_stays_the_same() {
        let table = pair();
        table.mark_down(&name("orderA"), "first");
        let since = table.view()[0].since_ms;
        table.mark_down(&name("orderA"), "second");
        assert_eq!((table.view()[0].since_ms, table.view()[0].state.clone()), (since, State::Down("second".into())));
    }
}
