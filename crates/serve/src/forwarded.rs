//! The headers in which proxies describe the request of a visitor, and whose word counts.
//!
//! Anybody can send these headers. They count only from a loopback address, and from the [`TrustedProxies`] in the app data.

use actix_web::HttpRequest;
use actix_web::http::header::{HeaderName, X_FORWARDED_FOR, X_FORWARDED_HOST};
use config::TrustedProxies;
use std::net::{IpAddr, Ipv6Addr, SocketAddr};

/// The headers by which a proxy shows itself.
const PROXY_HEADERS: [&str; 3] = ["x-forwarded-for", "forwarded", "x-real-ip"];

/// The farthest sender of a request that can be believed.
pub(crate) struct Source {
    pub(crate) ip: IpAddr,
    /// Whether it is the other end of the connection.
    pub(crate) is_peer: bool,
    /// Whether it claims to speak for a visitor.
    pub(crate) names_other_visitor: bool,
}

/// Returns the address of the visitor; `None` for a request without a connection.
///
/// Each proxy appends the address of its client to `X-Forwarded-For`. So the visitor is the last one that is no trusted proxy,
/// and all before it may be forged.
pub fn visitor_ip(request: &HttpRequest) -> Option<IpAddr> {
    source(request).map(|source| source.ip)
}

pub(crate) fn source(request: &HttpRequest) -> Option<Source> {
    let peer = request.peer_addr()?.ip();
    if !is_from_proxy(request) {
        return Some(Source { ip: peer, is_peer: true, names_other_visitor: has_proxy_header(request) });
    }
    let mut named = None;
    let mut senders = values_from_last(request, X_FORWARDED_FOR).map_while(|value| parse_ip(value?)).fuse();
    for ip in &mut senders {
        named = Some(ip.to_canonical());
        if !is_trusted(request, ip) {
            break;
        }
    }
    Some(Source { ip: named.unwrap_or(peer), is_peer: named.is_none(), names_other_visitor: senders.next().is_some() })
}

pub(crate) fn has_proxy_header(request: &HttpRequest) -> bool {
    PROXY_HEADERS.iter().any(|name| request.headers().contains_key(*name))
}

/// Returns what limits count as one visitor: an IPv4 address, or the /64 network that one household has in IPv6.
pub fn network(ip: IpAddr) -> IpAddr {
    match ip.to_canonical() {
        IpAddr::V6(ip) => Ipv6Addr::from_bits(ip.to_bits() >> 64 << 64).into(),
        ip @ IpAddr::V4(_) => ip,
    }
}

/// Returns the host for which the visitor has asked, if a proxy names it.
pub(crate) fn host(request: &HttpRequest) -> Option<&str> {
    if is_from_proxy(request) { values_from_last(request, X_FORWARDED_HOST).next()? } else { None }
}

/// Whether the other end of the connection may speak for a visitor.
///
/// The server's own address is not enough: in a container without root, all connections from outside come from it.
fn is_from_proxy(request: &HttpRequest) -> bool {
    request.peer_addr().is_some_and(|peer| peer.ip().to_canonical().is_loopback() || is_trusted(request, peer.ip()))
}

fn is_trusted(request: &HttpRequest, ip: IpAddr) -> bool {
    request.app_data::<TrustedProxies>().is_some_and(|proxies| proxies.contains(ip))
}

/// Returns the values in all lines of a header, the last one first; `None` for one that is no text. Each is decoded alone, so
/// that a visitor's invalid bytes can't hide what a proxy has appended.
fn values_from_last(request: &HttpRequest, name: HeaderName) -> impl Iterator<Item = Option<&str>> {
    let lines: Vec<_> = request.headers().get_all(name).collect();
    let values = lines.into_iter().rev().flat_map(|line| line.as_bytes().rsplit(|byte| *byte == b','));
    values.map(|value| str::from_utf8(value).ok().map(str::trim))
}

