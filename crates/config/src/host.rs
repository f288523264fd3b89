//! The address of a machine: an IP address, or a name that the system looks up.

use derive_more::From;
use parking_lot::RwLock;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::fmt;
use std::net::{IpAddr, Ipv4Addr, SocketAddr, UdpSocket};
use std::str::FromStr;
use std::sync::Arc;

const MAX_NAME_LENGTH: usize = 253;
const MAX_LABEL_LENGTH: usize = 63;

/// The result of the latest lookup of each name. A command asks many times where a replica runs, and needs the same answer each
/// time. Connections ask the crate [`resolver`] instead.
static LOOKUPS: RwLock<BTreeMap<Arc<str>, Lookup>> = RwLock::new(BTreeMap::new());

/// A name keeps its addresses through so many failed lookups in a row. The name server may only have missed a question.
const TOLERATED_FAILURES: u32 = 3;

#[derive(Default)]
struct Lookup {
    addresses: Vec<IpAddr>,
    failures: u32,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, From)]
#[serde(try_from = "String", into = "String")]
pub enum Host {
    #[from]
    Ip(IpAddr),
    /// A valid name, in lower case.
    Name(Arc<str>),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("use an IP address such as 192.0.2.10, or a host name such as shop1.internal, without a port")]
pub struct NotAHost;

impl Host {
    pub fn is_name(&self) -> bool {
        matches!(self, Self::Name(_))
    }

    /// Whether it is an IP address that other machines can't use: a loopback address, or `0.0.0.0`.
    pub fn is_local_only(&self) -> bool {
        matches!(self, Self::Ip(ip) if ip.is_loopback() || ip.is_unspecified())
    }

    /// Returns it with a port, as in a URL. `0.0.0.0` stays as it is.
    pub fn with_port(&self, port: u16) -> String {
        match self {
            Self::Ip(ip) => SocketAddr::new(*ip, port).to_string(),
            Self::Name(name) => format!("{name}:{port}"),
        }
    }

    /// Asks the system for its addresses, IPv4 first; there are none if that fails. Blocks.
    pub fn look_up(&self) -> Vec<IpAddr> {
        let name = match self {
            Self::Ip(ip) => return vec![*ip],
            Self::Name(name) => name,
        };
        let mut addresses = resolver::look_up(name);
        addresses.sort_by_key(IpAddr::is_ipv6);
        let mut lookups = LOOKUPS.write();
        let last = lookups.entry(Arc::clone(name)).or_default();
        if addresses.is_empty() && last.failures < TOLERATED_FAILURES {
            last.failures += 1;
        } else {
            *last = Lookup { addresses: addresses.clone(), failures: 0 };
        }
        addresses
    }

    /// Returns the result of the latest lookup, if there was one. Never blocks.
    pub(crate) fn known_addresses(&self) -> Option<Vec<IpAddr>> {
        match self {
            Self::Ip(ip) => Some(vec![*ip]),
            Self::Name(name) => LOOKUPS.read().get(name).map(|last| last.addresses.clone()),
        }
    }

    /// Returns its addresses. Only the first call for a name looks it up.
    pub fn addresses(&self) -> Vec<IpAddr> {
        self.known_addresses().unwrap_or_else(|| self.look_up())
    }

    /// Whether it is an address of this machine.
    pub fn is_here(&self) -> bool {
        self.addresses().into_iter().any(is_address_here)
    }

    /// Whether it is known to be another machine. A name without an address may still turn out to be this one.
    pub(crate) fn is_elsewhere(&self) -> bool {
        !self.addresses().is_empty() && !self.is_here()
    }
}

/// Whether an interface of this machine has this address.
pub(crate) fn is_address_here(ip: IpAddr) -> bool {
    // Binding works only for addresses of this machine. Nothing is sent.
    UdpSocket::bind((ip, 0)).is_ok()
}

/// Validates a host name, and returns it in lower case. Docker's names may have underscores.
pub(crate) fn name(text: &str) -> Option<String> {
    let is_label = |label: &str| {
        (1..=MAX_LABEL_LENGTH).contains(&label.len())
            && label.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(&byte))
            && !label.starts_with('-')
            && !label.ends_with('-')
    };
    // A name that ends in a number is a mistyped IP address.
    let is_domain = || matches!(url::Host::parse(text), Ok(url::Host::Domain(_)));
    (text.len() <= MAX_NAME_LENGTH && text.split('.').all(is_label) && is_domain()).then(|| text.to_ascii_lowercase())
}

impl FromStr for Host {
    type Err = NotAHost;

    fn from_str(text: &str) -> Result<Self, NotAHost> {
        if let Ok(ip) = text.parse::<IpAddr>() {
            return Ok(Self::Ip(ip.to_canonical()));
        }
        // `dig` prints names with a dot at the end.
        let name = name(text.strip_suffix('.').unwrap_or(text)).ok_or(NotAHost)?;
        Ok(if name == "localhost" { Ipv4Addr::LOCALHOST.into() } else { Self::Name(name.into()) })
    }
}

impl TryFrom<String> for Host {
    type Error = NotAHost;

    fn try_from(text: String) -> Result<Self, NotAHost> {
        text.parse()
    }
}

impl From<Host> for String {
    fn from(host: Host) -> Self {
        host.to_string()
    }
}

impl From<Ipv4Addr> for Host {
    fn from(ip: Ipv4Addr) -> Self {
        Self::Ip(ip.into())
    }
}

impl fmt::Display for Host {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Ip(ip) => ip.fmt(f),
            Self::Name(name) => name.fmt(f),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::Host;

    #[test]
    fn a_host_is_an_address_or_a_name() {
        let read = |text: &str| text.parse::<Host>().map(|host| host.with_port(1));
        let expected = ["[::1]:1", "127.0.0.1:1", "shop-1.internal:1", "shop_catalog_1:1"];
        assert_eq!(
            ["::1", "LocalHost", "Shop-1.Internal.", "shop_catalog_1"].map(read),
            expected.map(|text| Ok(text.into()))
        );
        for wrong in ["", "192.0.2", "192.0.2.300", "0x7f", "shop:8010", "http://shop", "-oProxy", "a b", "a..b", "a;b"]
        {
            assert!(read(wrong).is_err(), "{wrong}");
        }
    }
}
