//! `/desk`: the pages for the operators of the shop. All but the sign-in page require an operator's session.

mod books;
mod changes;
mod cover;
mod csv;
mod imports;
mod orders;
mod picture;
mod replicas;
mod rights;
mod settings;
mod sign_in;
mod upload;

use super::failure::PageRefusal;
use super::see_other;
use crate::shop::Shop;
use crate::shop::desk::{COOKIE, OperatorSession};
use actix_web::{HttpRequest, HttpResponse};
use domain::Problem;
use serve::clock;
use serve::endpoint::{Endpoint, page_at};

pub(super) fn endpoints() -> Vec<Endpoint> {
    vec![
        page_at("/desk").read(picture::show),
        page_at("/desk/events").get(picture::events),
        page_at("/desk/sign-in").read(sign_in::show).post(sign_in::sign_in).example("name=Ann&token=x"),
        page_at("/desk/sign-out").post(sign_in::sign_out).example("token=x"),
        page_at("/desk/orders").read(orders::list),
        page_at("/desk/orders.csv").get(orders::table),
        page_at("/desk/orders/pick").read(orders::slip::pick),
        page_at("/desk/orders/{id}/slip").read(orders::slip::show),
        page_at("/desk/orders/{id}").read(orders::show).post(orders::advance_order).example("token=x&to=packed"),
        page_at("/desk/orders/{id}/cancel").read(orders::cancel::ask),
        page_at("/desk/orders/{id}/erase")
            .read(orders::recipient::ask)
            .post(orders::recipient::erase)
            .example("token=x"),
        page_at("/desk/books").read(books::list),
        page_at("/desk/books/{id}").read(books::show).post(books::change).example("token=x&key=k&what=count&value=1"),
        page_at("/desk/books/{id}/cover").post(cover::change).example("token=x"),
        page_at("/desk/replicas").read(replicas::list),
        page_at("/desk/replicas/{name}").read(replicas::show),
        page_at("/desk/replicas/{name}/events").get(replicas::events),
        page_at("/desk/replicas/{name}/leave")
            .read(replicas::change::show_leave)
            .post(replicas::change::leave)
            .example("token=x&do=retire&confirm=catalogZ"),
        page_at("/desk/replicas/{name}/join")
            .read(replicas::change::show_join)
            .post(replicas::change::join)
            .example("token=x&do=add&confirm=cartZ"),
        page_at("/desk/settings")
            .body_up_to(settings::FORM_BYTES)
            .read(settings::show)
            .post(settings::change)
            .example("token=x&name=Bookend"),
        page_at("/desk/changes").read(changes::list),
        page_at("/desk/changes.csv").get(changes::csv),
        page_at("/desk/imports").read(imports::list).post(imports::send).example("token=x&what=check&file=id"),
        page_at("/desk/imports/{catalog}/{id}").read(imports::show).post(imports::cancel).example("token=x"),
        page_at("/desk/imports/{catalog}/{id}/again")
            .post(imports::import_again)
            .example("token=x&what=check&column-0=isbn"),
        page_at("/desk/imports/{catalog}/{id}/events").get(imports::events),
        page_at("/desk/imports/{catalog}/{id}/bad.csv").get(imports::bad_rows),
    ]
}

/// Content that all pages of the desk share.
#[derive(Debug)]
struct Around {
    /// The token that the forms must send.
    token: String,
    /// The name of the current page, for the navigation.
    here: &'static str,
    /// The name that the operator gave at sign-in.
    who: String,
}

impl Around {
    fn of(shop: &Shop, session: &OperatorSession, here: &'static str) -> Self {
        Self { token: shop.desk.gate.form_token(session), here, who: session.who().to_string() }
    }
}

/// The result of a form.
struct Notice {
    text: String,
    /// Whether the form was rejected.
    refused: bool,
}

/// Returns the operator's session, if it is valid.
fn session(shop: &Shop, request: &HttpRequest) -> Option<OperatorSession> {
    shop.desk.gate.open(request.cookie(COOKIE)?, clock::now_ms() / 1000)
}

/// Redirects a request without a session to the sign-in page.
fn to_the_way_in() -> HttpResponse {
    see_other("/desk/sign-in")
}

/// Returns the operator's session, if the form belongs to it.
fn meant(shop: &Shop, request: &HttpRequest, token: &str) -> Result<OperatorSession, PageRefusal> {
    serve::intent::reject_cross_site(request)?;
    let session = session(shop, request).filter(|session| shop.desk.gate.is_form_token(session, token));
    session.ok_or_else(|| {
        let detail = "This form is not one of your session's, so nothing was changed. Sign in and open the page again.";
        PageRefusal::from(Problem::definite(403, "wrong-token", detail)).with_way_back("/desk".to_owned())
    })
}
