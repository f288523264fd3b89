//! The values of two headers. `X-Served-By` names the frontend and says whether its cache answered. `X-Replica` names the replica
//! that served the request.

use actix_web::http::header::HeaderValue;
use std::pin::Pin;
use tier_clients::serving_replica;

#[derive(Clone, Debug)]
pub struct ServedBy {
    /// For a response from the cache.
    hit: HeaderValue,
    /// For a response from a catalog.
    miss: HeaderValue,
    frontend: HeaderValue,
}

impl ServedBy {
    /// Creates the headers' values for the frontend `name`.
    pub fn new(name: &str) -> Self {
        Self {
            hit: header_value(&format!("{name}; cache=hit")),
            miss: header_value(&format!("{name}; cache=miss")),
            frontend: header_value(name),
        }
    }

    /// Returns the value of `X-Served-By` for an answer that came from the cache, or not.
    pub fn header_value(&self, hit: bool) -> HeaderValue {
        if hit { self.hit.clone() } else { self.miss.clone() }
    }

    /// Returns the result of `work`, and the value of `X-Replica` for it.
    pub async fn track_replica<T>(&self, work: Pin<&mut impl Future<Output = T>>) -> (T, HeaderValue) {
        let (result, replica) = serving_replica::track(work).await;
        (result, replica.map_or_else(|| self.frontend.clone(), |replica| header_value(replica.as_str())))
    }
}

fn header_value(text: &str) -> HeaderValue {
    // Names of replicas contain only letters.
    HeaderValue::from_str(text).unwrap_or_else(|_| HeaderValue::from_static("frontend"))
}
