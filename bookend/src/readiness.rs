//! Reads the states of replicas from `/readyz`.

use crate::out::{say, warn};
use crate::shop::Shop;
use config::{Member, Roster, Secrets, Tier};
use domain::timeouts;
use futures::future::join_all;
use peers::Caller;
use serde_json::Value;
use serve::health::Ready;
use std::fs;
use std::time::{Duration, Instant};
use wire::readiness::JournalDetail;

/// Maximum time until all replicas are ready.
pub(crate) const READY_WITHIN: Duration = Duration::from_secs(30);

/// Timeout for a replica that hasn't answered the previous request.
const RETRY_TIMEOUT: Duration = Duration::from_secs(1);

/// Interval for polling a replica that is starting.
const POLL: Duration = Duration::from_millis(50);
/// Time between two messages about replicas that are catching up.
const REPORT_INTERVAL: Duration = Duration::from_secs(5);
/// Lines of a log that are shown for a replica that does not start.
const LOG_LINES: usize = 8;

impl Shop {
    /// Asks a replica for its state.
    ///
    /// # Errors
    /// A message if the replica does not answer, or another program answers at its address.
    pub(crate) async fn state(&self, member: &Member) -> Result<Ready, String> {
        let url = member.url();
        let silence = |_| match member.host.addresses().as_slice() {
            [] => format!("the name {} has no address", member.host),
            _ => format!("no response from {url}"),
        };
        let answer = self.request_state(member).await.map_err(silence)?;
        let status = answer.status();
        let body: Value = answer.json().await.unwrap_or_default();
        if body["ready"].is_boolean() && body["replica"].is_null() {
            let private = async {
                let caller = Caller::for_any_version(&self.secrets_for_calls(!member.is_here())?);
                caller.state(member).await
            };
            return private.await.ok_or_else(|| format!("the frontend at {url} does not accept this shop's secrets"));
        }
        serde_json::from_value(body)
            .map_err(|_| format!("another program is responding at {url}, with status {status}"))
    }

    /// A command asks each replica several times, but waits the whole timeout only once.
    async fn request_state(&self, member: &Member) -> reqwest::Result<reqwest::Response> {
        let silent = || self.silent.lock();
        let was_silent = silent().remove(&member.name);
        let timeout = if was_silent { RETRY_TIMEOUT } else { timeouts::REQUEST };
        let answer = self.http.get(format!("{}/readyz", member.url())).timeout(timeout).send().await;
        if answer.as_ref().is_err_and(reqwest::Error::is_timeout) {
            silent().insert(member.name.clone());
        }
        answer
    }

    /// Returns a client with the rights of a replica, if this machine has the secrets.
    pub(crate) fn caller(&self, roster: &Roster, member: &Member) -> Option<Caller> {
        Some(Caller::new(&self.secrets_for_calls(roster.spans_machines())?, &member.name))
    }

    pub(crate) fn secrets_for_calls(&self, encrypt: bool) -> Option<Secrets> {
        let secrets = self.has_secrets().then(|| Secrets::open(self.paths.root()))?.ok()?;
        Some(Secrets { encrypt, ..secrets })
    }

    /// Returns why a replica does not accept requests; `None` when it does.
    pub(crate) async fn not_ready(&self, member: &Member) -> Option<String> {
        match self.state(member).await {
            Ok(state) if state.replica != member.name.as_str() => Some(format!("{} is responding at that address", state.replica)),
            Ok(state) if self.is_from_before_restore(&state) => Some(
                "its data is from before the restore, so it is locked out: run `bookend down --here` on its machine, and see \
                 \"An old machine returns\" in docs/server/restore.md"
                    .into(),
            ),
            Ok(state) if state.ready => None,
            Ok(state) => Some(state.reasons.into_iter().map(|reason| reason.message).collect::<Vec<_>>().join("; ")),
            Err(error) => Some(error),
        }
    }

    /// Whether a replica has missed the restore that this machine knows.
    pub(crate) fn is_from_before_restore(&self, state: &Ready) -> bool {
        let own = Secrets::last_restore(self.paths.root()).unwrap_or_default();
        state.restore.as_ref().map(|proof| proof.at_ms) < own.map(|restore| restore.at_ms)
    }

