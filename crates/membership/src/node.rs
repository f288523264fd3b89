//! The format of members in ZooKeeper: directory, node name, and node data.
//!
//! Every program that can reach ZooKeeper can write there. So all input is untrusted: names and data have a maximum length and
//! only one valid format, and must agree with `env.cfg`.

use crate::boot::BootId;
use config::{ClusterId, Host, Member, ReplicaName, Tier};
use derive_more::Display;
use serde::{Deserialize, Serialize};

/// Maximum length of a node name, in bytes. Names of members are shorter.
pub(crate) const MAX_NAME_LENGTH: usize = 64;
/// Maximum size of the data of a node, in bytes. Members need about 40.
pub(crate) const MAX_DATA: usize = 512;

/// Returns the directory of a tier, such as `/bookend/<cluster id>/cart`, below `root`.
pub(crate) fn directory(root: &str, cluster: ClusterId, tier: Tier) -> String {
    format!("{root}/bookend/{cluster}/{tier}")
}

/// The name of a member's node: `cartA-0123456789abcdef`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Display)]
#[display("{replica}-{boot}")]
pub(crate) struct NodeName {
    pub(crate) replica: ReplicaName,
    pub(crate) boot: BootId,
}

impl NodeName {
    /// Parses a name; `None` if it is not valid for a member.
    pub(crate) fn parse(text: &str) -> Option<Self> {
        if text.len() > MAX_NAME_LENGTH {
            return None;
        }
        let (replica, boot) = text.rsplit_once('-')?;
        Some(Self { replica: replica.parse().ok()?, boot: boot.parse().ok()? })
    }
}

/// The data of a member's node, as JSON. Unknown fields are ignored.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, Display)]
#[display("{}", self.address.with_port(self.port))]
pub(crate) struct Address {
    address: Host,
    port: u16,
}

impl Address {
    pub(crate) fn new(address: Host, port: u16) -> Self {
        Self { address, port }
    }

    /// Returns the address of `member`.
    pub(crate) fn from_member(member: &Member) -> Self {
        Self { address: member.host.clone(), port: member.port }
    }

    /// Returns the replica with this name at this address.
    pub(crate) fn member(self, name: &ReplicaName) -> Member {
        let Self { address, port } = self;
        Member { tier: name.tier(), letter: name.letter(), name: name.clone(), host: address, port }
    }

    /// Parses the data of a node; `None` if it is invalid.
    pub(crate) fn parse(data: &[u8]) -> Option<Self> {
        let address: Option<Self> = if data.len() > MAX_DATA { None } else { serde_json::from_slice(data).ok() };
        let is_for_many = |host: &Host| matches!(host, Host::Ip(ip) if ip.is_unspecified() || ip.is_multicast());
        address.filter(|address| address.port != 0 && !is_for_many(&address.address))
    }

    /// Formats the data of a node.
    pub(crate) fn to_json(&self) -> Vec<u8> {
        serde_json::to_vec(self).expect("an address has a JSON form")
    }
}

#[cfg(test)]
pub(crate) mod tests {
    use super::{Address, MAX_DATA, MAX_NAME_LENGTH, NodeName, directory};
    use crate::accepted::AcceptedReplicas;
    use crate::boot::BootId;
    use config::{Member, ReplicaName, Tier};
    use std::net::Ipv4Addr;

    /// Returns a member whose port is 8000 plus the code of its letter.
    pub(crate) fn member(name: &str) -> Member {
        let name: ReplicaName = name.parse().expect("a name");
        let port = 8000 + u16::try_from(u32::from(name.letter())).expect("a letter");
        Member { tier: name.tier(), letter: name.letter(), name, host: Ipv4Addr::LOCALHOST.into(), port }
    }

    /// Returns three members.
    pub(crate) fn members() -> Vec<Member> {
        ["orderA", "orderB", "orderC"].map(member).into()
    }

    /// A process that accepts these members, and others if that is true.
    pub(crate) fn accepting(members: Vec<Member>, accepts_others: bool) -> AcceptedReplicas {
        AcceptedReplicas { tier: Tier::Order, members, accepts_others }
    }

    #[test]
    fn a_node_is_equal_after_formatting_and_parsing() {
        let name = NodeName { replica: member("orderB").name, boot: BootId::from_bits(0xab) };
        assert_eq!(name.to_string(), "orderB-00000000000000ab");
        assert_eq!(NodeName::parse(&name.to_string()), Some(name));
        let address = Address::from_member(&member("orderA"));
        assert_eq!(address.to_json(), br#"{"address":"127.0.0.1","port":8065}"#);
        assert_eq!(Address::parse(&address.to_json()), Some(address));
    }

    #[test]
    fn a_directory_belongs_to_one_cluster_and_tier() {
        let cluster = "0000000000000000000000000000000f".parse().expect("an id");
        assert_eq!(directory("/shops", cluster, Tier::Order), "/shops/bookend/0000000000000000000000000000000f/order");
    }

    #[test]
    fn a_name_that_no_member_has_is_invalid() {
        for text in [
            "",
            "-",
            "orderA",
            "orderA-",
            "orderA-1",
            "orderA-00000000000000AB",
            "order-00000000000000ab",
            "orderA-00000000000000ab0000000001",
            " orderA-00000000000000ab",
            "orderA--00000000000000ab",
            "nobody-00000000000000ab",
            "lock-0000000001",
            &"x".repeat(MAX_NAME_LENGTH + 1),
        ] {
            assert_eq!(NodeName::parse(text), None, "{text:?}");
        }
    }

    #[test]
    fn data_that_no_member_writes_is_invalid_but_additional_fields_are_ignored() {
        for data in [
            "",
            "null",
            "[]",
            "{}",
            r#"{"address":"127.0.0.1"}"#,
            r#"{"address":"127.0.0.1","port":-1}"#,
            r#"{"address":"127.0.0.1","port":65536}"#,
            r#"{"address":"127.0.0.1","port":0}"#,
            r#"{"address":"0.0.0.0","port":1}"#,
            r#"{"address":"example.org/path","port":1}"#,
            r#"{"address":"127.0.0.1","port":1,"port":2}"#,
            r#"{"address":"127.0.0.1","port":1}x"#,
        ] {
            assert_eq!(Address::parse(data.as_bytes()), None, "{data}");
        }
        assert_eq!(Address::parse(b"\xff\xfe"), None);
        let padded = format!(r#"{{"address":"127.0.0.1","port":8065{}}}"#, " ".repeat(MAX_DATA));
        assert_eq!(Address::parse(padded.as_bytes()), None);
        let later = br#"{"address":"127.0.0.1","port":8065,"zone":"b"}"#;
        assert_eq!(Address::parse(later), Some(Address::from_member(&member("orderA"))));
    }
}
