//! The settings of a process: the tier to watch, its own name, and the file for the last list.

use crate::accepted::AcceptedReplicas;
use crate::boot::BootId;
use crate::node::NodeName;
use crate::pace::Timing;
use crate::remembered;
use crate::view::View;
use config::{ClusterId, Member, MembershipSetting, ReplicaName, Roster, Tier};
use std::path::PathBuf;
use thiserror::Error;

/// The settings of [`crate::Membership`].
#[derive(Clone, Debug)]
pub struct Settings {
    pub(crate) source: MembershipSetting,
    pub(crate) cluster: ClusterId,
    pub(crate) accepted: AcceptedReplicas,
    pub(crate) own: Option<(Member, NodeName)>,
    pub(crate) file: Option<PathBuf>,
    pub(crate) pace: Timing,
    pub(crate) now_ms: fn() -> u64,
}

impl Settings {
    /// Watches the members of `tier` with the source in `roster`, without registering.
    ///
    /// `now_ms` returns the Unix time in milliseconds. It is only stored and displayed, never compared.
    pub fn new(roster: &Roster, tier: Tier, cluster: ClusterId, now_ms: fn() -> u64) -> Self {
        let accepted =
            AcceptedReplicas { tier, members: roster.in_tier(tier).cloned().collect(), accepts_others: false };
        let source = roster.membership().clone();
        Self { source, cluster, accepted, own: None, file: None, pace: Timing::default(), now_ms }
    }

    /// Also lists replicas outside `env.cfg`. Anyone who can write to ZooKeeper can list one, so calls to it have to be
    /// encrypted: only replicas of the cluster have a certificate.
    #[must_use]
    pub fn accepting_others(mut self) -> Self {
        self.accepted.accepts_others = true;
        self
    }

    /// Also registers the replica `name`, with the id of this start.
    ///
    /// # Errors
    /// [`NotInEnvCfg`] if the tier has no such member in `env.cfg`.
    pub fn registering(mut self, name: &ReplicaName, boot: BootId) -> Result<Self, NotInEnvCfg> {
        let member = self.accepted.members.iter().find(|member| member.name == *name).cloned();
        let member = member.ok_or_else(|| NotInEnvCfg { name: name.clone(), tier: self.accepted.tier })?;
        self.own = Some((member, NodeName { replica: name.clone(), boot }));
        Ok(self)
    }

    /// Saves the last list in this file, for a start without ZooKeeper. Its directory must exist.
    #[must_use]
    pub fn remembering(mut self, file: PathBuf) -> Self {
        self.file = Some(file);
        self
    }

    /// Sets other timeouts and intervals than the defaults.
    #[must_use]
    pub fn at(mut self, pace: Timing) -> Self {
        self.pace = pace;
        self
    }

    /// Loads the saved list, without members that have changed in `env.cfg`.
    pub(crate) fn remembered(&self) -> Option<View> {
        let file = self.file.as_ref()?;
        remembered::load(file, self.cluster, &self.accepted).unwrap_or_else(|error| {
            tracing::warn!(file = %file.display(), why = error, "ignoring the saved list of members");
            None
        })
    }
}

/// The replica to register is not in `env.cfg`.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("{name} is not one of the {tier} replicas in env.cfg")]
pub struct NotInEnvCfg {
    name: ReplicaName,
    tier: Tier,
}
