//! The known members of a tier, and the source of this information.

use crate::boot::BootId;
use config::Member;
use serde::{Deserialize, Serialize};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Source {
    /// `env.cfg`, which names all members but does not know which are running.
    EnvCfg,
    /// ZooKeeper before this process started: the list was saved in a file.
    Remembered,
    /// ZooKeeper, since this process started.
    ZooKeeper,
}

/// A member that the source lists.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedMember {
    /// The replica. If `env.cfg` names it, this is its address there.
    pub member: Member,
    /// The start of the replica that is listed; `None` from `env.cfg`.
    pub boot: Option<BootId>,
}

/// The last list of the source. It is a hint and never a proof.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct View {
    /// The listed members, by letter. May be empty.
    pub members: Vec<ListedMember>,
    /// The other members in `env.cfg`, by letter. They may be running too.
    pub others: Vec<Member>,
    /// The time of the last change of the list, in Unix milliseconds.
    pub since_ms: u64,
    pub source: Source,
    /// Whether the source responds. If not, the list may be out of date.
    pub healthy: bool,
}

impl View {
    /// Adds the listed replicas to `members`, and corrects their addresses. Returns `None` if nothing changes. Replicas that are
    /// not listed any more stay: they may be restarting.
    pub fn extend(&self, members: &[Member]) -> Option<Vec<Member>> {
        let mut all = members.to_vec();
        for ListedMember { member, .. } in &self.members {
            match all.iter_mut().find(|existing| existing.name == member.name) {
                Some(existing) => *existing = member.clone(),
                None => all.push(member.clone()),
            }
        }
        all.sort_by(|one, other| one.name.cmp(&other.name));
        (all != members).then_some(all)
    }

    /// Returns all members in `env.cfg`, the listed ones first.
    pub fn in_order(&self) -> impl Iterator<Item = &Member> {
        self.members.iter().map(|present| &present.member).chain(&self.others)
    }

    /// A view with all members in `env.cfg`.
    pub(crate) fn of_env_cfg(members: &[Member], now_ms: u64, healthy: bool) -> Self {
        let members = members.iter().map(|member| ListedMember { member: member.clone(), boot: None }).collect();
        Self { members, others: Vec::new(), since_ms: now_ms, source: Source::EnvCfg, healthy }
    }

    /// A view with these listed members, out of `all`.
    pub(crate) fn of_list(members: Vec<ListedMember>, all: &[Member], since_ms: u64, source: Source) -> Self {
        let named = |other: &Member| members.iter().any(|present| present.member.name == other.name);
        let others = all.iter().filter(|member| !named(member)).cloned().collect();
        Self { members, others, since_ms, source, healthy: source == Source::ZooKeeper }
    }

    /// Replaces the list by a new one from ZooKeeper. Returns false if it is the same.
    pub(crate) fn take(&mut self, members: Vec<ListedMember>, all: &[Member], now_ms: u64) -> bool {
        if self.source == Source::ZooKeeper && self.members == members {
            return false;
        }
        *self = Self::of_list(members, all, now_ms, Source::ZooKeeper);
        true
    }
}

#[cfg(test)]
mod tests {
    use super::{ListedMember, Source, View};
    use crate::boot::BootId;
    use crate::node::tests::{member, members};

    fn present(name: &str, boot: u64) -> ListedMember {
        ListedMember { member: member(name), boot: Some(BootId::from_bits(boot)) }
    }

    fn order(view: &View) -> Vec<&str> {
        view.in_order().map(|member| member.name.as_str()).collect()
    }

    #[test]
    fn an_empty_list_keeps_all_members_of_env_cfg() {
        let all = members();
        let mut view = View::of_env_cfg(&all, 1, false);
        assert!(view.take(Vec::new(), &all, 2));
        assert!(view.members.is_empty() && view.healthy);
        assert_eq!(order(&view), ["orderA", "orderB", "orderC"]);
    }

    #[test]
    fn listed_members_come_first() {
        let all = members();
        let view = View::of_list(vec![present("orderB", 1)], &all, 1, Source::Remembered);
        assert_eq!(order(&view), ["orderB", "orderA", "orderC"]);
        assert!(!view.healthy, "what was remembered may be old");
    }

    #[test]
    fn listed_replicas_extend_those_that_are_known() {
        let configured = members();
        let mut view = View::of_list(vec![present("orderB", 1)], &configured, 1, Source::ZooKeeper);
        assert_eq!(view.extend(&configured), None);
        view.members.push(present("orderD", 1));
        let all = view.extend(&configured).expect("one is new");
        assert_eq!(
            all.iter().map(|member| member.name.as_str()).collect::<Vec<_>>(),
            ["orderA", "orderB", "orderC", "orderD"]
        );
        view.members[1].member.port += 1;
        assert_eq!(view.extend(&all).expect("one has moved")[3].port, all[3].port + 1);
        view.members.clear();
        assert_eq!(view.extend(&all), None);
    }

    #[test]
    fn an_equal_list_keeps_its_time_but_a_restart_is_a_change() {
        let all = members();
        let mut view = View::of_env_cfg(&all, 1, false);
        assert!(view.take(vec![present("orderB", 1)], &all, 2));
        assert!(!view.take(vec![present("orderB", 1)], &all, 3));
        assert_eq!(view.since_ms, 2);
        assert!(view.take(vec![present("orderB", 2)], &all, 4));
        assert_eq!(view.since_ms, 4);
    }
}
