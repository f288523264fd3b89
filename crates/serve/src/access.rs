//! The middleware of every request: request id, access log, metrics, style of unhandled errors, and security and cache headers.
//!
//! It is one middleware because the order matters: inner code needs the id, and the logged status must be the one that is sent.
//! It also runs for cached responses, so it makes no system calls: fast successful reads are counted, but not logged.

use crate::certificate::CHALLENGE_PREFIX;
use crate::connection_slots::Connection;
use crate::framing::leave_out_chunks;
use crate::head_timeout::Exchange;
use crate::origin::https_address;
use crate::recent::Responses;
use crate::reply::{Explanation, Refusal, restyle};
use crate::request_id::{self, RequestId};
use crate::{arriving, guard, version};
use actix_web::body::{BoxBody, MessageBody};
use actix_web::dev::{Service, ServiceRequest, ServiceResponse, Transform, forward_ready};
use actix_web::http::StatusCode;
use actix_web::http::header::{
    CACHE_CONTROL, CONTENT_SECURITY_POLICY, HeaderName, HeaderValue, LOCATION, X_CONTENT_TYPE_OPTIONS,
};
use actix_web::{Error, HttpRequest, HttpResponse};
use domain::ProblemKind;
use futures::FutureExt as _;
use futures::future::{LocalBoxFuture, Ready, ready};
use metrics::{Counter, Histogram};
use std::cell::RefCell;
use std::rc::Rc;
use std::sync::Arc;
use std::time::{Duration, Instant};

/// Each peer requests these several times a second, so they are logged at `debug`.
const PROBES: [&str; 3] = ["/healthz", "/readyz", "/metrics"];

/// The prefix of batch calls between tiers. The frontend logs the requests in a batch.
const INTERNAL_PREFIX: &str = "/internal/";

/// The default `Content-Security-Policy`: a browser must not run or embed anything.
const DEFAULT_CONTENT_POLICY: &str = "default-src 'none'; frame-ancestors 'none'";

/// The default `Cache-Control`: a cache must revalidate before each use. Stock and prices change at any time, and without this
/// header RFC 9111 lets a cache keep a response as long as it likes, even a 404.
const DEFAULT_CACHE_CONTROL: &str = "no-cache";

/// Slower requests are logged at `info`, except probes and internal calls.
const MIN_SLOW: Duration = Duration::from_millis(250);

/// App data of a route with frequent writes, such as purchases: logs only failures and slow requests. The journal records the
/// changes.
#[derive(Clone, Copy, Debug)]
pub struct LogOnlyFailures;

/// The middleware; [`crate::Server`] installs it.
#[derive(Clone, Debug)]
pub(crate) struct Access {
    /// Timeout for the body of a request.
    pub(crate) body: Duration,
}

/// The middleware of one app.
pub(crate) struct Around<S> {
    inner: S,
    body: Duration,
}

impl<S, B> Transform<S, ServiceRequest> for Access
where
    S: Service<ServiceRequest, Response = ServiceResponse<B>, Error = Error>,
    S::Future: 'static,
    B: MessageBody + 'static,
{
    type Response = ServiceResponse<BoxBody>;
    type Error = Error;
    type Transform = Around<S>;
    type InitError = ();
    type Future = Ready<Result<Around<S>, ()>>;

    fn new_transform(&self, inner: S) -> Self::Future {
        ready(Ok(Around { inner, body: self.body }))
    }
}

