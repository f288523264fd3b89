//! Where the desk redirects: to the sign-in page, and back to the page that was requested.

use actix_web::HttpRequest;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use web::paths::is_under;

/// The sign-in page.
pub(crate) const SIGN_IN: &str = "/desk/sign-in";
/// The page after signing in, unless another one was asked for.
pub(crate) const HOME: &str = "/desk/today";
/// The characters that are encoded in `next`.
const ENCODED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'/').remove(b'-').remove(b'.');

/// Returns the address of the sign-in page that leads on to `next`.
pub(crate) fn sign_in_href(next: Option<&str>) -> String {
    // The manual and `bookend up` name `/desk` as the way in, so it asks for no page in particular.
    match next.map(destination) {
        None | Some(HOME | "/desk") => SIGN_IN.to_owned(),
        Some(next) => format!("{SIGN_IN}?next={}", utf8_percent_encode(next, ENCODED)),
    }
}

/// Whether a link or a redirect may lead to this address: it is at the desk, and fits into a header.
pub(crate) fn is_desk_page(address: &str) -> bool {
    let path = address.split('?').next().unwrap_or_default();
    is_under(path, &["/desk"])
        && path != SIGN_IN
        && !path.contains("..")
        && address.bytes().all(|byte| byte.is_ascii_graphic())
}

pub(crate) fn destination(next: &str) -> &str {
    if is_desk_page(next) { next } else { HOME }
}

/// Returns the address of a request that can be repeated by a link.
pub(crate) fn own_address(request: &HttpRequest) -> Option<&str> {
    request.method().is_safe().then_some(request.uri().path_and_query()?.as_str())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn signing_in_leads_only_to_pages_of_the_desk() {
        assert_eq!(
            sign_in_href(Some("/desk/orders?q=a%20b&page=2")),
            "/desk/sign-in?next=/desk/orders%3Fq%3Da%2520b%26page%3D2"
        );
        for other in ["", "/desk", "/cart", "//example.org/desk", "/desktop", "/desk/../cart", "/desk/\n", SIGN_IN] {
            assert_eq!(sign_in_href(Some(other)), SIGN_IN, "{other:?}");
        }
    }
}
