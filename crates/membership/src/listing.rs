//! Validates a list that was read from ZooKeeper.
//!
//! Any program can write to ZooKeeper. A node is valid if it is ephemeral, and [`AcceptedReplicas`] accepts its name and address.
//! Other nodes are ignored and logged once. Of several nodes of a replica, the newest is used: the others belong to
//! earlier starts whose sessions have not expired yet.

use crate::accepted::AcceptedReplicas;
use crate::node::{Address, MAX_DATA, NodeName};
use crate::view::ListedMember;
use config::Member;
use config::excerpt;
use std::collections::{BTreeMap, BTreeSet};

/// Maximum number of nodes in a directory. With more, the list is not read.
pub(crate) const MAX_NODES: usize = 1024;
/// Maximum number of nodes with valid names: several for each letter.
pub(crate) const MAX_MEMBERS: usize = 256;

/// Messages about invalid nodes.
pub(crate) type Complaints = BTreeSet<String>;

/// A node that was read.
#[derive(Clone, Debug)]
pub(crate) struct Node {
    pub(crate) name: NodeName,
    /// The id of the transaction that created it. Newer nodes have higher ones.
    pub(crate) made: i64,
    /// Whether it is deleted with its session.
    pub(crate) ephemeral: bool,
    /// Its data; `None` if it is too long.
    pub(crate) data: Option<Vec<u8>>,
}

/// Returns the names that can belong to members, sorted. Adds a complaint for each other one.
pub(crate) fn worth_reading(
    names: &[String],
    accepted: &AcceptedReplicas,
    complaints: &mut Complaints,
) -> Vec<NodeName> {
    let mut found = Vec::new();
    for text in names {
        match NodeName::parse(text) {
            Some(name) if accepted.accepts(&name.replica) => found.push(name),
            Some(name) => {
                complaints.insert(format!("{name}: {} is not in env.cfg", name.replica));
            }
            None => {
                complaints.insert(format!("{:?}: not the name of a member", excerpt(text)));
            }
        }
    }
    found.sort_unstable();
    found
}

/// Returns the replicas with a valid node, by name.
pub(crate) fn present(nodes: Vec<Node>, accepted: &AcceptedReplicas, complaints: &mut Complaints) -> Vec<ListedMember> {
    let mut newest: BTreeMap<_, (i64, ListedMember)> = BTreeMap::new();
    for node in nodes {
        let member = match check(&node, accepted) {
            Ok(member) => member,
            Err(error) => {
                complaints.insert(format!("{}: {error}", node.name));
                continue;
            }
        };
        let listed = ListedMember { member, boot: Some(node.name.boot) };
        let place = newest.entry(node.name.replica).or_insert_with(|| (node.made, listed.clone()));
        if node.made > place.0 {
            *place = (node.made, listed);
        }
    }
    newest.into_values().map(|(_, listed)| listed).collect()
}

fn check(node: &Node, accepted: &AcceptedReplicas) -> Result<Member, String> {
    if !node.ephemeral {
        return Err("it is not ephemeral".to_owned());
    }
    let Some(data) = &node.data else { return Err(format!("it holds more than {MAX_DATA} bytes")) };
    let address = Address::parse(data).ok_or_else(|| "it holds no address".to_owned())?;
    accepted.check(&node.name.replica, address)
}

/// The complaints that were already logged.
#[derive(Debug, Default)]
pub(crate) struct LoggedComplaints(Complaints);

impl LoggedComplaints {
    /// Returns the complaints that are new since the last list. A complaint that disappears is returned again when it comes
    /// back.
    pub(crate) fn news(&mut self, complaints: Complaints) -> Vec<String> {
        let news = complaints.difference(&self.0).cloned().collect();
        self.0 = complaints;
        news
    }
}

#[cfg(test)]
mod tests {
    use super::{Complaints, LoggedComplaints, Node, present, worth_reading};
    use crate::boot::BootId;
    use crate::node::tests::{accepting, member, members};
    use crate::node::{Address, NodeName};

    fn node(name: &str, boot: u64, made: i64) -> Node {
        let member = member(name);
        let data = Address::from_member(&member).to_json();
        let name = NodeName { replica: member.name, boot: BootId::from_bits(boot) };
        Node { name, made, ephemeral: true, data: Some(data) }
    }

