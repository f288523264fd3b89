//! `/orders/{uuid}/documents/{number}`: an invoice or a credit note as a page, and with `.pdf` as a file.

use super::failure::PageRefusal;
use super::{Frame, not_kept, own_page};
use crate::shop::Shop;
use crate::shop::documents::{self, DocumentText};
use crate::text::say::Say;
use actix_web::http::StatusCode;
use actix_web::http::header::ContentDisposition;
use actix_web::web::{Data, Path};
use actix_web::{HttpRequest, HttpResponse};
use askama::Template;
use domain::Problem;
use domain::order::Order;

#[derive(Template)]
#[template(path = "pages/document.html")]
struct DocumentPage<'a> {
    frame: Frame,
    text: DocumentText,
    number: &'a str,
    /// The address of the order's page.
    order: &'a str,
}

/// Returns the address and the title of each valid document, below the order's page at `base`.
pub(super) fn links(say: &Say, order: &Order, base: &str) -> Vec<(String, String)> {
    let valid = order.documents().filter(|(_, document)| order.replacement_of(document).is_none());
    valid
        .map(|(_, document)| (format!("{base}/documents/{}", document.number()), documents::title(say, document)))
        .collect()
}

pub(super) async fn show(
    shop: Data<Shop>,
    path: Path<(String, String)>,
    request: HttpRequest,
) -> Result<HttpResponse, PageRefusal> {
    let order = shop.checkout.linked(&path.0).await.map_err(Problem::from)?.order;
    render(&shop, &request, &order, &format!("/orders/{}", order.id), &path.1).await
}

/// Returns the page or the file with this name, below the order's page at `base`.
pub(super) async fn render(
    shop: &Shop,
    request: &HttpRequest,
    order: &Order,
    base: &str,
    name: &str,
) -> Result<HttpResponse, PageRefusal> {
    let number = name.strip_suffix(".pdf").unwrap_or(name);
    let text = DocumentText::load(shop, order, number).await?;
    if number != name {
        let disposition = ContentDisposition::attachment(name);
        return Ok(not_kept(
            HttpResponse::Ok().content_type("application/pdf").insert_header(disposition).body(text.to_pdf()),
        ));
    }
    let frame = Frame::titled(request, &text.title).unlisted();
    Ok(own_page(StatusCode::OK, &DocumentPage { frame, text, number, order: base }))
}
