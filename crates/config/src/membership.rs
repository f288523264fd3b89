//! Parses the keys `membership` and `zookeeper` of `env.cfg`, which belong to no replica.
//!
//! `membership` is the source of the list of running replicas, and `zookeeper` its address: servers, and perhaps a directory
//! there, as in `zk1:2181,zk2:2181/shops`. The crate `membership` queries the source.

use std::collections::BTreeSet;
use std::fmt;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr};
use std::str::FromStr;

use crate::mistakes::{Mistake, excerpt};

/// The key for the source.
pub(crate) const MEMBERSHIP: &str = "membership";
/// The key for the addresses of ZooKeeper.
pub(crate) const ZOOKEEPER: &str = "zookeeper";
/// Maximum number of servers. An ensemble has three or five; more make it slower.
const MAX_SERVERS: usize = 16;

/// The source of the list of running replicas.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum MembershipSetting {
    /// `env.cfg` only: all its members, always.
    #[default]
    Static,
    /// A ZooKeeper ensemble.
    ZooKeeper(Ensemble),
}

/// The servers of a ZooKeeper ensemble, and the directory that the shop uses there.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ensemble {
    /// At least one, without duplicates.
    pub servers: Vec<ZooKeeperAddress>,
    /// Empty, or a path such as `/shops`.
    pub root: String,
}

impl fmt::Display for Ensemble {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let servers: Vec<String> = self.servers.iter().map(ToString::to_string).collect();
        write!(f, "{}{}", servers.join(","), self.root)
    }
}

impl FromStr for Ensemble {
    type Err = String;

    /// Reads the value of `zookeeper` in `env.cfg`.
    fn from_str(text: &str) -> Result<Self, String> {
        let joined = |mistakes: Vec<Mistake>| {
            let mistakes: Vec<String> = mistakes.iter().map(ToString::to_string).collect();
            mistakes.join("; ")
        };
        ensemble(text).map_err(joined)
    }
}

impl fmt::Display for MembershipSetting {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Static => f.write_str("static"),
            Self::ZooKeeper(ensemble) => write!(f, "zookeeper {ensemble}"),
        }
    }
}

/// The client address of a ZooKeeper server: `127.0.0.1:2181`, `[::1]:2181` or `zk1.internal:2181`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct ZooKeeperAddress {
    host: String,
    port: u16,
}

impl ZooKeeperAddress {
    /// Returns an IP address without brackets, or a DNS name in lower case.
    pub fn host(&self) -> &str {
        &self.host
    }

    /// Returns the TCP port, never 0.
    pub fn port(&self) -> u16 {
        self.port
    }

    fn parse(text: &str) -> Option<Self> {
        let (host, port) = text.rsplit_once(':')?;
        let port: u16 = if port.bytes().all(|byte| byte.is_ascii_digit()) { port.parse().ok()? } else { return None };
        let host = match host.strip_prefix('[').and_then(|rest| rest.strip_suffix(']')) {
            Some(inner) => address(IpAddr::V6(inner.parse::<Ipv6Addr>().ok()?))?,
            None => match host.parse::<Ipv4Addr>() {
                Ok(ip) => address(IpAddr::V4(ip))?,
                Err(_) => crate::host::name(host)?,
            },
        };
        (port != 0).then_some(Self { host, port })
    }
}

impl fmt::Display for ZooKeeperAddress {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { host, port } = self;
        if host.contains(':') { write!(f, "[{host}]:{port}") } else { write!(f, "{host}:{port}") }
    }
}

/// Formats an address; `None` if no single server can have it.
fn address(ip: IpAddr) -> Option<String> {
    let ip = ip.to_canonical();
    let one = !ip.is_multicast() && !ip.is_unspecified() && ip != IpAddr::V4(Ipv4Addr::BROADCAST);
    one.then(|| ip.to_string())
}

/// The values that were read so far.
#[derive(Default)]
pub(crate) struct Draft {
    source: Option<MembershipEntry<Source>>,
    ensemble: Option<MembershipEntry<Ensemble>>,
}

/// A key in the file. It has no value if that was invalid and is already reported.
struct MembershipEntry<T> {
    line: usize,
    value: Option<T>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Source {
    Static,
    ZooKeeper,
}

impl Draft {
    /// Reads the value of `membership` or `zookeeper`, and returns its mistakes. Returns `None` for other keys.
    pub(crate) fn take(&mut self, line: usize, key: &str, value: &str) -> Option<Vec<Mistake>> {
        match key {
            MEMBERSHIP => {
                Some(store(&mut self.source, line, key, value, |value| source(value).map_err(|one| vec![one])))
            }
            ZOOKEEPER => Some(store(&mut self.ensemble, line, key, value, ensemble)),
            _ => None,
        }
    }

