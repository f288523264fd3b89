//! Who may use which page of the desk. A handler gets its [`Desk`] only from an extractor, whose name says which role it needs.
//!
//! An administrator may do all that a seller may. A body comes only from the same extractor, which has then checked the form's
//! token. The route table accepts no other way to a body: see [`crate::endpoint`].

use crate::paths::{own_address, sign_in_href};
use crate::upload::{CommonRules, Upload};
use actix_multipart::{Multipart, MultipartError};
use actix_web::dev::Payload;
use actix_web::error::InternalError;
use actix_web::web::Data;
use actix_web::{Error, FromRequest, HttpRequest};
use domain::{OperatorName, Problem, ProblemKind};
use futures::future::LocalBoxFuture;
use operations::Operations;
use serde::de::DeserializeOwned;
use serve::input::{Form, parse_pairs};
use serve::{ErrorStyle, clock};
use settings::ShopSettings;
use shop::Shop;
use shop::people::accounts::staff::{self as staff_accounts, Role};
use shop::people::staff_sessions::{COOKIE, OperatorSession};
use std::future::{Ready, ready};
use std::sync::Arc;
use std::time::Duration;
use text::Texts;
use web::failure::PageRefusal;
use web::page::see_other;
use web::visitor;

/// A request of a member of staff that has passed its checks, with all that is needed to answer it.
#[non_exhaustive]
pub struct Desk {
    pub shop: Data<Shop>,
    pub request: HttpRequest,
    pub session: OperatorSession,
    /// The texts in the operator's language.
    pub texts: Texts,
}

impl Desk {
    /// Returns the operator's name, for the record of changes.
    pub fn who(&self) -> &OperatorName {
        self.session.who()
    }

    /// For a page that sellers share with administrators, but may not use in every way.
    pub fn is_administrator(&self) -> bool {
        role(&self.shop, &self.session) == Some(Role::Administrator)
    }

    /// Whether the session is still valid. A stream of events outlasts the check of its request.
    pub fn is_signed_in(&self) -> bool {
        role(&self.shop, &self.session).is_some()
    }

    pub fn settings(&self) -> Arc<ShopSettings> {
        self.shop.settings.current()
    }

    /// Like [`Self::settings`], but fails if they have never been read.
    pub async fn loaded_settings(&self) -> Result<Arc<ShopSettings>, Problem> {
        Ok(self.shop.settings.loaded().await?)
    }

    /// Like [`Self::loaded_settings`], for the pages on which staff can correct stored settings that are not valid.
    pub async fn settings_for_editing(&self) -> Result<Arc<ShopSettings>, Problem> {
        Ok(self.shop.settings.loaded_for_editing().await?)
    }

    /// Formats an amount in the shop's currency and the operator's language.
    pub fn money(&self, cents: u64) -> String {
        self.texts.money(cents, &self.shop.currency)
    }

    /// Parses the query string.
    pub fn query<T: DeserializeOwned>(&self) -> Result<T, Problem> {
        parse_pairs(self.request.query_string().as_bytes())
    }

    pub fn operations(&self) -> &Data<Operations> {
        self.request.app_data().expect("the desk's routes have the operations")
    }

    /// Returns the desk and the operator's role, if the request has a valid session. Checks nothing else.
    pub(crate) fn from_cookie(request: &HttpRequest) -> Option<(Self, Role)> {
        let shop = request.app_data::<Data<Shop>>()?.clone();
        let session = shop.people.staff.gate.open(request.cookie(COOKIE)?, clock::now_ms() / 1000)?;
        let role = role(&shop, &session)?;
        Some((Self { shop, request: request.clone(), session, texts: visitor::texts(request) }, role))
    }

    /// Checks that a form comes from a page of this session.
    fn check_token(&self, token: &str) -> Result<(), Problem> {
        if self.shop.people.staff.gate.is_form_token(&self.session, token) { Ok(()) } else { Err(wrong_token()) }
    }
}

/// A seller who opens a page. A visitor without a session is sent to sign in and come back.
pub struct Seller(pub Desk);

pub struct Administrator(pub Desk);

/// The script of an open page, which asks for events. It gets 401 in place of a redirect.
pub struct AdministratorEvents(pub Desk);

/// A seller's form with the session's token. `T` has the other fields.
pub struct SellerForm<T = NoFields>(pub Desk, pub T);

pub struct AdministratorForm<T = NoFields>(pub Desk, pub T);

/// A seller's form with files. Only its token is read yet; the handler streams the rest.
pub struct SellerUpload<R = CommonRules>(pub Desk, pub Upload<R>);

pub struct AdministratorUpload<R = CommonRules>(pub Desk, pub Upload<R>);

/// What differs between forms with files before their handlers run.
pub trait UploadRules {
    /// Maximum time until the form has arrived over a slow connection.
    const MAX_TIME: Duration;

    /// Returns the error for a body that can't be read.
    fn unreadable(texts: Texts, error: &MultipartError) -> Problem;
}

impl UploadRules for CommonRules {
    const MAX_TIME: Duration = Duration::from_mins(5);

    /// A body that can't be read has no token.
    fn unreadable(_: Texts, _: &MultipartError) -> Problem {
        wrong_token()
    }
}

/// An extractor that checks the role and, if it reads a body, the token.
pub trait Access: FromRequest {}

/// All fields of a form, in their order.
pub type Pairs = Vec<(String, String)>;

