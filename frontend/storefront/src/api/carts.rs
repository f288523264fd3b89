//! The classic cart APIs: `/api/insert`, `/api/delete`, `/api/list_all`, `/api/list_category` and `/addtocart`.

use super::whose::{CartOwner, whose};
use actix_web::http::StatusCode;
use actix_web::web::{Bytes, Data};
use actix_web::{HttpRequest, HttpResponse};
use domain::sale::Basket;
use domain::{Problem, Quantity};
use public_api::classic::carts::{AddToCart, CartLines, Done, Owners};
use serde::Serialize;
use serve::params::Params;
use serve::{ClassicRefusal, Operator, input};
use shop::Shop;
use shop::books::browse::Book;
use shop::buying::cart::CartError;
use std::sync::Arc;
use web::headers::NOT_KEPT;
use wire::cart::Key;

/// Returns a required name.
pub(super) fn needed<'p>(params: &'p Params, name: &str) -> Result<&'p str, ClassicRefusal> {
    params.text_or_number(name)?.ok_or_else(|| ClassicRefusal(Problem::missing(name, format!("{name} is missing."))))
}

/// Reads the parameters of a request and rejects all except `names`.
pub(super) fn read_params(request: &HttpRequest, body: &Bytes, names: &[&str]) -> Result<Params, ClassicRefusal> {
    let params = Params::read(request, body)?;
    params.only(names)?;
    Ok(params)
}

/// Returns private JSON, which no cache may store.
pub(super) fn private(status: StatusCode, body: &impl Serialize) -> HttpResponse {
    HttpResponse::build(status).insert_header(NOT_KEPT).json(body)
}

fn ok(body: &impl Serialize) -> HttpResponse {
    private(StatusCode::OK, body)
}

pub(super) fn refused(error: CartError) -> ClassicRefusal {
    ClassicRefusal(error.into())
}

/// Adds one unit of a book to a cart.
pub(super) async fn insert(
    shop: Data<Shop>,
    request: HttpRequest,
    body: Bytes,
) -> Result<HttpResponse, actix_web::Error> {
    let (whose, book) = book_of_cart(&shop, &request, &body).await?;
    whose.fills(&shop, &request)?;
    shop.buying.carts.add_all(&whose.owner, &[(book, Quantity::ONE)]).await.map_err(refused)?;
    Ok(whose.answer(&shop, &request, ok(&Done::new("One more is in the cart."))))
}

/// Removes one unit of a book from a cart.
pub(super) async fn delete(
    shop: Data<Shop>,
    request: HttpRequest,
    body: Bytes,
) -> Result<HttpResponse, actix_web::Error> {
    let (whose, book) = book_of_cart(&shop, &request, &body).await?;
    shop.buying.carts.take_one(&whose.owner, &book).await.map_err(refused)?;
    Ok(whose.answer(&shop, &request, ok(&Done::new("One less is in the cart."))))
}

/// Returns the cart and the book that a request names.
async fn book_of_cart(
    shop: &Shop,
    request: &HttpRequest,
    body: &Bytes,
) -> Result<(CartOwner, Arc<Book>), actix_web::Error> {
    let params = read_params(request, body, &["userid", "item_name"])?;
    let (user, title) = (needed(&params, "userid")?, needed(&params, "item_name")?);
    let whose = whose(shop, request, user).await?;
    let book = shop.buying.carts.titled(title, &whose.seen()).await.map_err(refused)?;
    Ok((whose, book))
}

/// Lists the books in a cart.
pub(super) async fn list_all(
    shop: Data<Shop>,
    request: HttpRequest,
    body: Bytes,
) -> Result<HttpResponse, actix_web::Error> {
    let params = read_params(&request, &body, &["userid"])?;
    let whose = whose(&shop, &request, needed(&params, "userid")?).await?;
    let response = shop.buying.carts.lines(&whose.owner, &whose.seen()).await.map_err(refused)?;
    Ok(whose.answer(&shop, &request, ok(&CartLines { response })))
}

/// Lists the owners of carts with a book of a category.
pub(super) async fn list_category(
    _: Operator,
    shop: Data<Shop>,
    request: HttpRequest,
    body: Bytes,
) -> Result<HttpResponse, ClassicRefusal> {
    let params = read_params(&request, &body, &["category", "after"])?;
    let category = needed(&params, "category")?;
    let after = after(&params, "cart")?;
    let (response, next) =
        shop.buying.carts.owners_by_category(category, after.as_ref()).await.map_err(Problem::from)?;
    Ok(ok(&Owners { response, next: next.map(|key| key.name().to_owned()) }))
}

/// Returns where the next page starts: after the object of this kind that the parameter `after` names.
pub(super) fn after(params: &Params, kind: &str) -> Result<Option<Key>, Problem> {
    let wrong = |error: domain::NotValid| Problem::invalid("after", format!("after is wrong: {error}."));
    params.text("after")?.map(|name| Key::from_parts(kind, name).map_err(wrong)).transpose()
}

/// Adds several books to a cart, all or none.
pub(super) async fn add_to_cart(
    shop: Data<Shop>,
    request: HttpRequest,
    given: input::Json<AddToCart>,
) -> Result<HttpResponse, actix_web::Error> {
    let AddToCart { email, cart } = given.into_inner();
    let whose = whose(&shop, &request, email.as_str()).await?;
    if cart.is_empty() || cart.len() > Basket::MAX_LINES {
        let message = format!("cart: 1 to {} titles with a quantity each.", Basket::MAX_LINES);
        return Err(ClassicRefusal(Problem::invalid("cart", message)).into());
    }
    let mut additions = Vec::with_capacity(cart.len());
    for (title, quantity) in cart {
        additions.push((shop.buying.carts.titled(&title, &whose.seen()).await.map_err(refused)?, quantity));
    }
    whose.fills(&shop, &request)?;
    shop.buying.carts.add_all(&whose.owner, &additions).await.map_err(refused)?;
    Ok(super::users::show_cart(&shop, &request, email, &whose).await?)
}
