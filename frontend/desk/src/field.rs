//! A page of the desk with one form of text fields.

use crate::page::{DeskFrame, Notice, Section, frame};
use actix_web::http::StatusCode;
use actix_web::{HttpRequest, HttpResponse};
use askama::Template;
use shop::Shop;
use shop::desk::OperatorSession;
use web::page::{Frame, private_page};

#[derive(Template)]
#[template(path = "pages/desk/form.html")]
pub(super) struct FormPage {
    frame: Frame,
    desk: DeskFrame,
    title: &'static str,
    action: String,
    pub(super) fields: Vec<Field>,
    /// The name and the value of a hidden field.
    pub(super) hidden: Option<(&'static str, String)>,
    /// The name and the label of a button beside "Save".
    pub(super) second_button: Option<(&'static str, &'static str)>,
    notice: Option<Notice>,
}

/// A text field.
#[derive(Default)]
pub(super) struct Field {
    pub(super) name: &'static str,
    pub(super) label: &'static str,
    pub(super) hint: String,
    /// The number of lines; a field with one line is no text area.
    pub(super) rows: u8,
    pub(super) value: String,
    /// The values and labels of a field that is chosen from a list.
    pub(super) options: Vec<(String, String)>,
    /// Whether the page omits the value.
    pub(super) is_secret: bool,
    /// Empty if the value is valid.
    pub(super) error: String,
    /// The text that somebody else has saved since the page was opened.
    pub(super) stored: Option<String>,
    pub(super) checkbox: Option<Checkbox>,
    /// The tick boxes that stand in place of the text.
    pub(super) ticks: Option<Ticks>,
}

/// A group of tick boxes.
pub(super) struct Ticks {
    /// The name of the hidden field with the field's value.
    pub(super) hidden_name: String,
    pub(super) boxes: Vec<Tick>,
}

/// A box of [`Ticks`].
pub(super) struct Tick {
    pub(super) name: String,
    pub(super) label: &'static str,
    pub(super) is_checked: bool,
}

/// A checkbox below a field.
pub(super) struct Checkbox {
    pub(super) name: &'static str,
    pub(super) label: &'static str,
    pub(super) is_checked: bool,
}

impl FormPage {
    /// A page without fields, in this section of the menu.
    pub(super) fn new(
        shop: &Shop,
        request: &HttpRequest,
        session: &OperatorSession,
        section: Section,
        title: &'static str,
    ) -> Self {
        Self {
            frame: frame(request, title),
            desk: DeskFrame::new(shop, session, section),
            title,
            action: request.path().into(),
            fields: Vec::new(),
            hidden: None,
            second_button: None,
            notice: None,
        }
    }

    pub(super) fn show(self, status: StatusCode, notice: Option<Notice>) -> HttpResponse {
        private_page(status, &Self { notice, ..self })
    }
}
