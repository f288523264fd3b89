//! `/desk/settings/backup-key`: makes the key that encrypts backups.
//!
//! The public key is stored only after the administrator has entered the code from the downloaded file, so no backup depends on a
//! key that nobody has saved. Until then the pair travels in an encrypted hidden field, and the shop never keeps the private key.

use crate::settings::offsite::save;
use actix_web::HttpResponse;
use actix_web::http::StatusCode;
use actix_web::http::header::{CONTENT_DISPOSITION, ContentType};
use askama::Template;
use desk_frame::access::{Administrator, AdministratorForm, Desk};
use desk_frame::backup_warnings::PATH as BACKUPS_PATH;
use desk_frame::page::{DeskFrame, PageResult, Section};
use domain::note::Note;
use operations::offsite_copy::{BucketSettings, KeyPair, RecoveryFile};
use serde::Deserialize;
use settings::{Setting, SettingsForm};
use web::field::{Control, Field};
use web::headers::NOT_KEPT;
use web::page::{private_page, see_other};

const PATH: &str = "/desk/settings/backup-key";
const INSTRUCTIONS: &str = "\
# To restore a backup, install Bookend on a server, and run:
#
#     bookend restore BACKUP-FILE --identity THIS-FILE
#     bookend up
#
# Keep this file apart from your backups, for example in a password manager and in a second place.";

#[derive(Template)]
#[template(path = "pages/desk/backup_key.html")]
struct KeyPage {
    frame: DeskFrame,
    /// The encrypted [`KeyPair`].
    entry: String,
    field: Field,
    /// Whether earlier backups need an earlier key.
    has_key: bool,
    /// Why the key was not stored.
    refusal: Option<String>,
}

#[derive(Clone, Copy, Default, Deserialize)]
#[serde(rename_all = "kebab-case")]
enum Button {
    Download,
    #[default]
    Confirm,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub(crate) struct KeyForm {
    #[serde(rename = "do")]
    button: Button,
    entry: String,
    code: String,
}

pub(crate) async fn show(Administrator(desk): Administrator) -> PageResult {
    desk.loaded_settings().await?;
    if desk.operations().backups.has_operators_key() {
        return Ok(see_other(BACKUPS_PATH));
    }
    let keys = serde_json::to_string(&KeyPair::generate()).expect("texts have a JSON form");
    Ok(private_page(StatusCode::OK, &key_page(&desk, desk.shop.settings.seal_entry(Setting::Offsite, &keys))))
}

pub(crate) async fn change(AdministratorForm(desk, form): AdministratorForm<KeyForm>) -> PageResult {
    desk.loaded_settings().await?;
    let entry = desk.shop.settings.open_entry(Setting::Offsite, &form.entry);
    let keys: Option<KeyPair> = entry.and_then(|json| serde_json::from_str(&json).ok());
    let Some(keys) = keys.filter(|_| !desk.operations().backups.has_operators_key()) else {
        return Ok(see_other(PATH));
    };
    Ok(match form.button {
        Button::Download => download(&keys),
        Button::Confirm => confirm(&desk, form, &keys).await,
    })
}

/// Returns the six digits that tell the file of this public key from others.
pub(super) fn code(public_key: &str) -> String {
    RecoveryFile::code(&BucketSettings::default(), public_key)
}

fn key_page(desk: &Desk, entry: String) -> KeyPage {
    let words = desk.texts.desk_offsite();
    let field = Field::new("code", words.code()).with_control(Control::Keyboard("numeric"));
    KeyPage {
        frame: desk.frame(Section::Settings, desk.texts.desk_backups().key()),
        entry,
        field: Field { hint: words.code_hint().into(), ..field },
        has_key: desk.operations().backups.known_overview().encrypts,
        refusal: None,
    }
}

fn download(keys: &KeyPair) -> HttpResponse {
    let code = code(&keys.public);
    HttpResponse::Ok()
        .insert_header(ContentType::plaintext())
        .insert_header((CONTENT_DISPOSITION, format!("attachment; filename=\"backup-key-{code}.txt\"")))
        .insert_header(NOT_KEPT)
        .body(format!("# Backup key of a Bookend shop\n# Code: {code}\n#\n{INSTRUCTIONS}\n\n{}\n", keys.private))
}

async fn confirm(desk: &Desk, form: KeyForm, keys: &KeyPair) -> HttpResponse {
    let code = code(&keys.public);
    let is_right = form.code.chars().filter(char::is_ascii_digit).eq(code.chars());
    let mut page = key_page(desk, form.entry);
    page.field.value = form.code;
    if !is_right {
        page.field.error = desk.texts.desk_offsite().wrong_code().into();
        return private_page(StatusCode::UNPROCESSABLE_ENTITY, &page);
    }
    let setting = SettingsForm { texts: [(Setting::BackupKey, keys.public.clone())].into(), ..SettingsForm::default() };
    match save(desk, &setting).await {
        Err(refusal) => {
            return private_page(StatusCode::SERVICE_UNAVAILABLE, &KeyPage { refusal: Some(refusal), ..page });
        }
        // Like a backup, the file keeps its value when this administrator leaves.
        Ok(true) => {
            desk.shop.changes.record(desk.who(), Note::BackupDownloaded(format!("backup-key-{code}.txt"))).await;
        }
        Ok(false) => (),
    }
    // So that there is a file to download at once. A rehearsal makes no backups.
    if desk.settings().is_rehearsal() || desk.operations().backups.request(&keys.public).await.is_err() {
        return see_other(BACKUPS_PATH);
    }
    see_other(&format!("{BACKUPS_PATH}?started=yes"))
}