/// Some load balancers add the visitor's port.
fn parse_ip(text: &str) -> Option<IpAddr> {
    text.parse().ok().or_else(|| text.parse::<SocketAddr>().ok().map(|address| address.ip()))
}

#[cfg(test)]
mod tests {
    use super::*;
    use actix_web::test::TestRequest;
    use config::Roster;
    use std::path::Path;

    const ENV_CFG: &str = "trusted_proxies=192.0.2.10,10.88.0.0/16\nfrontend_ip=127.0.0.1\nfrontend_port=1\n\
        catalogA_ip=127.0.0.1\ncatalogA_port=2\norderA_ip=127.0.0.1\norderA_port=3\n";

    fn request(peer: &str, name: &str, lines: &[&[u8]]) -> HttpRequest {
        let roster = Roster::parse(ENV_CFG, Path::new("env.cfg")).expect("valid");
        let peer = SocketAddr::new(peer.parse().expect("an address"), 40000);
        let request = TestRequest::default().peer_addr(peer).app_data(roster.trusted_proxies().clone());
        lines.iter().fold(request, |request, line| request.append_header((name, *line))).to_http_request()
    }

    fn visitor(peer: &str, lines: &[&[u8]]) -> String {
        visitor_ip(&request(peer, "X-Forwarded-For", lines)).expect("a peer").to_string()
    }

    #[test]
    fn only_local_and_trusted_proxies_name_the_visitor_and_the_host() {
        for peer in ["127.0.0.1", "::1", "192.0.2.10", "10.88.3.4", "::ffff:10.88.3.4"] {
            assert_eq!(visitor(peer, &[b"198.51.100.7"]), "198.51.100.7", "{peer}");
            assert_eq!(host(&request(peer, "X-Forwarded-Host", &[b"forged, shop.example"])), Some("shop.example"));
        }
        assert_eq!(visitor("192.0.2.11", &[b"198.51.100.7"]), "192.0.2.11");
        assert_eq!(host(&request("192.0.2.11", "X-Forwarded-Host", &[b"shop.example"])), None);
    }

    #[test]
    fn the_visitor_is_the_last_address_that_is_no_trusted_proxy() {
        assert_eq!(visitor("127.0.0.1", &[b"203.0.113.1, 198.51.100.7, 10.88.0.2,192.0.2.10"]), "198.51.100.7");
        assert_eq!(visitor("192.0.2.10", &[b"203.0.113.1", b"198.51.100.7", b"10.88.0.2"]), "198.51.100.7");
        assert_eq!(visitor("192.0.2.10", &[b"203.0.113.1, 127.0.0.1"]), "127.0.0.1");
        assert_eq!(visitor("192.0.2.10", &[b"\xff, 198.51.100.7:50123"]), "198.51.100.7");
        assert_eq!(visitor("192.0.2.10", &[b"[2001:db8::7]:50123"]), "2001:db8::7");
    }

    #[test]
    fn a_household_is_one_network_and_both_notations_of_an_ipv4_address_are_equal() {
        let network = |text: &str| network(text.parse().expect("an address"));
        assert_eq!(network("2001:db8:1:2::7"), network("2001:db8:1:2:ffff::8"));
        assert_ne!(network("2001:db8:1:2::7"), network("2001:db8:1:3::7"));
        assert_eq!(network("::ffff:192.0.2.7"), network("192.0.2.7"));
        assert_ne!(network("192.0.2.7"), network("192.0.2.8"));
    }

    #[test]
    fn without_a_valid_visitor_the_farthest_proxy_counts() {
        assert_eq!(visitor("192.0.2.10", &[]), "192.0.2.10");
        assert_eq!(visitor("192.0.2.10", &[b"10.88.0.2"]), "10.88.0.2");
        assert_eq!(visitor("192.0.2.10", &[b"203.0.113.1, unknown, 10.88.0.2"]), "10.88.0.2");
    }
}