    /// Returns the members with a valid node, as `name boot`, and the complaints.
    fn validate(nodes: Vec<Node>) -> (Vec<String>, Vec<String>) {
        let mut complaints = Complaints::new();
        let there = present(nodes, &accepting(members(), false), &mut complaints);
        let boot = |boot: Option<BootId>| boot.expect("a list names the start").to_string();
        let there = there.into_iter().map(|one| format!("{} {}", one.member.name, &boot(one.boot)[14..]));
        (there.collect(), complaints.into_iter().collect())
    }

    #[test]
    fn of_several_nodes_of_a_replica_the_newest_is_used_in_any_order() {
        let nodes = [node("orderB", 7, 12), node("orderA", 9, 10), node("orderA", 1, 30), node("orderA", 5, 20)];
        for turn in 0..nodes.len() {
            let mut nodes = nodes.to_vec();
            nodes.rotate_left(turn);
            assert_eq!(validate(nodes), (vec!["orderA 01".to_owned(), "orderB 07".to_owned()], vec![]));
        }
    }

    #[test]
    fn an_invalid_node_does_not_hide_an_older_valid_one() {
        let wrong = Node { data: Some(b"{}".to_vec()), ..node("orderA", 2, 99) };
        let (there, complaints) = validate(vec![node("orderA", 1, 1), wrong]);
        assert_eq!(there, ["orderA 01"]);
        assert_eq!(complaints, ["orderA-0000000000000002: it holds no address"]);
    }

    #[test]
    fn every_invalid_node_is_ignored_with_a_complaint() {
        let (there, complaints) = validate(vec![
            Node { ephemeral: false, ..node("orderA", 1, 1) },
            Node { data: None, ..node("orderA", 2, 2) },
            Node { data: Some(vec![0xff]), ..node("orderA", 3, 3) },
            Node { data: Some(Address::from_member(&member("orderB")).to_json()), ..node("orderA", 4, 4) },
        ]);
        assert_eq!(there, Vec::<String>::new());
        assert_eq!(
            complaints,
            [
                "orderA-0000000000000001: it is not ephemeral",
                "orderA-0000000000000002: it holds more than 512 bytes",
                "orderA-0000000000000003: it holds no address",
                "orderA-0000000000000004: it is at 127.0.0.1:8066, but env.cfg says 127.0.0.1:8065",
            ]
        );
    }

    #[test]
    fn replicas_outside_env_cfg_are_listed_if_they_are_accepted() {
        let listed = |accepts_others| {
            let nodes = vec![node("orderY", 1, 1), node("orderA", 1, 1)];
            let there = present(nodes, &accepting(members(), accepts_others), &mut Complaints::new());
            there.into_iter().map(|one| one.member.name.to_string()).collect::<Vec<_>>()
        };
        assert_eq!(listed(false), ["orderA"]);
        assert_eq!(listed(true), ["orderA", "orderY"]);
    }

    #[test]
    fn only_nodes_with_names_of_members_are_read() {
        let names = ["orderB-00000000000000ab", "catalogA-00000000000000ab", "orderZ-00000000000000ab", "\u{1b}[2J"];
        let mut complaints = Complaints::new();
        let found = worth_reading(&names.map(str::to_owned), &accepting(members(), false), &mut complaints);
        assert_eq!(found.iter().map(ToString::to_string).collect::<Vec<_>>(), ["orderB-00000000000000ab"]);
        assert_eq!(
            complaints.into_iter().collect::<Vec<_>>(),
            [
                "\"\\u{1b}[2J\": not the name of a member",
                "catalogA-00000000000000ab: catalogA is not in env.cfg",
                "orderZ-00000000000000ab: orderZ is not in env.cfg",
            ]
        );
    }

    #[test]
    fn a_complaint_is_returned_once_until_it_disappears() {
        let mut logged = LoggedComplaints::default();
        let say = |words: &[&str]| words.iter().map(|&word| word.to_owned()).collect::<Complaints>();
        assert_eq!(logged.news(say(&["a", "b"])), ["a", "b"]);
        assert_eq!(logged.news(say(&["a", "b", "c"])), ["c"]);
        assert_eq!(logged.news(say(&["c"])), Vec::<String>::new());
        assert_eq!(logged.news(say(&["a", "c"])), ["a"]);
    }
}
