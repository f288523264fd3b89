//! `/desk/books/new` and `/desk/books/{id}/edit`: enters a book, or corrects its details.
//!
//! The form is imported as a file with one row. So it has the checks of an import, and gets a free id in the same way. Its
//! texts stay as they were typed.

use crate::book_price::{parse_price, tax_class_name};
use crate::books::{fields, refusal};
use actix_web::http::StatusCode;
use actix_web::web::Data;
use actix_web::{HttpRequest, HttpResponse};
use askama::Template;
use desk::access::{Administrator, AdministratorForm};
use desk::page::{DeskFrame, Notice, Section, frame};
use domain::tax::TaxClass;
use domain::{Isbn, ItemId, ItemState, OperatorName, Problem};
use serve::input::parse_pairs;
use shop::Shop;
use shop::desk::OperatorSession;
use shop::imports::BookImport;
use shop::session::Seen;
use std::collections::BTreeMap;
use text::Texts;
use web::failure::PageRefusal;
use web::page::{Frame, parse_book_id, private_page, see_other, status_of};
use web::paths::is_under;
use web::visitor;

/// Maximum size of the form, in bytes.
pub(super) const FORM_BYTES: usize = 64 * 1024;
/// Maximum characters of a shelf, as in files.
const MAX_SHELF: usize = 40;

/// The values of the form, by the names of an import's columns.
type Values = BTreeMap<String, String>;

fn edited_book(request: &HttpRequest) -> Result<Option<ItemId>, Problem> {
    request.match_info().get("id").map(parse_book_id).transpose()
}

#[derive(Template)]
#[template(path = "pages/desk/book_form.html")]
struct BookFormPage {
    frame: Frame,
    desk: DeskFrame,
    title: &'static str,
    notice: Option<Notice>,
    edited: Option<ItemId>,
    /// The scanning page from which staff came. Its list books the copies.
    next: Option<String>,
    fields: Vec<Field>,
}

/// The card in which a field stands.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Group {
    Book,
    Sale,
    Details,
}

struct Field {
    name: &'static str,
    group: Group,
    /// The class for its width.
    width: &'static str,
    label: &'static str,
    hint: &'static str,
    value: String,
    /// The values and labels of a field that is chosen from a list.
    options: Vec<(String, String)>,
    /// Empty if the value is valid.
    error: String,
}

impl Field {
    fn is_required(&self) -> bool {
        ["title", "price", "units"].contains(&self.name)
    }

    fn input_mode(&self) -> &'static str {
        match self.name {
            "price" => "decimal",
            "units" => "numeric",
            _ => "text",
        }
    }
}

impl BookFormPage {
    fn new(
        shop: &Shop,
        request: &HttpRequest,
        session: &OperatorSession,
        edited: Option<ItemId>,
        values: &Values,
    ) -> Self {
        let texts = visitor::texts(request);
        let labels = texts.desk_books();
        let all = [
            ("isbn", Group::Book, "half", ""),
            ("sku", Group::Book, "half", labels.sku_hint()),
            ("title", Group::Book, "", ""),
            ("authors", Group::Book, "", labels.authors_hint()),
            ("price", Group::Sale, "half", ""),
            ("units", Group::Sale, "half", ""),
            ("shelf", Group::Sale, "half", labels.shelf_hint()),
            ("tax_class", Group::Sale, "half", labels.tax_class_hint()),
            ("topic", Group::Details, "half", labels.topic_hint()),
            ("publisher", Group::Details, "half", ""),
            ("year", Group::Details, "half", ""),
            ("language", Group::Details, "half", labels.language_hint()),
            ("description", Group::Details, "", ""),
        ];
        let field = |(name, group, width, hint): (&'static str, _, _, _)| {
            let value = values.get(name).map_or("", |value| value.trim()).to_owned();
            let options = if name == "tax_class" { tax_class_options(shop, texts, &value) } else { Vec::new() };
            Field { name, group, width, label: fields::label(texts, name), hint, value, options, error: String::new() }
        };
        let next = values.get("next").filter(|next| is_scanning_page(next)).cloned();
        // Price and units of a known book have their own forms on its page.
        let is_shown = |name: &str| match name {
            "price" => edited.is_none(),
            "units" => edited.is_none() && next.is_none(),
            _ => true,
        };
        let fields = all.into_iter().filter(|(name, ..)| is_shown(name)).map(field).collect();
        let title = if edited.is_some() { labels.edit_book() } else { labels.new_book() };
        let desk = DeskFrame::new(shop, session, Section::Books);
        Self { frame: frame(request, title), desk, title, notice: None, edited, next, fields }
    }

