//! `/desk/settings/test-mail`: sends a mail to an address at another provider.
//!
//! The shop's own mail server takes its mails in any case. Only the owner can see whether other providers trust them.

use actix_web::HttpResponse;
use actix_web::http::StatusCode;
use askama::Template;
use desk_frame::access::{Administrator, AdministratorForm, Desk};
use desk_frame::page::{DeskFrame, Notice, PageResult, Section};
use domain::account::Email;
use serde::Deserialize;
use settings::Setting;
use shop::people::accounts::is_same_address;
use web::field::{Control, Field};
use web::page::private_page;

#[derive(Template)]
#[template(path = "pages/desk/test_mail.html")]
struct TestMailPage {
    frame: DeskFrame,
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
    fn new(desk: &Desk) -> Self {
        let words = desk.texts.desk_checklist();
        Self {
            frame: desk.frame(Section::Settings, words.outside_mail().title),
            field: Field::new("to", words.outside_address()).with_control(Control::Keyboard("email")),
            notice: None,
        }
    }
}

pub(crate) async fn show(Administrator(desk): Administrator) -> HttpResponse {
    private_page(StatusCode::OK, &TestMailPage::new(&desk))
}

pub(crate) async fn send(AdministratorForm(desk, form): AdministratorForm<TestMailForm>) -> PageResult {
    let settings = desk.loaded_settings().await?;
    let is_own = |to: &Email| settings.text(Setting::Email).parse().is_ok_and(|own| is_same_address(&own, to));
    let mut page = TestMailPage::new(&desk);
    match form.to.trim().parse::<Email>() {
        Err(_) => page.field.error = desk.texts.accounts().invalid_email().into(),
        Ok(to) if is_own(&to) => page.field.error = desk.texts.desk_checklist().own_address().into(),
        Ok(to) => {
            let result = send_test_mail(&desk, to.as_str()).await;
            page.notice = Some(
                result.map_or_else(Notice::refusal, |()| Notice::done(desk.texts.desk_checklist().sent(to.as_str()))),
            );
        }
    }
    page.field.value = form.to;
    let status = if page.field.error.is_empty() { StatusCode::OK } else { StatusCode::UNPROCESSABLE_ENTITY };
    Ok(private_page(status, &page))
}

/// Sends a test mail, or returns why that has failed.
pub(super) async fn send_test_mail(desk: &Desk, to: &str) -> Result<(), String> {
    let texts = desk.texts;
    let Err(error) = desk.shop.mailer.send_test_mail(texts, to).await else { return Ok(()) };
    let settings = desk.settings();
    Err(if settings.is_rehearsal() {
        texts.layout().rehearsal().into()
    } else if settings.sender().is_none() {
        texts.mail_errors().no_server().into()
    } else {
        texts.mail_errors().last_failure(texts.mail_errors().send_error(&error))
    })
}
