//! The forms of the pages: to which session they belong, and where they redirect.
//!
//! A form has a token of the session for which its page was created, so a page with a form starts a session. What a form does
//! is decided by the page that has it.

use actix_web::http::header::REFERER;
use actix_web::{HttpRequest, HttpResponse};
use derive_more::Display;
use domain::{NotValid, Problem, ProblemKind};
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use serve::origin::path_in_shop;
use session::Session;
use shop::Shop;
use std::str::FromStr;
use web::failure::PageRefusal;
use web::page::see_other;
use web::visitor;

/// The visitor of a page with forms.
pub(super) struct Visit {
    /// The session that came with the request, or a new one.
    pub(super) session: Session,
    is_new: bool,
}

impl Visit {
    /// Returns the visitor. Only the cookie is read; no other tier is asked.
    pub(super) fn begin(shop: &Shop, request: &HttpRequest) -> Self {
        let existing = visitor::session(request, &shop.people.signer);
        let is_new = existing.is_none();
        Self { session: existing.unwrap_or_else(|| Session::new(session::new_id())), is_new }
    }

    /// Returns the response, with the cookie if the session is new.
    pub(super) fn answered(&self, shop: &Shop, request: &HttpRequest, answer: HttpResponse) -> HttpResponse {
        if self.is_new { visitor::with_session(shop, request, &self.session, answer) } else { answer }
    }
}

/// Redirects a member whose session ended with a new password to the sign-in page, and from there to `next`. The member must
/// not buy as a guest instead: on a retry with the same key, another guest would get another order.
pub(super) fn signed_out(shop: &Shop, request: &HttpRequest, session: Session, next: &str) -> HttpResponse {
    let to = format!("/sign-in?next={}", utf8_percent_encode(next, NON_ALPHANUMERIC));
    visitor::with_session(shop, request, &session.signed_out(session::new_id()), see_other(&to))
}

/// Returns the session to which the form belongs. `page` has the form, in case the browser does not say from where it was sent.
///
/// # Errors
/// 403 for a request from another site, and for a form that does not belong to this session.
pub(super) fn verify_form_session(
    shop: &Shop,
    request: &HttpRequest,
    token: Option<&str>,
    page: &str,
) -> Result<Session, PageRefusal> {
    meant(shop, request, token, ProblemKind::WrongToken).map_err(|error| {
        let page = LocalPath::sent_from(request).map_or_else(|| page.to_owned(), |from| from.0);
        PageRefusal::from(error).with_way_back(page)
    })
}

/// Like [`verify_form_session`], for a form of a list, or of all lists if `list` is empty.
///
/// # Errors
/// As [`verify_form_session`], with texts about lists.
pub(super) fn admitted_to_list(
    shop: &Shop,
    request: &HttpRequest,
    token: Option<&str>,
    list: &str,
) -> Result<Session, PageRefusal> {
    meant(shop, request, token, ProblemKind::WrongListToken)
        .map_err(|error| PageRefusal::from(error).with_way_back_to_list(list))
}

fn meant(shop: &Shop, request: &HttpRequest, token: Option<&str>, kind: ProblemKind) -> Result<Session, Problem> {
    serve::intent::reject_cross_site(request)?;
    let session = visitor::session(request, &shop.people.signer);
    let token = token.unwrap_or_default();
    session.filter(|session| shop.people.signer.is_form_token(session, token)).ok_or_else(|| {
        let detail = "This form does not belong to your session, so nothing was bought or changed. Cookies may be \
            disabled, or the page may have expired. Reopen the page and try again.";
        Problem::definite(kind, detail).with_status(403)
    })
}

/// Like [`verify_form_session`], for data that only its user may see or change: see [`visitor::owner`].
pub(super) async fn owner(
    shop: &Shop,
    request: &HttpRequest,
    token: Option<&str>,
    page: &str,
) -> Result<Session, PageRefusal> {
    let session = verify_form_session(shop, request, token, page)?;
    Ok(visitor::owner(request, shop).await.unwrap_or(session))
}

/// A path in this shop, from its root. Forms redirect to nothing else, so a link from another site can't lead visitors away
/// from the shop.
#[derive(Clone, Debug, PartialEq, Eq, Display)]
pub(super) struct LocalPath(String);

impl LocalPath {
    /// Maximum length, in bytes.
    const MAX: usize = 1024;

    pub(super) fn as_str(&self) -> &str {
        &self.0
    }

    /// Returns the path, encoded as a value in a query.
    pub(super) fn encoded(&self) -> String {
        utf8_percent_encode(&self.0, NON_ALPHANUMERIC).to_string()
    }

    /// Returns the page of this shop from which a form was sent, if the browser names it.
    pub(super) fn sent_from(request: &HttpRequest) -> Option<Self> {
        let page = request.headers().get(REFERER)?.to_str().ok()?;
        path_in_shop(request, page)?.parse().ok()
    }
}

impl FromStr for LocalPath {
    type Err = NotValid;

    fn from_str(text: &str) -> Result<Self, NotValid> {
        const WRONG: NotValid = NotValid("an address within the shop must start with a single slash");
        // Browsers read a backslash as a slash, and remove tabs and line breaks before they parse an address.
        let plain = text.len() <= Self::MAX && text.bytes().all(|byte| byte.is_ascii_graphic() && byte != b'\\');
        if plain && text.starts_with('/') && !text.starts_with("//") { Ok(Self(text.to_owned())) } else { Err(WRONG) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use actix_web::test::TestRequest;

    #[test]
    fn forms_redirect_only_to_paths_in_this_shop() {
        for fine in ["/", "/checkout", "/find?q=a%20b&cursor=1#x", "/topics/%2F%2Fevil.example"] {
            assert_eq!(fine.parse::<LocalPath>().map(|path| path.0), Ok(fine.to_owned()));
        }
        let long = format!("/{}", "x".repeat(LocalPath::MAX));
        for wrong in [
            "",
            "checkout",
            "//evil.example",
            "///evil.example",
            "/\\evil.example",
            "\\\\evil.example",
            "/\t/evil.example",
            "\n//evil.example",
            " /x",
            "https://evil.example",
            "javascript:alert(1)",
            "/é",
            &long,
        ] {
            assert!(wrong.parse::<LocalPath>().is_err(), "{wrong:?}");
        }
    }

    #[test]
    fn a_referrer_from_another_host_is_ignored() {
        let from = |referer: &str| {
            let request =
                TestRequest::default().insert_header(("Host", "shop:8010")).insert_header(("Referer", referer));
            LocalPath::sent_from(&request.to_http_request()).map(|path| path.0)
        };
        assert_eq!(from("http://shop:8010/topics/novels?cursor=1"), Some("/topics/novels?cursor=1".into()));
        for wrong in
            ["http://shop:8010", "http://shop:80100/x", "http://evil/shop:8010/x", "http://shop:8010//evil", "x"]
        {
            assert_eq!(from(wrong), None, "{wrong}");
        }
    }
}
