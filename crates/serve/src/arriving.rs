//! Limits the time and the length of incoming request bodies.
//!
//! actix-web has a timeout for the head of a request, but not for its body: a client that sends a byte now and then would keep
//! a connection and its buffers for ever, and actix-web would read an unread body to its end. Here a body has a timeout, and a
//! response that is sent before the end of the body closes the connection.
//!
//! actix-web also treats an offered upgrade as accepted: everything after the head counts as body, without an end, and
//! responses lose their framing. This server never upgrades, so it ignores the offer, as RFC 9110 §7.8 allows: the body has the
//! length in its header, and the connection is closed after the response.

use actix_web::body::{BodySize, BoxBody, MessageBody};
use actix_web::dev::{Payload, ServiceRequest, ServiceResponse};
use actix_web::error::PayloadError;
use actix_web::http::header::{CONTENT_LENGTH, TRANSFER_ENCODING, UPGRADE};
use actix_web::http::{ConnectionType, Method};
use actix_web::web::Bytes;
use actix_web::{HttpMessage as _, HttpRequest};
use domain::{Problem, ProblemKind};
use futures::Stream;
use std::cell::{Cell, RefCell};
use std::future::Future as _;
use std::io;
use std::pin::Pin;
use std::rc::Rc;
use std::task::{Context, Poll};
use std::time::Duration;
use tokio::time::{Sleep, sleep};

/// The timeout for the body of a request. It can be changed until the first wait for the body.
#[derive(Clone)]
struct BodyTimeout(Rc<Cell<Duration>>);

/// Sets the timeout for the body of `request`, counted from the first wait for it. For handlers that accept large files: call
/// it before reading the body, and after checking that the client may send one.
pub fn arrives_within(request: &HttpRequest, within: Duration) {
    if let Some(own) = request.extensions().get::<BodyTimeout>() {
        own.0.set(within);
    }
}

/// The state of a body that is needed when its request is answered.
pub(crate) struct Body {
    payload: Rc<RefCell<Payload>>,
    /// Whether actix-web does not know the end of the body.
    unframed: bool,
}

/// Limits the body of `request`, if it has one, to the timeout `within` and its stated length.
pub(crate) fn bound(request: &mut ServiceRequest, within: Duration) -> Option<Body> {
    let head = request.head();
    // The same test as in actix-web, which ignores `Upgrade` if the body is chunked.
    let chunked = head.headers().contains_key(TRANSFER_ENCODING);
    let is_websocket = |value: &actix_web::http::header::HeaderValue| {
        value.to_str().is_ok_and(|value| value.trim().eq_ignore_ascii_case("websocket"))
    };
    let upgrade = !chunked && head.headers().get_all(UPGRADE).any(is_websocket);
    let length = head.headers().get(CONTENT_LENGTH).and_then(|value| value.to_str().ok()?.trim().parse().ok());
    let unframed = upgrade || (length.is_none() && head.method == Method::CONNECT);
    if !unframed && !chunked && length.is_none() {
        return None;
    }
    let payload = Rc::new(RefCell::new(request.take_payload()));
    let remaining = if unframed { Some(length.unwrap_or(0)) } else { None };
    let within = Rc::new(Cell::new(within));
    request.extensions_mut().insert(BodyTimeout(within.clone()));
    let incoming = IncomingBody { payload: payload.clone(), remaining, within, timer: None };
    request.set_payload(Payload::Stream { payload: Box::pin(incoming) });
    Some(Body { payload, unframed })
}

impl Body {
    /// Completes the response without waiting for the rest of the body.
    pub(crate) fn answered(self, mut response: ServiceResponse<BoxBody>) -> ServiceResponse<BoxBody> {
        if self.unframed {
            end_with(&mut response);
            // A response without a length ends with the connection, so it must not announce chunks.
            response.response_mut().head_mut().no_chunking(true);
        }
        if matches!(*self.payload.borrow(), Payload::None) {
            return response;
        }
        // actix-web would read a dropped request body to its end. If it still exists when the response is sent, actix-web closes
        // the connection.
        keep_while_sending(response, self.payload)
    }
}

/// Keeps a value alive until the body of a response is sent.
pub(crate) fn keep_while_sending(
    response: ServiceResponse<BoxBody>,
    value: impl Unpin + 'static,
) -> ServiceResponse<BoxBody> {
    response.map_body(|_, body| BoxBody::new(BodyWith { body, _value: value }))
}

struct BodyWith<T> {
    body: BoxBody,
    _value: T,
}

impl<T: Unpin> MessageBody for BodyWith<T> {
    type Error = <BoxBody as MessageBody>::Error;

    fn size(&self) -> BodySize {
        self.body.size()
    }

    fn poll_next(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<Result<Bytes, Self::Error>>> {
        Pin::new(&mut self.body).poll_next(context)
    }
}

/// Closes the connection after this response.
pub(crate) fn end_with<B>(response: &mut ServiceResponse<B>) {
    response.response_mut().head_mut().set_connection_type(ConnectionType::Close);
}

/// Returns the problem for a body timeout; `None` for other errors.
pub(crate) fn too_slow(error: &PayloadError) -> Option<Problem> {
    match error {
        PayloadError::Io(cause) if cause.kind() == io::ErrorKind::TimedOut => Some(Problem::definite(
            ProblemKind::BodyTimeout,
            "The body did not arrive in time; nothing was done with it.",
        )),
        _ => None,
    }
}

struct IncomingBody {
    payload: Rc<RefCell<Payload>>,
    /// Remaining bytes of the body, if actix-web does not count them.
    remaining: Option<u64>,
    within: Rc<Cell<Duration>>,
    /// The timer. It starts with the first wait, because most bodies arrive with their heads.
    timer: Option<Pin<Box<Sleep>>>,
}

impl Stream for IncomingBody {
    type Item = Result<Bytes, PayloadError>;

    fn poll_next(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        if self.remaining == Some(0) {
            return Poll::Ready(None);
        }
        // Data that has arrived is accepted even if it is slightly late.
        let received = Pin::new(&mut *self.payload.borrow_mut()).poll_next(context);
        if let Poll::Ready(part) = received {
            if part.is_none() {
                self.payload.replace(Payload::None);
            }
            return Poll::Ready(part.map(|part| part.map(|part| self.limit_part(part))));
        }
        let within = self.within.get();
        let timer = self.timer.get_or_insert_with(|| Box::pin(sleep(within)));
        timer.as_mut().poll(context).map(|()| Some(Err(PayloadError::Io(io::ErrorKind::TimedOut.into()))))
    }
}

impl IncomingBody {
    fn limit_part(&mut self, mut part: Bytes) -> Bytes {
        let Some(remaining) = &mut self.remaining else { return part };
        part.truncate(usize::try_from(*remaining).unwrap_or(usize::MAX));
        *remaining -= part.len() as u64;
        part
    }
}
