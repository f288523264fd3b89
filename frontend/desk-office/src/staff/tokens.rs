//! `/desk/tokens`: creates and revokes API tokens.

use super::SaveError;
use actix_web::HttpResponse;
use actix_web::http::StatusCode;
use askama::Template;
use desk::access::{Administrator, AdministratorForm, Desk};
use desk::page::{DeskFrame, PageResult, Section};
use desk::sign_in::{FormError, parse_name};
use serde::Deserialize;
use shop::people::accounts::tokens::{self, ApiToken, MAX_NAME_LENGTH, MAX_TOKENS, TokenRole};
use uuid::Uuid;
use web::page::{private_page, see_other};

#[derive(Template)]
#[template(path = "pages/desk/tokens.html")]
struct TokensPage<'a> {
    frame: DeskFrame,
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
    fn new(desk: &Desk, form: &'a TokenForm) -> Self {
        Self {
            frame: desk.frame(Section::Settings, desk.texts.desk_access().tokens()),
            tokens: tokens::all(&desk.shop),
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

pub(crate) async fn show(Administrator(desk): Administrator) -> HttpResponse {
    desk.shop.settings.refresh().await;
    let done = (desk.request.query_string() == "revoked").then(|| desk.texts.desk_access().token_revoked());
    private_page(StatusCode::OK, &TokensPage { done, ..TokensPage::new(&desk, &TokenForm::default()) })
}

/// Creates or revokes a token. A new secret is in the response itself, because it is stored nowhere.
pub(crate) async fn change(AdministratorForm(desk, form): AdministratorForm<TokenForm>) -> PageResult {
    if let Some(id) = form.revoke {
        tokens::revoke(&desk.shop, id, desk.who()).await?;
        tracing::info!(operator = desk.session.name(), who = %desk.who(), %id, "an API token was revoked");
        return Ok(see_other("/desk/tokens?revoked"));
    }
    Ok(match create(&desk, &form).await {
        Ok(secret) => {
            tracing::info!(operator = desk.session.name(), who = %desk.who(), name = form.name, "an API token was created");
            let created = Some(CreatedToken { name: form.name.trim(), secret });
            let empty = TokenForm::default();
            private_page(StatusCode::OK, &TokensPage { created, ..TokensPage::new(&desk, &empty) })
        }
        Err(SaveError(status, error)) => private_page(status, &TokensPage { error, ..TokensPage::new(&desk, &form) }),
    })
}

async fn create(desk: &Desk, form: &TokenForm) -> Result<String, SaveError> {
    let (shop, texts) = (&desk.shop, desk.texts);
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
    let secret = tokens::create(shop, name, form.role(), desk.who()).await;
    secret.map_err(|problem| SaveError::from_problem(texts, &problem))
}
