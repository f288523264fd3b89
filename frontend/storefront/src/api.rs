//! The JSON APIs: the classic API, whose bodies stay byte for byte as published, and [`v1`].
//!
//! A handler reads the parameters (`serve::params`), calls one service and writes one body. It makes no decisions.

mod buy;
mod carts;
mod import_settings;
mod keyed;
mod lookup;
pub mod openapi;
mod products;
mod push;
mod search;
mod users;
mod v1;
mod whose;

use actix_web::HttpResponse;
use actix_web::http::header;
use actix_web::web::{Bytes, Data, ServiceConfig};
use domain::Problem;
use openapi::{by_title, classic as docs};
use serve::endpoint::{self, Endpoint, at, classic};
use serve::{ClassicRefusal, handle};
use shop::Shop;
use shop::admin::sample_shop::is_sample_shop;
use shop::books::browse::Found;
use shop::people::accounts::invitation;
use std::pin::Pin;
use web::{headers, visitor};
use wire::call::SCOPE;
use wire::calls::{FinishChecking, IsSampleShop, ReadInvitation};

/// Maximum size of a push from another replica, in bytes.
const PUSH_BYTES: usize = 4 * 1024 * 1024;

/// Path prefixes with their endpoints.
pub type Scopes = [(&'static str, Vec<Endpoint>); 3];

/// Registers the APIs and the endpoints for other tiers. They are outside the pages' scope, so that the most frequent requests
/// skip middleware that only pages need.
pub fn routes(config: &mut ServiceConfig, shop: &Data<Shop>, scopes: Scopes) {
    for (scope, endpoints) in scopes {
        let add = |config: &mut ServiceConfig| {
            endpoint::register(config, endpoints, |resource| resource.app_data(shop.clone()));
        };
        match scope {
            "" => add(config),
            scope => drop(config.service(actix_web::web::scope(scope).configure(add))),
        }
    }
}

/// All endpoints of the APIs, by path prefix. A router has each prefix once, so the arguments add those of other crates.
pub fn scopes(more_v1: Vec<Endpoint>, more_internal: Vec<Endpoint>) -> Scopes {
    let internal =
        internal_endpoints().into_iter().chain(more_internal).map(|endpoint| endpoint.within(SCOPE)).collect();
    [("/api/v1", v1::endpoints().into_iter().chain(more_v1).collect()), ("", classic_endpoints()), (SCOPE, internal)]
}

fn internal_endpoints() -> Vec<Endpoint> {
    vec![
        handle(push::items).body_up_to(PUSH_BYTES),
        handle(push::sign_outs).body_up_to(PUSH_BYTES),
        handle(import_settings::read).and(handle(import_settings::store_layout)),
        handle(async |shop: Data<Shop>, _: ReadInvitation| {
            Ok(invitation::issue(&shop).await.map_err(Problem::from)?)
        }),
        handle(async |shop: Data<Shop>, FinishChecking(by): FinishChecking| {
            Ok(Box::pin(shop::admin::check::finish(&shop, None, &by)).await?)
        }),
        handle(async |shop: Data<Shop>, _: IsSampleShop| Ok(is_sample_shop(&shop).await?)),
    ]
}

fn classic_endpoints() -> Vec<Endpoint> {
    vec![
        classic("/lookup").read(lookup::lookup).described(docs::lookup),
        classic("/search").read(search::search).described(docs::search),
        // No HEAD: it must never buy.
        classic("/buy")
            .log_only_failures()
            .get(buy::buy)
            .described(docs::buy_by_get)
            .post(buy::buy)
            .described(docs::buy_by_post),
        classic("/api/insert").post(carts::insert).described(by_title::insert),
        classic("/api/delete").post(carts::delete).described(by_title::delete),
        classic("/api/list_all").post(carts::list_all).described(by_title::list_all),
        classic("/api/list_category").post(carts::list_category).operator().described(by_title::list_category),
        classic("/addtocart").post(carts::add_to_cart).described(by_title::add_to_cart),
        classic("/productslist").read(products::list).described(by_title::products),
        classic("/product")
            .read(products::show)
            .described(by_title::product)
            .post(products::add)
            .operator()
            .described(by_title::add_product),
        classic("/createuser").post(users::create).described(by_title::create_user),
        classic("/user").read(users::show).described(by_title::user).post(users::store).described(by_title::store_user),
        classic("/userslist").read(users::list).operator().described(by_title::users_list),
        at("/api/openapi.json").read(openapi::document).described(openapi::v1::document),
    ]
}

/// Returns a response with a body that is already serialised.
fn ready(shop: &Shop, found: Found<Bytes>) -> HttpResponse {
    let mut answer = HttpResponse::Ok();
    answer
        .insert_header((header::CONTENT_TYPE, header::HeaderValue::from_static("application/json")))
        .insert_header((headers::SERVED_BY, shop.system.served_by.header_value(found.hit)));
    visitor::mark_stale(&mut answer, found.stale);
    answer.body(found.value)
}

/// Returns the response or the refusal of `handler`, with the header that names the replica that served it.
async fn with_replica_header(
    shop: &Shop,
    handler: Pin<&mut impl Future<Output = Result<HttpResponse, ClassicRefusal>>>,
) -> HttpResponse {
    let (result, replica) = shop.system.served_by.track_replica(handler).await;
    let mut response = result.unwrap_or_else(HttpResponse::from_error);
    response.headers_mut().insert(headers::REPLICA, replica);
    response
}
