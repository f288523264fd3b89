//! `/desk/imports`: imports of book files from a browser, their progress, and their bad rows.
//!
//! The catalog that imports a file is named in the address of its page; the frontend stores nothing. The page works without
//! JavaScript and reloads itself. With JavaScript, a server-sent event updates the progress every second.

mod status_text;

use crate::access::{form_session, redirect_to_sign_in, role, session};
use crate::page::{DeskFrame, Notice, Section};
use crate::{csv, upload};
use actix_multipart::Multipart;
use actix_web::http::StatusCode;
use actix_web::web::{Bytes, Data, Path};
use actix_web::{HttpRequest, HttpResponse};
use askama::Template;
use domain::calendar::Zone;
use domain::{Problem, ProblemKind};
use futures::stream;
use serde::Deserialize;
use serve::input::Form;
use shop::Shop;
use shop::desk::OperatorSession;
use status_text::{deletions, file_name, more, odd, percent, skipped, state, uncounted};
use std::collections::BTreeMap;
use text::ENGLISH;
use text::formats::Moment;
use uuid::Uuid;
use web::events::{LiveUpdate, event, going_on, no_place};
use web::failure::PageRefusal;
use web::page::{Frame, private_page, see_other, status_of};
use web::static_files::DESK_SCRIPT_HREF;
use web::visitor;
use wire::import::{FileColumn, ImportOptions, MAX_BAD, MAX_BYTES, Phase, Preview, Status};

/// Maximum bad rows on a page. The CSV file has more.
const MAX_SHOWN: usize = 50;

#[derive(Template)]
#[template(path = "pages/desk/imports.html")]
struct ImportsPage {
    frame: Frame,
    desk: DeskFrame,
    notice: Option<Notice>,
    /// The content of the form.
    options: ImportOptions,
    /// The encodings that can be chosen, with their names.
    encodings: &'static [(&'static str, &'static str)],
    most_mib: u64,
    imports: Vec<Listed>,
}

struct Listed {
    href: String,
    name: String,
    who: String,
    when: Moment,
    state: String,
}

#[derive(Template)]
#[template(path = "pages/desk/import.html")]
struct ImportPage {
    frame: Frame,
    script: &'static str,
    desk: DeskFrame,
    href: String,
    name: String,
    over: bool,
    progress: Progress,
}

