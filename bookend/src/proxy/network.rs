//! The frontends and machines of a shop, as the machine of a proxy sees them.

use cluster::{Member, ReplicaName, Roster, Tier};
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr};

/// A frontend to which a proxy sends requests.
pub(super) struct Frontend {
    pub(super) name: ReplicaName,
    pub(super) address: SocketAddr,
    /// Whether it is on the proxy's machine.
    pub(super) is_local: bool,
}

/// A machine that has an address in a network.
#[derive(Clone, Copy)]
pub(super) struct Machine {
    pub(super) ip: IpAddr,
    /// Whether it is the proxy's machine.
    pub(super) is_local: bool,
}

/// What a proxy has to know of `env.cfg`.
pub(super) struct Network {
    /// The local ones come first.
    pub(super) frontends: Vec<Frontend>,
    /// In the same order on every machine: those with frontends come first.
    pub(super) machines: Vec<Machine>,
}

impl Network {
    /// `is_local` tells whether a replica with an address in a network is on the proxy's machine.
    pub(super) fn new(roster: &Roster, is_local: impl Fn(&Member) -> bool) -> Self {
        let frontend = |member: &Member| {
            let address = SocketAddr::new(reachable_ip(member.ip), member.port);
            Frontend { name: member.name.clone(), address, is_local: address.ip().is_loopback() || is_local(member) }
        };
        let mut frontends: Vec<Frontend> = roster.in_tier(Tier::Frontend).map(frontend).collect();
        frontends.sort_by_key(|frontend| !frontend.is_local);
        let mut machines: Vec<Machine> = Vec::new();
        for member in roster.in_tier(Tier::Frontend).chain(roster.members()) {
            if !reachable_ip(member.ip).is_loopback() && machines.iter().all(|machine| machine.ip != member.ip) {
                machines.push(Machine { ip: member.ip, is_local: is_local(member) });
            }
        }
        Self { frontends, machines }
    }

    /// Whether the proxy reaches all frontends at loopback addresses.
    pub(super) fn is_loopback(&self) -> bool {
        self.frontends.iter().all(|frontend| frontend.address.ip().is_loopback())
    }

    /// Whether the frontends of other machines only stand in for local ones. Then requests stay off the network, and the loss of
    /// another machine interrupts none.
    pub(super) fn prefers_local(&self) -> bool {
        self.frontends.iter().any(|frontend| frontend.is_local)
            && self.frontends.iter().any(|frontend| !frontend.is_local)
    }

    /// Returns the address of the proxy's machine, if it is one of the shop.
    pub(super) fn own_ip(&self) -> Option<IpAddr> {
        self.machines.iter().find(|machine| machine.is_local).map(|machine| machine.ip)
    }

    /// Returns the addresses of the other machines.
    pub(super) fn other_ips(&self) -> Vec<IpAddr> {
        self.machines.iter().filter(|machine| !machine.is_local).map(|machine| machine.ip).collect()
    }
}

/// A replica that listens on all addresses is reached at the loopback address.
fn reachable_ip(ip: IpAddr) -> IpAddr {
    match ip {
        IpAddr::V4(Ipv4Addr::UNSPECIFIED) => Ipv4Addr::LOCALHOST.into(),
        IpAddr::V6(Ipv6Addr::UNSPECIFIED) => Ipv6Addr::LOCALHOST.into(),
        ip => ip,
    }
}
