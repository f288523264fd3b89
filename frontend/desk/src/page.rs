//! What all pages of the desk share: the navigation, the title, and the notice after a form.

use crate::access::{is_for_sellers, role};
use actix_web::HttpRequest;
use shop::Shop;
use shop::accounts::staff::Role;
use shop::desk::OperatorSession;
use web::page::Frame;
use web::visitor;

/// Content that all pages of the desk share.
#[derive(Debug)]
pub(crate) struct DeskFrame {
    /// The token that the forms must send.
    pub(crate) token: String,
    /// The name of the current page, for the navigation.
    pub(crate) here: &'static str,
    /// The name that the operator gave at sign-in.
    pub(crate) who: String,
    pub(crate) is_administrator: bool,
}

impl DeskFrame {
    pub(crate) fn new(shop: &Shop, session: &OperatorSession, here: &'static str) -> Self {
        Self {
            token: shop.desk.gate.form_token(session),
            here,
            who: session.who().to_string(),
            is_administrator: role(shop, session) == Some(Role::Administrator),
        }
    }

    /// Returns the address and the name of each page that this operator may open, and whether it is the current one.
    pub(crate) fn links(&self, frame: &Frame) -> Vec<(&'static str, &'static str, bool)> {
        let texts = frame.texts;
        let all = [
            ("/desk/today", texts.desk().today()),
            ("/desk/orders", texts.desk().orders()),
            ("/desk/books", texts.desk().stock()),
            ("/desk/imports", texts.desk().import()),
            ("/desk/changes", texts.desk().changes()),
            ("/desk/settings", texts.desk().settings()),
            ("/desk/staff", texts.desk().staff()),
            ("/desk", texts.desk().system()),
            ("/desk/replicas", texts.desk().replicas()),
        ];
        let allowed = all.into_iter().filter(|(href, _)| self.is_administrator || is_for_sellers(href, true));
        allowed
            .map(|(href, name)| (href, name, href.strip_prefix("/desk/").unwrap_or("picture") == self.here))
            .collect()
    }
}

/// Returns the frame of a page with this title, in the operator's language.
pub(crate) fn frame(request: &HttpRequest, title: impl std::fmt::Display) -> Frame {
    Frame::titled(request, format!("{title} · {}", visitor::texts(request).desk().title())).unlisted()
}

/// The result of a form.
pub(crate) struct Notice {
    pub(crate) text: String,
    /// Whether the form was rejected.
    pub(crate) refused: bool,
}

impl Notice {
    pub(crate) fn done(text: impl Into<String>) -> Self {
        Self { text: text.into(), refused: false }
    }

    pub(crate) fn refusal(text: impl Into<String>) -> Self {
        Self { text: text.into(), refused: true }
    }
}
