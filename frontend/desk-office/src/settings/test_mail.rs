//! `/desk/settings/test-mail`: sends a mail to an address at another provider.
//!
//! The shop's own mail server takes its mails in any case. Only the owner can see whether other providers trust them.

use actix_web::http::StatusCode;
use actix_web::web::Data;
use actix_web::{HttpRequest, HttpResponse};
use askama::Template;
use desk::access::{Administrator, AdministratorForm};
use desk::page::{DeskFrame, Notice, Section, frame};
use domain::Problem;
use domain::account::Email;
use serde::Deserialize;
use settings::Setting;
use shop::Shop;
use shop::people::accounts::is_same_address;
use shop::people::staff_sessions::OperatorSession;
use text::Texts;
use web::failure::PageRefusal;
use web::field::{Control, Field};
use web::page::{Frame, private_page};
use web::visitor;

#[derive(Template)]
#[template(path = "pages/desk/test_mail.html")]
struct TestMailPage {
    frame: Frame,
    desk: DeskFrame,
    field: Field,
    /// What has become of the mail, once it was tried.
    notice: Option<Notice>,
}

#[derive(Deserialize)]
pub(crate) struct TestMailForm {
    #[serde(default)]
    to: String,
}

impl TestMailPage {
    fn new(shop: &Shop, request: &HttpRequest, session: &OperatorSession) -> Self {
        let words = visitor::texts(request).desk_checklist();
        Self {
            frame: frame(request, words.outside_mail().title),
            desk: DeskFrame::new(shop, session, Section::Settings),
            field: Field::new("to", words.outside_address()).with_control(Control::Keyboard("email")),
            notice: None,
        }
    }
}

pub(crate) async fn show(
    Administrator(session): Administrator,
    shop: Data<Shop>,
    request: HttpRequest,
) -> HttpResponse {
    private_page(StatusCode::OK, &TestMailPage::new(&shop, &request, &session))
}

pub(crate) async fn send(
    shop: Data<Shop>,
    AdministratorForm(session, form): AdministratorForm<TestMailForm>,
    request: HttpRequest,
) -> Result<HttpResponse, PageRefusal> {
    let texts = visitor::texts(&request);
    let settings = shop.settings.loaded().await.map_err(Problem::from)?;
    let is_own = |to: &Email| settings.text(Setting::Email).parse().is_ok_and(|own| is_same_address(&own, to));
    let mut page = TestMailPage::new(&shop, &request, &session);
    match form.to.trim().parse::<Email>() {
        Err(_) => page.field.error = texts.accounts().invalid_email().into(),
        Ok(to) if is_own(&to) => page.field.error = texts.desk_checklist().own_address().into(),
        Ok(to) => {
            let result = send_test_mail(&shop, texts, to.as_str()).await;
            page.notice =
                Some(result.map_or_else(Notice::refusal, |()| Notice::done(texts.desk_checklist().sent(to.as_str()))));
        }
    }
    page.field.value = form.to;
    let status = if page.field.error.is_empty() { StatusCode::OK } else { StatusCode::UNPROCESSABLE_ENTITY };
    Ok(private_page(status, &page))
}

/// Sends a test mail, or returns why that has failed.
pub(super) async fn send_test_mail(shop: &Shop, texts: Texts, to: &str) -> Result<(), String> {
    let Err(error) = shop.mailer.send_test_mail(texts, to).await else { return Ok(()) };
    let settings = shop.settings.current();
    Err(if settings.is_rehearsal() {
        texts.layout().rehearsal().into()
    } else if settings.sender().is_none() {
        texts.mail_errors().no_server().into()
    } else {
        texts.mail_errors().last_failure(texts.mail_errors().send_error(&error))
    })
}
