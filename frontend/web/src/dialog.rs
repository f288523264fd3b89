//! A page with one question: a few sentences, a small form, and a way back.

use crate::copies_form::CopiesField;
use crate::field::Choice;
use crate::form_error::Error;
use crate::page::{Frame, private_page};
use actix_web::http::StatusCode;
use actix_web::{HttpRequest, HttpResponse};
use askama::Template;
use session::Session;
use shop::Shop;
use shop::orders::totals::TotalsRow;
use text::Link;

/// A page with one question.
#[derive(Template)]
#[template(path = "pages/dialog.html")]
pub struct Dialog {
    pub frame: Frame,
    pub title: String,
    /// The sentences above the form.
    pub paragraphs: Vec<String>,
    /// The rows of a table below them. The last row is the total.
    pub amounts: Vec<TotalsRow>,
    /// Why the form was refused.
    pub errors: Vec<Error>,
    /// The address of the form.
    pub action: String,
    /// The names and values of hidden fields.
    pub hidden: Vec<(&'static str, String)>,
    /// The text field, if there is one.
    pub input: Option<Input>,
    /// The checkboxes, if there are any.
    pub choices: Option<Choices>,
    /// The fields for copies of an order.
    pub copies: Vec<CopiesField>,
    /// The label of the button. Without one, the page has no form.
    pub button: String,
    pub back: Link,
}

/// A text field.
pub struct Input {
    /// Its type and its name: `email`, `password` or `date`.
    pub kind: &'static str,
    pub label: &'static str,
    /// What a browser may fill in.
    pub autocomplete: &'static str,
    pub value: String,
}

/// Checkboxes, all with the name `item`.
pub struct Choices {
    pub legend: &'static str,
    pub options: Vec<Choice>,
    /// Whether all are checked at first.
    pub are_checked: bool,
}

impl Dialog {
    /// An empty page whose form goes to its own address.
    pub fn new(request: &HttpRequest, title: &str, back: Link) -> Self {
        Self {
            frame: Frame::titled(request, title).unlisted(),
            title: title.into(),
            paragraphs: Vec::new(),
            amounts: Vec::new(),
            errors: Vec::new(),
            action: request.path().into(),
            hidden: Vec::new(),
            input: None,
            choices: None,
            copies: Vec::new(),
            button: String::new(),
            back,
        }
    }

    /// Binds the form to a customer's session.
    #[must_use]
    pub fn with_session(mut self, shop: &Shop, session: &Session) -> Self {
        self.hidden.push(("token", shop.people.signer.form_token(session)));
        Self { frame: self.frame.with_session(shop, session), ..self }
    }

    pub fn show(&self) -> HttpResponse {
        private_page(StatusCode::OK, self)
    }

    /// Shows the page again with an error.
    pub fn refuse(mut self, status: StatusCode, error: Error) -> HttpResponse {
        self.errors.push(error);
        private_page(status, &self)
    }
}