    /// Returns the heading and the fields of each card.
    fn cards(&self) -> Vec<(&'static str, Vec<&Field>)> {
        let texts = self.frame.texts.desk_books();
        let groups = [(Group::Book, texts.book()), (Group::Sale, texts.sale()), (Group::Details, texts.details())];
        let card = |(group, heading)| (heading, self.fields.iter().filter(|field| field.group == group).collect());
        groups.map(card).into()
    }

    /// Returns the address of the page from which staff came.
    fn way_back(&self) -> String {
        let of_book = self.edited.map(|id| format!("/desk/books/{id}"));
        self.next.clone().or(of_book).unwrap_or_else(|| "/desk/books".into())
    }

    fn refuse(self, status: StatusCode, reason: impl Into<String>) -> HttpResponse {
        private_page(status, &Self { notice: Some(Notice::refusal(reason)), ..self })
    }
}

/// Whether an address leads to the scanning page. No other one is followed, so a link can't send staff to another site.
fn is_scanning_page(href: &str) -> bool {
    let path = href.split(['?', '#']).next().unwrap_or_default();
    is_under(path, &["/desk/scan"]) && href.bytes().all(|byte| byte.is_ascii_graphic())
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
        ("shelf", book.shelf.value),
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

pub(super) async fn show(
    Administrator(session): Administrator,
    shop: Data<Shop>,
    request: HttpRequest,
) -> Result<HttpResponse, PageRefusal> {
    let edited = edited_book(&request)?;
    let values = match edited {
        Some(id) => {
            values_of(shop.browse.book(id, &Seen::default()).await.map_err(Problem::from)?.value.state().clone())
        }
        None => parse_pairs(request.query_string().as_bytes())?,
    };
    Ok(private_page(StatusCode::OK, &BookFormPage::new(&shop, &request, &session, edited, &values)))
}

pub(super) async fn save(
    shop: Data<Shop>,
    AdministratorForm(session, values): AdministratorForm<Values>,
    request: HttpRequest,
) -> Result<HttpResponse, PageRefusal> {
    let edited = edited_book(&request)?;
    let texts = visitor::texts(&request);
    let mut page = BookFormPage::new(&shop, &request, &session, edited, &values);
    let needs_isbn = edited.is_none() && value(&page.fields, "sku").is_none();
    for field in &mut page.fields {
        field.error = check(texts, &shop.currency, field, needs_isbn);
    }
    if page.fields.iter().all(|field| field.error.is_empty()) {
        match store(&shop, session.who(), edited, &page.fields, values.contains_key("shelf")).await {
            Ok(Stored::Book(href)) => return Ok(see_other(page.next.as_ref().unwrap_or(&href))),
            Ok(Stored::Import(href)) => return Ok(see_other(&href)),
            Err(problem) => match page.fields.iter_mut().find(|field| problem.field.as_deref() == Some(field.name)) {
                Some(field) => field.error = refusal(texts, &problem),
                None => return Ok(page.refuse(status_of(&problem), refusal(texts, &problem))),
            },
        }
    }
    Ok(page.refuse(StatusCode::UNPROCESSABLE_ENTITY, texts.desk().not_saved()))
}

fn value<'a>(fields: &'a [Field], name: &str) -> Option<&'a str> {
    fields.iter().find(|field| field.name == name && !field.value.is_empty()).map(|field| field.value.as_str())
}

