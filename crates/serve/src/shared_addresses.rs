//! Recognises network addresses that stand for many visitors of a public shop. A limit on such an address would let one
//! stranger lock all customers out.
//!
//! A stranger must not be able to claim this for their own address. So a header alone is not enough: the address also has to be one
//! that no visitor from the internet has, or staff have to come through it too.

use crate::connection_slots::Connection;
use crate::forwarded::{Source, source};
use actix_web::HttpRequest;
use config::TrustedProxies;
use parking_lot::Mutex;
use std::collections::VecDeque;
use std::fmt;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr};
use std::rc::Rc;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

/// Maximum proxies that are remembered without being in `trusted_proxies`.
const MAX_NOTICED: usize = 64;

/// The shared addresses that one frontend knows.
pub struct SharedAddresses {
    /// Whether the shop is public now. Staff can change that while the frontend runs.
    is_public: Box<dyn Fn() -> bool + Send + Sync>,
    trusted: TrustedProxies,
    /// Docker passes IPv6 connections on from the gateway of the container's network.
    gateways: Vec<IpAddr>,
    /// Whether browsers can only come through a proxy, and no trusted one is known yet.
    has_unknown_proxy: AtomicBool,
    noticed: Mutex<VecDeque<IpAddr>>,
}

impl fmt::Debug for SharedAddresses {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        to.debug_struct("SharedAddresses").field("trusted", &self.trusted).finish_non_exhaustive()
    }
}

impl SharedAddresses {
    /// Reads the gateways of this machine. A frontend `needs_proxy` if the shop's address has HTTPS, and it has no certificate.
    pub fn new(
        trusted: TrustedProxies,
        needs_proxy: bool,
        is_public: impl Fn() -> bool + Send + Sync + 'static,
    ) -> Self {
        let read = |path| std::fs::read_to_string(path).unwrap_or_default();
        let gateways = default_gateways(&read("/proc/net/route"), &read("/proc/net/ipv6_route"));
        let has_unknown_proxy = AtomicBool::new(needs_proxy && trusted.is_empty());
        Self { is_public: Box::new(is_public), trusted, gateways, has_unknown_proxy, noticed: Mutex::default() }
    }

    /// Returns the shared addresses that the frontend of this request knows; `None` unless the shop is public.
    pub fn if_public(request: &HttpRequest) -> Option<&Self> {
        request.app_data::<Arc<Self>>().map(Arc::as_ref).filter(|addresses| addresses.is_public())
    }

    pub(crate) fn is_public(&self) -> bool {
        (self.is_public)()
    }

    /// Whether other visitors have the same [address](crate::forwarded::visitor_ip) as the sender of this request.
    pub fn is_shared(&self, request: &HttpRequest) -> bool {
        let Some(Source { ip, is_peer, names_other_visitor }) = source(request) else { return false };
        if !is_peer {
            self.has_unknown_proxy.store(false, Ordering::Relaxed);
        }
        // Two of these three signs make a proxy.
        let signs = [names_other_visitor, is_private(ip), self.has_unknown_proxy.load(Ordering::Relaxed)];
        if signs.into_iter().filter(|sign| *sign).count() >= 2 {
            self.notice(ip);
        }
        // In a container without root, all connections from outside come from the container's own address.
        let is_own = is_peer && request.conn_data::<Rc<Connection>>().is_some_and(|connection| connection.is_local());
        is_own || self.contains(ip)
    }

    /// Notices the proxy through which a member of staff has come, if it is not trusted or names no visitors.
    pub fn learn_from_staff(&self, request: &HttpRequest) {
        let is_proxy = |source: &Source| source.names_other_visitor || source.is_peer && is_private(source.ip);
        if let Some(source) = source(request).filter(is_proxy) {
            self.notice(source.ip);
        }
    }

    pub(crate) fn contains(&self, ip: IpAddr) -> bool {
        [Ipv4Addr::LOCALHOST.into(), IpAddr::from(Ipv6Addr::LOCALHOST)].contains(&ip)
            || self.trusted.contains(ip)
            || self.gateways.contains(&ip)
            || self.noticed.lock().contains(&ip)
    }

    fn notice(&self, proxy: IpAddr) {
        let mut noticed = self.noticed.lock();
        if !noticed.contains(&proxy) {
            noticed.push_front(proxy);
            noticed.truncate(MAX_NOTICED);
        }
    }
}

