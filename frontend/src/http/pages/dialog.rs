//! A page with one question: a few sentences, a small form, and a way back.

use super::sign_in::Error;
use super::{Frame, own_page};
use crate::session::Session;
use crate::shop::Shop;
use actix_web::http::StatusCode;
use actix_web::{HttpRequest, HttpResponse};
use askama::Template;

#[derive(Template)]
#[template(path = "pages/dialog.html")]
pub(super) struct Dialog {
    pub(super) frame: Frame,
    pub(super) title: String,
    pub(super) paragraphs: Vec<String>,
    pub(super) errors: Vec<Error>,
    /// The address of the form.
    pub(super) action: String,
    pub(super) hidden: Vec<(&'static str, String)>,
    pub(super) input: Option<Input>,
    pub(super) choices: Option<Choices>,
    /// The label of the button. Without one, the page has no form.
    pub(super) button: String,
    /// The address and the label of the link back.
    pub(super) back: (String, &'static str),
}

/// A text field.
pub(super) struct Input {
    /// Its type and its name: `email` or `password`.
    pub(super) kind: &'static str,
    pub(super) label: &'static str,
    pub(super) autocomplete: &'static str,
    pub(super) value: String,
}

/// Checkboxes, all with the name `item`.
pub(super) struct Choices {
    pub(super) legend: &'static str,
    /// The value and the label of each.
    pub(super) options: Vec<(String, String)>,
    pub(super) are_checked: bool,
}

impl Dialog {
    /// An empty page whose form goes to its own address.
    pub(super) fn new(request: &HttpRequest, title: &str, (href, label): (&str, &'static str)) -> Self {
        Self {
            frame: Frame::titled(request, title).unlisted(),
            title: title.into(),
            paragraphs: Vec::new(),
            errors: Vec::new(),
            action: request.path().into(),
            hidden: Vec::new(),
            input: None,
            choices: None,
            button: String::new(),
            back: (href.into(), label),
        }
    }

    /// Binds the form to a customer's session.
    pub(super) fn of(mut self, shop: &Shop, session: &Session) -> Self {
        self.hidden.push(("token", shop.signer.form_token(session)));
        Self { frame: self.frame.of(shop, session), ..self }
    }

    pub(super) fn show(&self) -> HttpResponse {
        own_page(StatusCode::OK, self)
    }

    /// Shows the page again with an error.
    pub(super) fn refuse(mut self, status: StatusCode, error: Error) -> HttpResponse {
        self.errors.push(error);
        own_page(status, &self)
    }
}
