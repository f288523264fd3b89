//! `/desk/tokens`: creates, takes over and revokes API tokens.

use super::SaveError;
use actix_web::HttpResponse;
use actix_web::http::StatusCode;
use askama::Template;
use desk_frame::access::{Administrator, AdministratorForm, Desk};
use desk_frame::page::{DeskFrame, PageResult, Section};
use desk_frame::sign_in::{FormError, parse_name};
use domain::OperatorName;
use serde::Deserialize;
use shop::people::accounts::staff::{is_former_administrator, is_same_name};
use shop::people::accounts::tokens::{self, ApiToken, MAX_NAME_LENGTH, MAX_TOKENS, TokenRole};
use uuid::Uuid;
use web::page::{private_page, see_other};

#[derive(Template)]
#[template(path = "pages/desk/tokens.html")]
struct TokensPage<'a> {
    frame: DeskFrame,
    tokens: Vec<ApiToken>,
    /// The ids of the tokens whose owner has left.
    ended: Vec<Uuid>,
    reader: OperatorName,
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
        let (tokens, table) = (tokens::all(&desk.shop), desk.shop.settings.contents().unwrap_or_default());
        Self {
            frame: desk.frame(Section::Settings, desk.texts.desk_access().tokens()),
            ended: tokens.iter().filter(|token| token.has_ended(&table)).map(|token| token.id).collect(),
            tokens,
            reader: desk.who().clone(),
            form,
            created: None,
            done: None,
            error: FormError::default(),
        }
    }

    fn origin(&self, token: &ApiToken) -> String {
        let day = self.frame.texts.day(self.frame.shop.zone().day(token.created_ms));
        let words = self.frame.texts.desk_access();
        let created = words.token_created(day, &token.created_by);
        token.taken_over_by.iter().fold(created, |created, owner| words.token_taken_over_by(created, owner))
    }

    fn has_ended(&self, token: &ApiToken) -> bool {
        self.ended.contains(&token.id)
    }

    fn is_own(&self, token: &ApiToken) -> bool {
        is_same_name(token.owner(), &self.reader)
    }
}

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(crate) struct TokenForm {
    name: String,
    role: Option<TokenRole>,
    revoke: Option<Uuid>,
    take_over: Option<Uuid>,
}

impl TokenForm {
    fn role(&self) -> TokenRole {
        self.role.unwrap_or(TokenRole::Reader)
    }
}

pub(crate) async fn show(Administrator(desk): Administrator) -> HttpResponse {
    desk.shop.settings.refresh().await;
    let done = match desk.request.query_string() {
        "revoked" => Some(desk.texts.desk_access().token_revoked()),
        "taken-over" => Some(desk.texts.desk_access().token_taken_over()),
        _ => None,
    };
    private_page(StatusCode::OK, &TokensPage { done, ..TokensPage::new(&desk, &TokenForm::default()) })
}

/// Creates, takes over or revokes a token. A new secret is in the response itself, because it is stored nowhere.
pub(crate) async fn change(AdministratorForm(desk, form): AdministratorForm<TokenForm>) -> PageResult {
    if let Some(id) = form.revoke {
        tokens::revoke(&desk.shop, id, desk.who()).await?;
        tracing::info!(operator = desk.session.name(), who = %desk.who(), %id, "an API token was revoked");
        return Ok(see_other("/desk/tokens?revoked"));
    }
    // With the operator's token, a person can sign in under any name. Tokens under this one would end at once.
    if is_former_administrator(&desk.shop.settings.contents().unwrap_or_default(), desk.who()) {
        let error = FormError::new("", desk.texts.desk_access().former_owner(desk.who()));
        return Ok(private_page(StatusCode::CONFLICT, &TokensPage { error, ..TokensPage::new(&desk, &form) }));
    }
    if let Some(id) = form.take_over {
        let exists = tokens::take_over(&desk.shop, id, desk.who()).await?;
        return Ok(see_other(if exists { "/desk/tokens?taken-over" } else { "/desk/tokens?revoked" }));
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
