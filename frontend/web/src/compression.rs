//! Compresses responses for clients that accept it.
//!
//! actix's `Compress` has a fixed, low quality, with which a page weighs a sixth more. Streams (events, long files) are not
//! compressed.
//!
//! The compressed length reveals something about secrets in the same response, such as a form's token next to search words that
//! an attacker chose. The attacker would have to watch the connection and make the visitor's browser send thousands of requests
//! with its cookie. The shop's cookies are `SameSite`, so another site could only do that by opening one window after another.

use actix_web::body::{BoxBody, MessageBody};
use actix_web::dev::{ServiceRequest, ServiceResponse};
use actix_web::http::header::{AcceptEncoding, CONTENT_ENCODING, CONTENT_TYPE, Encoding, HeaderMap, HeaderValue, VARY};
use actix_web::middleware::Next;
use actix_web::{Error, HttpMessage as _, HttpRequest};
use compression::Coding;

/// Minimum size of a compressed body, in bytes. Smaller ones fit into one packet anyway.
const MIN_BYTES: usize = 256;

/// Returns the best coding that the client accepts.
pub fn accepted_coding(request: &HttpRequest) -> Option<Coding> {
    let encoding = request.get_header::<AcceptEncoding>()?.negotiate([Encoding::brotli(), Encoding::gzip()].iter())?;
    Some(if encoding == Encoding::brotli() { Coding::Brotli } else { Coding::Gzip })
}

/// Compresses text responses, except streams and those that are compressed already.
pub async fn compressed<B>(request: ServiceRequest, next: Next<B>) -> Result<ServiceResponse<BoxBody>, Error>
where
    B: MessageBody + 'static,
{
    let response = next.call(request).await?.map_into_boxed_body();
    if response.headers().contains_key(CONTENT_ENCODING) || !is_text(response.headers()) {
        return Ok(response);
    }
    let coding = accepted_coding(response.request());
    Ok(response.map_body(|head, body| {
        let bytes = match body.try_into_bytes() {
            Ok(bytes) if bytes.len() >= MIN_BYTES => bytes,
            Ok(bytes) => return BoxBody::new(bytes),
            Err(stream) => return stream,
        };
        head.headers_mut().append(VARY, HeaderValue::from_static("accept-encoding"));
        match coding.and_then(|coding| Some((coding, coding.quick(&bytes)?))) {
            Some((coding, small)) => {
                head.headers_mut().insert(CONTENT_ENCODING, HeaderValue::from_static(coding.name()));
                BoxBody::new(small)
            }
            None => BoxBody::new(bytes),
        }
    }))
}

/// Whether the content is text or a drawing. Other pictures are compressed already.
fn is_text(headers: &HeaderMap) -> bool {
    let media = headers.get(CONTENT_TYPE).and_then(|value| value.to_str().ok()).unwrap_or_default();
    media.starts_with("text/") || media.contains("xml") || media.contains("json")
}

#[cfg(test)]
mod tests {
    use super::*;
    use actix_web::http::header::{ACCEPT_ENCODING, CONTENT_LENGTH};
    use actix_web::middleware::from_fn;
    use actix_web::test::{TestRequest, call_service, init_service};
    use actix_web::{App, HttpResponse, web};

    #[actix_web::test]
    async fn texts_are_compressed_but_small_bodies_and_pictures_are_not() {
        let answer = async |media: &'static str, bytes: usize| {
            let body =
                move || async move { HttpResponse::Ok().insert_header((CONTENT_TYPE, media)).body("a".repeat(bytes)) };
            let app = init_service(App::new().wrap(from_fn(compressed)).route("/", web::get().to(body))).await;
            let request = TestRequest::get().uri("/").insert_header((ACCEPT_ENCODING, "gzip, br"));
            call_service(&app, request.to_request()).await
        };
        let text = answer("text/html; charset=utf-8", 10_000).await;
        assert_eq!(text.headers().get(CONTENT_ENCODING), Some(&HeaderValue::from_static("br")));
        assert_eq!(text.headers().get(VARY), Some(&HeaderValue::from_static("accept-encoding")));
        assert!(text.headers().get(CONTENT_LENGTH).is_none_or(|length| length != "10000"));
        assert!(actix_web::body::to_bytes(text.into_body()).await.expect("a body").len() < 100);
        for (media, bytes) in [("text/html", MIN_BYTES - 1), ("image/png", 10_000)] {
            let plain = answer(media, bytes).await;
            assert_eq!(plain.headers().get(CONTENT_ENCODING), None, "{media}");
            assert_eq!(actix_web::body::to_bytes(plain.into_body()).await.expect("a body").len(), bytes);
        }
    }
}
