//! `GET /api/openapi.json`: the APIs of this frontend as an OpenAPI 3.1 document.
//!
//! The schemas are derived from the types that are sent, the limits are the constants that the code checks, and the examples
//! are serialised like responses, so the document always matches the code. The paths come from the route table. `pages/docs.rs`
//! shows the document as a page.

pub(super) mod account;
pub(super) mod by_title;
pub(super) mod cart;
pub(super) mod classic;
mod health;
pub(super) mod orders;
mod schemas;
pub(super) mod shop_info;
pub(super) mod v1;

use actix_web::HttpResponse;
use actix_web::http::header::{CACHE_CONTROL, CONTENT_TYPE};
use actix_web::web::Data;
use serve::endpoint::Endpoint;
use shop::Shop;
use std::sync::{LazyLock, OnceLock};
use utoipa::openapi::{InfoBuilder, LicenseBuilder, OpenApi, OpenApiBuilder, PathsBuilder};
use web::openapi::{self, NamedSchema};
use web::static_files::CACHE_ONE_MINUTE;

const DESCRIPTION: &str = "A bookshop with replicated catalogs and orders. \"Classic\" is the original bookstore \
    API. \"v1\" is for new clients, and uses prices in cents, cursors and RFC 9457 problems. Each `Idempotency-Key` \
    makes at most one purchase, so after a timeout or a 503, retry with the same key. While the shop's disk is full, \
    any write may fail with 507, in which case nothing was changed.";

/// The document, which the handlers need as application data. It is built when it is first read.
pub type ApiDocument = &'static LazyLock<OpenApi>;

/// Describes these endpoints. `more_schemas` are those of other crates.
pub fn build(scopes: super::Scopes, more_schemas: &[fn() -> NamedSchema]) -> OpenApi {
    let info =
        InfoBuilder::new().title("Bookend").version(env!("CARGO_PKG_VERSION")).description(Some(DESCRIPTION)).license(
            Some(LicenseBuilder::new().name("MIT OR Apache-2.0").identifier(Some("MIT OR Apache-2.0")).build()),
        );
    let describe = |paths, (scope, endpoints): (&str, Vec<Endpoint>)| {
        endpoints.iter().fold(paths, |paths, endpoint| {
            let (address, operations) = endpoint.descriptions();
            openapi::path(paths, &format!("{scope}{address}"), operations)
        })
    };
    let paths = scopes.into_iter().fold(health::paths(PathsBuilder::new()), describe);
    OpenApiBuilder::new()
        .info(info.build())
        .paths(paths)
        .components(Some(schemas::components(more_schemas)))
        .tags(Some(openapi::tags()))
        .build()
}

/// Answers with the document, under the shop's name.
pub(super) async fn document(shop: Data<Shop>, document: Data<ApiDocument>) -> HttpResponse {
    static TEXT: OnceLock<String> = OnceLock::new();
    let text = TEXT.get_or_init(|| document.to_json().expect("a document has a JSON form"));
    let title = format!(r#""title":{}"#, serde_json::json!(shop.settings.current().name()));
    HttpResponse::Ok()
        .insert_header((CONTENT_TYPE, "application/json"))
        .insert_header((CACHE_CONTROL, CACHE_ONE_MINUTE))
        .body(text.replacen(r#""title":"Bookend""#, &title, 1))
}
