//! Reads all journals of the peers before a new replica starts for the first time.
//!
//! The replica would do the same while it starts. Done in advance, it is ready at once when the other replicas restart with the
//! new env.cfg. Meanwhile it serves no requests and asks for no units, so it can be stopped and run again.

use crate::{CatchUpError, Links, OpenError, Replica, Setup, Stored};
use config::Member;
use journal::Heads;
use peers::{Caller, Fleet};
use serve::Readiness;
use std::time::Duration;

/// Time between two progress messages.
const REPORT_INTERVAL: Duration = Duration::from_secs(2);

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Joined {
    /// The number of entries held now.
    pub(crate) entries: u64,
    /// The peers whose entries were all read.
    pub(crate) read: Vec<String>,
}

/// Why the peers could not be read. Entries that were read stay.
#[derive(Debug, thiserror::Error)]
pub(crate) enum JoinError {
    /// The data can't be opened.
    #[error(transparent)]
    Open(#[from] OpenError),
    /// The data belongs to a retired actor. The next start uses a new actor, which can read.
    #[error("the data belongs to a retired replica; run the command again")]
    Retired,
    /// No peer could be read.
    #[error("can't read from any peer: {0}")]
    NoAnswer(String),
}

impl From<JoinError> for serve::command_line::Fatal {
    fn from(error: JoinError) -> Self {
        match error {
            JoinError::Open(error) => error.into(),
            error @ (JoinError::Retired | JoinError::NoAnswer(_)) => Self::Failed(error.to_string()),
        }
    }
}

/// Reads all entries of the peers. Calls `progress` from time to time with the number of entries held.
pub(crate) async fn join<M: Stored>(
    setup: Setup,
    machine: M,
    caller: Caller,
    progress: impl Fn(u64),
) -> Result<Joined, JoinError> {
    let (peers, pushes) = (setup.peers.clone(), setup.data.pushes);
    let readiness = Readiness::new(&setup.member.name);
    let (replica, writer) = Replica::start(setup, machine, caller.clone(), readiness)?;
    let links = Links::start(replica.clone(), caller.clone(), Fleet::watch(caller, peers.clone()), pushes);
    let held = || entries(&replica.published().held.heads);
    let reading = read_all(&links, &peers);
    tokio::pin!(reading);
    let read = loop {
        tokio::select! {
            read = &mut reading => break read,
            () = tokio::time::sleep(REPORT_INTERVAL) => progress(held()),
        }
    };
    let joined = Joined { entries: held(), read: read.iter().flatten().cloned().collect() };
    let published = replica.published();
    let retired = published.me.is_some_and(|me| published.held.has_ended(me));
    replica.stop().await;
    writer.finished().await;
    if retired {
        return Err(JoinError::Retired);
    }
    if joined.read.is_empty() {
        let errors: Vec<String> =
            read.into_iter().filter_map(|read| read.err().map(|error| error.to_string())).collect();
        return Err(JoinError::NoAnswer(errors.join("; ")));
    }
    Ok(joined)
}

async fn read_all<M: Stored>(links: &Links<M>, peers: &[Member]) -> Vec<Result<String, CatchUpError>> {
    let mut read = Vec::with_capacity(peers.len());
    for peer in peers {
        read.push(links.catch_up_with(peer).await.map(|()| peer.name.to_string()));
    }
    read
}

fn entries(heads: &Heads) -> u64 {
    heads.values().map(|head| head.seq).sum()
}
