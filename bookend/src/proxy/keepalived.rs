//! The `keepalived.conf` of one machine. The machines agree by VRRP (RFC 9568) on which of them has the shared address.

use super::config_text::ConfigText;
use super::network::Network;
use config::ShopUrl;
use std::net::IpAddr;
use std::str::FromStr;

/// The priority of the first machine. The higher it is, the sooner a machine takes over; 255 is reserved.
const TOP_PRIORITY: usize = 250;
/// The difference between two machines, unless there are many. With much less, both would take over at the same moment.
const PRIORITY_STEP: usize = 50;
/// Maximum length of an interface's name on Linux.
const MAX_INTERFACE_LENGTH: usize = 15;

/// The name of a network interface, without characters that mean something to keepalived.
#[derive(Clone, Debug)]
pub(super) struct Interface(String);

impl FromStr for Interface {
    type Err = &'static str;

    fn from_str(name: &str) -> Result<Self, Self::Err> {
        let is_plain = name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"._-".contains(&byte));
        if is_plain && (1..=MAX_INTERFACE_LENGTH).contains(&name.len()) {
            Ok(Self(name.to_owned()))
        } else {
            Err("use a name listed by `ip link`, such as eth0")
        }
    }
}

/// The addresses that move between the machines, and the part of one machine in that.
pub(super) struct SharedAddress {
    /// Those of the machines' version of IP, which VRRP announces; at least one.
    announced: Vec<IpAddr>,
    /// Those of the other version, which move with them.
    accompanying: Vec<IpAddr>,
    own_ip: IpAddr,
    peers: Vec<IpAddr>,
    priority: usize,
}

impl SharedAddress {
    /// Checks that the machines of `network` can share these addresses.
    pub(super) fn new(mut addresses: Vec<IpAddr>, network: &Network) -> Result<Self, String> {
        let peers = network.other_ips();
        if peers.is_empty() || network.machines.len() < 2 {
            return Err(
                "the shop has only one machine, so there is no other to take over its address: see docs/server/machines.md"
                    .into(),
            );
        }
        let Some(own_ip) = network.own_ip() else {
            return Err(format!("choose a machine from env.cfg with --machine, such as {}", peers[0]));
        };
        if peers.iter().any(|peer| peer.is_ipv4() != own_ip.is_ipv4()) {
            return Err("keepalived needs the same kind of address for all machines in env.cfg: IPv4 or IPv6".into());
        }
        let is_taken = |ip: &IpAddr| network.machines.iter().any(|machine| machine.ip == *ip);
        let is_special = |ip: &IpAddr| ip.is_loopback() || ip.is_unspecified() || ip.is_multicast();
        if let Some(ip) = addresses.iter().find(|ip| is_taken(ip) || is_special(ip)) {
            return Err(format!("{ip} can't be shared: choose an unused address on the machines' network"));
        }
        // All machines have to announce the same list.
        addresses.sort_unstable();
        addresses.dedup();
        let (announced, accompanying): (Vec<_>, Vec<_>) =
            addresses.into_iter().partition(|ip| ip.is_ipv4() == own_ip.is_ipv4());
        if announced.is_empty() {
            return Err(format!("at least one --address must be on the same network as {own_ip}"));
        }
        let rank = network.machines.iter().take_while(|machine| !machine.is_local).count();
        let priority = TOP_PRIORITY - rank * PRIORITY_STEP.min(TOP_PRIORITY / network.machines.len());
        Ok(Self { announced, accompanying, own_ip, peers, priority })
    }

    /// Returns the address that this machine has in `env.cfg`.
    pub(super) fn own_ip(&self) -> IpAddr {
        self.own_ip
    }

    /// Returns the last byte of the address, so that two shops in one network differ. VRRP has no id 0.
    fn router_id(&self) -> u8 {
        match self.announced[0] {
            IpAddr::V4(ip) => ip.octets()[3],
            IpAddr::V6(ip) => ip.octets()[15],
        }
        .max(1)
    }
}

/// Returns the configuration.
pub(super) fn config(shared: &SharedAddress, interface: &Interface, url: &ShopUrl) -> String {
    let mut text = ConfigText::new("    ");
    text.comment(&format!(
        "/etc/keepalived/keepalived.conf of {}, from `bookend proxy keepalived`. Each machine needs its own.",
        shared.own_ip
    ));
    text.paragraph();
    text.block("global_defs", |text| {
        text.line("vrrp_version 3");
        text.line("enable_script_security");
        text.line("script_user nobody");
        text.comment(
            "When a broken network heals, two machines have the address. Tell the network which one keeps it.",
        );
        text.line("vrrp_higher_prio_send_advert true");
        text.line("vrrp_garp_master_refresh 5");
    });
    text.comment(
        "Only a machine whose proxy answers may have the address. Any answer counts, even a refusal of plain HTTP:\n\
         Caddy gets its first certificate only after a machine has the address.",
    );
    text.block("vrrp_script bookend_proxy", |text| {
        let check = format!("http://127.0.0.1:{}/healthz", url.port());
        text.line(format!("script \"/usr/bin/curl --silent --output /dev/null --noproxy * --max-time 2 {check}\""));
        text.line("interval 1");
        text.line("timeout 3");
        text.line("fall 2");
        text.line("rise 2");
    });
    text.paragraph();
    text.block("vrrp_instance bookend", |text| write_instance(text, shared, interface));
    text.finish()
}

fn write_instance(text: &mut ConfigText, shared: &SharedAddress, interface: &Interface) {
    let list = |text: &mut ConfigText, name: &str, ips: &[IpAddr]| {
        text.block(name, |text| {
            for ip in ips {
                text.line(ip.to_string());
            }
        });
    };
    text.line(format!("interface {}", interface.0));
    text.line(format!("virtual_router_id {}", shared.router_id()));
    list(text, "virtual_ipaddress", &shared.announced);
    if !shared.accompanying.is_empty() {
        list(text, "virtual_ipaddress_excluded", &shared.accompanying);
    }
    text.block("track_script", |text| text.line("bookend_proxy"));
    text.comment("After two seconds of silence, the machine with the highest priority takes over.");
    text.line("advert_int 0.5");
    text.line(format!("priority {}", shared.priority));
    text.comment("A machine that returns leaves the address where it is: each move breaks open connections.");
    text.line("state BACKUP");
    text.line("nopreempt");
    text.comment("Many networks block multicast. Firewalls must allow IP protocol 112 between the machines.");
    text.line(format!("unicast_src_ip {}", shared.own_ip));
    text.line("check_unicast_src");
    list(text, "unicast_peer", &shared.peers);
}
