//! Reads a key: asks all its replicas, answers after a quorum, and repairs copies that differ.

use crate::{Copies, Join};
use std::collections::VecDeque;

/// The result of a read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Found<V> {
    /// The merged value of all answers; `None` if no answering replica has the key.
    pub value: Option<V>,
    /// Number of replicas that answered.
    pub answers: usize,
    /// Whether these are enough to have seen every write that met its quorum.
    pub quorum: bool,
}

/// The next step for the caller.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ReadStep<R, V> {
    /// Ask this replica for its copy, then report the answer.
    Ask(R),
    /// Return the result to the reader. Later answers can still lead to repairs.
    Tell(Found<V>),
    /// Send this value to a replica that should have it and does not.
    Repair(R, V),
}

#[derive(Clone, Debug)]
enum Reply<V> {
    Waiting,
    Answer {
        copy: Option<V>,
        /// Whether it counts towards the quorum.
        counts: bool,
    },
    Nothing,
}

/// A read in progress.
#[derive(Clone, Debug)]
pub struct Read<R, V> {
    copies: Copies<R>,
    spare: VecDeque<R>,
    heard: Vec<(R, Reply<V>)>,
    joined: Option<V>,
    reported: bool,
}

impl<R: Clone + PartialEq, V: Join> Read<R, V> {
    /// Starts a read. `spare` are the next replicas after those of `copies`, in order of preference. They are asked when others
    /// fail, because they may keep copies for them.
    pub fn begin(copies: Copies<R>, spare: Vec<R>) -> (Self, Vec<ReadStep<R, V>>) {
        let mut read = Self { copies, spare: spare.into(), heard: Vec::new(), joined: None, reported: false };
        let mut steps: Vec<_> = read.copies.all().into_iter().map(|replica| read.ask(replica)).collect();
        if steps.is_empty() {
            steps.extend(read.next());
        }
        (read, steps)
    }

    /// Handles the answer of a replica: its copy, or that it has none.
    pub fn answered(&mut self, replica: &R, copy: Option<V>) -> Vec<ReadStep<R, V>> {
        self.heard(replica, copy, true)
    }

    /// Handles the answer of a replica that is still being filled. Its copy is valid, but it may lack a write that met its
    /// quorum.
    pub fn answered_in_part(&mut self, replica: &R, copy: Option<V>) -> Vec<ReadStep<R, V>> {
        self.heard(replica, copy, false)
    }

    fn heard(&mut self, replica: &R, copy: Option<V>, counts: bool) -> Vec<ReadStep<R, V>> {
        let Some(heard) = self.waiting_for(replica) else { return Vec::new() };
        *heard = Reply::Answer { copy: copy.clone(), counts };
        match (&mut self.joined, copy) {
            (Some(joined), Some(copy)) => joined.join(&copy),
            (joined @ None, copy) => *joined = copy,
            (Some(_), None) => (),
        }
        self.next()
    }

    /// Handles a failure or timeout of a replica.
    pub fn failed(&mut self, replica: &R) -> Vec<ReadStep<R, V>> {
        let Some(heard) = self.waiting_for(replica) else { return Vec::new() };
        *heard = Reply::Nothing;
        match self.spare.pop_front() {
            // The reader already has a result, so no spare replica has to be asked.
            Some(spare) if !self.reported => vec![self.ask(spare)],
            _ => self.next(),
        }
    }

    fn ask(&mut self, replica: R) -> ReadStep<R, V> {
        self.heard.push((replica.clone(), Reply::Waiting));
        ReadStep::Ask(replica)
    }

    /// Returns the state of a replica whose answer is expected. Repeated and unexpected answers are ignored.
    fn waiting_for(&mut self, replica: &R) -> Option<&mut Reply<V>> {
        let slot = self.heard.iter_mut().find(|(other, _)| other == replica);
        slot.map(|(_, heard)| heard).filter(|heard| matches!(heard, Reply::Waiting))
    }

    fn next(&mut self) -> Vec<ReadStep<R, V>> {
        let finished = !self.heard.iter().any(|(_, heard)| matches!(heard, Reply::Waiting));
        let counts = |heard: &Reply<V>| matches!(heard, Reply::Answer { counts: true, .. });
        let quorum =
            self.copies.are_enough(|replica| self.heard.iter().any(|(other, heard)| other == replica && counts(heard)));
        let mut steps = Vec::new();
        if !self.reported && (quorum || finished) {
            self.reported = true;
            let answers = self.heard.iter().filter(|(_, heard)| matches!(heard, Reply::Answer { .. })).count();
            steps.push(ReadStep::Tell(Found { value: self.joined.clone(), answers, quorum }));
        }
        if finished {
            steps.extend(self.repairs());
        }
        steps
    }

    /// Returns a repair for each replica that should have the key and answered with another value or none.
    fn repairs(&self) -> Vec<ReadStep<R, V>> {
        let Some(joined) = &self.joined else { return Vec::new() };
        let holders = self.copies.all();
        let differs = self.heard.iter().filter(|(replica, heard)| match heard {
            Reply::Answer { copy, .. } => holders.contains(replica) && copy.as_ref() != Some(joined),
            Reply::Waiting | Reply::Nothing => false,
        });
        differs.map(|(replica, _)| ReadStep::Repair(replica.clone(), joined.clone())).collect()
    }
}
