//! Identifies a program by `Authorization: Bearer`, which has an API token or the operators' token.

use actix_web::dev::Payload;
use actix_web::http::header::AUTHORIZATION;
use actix_web::web::Data;
use actix_web::{FromRequest, HttpRequest};
use domain::{OperatorName, Problem, ProblemKind};
use futures::future::LocalBoxFuture;
use serve::{ClassicRefusal, Operator, Refusal};
use shop::Shop;
use shop::people::accounts::tokens::{self, TokenRole};

/// The author of changes with the operators' token.
const OPERATOR: &str = "Operator (API)";
pub const NO_TOKEN: &str =
    "A token is required. Send Authorization: Bearer followed by an API token from /desk/tokens.";
const WRONG_TOKEN: &str = "This token is wrong or was revoked, or it ended with the account of its administrator; see /desk/tokens. \
    A new one works after a few seconds.";
const NO_CORRECTIONS: &str =
    "This token is not allowed to correct invoices. Create one with that permission at /desk/tokens.";
pub const ONLY_READS: &str = "This token can only read orders. Create one that can sell and pack at /desk/tokens.";
pub const NO_MANAGER: &str = "Only a token with the role Manager can do this. Create one at /desk/tokens.";

/// Gives a handler the shop if the caller may read orders.
pub struct ReaderToken(pub Data<Shop>);

/// The caller may sell and change orders. That is recorded under this name.
pub struct SellerToken(pub Data<Shop>, pub OperatorName);

/// The caller may also correct invoices.
pub struct AccountantToken(pub Data<Shop>, pub OperatorName);

/// The caller may also change books and stock, record returns and refunds, and download reports.
pub struct ManagerToken(pub Data<Shop>, pub OperatorName);

macro_rules! extractor {
    ($name:ident, $check:ident, $new:expr) => {
        impl FromRequest for $name {
            type Error = Refusal;
            type Future = LocalBoxFuture<'static, Result<Self, Refusal>>;

            fn from_request(request: &HttpRequest, _: &mut Payload) -> Self::Future {
                let shop = request.app_data::<Data<Shop>>().expect("the API's routes have the shop").clone();
                let request = request.clone();
                Box::pin(async move { Ok($new(shop, $check(&request).await?)) })
            }
        }
    };
}

extractor!(ReaderToken, authenticate, |shop, _| Self(shop));
extractor!(SellerToken, seller, Self);
extractor!(AccountantToken, accountant, Self);
extractor!(ManagerToken, manager, Self);

/// Identifies a caller that may sell. Fails with 401 without a valid token, and with 403 if it has another role.
pub async fn seller(request: &HttpRequest) -> Result<OperatorName, Problem> {
    match authenticate(request).await? {
        (author, TokenRole::Seller | TokenRole::Accountant | TokenRole::Manager) => Ok(author),
        (_, TokenRole::Reader) => Err(Problem::definite(ProblemKind::WrongRole, ONLY_READS)),
    }
}

async fn accountant(request: &HttpRequest) -> Result<OperatorName, Problem> {
    match authenticate(request).await? {
        (author, TokenRole::Accountant | TokenRole::Manager) => Ok(author),
        (_, TokenRole::Reader | TokenRole::Seller) => Err(Problem::definite(ProblemKind::WrongRole, NO_CORRECTIONS)),
    }
}

/// Like [`seller`], for a caller that may do everything.
pub async fn manager(request: &HttpRequest) -> Result<OperatorName, Problem> {
    match authenticate(request).await? {
        (author, TokenRole::Manager) => Ok(author),
        (_, TokenRole::Reader | TokenRole::Seller | TokenRole::Accountant) => {
            Err(Problem::definite(ProblemKind::WrongRole, NO_MANAGER))
        }
    }
}

async fn authenticate(request: &HttpRequest) -> Result<(OperatorName, TokenRole), Problem> {
    let wrong_token = || Problem::definite(ProblemKind::WrongToken, WRONG_TOKEN);
    let secret = bearer(request).ok_or_else(|| Problem::definite(ProblemKind::MissingToken, NO_TOKEN))?;
    if secret.starts_with(tokens::PREFIX) {
        let shop = request.app_data::<Data<Shop>>().ok_or_else(wrong_token)?;
        let token = tokens::find(shop, secret).await?.ok_or_else(wrong_token)?;
        return Ok((token.author(), token.role));
    }
    let Err(error) = Operator::extract(request).await else {
        return Ok((OPERATOR.parse().unwrap_or_default(), TokenRole::Manager));
    };
    // A 403 says that the operators' token is not accepted on this connection, whether it is right or not.
    let problem = error.as_error::<Refusal>().map(|refusal| &refusal.0);
    let problem = problem.or(error.as_error::<ClassicRefusal>().map(|refusal| &refusal.0));
    Err(problem.filter(|problem| problem.status == 403).cloned().unwrap_or_else(wrong_token))
}

pub fn bearer(request: &HttpRequest) -> Option<&str> {
    let (scheme, secret) = request.headers().get(AUTHORIZATION)?.to_str().ok()?.split_once(' ')?;
    Some(secret.trim()).filter(|secret| scheme.eq_ignore_ascii_case("bearer") && !secret.is_empty())
}
