//! Joins the JSON APIs of the storefront and the desk into one route table and one OpenAPI document.

use std::sync::LazyLock;
use storefront::api::{self, Scopes, openapi};
use utoipa::openapi::OpenApi;

pub(crate) static DOCUMENT: LazyLock<OpenApi> = LazyLock::new(|| {
    let mut document = openapi::build(scopes(), desk_api::SCHEMAS);
    // utoipa has no field for this section of OpenAPI 3.1, but writes whatever is among the extensions.
    document
        .extensions
        .get_or_insert_default()
        .insert("webhooks".into(), operations::describe_webhooks(web::openapi::DESK));
    document
});

pub(crate) fn scopes() -> Scopes {
    api::scopes(desk_api::endpoints(), operations::endpoints())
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
