//! The address of Stripe's API, and the HTTP client that sends requests there.

use super::API_VERSION;
use super::key::Key;
use super::request::{Method, Request};
use super::response::Response;
use crate::Failure;
use reqwest::header::{CONTENT_TYPE, DATE};
use reqwest::{Client, RequestBuilder, redirect};
use std::error::Error;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::OnceCell;
use url::{Host, Url};

const STRIPE_URL: &str = "https://api.stripe.com";
const CONNECT_TIMEOUT: Duration = Duration::from_secs(3);
/// The time limit of a request, from connecting to the end of the response.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(10);
/// Routers drop idle connections without notice, and the next request would wait for its timeout.
const IDLE_TIMEOUT: Duration = Duration::from_secs(30);
/// A page of 100 sessions has less than a megabyte.
const MAX_RESPONSE_BYTES: usize = 4 << 20;

/// Where requests go. Clones share their connections.
#[derive(Clone, Debug)]
pub struct StripeApi(Arc<Shared>);

#[derive(Debug)]
struct Shared {
    base: Url,
    destination: Destination,
    /// Built for the first request, so that a shop without online payment needs no certificates.
    client: OnceCell<Client>,
}

#[derive(Clone, Copy, Debug)]
enum Destination {
    Stripe,
    Simulation,
    Nowhere,
}

impl StripeApi {
    /// Stripe itself.
    pub fn official() -> Self {
        Self::new(Url::parse(STRIPE_URL).expect("a valid address"), Destination::Stripe)
    }

    /// Sends nothing: every request fails as if Stripe were down.
    pub fn disconnected() -> Self {
        Self::new(Url::parse(STRIPE_URL).expect("a valid address"), Destination::Nowhere)
    }

    /// A simulation of Stripe on this machine, as the variable `STRIPE_API_URL` names it. Does not connect.
    ///
    /// # Errors
    /// If the text is not an HTTP or HTTPS address on the loopback interface.
    pub fn from_override(url: &str) -> Result<Self, String> {
        let is_plain = |url: &Url| {
            url.username().is_empty() && url.password().is_none() && url.query().is_none() && url.fragment().is_none()
        };
        match Url::parse(url) {
            Ok(url) if matches!(url.scheme(), "http" | "https") && is_loopback(&url) && is_plain(&url) => {
                Ok(Self::new(url, Destination::Simulation))
            }
            _ => Err("STRIPE_API_URL must be an address on this machine, such as http://127.0.0.1:12111; \
                      unset it to use Stripe"
                .into()),
        }
    }

    fn new(base: Url, destination: Destination) -> Self {
        Self(Arc::new(Shared { base, destination, client: OnceCell::new() }))
    }

    /// Whether this is a simulation, and not Stripe.
    pub fn is_override(&self) -> bool {
        matches!(self.0.destination, Destination::Simulation)
    }

    /// Sends a request once, and returns the response, whatever its status.
    pub(super) async fn send(&self, request: &Request, key: &Key) -> Result<Response, Failure> {
        if matches!(self.0.destination, Destination::Nowhere) {
            return Err(Failure::Unavailable("a rehearsal does not call Stripe".into()));
        }
        let client = self.0.client.get_or_try_init(|| build_client(self.0.base.scheme() == "https")).await?;
        let builder = self.prepare(client, request).bearer_auth(key.secret());
        receive(builder.send().await.map_err(|error| network_failure(&error))?).await
    }

    fn prepare(&self, client: &Client, request: &Request) -> RequestBuilder {
        let mut url = self.0.base.clone();
        url.path_segments_mut().expect("an HTTP address has a path").pop_if_empty().push("v1").extend(&request.path);
        let parameters = request.encoded_parameters();
        let mut builder = match request.method {
            Method::Get => {
                url.set_query(Some(parameters.as_str()).filter(|query| !query.is_empty()));
                client.get(url)
            }
            Method::Post => client.post(url).header(CONTENT_TYPE, "application/x-www-form-urlencoded").body(parameters),
        };
        if let Some(key) = &request.idempotency_key {
            builder = builder.header("Idempotency-Key", key);
        }
        builder.header("Stripe-Version", API_VERSION)
    }
}

/// Whether an address is on this machine.
pub(super) fn is_loopback(url: &Url) -> bool {
    match url.host() {
        Some(Host::Domain(name)) => name == "localhost",
        Some(Host::Ipv4(address)) => address.is_loopback(),
        Some(Host::Ipv6(address)) => address.is_loopback(),
        None => false,
    }
}

async fn build_client(uses_tls: bool) -> Result<Client, Failure> {
    let builder = if uses_tls {
        let result = tokio::task::spawn_blocking(web_client::with_system_roots).await;
        let result = result.unwrap_or(Err("the HTTPS certificates could not be read"));
        result.map_err(|reason| Failure::Unavailable(reason.into()))?
    } else {
        web_client::plain()
    };
    builder
        .user_agent(concat!("Bookend/", env!("CARGO_PKG_VERSION")))
        .redirect(redirect::Policy::none())
        .connect_timeout(CONNECT_TIMEOUT)
        .timeout(REQUEST_TIMEOUT)
        .pool_idle_timeout(IDLE_TIMEOUT)
        .build()
        .map_err(|error| network_failure(&error))
}

async fn receive(mut incoming: reqwest::Response) -> Result<Response, Failure> {
    let headers = incoming.headers();
    let is_true = |name: &str| headers.get(name).is_some_and(|value| value == "true");
    let mut response = Response {
        status: incoming.status().as_u16(),
        date: headers.get(DATE).and_then(|date| date.to_str().ok()).map(str::to_owned),
        is_replay: is_true("Idempotent-Replayed"),
        should_retry: is_true("Stripe-Should-Retry"),
        body: Vec::new(),
    };
    while let Some(chunk) = incoming.chunk().await.map_err(|error| network_failure(&error))? {
        if response.body.len() + chunk.len() > MAX_RESPONSE_BYTES {
            return Err(Failure::Unreadable("Stripe sent too large a response".into()));
        }
        response.body.extend_from_slice(&chunk);
    }
    Ok(response)
}

/// Names the innermost cause, such as a refused connection. The outer errors only repeat the address.
fn network_failure(error: &reqwest::Error) -> Failure {
    if error.is_timeout() {
        return Failure::Unavailable("Stripe did not answer in time".into());
    }
    let mut cause: &dyn Error = error;
    while let Some(source) = cause.source() {
        cause = source;
    }
    Failure::Unavailable(format!("the connection to Stripe failed: {cause}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn override_may_be_any_loopback_address() {
        for url in ["http://127.0.0.1:12111", "https://localhost/stripe/", "http://[::1]:1", "http://127.1.2.3"] {
            assert!(StripeApi::from_override(url).is_ok_and(|api| api.is_override()), "{url}");
        }
        assert!(!StripeApi::official().is_override());
    }

    #[test]
    fn override_is_refused_for_anything_else() {
        let urls = [
            "",
            "localhost:12111",
            "ftp://127.0.0.1",
            "https://pay.example",
            "http://192.0.2.1",
            "http://localhost.example",
            "http://127.0.0.1@pay.example",
            "http://ada:secret@127.0.0.1",
            "http://127.0.0.1/?a",
        ];
        for url in urls {
            assert!(StripeApi::from_override(url).is_err(), "{url}");
        }
    }
}