impl<S, B> Service<ServiceRequest> for Around<S>
where
    S: Service<ServiceRequest, Response = ServiceResponse<B>, Error = Error>,
    S::Future: 'static,
    B: MessageBody + 'static,
{
    type Response = ServiceResponse<BoxBody>;
    type Error = Error;
    type Future = LocalBoxFuture<'static, Result<Self::Response, Error>>;

    forward_ready!(inner);

    fn call(&self, mut request: ServiceRequest) -> Self::Future {
        let started = Instant::now();
        wake_for(&request, started);
        let body = arriving::bound(&mut request, self.body);
        let connection = request.conn_data::<Rc<Connection>>().cloned();
        let is_crowded = crate::is_crowded(request.request());
        let exchange = connection.map(Exchange::begin);
        let id = RequestId::choose(request.headers().get(request_id::HEADER));
        let names_cluster = request.headers().contains_key(guard::CLUSTER_HEADER);
        let answer = match intercept(request.request()) {
            Some(response) => ready(Ok(request.into_response(response))).left_future(),
            None => {
                self.inner.call(request).map(|answer| answer.map(ServiceResponse::map_into_boxed_body)).right_future()
            }
        };
        request_id::with_request_id(id.clone(), async move {
            let mut response = crate::expiry::with_arrival(started, answer)
                .await
                .inspect_err(log_middleware_error)
                .map(|response| restyle(response.map_into_boxed_body()))?;
            if let Some(body) = body {
                response = body.answered(response);
            }
            if is_crowded {
                arriving::end_with(&mut response);
            }
            if let Some(exchange) = exchange {
                response = exchange.end_with(response);
            }
            leave_out_chunks(&mut response);
            let status = response.status();
            let duration = started.elapsed();
            measure(response.request(), status, duration);
            log(&response, duration);
            let headers = response.headers_mut();
            headers.insert(HeaderName::from_static(request_id::HEADER), id.header());
            if names_cluster {
                headers.insert(HeaderName::from_static(version::HEADER), HeaderValue::from_static(version::VERSION));
            }
            headers.insert(X_CONTENT_TYPE_OPTIONS, HeaderValue::from_static("nosniff"));
            if !headers.contains_key(CONTENT_SECURITY_POLICY) {
                headers.insert(CONTENT_SECURITY_POLICY, HeaderValue::from_static(DEFAULT_CONTENT_POLICY));
            }
            if !headers.contains_key(CACHE_CONTROL) {
                headers.insert(CACHE_CONTROL, HeaderValue::from_static(DEFAULT_CACHE_CONTROL));
            }
            Ok(response)
        })
        .boxed_local()
    }
}

/// Returns the response to a request that must reach no handler: it comes from another version, or belongs at the HTTPS address.
fn intercept(request: &HttpRequest) -> Option<HttpResponse> {
    if let Err(problem) = guard::check_version(request) {
        return Some(HttpResponse::from_error(Refusal(problem)));
    }
    let address = https_address(request)
        .filter(|_| !PROBES.contains(&request.path()) && !request.path().starts_with(CHALLENGE_PREFIX))?;
    Some(HttpResponse::PermanentRedirect().insert_header((LOCATION, address)).finish())
}

/// Wakes an idle process, except for monitoring and for the polls of idle replicas.
fn wake_for(request: &ServiceRequest, now: Instant) {
    let has = |name: &str| request.headers().keys().any(|header| header.as_str() == name);
    let is_visit = !has(guard::REPLICA_HEADER);
    let is_routine = if is_visit { PROBES.contains(&request.path()) } else { has(crate::idle::HEADER) };
    if !is_routine {
        crate::idle::record_request(now, is_visit);
    }
}

/// Logs an error of a middleware. Handlers and extractors respond to their own errors.
fn log_middleware_error(error: &Error) {
    tracing::error!(%error, "a middleware failed");
}

/// Returns the pattern that the request matched, such as `/lists/{id}`, or `none`.
fn route(request: &HttpRequest) -> String {
    request.match_pattern().unwrap_or_else(|| "none".to_owned())
}

