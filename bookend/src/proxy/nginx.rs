//! The part of nginx's configuration for a shop: a file that the block `http` includes.

use super::config_text::ConfigText;
use super::network::{Frontend, Network};
use super::site::{CertificatePaths, Site};
use config::ShopUrl;

/// Returns the configuration, or what nginx lacks for this site.
pub(super) fn config(site: &Site, network: &Network) -> Result<String, String> {
    if site.url.is_https() && site.certificate.is_none() {
        return Err(format!(
            "nginx needs a certificate for {}: provide one with --cert and --key, or use Caddy, which gets one \
             automatically",
            site.url
        ));
    }
    if site.encrypts_to_frontends && site.url.ip().is_some() {
        return Err("nginx checks the frontends' certificate against a host name: use one in --url".to_owned());
    }
    let mut text = ConfigText::new("    ");
    text.comment("/etc/nginx/conf.d/bookend.conf, from `bookend proxy nginx`. Print it again when frontends change.");
    text.comment("nginx does not check /readyz: it tries the next frontend when one does not accept a connection.");
    text.block("upstream bookend", |text| write_frontends(text, network));
    text.comment("nginx retries a failed GET, and GET /buy makes a purchase. The key prevents a second sale.");
    text.block("map \"$uri $http_idempotency_key\" $bookend_idempotency_key", |text| {
        text.line("\"/buy \" $request_id;");
        text.line("default $http_idempotency_key;");
    });
    text.paragraph();
    text.block("server", |text| {
        write_listeners(text, &site.url, site.url.port(), site.url.is_https());
        if let Some(CertificatePaths { certificate, key }) = &site.certificate {
            text.line(format!("ssl_certificate {certificate};"));
            text.line(format!("ssl_certificate_key {key};"));
            text.line("ssl_protocols TLSv1.2 TLSv1.3;");
        }
        text.paragraph();
        text.block("location /", |text| write_forwarding(text, site));
    });
    if site.url.is_https() && site.url.port() == 443 {
        text.paragraph();
        text.block("server", |text| {
            write_listeners(text, &site.url, 80, false);
            text.line(format!("return 308 {}$request_uri;", site.url));
        });
    }
    Ok(text.finish())
}

/// nginx keeps avoiding a frontend that has failed, also if no other is left. With its default of `max_fails`, a restart of one
/// frontend after the other would close the shop for seconds.
fn write_frontends(text: &mut ConfigText, network: &Network) {
    let server = |text: &mut ConfigText, frontend: &Frontend, options: &str| {
        text.line(format!("server {} {options}; # {}", frontend.address, frontend.name));
    };
    if network.prefers_local() {
        text.comment("Use this machine's frontends while they are responding.");
    } else if network.frontends.iter().all(|frontend| frontend.is_local) {
        text.comment("A visitor stays with one frontend while it is responding.");
        text.line("hash $remote_addr consistent;");
    } else {
        text.comment("Leave out a frontend for five seconds after it has failed.");
        for frontend in &network.frontends {
            server(text, frontend, "fail_timeout=5s");
        }
        text.comment("If all are left out, try them anyway.");
    }
    for frontend in &network.frontends {
        server(text, frontend, if frontend.is_local { "max_fails=0" } else { "max_fails=0 backup" });
    }
}

/// Listens on all addresses, because a shared one comes and goes. A shop at a loopback address stays private.
fn write_listeners(text: &mut ConfigText, url: &ShopUrl, port: u16, is_https: bool) {
    let ssl = if is_https { " ssl" } else { "" };
    if url.ip().is_some_and(|ip| ip.is_loopback()) {
        text.line(format!("listen {}:{port}{ssl};", url.host()));
    } else {
        text.line(format!("listen {port}{ssl};"));
        text.line(format!("listen [::]:{port}{ssl};"));
    }
    text.line(format!("server_name {};", url.host()));
}

fn write_forwarding(text: &mut ConfigText, site: &Site) {
    let scheme = if site.encrypts_to_frontends { "https" } else { "http" };
    text.comment("With a slash at the end, nginx would decode %2F in the addresses of topics.");
    text.line(format!("proxy_pass {scheme}://bookend;"));
    text.line("proxy_http_version 1.1;");
    text.comment("Replace what a visitor may have forged.");
    text.line(format!("proxy_set_header Host {};", site.url.authority()));
    text.line(format!("proxy_set_header X-Forwarded-Host {};", site.url.authority()));
    text.line("proxy_set_header X-Forwarded-For $remote_addr;");
    text.line("proxy_set_header X-Forwarded-Proto $scheme;");
    text.comment("Try the next frontend soon. nginx does not repeat a POST that has reached one.");
    text.line("proxy_connect_timeout 1s;");
    text.line("proxy_read_timeout 2m;");
    text.line("proxy_next_upstream error timeout;");
    text.line("proxy_set_header Idempotency-Key $bookend_idempotency_key;");
    text.comment("Stream uploads, downloads and events. The frontends limit the size of a request.");
    text.line("client_max_body_size 0;");
    text.line("proxy_request_buffering off;");
    text.line("proxy_buffering off;");
    if site.encrypts_to_frontends {
        text.comment("The frontends' certificate has to be for this name, from an authority in this file.");
        text.line(format!("proxy_ssl_name {};", site.url.host()));
        text.line("proxy_ssl_trusted_certificate /etc/ssl/certs/ca-certificates.crt;");
        text.line("proxy_ssl_verify on;");
        text.line("proxy_ssl_verify_depth 4;");
        text.line("proxy_ssl_protocols TLSv1.2 TLSv1.3;");
    }
}
