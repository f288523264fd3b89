//! Watches the other frontends, so that one of them does what has to be done once.
//!
//! There is no election. In a network split each side has a first frontend, and for a moment while one starts or stops there may be
//! two or none.

use crate::Config;
use config::{Member, Roster, Tier};
use peers::{Caller, Fleet, Seen, State};
use std::sync::Arc;
use tokio::sync::watch;

/// The other frontends that `env.cfg` names now. Clones share the state.
#[derive(Clone, Debug)]
pub struct Frontends {
    config: Config,
    caller: Caller,
    others: Arc<watch::Sender<Fleet>>,
}

impl Frontends {
    /// Starts to probe those of `frontends` that are not this one.
    pub(crate) fn watch(config: Config, caller: Caller, frontends: &[Member]) -> Self {
        let others = Fleet::watch(caller.clone(), others(&config, frontends));
        Self { config, caller, others: Arc::new(watch::Sender::new(others)) }
    }

    /// Whether this is the first frontend that is up, by name. It is false until the others have been probed.
    pub fn is_first(&self) -> bool {
        self.view().iter().all(|other| match other.state {
            State::Unknown => false,
            State::Ready => other.member.name > *self.config.name(),
            State::NotReady(_) | State::Down(_) => true,
        })
    }

    /// Returns the other frontends that are ready.
    pub fn others_up(&self) -> Vec<Member> {
        self.view().into_iter().filter(|other| other.state == State::Ready).map(|other| other.member).collect()
    }

    /// Returns the client for calls to them.
    pub fn caller(&self) -> &Caller {
        &self.caller
    }

    /// Returns the state of all other frontends.
    pub fn view(&self) -> Vec<Seen> {
        self.others.borrow().view()
    }

    /// Follows the frontends that join or leave `env.cfg`, as long as this one runs.
    pub(crate) async fn follow_roster(self) {
        let mut changes = self.config.changes();
        while changes.changed().await.is_ok() {
            let roster = self.config.roster();
            let members = others(&self.config, roster.as_deref().map_or_default(Roster::members));
            if self.others.borrow().members() != members {
                self.others.send_replace(Fleet::watch(self.caller.clone(), members));
            }
        }
    }
}

fn others(config: &Config, members: &[Member]) -> Vec<Member> {
    members.iter().filter(|member| member.tier == Tier::Frontend && member.name != *config.name()).cloned().collect()
}
