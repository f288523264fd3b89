//! `/api/docs`: the documentation of the APIs. It is generated from the OpenAPI document, so the two always agree.
//!
//! The page has everything without a script, so the browser's own search finds it. Each operation and schema has an anchor.

use crate::api::openapi::ApiDocument;
use actix_web::http::StatusCode;
use actix_web::web::Data;
use actix_web::{HttpRequest, HttpResponse};
use askama::Template;
use serde_json::Value;
use std::sync::OnceLock;
use web::page::{Frame, page};
use web::static_files::ABOUT_STYLE_HREF;

#[derive(Template)]
#[template(path = "pages/docs.html")]
struct DocsPage {
    frame: Frame,
    document: &'static str,
    about: Vec<Piece>,
    groups: &'static [Group],
    schemas: &'static [SchemaWords],
}

/// A piece of a text: code or plain words.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Piece {
    code: bool,
    text: String,
}

struct Group {
    name: String,
    about: Vec<Piece>,
    operations: Vec<OperationWords>,
}

struct OperationWords {
    id: String,
    method: String,
    path: String,
    summary: String,
    about: Vec<Piece>,
    parameters: Vec<Part>,
    body: Option<Answer>,
    answers: Vec<Answer>,
}

/// A parameter, or a field of a schema.
struct Part {
    name: String,
    place: String,
    needed: bool,
    kind: String,
    /// The link to the schema on this page; empty if it is not there.
    href: String,
    about: Vec<Piece>,
    example: String,
}

struct Answer {
    status: String,
    about: Vec<Piece>,
    media: String,
    schema: String,
    href: String,
    example: String,
}

struct SchemaWords {
    name: String,
    kind: String,
    about: Vec<Piece>,
    fields: Vec<Part>,
}

static GROUPS: OnceLock<Vec<Group>> = OnceLock::new();
static SCHEMAS: OnceLock<Vec<SchemaWords>> = OnceLock::new();

pub(super) async fn docs(request: HttpRequest, document: Data<ApiDocument>) -> HttpResponse {
    let json = || serde_json::to_value(&***document.get_ref()).expect("a document has a JSON form");
    let about = document.info.description.as_deref().unwrap_or_default();
    page(
        StatusCode::OK,
        &DocsPage {
            frame: Frame { style: &ABOUT_STYLE_HREF, ..Frame::titled(&request, "API") },
            document: "/api/openapi.json",
            about: pieces(about),
            groups: GROUPS.get_or_init(|| groups(&json())),
            schemas: SCHEMAS.get_or_init(|| schemas(&json())),
        },
    )
}

fn groups(document: &Value) -> Vec<Group> {
    let group = |tag: &Value| Group {
        name: text(&tag["name"]),
        about: pieces(&text(&tag["description"])),
        operations: operations(document, &tag["name"]),
    };
    document["tags"].as_array().into_iter().flatten().map(group).collect()
}

fn operations(document: &Value, tag: &Value) -> Vec<OperationWords> {
    let paths = ["paths", "webhooks"].into_iter().filter_map(|section| document[section].as_object()).flatten();
    let all = paths.flat_map(|(path, item)| {
        item.as_object().into_iter().flatten().map(move |(method, operation)| (path, method, operation))
    });
    all.filter(|(_, _, operation)| operation["tags"].as_array().is_some_and(|tags| tags.contains(tag)))
        .map(|(path, method, operation)| OperationWords {
            id: text(&operation["operationId"]),
            method: method.to_uppercase(),
            path: path.clone(),
            summary: text(&operation["summary"]),
            about: pieces(&text(&operation["description"])),
            parameters: operation["parameters"].as_array().into_iter().flatten().map(parameter).collect(),
            body: operation.get("requestBody").map(|body| answer("", body)),
            answers: operation["responses"].as_object().into_iter().flatten().map(|(s, a)| answer(s, a)).collect(),
        })
        .collect()
}

fn parameter(parameter: &Value) -> Part {
    let schema = &parameter["schema"];
    Part {
        name: text(&parameter["name"]),
        place: text(&parameter["in"]),
        needed: parameter["required"] == true,
        kind: kind(schema),
        href: href(schema),
        about: pieces(&text(&parameter["description"])),
        example: shown(&parameter["example"]),
    }
}

fn answer(status: &str, answer: &Value) -> Answer {
    let contents = || answer["content"].as_object().into_iter().flatten();
    let media: Vec<&str> = contents().map(|(media, _)| media.as_str()).collect();
    let content = contents().next().map_or(&Value::Null, |(_, content)| content);
    Answer {
        status: status.to_owned(),
        about: pieces(&text(&answer["description"])),
        media: media.join(" or "),
        schema: kind(&content["schema"]),
        href: href(&content["schema"]),
        example: shown(&content["example"]),
    }
}

