//! The address that customers type.

use derive_more::Display;
use std::net::IpAddr;
use std::str::FromStr;
use url::{Position, Url};

/// Scheme, host and port, such as `https://shop.example`. A name with umlauts is in punycode.
#[derive(Clone, Debug, PartialEq, Eq, Display)]
#[display("{}", &self.0[..Position::BeforePath])]
pub struct ShopUrl(Url);

#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum InvalidShopUrl {
    #[error("give the full address, such as https://shop.example or http://192.168.1.5:8080")]
    NoWebAddress,
    #[error("only scheme, host and port are allowed: the shop must be at the root of its host")]
    MoreThanAnOrigin,
    #[error("a host name can contain only letters, digits and hyphens, with single dots between its parts")]
    NoHostName,
    #[error("the port can't be 0")]
    NoPort,
}

impl ShopUrl {
    /// Parses an address that is safe in a configuration and in a file name. The host of a URL may contain `;`, `{` and quotes.
    pub fn parse_strictly(text: &str) -> Result<Self, InvalidShopUrl> {
        let url: Self = text.parse()?;
        let is_label = |label: &str| {
            !label.is_empty() && label.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(&byte))
        };
        if url.ip().is_none() && !url.host().split('.').all(is_label) {
            return Err(InvalidShopUrl::NoHostName);
        }
        if url.port() == 0 { Err(InvalidShopUrl::NoPort) } else { Ok(url) }
    }

    pub fn is_https(&self) -> bool {
        self.0.scheme() == "https"
    }

    /// Returns the name or the address; one of IPv6 is in brackets.
    pub fn host(&self) -> &str {
        self.0.host_str().unwrap_or_default()
    }

    /// Returns the host, and the port unless it is the default.
    pub fn authority(&self) -> &str {
        self.0.authority()
    }

    /// Returns the host if it is an address and no name.
    pub fn ip(&self) -> Option<IpAddr> {
        self.host().trim_matches(['[', ']']).parse().ok()
    }

    /// Whether the address leads only to the machine on which it is typed.
    pub fn is_loopback(&self) -> bool {
        self.ip().map_or_else(|| self.host().rsplit('.').next() == Some("localhost"), |ip| ip.is_loopback())
    }

    pub fn port(&self) -> u16 {
        self.0.port().unwrap_or(if self.is_https() { 443 } else { 80 })
    }
}

impl FromStr for ShopUrl {
    type Err = InvalidShopUrl;

    fn from_str(text: &str) -> Result<Self, InvalidShopUrl> {
        // The parser also accepts `https:shop.example`, which is probably a typing error.
        let is_whole = text
            .split_once("://")
            .is_some_and(|(scheme, _)| scheme.eq_ignore_ascii_case("http") || scheme.eq_ignore_ascii_case("https"));
        let url = Url::parse(text).ok().filter(|url| is_whole && url.has_host()).ok_or(InvalidShopUrl::NoWebAddress)?;
        let has_user = !url.username().is_empty() || url.password().is_some();
        if has_user || &url[Position::BeforePath..] != "/" {
            return Err(InvalidShopUrl::MoreThanAnOrigin);
        }
        Ok(Self(url))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_shop_url_is_scheme_host_and_port_alone() {
        for (text, origin) in [
            ("https://shop.example", "https://shop.example"),
            ("HTTPS://Shop.Example:443/", "https://shop.example"),
            ("http://[::1]:8080", "http://[::1]:8080"),
            ("https://bücher.example", "https://xn--bcher-kva.example"),
        ] {
            assert_eq!(text.parse::<ShopUrl>().map(|url| url.to_string()), Ok(origin.to_owned()));
        }
        for text in ["", "shop.example", "shop.example:443", "ftp://shop.example", "https:shop.example", "https://"] {
            assert_eq!(text.parse::<ShopUrl>(), Err(InvalidShopUrl::NoWebAddress), "{text}");
        }
        for text in ["https://shop.example/books", "https://shop.example/?", "https://x#", "https://ada@shop.example"] {
            assert_eq!(text.parse::<ShopUrl>(), Err(InvalidShopUrl::MoreThanAnOrigin), "{text}");
        }
    }
}
