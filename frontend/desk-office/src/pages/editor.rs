//! `/desk/pages/{id}`: the editor of a page. It is one form, so that no button loses what was typed elsewhere on it.

use super::books::{BookRow, Unclear, book_rows};
use super::{no_such_page, parse_page_id};
use crate::appearance::page::MAX_MEGABYTES;
use actix_web::http::StatusCode;
use actix_web::web::Path;
use askama::Template;
use desk_frame::access::{Desk, Seller};
use desk_frame::page::{DeskFrame, Notice, PageResult, Section};
use domain::ItemId;
use own_pages::{PageDraft, PageField, PageForm, PageId, Site, markdown};
use serde::{Deserialize, Serialize};
use settings::appearance::Photo;
use web::page::{private_page, title_of};

/// What the last form has done.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(super) enum Outcome {
    Created,
    Saved,
    Published,
    Unpublished,
    Restored,
    Added,
    Removed,
    PictureRemoved,
}

#[derive(Default, Serialize, Deserialize)]
pub(super) struct EditorQuery {
    pub(super) done: Option<Outcome>,
    /// The book that was added or removed.
    pub(super) book: Option<u32>,
    /// The picture that was removed.
    pub(super) picture: Option<String>,
}

/// What the editor shows besides the stored page.
#[derive(Default)]
pub(super) struct View {
    /// The form that was not saved.
    pub(super) form: PageForm,
    pub(super) notice: Option<Notice>,
    /// The value of a button beside the notice that undoes the last step.
    pub(super) undo: Option<String>,
    /// What was typed to add a book, and why none was added.
    pub(super) query: String,
    pub(super) unclear: Option<Unclear>,
    /// What the last form has done to the books. The editor then opens at the field for the next book.
    pub(super) book_notice: Option<String>,
    pub(super) added: Option<ItemId>,
}

#[derive(Template)]
#[template(path = "pages/desk/page.html")]
struct EditorPage<'a> {
    frame: DeskFrame,
    draft: PageDraft<'a>,
    view: &'a View,
    books: Vec<BookRow>,
    site: &'a Site,
}

impl EditorPage<'_> {
    fn field(name: &str) -> PageField {
        PageField::FIXED.into_iter().find(|field| field.name() == name).unwrap_or(PageField::Title)
    }

    fn value(&self, name: &str) -> &str {
        self.draft.value(Self::field(name))
    }

    fn other_versions(&self, name: &str) -> Vec<&str> {
        self.draft.other_versions(Self::field(name))
    }

    fn note(&self, book: &BookRow) -> (&str, &str) {
        self.draft.note(book.id)
    }

    fn other_notes(&self, book: &BookRow) -> Vec<&str> {
        self.draft.other_versions(PageField::Note(book.id))
    }

    /// The attributes of the page's picture.
    fn picture(&self) -> Option<String> {
        self.draft.value(PageField::Picture).parse().ok().map(markdown::picture_attributes)
    }

    fn picture_hint(&self) -> String {
        self.frame.texts.desk_pages().picture_hint(MAX_MEGABYTES)
    }

    fn has_focus_on_books(&self) -> bool {
        self.view.book_notice.is_some() || self.view.unclear.is_some()
    }

    /// What works, but probably not as it is meant.
    fn warnings(&self) -> Vec<String> {
        let (page, words) = (self.draft.page, self.frame.texts.desk_pages());
        let unusable = markdown::unusable_addresses(self.draft.value(PageField::Text));
        let mut missing = markdown::linked_pages(self.draft.value(PageField::Text));
        missing.retain(|address| self.site.find(address).is_none() && *address != page.address);
        let is_unlinked = page.is_public() && !page.is_in_menu() && !page.is_on_home_page() && !page.id.is_about();
        let warnings = [
            (!unusable.is_empty()).then(|| words.unusable_links(unusable.join(", "))),
            (!missing.is_empty()).then(|| words.missing_pages(missing.join(", "))),
            is_unlinked.then(|| words.not_linked().into()),
        ];
        warnings.into_iter().flatten().filter(|_| self.frame.is_administrator).collect()
    }
}

pub(crate) async fn show(Seller(desk): Seller, id: Path<String>) -> PageResult {
    let id = parse_page_id(&id)?;
    let view = view_after(&desk, desk.query()?).await;
    desk.shop.pages.latest().await?;
    render(&desk, &id, StatusCode::OK, &view).await
}

async fn view_after(desk: &Desk, query: EditorQuery) -> View {
    let texts = desk.texts;
    let words = texts.desk_pages();
    let done = |text: &str| View { notice: Some(Notice::done(text)), ..View::default() };
    match (query.done, query.book.map(ItemId)) {
        (None, _) | (Some(Outcome::Removed), None) => View::default(),
        (Some(Outcome::Created), _) => done(words.created()),
        (Some(Outcome::Saved), _) => done(texts.desk_appearance().saved()),
        (Some(Outcome::Published), _) => done(words.was_published()),
        (Some(Outcome::Unpublished), _) => done(words.was_unpublished()),
        (Some(Outcome::Restored), _) => done(words.was_restored()),
        (Some(Outcome::Added), None) => View { book_notice: Some(words.books_added().into()), ..View::default() },
        (Some(Outcome::Added), Some(item)) => View {
            book_notice: Some(words.book_added(title_of(&desk.shop, texts, item).await)),
            added: Some(item),
            ..View::default()
        },
        (Some(Outcome::Removed), Some(item)) => View {
            book_notice: Some(words.book_removed(title_of(&desk.shop, texts, item).await)),
            undo: Some(format!("restore:{item}")),
            ..View::default()
        },
        (Some(Outcome::PictureRemoved), _) => {
            let photo = query.picture.and_then(|text| text.parse::<Photo>().ok());
            View { undo: photo.map(|photo| format!("picture:{photo}")), ..done(words.picture_removed()) }
        }
    }
}

/// Shows the page as this frontend knows it, so that a form is not lost while the cart tier is down.
pub(super) async fn render(desk: &Desk, id: &PageId, status: StatusCode, view: &View) -> PageResult {
    let (site, texts) = (desk.shop.pages.current(), desk.texts);
    let page = site.page(id).filter(|page| !page.is_sample).ok_or_else(no_such_page)?;
    let editor = EditorPage {
        frame: desk.frame(Section::Pages, page.title(texts)),
        draft: PageDraft { page, form: &view.form },
        view,
        site: &site,
        books: book_rows(desk, page).await,
    };
    Ok(private_page(status, &editor))
}