fn schemas(document: &Value) -> Vec<SchemaWords> {
    let all = document["components"]["schemas"].as_object().into_iter().flatten();
    all.map(|(name, schema)| SchemaWords {
        name: name.clone(),
        kind: kind(schema),
        about: pieces(&text(&schema["description"])),
        fields: fields(schema),
    })
    .collect()
}

fn fields(schema: &Value) -> Vec<Part> {
    let needed = |name: &str| schema["required"].as_array().is_some_and(|all| all.iter().any(|one| one == name));
    let properties = schema["properties"].as_object().into_iter().flatten();
    let field = |(name, schema): (&String, &Value)| Part {
        name: name.clone(),
        place: String::new(),
        needed: needed(name),
        kind: kind(schema),
        href: href(schema),
        about: pieces(&text(&schema["description"])),
        example: String::new(),
    };
    properties.map(field).collect()
}

/// Describes what a schema allows: `integer from 1 to 1000`, `list of Book`, `ItemId`.
fn kind(schema: &Value) -> String {
    if let Some(name) = schema_name(schema) {
        return name.to_owned();
    }
    if let Some(either) = schema["oneOf"].as_array() {
        return either.iter().map(kind).collect::<Vec<_>>().join(" or ");
    }
    let name = match &schema["type"] {
        Value::Array(names) => names.iter().filter_map(Value::as_str).collect::<Vec<_>>().join(" or "),
        Value::String(name) if name == "array" => return format!("list of {}", kind(&schema["items"])),
        name => text(name),
    };
    let bound = |name: &str, words: &str| schema.get(name).map(|bound| format!(" {words} {}", shown(bound)));
    let bounds = [
        bound("format", "in format"),
        bound("minimum", "from"),
        bound("maximum", "to"),
        bound("minLength", "of at least"),
        bound("maxLength", "of at most").map(|words| words + " characters"),
        bound("pattern", "like"),
        bound("default", "with default"),
    ];
    // The number of bits is only for code generators.
    let bounds = bounds.into_iter().flatten().filter(|words| !words.contains("int"));
    bounds.fold(name, |all, one| all + &one)
}

fn schema_name(schema: &Value) -> Option<&str> {
    schema["$ref"].as_str()?.rsplit('/').next()
}

fn href(schema: &Value) -> String {
    let named = schema_name(schema).or_else(|| schema_name(&schema["items"]));
    named.or_else(|| schema_name(&schema["oneOf"][0])).map_or_default(|name| format!("#{name}"))
}

fn text(value: &Value) -> String {
    value.as_str().unwrap_or_default().to_owned()
}

/// Formats a value for readers.
fn shown(value: &Value) -> String {
    match value {
        Value::Null => String::new(),
        Value::String(text) => text.clone(),
        Value::Object(_) | Value::Array(_) => serde_json::to_string_pretty(value).unwrap_or_default(),
        other => other.to_string(),
    }
}

/// Splits a text into code and plain words.
fn pieces(sentence: &str) -> Vec<Piece> {
    let parts = sentence.split('`').enumerate().filter(|(_, text)| !text.is_empty());
    parts.map(|(index, text)| Piece { code: index % 2 == 1, text: text.to_owned() }).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn a_schema_is_described_in_a_few_words() {
        for (schema, words) in [
            (json!({"type": "integer", "format": "int64", "minimum": 1, "maximum": 9}), "integer from 1 to 9"),
            (json!({"$ref": "#/components/schemas/Book"}), "Book"),
            (json!({"type": "array", "items": {"$ref": "#/components/schemas/Book"}}), "list of Book"),
            (json!({"oneOf": [{"$ref": "#/components/schemas/Book"}, {"type": "null"}]}), "Book or null"),
            (json!({"type": ["string", "null"]}), "string or null"),
        ] {
            assert_eq!(kind(&schema), words);
        }
    }

    #[test]
    fn every_operation_of_the_document_is_on_the_page_once() {
        let document = json!(crate::api::openapi::build(crate::api::scopes(Vec::new(), Vec::new()), &[]));
        let groups = groups(&document);
        let paths = document["paths"].as_object().expect("paths");
        let documented: usize = paths.values().map(|item| item.as_object().expect("operations").len()).sum();
        let shown: Vec<&str> = groups.iter().flat_map(|group| &group.operations).map(|one| one.id.as_str()).collect();
        let distinct: std::collections::BTreeSet<&str> = shown.iter().copied().collect();
        assert_eq!((shown.len(), distinct.len()), (documented, documented), "{shown:?}");
    }
}
