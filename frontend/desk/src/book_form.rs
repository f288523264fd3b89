//! `/desk/books/new` and `/desk/books/{id}/edit`: enters a book, or corrects its details.
//!
//! The form is imported as a file with one row. So it has the checks of an import, and gets a free id in the same way. Its
//! texts stay as they were typed.

use crate::access::{form_session, redirect_to_sign_in, session};
use crate::book_price::{parse_price, tax_class_name};
use crate::field::{Field, FormPage};
use crate::page::{Notice, Section};
use actix_web::http::StatusCode;
use actix_web::web::Data;
use actix_web::{HttpRequest, HttpResponse};
use domain::tax::TaxClass;
use domain::{Isbn, ItemId, ItemState, OperatorName, Problem};
use serve::input::{Form, parse_pairs};
use shop::Shop;
use shop::desk::OperatorSession;
use shop::imports::BookImport;
use shop::session::Seen;
use std::collections::BTreeMap;
use text::Texts;
use web::failure::PageRefusal;
use web::page::{parse_book_id, see_other, status_of};
use web::visitor;

/// Maximum size of the form, in bytes.
pub(super) const FORM_BYTES: usize = 64 * 1024;

/// The values of the form, by the names of an import's columns.
type Values = BTreeMap<String, String>;

fn edited_book(request: &HttpRequest) -> Result<Option<ItemId>, Problem> {
    request.match_info().get("id").map(parse_book_id).transpose()
}

fn page(shop: &Shop, request: &HttpRequest, session: &OperatorSession, is_new: bool, values: &Values) -> FormPage {
    let texts = visitor::texts(request);
    let all = [
        ("isbn", texts.desk_books().isbn(), ""),
        ("sku", texts.desk_books().sku(), texts.desk_books().sku_hint()),
        ("title", texts.desk_books().title(), ""),
        ("authors", texts.desk_books().authors(), texts.desk_books().authors_hint()),
        ("price", texts.desk_books().price(), ""),
        ("tax_class", texts.desk_books().tax_class(), texts.desk_books().tax_class_hint()),
        ("units", texts.desk_books().units(), ""),
        ("topic", texts.desk_books().topic(), ""),
        ("publisher", texts.desk_books().publisher(), ""),
        ("year", texts.desk_books().year(), ""),
        ("language", texts.desk_books().language(), ""),
        ("description", texts.desk_books().description(), ""),
    ];
    let field = |(name, label, hint): (&'static str, _, &str)| {
        let value = values.get(name).map_or("", |value| value.trim()).to_owned();
        Field {
            name,
            label,
            hint: hint.into(),
            rows: if name == "description" { 6 } else { 1 },
            options: if name == "tax_class" { tax_class_options(shop, texts, &value) } else { Vec::new() },
            value,
            ..Field::default()
        }
    };
    let mut page = FormPage::new(
        shop,
        request,
        session,
        Section::Books,
        if is_new { texts.desk_books().new_book() } else { texts.desk_books().edit_book() },
    );
    // Price and units of a known book have their own forms on its page.
    page.fields =
        all.into_iter().filter(|(name, ..)| is_new || !["price", "units"].contains(name)).map(field).collect();
    page
}

/// Returns the classes of the shop, the default first, and the book's own if the settings do not have it.
fn tax_class_options(shop: &Shop, texts: Texts, current: &str) -> Vec<(String, String)> {
    let mut classes = vec![TaxClass::default()];
    for class in shop.settings.current().tax_classes().into_iter().chain(current.parse().ok()) {
        if !classes.contains(&class) {
            classes.push(class);
        }
    }
    classes.iter().map(|class| (class.to_string(), tax_class_name(texts, class))).collect()
}

fn values_of(book: ItemState) -> Values {
    let values = [
        ("isbn", book.isbn.value.map(String::from).unwrap_or_default()),
        ("sku", book.sku.value),
        ("tax_class", book.tax_class.value.to_string()),
        ("title", book.title.value),
        ("authors", book.authors.value),
        ("topic", book.topic.value),
        ("publisher", book.publisher.value),
        ("year", book.year.value.map(|year| year.to_string()).unwrap_or_default()),
        ("language", book.language.value),
        ("description", book.description.value),
    ];
    values.map(|(name, value)| (name.to_owned(), value)).into()
}

