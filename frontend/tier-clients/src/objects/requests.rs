//! Executes the steps of one quorum read or write: requests to the holders of a key, then repairs and hints.

use super::replicas::{Fanout, KeyReplicas, ReplicaError, Replicas};
use super::{Copy, ObjectsError};
use config::ReplicaName;
use futures::stream::{FuturesUnordered, StreamExt as _};
use peers::{Attempts, CallError};
use quorum::{Found, Read, ReadStep, Write, WriteStep, Written};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;
use tokio::sync::oneshot;
use wire::call::Effect;
use wire::cart::{Key, Merge};

/// Maximum attempts of a read or write, each under newer layouts. One change of layout takes three steps.
const MAX_ATTEMPTS: usize = 4;

/// Time between two checks whether a replica that has not answered is down.
const CHECK_INTERVAL: Duration = Duration::from_millis(50);
/// Time without an answer after which the replicas that seem to be down are asked too.
const HEDGE_DELAY: Duration = Duration::from_millis(100);

/// Maximum time that a write which is not urgent waits for another call to its replica. A slow holder delays a quorum by as much.
const WRITE_DELAY: Duration = Duration::from_millis(20);

/// The request used outdated layouts. The newer ones are known now.
struct Behind;

/// Limits how long one read or write waits for silent replicas. Edits of a key run in turns, and each reads and writes, so
/// full timeouts would add up.
struct Patience<'a> {
    replicas: &'a Replicas,
    has_answer: AtomicBool,
}

impl<'a> Patience<'a> {
    fn new(replicas: &'a Replicas) -> Self {
        Self { replicas, has_answer: AtomicBool::new(false) }
    }

    /// Waits for a call. Once another replica has answered, it gives up if this one can be done without at two checks in a row.
    async fn wait_for<T>(
        &self,
        replica: &ReplicaName,
        call: impl Future<Output = Result<T, ReplicaError>>,
    ) -> Result<T, ReplicaError> {
        let silence = async {
            let mut checks = 0;
            while checks < 2 {
                tokio::time::sleep(CHECK_INTERVAL).await;
                let is_dispensable = self.has_answer.load(Ordering::Relaxed)
                    && (self.replicas.can_do_without(replica) || self.replicas.is_overdue(replica));
                checks = if is_dispensable { checks + 1 } else { 0 };
            }
        };
        tokio::select! {
            biased;
            result = call => result.inspect(|_| self.has_answer.store(true, Ordering::Relaxed)),
            () = silence => Err(ReplicaError::Silent),
        }
    }
}

/// Returns the next result; `None` if no call is pending. If the caller `has_spared` replicas left to ask, also `None` when the
/// result is late. Replicas that share their data are spared to save work, so they are asked only after a failure.
async fn next_result<F: Future>(
    calls: &mut FuturesUnordered<F>,
    place: &KeyReplicas,
    has_spared: bool,
) -> Option<F::Output> {
    if has_spared && !place.is_shared {
        return tokio::time::timeout(HEDGE_DELAY, calls.next()).await.ok().flatten();
    }
    calls.next().await
}

/// Logs why a replica did not answer. A replica that knows newer layouts works; it is asked again under those.
fn log_failure(replicas: &Replicas, replica: &ReplicaName, error: &ReplicaError, call: &'static str) {
    let message = "a cart replica did not respond";
    match error {
        ReplicaError::Behind => tracing::debug!(peer = %replica, %error, call, "{message}"),
        ReplicaError::Silent | ReplicaError::Call(_) if replicas.is_starting() => {
            tracing::info!(peer = %replica, %error, call, "{message}");
        }
        ReplicaError::Silent | ReplicaError::Call(_) => tracing::warn!(peer = %replica, %error, call, "{message}"),
    }
}

/// Reads a key, sends the result to `tell`, and repairs copies that differ.
pub(super) async fn read_and_repair(
    replicas: Arc<Replicas>,
    key: Key,
    fanout: Fanout,
    sender: oneshot::Sender<Found<Copy>>,
) {
    let mut sender = Some(sender);
    for _ in 0..MAX_ATTEMPTS {
        if read_once(&replicas, &key, fanout, &mut sender).await.is_ok() {
            return;
        }
    }
}

