//! `/desk/tokens`: creates and revokes API tokens.

use super::SaveError;
use actix_web::http::StatusCode;
use actix_web::web::Data;
use actix_web::{HttpRequest, HttpResponse};
use askama::Template;
use desk::access::{Administrator, AdministratorForm};
use desk::page::{DeskFrame, Section, frame};
use desk::sign_in::{FormError, parse_name};
use serde::Deserialize;
use shop::Shop;
use shop::people::accounts::tokens::{self, ApiToken, MAX_NAME_LENGTH, MAX_TOKENS, TokenRole};
use shop::people::staff_sessions::OperatorSession;
use text::Texts;
use uuid::Uuid;
use web::failure::PageRefusal;
use web::page::{Frame, private_page, see_other};
use web::visitor;

#[derive(Template)]
#[template(path = "pages/desk/tokens.html")]
struct TokensPage<'a> {
    frame: Frame,
    desk: DeskFrame,
    tokens: Vec<ApiToken>,
    form: &'a TokenForm,
    /// The token that this request has created.
    created: Option<CreatedToken<'a>>,
    done: Option<&'static str>,
    error: FormError,
}

struct CreatedToken<'a> {
    name: &'a str,
    secret: String,
}

impl<'a> TokensPage<'a> {
    fn new(shop: &Shop, request: &HttpRequest, session: &OperatorSession, form: &'a TokenForm) -> Self {
        Self {
            frame: frame(request, visitor::texts(request).desk_access().tokens()),
            desk: DeskFrame::new(shop, session, Section::Settings),
            tokens: tokens::all(shop),
            form,
            created: None,
            done: None,
            error: FormError::default(),
        }
    }

    fn origin(&self, token: &ApiToken) -> String {
        let day = self.frame.texts.day(self.frame.shop.zone().day(token.created_ms));
        self.frame.texts.desk_access().token_created(day, &token.created_by)
    }
}

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(crate) struct TokenForm {
    name: String,
    role: Option<TokenRole>,
    revoke: Option<Uuid>,
}

impl TokenForm {
    fn role(&self) -> TokenRole {
        self.role.unwrap_or(TokenRole::Reader)
    }
}

pub(crate) async fn show(
    Administrator(session): Administrator,
    shop: Data<Shop>,
    request: HttpRequest,
) -> HttpResponse {
    shop.settings.refresh().await;
    let done = (request.query_string() == "revoked").then(|| visitor::texts(&request).desk_access().token_revoked());
    private_page(
        StatusCode::OK,
        &TokensPage { done, ..TokensPage::new(&shop, &request, &session, &TokenForm::default()) },
    )
}

/// Creates or revokes a token. A new secret is in the response itself, because it is stored nowhere.
pub(crate) async fn change(
    shop: Data<Shop>,
    AdministratorForm(session, form): AdministratorForm<TokenForm>,
    request: HttpRequest,
) -> Result<HttpResponse, PageRefusal> {
    if let Some(id) = form.revoke {
        tokens::revoke(&shop, id, session.who()).await?;
        tracing::info!(operator = session.name(), who = %session.who(), %id, "an API token was revoked");
        return Ok(see_other("/desk/tokens?revoked"));
    }
    Ok(match create(&shop, visitor::texts(&request), &session, &form).await {
        Ok(secret) => {
            tracing::info!(operator = session.name(), who = %session.who(), name = form.name, "an API token was created");
            let created = Some(CreatedToken { name: form.name.trim(), secret });
            let empty = TokenForm::default();
            private_page(StatusCode::OK, &TokensPage { created, ..TokensPage::new(&shop, &request, &session, &empty) })
        }
        Err(SaveError(status, error)) => {
            private_page(status, &TokensPage { error, ..TokensPage::new(&shop, &request, &session, &form) })
        }
    })
}

async fn create(shop: &Shop, texts: Texts, session: &OperatorSession, form: &TokenForm) -> Result<String, SaveError> {
    let name = parse_name(texts, &form.name, MAX_NAME_LENGTH)?;
    shop.settings.refresh().await;
    let others = tokens::all(shop);
    // So a reload of the page with the secret creates no second token.
    if others.iter().any(|other| other.name.as_str().to_lowercase() == name.as_str().to_lowercase()) {
        return Err(SaveError::name_taken(texts, &name));
    }
    if others.len() >= MAX_TOKENS {
        return Err(FormError::new("", texts.desk_access().too_many_tokens(MAX_TOKENS)).into());
    }
    let secret = tokens::create(shop, name, form.role(), session.who()).await;
    secret.map_err(|problem| SaveError::from_problem(texts, &problem))
}
