//! Parses `env.cfg` to its members and settings, or to a list of all mistakes.
//!
//! Parsing continues after a mistake, and consequences of a reported mistake are not reported: a misspelt `catalogB_ip` does
//! not also cause an error about the missing ip of `catalogB`.

use std::collections::{BTreeMap, BTreeSet};
use std::net::{IpAddr, Ipv4Addr};
use std::path::Path;

use crate::Host;
use crate::line;
use crate::membership;
use crate::mistakes::{EnvCfgErrors, Mistake, excerpt};
use crate::name::{ReplicaName, Tier};
use crate::nearest;
use crate::roster::{Member, Roster};
use crate::settings;

/// Parses the text of an `env.cfg`. The members are in start order: catalogs, orders, carts, frontends, each by letter.
///
/// # Errors
/// [`EnvCfgErrors`] with all mistakes.
pub(crate) fn roster(bytes: &[u8], path: &Path) -> Result<Roster, EnvCfgErrors> {
    let mut draft = Draft::default();
    // Notepad may begin a file with a byte order mark.
    let text = bytes.strip_prefix(b"\xef\xbb\xbf").unwrap_or(bytes);
    for (index, line) in text.split(|&byte| byte == b'\n').enumerate() {
        if let Err(mistake) = draft.take_line(index + 1, line) {
            draft.mistakes.push((Some(index + 1), mistake));
        }
    }
    draft.check_pairs();
    draft.check_ports();
    draft.check_tiers();
    draft.check_machines();
    draft.mistakes.extend(draft.membership.check(&draft.meant));
    let spans_machines = || draft.replicas.values().filter_map(Address::host).any(Host::is_elsewhere);
    let ports: Vec<u16> = draft.replicas.values().filter_map(|address| address.port?.value).collect();
    draft.mistakes.extend(draft.settings.check(spans_machines, &ports).filter(|_| draft.meant.is_empty()));
    let members = draft.members();
    if !draft.mistakes.is_empty() {
        return Err(EnvCfgErrors::wrong(path, draft.mistakes, members));
    }
    Ok(Roster { members, membership: draft.membership.into_setting(), settings: draft.settings.into_settings(path) })
}

/// The values that were read so far.
#[derive(Default)]
struct Draft {
    replicas: BTreeMap<ReplicaName, Address>,
    membership: membership::Draft,
    settings: settings::Draft,
    /// The correct keys for misspelt ones. They are not reported as missing.
    meant: BTreeSet<String>,
    mistakes: Vec<(Option<usize>, Mistake)>,
}

/// The address of a replica, as far as it is known.
#[derive(Default)]
struct Address {
    ip: Option<ConfigEntry<Host>>,
    port: Option<ConfigEntry<u16>>,
}

/// A key in the file. It has no value if that was invalid and is already reported.
#[derive(Clone, Copy)]
struct ConfigEntry<T> {
    line: usize,
    value: Option<T>,
}

impl Draft {
    fn take_line(&mut self, number: usize, bytes: &[u8]) -> Result<(), Mistake> {
        let text = std::str::from_utf8(bytes).map_err(|_| Mistake::NotText)?;
        let Some(line::Setting { key, value }) = line::read(text)? else { return Ok(()) };
        if let Some(mistakes) = self.membership.take(number, key, value) {
            self.mistakes.extend(mistakes.into_iter().map(|mistake| (Some(number), mistake)));
            return Ok(());
        }
        if let Some(taken) = self.settings.take(number, key, value) {
            return taken;
        }
        let replica_field = key
            .rsplit_once('_')
            .and_then(|(replica, field)| Some((replica.parse::<ReplicaName>().ok()?, field)))
            .filter(|(_, field)| matches!(*field, "ip" | "port"));
        let Some((replica, field)) = replica_field else { return Err(self.unknown_key(key)) };
        let address = self.replicas.entry(replica).or_default();
        if field == "ip" {
            store(&mut address.ip, number, key, host(key, value))
        } else {
            store(&mut address.port, number, key, port(key, value))
        }
    }

    fn unknown_key(&mut self, key: &str) -> Mistake {
        match nearest::known_key(key) {
            Some(nearest) => {
                self.meant.insert(nearest.clone());
                Mistake::Misspelt { key: excerpt(key), nearest }
            }
            None => Mistake::UnknownKey { key: excerpt(key) },
        }
    }

    /// Checks that each replica has both an ip and a port.
    fn check_pairs(&mut self) {
        for (replica, address) in &self.replicas {
            let (missing, given, mistake) =
                match (address.ip.as_ref().map(|ip| ip.line), address.port.map(|port| port.line)) {
                    (Some(line), None) => ("port", line, Mistake::NoPort { replica: replica.clone() }),
                    (None, Some(line)) => ("ip", line, Mistake::NoIp { replica: replica.clone() }),
                    _ => continue,
                };
            if !self.meant.contains(&format!("{replica}_{missing}")) {
                self.mistakes.push((Some(given), mistake));
            }
        }
    }

