//! `/desk/settings/backups`: the state of the backups, a backup now, and downloads. A file has all secrets of the shop, so all of
//! this is for administrators.

pub(crate) mod key;
mod picture;

use super::offsite::OffsiteSection;
use actix_web::HttpResponse;
use actix_web::body::SizedStream;
use actix_web::http::header::{CONTENT_DISPOSITION, ContentType};
use actix_web::web::Path;
use askama::Template;
use desk_frame::access::{Administrator, AdministratorEvents, AdministratorForm};
use desk_frame::backup_warnings::{PATH, warnings};
use desk_frame::page::{DeskFrame, PageResult, Section, ok_page};
use domain::Problem;
use domain::note::Note;
use futures::TryStreamExt as _;
use picture::Picture;
use serde::Deserialize;
use serve::input::Query;
use settings::checklist::Mark;
use shop::admin::checklist_marks::add_mark;
use web::events::{LiveUpdate, event, going_on, no_place};
use web::failure::PageRefusal;
use web::headers::NOT_KEPT;
use web::page::see_other;
use web::visitor;

#[derive(Template)]
#[template(path = "pages/desk/backups.html")]
struct BackupsPage {
    frame: DeskFrame,
    offsite: OffsiteSection,
    picture: Picture,
    /// Whether copies leave the server by themselves, so that the checklist needs no confirmation.
    is_copied: bool,
    /// Whether the checklist's step is done.
    is_confirmed: bool,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub(crate) struct PageQuery {
    /// Present after the button was pressed.
    started: Option<String>,
}

/// The button that makes a backup.
#[derive(Default, Deserialize)]
#[serde(default)]
pub(crate) struct StartForm {
    /// Random for each page, so that a double press makes one backup.
    key: String,
}

pub(crate) async fn show(Administrator(desk): Administrator, Query(query): Query<PageQuery>) -> PageResult {
    // The page is needed most when parts of the shop are down, so it does without the settings then.
    let (settings, backups) = futures::join!(desk.shop.settings.loaded(), desk.operations().backups.overview());
    let has_offsite_copy = desk.operations().offsite.report().is_some_and(|report| report.stored_ms.is_some());
    let page = BackupsPage {
        frame: desk.frame(Section::Settings, desk.texts.desk_backups().title()),
        offsite: OffsiteSection::new(&desk, &desk.operations().offsite),
        is_copied: has_offsite_copy || backups.has_command && backups.copied_ms.is_some(),
        picture: Picture::new(&desk, backups, query.started.is_some()),
        is_confirmed: settings.is_ok_and(|settings| settings.checklist_marks().has(Mark::BackedUp)),
    };
    ok_page(&page)
}

pub(crate) async fn start(AdministratorForm(desk, form): AdministratorForm<StartForm>) -> PageResult {
    desk.operations().backups.request(&form.key).await.map_err(way_back)?;
    tracing::info!(who = %desk.who(), "a backup was requested");
    Ok(see_other(&format!("{PATH}?started=yes")))
}

/// Updates the page until the running backup has ended.
pub(crate) async fn events(AdministratorEvents(desk): AdministratorEvents) -> PageResult {
    let Some(place) = desk.shop.people.staff.watchers.place(visitor::address(&desk.request)) else {
        return Ok(no_place());
    };
    let mut is_over = false;
    Ok(going_on(place, async move || {
        if is_over || !desk.is_signed_in() {
            return LiveUpdate::Over;
        }
        let picture = Picture::new(&desk, desk.operations().backups.overview().await, true);
        is_over = !picture.is_running();
        let name = if is_over { "over" } else { "picture" };
        picture.render().map_or(LiveUpdate::Over, |html| LiveUpdate::Event(event(name, &html)))
    }))
}

pub(crate) async fn download(Administrator(desk): Administrator, name: Path<String>) -> PageResult {
    let download = match desk.operations().backups.download(&name).await {
        Ok(download) => download,
        // The page says how to get an encrypted backup.
        Err(Problem { status: 403, .. }) => return Ok(see_other(PATH)),
        Err(problem @ Problem { status: 404, .. }) => {
            return Err(way_back(Problem { detail: desk.texts.desk_backups().gone().to_owned(), ..problem }));
        }
        Err(problem) => return Err(way_back(problem)),
    };
    let file = download.file.clone();
    tracing::info!(who = %desk.who(), file = file.name, bytes = file.bytes, "a backup is being downloaded");
    desk.shop.changes.record(desk.who(), Note::BackupDownloaded(file.name.clone())).await;
    let mut sent = 0;
    let parts = download.into_stream().inspect_ok(move |part| {
        sent += part.len() as u64;
        if sent == file.bytes {
            desk.operations().backups.note_download(&name);
            let shop = desk.shop.clone();
            tokio::spawn(async move { add_mark(&shop, Mark::BackedUp).await });
        }
    });
    Ok(HttpResponse::Ok()
        .insert_header(ContentType::octet_stream())
        .insert_header((CONTENT_DISPOSITION, format!("attachment; filename=\"{}\"", file.name)))
        .insert_header(NOT_KEPT)
        // A proxy must not store the file on its own disk.
        .insert_header(("x-accel-buffering", "no"))
        .body(SizedStream::new(file.bytes, parts)))
}

fn way_back(problem: Problem) -> PageRefusal {
    PageRefusal::from(problem).with_way_back(PATH.to_owned())
}
