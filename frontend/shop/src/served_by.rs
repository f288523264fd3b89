//! The header `X-Served-By`, which names the frontend and says whether its cache answered.

use actix_web::http::header::HeaderValue;

/// The values of the header `X-Served-By`.
#[derive(Clone, Debug)]
pub struct ServedBy {
    /// For a response from the cache.
    pub hit: HeaderValue,
    /// For a response from a catalog.
    pub miss: HeaderValue,
}

impl ServedBy {
    /// Creates the header's values for the frontend `name`.
    pub fn new(name: &str) -> Self {
        let value = |cache: &str| {
            let text = format!("{name}; cache={cache}");
            // Names of replicas contain only letters.
            HeaderValue::from_str(&text).unwrap_or_else(|_| HeaderValue::from_static("frontend"))
        };
        Self { hit: value("hit"), miss: value("miss") }
    }

    /// Returns the value for an answer that came from the cache, or not.
    pub fn header_value(&self, hit: bool) -> HeaderValue {
        if hit { self.hit.clone() } else { self.miss.clone() }
    }
}