    /// Returns the mistake in the combination of the two keys, with its line. `meant` has the correct keys for misspelt ones.
    pub(crate) fn check(&self, meant: &BTreeSet<String>) -> Option<(Option<usize>, Mistake)> {
        match (&self.source, &self.ensemble) {
            (Some(MembershipEntry { line, value: Some(Source::ZooKeeper) }), None) if !meant.contains(ZOOKEEPER) => {
                Some((Some(*line), Mistake::NoZooKeeper))
            }
            (Some(MembershipEntry { value: Some(Source::Static), .. }), Some(servers)) => {
                Some((Some(servers.line), Mistake::IdleZooKeeper))
            }
            (None, Some(servers)) if !meant.contains(MEMBERSHIP) => Some((Some(servers.line), Mistake::IdleZooKeeper)),
            _ => None,
        }
    }

    /// Returns the setting. The file must have no mistakes.
    pub(crate) fn into_setting(self) -> MembershipSetting {
        let ensemble = self.ensemble.and_then(|ensemble| ensemble.value);
        ensemble.map_or(MembershipSetting::Static, MembershipSetting::ZooKeeper)
    }
}

/// Stores the value of `key` if it is valid, and returns its mistakes.
fn store<T>(
    field: &mut Option<MembershipEntry<T>>,
    line: usize,
    key: &str,
    value: &str,
    read: impl FnOnce(&str) -> Result<T, Vec<Mistake>>,
) -> Vec<Mistake> {
    if let Some(first) = field {
        return vec![Mistake::Twice { key: key.to_owned(), first: first.line }];
    }
    let read = if value.is_empty() { Err(vec![Mistake::Empty { key: key.to_owned() }]) } else { read(value) };
    let (value, mistakes) = match read {
        Ok(value) => (Some(value), Vec::new()),
        Err(mistakes) => (None, mistakes),
    };
    *field = Some(MembershipEntry { line, value });
    mistakes
}

fn source(value: &str) -> Result<Source, Mistake> {
    match value {
        "static" => Ok(Source::Static),
        "zookeeper" => Ok(Source::ZooKeeper),
        _ => Err(Mistake::NotAMembership { value: excerpt(value) }),
    }
}

fn ensemble(value: &str) -> Result<Ensemble, Vec<Mistake>> {
    let (mut found, mut mistakes) = (Vec::new(), Vec::new());
    let (value, root) = value.split_at(value.find('/').unwrap_or(value.len()));
    let is_name = |name: &str| {
        !matches!(name, "" | "." | "..")
            && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"._-".contains(&byte))
    };
    if !root.is_empty() && !root[1..].split('/').all(is_name) {
        mistakes.push(Mistake::NotAZooKeeper { value: excerpt(root) });
    }
    for text in value.split(',').map(str::trim).take(MAX_SERVERS + 1) {
        match ZooKeeperAddress::parse(text) {
            None => mistakes.push(Mistake::NotAZooKeeper { value: excerpt(text) }),
            Some(server) if found.contains(&server) => mistakes.push(Mistake::ZooKeeperTwice { server }),
            Some(server) => found.push(server),
        }
    }
    if value.split(',').count() > MAX_SERVERS {
        mistakes = vec![Mistake::ManyZooKeepers { most: MAX_SERVERS }];
    }
    if mistakes.is_empty() { Ok(Ensemble { servers: found, root: root.to_owned() }) } else { Err(mistakes) }
}

#[cfg(test)]
mod tests {
    use super::ZooKeeperAddress;

    #[test]
    fn an_address_is_equal_after_parsing_and_formatting() {
        for text in ["127.0.0.1:2181", "[::1]:2181", "[fd00::17]:1", "zk1.internal:65535", "localhost:2181"] {
            let address = ZooKeeperAddress::parse(text).expect(text);
            assert_eq!(address.to_string(), text);
            assert_eq!(ZooKeeperAddress::parse(&address.to_string()), Some(address));
        }
        let mapped = ZooKeeperAddress::parse("[::ffff:10.0.0.1]:2181").expect("an address");
        assert_eq!((mapped.host(), mapped.port()), ("10.0.0.1", 2181));
        assert_eq!(ZooKeeperAddress::parse("ZK1:2181").expect("a name").to_string(), "zk1:2181");
    }

    #[test]
    fn an_address_that_no_client_can_connect_to_is_invalid() {
        let long = format!("{}:2181", "a".repeat(64));
        for text in [
            "",
            ":2181",
            "127.0.0.1",
            "127.0.0.1:",
            "127.0.0.1:0",
            "127.0.0.1:65536",
            "127.0.0.1:+1",
            "127.0.0:2181",
            "300.0.0.1:2181",
            "0.0.0.0:2181",
            "224.0.0.1:2181",
            "255.255.255.255:2181",
            "::1:2181",
            "[::]:2181",
            "[::1]",
            "[::1]2181",
            "[fe80::1%eth0]:2181",
            "[127.0.0.1]:2181",
            "-zk:2181",
            "zk-:2181",
            "z k:2181",
            "zk..internal:2181",
            "tcp://zk:2181",
            "zk:2181/chroot",
            long.as_str(),
        ] {
            assert_eq!(ZooKeeperAddress::parse(text), None, "{text:?}");
        }
    }
}
