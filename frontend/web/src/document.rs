//! An invoice or a credit note as a page, and with `.pdf` as a file.

use crate::failure::PageRefusal;
use crate::page::{Frame, no_store, private_page};
use actix_web::http::StatusCode;
use actix_web::http::header::ContentDisposition;
use actix_web::{HttpRequest, HttpResponse};
use askama::Template;
use domain::order::Order;
use shop::Shop;
use shop::orders::document_text::{self, DocumentText};
use text::Texts;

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
pub fn links(texts: Texts, order: &Order, base: &str) -> Vec<(String, String)> {
    let valid = order.documents().filter(|(_, document)| order.replacement_of(document).is_none());
    valid
        .map(|(_, document)| (format!("{base}/documents/{}", document.number()), document_text::title(texts, document)))
        .collect()
}

/// Returns the page or the file with this name, below the order's page at `base`.
///
/// # Errors
/// 404 if the order has no such document.
pub async fn render(
    shop: &Shop,
    request: &HttpRequest,
    order: &Order,
    base: &str,
    name: &str,
) -> Result<HttpResponse, PageRefusal> {
    let number = name.strip_suffix(".pdf").unwrap_or(name);
    let text = shop.orders.document_text(order, number).await?;
    if number != name {
        let disposition = ContentDisposition::attachment(name);
        return Ok(no_store(
            HttpResponse::Ok().content_type("application/pdf").insert_header(disposition).body(text.to_pdf()),
        ));
    }
    let frame = Frame::titled(request, &text.title).unlisted();
    Ok(private_page(StatusCode::OK, &DocumentPage { frame, text, number, order: base }))
}
