//! `/account/export` and `/account/delete`: a member downloads or deletes all data of the account.

use super::form::verify_form_session;
use super::sign_in::describe_refusal;
use actix_web::http::StatusCode;
use actix_web::http::header::{ContentDisposition, ContentType};
use actix_web::web::Data;
use actix_web::{HttpRequest, HttpResponse};
use serde::Deserialize;
use serve::input::Form;
use session::Session;
use shop::Shop;
use shop::admin::privacy::{Deletion, delete_account, export_account};
use shop::people::accounts::AccountError;
use text::Link;
use web::dialog::{Choices, Dialog, Input};
use web::draft::DraftCookie;
use web::failure::PageResult;
use web::field::Choice;
use web::form_error::Error;
use web::page::{no_store, see_other, status_of};
use web::visitor;

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(super) struct AccountDataForm {
    token: Option<String>,
    password: String,
    /// Present if the lists are to be emptied.
    item: Option<String>,
}

fn to_sign_in() -> HttpResponse {
    see_other("/sign-in?next=%2Faccount")
}

pub(super) async fn export(shop: Data<Shop>, request: HttpRequest) -> PageResult {
    let session = visitor::session_or_new(&request, &shop.people.signer);
    let Some(member) = session.member() else { return Ok(to_sign_in()) };
    let data = match export_account(&shop, member).await {
        Err(problem) if problem.status == 401 => return Ok(to_sign_in()),
        data => data?,
    };
    let file = ContentDisposition::attachment("account.json");
    Ok(no_store(HttpResponse::Ok().content_type(ContentType::json()).insert_header(file).body(format!("{data:#}"))))
}

fn delete_form(shop: &Shop, request: &HttpRequest, session: &Session) -> Dialog {
    let texts = visitor::texts(request);
    Dialog {
        paragraphs: vec![
            texts.accounts().delete_hint().into(),
            texts.accounts().delete_keeps_invoices(shop.settings.current().retention_years().into()),
        ],
        input: Some(Input {
            kind: "password",
            label: texts.accounts().current_password(),
            autocomplete: "current-password",
            value: String::new(),
        }),
        choices: Some(Choices {
            legend: texts.layout().lists(),
            options: vec![Choice::new("lists", texts.accounts().delete_lists())],
            are_checked: false,
        }),
        button: texts.accounts().delete_button().into(),
        ..Dialog::new(request, texts.accounts().delete(), Link::new("/account", texts.accounts().title()))
            .with_session(shop, session)
    }
}

pub(super) async fn show_delete(shop: Data<Shop>, request: HttpRequest) -> HttpResponse {
    let session = visitor::session(&request, &shop.people.signer).filter(|session| session.member().is_some());
    session.map_or_else(to_sign_in, |session| delete_form(&shop, &request, &session).show())
}

pub(super) async fn delete(shop: Data<Shop>, Form(fields): Form<AccountDataForm>, request: HttpRequest) -> PageResult {
    let session = verify_form_session(&shop, &request, fields.token.as_deref(), "/account")?;
    let Some(member) = session.member() else { return Ok(to_sign_in()) };
    let (texts, form) = (visitor::texts(&request), delete_form(&shop, &request, &session));
    if let Err(cause) =
        shop.people.accounts.confirm(member, fields.password.try_into().ok(), visitor::address(&request)).await
    {
        let wrong =
            (cause == AccountError::Wrong).then(|| Error::in_field("password", texts.accounts().wrong_password()));
        let (status, error, _) = describe_refusal(texts, cause);
        return Ok(form.refuse(status, wrong.unwrap_or(error)));
    }
    Ok(match delete_account(&shop, member, fields.item.is_some(), &domain::OperatorName::default()).await {
        Ok(Deletion::Done) => visitor::with_session(
            &shop,
            &request,
            &session.signed_out(session::new_id()),
            visitor::with_cookie(see_other("/sign-in?out=deleted"), &DraftCookie::CHECKOUT.removal()),
        ),
        Ok(Deletion::OpenOrder(number)) => {
            form.refuse(StatusCode::CONFLICT, Error::in_field("", texts.accounts().delete_open_order(number.short())))
        }
        Err(problem) => serve::reply::explain(
            form.refuse(status_of(&problem), Error::in_field("", texts.failures().resend_form())),
            &problem,
        ),
    })
}
