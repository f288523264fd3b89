//! Server-sent events (<https://html.spec.whatwg.org/multipage/server-sent-events.html>), which update a part of an open page.

use crate::headers::NOT_KEPT;
use actix_web::HttpResponse;
use actix_web::http::header::{CONTENT_TYPE, RETRY_AFTER};
use actix_web::web::Bytes;
use domain::{Problem, ProblemKind};
use futures::stream;
use serve::reply;
use shop::common::watchers::WatcherPermit;
use std::convert::Infallible;
use std::fmt::Write as _;
use std::time::Duration;
use tokio::time::Interval;

/// Interval between updates.
const INTERVAL: Duration = Duration::from_secs(1);
/// Maximum seconds of a stream. Then the browser has to connect again, so a browser that vanished does not occupy a place
/// forever.
const MAX_SECONDS: u32 = 300;
/// Maximum seconds without data. After a longer silence, a proxy may close the connection.
const MAX_QUIET_SECONDS: u32 = 15;

/// The update of one second.
pub enum LiveUpdate {
    /// An event, made by [`event`].
    Event(Bytes),
    Nothing,
    /// The end of the stream.
    Over,
}

struct Updates<F> {
    place: WatcherPermit,
    seconds: Interval,
    passed: u32,
    quiet: u32,
    tell: F,
}

/// Returns a response that streams what `tell` returns every second.
pub fn going_on(place: WatcherPermit, tell: impl AsyncFnMut() -> LiveUpdate + 'static) -> HttpResponse {
    let updates = Updates { place, seconds: tokio::time::interval(INTERVAL), passed: 0, quiet: 0, tell };
    let events = stream::unfold(updates, async |mut updates| {
        loop {
            updates.seconds.tick().await;
            updates.passed += 1;
            if updates.passed > MAX_SECONDS || updates.place.is_closing() {
                return None;
            }
            match (updates.tell)().await {
                LiveUpdate::Over => return None,
                LiveUpdate::Event(event) => {
                    updates.quiet = 0;
                    return Some((Ok::<_, Infallible>(event), updates));
                }
                LiveUpdate::Nothing => updates.quiet += 1,
            }
            if updates.quiet >= MAX_QUIET_SECONDS {
                updates.quiet = 0;
                return Some((Ok(Bytes::from_static(b":\n\n")), updates));
            }
        }
    });
    let mut answer = HttpResponse::Ok();
    answer.insert_header(NOT_KEPT).insert_header((CONTENT_TYPE, "text/event-stream"));
    // A proxy must not buffer the events.
    answer.insert_header(("x-accel-buffering", "no")).streaming(events)
}

/// Returns the response if too many pages are being updated. The page works without updates.
pub fn no_place() -> HttpResponse {
    let message = "Too many pages are receiving live updates.";
    let mut answer = HttpResponse::ServiceUnavailable();
    let answer = answer.insert_header(NOT_KEPT).insert_header((RETRY_AFTER, 10)).body(message);
    reply::explain(answer, &Problem::definite(ProblemKind::TooManyWatchers, message))
}

/// Returns an event with any number of lines.
pub fn event(name: &str, data: &str) -> Bytes {
    let mut text = format!("event: {name}\n");
    for line in data.lines() {
        // Writing to a string can't fail.
        let _ = writeln!(text, "data: {line}");
    }
    text.push('\n');
    Bytes::from(text)
}

#[cfg(test)]
mod tests {
    use super::event;

    #[test]
    fn every_line_of_an_event_has_a_prefix_and_an_empty_line_ends_it() {
        assert_eq!(event("picture", "<p>\r\n\n</p>"), "event: picture\ndata: <p>\ndata: \ndata: </p>\n\n");
    }
}
