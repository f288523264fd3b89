//! The server's end of a [`Call`]. The type of a handler's message gives its route, the callers that it allows, and its response.

use crate::endpoint::{Endpoint, internal};
use crate::guard::{Audience, authenticate};
use crate::input::{parse_json, parse_pairs, read_json};
use crate::reply::Refusal;
use actix_web::dev::Payload;
use actix_web::http::header::{CACHE_CONTROL, CONTENT_TYPE};
use actix_web::web::Bytes;
use actix_web::{FromRequest, HttpRequest, HttpResponse};
use domain::Problem;
use futures::future::{LocalBoxFuture, ready};
use percent_encoding::percent_decode_str;
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::marker::PhantomData;
use wire::call::{Blob, Body, Call, Method};

/// What the handler of the message `C` returns.
pub type CallResult<C> = Result<<C as Call>::Response, Refusal>;

/// Returns the endpoint of a handler. Its first argument is an extractor of actix-web, or a tuple of them.
pub fn handle<X, C, R>(handler: impl AsyncFn(X, C) -> Result<R, Refusal> + Clone + 'static) -> Endpoint
where
    X: FromRequest + 'static,
    C: Call + DeserializeOwned,
    R: IntoResponse<C::Response> + 'static,
{
    let respond = move |Message(message): Message<C>, context: X| {
        let handler = handler.clone();
        async move { handler(context, message).await.map(R::into_response) }
    };
    let endpoint = internal(C::ROUTE.path);
    let endpoint = match C::ROUTE.method {
        Method::Get => endpoint.read(respond),
        Method::Post => endpoint.post(respond),
        Method::Put => endpoint.put(respond),
        Method::Delete => endpoint.delete(respond),
    };
    if C::ROUTE.is_for_operators { endpoint.operator() } else { endpoint }
}

/// A message from a caller that its route allows.
struct Message<C>(C);

impl<C: Call + DeserializeOwned> FromRequest for Message<C> {
    type Error = actix_web::Error;
    type Future = LocalBoxFuture<'static, Result<Self, Self::Error>>;

    fn from_request(request: &HttpRequest, payload: &mut Payload) -> Self::Future {
        let audience = if C::ROUTE.is_for_operators { Audience::Operator } else { Audience::Replica };
        if let Err(error) = authenticate(request, audience) {
            return Box::pin(ready(Err(error)));
        }
        // With constant conditions, only one parser is compiled for each message. A message without fields needs no body.
        if const { size_of::<C>() == 0 } {
            Box::pin(ready(parse_json(b"null").map(Self).map_err(refuse)))
        } else if const { matches!(C::ROUTE.body, Body::Json) } {
            read_json(request, payload, |body| parse_json(body).map(Self))
        } else {
            let fields = address_fields(request);
            let bytes = Bytes::from_request(request, payload);
            Box::pin(async move {
                let mut message: C = parse_pairs(fields.as_bytes()).map_err(refuse)?;
                message.set_bytes(bytes.await?);
                Ok(Self(message))
            })
        }
    }
}

fn refuse(problem: Problem) -> actix_web::Error {
    Refusal(problem).into()
}

/// Returns the query, extended by the parameters of the path.
fn address_fields(request: &HttpRequest) -> String {
    let parameters = request.match_info().iter();
    let parameters = parameters.map(|(name, value)| (name, percent_decode_str(value).decode_utf8_lossy()));
    form_urlencoded::Serializer::new(request.query_string().to_owned()).extend_pairs(parameters).finish()
}

/// What a handler may return for the response `T`: the value itself, or its [`RawResponse`].
pub trait IntoResponse<T> {
    fn into_response(self) -> HttpResponse;
}

impl<T: Serialize> IntoResponse<T> for T {
    fn into_response(self) -> HttpResponse {
        HttpResponse::Ok().insert_header((CACHE_CONTROL, "no-store")).json(self)
    }
}

/// The response `T` as bytes, such as stored JSON that need not be parsed.
pub struct RawResponse<T> {
    media_type: &'static str,
    body: Bytes,
    response: PhantomData<T>,
}

impl<T> RawResponse<T> {
    pub fn from_json(json: String) -> Self {
        Self { media_type: "application/json", body: json.into(), response: PhantomData }
    }
}

impl RawResponse<Blob> {
    pub fn from_bytes(bytes: impl Into<Bytes>) -> Self {
        Self { media_type: "application/octet-stream", body: bytes.into(), response: PhantomData }
    }
}

impl<T> IntoResponse<T> for RawResponse<T> {
    fn into_response(self) -> HttpResponse {
        HttpResponse::Ok().insert_header((CONTENT_TYPE, self.media_type)).body(self.body)
    }
}
