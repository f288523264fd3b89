//! The shop's public address: the origin (scheme, host and port) under which browsers reach it.
//!
//! Used for links in feeds, for cookies, and for the check of cross-site requests. The configured [`ShopUrl`] has priority.
//! Without one the request determines it: `X-Forwarded-Host` from a local or trusted proxy, else `Host`, with the scheme of
//! `X-Forwarded-Proto`.

use crate::forwarded;
use crate::server::Link;
use actix_web::HttpRequest;
use actix_web::http::header::{HOST, HeaderName};
use config::ShopUrl;

/// The request headers that [`public_origin`] reads, for `Vary`.
pub const VARIES_BY: &str = "Host, X-Forwarded-Host, X-Forwarded-Proto";

const FORWARDED_PROTO: HeaderName = HeaderName::from_static("x-forwarded-proto");

/// Maximum length of a host with its port. DNS names are not longer.
const MAX_HOST_LENGTH: usize = 255;

/// Returns the shop's public address, such as `https://shop.example`, or `None` if it is not configured and the request has no
/// valid host.
pub fn public_origin(request: &HttpRequest) -> Option<String> {
    if let Some(configured) = request.app_data::<ShopUrl>() {
        return Some(configured.to_string());
    }
    let host = requested_host(request)?;
    let is_valid = host.bytes().all(|letter| letter.is_ascii_alphanumeric() || b".-:[]".contains(&letter));
    let scheme = if is_https(request) { "https" } else { "http" };
    (is_valid && !host.is_empty() && host.len() <= MAX_HOST_LENGTH).then(|| format!("{scheme}://{host}"))
}

/// Whether browsers use HTTPS.
pub fn is_https(request: &HttpRequest) -> bool {
    match request.app_data::<ShopUrl>() {
        Some(configured) => configured.is_https(),
        // This header is accepted from any client, because a false one changes only the client's own response.
        None => request.conn_data::<Link>().is_some_and(|link| link.is_https) || is_https_at_proxy(request),
    }
}

fn is_https_at_proxy(request: &HttpRequest) -> bool {
    request.headers().get(&FORWARDED_PROTO).is_some_and(|scheme| scheme == "https")
}

/// Returns the address of this request with HTTPS, if the server offers it and the client should have used it.
pub(crate) fn https_address(request: &HttpRequest) -> Option<String> {
    request.conn_data::<Link>().filter(|link| link.should_be_https && !is_https_at_proxy(request))?;
    let origin = public_origin(request)?;
    Some(format!("{}{}", origin.replacen("http:", "https:", 1), request.uri().path_and_query()?))
}

/// Returns the path of `page`, the value of an `Origin` or `Referer` header, if its host is the configured one or that of this
/// request. The scheme is not compared, because a proxy may hide it.
pub fn path_in_shop<'a>(request: &HttpRequest, page: &'a str) -> Option<&'a str> {
    let configured = request.app_data::<ShopUrl>().map(ShopUrl::authority);
    [configured, requested_host(request)].into_iter().flatten().find_map(|host| path_at(host, page))
}

/// Returns the host and port to which the browser sent the request.
fn requested_host(request: &HttpRequest) -> Option<&str> {
    forwarded::host(request).or_else(|| request.headers().get(HOST)?.to_str().ok())
}

/// Returns the part of `page` after host and port, if these are `host`. Default ports are optional in both.
fn path_at<'a>(host: &str, page: &'a str) -> Option<&'a str> {
    let (rest, implied_port) = match page.strip_prefix("https://") {
        Some(rest) => (rest, ":443"),
        None => (page.strip_prefix("http://")?, ":80"),
    };
    let (authority, path) = rest.split_at(rest.find(['/', '?', '#']).unwrap_or(rest.len()));
    let short = |authority: &str| authority.strip_suffix(implied_port).unwrap_or(authority).to_ascii_lowercase();
    (!authority.is_empty() && short(authority) == short(host)).then_some(path)
}

#[cfg(test)]
mod tests {
    use super::*;
    use actix_web::test::TestRequest;

    const LOCAL: &str = "127.0.0.1:40000";
    const REMOTE: &str = "192.0.2.7:40000";

    fn request(peer: &str, headers: &[(&str, &str)]) -> TestRequest {
        let request = TestRequest::default().peer_addr(peer.parse().expect("an address"));
        headers.iter().fold(request, |request, header| request.append_header(*header))
    }

    fn origin(peer: &str, headers: &[(&str, &str)]) -> Option<String> {
        public_origin(&request(peer, headers).to_http_request())
    }

    #[test]
    fn only_a_proxy_may_name_the_host() {
        let forwarded = [("Host", "127.0.0.1:8010"), ("X-Forwarded-Host", "evil.example, shop.example")];
        assert_eq!(origin(LOCAL, &forwarded).as_deref(), Some("http://shop.example"));
        assert_eq!(origin("[::1]:40000", &forwarded).as_deref(), Some("http://shop.example"));
        assert_eq!(origin(REMOTE, &forwarded).as_deref(), Some("http://127.0.0.1:8010"));
        let encrypted = [("Host", "shop.example"), ("X-Forwarded-Proto", "https")];
        assert_eq!(origin(REMOTE, &encrypted).as_deref(), Some("https://shop.example"));
    }

    #[test]
    fn an_invalid_host_is_never_the_public_origin() {
        for host in ["", "a b", "x\"><script>", "shop/books", "ada@shop"] {
            assert_eq!(origin(LOCAL, &[("Host", host)]), None, "{host}");
        }
        assert_eq!(origin(LOCAL, &[]), None);
    }

    #[test]
    fn the_configured_address_has_priority_over_request_headers() {
        let headers =
            [("Host", "127.0.0.1:8010"), ("X-Forwarded-Host", "other.example"), ("X-Forwarded-Proto", "http")];
        let configured: ShopUrl = "https://shop.example".parse().expect("an address");
        let request = request(LOCAL, &headers).app_data(configured).to_http_request();
        assert_eq!(public_origin(&request).as_deref(), Some("https://shop.example"));
        assert!(is_https(&request));
        assert_eq!(path_in_shop(&request, "https://shop.example/books/7?x=1"), Some("/books/7?x=1"));
    }

    #[test]
    fn a_page_belongs_to_the_shop_if_its_host_and_port_match() {
        let at = |host: &str, page: &str| {
            path_in_shop(&request(REMOTE, &[("Host", host)]).to_http_request(), page).map(str::to_owned)
        };
        for (host, page) in [
            ("shop:8010", "http://shop:8010"),
            ("Shop.example", "https://shop.example"),
            ("shop.example:80", "http://shop.example"),
            ("shop.example", "https://shop.example:443"),
        ] {
            assert_eq!(at(host, page).as_deref(), Some(""), "{page}");
        }
        for page in [
            "http://evil:8010",
            "null",
            "http://shop:8010.evil",
            "http://shop:80100/",
            "http://shop",
            "ftp://shop:8010",
            "http://evil/shop:8010/",
            "http://evil?shop:8010",
            "http://shop:8010@evil",
        ] {
            assert_eq!(at("shop:8010", page), None, "{page}");
        }
        assert_eq!(at("", "http:///x"), None);
    }
}
