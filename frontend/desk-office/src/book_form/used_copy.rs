//! "Add a book" for an ISBN that the shop has: its offers, and the short form that adds a used copy.

use super::BookForm;
use actix_web::HttpResponse;
use actix_web::http::StatusCode;
use askama::Template;
use desk_frame::access::Desk;
use desk_frame::page::{DeskFrame, Notice, Section};
use document_text::labels::Barcode;
use domain::{BookField, Condition, Isbn, ItemState, Problem, offers};
use shop::Shop;
use shop::books::browse::Book;
use std::sync::Arc;
use text::Texts;
use web::field::Field;
use web::form_error::Error;
use web::form_fields::Fields;
use web::page::{cover_href, private_page};

/// The fields below the grades.
pub(super) const FIELDS: [BookField; 4] =
    [BookField::ConditionNote, BookField::Price, BookField::Shelf, BookField::Sku];

/// A condition that staff can choose for a used copy.
struct Grade {
    condition: Condition,
    label: &'static str,
    hint: &'static str,
}

const fn grades(texts: Texts) -> [Grade; 5] {
    let words = texts.used_books();
    [
        Grade { condition: Condition::LikeNew, label: words.grade_like_new(), hint: words.grade_like_new_hint() },
        Grade { condition: Condition::VeryGood, label: words.grade_very_good(), hint: words.grade_very_good_hint() },
        Grade { condition: Condition::Good, label: words.grade_good(), hint: words.grade_good_hint() },
        Grade {
            condition: Condition::Acceptable,
            label: words.grade_acceptable(),
            hint: words.grade_acceptable_hint(),
        },
        Grade { condition: Condition::Damaged, label: words.grade_damaged(), hint: words.grade_damaged_hint() },
    ]
}

/// An ISBN with at least one book.
pub(super) struct StockedIsbn {
    isbn: Isbn,
    offers: Vec<Arc<Book>>,
}

#[derive(Template)]
#[template(path = "pages/desk/used_copy.html")]
struct UsedCopyPage<'a> {
    frame: DeskFrame,
    notice: Option<Notice>,
    form: &'a BookForm<'a>,
    isbn: Isbn,
    offers: Vec<&'a Book>,
    original: &'a ItemState,
    has_new_book: bool,
    grades: [Grade; 5],
    chosen: Condition,
    fields: Fields,
    barcode: Barcode,
}

impl StockedIsbn {
    pub(super) async fn load(shop: &Shop, isbn: Option<Isbn>) -> Result<Option<Self>, Problem> {
        let Some(isbn) = isbn else { return Ok(None) };
        let offers = shop.books.browse.books_by_id(shop.stock.inventory.by_isbn(isbn).await?).await?;
        Ok((!offers.is_empty()).then_some(Self { isbn, offers }))
    }

    pub(super) fn new_book(&self) -> Option<&ItemState> {
        offers::new_book(self.offers.iter().map(|book| book.state()))
    }

    /// The book whose details another one copies.
    pub(super) fn original(&self) -> &ItemState {
        self.new_book().unwrap_or(self.offers[0].state())
    }

    pub(super) fn render(
        &self,
        desk: &Desk,
        form: &BookForm<'_>,
        status: StatusCode,
        notice: Option<Notice>,
        errors: &[Error],
    ) -> HttpResponse {
        let original = self.original();
        let field = |name| Field {
            class: if name == BookField::ConditionNote { "" } else { "third" },
            hint: String::new(),
            is_optional: false,
            has_focus: name == BookField::Price && errors.is_empty(),
            ..form.field(name)
        };
        let is_listed = |book: &&Book| book.id() == original.id || book.state().count() > 0;
        let grades = grades(form.desk.texts);
        let chosen = form.condition().filter(|condition| grades.iter().any(|grade| grade.condition == *condition));
        let page = UsedCopyPage {
            frame: desk.frame(Section::Books, form.desk.texts.desk_books().new_book()),
            notice,
            form,
            isbn: self.isbn,
            offers: self.offers.iter().map(Arc::as_ref).filter(is_listed).collect(),
            original,
            has_new_book: self.new_book().is_some(),
            grades,
            chosen: chosen.unwrap_or(Condition::Good),
            fields: Fields::new(form.desk.texts, FIELDS.map(field).into(), errors),
            barcode: Barcode::new(form.text("sku")).unwrap_or_default(),
        };
        private_page(status, &page)
    }
}

impl UsedCopyPage<'_> {
    /// Returns the name that customers read: `Used, very good`.
    fn full_name(&self, grade: &Grade) -> &'static str {
        self.frame.texts.condition(grade.condition)
    }

    fn price(&self, book: &Book) -> String {
        self.form.desk.texts.money(book.state().cost.value.cents().into(), &self.form.desk.shop.currency)
    }

    fn details(&self, book: &Book) -> String {
        let (texts, book) = (self.form.desk.texts, book.state());
        let name = if book.sku.value.is_empty() { texts.authors(&book.authors.value) } else { book.sku.value.clone() };
        let place = (!book.shelf().is_empty()).then(|| texts.desk_scan().on_shelf(book.shelf()));
        [name].into_iter().chain(place).filter(|part| !part.is_empty()).collect::<Vec<_>>().join(" · ")
    }
}
