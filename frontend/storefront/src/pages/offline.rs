//! `/offline`: the page that a browser shows if it can't load another one. It has stored this page on an earlier visit.

use actix_web::http::StatusCode;
use actix_web::{HttpRequest, HttpResponse};
use askama::Template;
use web::page::{Frame, page};
use web::visitor;

#[derive(Template)]
#[template(path = "pages/offline.html")]
struct OfflinePage {
    frame: Frame,
}

pub(super) async fn offline(request: HttpRequest) -> HttpResponse {
    let frame = Frame::titled(&request, visitor::texts(&request).offline().title()).unlisted();
    // The language can't be changed while the shop is not reachable.
    page(StatusCode::OK, &OfflinePage { frame: Frame { here: String::new(), ..frame } })
}