    /// Checks that no two replicas have the same address and port.
    fn check_ports(&mut self) {
        let mut listeners: Vec<(usize, u16, &Host, &ReplicaName)> =
            self.replicas.iter().filter_map(|(name, address)| address.complete(name)).collect();
        listeners.sort_unstable();
        for (index, &(line, port, ip, replica)) in listeners.iter().enumerate() {
            let taken = listeners[..index].iter().find(|(_, other, at, _)| *other == port && overlap(ip, at));
            if let Some(&(first, _, _, other)) = taken {
                let (replica, other) = (replica.clone(), other.clone());
                self.mistakes.push((Some(line), Mistake::PortTaken { port, replica, other, line: first }));
            }
        }
    }

    /// Checks that each required tier has a replica. Letters may have gaps, because replicas can be retired.
    fn check_tiers(&mut self) {
        for tier in Tier::START_ORDER {
            let meant = |name: &ReplicaName| ["ip", "port"].iter().any(|f| self.meant.contains(&format!("{name}_{f}")));
            let is_given = self.replicas.keys().any(|name| name.tier() == tier);
            if !is_given && !tier.is_optional() && !ReplicaName::all().any(|name| name.tier() == tier && meant(&name)) {
                self.mistakes.push((None, Mistake::NoReplica { tier }));
            }
        }
    }

    /// Checks that replicas on different machines can reach each other.
    fn check_machines(&mut self) {
        let addresses =
            self.replicas.iter().filter_map(|(name, address)| Some((name, address.ip.as_ref()?.line, address.host()?)));
        let (local, others): (Vec<_>, Vec<_>) = addresses.partition(|(_, _, host)| host.is_local_only());
        let Some(&(other, _, local)) = local.first() else { return };
        for (replica, line, host) in others.into_iter().filter(|(_, _, host)| host.is_elsewhere()) {
            let (replica, host, local, other) = (replica.clone(), host.clone(), local.clone(), other.clone());
            self.mistakes.push((Some(line), Mistake::Elsewhere { replica, host, local, other }));
        }
    }

    /// Returns the replicas with a valid address, in start order.
    fn members(&self) -> Vec<Member> {
        let member = |(name, address): (&ReplicaName, &Address)| {
            let (host, port) = (address.host()?.clone(), address.port?.value?);
            Some(Member { tier: name.tier(), letter: name.letter(), name: name.clone(), host, port })
        };
        let mut members: Vec<Member> = self.replicas.iter().filter_map(member).collect();
        let start = |tier: Tier| Tier::START_ORDER.iter().position(|&other| other == tier);
        members.sort_by_key(|member| (start(member.tier), member.letter));
        members
    }
}

impl Address {
    fn host(&self) -> Option<&Host> {
        self.ip.as_ref()?.value.as_ref()
    }

    /// Returns the line of the port, the port, the host and the name, if both values are valid.
    fn complete<'a>(&'a self, name: &'a ReplicaName) -> Option<(usize, u16, &'a Host, &'a ReplicaName)> {
        let port = self.port?;
        Some((port.line, port.value?, self.host()?, name))
    }
}

/// Stores the value of `key` if it is valid.
fn store<T>(
    field: &mut Option<ConfigEntry<T>>,
    line: usize,
    key: &str,
    value: Result<T, Mistake>,
) -> Result<(), Mistake> {
    if let Some(first) = field {
        return Err(Mistake::Twice { key: key.to_owned(), first: first.line });
    }
    let (value, outcome) = match value {
        Ok(value) => (Some(value), Ok(())),
        Err(mistake) => (None, Err(mistake)),
    };
    *field = Some(ConfigEntry { line, value });
    outcome
}

pub(crate) fn port(key: &str, value: &str) -> Result<u16, Mistake> {
    if value.is_empty() {
        return Err(Mistake::Empty { key: key.to_owned() });
    }
    // The integer parser would also accept `+8011`, and port 0 means any port.
    let number = if value.bytes().all(|byte| byte.is_ascii_digit()) { value.parse().ok() } else { None };
    number.filter(|&port| port != 0).ok_or_else(|| Mistake::NotAPort { key: key.to_owned(), value: excerpt(value) })
}

fn host(key: &str, value: &str) -> Result<Host, Mistake> {
    if value.is_empty() {
        return Err(Mistake::Empty { key: key.to_owned() });
    }
    match value.parse().map_err(|_| Mistake::NotAnAddress { key: key.to_owned(), value: excerpt(value) })? {
        Host::Ip(ip) if ip.is_multicast() || ip == IpAddr::V4(Ipv4Addr::BROADCAST) => {
            Err(Mistake::ManyReceivers { key: key.to_owned(), ip })
        }
        host => Ok(host),
    }
}

/// Whether listeners on both hosts would conflict. The unspecified address stands for all addresses.
fn overlap(a: &Host, b: &Host) -> bool {
    a == b || [a, b].iter().any(|host| matches!(host, Host::Ip(ip) if ip.is_unspecified()))
}
