//! `/find/ask`: "Ask us to find it". A search without a result has the same form, and a sold-out book links to it.

use super::form::{Visit, verify_form_session};
use actix_web::HttpRequest;
use actix_web::http::StatusCode;
use actix_web::web::Data;
use askama::Template;
use domain::ItemState;
use domain::account::Email;
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use serde::Deserialize;
use serve::input::{Form, parse_pairs};
use session::Session;
use shop::Shop;
use shop::mails::{BookRequest, BookRequestError};
use text::{Link, Texts};
use web::dialog::Dialog;
use web::failure::PageResult;
use web::form_error::Error;
use web::page::{Frame, private_page};
use web::visitor;

const PATH: &str = "/find/ask";

#[derive(Template)]
#[template(path = "pages/book_request.html")]
struct RequestPage {
    frame: Frame,
    form: RequestForm,
    errors: Vec<Error>,
    is_offered: bool,
    /// Whether a correct request was not sent.
    has_failed: bool,
}

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(super) struct RequestForm {
    pub(super) token: String,
    pub(super) book: String,
    pub(super) name: String,
    pub(super) email: String,
    /// The name of the field that was refused.
    #[serde(skip)]
    refused: String,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct RequestQuery {
    book: String,
}

impl RequestForm {
    pub(super) fn new(shop: &Shop, session: &Session, book: &str) -> Self {
        Self { token: shop.people.signer.form_token(session), book: book.into(), ..Self::default() }
    }

    /// Returns the form for a book that is sold out.
    pub(super) fn for_book(texts: Texts, book: &ItemState) -> Self {
        let parts =
            [book.full_title(), texts.authors(&book.authors.value), book.isbn.value.map_or_default(String::from)];
        let text = parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(", ");
        Self { book: text.chars().take(BookRequest::MAX_TEXT).collect(), ..Self::default() }
    }

    /// Returns the address of the form on a page of its own.
    pub(super) fn href(&self) -> String {
        format!("{PATH}?book={}", utf8_percent_encode(&self.book, NON_ALPHANUMERIC))
    }

    /// Returns the attributes that mark a field as refused, or nothing.
    pub(super) fn fault(&self, field: &str) -> String {
        if self.refused == field {
            format!(r#" aria-invalid="true" aria-describedby="why-{field}""#)
        } else {
            String::new()
        }
    }

    fn parse(&self, texts: Texts) -> Result<BookRequest, Error> {
        if self.book.chars().all(domain::characters::is_invisible) {
            return Err(Error::in_field("book", texts.search().needs_book()));
        }
        for (field, text) in [("book", &self.book), ("name", &self.name)] {
            if text.chars().count() > BookRequest::MAX_TEXT {
                return Err(Error::in_field(field, texts.search().too_long(BookRequest::MAX_TEXT)));
            }
        }
        // No mail reaches `ann@example`, and no confirmation would tell her so.
        let has_ending =
            |email: &Email| email.as_str().rsplit_once('.').is_some_and(|(_, end)| end.len() > 1 && !end.contains('@'));
        let email = self.email.trim().parse().ok().filter(has_ending);
        let email = email.ok_or_else(|| Error::in_field("email", texts.search().incomplete_email()))?;
        Ok(BookRequest { book: self.book.clone(), name: self.name.clone(), email })
    }
}

impl RequestPage {
    fn new(shop: &Shop, request: &HttpRequest, session: &Session, form: RequestForm) -> Self {
        let frame = Frame::titled(request, visitor::texts(request).search().ask_to_find()).unlisted();
        let is_offered = BookRequest::is_offered(&frame.shop);
        Self { frame: frame.with_session(shop, session), form, errors: Vec::new(), is_offered, has_failed: false }
    }
}

pub(super) async fn show(shop: Data<Shop>, request: HttpRequest) -> PageResult {
    let query: RequestQuery = parse_pairs(request.query_string().as_bytes())?;
    let visit = Visit::begin(&shop, &request);
    let form = RequestForm::new(&shop, &visit.session, &query.book);
    let answer = private_page(StatusCode::OK, &RequestPage::new(&shop, &request, &visit.session, form));
    Ok(visit.answered(&shop, &request, answer))
}

/// Mails the request, and repeats it on the next page: the customer gets no mail that would show a slip.
pub(super) async fn send(shop: Data<Shop>, Form(form): Form<RequestForm>, request: HttpRequest) -> PageResult {
    let session = verify_form_session(&shop, &request, Some(&form.token), PATH)?;
    let mut page = RequestPage::new(&shop, &request, &session, form);
    let (texts, from) = (page.frame.texts, visitor::address(&request));
    let (status, error) = match page.form.parse(texts) {
        Err(error) => (StatusCode::UNPROCESSABLE_ENTITY, error),
        Ok(book_request) => match shop.mailer.send_book_request(&book_request, &page.frame.shop, from).await {
            Ok(()) => {
                let dialog =
                    Dialog::new(&request, texts.search().request_sent(), Link::new("/", texts.layout().home()));
                let paragraphs =
                    vec![texts.search().request_sent_text(&book_request.book, book_request.email.as_str())];
                return Ok(Dialog { paragraphs, ..dialog.with_session(&shop, &session) }.show());
            }
            Err(BookRequestError::RateLimited) => {
                (StatusCode::TOO_MANY_REQUESTS, Error::in_field("", texts.search().too_many_requests()))
            }
            Err(BookRequestError::NotSent) => {
                (StatusCode::SERVICE_UNAVAILABLE, Error::in_field("", texts.search().request_not_sent()))
            }
        },
    };
    page.has_failed = error.field.is_empty();
    page.form.refused = error.field.to_string();
    page.errors.push(error);
    Ok(private_page(status, &page))
}
