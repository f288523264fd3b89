//! Builders for the OpenAPI descriptions of operations: parameters, responses with examples, and errors.

use domain::customer::Customer;
use domain::{IdempotencyKey, ItemId, Problem, ProblemKind, Quantity, Shortfall};
use public_api::classic::Failure;
use serde::Serialize;
use serde_json::{Value, json};
use serve::params::MAX_TEXT_LENGTH;
use utoipa::openapi::path::{
    HttpMethod, Operation, OperationBuilder, Parameter, ParameterBuilder, ParameterIn, PathItem,
};
use utoipa::openapi::request_body::{RequestBody, RequestBodyBuilder};
use utoipa::openapi::schema::{ObjectBuilder, OneOfBuilder, SchemaFormat, Type};
use utoipa::openapi::security::SecurityRequirement;
use utoipa::openapi::tag::{Tag, TagBuilder};
use utoipa::openapi::{
    Content, ContentBuilder, HeaderBuilder, PathsBuilder, Ref, RefOr, Required, ResponseBuilder, Schema,
};
use utoipa::{PartialSchema, ToSchema};

/// Tag of the classic API.
pub const CLASSIC: &str = "classic";
/// Tag of the API under `/api/v1`.
pub const V1: &str = "v1";
/// Tag of the API under `/api/v1/desk`.
pub const DESK: &str = "desk";
/// The name of the security scheme of API tokens.
pub const TOKEN: &str = "token";
/// Tag of the health endpoints, for the operator.
pub const HEALTH: &str = "health";

pub fn tags() -> Vec<Tag> {
    let tag = |name, description| TagBuilder::new().name(name).description(Some(description)).build();
    vec![
        tag(V1, "The API for new programs. Errors are RFC 9457 problems."),
        tag(CLASSIC, "The original bookstore API. Errors use its envelope, with the status in `validation_code`."),
        tag(
            DESK,
            "For tills, shipping tools and scripts. Send `Authorization: Bearer` with an API token from `/desk/tokens`. Every request is safe to retry. Errors are RFC 9457 problems.",
        ),
        tag(HEALTH, "The state of this frontend."),
    ]
}

pub type NamedSchema = (String, RefOr<Schema>);

pub fn named_schema<T: ToSchema>() -> NamedSchema {
    (T::name().into_owned(), T::schema())
}

pub fn reference<T: ToSchema>() -> RefOr<Schema> {
    RefOr::Ref(Ref::from_schema_name(T::name()))
}

fn example(value: &impl Serialize) -> Value {
    serde_json::to_value(value).expect("a body has a JSON form")
}

/// JSON content with the schema of `T` and `body` as its example.
fn content<T: ToSchema + Serialize>(body: &T) -> Content {
    ContentBuilder::new().schema(Some(reference::<T>())).example(Some(example(body))).build()
}

/// Schema of a whole number from `least` to `most`.
pub fn whole(least: u64, most: u64) -> ObjectBuilder {
    ObjectBuilder::new().schema_type(Type::Integer).minimum(Some(least)).maximum(Some(most))
}

/// Schema of an optional quantity in JSON. `null` means the same as no field.
pub fn quantity_or_null() -> OneOfBuilder {
    OneOfBuilder::new().item(reference::<Quantity>()).item(ObjectBuilder::new().schema_type(Type::Null))
}

/// Schema of a search text.
pub fn words() -> ObjectBuilder {
    ObjectBuilder::new().schema_type(Type::String).max_length(Some(MAX_TEXT_LENGTH))
}

/// A query parameter.
pub fn query(
    name: &str,
    needed: bool,
    schema: impl Into<RefOr<Schema>>,
    description: &str,
    example: impl Into<Value>,
) -> Parameter {
    let needed = if needed { Required::True } else { Required::False };
    parameter(name, ParameterIn::Query, schema, description, example).required(needed).build()
}

fn parameter(
    name: &str,
    place: ParameterIn,
    schema: impl Into<RefOr<Schema>>,
    description: &str,
    example: impl Into<Value>,
) -> ParameterBuilder {
    let (description, example) = (Some(description), Some(example.into()));
    ParameterBuilder::new()
        .name(name)
        .parameter_in(place)
        .schema(Some(schema))
        .description(description)
        .example(example)
}