/// Logs the route, never the path: an id in it may be the secret that gives access to an order or a list, and more people read
/// logs than may use it.
fn log(response: &ServiceResponse<BoxBody>, duration: Duration) {
    let request = response.request();
    let (method, path, status) = (request.method(), request.path(), response.status().as_u16());
    let succeeded = status < 400;
    let is_frequent = || method.is_safe() || request.app_data::<LogOnlyFailures>().is_some();
    let route = || route(request);
    let ms = || duration.as_secs_f64() * 1000.0;
    let peer = || guard::peer(request.headers());
    let extensions = response.response().extensions();
    let explanation = extensions.get::<Explanation>();
    let problem = explanation.map(|refused| refused.kind.as_str());
    let field = explanation.and_then(|refused| refused.field.as_deref());
    let reason = explanation.and_then(|refused| refused.reason.as_deref());
    // The cart replicas of a new shop refuse requests until they have found each other. `/readyz` reports that.
    let is_starting = explanation.is_some_and(|refused| refused.kind == ProblemKind::LayoutUnknown);
    if PROBES.contains(&path) {
        tracing::debug!(%method, route = route(), status, ms = ms(), peer = peer(), "probe");
    } else if status >= 500 && !is_starting {
        tracing::warn!(%method, route = route(), status, ms = ms(), peer = peer(), problem, field, why = reason, "request");
    } else if path.starts_with(INTERNAL_PREFIX) || (succeeded && duration < MIN_SLOW && is_frequent()) {
        tracing::debug!(%method, route = route(), status, ms = ms(), peer = peer(), problem, field, why = reason, "request");
    } else {
        tracing::info!(%method, route = route(), status, ms = ms(), peer = peer(), problem, field, why = reason, "request");
    }
}

/// The metrics of one route and one class of status.
#[derive(Clone)]
struct Meter {
    seconds: Histogram,
    requests: Counter,
}

impl Meter {
    fn new(route: &str, class: &'static str) -> Self {
        Self {
            seconds: metrics::histogram!("http_request_seconds", "route" => route.to_owned(), "status" => class),
            requests: metrics::counter!("http_requests_total", "route" => route.to_owned(), "status" => class),
        }
    }

    fn record(&self, duration: Duration) {
        self.seconds.record(duration);
        self.requests.increment(1);
    }
}

thread_local! {
    /// The meters of requested routes without parameters: at most a dozen, and frequent routes tend to come first. A lookup by
    /// labels would take longer than the rest of this middleware.
    static METERS: RefCell<Vec<(String, [Option<Meter>; 5])>> = RefCell::default();
}

/// Counts the request by its route, not its path: a label must not have one value for each book.
fn measure(request: &HttpRequest, status: StatusCode, duration: Duration) {
    let path = request.path();
    if !path.starts_with(INTERNAL_PREFIX)
        && !PROBES.contains(&path)
        && let Some(responses) = request.app_data::<Arc<Responses>>()
    {
        responses.record(path, status.is_server_error(), duration);
    }
    let (class, name) = class(status);
    METERS.with_borrow_mut(|meters| {
        let position = meters.iter().position(|(route, _)| route == request.path());
        if let Some(Some(meter)) = position.map(|at| &meters[at].1[class]) {
            return meter.record(duration);
        }
        let route = route(request);
        let meter = Meter::new(&route, name);
        meter.record(duration);
        if route == request.path() {
            let at = position.unwrap_or_else(|| {
                meters.push((route, Default::default()));
                meters.len() - 1
            });
            meters[at].1[class] = Some(meter);
        }
    });
}

fn class(status: StatusCode) -> (usize, &'static str) {
    match status.as_u16() {
        100..=199 => (0, "1xx"),
        200..=299 => (1, "2xx"),
        300..=399 => (2, "3xx"),
        400..=499 => (3, "4xx"),
        _ => (4, "5xx"),
    }
}

#[cfg(test)]
mod tests {
    use super::{Access, LogOnlyFailures};
    use crate::reply::Refusal;
    use crate::telemetry::tests::Captured;
    use actix_web::http::{Method, StatusCode};
    use actix_web::test::{TestRequest, call_service, init_service};
    use actix_web::{App, HttpRequest, HttpResponse, web};
    use domain::{Problem, ProblemKind};
    use serde_json::Value;
    use std::time::Duration;

    /// A handler that fails with 422 for the query `wrong`, and otherwise with 503, as if no catalog had answered.
    async fn refused(request: HttpRequest) -> Result<String, Refusal> {
        Err(Refusal(match request.query_string() {
            "wrong" => Problem::invalid("email", "email: swordfish is none."),
            _ => Problem::definite(ProblemKind::CatalogUnavailable, "Try again.")
                .because("catalogB did not answer within 400 ms"),
        }))
    }