/// Whether no packet from the internet has this address as its sender.
const fn is_private(ip: IpAddr) -> bool {
    match ip {
        // 100.64.0.0/10 is for the networks of providers, and of some VPNs.
        IpAddr::V4(ip) => ip.is_private() || ip.is_link_local() || matches!(ip.octets(), [100, 64..128, ..]),
        IpAddr::V6(ip) => ip.is_unique_local() || ip.is_unicast_link_local(),
    }
}

/// Finds the next hops of the default routes in Linux's two routing tables.
fn default_gateways(ipv4_routes: &str, ipv6_routes: &str) -> Vec<IpAddr> {
    let ipv4 = |line: &str| match line.split_whitespace().collect::<Vec<_>>()[..] {
        [_, "00000000", gateway, ..] => Some(IpAddr::from(u32::from_str_radix(gateway, 16).ok()?.to_ne_bytes())),
        _ => None,
    };
    let ipv6 = |line: &str| match line.split_whitespace().collect::<Vec<_>>()[..] {
        [_, "00", _, _, gateway, ..] => Some(IpAddr::from(u128::from_str_radix(gateway, 16).ok()?.to_be_bytes())),
        _ => None,
    };
    let gateways = ipv4_routes.lines().filter_map(ipv4).chain(ipv6_routes.lines().filter_map(ipv6));
    gateways.filter(|ip| !ip.is_unspecified()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use actix_web::test::TestRequest;
    use std::net::SocketAddr;

    fn addresses(needs_proxy: bool) -> SharedAddresses {
        let gateway = u32::from_ne_bytes([172, 17, 0, 1]);
        let routes = format!("Iface\tDestination\tGateway\neth0\t00000000\t{gateway:08X}\neth0\t000011AC\t00000000\n");
        let zeros = "0".repeat(32);
        let ipv6_routes = format!("{zeros} 00 {zeros} 00 20010db8000100000000000000000001 00000400\n");
        let gateways = default_gateways(&routes, &ipv6_routes);
        SharedAddresses { gateways, ..SharedAddresses::new(TrustedProxies::default(), needs_proxy, || true) }
    }

    fn request(peer: &str, forwarded_for: &str) -> HttpRequest {
        let request = TestRequest::default().peer_addr(SocketAddr::new(peer.parse().expect("an address"), 40000));
        match forwarded_for {
            "" => request.to_http_request(),
            visitors => request.insert_header(("X-Forwarded-For", visitors)).to_http_request(),
        }
    }

    #[test]
    fn gateways_and_untrusted_proxies_are_shared_but_a_stranger_s_header_changes_nothing() {
        for (peer, forwarded_for, is_shared) in [
            ("172.17.0.1", "", true),
            ("2001:db8:1::1", "", true),
            ("127.0.0.1", "", true),
            ("10.0.0.5", "198.51.100.7", true),
            ("127.0.0.1", "198.51.100.7, 10.0.0.5", true),
            ("127.0.0.1", "172.17.0.1", true),
            ("10.0.0.5", "", false),
            ("127.0.0.1", "198.51.100.7", false),
            ("198.51.100.7", "10.0.0.5", false),
            ("127.0.0.1", "10.0.0.5, 198.51.100.7", false),
        ] {
            assert_eq!(addresses(false).is_shared(&request(peer, forwarded_for)), is_shared, "{peer} {forwarded_for}");
        }
    }

    #[test]
    fn a_proxy_with_a_public_address_is_known_by_the_missing_certificate_or_by_staff() {
        let through_proxy = request("203.0.113.1", "198.51.100.7");
        assert!(addresses(true).is_shared(&through_proxy));
        let behind_local_proxy = addresses(true);
        assert!(!behind_local_proxy.is_shared(&request("127.0.0.1", "203.0.113.9, 198.51.100.7")));
        assert!(!behind_local_proxy.is_shared(&through_proxy), "a stranger who goes around the proxy");
        let addresses = addresses(false);
        addresses.learn_from_staff(&request("203.0.113.1", ""));
        assert!(!addresses.is_shared(&through_proxy));
        addresses.learn_from_staff(&through_proxy);
        assert!(addresses.is_shared(&through_proxy));
    }

    #[test]
    fn a_private_proxy_without_a_header_is_known_in_the_same_ways() {
        let through_proxy = request("10.0.0.5", "");
        assert!(addresses(true).is_shared(&through_proxy));
        assert!(!addresses(true).is_shared(&request("198.51.100.7", "")));
        let addresses = addresses(false);
        addresses.learn_from_staff(&through_proxy);
        assert!(addresses.is_shared(&through_proxy));
    }
}