/// The progress of an import, which the open page updates.
#[derive(Template)]
#[template(path = "parts/desk_import.html")]
struct Progress {
    /// The token that the forms must send.
    token: String,
    href: String,
    /// The columns of the file, if the operator has to choose them, or may.
    columns: Vec<FileColumn>,
    /// The fields that a column can have, with their names.
    fields: &'static [(&'static str, &'static str)],
    /// The options of the import.
    options: ImportOptions,
    /// Whether a checked file can be imported without sending it again.
    can_import: bool,
    notes: Vec<String>,
    preview: Option<Preview>,
    /// Text about the books that the supplier has deleted.
    deletions: String,
    /// The first of these books.
    deleted_books: Vec<String>,
    skipped: String,
    skipped_rows: Vec<String>,
    state: String,
    /// Whether the import failed.
    failed: bool,
    /// Per cent; `None` if the progress can't be measured.
    percent: Option<u64>,
    who: String,
    when: Moment,
    catalog: String,
    facts: Vec<(&'static str, String)>,
    rows: Vec<wire::import::BadRow>,
    /// Text about the bad rows that are not shown.
    more: String,
    /// Text about the fields that were left out.
    odd: String,
    /// The first of these fields, with the reasons.
    left_out: Vec<String>,
    /// Text about the books that could not be counted.
    uncounted: String,
    /// The reasons for the first of these books.
    not_counted: Vec<String>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct ImportTokenForm {
    token: String,
}

/// The fields that a column of a file can have, in the order of the list from which operators choose.
const FIELDS: [(&str, &str); 15] = [
    ("isbn", "ISBN"),
    ("sku", "Own number (SKU)"),
    ("id", "Number of the book in this shop"),
    ("title", "Title"),
    ("authors", "Authors"),
    ("price", "Price"),
    ("tax_class", "Tax class"),
    ("units", "Copies"),
    ("topic", "Topic"),
    ("publisher", "Publisher"),
    ("published", "Publication date"),
    ("year", "Year of first publication"),
    ("language", "Language"),
    ("format", "Format"),
    ("description", "Description"),
];

/// The common encodings of text files, with the names that spreadsheets have for them.
const ENCODINGS: [(&str, &str); 19] = [
    ("utf-8", "Unicode (UTF-8)"),
    ("utf-16", "Unicode (UTF-16)"),
    ("windows-1252", "Western European (Windows-1252, ISO 8859-1)"),
    ("iso-8859-15", "Western European (ISO 8859-15)"),
    ("macintosh", "Western European (Mac)"),
    ("windows-1250", "Central European (Windows-1250)"),
    ("iso-8859-2", "Central European (ISO 8859-2)"),
    ("windows-1257", "Baltic (Windows-1257)"),
    ("windows-1251", "Cyrillic (Windows-1251)"),
    ("koi8-u", "Cyrillic (KOI8)"),
    ("windows-1253", "Greek (Windows-1253)"),
    ("windows-1254", "Turkish (Windows-1254)"),
    ("windows-1255", "Hebrew (Windows-1255)"),
    ("windows-1256", "Arabic (Windows-1256)"),
    ("windows-874", "Thai (Windows-874)"),
    ("gb18030", "Simplified Chinese (GB 18030)"),
    ("big5", "Traditional Chinese (Big5)"),
    ("shift_jis", "Japanese (Shift JIS)"),
    ("euc-kr", "Korean (EUC-KR)"),
];

fn href(catalog: &str, id: Uuid) -> String {
    format!("/desk/imports/{catalog}/{id}")
}

impl Progress {
    fn from_status(
        token: String,
        zone: &Zone,
        catalog: &str,
        status: &Status,
        rows: Vec<wire::import::BadRow>,
    ) -> Self {
        let facts = [
            ("Good rows", status.good),
            ("Bad rows", status.bad),
            ("Books added", status.added),
            ("Books changed", status.changed),
            ("Recounted", status.recounted),
        ];
        let only_checks = status.options.check_only;
        let deleted = status.preview.as_ref().map_or(&status.deletions, |preview| &preview.deletions);
        Self {
            token,
            columns: if status.is_kept { status.columns.clone() } else { Vec::new() },
            fields: &FIELDS,
            options: status.options.clone(),
            can_import: status.phase == Phase::Done && status.is_kept && status.good > 0,
            notes: status.notes.clone(),
            preview: status.preview.clone(),
            deletions: deletions(deleted),
            deleted_books: deleted.first.clone(),
            skipped: skipped(status),
            skipped_rows: status.skipped_rows.clone(),
            href: href(catalog, status.id),
            state: state(status),
            failed: matches!(status.phase, Phase::Stopped(_)),
            percent: percent(status),
            who: status.options.by.to_string(),
            when: ENGLISH.moment(status.began_ms, zone),
            catalog: catalog.to_owned(),
            facts: facts
                .into_iter()
                .take(if only_checks { 2 } else { 5 })
                .map(|(name, number)| (name, ENGLISH.number(number)))
                .collect(),
            more: more(status.bad, rows.len() as u64),
            rows,
            odd: odd(status),
            left_out: status.left_out.clone(),
            uncounted: uncounted(status),
            not_counted: status.not_counted.clone(),
        }
    }

    /// Asks the catalog for the progress.
    async fn ask(shop: &Shop, session: &OperatorSession, catalog: &str, id: Uuid) -> Result<(Status, Self), Problem> {
        let status = shop.imports.status(catalog, id).await?;
        let rows = if status.bad > 0 { shop.imports.bad_rows(catalog, id, MAX_SHOWN).await? } else { Vec::new() };
        let progress = Self::from_status(
            shop.desk.gate.form_token(session),
            shop.settings.current().zone(),
            catalog,
            &status,
            rows,
        );
        Ok((status, progress))
    }
}

/// Returns the content of a new form.
fn new_form(session: &OperatorSession) -> ImportOptions {
    ImportOptions { by: session.who().clone(), check_only: true, ..ImportOptions::default() }
}

pub(super) async fn list(shop: Data<Shop>, request: HttpRequest) -> HttpResponse {
    let Some(session) = session(&shop, &request) else { return redirect_to_sign_in() };
    page(&shop, &session, new_form(&session), None).await
}

/// Shows the form and the list of imports, with the reason why the last request failed.
async fn page(
    shop: &Shop,
    session: &OperatorSession,
    options: ImportOptions,
    refused: Option<Problem>,
) -> HttpResponse {
    let status = refused.as_ref().map_or(StatusCode::OK, status_of);
    let imports = shop.imports.list().await;
    let listed = |(catalog, status): &(String, Status)| Listed {
        href: href(catalog, status.id),
        name: file_name(status),
        who: status.options.by.to_string(),
        when: ENGLISH.moment(status.began_ms, shop.settings.current().zone()),
        state: state(status),
    };
    private_page(
        status,
        &ImportsPage {
            frame: Frame::new("Import · Desk · Bookend").unlisted(),
            desk: DeskFrame::new(shop, session, Section::Books),
            notice: refused.map(|problem| Notice { text: problem.detail, refused: true }),
            options,
            encodings: &ENCODINGS,
            most_mib: MAX_BYTES >> 20,
            imports: imports.iter().map(listed).collect(),
        },
    )
}

/// Receives a file and redirects to the page with its progress.
pub(super) async fn send(shop: Data<Shop>, request: HttpRequest, form: Multipart) -> Result<HttpResponse, PageRefusal> {
    serve::intent::reject_cross_site(&request)?;
    let Some(session) = session(&shop, &request) else {
        // Without a session, the server does not read the body.
        return form_session(&shop, &request, "").map(|_| redirect_to_sign_in());
    };
    let mut options = new_form(&session);
    Ok(match upload::receive(&shop, &session, &request, form, &mut options).await {
        Ok((catalog, id)) => {
            tracing::info!(operator = session.name(), who = %session.who(), catalog, %id, "a file was sent at the desk");
            see_other(&href(&catalog, id))
        }
        Err(problem) => page(&shop, &session, options, Some(problem)).await,
    })
}

pub(super) async fn show(
    shop: Data<Shop>,
    place: Path<(String, String)>,
    request: HttpRequest,
) -> Result<HttpResponse, PageRefusal> {
    let Some(session) = session(&shop, &request) else { return Ok(redirect_to_sign_in()) };
    let (catalog, id) = parse_place(&place)?;
    let (status, progress) = match Progress::ask(&shop, &session, catalog, id).await {
        Ok(progress) => progress,
        Err(problem) => return Ok(page(&shop, &session, new_form(&session), Some(problem)).await),
    };
    Ok(private_page(
        StatusCode::OK,
        &ImportPage {
            frame: Frame::new(format!("{} · Desk · Bookend", file_name(&status))).unlisted(),
            script: &DESK_SCRIPT_HREF,
            desk: DeskFrame::new(&shop, &session, Section::Books),
            href: href(catalog, id),
            name: file_name(&status),
            over: has_ended(&status.phase),
            progress,
        },
    ))
}

pub(super) async fn cancel(
    shop: Data<Shop>,
    place: Path<(String, String)>,
    request: HttpRequest,
    form: Form<ImportTokenForm>,
) -> Result<HttpResponse, PageRefusal> {
    let session = form_session(&shop, &request, &form.0.token)?;
    let (catalog, id) = parse_place(&place)?;
    shop.imports.cancel(catalog, id).await.map_err(back)?;
    tracing::info!(operator = session.name(), who = %session.who(), catalog, %id, "an import is cancelled at the desk");
    Ok(see_other(&href(catalog, id)))
}

/// Whether the page shows a result, or a question to the operator, and not a running import.
fn has_ended(phase: &Phase) -> bool {
    phase.is_over() || *phase == Phase::Columns
}

/// Checks or imports the uploaded file again, with the chosen columns or other options.
pub(super) async fn import_again(
    shop: Data<Shop>,
    place: Path<(String, String)>,
    request: HttpRequest,
    form: Form<BTreeMap<String, String>>,
) -> Result<HttpResponse, PageRefusal> {
    let value = |name: &str| form.0.get(name).map(String::as_str).unwrap_or_default();
    let session = form_session(&shop, &request, value("token"))?;
    let (catalog, id) = parse_place(&place)?;
    let status = shop.imports.status(catalog, id).await.map_err(back)?;
    let map = if status.columns.is_empty() { status.options.map.clone() } else { mapping(&status.columns, &form.0) };
    let options = ImportOptions {
        by: session.who().clone(),
        map,
        check_only: value("what") != "import",
        skip_bad: !value("skip_bad").is_empty(),
        is_count: !value("is_count").is_empty(),
        price: value("price").trim().to_owned(),
        ..status.options
    };
    shop.imports.import_again(catalog, id, &options).await.map_err(back)?;
    tracing::info!(operator = session.name(), who = %session.who(), catalog, %id, "a file is imported with other options");
    Ok(see_other(&href(catalog, id)))
}

/// Returns the mapping for the fields that the operator has chosen: `isbn="EAN",title="Titel"`.
fn mapping(columns: &[FileColumn], sent: &BTreeMap<String, String>) -> String {
    let chosen = columns.iter().enumerate().filter_map(|(place, column)| {
        let ours = sent.get(&format!("column-{place}")).filter(|ours| !ours.is_empty())?;
        Some(format!("{ours}=\"{}\"", column.name.replace('"', "\"\"")))
    });
    chosen.collect::<Vec<_>>().join(",")
}

/// Streams the progress until the import is over.
pub(super) async fn events(
    shop: Data<Shop>,
    place: Path<(String, String)>,
    request: HttpRequest,
) -> Result<HttpResponse, PageRefusal> {
    let refused = || PageRefusal::from(Problem::definite(401, ProblemKind::NotSignedIn, "Sign in at the desk first."));
    let session = session(&shop, &request).ok_or_else(refused)?;
    let (catalog, id) = parse_place(&place).map(|(catalog, id)| (catalog.to_owned(), id))?;
    // An unknown import is an error, not an empty stream.
    shop.imports.status(&catalog, id).await.map_err(back)?;
    let Some(place) = shop.desk.watchers.place(visitor::address(&request)) else { return Ok(no_place()) };
    let mut over = false;
    Ok(going_on(place, async move || {
        if over || role(&shop, &session).is_none() {
            return LiveUpdate::Over;
        }
        // The catalog may answer again in a second, and the browser reconnects.
        let Ok((status, progress)) = Progress::ask(&shop, &session, &catalog, id).await else {
            return LiveUpdate::Over;
        };
        over = has_ended(&status.phase);
        let name = if over { "over" } else { "picture" };
        progress.render().map_or(LiveUpdate::Over, |html| LiveUpdate::Event(event(name, &html)))
    }))
}

/// Returns the bad rows as a CSV file.
pub(super) async fn bad_rows(
    shop: Data<Shop>,
    place: Path<(String, String)>,
    request: HttpRequest,
) -> Result<HttpResponse, PageRefusal> {
    let Some(_) = session(&shop, &request) else { return Ok(redirect_to_sign_in()) };
    let (catalog, id) = parse_place(&place)?;
    let rows = shop.imports.bad_rows(catalog, id, MAX_BAD).await.map_err(back)?;
    let mut text = csv::row(["place", "field", "why"]);
    text.extend(rows.iter().map(|row| csv::row([row.place.as_str(), &row.field, &row.reason])));
    Ok(csv::file("bad-rows.csv", stream::once(std::future::ready(Ok(Bytes::from(text))))))
}

fn back(problem: Problem) -> PageRefusal {
    PageRefusal::from(problem).with_way_back("/desk/imports".to_owned())
}

fn parse_place(place: &(String, String)) -> Result<(&str, Uuid), PageRefusal> {
    let none = || back(Problem::definite(404, ProblemKind::NoSuchImport, "There is no such import."));
    Ok((place.0.as_str(), Uuid::try_parse(&place.1).map_err(|_| none())?))
}
