//! `/desk/sign-in`: signs in operators who have the operators' token or a staff account.

use crate::access::{form_session, signed_in};
use crate::page::frame;
use actix_web::http::StatusCode;
use actix_web::http::header::RETRY_AFTER;
use actix_web::web::Data;
use actix_web::{HttpRequest, HttpResponse};
use askama::Template;
use domain::{OperatorName, Problem};
use serde::Deserialize;
use serve::clock;
use serve::input::Form;
use shop::Shop;
use shop::accounts::staff::{self, Role};
use shop::desk::{DeskSignInError, Gate};
use text::Texts;
use uuid::Uuid;
use web::failure::PageRefusal;
use web::page::{Frame, private_page, see_other};
use web::visitor;

#[derive(Template)]
#[template(path = "pages/desk/sign_in.html")]
struct SignInPage {
    frame: Frame,
    /// The name that was typed.
    name: String,
    error: Option<Refused>,
}

impl SignInPage {
    fn name_is_wrong(&self) -> bool {
        self.error.as_ref().is_some_and(|error| error.name)
    }

    fn token_is_wrong(&self) -> bool {
        self.error.as_ref().is_some_and(|error| !error.name)
    }
}

/// Why the sign-in failed.
struct Refused {
    text: String,
    /// Whether the name is wrong; otherwise it is the token.
    name: bool,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct DeskSignInForm {
    #[serde(default)]
    name: String,
    token: String,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Leaving {
    token: String,
}

fn answer(request: &HttpRequest, status: StatusCode, name: String, error: Option<Refused>) -> HttpResponse {
    let frame = frame(request, visitor::texts(request).layout().sign_in());
    private_page(status, &SignInPage { frame, name, error })
}

/// Parses the name of the operator.
fn parse_name(texts: Texts, name: &str) -> Result<OperatorName, Refused> {
    let who: Result<OperatorName, _> = name.parse();
    let refused = |text: &str| Refused { text: text.to_owned(), name: true };
    match who {
        Ok(who) if who.is_anonymous() => Err(refused(texts.desk().name_missing())),
        Ok(who) => Ok(who),
        Err(_) => Err(refused(texts.desk().name_too_long())),
    }
}

pub(super) async fn show(shop: Data<Shop>, request: HttpRequest) -> HttpResponse {
    let refused = match signed_in(&shop, &request) {
        Some((_, Role::Administrator)) => return see_other("/desk/today"),
        Some((_, Role::Seller)) => {
            Some(Refused { text: visitor::texts(&request).desk().needs_administrator().into(), name: true })
        }
        None => None,
    };
    answer(&request, StatusCode::OK, String::new(), refused)
}

/// Signs an operator in.
pub(super) async fn sign_in(
    shop: Data<Shop>,
    request: HttpRequest,
    form: Form<DeskSignInForm>,
) -> Result<HttpResponse, PageRefusal> {
    serve::intent::reject_cross_site(&request)?;
    let from = visitor::address(&request);
    let DeskSignInForm { name, token } = form.0;
    let texts = visitor::texts(&request);
    let who = match parse_name(texts, &name) {
        Ok(who) => who,
        Err(refused) => return Ok(answer(&request, StatusCode::UNPROCESSABLE_ENTITY, name, Some(refused))),
    };
    let refused = |text: String| Some(Refused { text, name: false });
    let (gate, id, now_ms) = (&shop.desk.gate, Uuid::new_v4(), clock::now_ms());
    let mut session = gate.sign_in(&token, who.clone(), from, id, now_ms);
    if session == Err(DeskSignInError::Wrong)
        && let Some(account) = staff::verify(&shop, &who, &token).await.map_err(Problem::from)?
    {
        session = Ok(gate.admit_staff(account, from, id, now_ms));
    }
    match session {
        Ok(session) => {
            tracing::info!(operator = session.name(), who = %session.who(), "signed in at the desk");
            let cookie = shop.desk.gate.seal(&session, visitor::is_https(&request));
            Ok(visitor::with_cookie(see_other("/desk/today"), &cookie))
        }
        Err(DeskSignInError::Wrong) => {
            tracing::warn!("a sign-in at the desk failed: wrong token or password");
            Ok(answer(&request, StatusCode::UNAUTHORIZED, name, refused(texts.desk().wrong_credentials().into())))
        }
        Err(DeskSignInError::RateLimited(error)) => {
            let mut answer = answer(
                &request,
                StatusCode::TOO_MANY_REQUESTS,
                name,
                refused(texts.desk().rate_limited(error.after_s)),
            );
            answer.headers_mut().insert(RETRY_AFTER, error.after_s.get().into());
            Ok(answer)
        }
    }
}

/// Ends the session, also for copies of its cookie.
pub(super) async fn sign_out(
    shop: Data<Shop>,
    request: HttpRequest,
    form: Form<Leaving>,
) -> Result<HttpResponse, PageRefusal> {
    let session = form_session(&shop, &request, &form.0.token)?;
    shop.desk.sign_outs.end(&session).await;
    tracing::info!(operator = session.name(), "signed out of the desk");
    let cookie = Gate::ended(visitor::is_https(&request));
    Ok(visitor::with_cookie(see_other("/desk/sign-in"), &cookie))
}