/// The header `Idempotency-Key`.
pub fn key() -> Parameter {
    let description = "Identifies a purchase, so that a retry does not buy twice. If you omit it, the shop generates a key and returns it. Use a random value such as a UUID. A key returns its order only for the same books, customer and terms. Each session and each API token has its own keys.";
    let (schema, example) = (reference::<IdempotencyKey>(), "3f6d2f0e-7c1b-4e55-9a38-2b0d6a4f9c11");
    parameter("Idempotency-Key", ParameterIn::Header, schema, description, example).required(Required::False).build()
}

/// The header `Idempotency-Key`, where the caller has to choose it.
pub fn required_key(description: &str, example: &str) -> Parameter {
    let schema = reference::<IdempotencyKey>();
    parameter("Idempotency-Key", ParameterIn::Header, schema, description, example).required(Required::True).build()
}

/// A request body, as JSON or as a form.
pub fn body(json: ObjectBuilder, form: ObjectBuilder, example: &Value, description: &str) -> RequestBody {
    let content = |schema| ContentBuilder::new().schema(Some(schema)).example(Some(example.clone())).build();
    RequestBodyBuilder::new()
        .description(Some(description))
        .content("application/json", content(json))
        .content("application/x-www-form-urlencoded", content(form))
        .required(Some(Required::True))
        .build()
}

/// A JSON request body with the schema of `T` and `body` as its example.
pub fn json_body<T: ToSchema + Serialize>(body: &T, description: &str) -> RequestBody {
    RequestBodyBuilder::new()
        .description(Some(description))
        .content("application/json", content(body))
        .required(Some(Required::True))
        .build()
}

/// Like [`json_body`], for a body that may be omitted.
pub fn optional_json_body<T: ToSchema + Serialize>(body: &T, description: &str) -> RequestBody {
    let mut body = json_body(body, description);
    body.required = Some(Required::False);
    body
}

/// A JSON request body with the schema of `T`, a type that can't be serialised.
pub fn json_body_of<T: ToSchema>(example: &Value, description: &str) -> RequestBody {
    let content = ContentBuilder::new().schema(Some(reference::<T>())).example(Some(example.clone())).build();
    RequestBodyBuilder::new()
        .description(Some(description))
        .content("application/json", content)
        .required(Some(Required::True))
        .build()
}

fn file(example: &str) -> Content {
    let schema = ObjectBuilder::new().schema_type(Type::String).format(Some(SchemaFormat::Custom("binary".into())));
    ContentBuilder::new().schema(Some(schema)).example(Some(example.into())).build()
}

/// A request body that is a file.
pub fn file_body(example: &str, description: &str) -> RequestBody {
    let body = RequestBodyBuilder::new().description(Some(description)).required(Some(Required::True));
    body.content("application/octet-stream", file(example)).build()
}

/// A path parameter that is a UUID.
pub fn id(description: &str, example: &str) -> Parameter {
    let uuid = ObjectBuilder::new().schema_type(Type::String).format(Some(SchemaFormat::Custom("uuid".into())));
    part("id", uuid, description, example)
}

/// A path parameter.
pub fn part(name: &str, schema: impl Into<RefOr<Schema>>, description: &str, example: impl Into<Value>) -> Parameter {
    parameter(name, ParameterIn::Path, schema, description, example).required(Required::True).build()
}

