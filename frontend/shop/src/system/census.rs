//! Lists the replicas of the shop: those that this frontend has known since it started, and those that env.cfg names now.
//!
//! A process reads env.cfg only once. So a replica that was added to the file since is about to join the shop, and one that was
//! removed is about to leave. The desk reads the file again and checks the new replicas. `plan/` tells the operator what to do.

use config::{Member, Roster, Tier};
use futures::future::join_all;
use peers::{Caller, Fleet, Seen};
use std::path::PathBuf;

/// Finds the replicas of the shop.
#[derive(Clone, Debug)]
pub struct Census {
    caller: Caller,
    env_cfg: Option<PathBuf>,
}

#[derive(Clone, Debug)]
pub struct ReplicaStatus {
    pub seen: Seen,
    /// Whether this frontend sends requests to it. It does not know replicas that were added to env.cfg after it started.
    pub in_fleet: bool,
    /// Whether env.cfg names it now.
    pub written: bool,
}

impl ReplicaStatus {
    pub fn name(&self) -> &str {
        self.seen.member.name.as_str()
    }
}

impl Census {
    /// Creates the census of the shop that `env_cfg` describes.
    pub(crate) fn new(caller: Caller, env_cfg: Option<PathBuf>) -> Self {
        Self { caller, env_cfg }
    }

    /// Returns all members that env.cfg names now.
    ///
    /// # Errors
    /// A message with every mistake in the file, or that its path is unknown.
    pub async fn written(&self) -> Result<Vec<Member>, String> {
        let path = self.env_cfg.clone().ok_or("this frontend does not know its path")?;
        let read = tokio::task::spawn_blocking(move || Roster::load(&path)).await.map_err(|error| error.to_string())?;
        read.map(|roster| roster.members().to_vec()).map_err(|mistakes| mistakes.to_string())
    }

    /// Returns all replicas of a tier by name: those of `fleet`, and those that are new in env.cfg.
    pub async fn statuses(&self, tier: Tier, fleet: &Fleet) -> Vec<ReplicaStatus> {
        let written = self.written().await.ok();
        // If env.cfg can't be read, treat no replica as removed.
        let is_named = |of: &Member| written.as_ref().is_none_or(|all| all.iter().any(|one| one.name == of.name));
        let in_fleet = fleet.view().into_iter().map(|seen| ReplicaStatus {
            written: is_named(&seen.member),
            in_fleet: true,
            seen,
        });
        let mut statuses: Vec<ReplicaStatus> = in_fleet.collect();
        let is_new = |one: &&Member| one.tier == tier && fleet.members().iter().all(|member| member.name != one.name);
        let new = written.iter().flatten().filter(is_new).map(|one| Fleet::look_at(&self.caller, one));
        statuses.extend(join_all(new).await.into_iter().map(|seen| ReplicaStatus {
            seen,
            in_fleet: false,
            written: true,
        }));
        statuses.sort_by(|one, other| one.seen.member.name.cmp(&other.seen.member.name));
        statuses
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use config::Secrets;
    use peers::State;
    use std::assert_matches;
    use std::fs;

    const CFG: &str = "frontend_ip=127.0.0.1\nfrontend_port=1\ncatalogA_ip=127.0.0.1\ncatalogA_port=2\n\
                       orderA_ip=127.0.0.1\norderA_port=3\n";

    #[tokio::test]
    async fn replicas_that_are_new_in_the_file_are_checked_and_removed_ones_are_marked() {
        let directory = tempfile::tempdir().expect("a directory");
        let secrets = Secrets::open(directory.path()).expect("a cluster");
        let caller = Caller::new(&secrets, &"frontend".parse().expect("a name"));
        let path = directory.path().join("env.cfg");
        let census = Census::new(caller.clone(), Some(path.clone()));
        assert!(census.written().await.is_err(), "there is no file");
        fs::write(&path, CFG).expect("written");
        let members: Vec<Member> = census.written().await.expect("no mistakes").into_iter().take(1).collect();
        let fleet = Fleet::watch(caller, members);
        // No process listens at these ports.
        fs::write(&path, format!("{CFG}catalogB_ip=127.0.0.1\ncatalogB_port=4\n")).expect("written");
        let statuses = census.statuses(Tier::Catalog, &fleet).await;
        let seen: Vec<_> = statuses.iter().map(|status| (status.name(), status.in_fleet, status.written)).collect();
        assert_eq!(seen, [("catalogA", true, true), ("catalogB", false, true)]);
        assert_matches!(statuses[1].seen.state, State::Down(_), "{statuses:?}");
        fs::write(&path, CFG.replace("catalogA", "catalogC")).expect("written");
        let statuses = census.statuses(Tier::Catalog, &fleet).await;
        let seen: Vec<_> = statuses.iter().map(|status| (status.name(), status.in_fleet, status.written)).collect();
        assert_eq!(seen, [("catalogA", true, false), ("catalogC", false, true)]);
        // An unreadable file removes no replica, and its mistakes are reported.
        fs::write(&path, CFG.replace("orderA_port", "orderA_prot")).expect("written");
        assert!(census.written().await.expect_err("mistakes").contains("orderA_prot"));
        assert!(census.statuses(Tier::Catalog, &fleet).await.iter().all(|status| status.written));
    }
}
