//! What the page of a finished import still offers: to fetch the covers from the web, and to make pages from tags.

use super::{back, href, import_page, parse_place};
use crate::pages;
use actix_web::web::Path;
use desk_frame::access::AdministratorForm;
use desk_frame::page::PageResult;
use domain::fold::slug;
use domain::{Problem, ProblemKind};
use own_pages::{PageForm, PageId};
use std::collections::BTreeMap;
use text::Texts;
use web::page::see_other;
use wire::import::{CoverProgress, Tag};

/// The state of the covers, in words.
pub(super) struct CoverState {
    pub(super) text: String,
    /// Per cent, while they are being fetched.
    pub(super) percent: Option<u64>,
    /// The label of the button, if there is something to fetch.
    pub(super) button: Option<&'static str>,
    pub(super) is_untouched: bool,
}

impl CoverState {
    /// `None` if the file names no cover that a book lacks.
    pub(super) fn new(texts: Texts, covers: &CoverProgress) -> Option<Self> {
        let words = texts.desk_imports();
        let tried = covers.fetched + covers.failed.number;
        let all = Some(tried + covers.pending).filter(|all| *all > 0)?;
        let (text, button) = match (covers.is_running, tried) {
            (true, _) => (words.fetching_covers(texts.number(tried), texts.number(all)), None),
            (false, 0) => (words.covers_waiting().format(all), Some(words.fetch_covers())),
            (false, _) => (
                words.covers_fetched(texts.number(covers.fetched), texts.number(all)),
                (covers.fetched < all).then(|| words.retry_covers()),
            ),
        };
        let is_untouched = tried == 0 && !covers.is_running;
        Some(Self { text, percent: covers.is_running.then(|| tried * 100 / all), button, is_untouched })
    }
}

pub(super) struct TagRow {
    pub(super) name: String,
    /// The number of its books, in words.
    pub(super) books: String,
}

pub(super) fn describe_tag(texts: Texts, tag: Tag) -> TagRow {
    let (words, kept) = (texts.desk_imports(), tag.books.len() as u64);
    let books =
        if kept < tag.number { words.first_tagged(kept, texts.number(tag.number)) } else { words.books().format(kept) };
    TagRow { name: tag.name, books }
}

pub(crate) async fn fetch_covers(
    AdministratorForm(desk, _): AdministratorForm,
    place: Path<(String, String)>,
) -> PageResult {
    let (catalog, id) = parse_place(&desk, &place)?;
    desk.operations().covers.start(catalog, id).await.map_err(|problem| back(&desk, problem))?;
    Ok(see_other(&href(catalog, id)))
}

/// The values of the form are the names of the ticked tags. A tag always leads to the same page, so a repetition adds no second one.
pub(crate) async fn create_pages(
    AdministratorForm(desk, form): AdministratorForm<BTreeMap<String, String>>,
    place: Path<(String, String)>,
) -> PageResult {
    let (texts, (catalog, id)) = (desk.texts, parse_place(&desk, &place)?);
    let mut tags = desk.shop.books.imports.tags(catalog, id).await.map_err(|problem| back(&desk, problem))?;
    tags.retain(|tag| form.values().any(|name| *name == tag.name));
    let mut refusal = tags.is_empty().then(|| Problem::missing("tag", texts.desk_imports().no_tag()));
    for Tag { name, books, .. } in tags {
        let is_picks =
            desk.shop.pages.current().page(&PageId::picks()).is_some_and(|picks| picks.address == slug(&name));
        let page = if is_picks { PageId::picks() } else { PageId::from_seed(&format!("tag {}", name.to_lowercase())) };
        if let Err(error) = pages::create(&desk.shop, &page, &title(&name), books).await {
            let (status, text) = pages::explain(&desk, error, &PageForm::default()).await?;
            refusal =
                Some(Problem::definite(ProblemKind::Invalid, format!("{name}: {text}")).with_status(status.as_u16()));
            break;
        }
    }
    Ok(match refusal {
        Some(problem) => import_page(&desk, (catalog, id), Some(problem)).await,
        None => see_other("/desk/pages?done=tags"),
    })
}

/// Many tags are written like `staff-picks`.
fn title(tag: &str) -> String {
    if tag.contains(char::is_uppercase) {
        return tag.into();
    }
    let words: String = if tag.contains(' ') { tag.into() } else { tag.replace(['-', '_'], " ") };
    text::capitalised(&words)
}