    /// Returns the log lines at `info` for a request to `path`.
    async fn logged(method: Method, path: &str) -> Vec<Value> {
        let answer = |status| move || async move { HttpResponse::build(status).json(()) };
        let app = App::new()
            .route("/item/{id}", web::to(answer(StatusCode::OK)))
            .route("/missing", web::get().to(answer(StatusCode::NOT_FOUND)))
            .route("/readyz", web::get().to(answer(StatusCode::SERVICE_UNAVAILABLE)))
            .route("/internal/sell", web::post().to(answer(StatusCode::OK)))
            .service(web::resource("/buy").app_data(LogOnlyFailures).route(web::post().to(answer(StatusCode::OK))))
            .route("/refused", web::get().to(refused))
            .route("/internal/fail", web::post().to(answer(StatusCode::INTERNAL_SERVER_ERROR)))
            .wrap(Access { body: Duration::from_secs(1) });
        let app = init_service(app).await;
        let captured = Captured::start();
        let request = TestRequest::default()
            .method(method)
            .uri(path)
            .insert_header(("X-Request-Id", "trip-1"))
            .insert_header(("Bookend-Replica", "orderB"));
        let answer = call_service(&app, request.to_request()).await;
        assert_eq!(answer.headers().get("x-request-id").and_then(|id| id.to_str().ok()), Some("trip-1"));
        captured.lines()
    }

    #[actix_web::test]
    async fn a_write_is_logged_once_with_its_route_and_without_its_path() {
        let lines = logged(Method::PUT, "/item/shibboleth?token=swordfish").await;
        let [line] = lines.as_slice() else { panic!("{lines:?}") };
        let fields = (&line["method"], &line["route"], &line["status"]);
        assert_eq!(fields, (&"PUT".into(), &"/item/{id}".into(), &200.into()));
        assert_eq!((&line["request_id"], &line["peer"]), (&"trip-1".into(), &"orderB".into()));
        assert!(line["ms"].is_f64());
        assert!(!line.to_string().contains("swordfish") && !line.to_string().contains("shibboleth"));
        let lines = logged(Method::PUT, "/items/shibboleth").await;
        assert_eq!((lines.len(), &lines[0]["route"]), (1, &"none".into()), "{lines:?}");
    }

    #[actix_web::test]
    async fn successful_reads_are_not_logged_but_failed_ones_are() {
        assert_eq!(logged(Method::GET, "/item/7").await, Vec::<Value>::new());
        assert_eq!(logged(Method::GET, "/missing").await.len(), 1);
    }

    #[actix_web::test]
    async fn the_log_of_a_refused_request_has_the_cause_but_no_input_of_the_caller() {
        let lines = logged(Method::GET, "/refused").await;
        let stated = |lines: &[Value], field: &str| lines[0].get(field).and_then(Value::as_str).map(str::to_owned);
        assert_eq!((lines.len(), stated(&lines, "request_id")), (1, Some("trip-1".into())));
        assert_eq!(stated(&lines, "problem"), Some("no-catalog".into()));
        assert_eq!(stated(&lines, "why"), Some("catalogB did not answer within 400 ms".into()));
        let lines = logged(Method::GET, "/refused?wrong").await;
        assert_eq!(
            (stated(&lines, "problem"), stated(&lines, "field")),
            (Some("invalid".into()), Some("email".into()))
        );
        assert_eq!(stated(&lines, "why"), None);
        assert!(!lines[0].to_string().contains("swordfish"));
    }

    #[actix_web::test]
    async fn successful_frequent_writes_are_not_logged_but_failed_ones_are() {
        assert_eq!(logged(Method::POST, "/buy").await, Vec::<Value>::new());
        assert_eq!(logged(Method::DELETE, "/buy").await.len(), 1);
    }

    #[actix_web::test]
    async fn successful_probes_and_batches_are_not_logged_but_failures_are() {
        assert_eq!(logged(Method::GET, "/readyz").await, Vec::<Value>::new());
        assert_eq!(logged(Method::POST, "/internal/sell").await, Vec::<Value>::new());
        let lines = logged(Method::POST, "/internal/fail").await;
        assert_eq!((lines.len(), &lines[0]["level"]), (1, &"WARN".into()));
    }
}
