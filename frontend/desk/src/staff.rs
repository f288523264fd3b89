//! `/desk/staff`: creates, changes and removes staff accounts.

pub(crate) mod tokens;

use crate::access::{form_session, redirect_to_sign_in, session};
use crate::page::{DeskFrame, Section, frame};
use crate::refusal::failure_text;
use crate::sign_in::{FormError, enter, parse_name};
use actix_web::http::StatusCode;
use actix_web::web::Data;
use actix_web::{HttpRequest, HttpResponse};
use askama::Template;
use domain::account::Password;
use domain::{OperatorName, Problem};
use serde::Deserialize;
use serve::clock;
use serve::input::{Form, Query};
use shop::Shop;
use shop::accounts::staff::{self, Role, StaffAccount};
use shop::desk::OperatorSession;
use text::Texts;
use uuid::Uuid;
use web::failure::PageRefusal;
use web::page::{Frame, private_page, see_other, status_of};
use web::visitor;

const SAVED: &str = "/desk/staff?saved";

#[derive(Template)]
#[template(path = "pages/desk/staff.html")]
struct StaffPage<'a> {
    frame: Frame,
    desk: DeskFrame,
    accounts: Vec<StaffAccount>,
    session: &'a OperatorSession,
    /// The account that the form changes; `None` if it adds one.
    chosen: Option<StaffAccount>,
    form: &'a StaffForm,
    done: Option<&'static str>,
    error: FormError,
}

impl<'a> StaffPage<'a> {
    fn new(shop: &Shop, request: &HttpRequest, session: &'a OperatorSession, form: &'a StaffForm) -> Self {
        Self {
            frame: frame(request, visitor::texts(request).desk().staff()),
            desk: DeskFrame::new(shop, session, Section::Settings),
            accounts: staff::all(shop),
            session,
            chosen: form.name.parse().ok().filter(|_| !form.new).and_then(|name| staff::find(shop, &name)),
            form,
            done: None,
            error: FormError::default(),
        }
    }

    fn is_own(&self, account: &StaffAccount) -> bool {
        self.session.staff == Some(account.version)
    }

    /// Whether the form changes the reader's own account. It then offers nothing that would lock them out.
    fn is_own_chosen(&self) -> bool {
        self.chosen.as_ref().is_some_and(|account| self.is_own(account))
    }

    /// The role that the form proposes. A shop's first account is that of its owner.
    fn role(&self) -> Role {
        let default = if self.accounts.is_empty() { Role::Administrator } else { Role::Seller };
        self.form.role.or(self.chosen.as_ref().map(|account| account.role)).unwrap_or(default)
    }
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub(crate) struct StaffQuery {
    /// The account to change.
    name: String,
    saved: Option<String>,
}

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(crate) struct StaffForm {
    token: String,
    name: String,
    /// Empty to keep the password of an account.
    password: String,
    role: Option<Role>,
    /// Whether the form adds a person, and so must not replace an account.
    new: bool,
    remove: bool,
}

/// Why a form for an account or a token was not saved.
struct SaveError(StatusCode, FormError);

impl SaveError {
    fn from_problem(texts: Texts, problem: &Problem) -> Self {
        let text = failure_text(texts, problem);
        Self(status_of(problem), FormError::new("", format!("{}. {}", text.title, text.help)))
    }

    fn name_taken(texts: Texts, name: &OperatorName) -> Self {
        Self(StatusCode::CONFLICT, FormError::new("name", texts.desk_access().name_taken(name)))
    }
}

impl From<FormError> for SaveError {
    fn from(error: FormError) -> Self {
        Self(StatusCode::UNPROCESSABLE_ENTITY, error)
    }
}

/// Parses a new password.
pub(crate) fn parse_password(texts: Texts, password: &str) -> Result<Password, FormError> {
    password.to_owned().try_into().map_err(|_| FormError::new("password", texts.accounts().invalid_password()))
}

pub(crate) async fn show(shop: Data<Shop>, Query(query): Query<StaffQuery>, request: HttpRequest) -> HttpResponse {
    let Some(session) = session(&shop, &request) else { return redirect_to_sign_in() };
    shop.settings.refresh().await;
    let texts = visitor::texts(&request).desk_access();
    let done = query.saved.map(|what| if what == "removal" { texts.account_removed() } else { texts.account_saved() });
    let form = StaffForm { name: query.name, ..StaffForm::default() };
    private_page(StatusCode::OK, &StaffPage { done, ..StaffPage::new(&shop, &request, &session, &form) })
}

pub(crate) async fn change(
    shop: Data<Shop>,
    Form(form): Form<StaffForm>,
    request: HttpRequest,
) -> Result<HttpResponse, PageRefusal> {
    let session = form_session(&shop, &request, &form.token)?;
    let account = match apply(&shop, visitor::texts(&request), &form).await {
        Ok(account) => account,
        Err(SaveError(status, error)) => {
            return Ok(private_page(status, &StaffPage { error, ..StaffPage::new(&shop, &request, &session, &form) }));
        }
    };
    tracing::info!(operator = session.name(), who = %session.who(), account = form.name, removed = form.remove, "a staff account was changed");
    let Some(account) = account else { return Ok(see_other(&format!("{SAVED}=removal"))) };
    let is_own =
        session.staff.is_some() && staff::find(&shop, session.who()).is_some_and(|own| own.version == account.version);
    if is_own {
        // The change has ended all sessions of the account, and this one goes on as a new one.
        let session = OperatorSession::from_account(account, Uuid::new_v4(), clock::now_ms());
        return Ok(enter(&shop, &request, &session, SAVED));
    }
    Ok(see_other(SAVED))
}

/// Returns the saved account; `None` after a removal.
async fn apply(shop: &Shop, texts: Texts, form: &StaffForm) -> Result<Option<StaffAccount>, SaveError> {
    let unsaved = |problem: Problem| SaveError::from_problem(texts, &problem);
    let name = parse_name(texts, &form.name, OperatorName::MAX)?;
    if form.remove {
        return staff::remove(shop, &name).await.map(|()| None).map_err(unsaved);
    }
    shop.settings.refresh().await;
    let role = form.role.unwrap_or(Role::Seller);
    let account = match staff::find(shop, &name) {
        Some(account) if form.new => return Err(SaveError::name_taken(texts, &account.name)),
        Some(account) if form.password.is_empty() => account.with_role(role),
        _ => {
            let password = parse_password(texts, &form.password)?;
            StaffAccount::new(shop, name, role, password).await.map_err(|error| unsaved(error.into()))?
        }
    };
    staff::save(shop, &account).await.map_err(unsaved)?;
    Ok(Some(account))
}
