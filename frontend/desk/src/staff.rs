//! `/desk/staff`: creates, replaces and removes staff accounts.

use crate::access::{form_session, redirect_to_sign_in, session};
use crate::page::{DeskFrame, Notice, Section, frame};
use actix_web::http::StatusCode;
use actix_web::web::Data;
use actix_web::{HttpRequest, HttpResponse};
use askama::Template;
use domain::{OperatorName, Problem};
use serde::Deserialize;
use serve::input::Form;
use shop::Shop;
use shop::accounts::staff::{self, Role, StaffAccount};
use shop::desk::OperatorSession;
use text::Texts;
use web::failure::PageRefusal;
use web::page::{Frame, private_page, see_other, status_of};
use web::visitor;

#[derive(Template)]
#[template(path = "pages/desk/staff.html")]
struct StaffPage {
    frame: Frame,
    desk: DeskFrame,
    accounts: Vec<StaffAccount>,
    notice: Option<Notice>,
}

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(super) struct StaffForm {
    token: String,
    name: String,
    password: String,
    role: Option<Role>,
    remove: bool,
}

fn page(shop: &Shop, request: &HttpRequest, session: &OperatorSession, notice: Option<Notice>) -> StaffPage {
    StaffPage {
        frame: frame(request, visitor::texts(request).desk().staff()),
        desk: DeskFrame::new(shop, session, Section::Settings),
        accounts: staff::all(shop),
        notice,
    }
}

pub(super) async fn show(shop: Data<Shop>, request: HttpRequest) -> HttpResponse {
    let Some(session) = session(&shop, &request) else { return redirect_to_sign_in() };
    shop.settings.refresh().await;
    let notice = (request.query_string() == "saved").then(|| Notice::done(visitor::texts(&request).desk().saved()));
    private_page(StatusCode::OK, &page(&shop, &request, &session, notice))
}

pub(super) async fn change(
    shop: Data<Shop>,
    Form(form): Form<StaffForm>,
    request: HttpRequest,
) -> Result<HttpResponse, PageRefusal> {
    let session = form_session(&shop, &request, &form.token)?;
    if let Err(problem) = apply(&shop, visitor::texts(&request), &form).await {
        return Ok(private_page(
            status_of(&problem),
            &page(&shop, &request, &session, Some(Notice::refusal(problem.detail))),
        ));
    }
    tracing::info!(operator = session.name(), who = %session.who(), account = form.name, removed = form.remove, "a staff account was changed");
    Ok(see_other("/desk/staff?saved"))
}

async fn apply(shop: &Shop, texts: Texts, form: &StaffForm) -> Result<(), Problem> {
    let name = form.name.parse::<OperatorName>().ok().filter(|name| !name.is_anonymous());
    let name = name.ok_or_else(|| Problem::invalid("name", texts.desk().name_too_long()))?;
    if form.remove {
        return staff::remove(shop, &name).await;
    }
    let password = form
        .password
        .clone()
        .try_into()
        .map_err(|_| Problem::invalid("password", texts.accounts().invalid_password()))?;
    staff::save(shop, name, form.role.unwrap_or(Role::Seller), password).await
}