/// A form that has only its token.
#[derive(serde::Deserialize)]
#[serde(deny_unknown_fields)]
pub struct NoFields {}

macro_rules! extractor {
    ($name:ident, $check:ident, $role:expr) => {
        impl Access for $name {}

        impl FromRequest for $name {
            type Error = Error;
            type Future = Ready<Result<Self, Error>>;

            fn from_request(request: &HttpRequest, _: &mut Payload) -> Self::Future {
                ready($check(request, $role).map(Self))
            }
        }
    };
    ($name:ident<T: $bound:ident>, $read:ident, $role:expr) => {
        impl<T: $bound> Access for $name<T> {}

        impl<T: $bound> FromRequest for $name<T> {
            type Error = Error;
            type Future = LocalBoxFuture<'static, Result<Self, Error>>;

            fn from_request(request: &HttpRequest, payload: &mut Payload) -> Self::Future {
                let request = request.clone();
                let payload = payload.take();
                Box::pin(async move { $read(&request, payload, $role).await.map(|(desk, body)| Self(desk, body)) })
            }
        }
    };
}

extractor!(Seller, admit_to_page, Role::Seller);
extractor!(Administrator, admit_to_page, Role::Administrator);
extractor!(AdministratorEvents, admit_to_events, Role::Administrator);
extractor!(SellerForm<T: DeserializeOwned>, read_form, Role::Seller);
extractor!(AdministratorForm<T: DeserializeOwned>, read_form, Role::Administrator);
extractor!(SellerUpload<T: UploadRules>, open_upload, Role::Seller);
extractor!(AdministratorUpload<T: UploadRules>, open_upload, Role::Administrator);

/// Returns the role of a session; `None` if it has expired or was ended, or if its staff account was changed or removed.
fn role(shop: &Shop, session: &OperatorSession) -> Option<Role> {
    if session.has_ended(clock::now_ms() / 1000) || shop.people.staff.sign_outs.refuses(session) {
        return None;
    }
    session.staff.map_or(Some(Role::Administrator), |version| staff_accounts::role(shop, session.who(), version))
}

pub fn needs_administrator() -> Problem {
    Problem::definite(ProblemKind::WrongRole, "Only an administrator can do this.")
}

fn wrong_token() -> Problem {
    Problem::definite(ProblemKind::WrongToken, "This form does not belong to your session.").with_status(403)
}

fn not_signed_in(status: u16) -> Error {
    PageRefusal::from(Problem::definite(ProblemKind::NotSignedIn, "Sign in at the desk first.").with_status(status))
        .into()
}

/// Returns the desk, if there is a session. Fails if the session lacks the role.
fn admit(request: &HttpRequest, required: Role) -> Result<Option<Desk>, PageRefusal> {
    let Some((desk, role)) = Desk::from_cookie(request) else { return Ok(None) };
    visitor::learn_from_staff(request);
    match (role, required) {
        (Role::Administrator, _) | (Role::Seller, Role::Seller) => Ok(Some(desk)),
        (Role::Seller, Role::Administrator) => Err(needs_administrator().into()),
    }
}

/// Refuses a POST, so that a form can't skip its token.
fn admit_to_page(request: &HttpRequest, required: Role) -> Result<Desk, Error> {
    if !request.method().is_safe() {
        return Err(PageRefusal::from(wrong_token()).into());
    }
    let redirect = || InternalError::from_response("no session", see_other(&sign_in_href(own_address(request))));
    Ok(admit(request, required)?.ok_or_else(redirect)?)
}

fn admit_to_events(request: &HttpRequest, required: Role) -> Result<Desk, Error> {
    admit_to_page(request, required).map_err(|_| not_signed_in(401))
}

fn admit_to_form(request: &HttpRequest, required: Role) -> Result<Desk, Error> {
    serve::intent::reject_cross_site(request).map_err(PageRefusal::from)?;
    admit(request, required)?.ok_or_else(|| not_signed_in(403))
}

/// Checks the role before any of the body is read, because the body can be large.
async fn open_upload<R: UploadRules>(
    request: &HttpRequest,
    payload: Payload,
    required: Role,
) -> Result<(Desk, Upload<R>), Error> {
    let desk = admit_to_form(request, required)?;
    let opened = Upload::open(Multipart::new(request.headers(), payload), desk.texts).await;
    let opened = opened.map_err(|error| PageRefusal::from(R::unreadable(desk.texts, &error)))?;
    let (token, upload) = opened.ok_or_else(|| PageRefusal::from(wrong_token()))?;
    desk.check_token(&String::from_utf8_lossy(&token)).map_err(PageRefusal::from)?;
    serve::arrives_within(request, R::MAX_TIME);
    Ok((desk, upload))
}

async fn read_form<T: DeserializeOwned>(
    request: &HttpRequest,
    mut payload: Payload,
    required: Role,
) -> Result<(Desk, T), Error> {
    let Form(fields) = Form::<Pairs>::from_request(request, &mut payload).await?;
    let desk = admit_to_form(request, required)?;
    let (tokens, others): (Vec<_>, Vec<_>) = fields.into_iter().partition(|(name, _)| name == "token");
    desk.check_token(tokens.first().map_or("", |(_, token)| token)).map_err(PageRefusal::from)?;
    let others = form_urlencoded::Serializer::new(String::new()).extend_pairs(others).finish();
    let form = parse_pairs(others.as_bytes()).map_err(|problem| ErrorStyle::from_request(request).refuse(problem))?;
    Ok((desk, form))
}