/// Returns the usual mistake in a field, in the operator's language; empty if it has none.
fn check(texts: Texts, currency: &str, field: &Field, needs_isbn: bool) -> String {
    let mistake = match (field.name, field.value.as_str()) {
        ("isbn", "") if needs_isbn => texts.desk_books().no_key(),
        (_, "") if field.is_required() => texts.desk_books().required(),
        (_, "") => "",
        ("isbn", isbn) if isbn.parse::<Isbn>().is_err() => texts.desk_books().invalid_isbn(),
        ("price", price) => parse_price(texts, currency, price).err().unwrap_or_default(),
        ("tax_class", class) if class.parse::<TaxClass>().is_err() => texts.desk_books().invalid_tax_class(),
        ("units", units) if units.parse::<u32>().is_err() => texts.desk_books().invalid_count(),
        ("year", year) if year.parse::<i16>().is_err() => texts.desk_books().invalid_year(),
        ("shelf", shelf) if shelf.chars().count() > MAX_SHELF => return texts.desk_books().too_long(MAX_SHELF),
        _ => "",
    };
    mistake.into()
}

/// Finds the book as an import does: by the shop's own number if there is one, otherwise by its ISBN.
async fn find(shop: &Shop, fields: &[Field]) -> Result<Option<ItemId>, Problem> {
    Ok(match (value(fields, "sku"), value(fields, "isbn").and_then(|isbn| isbn.parse().ok())) {
        (Some(sku), _) => shop.inventory.by_sku(sku).await?,
        (None, Some(isbn)) => shop.inventory.by_isbn(isbn).await?,
        (None, None) => None,
    })
}

/// The address of the page with the result.
enum Stored {
    /// The shop has the book.
    Book(String),
    /// Its import is still running, or has remarks.
    Import(String),
}

/// Stores the book. An empty shelf removes the stored one only if the form `has_shelf`: older forms lack that field.
async fn store(
    shop: &Shop,
    by: &OperatorName,
    edited: Option<ItemId>,
    fields: &[Field],
    has_shelf: bool,
) -> Result<Stored, Problem> {
    if edited.is_none()
        && let Some(existing) = find(shop, fields).await?
    {
        return Ok(Stored::Book(format!("/desk/books/{existing}?done=exists")));
    }
    let filled = fields.iter().filter(|field| !field.value.is_empty() || field.name == "shelf" && has_shelf);
    let cells = filled.map(|field| (field.name, format!("\"{}\"", field.value.replace('"', "\"\""))));
    let (names, cells): (Vec<_>, Vec<_>) = edited.map(|id| ("id", id.to_string())).into_iter().chain(cells).unzip();
    match shop.imports.import_book(&format!("{}\n{}\n", names.join(","), cells.join(",")), by).await? {
        BookImport::Done => {
            let Some(id) = (if edited.is_some() { edited } else { find(shop, fields).await? }) else {
                return Ok(Stored::Book("/desk/books".into()));
            };
            shop.browse.refill(id).await;
            Ok(Stored::Book(format!("/desk/books/{id}?done=saved")))
        }
        BookImport::Refused(column, reason) => {
            Err(Problem::invalid(names.into_iter().find(|name| column.contains(name)).unwrap_or("book"), reason))
        }
        BookImport::Open(catalog, id) => Ok(Stored::Import(format!("/desk/imports/{catalog}/{id}"))),
    }
}

#[cfg(test)]
mod tests {
    use super::is_scanning_page;

    #[test]
    fn the_form_returns_to_the_scanning_page_only() {
        assert!(is_scanning_page("/desk/scan") && is_scanning_page("/desk/scan?mode=receive&list=1%2C2"));
        for other in ["", "//example.org/desk/scan", "https://example.org", "/desk/scanner", "/desk/scan?\r\nx"] {
            assert!(!is_scanning_page(other), "{other}");
        }
    }
}
