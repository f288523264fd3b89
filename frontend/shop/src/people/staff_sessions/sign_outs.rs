//! The desk sessions that operators have ended, so that a copy of their cookie is refused.
//!
//! The desk has to work while any other tier is down, so frontends keep this record themselves. Each has it in a file, sends a
//! sign-out to the others at once, and asks them regularly. A frontend that may have missed sign-outs refuses the sessions of
//! that time, and their operators sign in again: after its start until all others have answered, and if all files are lost.

use super::OperatorSession;
use super::gate::SESSION_S;
use crate::system::census::Census;
use config::{Member, ReplicaName, Tier};
use futures::future::join_all;
use peers::Caller;
use serde::{Deserialize, Serialize};
use serve::clock;
use std::collections::{BTreeMap, BTreeSet};
use std::fs::{self, File};
use std::io::{self, Write as _};
use std::path::{Path, PathBuf};
use std::time::Duration;
use tokio::sync::{Mutex, watch};

/// Time between two exchanges with the other frontends.
const EXCHANGE_INTERVAL: Duration = Duration::from_secs(2);

/// Ended sessions, as frontends store and exchange them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SignOutRecord {
    /// When the record began, in Unix seconds. It says nothing about earlier sessions.
    since_s: u64,
    /// The digest of each ended session, and when that session began.
    ended: BTreeMap<String, u64>,
}

wire::calls! {
    // An operator who signs out waits for the exchange.
    impl SignOutRecord -> SignOutRecord = change("/internal/sign-outs").timeout(Duration::from_secs(2));
}

impl SignOutRecord {
    /// Adds another record, and drops expired sessions. Returns whether that changed this one.
    fn merge(&mut self, other: Self, now_s: u64) -> bool {
        let before = self.clone();
        self.since_s = self.since_s.min(other.since_s);
        self.ended.extend(other.ended);
        // Twice the duration, so that a clock that is ahead does not drop a session which is valid by another.
        self.ended.retain(|_, since_s| since_s.saturating_add(2 * SESSION_S) > now_s);
        *self != before
    }
}

/// What this frontend knows.
struct Knowledge {
    record: SignOutRecord,
    /// The frontends that have not answered since this one started.
    unheard: BTreeSet<ReplicaName>,
    started_s: u64,
}

impl Knowledge {
    /// Takes the time of the start as the clock is set now. After it was set back, new sessions would seem older than the record.
    fn follow_clock(&mut self, started_s: u64) {
        self.started_s = self.started_s.min(started_s);
        self.record.since_s = self.record.since_s.min(started_s);
    }

    fn refuses(&self, digest: &str, since_s: u64) -> bool {
        let complete_since_s = if self.unheard.is_empty() { self.record.since_s } else { self.started_s };
        since_s < complete_since_s || self.record.ended.contains_key(digest)
    }
}

/// The sign-outs of all frontends.
pub struct SignOuts {
    knowledge: watch::Sender<Knowledge>,
    /// The lock lets one write of the file follow the other.
    file: Option<Mutex<PathBuf>>,
    me: ReplicaName,
    /// The frontends at the start of this one.
    frontends: Vec<Member>,
    caller: Caller,
    census: Census,
    /// The start of this frontend, by [`clock::steady_ms`].
    steady_start_ms: u64,
}

impl SignOuts {
    /// Reads the record of the frontend `me` from `file`. `census` finds frontends that are added later.
    pub(crate) fn open(
        me: ReplicaName,
        frontends: Vec<Member>,
        file: Option<PathBuf>,
        caller: Caller,
        census: Census,
    ) -> Self {
        let steady_start_ms = clock::steady_ms();
        let started_s = clock::now_ms() / 1000;
        let stored = file.as_ref().and_then(|file| serde_json::from_slice(&fs::read(file).ok()?).ok());
        let record = stored.unwrap_or(SignOutRecord { since_s: started_s, ended: BTreeMap::new() });
        let unheard = frontends.iter().map(|member| member.name.clone()).filter(|name| *name != me).collect();
        let knowledge = watch::Sender::new(Knowledge { record, unheard, started_s });
        Self { knowledge, file: file.map(Mutex::new), me, frontends, caller, census, steady_start_ms }
    }

