//! `/shop/{page}`: the shop's own pages, such as the imprint. Their texts are settings of the desk.

use actix_web::http::StatusCode;
use actix_web::web::{Data, Path};
use actix_web::{HttpRequest, HttpResponse};
use askama::Template;
use domain::{Problem, ProblemKind};
use shop::Shop;
use shop::settings::legal_text::{Paragraph, paragraphs};
use web::failure::PageRefusal;
use web::page::{Frame, page};
use web::visitor;

#[derive(Template)]
#[template(path = "pages/legal.html")]
struct LegalPage {
    frame: Frame,
    title: &'static str,
    paragraphs: Vec<Paragraph>,
}

pub(super) async fn show(
    shop: Data<Shop>,
    name: Path<String>,
    request: HttpRequest,
) -> Result<HttpResponse, PageRefusal> {
    let settings = shop.settings.current();
    let none = || Problem::definite(404, ProblemKind::NoSuchPage, "The shop has no such page.");
    let shown = settings.pages().find(|page| page.name() == *name).ok_or_else(none)?;
    let title = shown.page_title(visitor::texts(&request));
    let legal =
        LegalPage { frame: Frame::titled(&request, title), title, paragraphs: paragraphs(settings.text(shown)) };
    Ok(page(StatusCode::OK, &legal))
}