    /// Names the replicas that refuse writes for lack of space, and returns whether there are any.
    pub(crate) async fn warn_of_full_replicas(&self, roster: &Roster, members: &[Member]) -> bool {
        if roster.store().is_some() {
            return false;
        }
        let states =
            join_all(members.iter().filter(|member| member.tier != Tier::Frontend).map(|member| self.state(member)))
                .await;
        let full = states.into_iter().flatten().filter(|state| state.disk.is_some_and(|disk| disk.is_full()));
        let names: Vec<String> = full.map(|state| state.replica).collect();
        if !names.is_empty() {
            warn(format_args!(
                "ALARM: No space is left for {}, so orders and changes can't be saved there. Free up some disk \
                 space, or raise MOST_DATA_MIB if it is set.",
                names.join(", ")
            ));
        }
        !names.is_empty()
    }

    /// Waits until all these replicas accept requests. Prints the reasons and returns false if one exits or exceeds the
    /// timeout. That starts anew while one reads journals: after a restore or a lost disk, this can take minutes.
    pub(crate) async fn until_ready(&self, members: &[Member], timeout: Duration) -> bool {
        let (mut began, mut reported) = (Instant::now(), Instant::now());
        let mut entries = None;
        let mut waiting: Vec<&Member> = members.iter().collect();
        loop {
            let mut still = Vec::new();
            for member in waiting {
                if self.not_ready(member).await.is_some() {
                    still.push(member);
                }
            }
            if still.is_empty() {
                return true;
            }
            if reported.elapsed() > REPORT_INTERVAL {
                reported = Instant::now();
                let now = self.entries_caught_up(&still).await;
                if now > 0 && entries.replace(now) != Some(now) {
                    began = Instant::now();
                    say(format_args!("Replicas are copying data from their peers: {now} entries so far."));
                }
            }
            if began.elapsed() > timeout || still.iter().any(|member| self.run_dir.has_ended(&member.name)) {
                for member in still {
                    self.explain(member).await;
                }
                if serve::disk::lacks_room(self.paths.root()) {
                    warn(format_args!(
                        "The disk that holds {} is full. Free up some space, and supervised replicas will start \
                         automatically.",
                        self.paths.root().display()
                    ));
                }
                return false;
            }
            waiting = still;
            tokio::time::sleep(POLL).await;
        }
    }

    /// Returns the number of entries in the journals of those replicas that are catching up.
    async fn entries_caught_up(&self, members: &[&Member]) -> u64 {
        let mut entries = 0;
        for member in members {
            let state = self.state(member).await.ok();
            let state = state.filter(|state| state.reasons.iter().any(|reason| reason.topic == "catching-up"));
            entries += state.map_or(0, |state| JournalDetail::from_json(&state.detail).heads.values().sum());
        }
        entries
    }

    /// Shows why a replica is not ready, with the end of its log.
    async fn explain(&self, member: &Member) {
        let name = &member.name;
        let Some(reason) = self.not_ready(member).await else { return };
        if !self.is_on_this_machine(member) {
            return warn(format_args!("{name} is not ready: {reason}. `bookend logs {name}` shows its log"));
        }
        let reason = if self.run_dir.has_ended(name) { "it has exited".into() } else { reason };
        let path = self.log_of(name);
        warn(format_args!("{name} is not ready: {reason}\n  Last lines of {}:", path.display()));
        let log = fs::read_to_string(path).unwrap_or_default();
        let lines: Vec<&str> = log.lines().collect();
        for line in &lines[lines.len().saturating_sub(LOG_LINES)..] {
            warn(format_args!("    {}", message_of(line)));
        }
    }
}

/// The message of a log line; the line itself where it has none.
fn message_of(line: &str) -> String {
    let parsed: Option<Value> = serde_json::from_str(line).ok();
    let message = parsed.as_ref().and_then(|line| line["message"].as_str());
    message.map_or_else(|| line.to_owned(), str::to_owned)
}
