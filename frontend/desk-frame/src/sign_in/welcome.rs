//! `/desk/welcome`: the page behind the link of `bookend up`, which creates the first administrator.

use super::{FormError, authenticate, enter, parse_name, parse_password};
use crate::access::Desk;
use crate::page::{PageResult, plain_frame};
use crate::paths::HOME;
use actix_web::http::StatusCode;
use actix_web::web::Data;
use actix_web::{HttpRequest, HttpResponse};
use askama::Template;
use domain::OperatorName;
use domain::account::Password;
use serde::Deserialize;
use serve::clock;
use serve::input::{Form, Query};
use shop::Shop;
use shop::people::accounts::invitation::{Invitation, InvitationError};
use shop::people::staff_sessions::OperatorSession;
use text::{Texts, TitledText};
use uuid::Uuid;
use web::page::{Frame, private_page, see_other};
use web::visitor;

#[derive(Template)]
#[template(path = "pages/desk/welcome.html")]
struct WelcomePage<'a> {
    frame: Frame,
    form: &'a WelcomeForm,
    error: FormError,
}

#[derive(Template)]
#[template(path = "pages/desk/welcome_refused.html")]
struct RefusedPage {
    frame: Frame,
    text: TitledText,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub(crate) struct WelcomeQuery {
    code: String,
}

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(crate) struct WelcomeForm {
    code: String,
    name: String,
    password: String,
    repeat: String,
}

impl WelcomeForm {
    fn credentials(&self, shop: &Shop, texts: Texts) -> Result<(OperatorName, Password), FormError> {
        let name = parse_name(texts, &self.name, OperatorName::MAX)?;
        let password = parse_password(shop, texts, &name, &self.password)?;
        if self.password != self.repeat {
            return Err(FormError::new("password", texts.desk_access().passwords_differ()));
        }
        Ok((name, password))
    }
}

pub(crate) async fn show(
    shop: Data<Shop>,
    Query(WelcomeQuery { code }): Query<WelcomeQuery>,
    request: HttpRequest,
) -> PageResult {
    match Invitation::open(&shop, &code).await {
        Ok(_) => {
            let form = WelcomeForm { code, ..WelcomeForm::default() };
            Ok(render(&request, StatusCode::OK, &form, FormError::default()))
        }
        Err(InvitationError::Used) if Desk::from_cookie(&request).is_some() => Ok(see_other(HOME)),
        Err(error) => refuse(&request, error),
    }
}

/// Creates the administrator, and signs them in.
pub(crate) async fn submit(shop: Data<Shop>, request: HttpRequest, Form(form): Form<WelcomeForm>) -> PageResult {
    serve::intent::reject_cross_site(&request)?;
    let invitation = Invitation::open(&shop, &form.code).await;
    let (name, password) = match (form.credentials(&shop, visitor::texts(&request)), &invitation) {
        (Ok(credentials), _) => credentials,
        (Err(error), Ok(_)) => return Ok(render(&request, StatusCode::UNPROCESSABLE_ENTITY, &form, error)),
        (Err(_), Err(error)) => return refuse(&request, error.clone()),
    };
    let account = async { invitation?.accept(&shop, name.clone(), password).await };
    let session = match account.await {
        Ok(account) => {
            tracing::info!(who = %name, "the first administrator was created");
            OperatorSession::from_account(account, Uuid::new_v4(), clock::now_ms())
        }
        // After a double click, the browser shows the second response.
        Err(InvitationError::Used) => match authenticate(&shop, &request, &name, &form.password).await? {
            Ok(session) => session,
            Err(_) => return refuse(&request, InvitationError::Used),
        },
        Err(error) => return refuse(&request, error),
    };
    Ok(enter(&shop, &request, &session, HOME))
}

fn render(request: &HttpRequest, status: StatusCode, form: &WelcomeForm, error: FormError) -> HttpResponse {
    let frame = plain_frame(request, visitor::texts(request).desk_access().welcome());
    private_page(status, &WelcomePage { frame, form, error })
}

fn refuse(request: &HttpRequest, error: InvitationError) -> PageResult {
    let texts = visitor::texts(request).desk_access();
    let (status, text) = match error {
        InvitationError::Invalid => (StatusCode::NOT_FOUND, texts.link_invalid()),
        InvitationError::Used => (StatusCode::GONE, texts.link_used()),
        InvitationError::Unavailable(problem) => return Err(problem.into()),
    };
    Ok(private_page(status, &RefusedPage { frame: plain_frame(request, text.title), text }))
}