/// An error response of an operation: its kind and detail.
pub type ErrorRow = (ProblemKind, &'static str);

/// Builder for the description of an operation.
#[must_use]
pub struct Described(OperationBuilder);

impl Described {
    /// Starts the description of an operation. Generated clients name the operation by `id`.
    pub fn new(tag: &str, id: &str, summary: &str, description: &str) -> Self {
        let operation = OperationBuilder::new().tag(tag).operation_id(Some(id)).summary(Some(summary));
        Self(operation.description(Some(description)))
    }

    /// States that it needs an API token.
    pub fn needs_token(self) -> Self {
        Self(self.0.security(SecurityRequirement::new(TOKEN, Vec::<String>::new())))
    }

    pub fn takes(self, parameters: impl IntoIterator<Item = Parameter>) -> Self {
        Self(parameters.into_iter().fold(self.0, OperationBuilder::parameter))
    }

    pub fn takes_body(self, body: RequestBody) -> Self {
        Self(self.0.request_body(Some(body)))
    }

    /// Adds a response with this status and example body.
    pub fn answers<T: ToSchema + Serialize>(self, status: u16, description: &str, body: &T) -> Self {
        self.add_response(status, description, "application/json", content(body))
    }

    /// Adds a 200 response with a text of this media type.
    pub fn answers_text(self, media: &str, description: &str, text: &str) -> Self {
        let content = ContentBuilder::new().schema(Some(String::schema())).example(Some(text.into())).build();
        self.add_response(200, description, media, content)
    }

    /// Adds a 200 response with a file of one of these media types. Generated clients must not decode it as text.
    pub fn answers_file(self, media: &[&str], description: &str, example: &str) -> Self {
        let response = ResponseBuilder::new().description(description);
        let response = media.iter().fold(response, |response, media| response.content(*media, file(example)));
        Self(self.0.response("200", response.build()))
    }

    /// Adds a 200 response with JSON that has no schema of its own.
    pub fn answers_object(self, description: &str, example: Value) -> Self {
        let object = ObjectBuilder::new().schema_type(Type::Object);
        let content = ContentBuilder::new().schema(Some(object)).example(Some(example)).build();
        self.add_response(200, description, "application/json", content)
    }

    /// Adds error responses in the classic envelope.
    pub fn refuses_classic(self, refusals: &[(u16, &str)]) -> Self {
        refusals.iter().fold(self, |all, (status, description)| {
            all.add_response(*status, description, "application/json", content(&Failure::new(*status, *description)))
        })
    }

    /// Adds error responses with problems.
    pub fn refuses(self, refusals: &[ErrorRow]) -> Self {
        refusals
            .iter()
            .fold(self, |all, (kind, description)| all.refuses_as(Problem::definite(kind.clone(), *description)))
    }

    /// Adds an error response with this problem.
    pub fn refuses_as(self, problem: Problem) -> Self {
        let problem = Problem { request_id: Some("8c0f3d5e".into()), ..problem };
        self.add_response(problem.status, &problem.detail, "application/problem+json", content(&problem))
    }

    fn add_response(self, status: u16, description: &str, media: &str, content: Content) -> Self {
        let mut answer = ResponseBuilder::new().description(description).content(media, content);
        if status == 201 {
            let address = HeaderBuilder::new().schema(Some(String::schema())).description(Some("The new address."));
            answer = answer.header("Location", address.build());
        }
        if matches!(status, 429 | 503 | 507) {
            let seconds =
                HeaderBuilder::new().schema(Some(whole(1, 60))).description(Some("Seconds until the next attempt."));
            answer = answer.header("Retry-After", seconds.build());
        }
        Self(self.0.response(status.to_string(), answer.build()))
    }
}

impl From<Described> for Operation {
    fn from(described: Described) -> Self {
        described.0.build()
    }
}

/// Adds a path with the operation of each method.
pub fn path(
    paths: PathsBuilder,
    path: &str,
    operations: impl IntoIterator<Item = (&'static str, Operation)>,
) -> PathsBuilder {
    let method = |name| match name {
        "GET" => HttpMethod::Get,
        "POST" => HttpMethod::Post,
        "PUT" => HttpMethod::Put,
        "DELETE" => HttpMethod::Delete,
        other => unreachable!("no endpoint has the method {other}"),
    };
    operations.into_iter().fold(paths, |paths, (name, operation)| {
        // The builder merges items with the same path.
        paths.path(path, PathItem::new(method(name), operation))
    })
}

/// Example of a customer.
pub fn customer() -> Customer {
    let address = json!({"street": "Kurfürstendamm 1", "postal_code": "10719", "city": "Berlin", "country": "DE"});
    let customer =
        json!({"name": "Ada Lovelace", "email": "ada@example.org", "address": address, "payment": "invoice"});
    serde_json::from_value(customer).expect("a customer")
}

/// Example of a line that asks for two copies.
/// Example of a line with too little stock.
pub fn short(item: u32, left: Option<u64>) -> Shortfall {
    Shortfall { item: ItemId(item), requested: Quantity::try_from(2).expect("a quantity"), left, on_sale: None }
}
