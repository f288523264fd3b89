//! `GET /api/openapi.json`: the APIs of this frontend as an OpenAPI 3.1 document.
//!
//! The schemas are derived from the types that are sent, the limits are the constants that the code checks, and the examples
//! are serialised like responses, so the document always matches the code. The paths come from the route table. `pages/docs.rs`
//! shows the document as a page.

pub(super) mod account;
pub(super) mod by_title;
pub(super) mod cart;
pub(super) mod classic;
mod describe;
pub(super) mod desk;
mod health;
pub(super) mod orders;
pub(super) mod shop_info;
pub(super) mod v1;

use actix_web::HttpResponse;
use actix_web::http::header::{CACHE_CONTROL, CONTENT_TYPE};
use actix_web::web::Data;
use serve::endpoint::Endpoint;
use shop::Shop;
use std::sync::LazyLock;
use utoipa::openapi::{InfoBuilder, LicenseBuilder, OpenApi, OpenApiBuilder, PathsBuilder};
use web::static_files::CACHE_ONE_MINUTE;

const DESCRIPTION: &str = "A bookshop on replicated catalogs and orders. \"Classic\" is the published bookstore API. \"v1\" is \
    for new programs: prices in cents, cursors, and RFC 9457 problems. A purchase happens once for each \
    `Idempotency-Key`: after a timeout or a 503, repeat the request with the same key. While the shop's disk is full, \
    any write can get 507, and has changed nothing.";

/// The OpenAPI document.
pub static DOCUMENT: LazyLock<OpenApi> = LazyLock::new(|| {
    let info =
        InfoBuilder::new().title("Bookend").version(env!("CARGO_PKG_VERSION")).description(Some(DESCRIPTION)).license(
            Some(LicenseBuilder::new().name("MIT OR Apache-2.0").identifier(Some("MIT OR Apache-2.0")).build()),
        );
    let describe = |paths, (scope, endpoints): (&str, Vec<Endpoint>)| {
        endpoints.iter().fold(paths, |paths, endpoint| {
            let (address, operations) = endpoint.descriptions();
            describe::path(paths, &format!("{scope}{address}"), operations)
        })
    };
    let paths = super::scopes(Vec::new()).into_iter().fold(health::paths(PathsBuilder::new()), describe);
    OpenApiBuilder::new()
        .info(info.build())
        .paths(paths)
        .components(Some(describe::components()))
        .tags(Some(describe::tags()))
        .build()
});

static TEXT: LazyLock<String> = LazyLock::new(|| DOCUMENT.to_json().expect("a document has a JSON form"));

/// Answers with the document, under the shop's name.
pub(super) async fn document(shop: Data<Shop>) -> HttpResponse {
    let title = format!(r#""title":{}"#, serde_json::json!(shop.settings.current().name()));
    HttpResponse::Ok()
        .insert_header((CONTENT_TYPE, "application/json"))
        .insert_header((CACHE_CONTROL, CACHE_ONE_MINUTE))
        .body(TEXT.replacen(r#""title":"Bookend""#, &title, 1))
}

#[cfg(test)]
mod tests {
    use super::DOCUMENT;
    use serde_json::Value;

    /// Collects `value` and all objects inside it.
    fn objects(value: &Value, found: &mut Vec<serde_json::Map<String, Value>>) {
        match value {
            Value::Object(object) => {
                found.push(object.clone());
                object.values().for_each(|inner| objects(inner, found));
            }
            Value::Array(list) => list.iter().for_each(|inner| objects(inner, found)),
            _ => (),
        }
    }

    #[test]
    fn the_schemas_are_exactly_those_that_are_referred_to() {
        let document = serde_json::to_value(&*DOCUMENT).expect("JSON");
        let mut all = Vec::new();
        objects(&document, &mut all);
        let mut used: Vec<String> = all
            .iter()
            .filter_map(|object| object.get("$ref")?.as_str()?.rsplit('/').next().map(str::to_owned))
            .collect();
        used.sort();
        used.dedup();
        let there: Vec<String> =
            document["components"]["schemas"].as_object().expect("schemas").keys().cloned().collect();
        assert_eq!(used, there);
    }

    #[test]
    fn every_answer_with_a_body_has_a_schema_and_an_example() {
        let document = serde_json::to_value(&*DOCUMENT).expect("JSON");
        for (path, operations) in document["paths"].as_object().expect("paths") {
            for (method, operation) in operations.as_object().expect("operations") {
                for (status, answer) in operation["responses"].as_object().expect("answers") {
                    let contents = answer["content"].as_object().expect("an answer has a body");
                    for (media, content) in contents {
                        let what = format!("{method} {path} {status} {media}");
                        assert!(content["schema"].is_object() && !content["example"].is_null(), "{what}: {content}");
                    }
                }
            }
        }
    }
}
