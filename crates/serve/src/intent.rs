//! Rejects cross-site requests, by the headers in which browsers state where a request comes from.
//!
//! Pure. This is a second defence besides the token in forms, and the only one of the classic `GET /buy`. Programs other than
//! browsers send none of these headers and are never rejected.

use crate::origin::path_in_shop;
use actix_web::HttpRequest;
use actix_web::http::header::{HeaderName, ORIGIN, REFERER};
use domain::{Problem, ProblemKind};

/// The headers about the origin of a request; `None` if one is missing.
#[derive(Clone, Copy, Debug, Default)]
pub struct OriginHeaders<'a> {
    /// `Sec-Fetch-Site`. Browsers send it to `https:` addresses and to their own machine only.
    pub site: Option<&'a str>,
    /// `Sec-Purpose`, or `Purpose` from older browsers.
    pub purpose: Option<&'a str>,
    /// Whether `Origin`, or else `Referer`, belongs to this shop.
    pub is_from_shop: Option<bool>,
}

/// Why a request is rejected.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum IntentError {
    /// The browser is prefetching.
    #[error("A purchase can't be made by a prefetch request")]
    Prefetch,
    /// The request comes from another site.
    #[error("The request was made by another site. It must come from one of this shop's pages")]
    OtherSite,
}

/// Whether a request with these headers may change something.
pub fn check_origin(origin: OriginHeaders<'_>) -> Result<(), IntentError> {
    if origin.purpose.is_some_and(|purpose| purpose.to_ascii_lowercase().contains("prefetch")) {
        return Err(IntentError::Prefetch);
    }
    match (origin.site, origin.is_from_shop) {
        (Some("same-origin" | "none"), _) | (None, None | Some(true)) => Ok(()),
        (Some(_), _) | (None, Some(false)) => Err(IntentError::OtherSite),
    }
}

const SEC_FETCH_SITE: HeaderName = HeaderName::from_static("sec-fetch-site");
const SEC_PURPOSE: HeaderName = HeaderName::from_static("sec-purpose");
const PURPOSE: HeaderName = HeaderName::from_static("purpose");

/// Rejects a request that comes from another site, or from a prefetch.
///
/// # Errors
/// A problem with status 403.
pub fn reject_cross_site(request: &HttpRequest) -> Result<(), Problem> {
    // A header with invalid text counts as a foreign one.
    let text = |name: HeaderName| request.headers().get(name).map(|value| value.to_str().unwrap_or("unreadable"));
    let site = text(SEC_FETCH_SITE);
    let page = text(ORIGIN).or_else(|| text(REFERER));
    let origin = OriginHeaders {
        site,
        purpose: text(SEC_PURPOSE).or_else(|| text(PURPOSE)),
        is_from_shop: page.map(|page| path_in_shop(request, page).is_some()),
    };
    check_origin(origin).map_err(|error| {
        if site.is_none() && error == IntentError::OtherSite {
            log_rejected_origin(page.unwrap_or_default());
        }
        Problem::definite(ProblemKind::CrossSite, format!("{error}."))
    })
}

/// Logs the address that was taken for another site. Behind a proxy that hides the shop's address, it may be the shop itself.
fn log_rejected_origin(page: &str) {
    // Logs only the origin of a `Referer`: the rest may be a secret of that site.
    let origin: String = page.split('/').take(3).collect::<Vec<_>>().join("/").chars().take(100).collect();
    tracing::warn!(
        origin,
        "refused a request sent by a page on another site; if that site is this shop, run bookend up --url"
    );
}

#[cfg(test)]
mod tests {
    use super::*;
    use actix_web::test::TestRequest;

    #[test]
    fn a_program_other_than_a_browser_may_buy() {
        assert_eq!(check_origin(OriginHeaders::default()), Ok(()));
    }

    #[test]
    fn a_browser_on_our_own_page_may_buy() {
        for site in ["same-origin", "none"] {
            assert_eq!(check_origin(OriginHeaders { site: Some(site), ..OriginHeaders::default() }), Ok(()), "{site}");
        }
        assert_eq!(check_origin(OriginHeaders { is_from_shop: Some(true), ..OriginHeaders::default() }), Ok(()));
    }

    #[test]
    fn another_site_may_not_buy() {
        for site in ["cross-site", "same-site", "something new"] {
            let origin = OriginHeaders { site: Some(site), is_from_shop: Some(true), ..OriginHeaders::default() };
            assert_eq!(check_origin(origin), Err(IntentError::OtherSite), "{site}");
        }
        assert_eq!(
            check_origin(OriginHeaders { is_from_shop: Some(false), ..OriginHeaders::default() }),
            Err(IntentError::OtherSite)
        );
    }

    #[test]
    fn without_fetch_metadata_the_referring_page_must_belong_to_this_shop() {
        let status = |headers: &[(&str, &str)]| {
            let request = TestRequest::default().insert_header(("Host", "shop:8010"));
            let request = headers.iter().fold(request, |request, header| request.insert_header(*header));
            reject_cross_site(&request.to_http_request()).map_err(|problem| problem.status)
        };
        assert_eq!(status(&[("Referer", "http://shop:8010/books/1")]), Ok(()));
        assert_eq!(status(&[("Referer", "http://evil.example/")]), Err(403), "an image of another site");
        assert_eq!(status(&[("Referer", "http://evil.example/"), ("Sec-Fetch-Site", "none")]), Ok(()));
        assert_eq!(status(&[("Origin", "null"), ("Referer", "http://shop:8010/")]), Err(403), "Origin decides");
    }

    #[test]
    fn a_prefetch_may_not_buy() {
        for purpose in ["prefetch", "prefetch;prerender", "Prefetch"] {
            let origin =
                OriginHeaders { purpose: Some(purpose), site: Some("same-origin"), ..OriginHeaders::default() };
            assert_eq!(check_origin(origin), Err(IntentError::Prefetch), "{purpose}");
        }
    }
}
