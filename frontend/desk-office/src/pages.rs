//! `/desk/pages`: the list of the shop's own pages. `editor` shows one of them, and `submission` saves it.

mod books;
pub(crate) mod editor;
pub(crate) mod submission;

use crate::book_selection::{format_ids, parse_ids};
use actix_web::http::StatusCode;
use askama::Template;
use desk_frame::access::{AdministratorForm, Desk, Seller};
use desk_frame::page::{DeskFrame, Notice, PageResult, Section};
use domain::{ItemId, Problem, ProblemKind};
use own_pages::{Action, EditRefusal, MAX_BOOKS, MAX_PAGES, Page, PageError, PageField, PageForm, PageId};
use serde::Deserialize;
use shop::Shop;
use uuid::Uuid;
use web::page::{private_page, see_other, status_of, title_of};

#[derive(Template)]
#[template(path = "pages/desk/pages.html")]
struct ListPage<'a> {
    frame: DeskFrame,
    notice: Option<Notice>,
    pages: Vec<&'a Page>,
    samples: Vec<&'a Page>,
    deleted: Vec<&'a Page>,
    /// The books that staff have ticked and want to put on a page.
    books: String,
    /// The seed of a new page's id.
    key: Uuid,
    new_title: String,
}

impl ListPage<'_> {
    fn count_books(&self, page: &Page) -> String {
        self.frame.texts.desk_imports().books().format(page.books.len() as u64)
    }
}

/// The query of the list, and its form. The form creates a page, unless `up` names one that is to move.
#[derive(Default, Deserialize)]
#[serde(default)]
pub(crate) struct ListForm {
    books: String,
    key: String,
    title: String,
    up: String,
    done: String,
}

pub(crate) async fn list(Seller(desk): Seller) -> PageResult {
    let query: ListForm = desk.query()?;
    let words = desk.texts.desk_pages();
    let notice = match parse_ids(&query.books).len() {
        0 => (query.done == "tags").then(|| Notice::done(words.pages_from_tags())),
        books => Some(Notice::done(words.choose_page().format(books as u64))),
    };
    render(&desk, StatusCode::OK, notice, query).await
}

pub(crate) async fn change(AdministratorForm(desk, form): AdministratorForm<ListForm>) -> PageResult {
    let result = if form.up.is_empty() {
        let seed = if form.key.is_empty() { Uuid::new_v4().to_string() } else { form.key.clone() };
        let id = PageId::from_seed(&seed);
        create(&desk.shop, &id, &form.title, parse_ids(&form.books))
            .await
            .map(|()| format!("/desk/pages/{id}?done=created"))
    } else {
        let id = parse_page_id(&form.up)?;
        desk.shop.pages.move_up(&id).await.map(|()| format!("/desk/pages#page-{id}"))
    };
    match result {
        Ok(href) => Ok(see_other(&href)),
        Err(error) => {
            let (status, text) = explain(&desk, error, &PageForm::default()).await?;
            render(&desk, status, Some(Notice::refusal(text)), form).await
        }
    }
}

/// Creates a draft with these books. An existing draft gets those that were never on it, and a public page stays as it is.
pub(crate) async fn create(shop: &Shop, id: &PageId, title: &str, books: Vec<ItemId>) -> Result<(), PageError> {
    let mut form = PageForm::new(Action::Create(books), "");
    form.set(PageField::Title, title);
    shop.pages.save(id, &form).await.map(drop)
}

async fn render(desk: &Desk, status: StatusCode, notice: Option<Notice>, form: ListForm) -> PageResult {
    let (site, words) = (desk.shop.pages.latest().await?, desk.texts.desk_pages());
    let (deleted, pages): (Vec<_>, Vec<_>) = site.all().partition(|page| page.is_deleted());
    let (samples, pages) = pages.into_iter().partition(|page| page.is_sample);
    let list = ListPage {
        frame: desk.frame(Section::Pages, words.title()),
        notice,
        pages,
        samples,
        deleted,
        books: format_ids(parse_ids(&form.books)),
        // After an uncertain result, the same key creates no second page.
        key: form.key.parse().unwrap_or_else(|_| Uuid::new_v4()),
        new_title: form.title,
    };
    Ok(private_page(status, &list))
}

fn no_such_page() -> Problem {
    Problem::definite(ProblemKind::NoSuchPage, "The shop has no such page.")
}

fn parse_page_id(text: &str) -> Result<PageId, Problem> {
    text.parse().map_err(|()| no_such_page())
}

/// Returns the status and the message for a form that was not saved.
///
/// # Errors
/// If there is no form to show again.
pub(crate) async fn explain(desk: &Desk, error: PageError, form: &PageForm) -> Result<(StatusCode, String), Problem> {
    let texts = desk.texts;
    let words = texts.desk_pages();
    let refusal = match error {
        PageError::Store(problem) if problem.status == 404 => return Err(problem),
        PageError::Store(problem) => return Ok((status_of(&problem), words.not_stored().into())),
        PageError::Refused(refusal) => refusal,
    };
    let text = match refusal {
        EditRefusal::NoSuchPage => return Err(no_such_page()),
        EditRefusal::Conflict => return Ok((StatusCode::CONFLICT, words.conflict().into())),
        EditRefusal::BookRemoved(item) => {
            let note = form.get(PageField::Note(item)).unwrap_or_default();
            return Ok((
                StatusCode::CONFLICT,
                words.note_without_book(title_of(&desk.shop, texts, item).await, note.trim()),
            ));
        }
        EditRefusal::NoTitle => words.no_title().into(),
        EditRefusal::TooLong(field, length, most) => {
            let label = match field {
                PageField::Text => words.text().into(),
                PageField::Note(item) => format!("{}, {}", words.note(), title_of(&desk.shop, texts, item).await),
                _ => words.page_title().into(),
            };
            words.too_long(label, texts.number(length as u64), texts.number(most as u64))
        }
        EditRefusal::AddressTaken(other) => {
            words.address_taken(desk.shop.pages.current().page(&other).map_or("", |page| page.title(texts)))
        }
        EditRefusal::TooManyPages => words.too_many_pages(MAX_PAGES),
        EditRefusal::TooManyBooks => words.too_many_books(MAX_BOOKS),
        EditRefusal::TooLarge => words.too_large().into(),
        EditRefusal::AlwaysPublished => words.always_published().into(),
    };
    Ok((StatusCode::UNPROCESSABLE_ENTITY, text))
}
