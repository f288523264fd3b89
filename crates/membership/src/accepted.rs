//! Decides which replicas may be listed: those of `env.cfg` at their addresses, and others if the process accepts them.

use crate::node::Address;
use config::{Member, ReplicaName, Tier};

/// The replicas of a tier that this process accepts.
#[derive(Clone, Debug)]
pub(crate) struct AcceptedReplicas {
    pub(crate) tier: Tier,
    /// The members in `env.cfg`, by letter.
    pub(crate) members: Vec<Member>,
    /// Whether replicas outside `env.cfg` are accepted.
    pub(crate) accepts_others: bool,
}

impl AcceptedReplicas {
    /// Whether a replica with this name may be listed.
    pub(crate) fn accepts(&self, name: &ReplicaName) -> bool {
        self.member(name).is_some() || (self.accepts_others && name.tier() == self.tier)
    }

    pub(crate) fn check(&self, name: &ReplicaName, at: Address) -> Result<Member, String> {
        match self.member(name) {
            Some(member) if at == Address::from_member(member) => Ok(member.clone()),
            Some(member) => Err(format!("it is at {at}, but env.cfg says {}", Address::from_member(member))),
            None if self.accepts(name) => Ok(at.member(name)),
            None => Err(format!("{name} is not in env.cfg")),
        }
    }

    fn member(&self, name: &ReplicaName) -> Option<&Member> {
        self.members.iter().find(|member| member.name == *name)
    }
}
