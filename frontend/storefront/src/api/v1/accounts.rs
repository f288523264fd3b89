//! `POST /api/v1/accounts`: creates an account and signs the customer in.

use super::session::sign_in_session;
use actix_web::http::StatusCode;
use actix_web::web::Data;
use actix_web::{HttpRequest, HttpResponse};
use domain::Problem;
use domain::account::Credentials;
use serve::{Refusal, input};
use shop::Shop;
use shop::people::customers::request::check_email;
use web::visitor;

pub(super) async fn make(
    shop: Data<Shop>,
    request: HttpRequest,
    given: input::Json<Credentials>,
) -> Result<HttpResponse, Refusal> {
    serve::intent::reject_cross_site(&request)?;
    let Credentials { email, password } = given.into_inner();
    let email = check_email("email", &email)?;
    visitor::limit_new_objects(&request, &shop).map_err(Problem::from)?;
    let member = shop.people.accounts.sign_up(email.clone(), Some(password)).await.map_err(Problem::from)?;
    Ok(sign_in_session(&shop, &request, StatusCode::CREATED, member, email).await)
}