    /// Whether the session was ended, or may have been.
    pub fn refuses(&self, session: &OperatorSession) -> bool {
        let started_s = clock::wall_ms(self.steady_start_ms) / 1000;
        self.knowledge.send_modify(|knowledge| knowledge.follow_clock(started_s));
        self.knowledge.borrow().refuses(&session.digest(), session.since_s)
    }

    /// Ends a session here, and at every frontend that answers.
    pub async fn end(&self, session: &OperatorSession) {
        let ended = [(session.digest(), session.since_s)].into();
        self.merge(SignOutRecord { since_s: u64::MAX, ended }).await;
        self.exchange().await;
    }

    /// Adds the record of another frontend, and returns the result.
    pub async fn merge(&self, other: SignOutRecord) -> SignOutRecord {
        if self.knowledge.send_if_modified(|knowledge| knowledge.record.merge(other, clock::trusted_ms() / 1000)) {
            self.save().await;
        }
        self.record()
    }

    /// Exchanges records with the other frontends.
    pub async fn exchange(&self) {
        let frontends = self.census.written().await.unwrap_or_else(|_| self.frontends.clone());
        let others = frontends.iter().filter(|member| member.tier == Tier::Frontend && member.name != self.me);
        // A frontend that has left env.cfg will never answer.
        let is_listed = |name: &ReplicaName| frontends.iter().any(|member| member.name == *name);
        self.knowledge.send_modify(|knowledge| knowledge.unheard.retain(is_listed));
        join_all(others.map(|other| self.exchange_with(other))).await;
    }

    /// Exchanges records regularly. Never returns.
    pub(crate) async fn keep_current(&self) {
        // The file must say since when the record is complete, even if nobody signs out.
        self.save().await;
        loop {
            tokio::time::sleep(EXCHANGE_INTERVAL).await;
            self.exchange().await;
        }
    }

    async fn exchange_with(&self, other: &Member) {
        match self.caller.call(other, &self.record()).await {
            Ok(record) => {
                self.merge(record).await;
                self.knowledge.send_if_modified(|knowledge| knowledge.unheard.remove(&other.name));
            }
            Err(error) => tracing::debug!(peer = %other.name, %error, "a frontend did not exchange sign-outs"),
        }
    }

    fn record(&self) -> SignOutRecord {
        self.knowledge.borrow().record.clone()
    }

    async fn save(&self) {
        let Some(file) = &self.file else { return };
        let file = file.lock().await;
        let (path, record) = (file.clone(), self.record());
        let written = tokio::task::spawn_blocking(move || write(&path, &record)).await;
        if let Err(error) = written.unwrap_or_else(|error| Err(error.into())) {
            tracing::warn!(%error, file = %file.display(), "sign-outs are not stored: a restart may end all desk sessions");
        }
    }
}

/// Overwrites the file in place. If that fails halfway, it is unreadable, which is safe; an outdated file would not be.
fn write(path: &Path, record: &SignOutRecord) -> io::Result<()> {
    path.parent().map_or(Ok(()), fs::create_dir_all)?;
    let mut file = File::create(path)?;
    file.write_all(&serde_json::to_vec(record)?)?;
    file.sync_all()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn record(since_s: u64, ended: &[(&str, u64)]) -> SignOutRecord {
        SignOutRecord { since_s, ended: ended.iter().map(|(digest, since_s)| ((*digest).into(), *since_s)).collect() }
    }

    #[test]
    fn merged_records_have_every_sign_out_until_it_expires() {
        let mut merged = record(20, &[("a", 30)]);
        assert!(merged.merge(record(10, &[("b", 40)]), 50) && !merged.merge(record(20, &[("a", 30)]), 50));
        assert_eq!(merged, record(10, &[("a", 30), ("b", 40)]));
        assert!(merged.merge(record(10, &[]), 30 + 2 * SESSION_S));
        assert_eq!(merged, record(10, &[("b", 40)]));
    }

    #[test]
    fn sessions_whose_sign_out_may_be_unknown_are_refused() {
        let unheard = ["frontendB".parse().expect("a name")].into();
        let mut knowledge = Knowledge { record: record(10, &[("ended", 100)]), unheard, started_s: 100 };
        let refused = |knowledge: &Knowledge| [9, 99, 100].map(|since_s| knowledge.refuses("other", since_s));
        assert_eq!(refused(&knowledge), [true, true, false]);
        knowledge.unheard.clear();
        assert_eq!(refused(&knowledge), [true, false, false]);
        assert!(knowledge.refuses("ended", 100));
    }
}