pub(super) async fn show(shop: Data<Shop>, request: HttpRequest) -> Result<HttpResponse, PageRefusal> {
    let Some(session) = session(&shop, &request) else { return Ok(redirect_to_sign_in()) };
    let edited = edited_book(&request)?;
    let values = match edited {
        Some(id) => {
            values_of(shop.browse.book(id, &Seen::default()).await.map_err(Problem::from)?.value.state().clone())
        }
        None => parse_pairs(request.query_string().as_bytes())?,
    };
    let notice = edited.map(|_| Notice::done(visitor::texts(&request).desk_books().edit_hint()));
    Ok(page(&shop, &request, &session, edited.is_none(), &values).show(StatusCode::OK, notice))
}

pub(super) async fn save(
    shop: Data<Shop>,
    Form(values): Form<Values>,
    request: HttpRequest,
) -> Result<HttpResponse, PageRefusal> {
    let session = form_session(&shop, &request, values.get("token").map_or("", String::as_str))?;
    let edited = edited_book(&request)?;
    let texts = visitor::texts(&request);
    let mut page = page(&shop, &request, &session, edited.is_none(), &values);
    let needs_isbn = edited.is_none() && value(&page.fields, "sku").is_none();
    for field in &mut page.fields {
        field.error = check(texts, &shop.currency, field, needs_isbn).into();
    }
    if page.fields.iter().all(|field| field.error.is_empty()) {
        match store(&shop, session.who(), edited, &page.fields).await {
            Ok(href) => return Ok(see_other(&href)),
            Err(problem) => match page.fields.iter_mut().find(|field| problem.field.as_deref() == Some(field.name)) {
                Some(field) => field.error = problem.detail,
                None => return Ok(page.show(status_of(&problem), Some(Notice::refusal(problem.detail)))),
            },
        }
    }
    Ok(page.show(StatusCode::UNPROCESSABLE_ENTITY, Some(Notice::refusal(texts.desk().not_saved()))))
}

fn value<'a>(fields: &'a [Field], name: &str) -> Option<&'a str> {
    fields.iter().find(|field| field.name == name && !field.value.is_empty()).map(|field| field.value.as_str())
}

/// Returns the usual mistake in a field, in the operator's language; empty if it has none.
fn check(texts: Texts, currency: &str, field: &Field, needs_isbn: bool) -> &'static str {
    match (field.name, field.value.as_str()) {
        ("isbn", "") if needs_isbn => texts.desk_books().no_key(),
        ("title" | "price" | "units", "") => texts.desk_books().required(),
        (_, "") => "",
        ("isbn", isbn) if isbn.parse::<Isbn>().is_err() => texts.desk_books().invalid_isbn(),
        ("price", price) => parse_price(texts, currency, price).err().unwrap_or_default(),
        ("tax_class", class) if class.parse::<TaxClass>().is_err() => texts.desk_books().invalid_tax_class(),
        ("units", units) if units.parse::<u32>().is_err() => texts.desk_books().invalid_count(),
        ("year", year) if year.parse::<i16>().is_err() => texts.desk_books().invalid_year(),
        _ => "",
    }
}

/// Finds the book as an import does: by the shop's own number if there is one, otherwise by its ISBN.
async fn find(shop: &Shop, fields: &[Field]) -> Result<Option<ItemId>, Problem> {
    Ok(match (value(fields, "sku"), value(fields, "isbn").and_then(|isbn| isbn.parse().ok())) {
        (Some(sku), _) => shop.inventory.by_sku(sku).await?,
        (None, Some(isbn)) => shop.inventory.by_isbn(isbn).await?,
        (None, None) => None,
    })
}

/// Stores the book, and returns the address of the next page.
async fn store(shop: &Shop, by: &OperatorName, edited: Option<ItemId>, fields: &[Field]) -> Result<String, Problem> {
    if edited.is_none()
        && let Some(existing) = find(shop, fields).await?
    {
        return Ok(format!("/desk/books/{existing}?done=exists"));
    }
    let filled = fields.iter().filter(|field| !field.value.is_empty());
    let cells = filled.map(|field| (field.name, format!("\"{}\"", field.value.replace('"', "\"\""))));
    let (names, cells): (Vec<_>, Vec<_>) = edited.map(|id| ("id", id.to_string())).into_iter().chain(cells).unzip();
    match shop.imports.import_book(&format!("{}\n{}\n", names.join(","), cells.join(",")), by).await? {
        BookImport::Done => {
            let Some(id) = (if edited.is_some() { edited } else { find(shop, fields).await? }) else {
                return Ok("/desk/books".into());
            };
            shop.browse.refill(id).await;
            Ok(format!("/desk/books/{id}?done=saved"))
        }
        BookImport::Refused(column, reason) => {
            Err(Problem::invalid(names.into_iter().find(|name| column.contains(name)).unwrap_or("book"), reason))
        }
        BookImport::Open(catalog, id) => Ok(format!("/desk/imports/{catalog}/{id}")),
    }
}
