//! Replicas for the tests of plans.

use config::{Member, ReplicaName};
use peers::{Seen, State};
use serde_json::{Value, json};
use shop::system::census::ReplicaStatus;
use std::collections::BTreeSet;
use std::net::Ipv4Addr;
use text::areas::DeskPlanTexts;
use wire::cart::{Layout, Layouts};

pub(crate) const TEXTS: DeskPlanTexts = text::ENGLISH.desk_plans();

pub(super) fn name(text: &str) -> ReplicaName {
    text.parse().expect("a name")
}

fn member(text: &str, port: u16) -> Member {
    let name = name(text);
    let (tier, letter) = (name.tier(), name.letter());
    Member { name, tier, letter, host: Ipv4Addr::LOCALHOST.into(), port }
}

/// Creates members of env.cfg, with ports from 8010.
pub(super) fn written(names: &[&str]) -> Vec<Member> {
    (8010..).zip(names).map(|(port, name)| member(name, port)).collect()
}

/// Creates a ready replica that reports `detail`.
pub(super) fn status(name: &str, detail: Value) -> ReplicaStatus {
    let seen = Seen {
        uptime_ms: None,
        member: member(name, 8011),
        state: State::Ready,
        may_be_slow: false,
        since_ms: 0,
        detail,
        disk: None,
        certificate: None,
        clock_jump: None,
        rtt_us: None,
    };
    ReplicaStatus { seen, in_fleet: true, written: true }
}

/// Creates a replica that does not answer.
pub(crate) fn silent(name: &str) -> ReplicaStatus {
    let mut status = status(name, json!({}));
    status.seen.state = State::Down("connection refused".into());
    status
}

/// Marks a replica as new in env.cfg.
pub(super) fn new(status: ReplicaStatus) -> ReplicaStatus {
    ReplicaStatus { in_fleet: false, ..status }
}

pub(super) fn layouts(names: &[&str]) -> Layouts {
    let members = names.iter().map(|name| ((*name).to_owned(), "127.0.0.1".to_owned()));
    Layouts::first(Layout::first(members), BTreeSet::new())
}
