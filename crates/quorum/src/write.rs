//! Writes a key: sends it to all its replicas, answers after a quorum, and leaves hints for replicas that failed.

use crate::Copies;
use std::collections::VecDeque;

/// The result of a successful write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Written {
    /// Number of replicas that have stored it so far.
    pub acks: usize,
    /// Whether these are enough for every read with a quorum to see the write.
    pub quorum: bool,
}

/// No replica confirmed the write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct QuorumWriteError {
    /// Whether it is certain that no replica stored it. Otherwise one may have.
    pub definite: bool,
}

/// The next step for the caller.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum WriteStep<R> {
    /// Send the value to this replica, then report the result.
    Send {
        to: R,
        /// The replica that the receiver keeps the value for; `None` if the receiver holds the key itself.
        keeps_for: Option<R>,
    },
    /// Tell `at`, which has stored the value, that `missing` has not.
    Hint {
        /// The replica that keeps the hint.
        at: R,
        /// The replica that lacks the value.
        missing: R,
    },
    /// Return the result to the writer. Later answers can still lead to hints.
    Tell(Result<Written, QuorumWriteError>),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Reply {
    Waiting,
    Stored,
    Failed,
}

/// A write in progress.
#[derive(Clone, Debug)]
pub struct Write<R> {
    copies: Copies<R>,
    spare: VecDeque<R>,
    heard: Vec<(R, Reply)>,
    /// Replicas that lack the value and for which no spare replica keeps it yet.
    owed: Vec<R>,
    /// Pairs of a spare replica and the replica that it keeps the value for.
    kept: Vec<(R, R)>,
    definite: bool,
    reported: bool,
}

impl<R: Clone + PartialEq> Write<R> {
    /// Starts a write. `spare` are the next replicas after those of `copies`, in order of preference. They keep the value for
    /// replicas that fail.
    pub fn begin(copies: Copies<R>, spare: Vec<R>) -> (Self, Vec<WriteStep<R>>) {
        let mut write = Self {
            copies,
            spare: spare.into(),
            heard: Vec::new(),
            owed: Vec::new(),
            kept: Vec::new(),
            definite: true,
            reported: false,
        };
        let mut steps: Vec<_> = write.copies.all().into_iter().map(|replica| write.send(replica, None)).collect();
        if steps.is_empty() {
            steps.extend(write.next());
        }
        (write, steps)
    }

    /// Handles the confirmation of a replica.
    pub fn stored(&mut self, replica: &R) -> Vec<WriteStep<R>> {
        if self.heard(replica, Reply::Stored) { self.next() } else { Vec::new() }
    }

    /// Handles a failure or timeout of a replica. `definite` means that it has certainly not stored the value.
    pub fn failed(&mut self, replica: &R, definite: bool) -> Vec<WriteStep<R>> {
        if !self.heard(replica, Reply::Failed) {
            return Vec::new();
        }
        self.definite &= definite;
        // If a spare replica fails, the replica that it should have kept the value for lacks it again.
        let kept_for = self.kept.iter().position(|(spare, _)| spare == replica).map(|at| self.kept.remove(at).1);
        let missing = kept_for.unwrap_or_else(|| replica.clone());
        if let Some(spare) = self.spare.pop_front() {
            return vec![self.send(spare, Some(missing))];
        }
        self.owed.push(missing);
        self.next()
    }

    fn send(&mut self, to: R, keeps_for: Option<R>) -> WriteStep<R> {
        self.heard.push((to.clone(), Reply::Waiting));
        if let Some(missing) = &keeps_for {
            self.kept.push((to.clone(), missing.clone()));
        }
        WriteStep::Send { to, keeps_for }
    }

    /// Records an answer. Returns false if it is repeated or unexpected.
    fn heard(&mut self, replica: &R, what: Reply) -> bool {
        let sent = self.heard.iter_mut().find(|(sent, heard)| sent == replica && *heard == Reply::Waiting);
        sent.map(|(_, heard)| *heard = what).is_some()
    }

    fn next(&mut self) -> Vec<WriteStep<R>> {
        let stored = |replica: &R| self.heard.contains(&(replica.clone(), Reply::Stored));
        let finished = !self.heard.iter().any(|(_, heard)| *heard == Reply::Waiting);
        let quorum = self.copies.are_enough(stored);
        let holders: Vec<R> = self
            .heard
            .iter()
            .filter(|(_, heard)| *heard == Reply::Stored)
            .map(|(replica, _)| replica.clone())
            .collect();
        let mut steps = Vec::new();
        if let Some(at) = holders.first() {
            let owed = self.owed.drain(..);
            steps.extend(owed.map(|missing| WriteStep::Hint { at: at.clone(), missing }));
        }
        if !self.reported && (quorum || finished) {
            self.reported = true;
            steps.push(WriteStep::Tell(match holders.len() {
                0 => Err(QuorumWriteError { definite: self.definite }),
                acks => Ok(Written { acks, quorum }),
            }));
        }
        steps
    }
}
