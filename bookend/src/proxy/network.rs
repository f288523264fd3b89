//! The frontends and machines of a shop, as the machine of a proxy sees them.

use config::{Member, ReplicaName, Roster, Tier};
use std::net::IpAddr;

/// A frontend to which a proxy sends requests.
pub(super) struct Frontend {
    pub(super) name: ReplicaName,
    /// Its host and port.
    pub(super) address: String,
    is_loopback: bool,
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
            let address = member.url().trim_start_matches("http://").to_owned();
            let is_loopback = member.host.is_local_only();
            Frontend { name: member.name.clone(), address, is_loopback, is_local: is_loopback || is_local(member) }
        };
        let mut frontends: Vec<Frontend> = roster.in_tier(Tier::Frontend).map(frontend).collect();
        frontends.sort_by_key(|frontend| !frontend.is_local);
        let mut machines: Vec<Machine> = Vec::new();
        for member in roster.in_tier(Tier::Frontend).chain(roster.members()) {
            let ip = member.host.addresses().into_iter().find(|ip| !ip.is_loopback() && !ip.is_unspecified());
            if let Some(ip) = ip.filter(|ip| machines.iter().all(|machine| machine.ip != *ip)) {
                machines.push(Machine { ip, is_local: is_local(member) });
            }
        }
        Self { frontends, machines }
    }

    /// Whether the proxy reaches all frontends at loopback addresses.
    pub(super) fn is_loopback(&self) -> bool {
        self.frontends.iter().all(|frontend| frontend.is_loopback)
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
