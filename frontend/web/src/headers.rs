//! Response headers, and the names of the frontend's own.
//!
//! The content security policy forbids what pages do not need: scripts from other sites, frames, and forms to other sites.

use crate::visitor;
use actix_web::Error;
use actix_web::body::MessageBody;
use actix_web::dev::{ServiceRequest, ServiceResponse};
use actix_web::http::header::{CACHE_CONTROL, HeaderName, HeaderValue, STRICT_TRANSPORT_SECURITY};
use actix_web::middleware::{DefaultHeaders, Next};

/// Header that names the frontend, and whether it answered from its cache.
pub const SERVED_BY: HeaderName = HeaderName::from_static("x-served-by");

/// Header that names the catalog or order replica that served the request, or the frontend if it needed none.
pub const REPLICA: HeaderName = HeaderName::from_static("x-replica");

/// Header for responses that no cache may store: they are private, or their address is a secret.
pub const NOT_KEPT: (HeaderName, HeaderValue) = (CACHE_CONTROL, HeaderValue::from_static("no-store"));

/// The content security policy of the pages.
pub const POLICY: &str = "default-src 'self'; img-src 'self' data:; style-src 'self'; script-src 'self'; \
                          base-uri 'none'; form-action 'self'; frame-ancestors 'none'";

/// Returns the default headers of pages and their parts; a handler may set others. `serve` adds the headers of all servers.
pub fn for_pages() -> DefaultHeaders {
    DefaultHeaders::new()
        .add(("content-security-policy", POLICY))
        .add(("x-frame-options", "DENY"))
        .add(("referrer-policy", "same-origin"))
        .add(("cross-origin-opener-policy", "same-origin"))
        .add(("cross-origin-resource-policy", "same-origin"))
        .add(("permissions-policy", "camera=(), geolocation=(), microphone=(), payment=()"))
}

/// For half a year, a browser that connected by HTTPS uses nothing else, so that an attacker can't downgrade it to a readable
/// connection.
const ENCRYPTED: HeaderValue = HeaderValue::from_static("max-age=15552000");

/// Adds `Strict-Transport-Security` (RFC 6797) to responses over HTTPS. Browsers ignore it over plain HTTP, where an attacker
/// could have added it.
pub async fn add_hsts<B: MessageBody>(request: ServiceRequest, next: Next<B>) -> Result<ServiceResponse<B>, Error> {
    let is_https = visitor::is_https(request.request());
    let mut response = next.call(request).await?;
    if is_https {
        response.headers_mut().insert(STRICT_TRANSPORT_SECURITY, ENCRYPTED);
    }
    Ok(response)
}