async fn read_once(
    replicas: &Replicas,
    key: &Key,
    fanout: Fanout,
    sender: &mut Option<oneshot::Sender<Found<Copy>>>,
) -> Result<(), Behind> {
    let place = &replicas.place(key, fanout);
    let (mut read, mut steps) = Read::begin(place.copies.clone(), place.after.clone());
    let patience = &Patience::new(replicas);
    let ask = |replica: ReplicaName| async move {
        (patience.wait_for(&replica, replicas.read(&replica, key, place)).await, replica)
    };
    let (mut pending, mut held) = (FuturesUnordered::new(), Vec::new());
    let mut spared = [&place.spared[..], &place.surplus].concat();
    loop {
        for step in steps {
            match step {
                ReadStep::Ask(replica) if spared.contains(&replica) => held.push(replica),
                ReadStep::Ask(replica) => pending.push(ask(replica)),
                ReadStep::Tell(found) => {
                    // Fails if the reader has gone away.
                    let _ = sender.take().map(|sender| sender.send(found));
                }
                // The replica is down. The background comparison repairs it when it is back.
                ReadStep::Repair(replica, _) if spared.contains(&replica) => (),
                ReadStep::Repair(replica, Copy(object)) => {
                    let repair = Merge::new(key.clone(), object);
                    match replicas.merge(&replica, repair, place, Duration::ZERO).await {
                        Ok(()) => replicas.count_repair(&replica),
                        Err(error) => {
                            tracing::debug!(peer = %replica, %error, "a copy could not be repaired; the background comparison will repair it");
                        }
                    }
                }
            }
        }
        steps = match next_result(&mut pending, place, sender.is_some() && !held.is_empty()).await {
            Some((Ok((copy, true)), replica)) => read.answered(&replica, copy.map(Copy)),
            Some((Ok((copy, false)), replica)) => read.answered_in_part(&replica, copy.map(Copy)),
            // After the reader has the result, newer layouts no longer matter.
            Some((Err(ReplicaError::Behind), _)) if sender.is_some() => return Err(Behind),
            Some((Err(error), replica)) => {
                log_failure(replicas, &replica, &error, "read");
                // The replicas in `spared` may be up again, and now each answer counts.
                spared.clear();
                pending.extend(held.drain(..).map(ask));
                read.failed(&replica)
            }
            // The other answers are late, or were not enough for a quorum.
            None if sender.is_some() && !held.is_empty() => {
                spared.clear();
                pending.extend(held.drain(..).map(ask));
                Vec::new()
            }
            None => match held.pop() {
                Some(replica) => read.failed(&replica),
                None => return Ok(()),
            },
        };
    }
}

/// Writes a state, sends the result to `tell`, and leaves hints for replicas that failed.
pub(super) async fn write_and_hint(
    replicas: Arc<Replicas>,
    merge: Merge,
    fanout: Fanout,
    sender: oneshot::Sender<Result<Written, ObjectsError>>,
) {
    let mut sender = Some(sender);
    let mut attempts = Attempts::new(Effect::Change);
    for _ in 0..MAX_ATTEMPTS {
        // Storing the same state repeatedly has no further effect.
        if write_once(&replicas, &merge, fanout, &mut attempts, &mut sender).await.is_ok() {
            return;
        }
    }
}

async fn write_once(
    replicas: &Replicas,
    merge: &Merge,
    fanout: Fanout,
    attempts: &mut Attempts<ObjectsError>,
    sender: &mut Option<oneshot::Sender<Result<Written, ObjectsError>>>,
) -> Result<(), Behind> {
    let place = &replicas.place(&merge.key, fanout);
    let (mut write, mut steps) = Write::begin(place.copies.clone(), place.after.clone());
    let patience = &Patience::new(replicas);
    let send = |(to, keeps_for): (ReplicaName, Option<ReplicaName>)| {
        let owed = keeps_for.iter().map(ToString::to_string).collect();
        let merge = Merge { owed, ..merge.clone() };
        let can_wait = matches!(fanout, Fanout::Later) || place.surplus.contains(&to);
        let delay = if can_wait { WRITE_DELAY } else { Duration::ZERO };
        async move { (patience.wait_for(&to, replicas.merge(&to, merge, place, delay)).await, to) }
    };
    let mut refusal = ObjectsError::Unreachable;
    let (mut under_way, mut held, mut hints) = (FuturesUnordered::new(), Vec::new(), Vec::new());
    loop {
        for step in steps {
            match step {
                WriteStep::Send { to, keeps_for } if place.spared.contains(&to) => held.push((to, keeps_for)),
                WriteStep::Send { to, keeps_for } => under_way.push(send((to, keeps_for))),
                WriteStep::Hint { at, missing } => hints.push((at, missing)),
                WriteStep::Tell(written) => {
                    let written = written.map_err(|error| {
                        attempts.record(if error.definite { refusal } else { ObjectsError::Uncertain })
                    });
                    let _ = sender.take().map(|sender| sender.send(written));
                }
            }
        }
        steps = match next_result(&mut under_way, place, sender.is_some() && !held.is_empty()).await {
            Some((Ok(()), replica)) => write.stored(&replica),
            Some((Err(ReplicaError::Behind), _)) if sender.is_some() => {
                // The other replicas may store the state under the old layout, whatever becomes of the next attempt.
                attempts.record(ObjectsError::Uncertain);
                return Err(Behind);
            }
            Some((Err(error), replica)) => {
                log_failure(replicas, &replica, &error, "write");
                if matches!(&error, ReplicaError::Call(CallError::Refused { problem, .. }) if problem.status == 507) {
                    refusal = ObjectsError::Full;
                }
                under_way.extend(held.drain(..).map(send));
                write.failed(&replica, error.definite())
            }
            None if sender.is_some() && !held.is_empty() => {
                under_way.extend(held.drain(..).map(send));
                Vec::new()
            }
            None if place.is_shared && sender.is_none() => return Ok(()),
            None => match held.pop() {
                // It got no request, so the write has certainly not happened there.
                Some((replica, _)) => write.failed(&replica, true),
                None => break,
            },
        };
    }
    for (at, missing) in hints {
        let hint = Merge { owed: vec![missing.to_string()], ..merge.clone() };
        if let Err(error) = replicas.merge(&at, hint, place, Duration::ZERO).await {
            tracing::debug!(%at, %error, "a hint could not be stored; the background comparison will make up for it");
        }
    }
    Ok(())
}
