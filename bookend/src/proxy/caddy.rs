//! The Caddyfile of a shop, for Caddy 2.6 and later.

use super::config_text::ConfigText;
use super::network::Network;
use super::site::{CertificatePaths, Site};
use std::net::SocketAddr;

/// The paths at which a certificate authority checks who has a name (RFC 8555, section 8.3).
const CHALLENGE_PATHS: &str = "/.well-known/acme-challenge/*";

/// Returns the Caddyfile.
pub(super) fn config(site: &Site, network: &Network) -> String {
    let mut text = ConfigText::new("\t");
    text.comment("/etc/caddy/Caddyfile, from `bookend proxy caddy`. Print it again when frontends or machines change.");
    text.paragraph();
    let shares_challenges = shares_challenges(site, network);
    text.block(site.url.to_string(), |text| {
        if site.url.ip().is_some_and(|ip| ip.is_loopback()) {
            text.line(format!("bind {}", site.url.host()));
        }
        if let Some(CertificatePaths { certificate, key }) = &site.certificate {
            text.line(format!("tls {certificate} {key}"));
        } else if shares_challenges {
            text.comment("Only plain HTTP challenges can be passed to another machine; see below.");
            text.block("tls", |text| text.block("issuer acme", |text| text.line("disable_tlsalpn_challenge")));
        }
        text.comment("Read small bodies first. Otherwise Caddy loses them when a frontend refuses the connection.");
        text.line("@small header_regexp Content-Length ^[1-9][0-9]{0,4}$");
        text.line("vars @small body {http.request.body}");
        text.comment("Caddy streams uploads, downloads and events, keeps %2F in paths, and replaces X-Forwarded-For.");
        text.block("reverse_proxy", |text| write_frontends(text, site, network));
    });
    if shares_challenges {
        write_challenges(&mut text, site, network);
    }
    text.finish()
}

/// Whether Caddy needs a certificate from an authority, and may run on several machines of which one has the address.
fn shares_challenges(site: &Site, network: &Network) -> bool {
    let needs_authority = site.url.is_https() && site.certificate.is_none() && site.url.ip().is_none();
    needs_authority && network.own_ip().is_some() && !network.other_ips().is_empty()
}

fn write_frontends(text: &mut ConfigText, site: &Site, network: &Network) {
    for frontend in &network.frontends {
        text.line(format!("to {} # {}", frontend.address, frontend.name));
    }
    if network.prefers_local() {
        text.comment("Use this machine's frontend while it is ready.");
        text.line("lb_policy first");
    } else {
        text.comment("A visitor stays with one frontend while it is ready.");
        text.line("lb_policy ip_hash");
    }
    text.comment("Leave out frontends that are not ready.");
    text.line("health_uri /readyz");
    text.line("health_interval 1s");
    text.line("health_timeout 2s");
    text.comment("If a request has reached a frontend, retry it only if it changes nothing. That excludes GET /buy.");
    text.line("lb_try_duration 6s");
    text.block("lb_retry_match", |text| {
        text.line("method GET HEAD");
        text.line("not path /buy");
    });
    if site.encrypts_to_frontends {
        text.comment("Since 2.11, Caddy would replace the host for a frontend with HTTPS.");
        text.line("header_up Host {hostport}");
    }
    text.paragraph();
    text.block("transport http", |text| {
        text.line("dial_timeout 1s");
        text.line("response_header_timeout 2m");
        text.line("compression off");
        text.comment("On an open connection to a lost machine, a request would wait, and could not be repeated.");
        text.line("keepalive off");
        if site.encrypts_to_frontends {
            text.comment(
                "The frontends' certificate has to be for this name, from an authority that this machine trusts.",
            );
            text.line(format!("tls_server_name {}", site.url.host().trim_matches(['[', ']'])));
        }
    });
}

/// Writes the site on port 80, which lets every machine get a certificate of its own.
fn write_challenges(text: &mut ConfigText, site: &Site, network: &Network) {
    let others = network.other_ips();
    let ips: Vec<String> = others.iter().map(ToString::to_string).collect();
    let addresses: Vec<String> = others.iter().map(|ip| SocketAddr::new(*ip, 80).to_string()).collect();
    text.comment(
        "Each machine gets a certificate of its own, but the authority reaches only the one with the shared address.\n\
         Caddy answers its own challenges before these rules, and offers all others to the other machines in turn.",
    );
    text.block(format!("http://{}", site.url.host()), |text| {
        text.block(format!("handle {CHALLENGE_PATHS}"), |text| {
            text.comment("A closed connection makes the other machine try the next one.");
            text.line(format!("@offered remote_ip {}", ips.join(" ")));
            text.line("abort @offered");
            text.block(format!("reverse_proxy {}", addresses.join(" ")), |text| {
                text.line("lb_policy round_robin");
                // Concurrent requests share the turns, so one round is not enough.
                text.line(format!("lb_retries {}", 5 * others.len()));
                text.block("transport http", |text| text.line("dial_timeout 1s"));
            });
        });
        text.block("handle", |text| text.line(format!("redir {}{{uri}} 308", site.url)));
    });
}
