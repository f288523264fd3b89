//! `/desk/settings/offsite`: sets up the off-site copy in two steps, or stops it.
//!
//! Nothing is stored before the end of step 2. Until then the secrets travel in an encrypted hidden field, so the shop never keeps
//! the private key.

mod section;

pub(super) use section::OffsiteSection;

use super::store_failure;
use actix_web::HttpResponse;
use actix_web::http::StatusCode;
use actix_web::http::header::{CONTENT_DISPOSITION, ContentType};
use askama::Template;
use desk_frame::access::{Administrator, AdministratorForm, Desk};
use desk_frame::backup_warnings::PATH as BACKUPS_PATH;
use desk_frame::page::{DeskFrame, PageResult, Section, ok_page};
use domain::note::Note;
use operations::offsite_copy::{
    BucketField, BucketSettings, Cause, KeyPair, RecoveryFile, Setup, Target, TestReport, explain,
};
use section::FailureText;
use serde::{Deserialize, Serialize};
use settings::checklist::Mark;
use settings::{SaveError, Setting, SettingsForm};
use shop::admin::checklist_marks::set_mark;
use std::time::{Duration, Instant};
use strum::IntoEnumIterator as _;
use text::Texts;
use web::field::{Control, Field};
use web::headers::NOT_KEPT;
use web::page::{private_page, see_other};

/// How long the last button waits for the first copy. That of a small shop is done by then, and the next page can say so.
const FIRST_COPY_WAIT: Duration = Duration::from_secs(8);
const POLL: Duration = Duration::from_millis(200);

#[derive(Template)]
#[template(path = "pages/desk/offsite_bucket.html")]
struct BucketPage {
    frame: DeskFrame,
    fields: Vec<Field>,
    /// The encrypted [`Entry`].
    entry: String,
    failure: Option<FailureText>,
    /// Whether a bucket can be entered. If not, the page only stops the present copying.
    is_open: bool,
    is_copying: bool,
}

#[derive(Template)]
#[template(path = "pages/desk/offsite_recovery.html")]
struct RecoveryPage {
    frame: DeskFrame,
    bucket: String,
    entry: String,
    field: Field,
    /// Whether an earlier recovery file opens the files that the bucket has so far.
    is_copying: bool,
    keeps_deleted_files: bool,
    /// Why the setting was not stored.
    refusal: Option<String>,
}

/// What earlier steps have entered.
#[derive(Serialize, Deserialize)]
struct Entry {
    bucket: BucketSettings,
    /// Made with the first page, so that reloading step 2 does not outdate a file that was already saved.
    keys: KeyPair,
    is_tested: bool,
}

impl Entry {
    fn new() -> Self {
        Self { bucket: BucketSettings::default(), keys: KeyPair::generate(), is_tested: false }
    }
}

#[derive(Clone, Copy, Default, Deserialize)]
#[serde(rename_all = "kebab-case")]
enum Button {
    #[default]
    Test,
    Download,
    Start,
    Stop,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub(crate) struct OffsiteForm {
    #[serde(rename = "do")]
    button: Button,
    endpoint: String,
    bucket: String,
    region: String,
    key_id: String,
    secret: String,
    entry: String,
    /// The code from the recovery file, which shows that the administrator has the right one.
    code: String,
    sure: Option<String>,
}

pub(crate) async fn show(Administrator(desk): Administrator) -> PageResult {
    desk.loaded_settings().await?;
    if !desk.operations().offsite.is_open_to_desk() && !matches!(desk.operations().offsite.setup(), Setup::Desk(_)) {
        return Ok(see_other(BACKUPS_PATH));
    }
    ok_page(&first_page(&desk))
}

pub(crate) async fn change(AdministratorForm(desk, form): AdministratorForm<OffsiteForm>) -> PageResult {
    desk.loaded_settings().await?;
    if !desk.operations().offsite.is_open_to_desk() && !matches!(form.button, Button::Stop) {
        return Ok(see_other(BACKUPS_PATH));
    }
    let entry =
        desk.shop.settings.open_entry(Setting::Offsite, &form.entry).and_then(|json| serde_json::from_str(&json).ok());
    let words = desk.texts.desk_offsite();
    Ok(match (form.button, entry) {
        (Button::Test, entry) => test_bucket(&desk, &form, entry.unwrap_or_else(Entry::new)).await,
        (Button::Download, Some(Entry { bucket, keys, is_tested: true })) => download(&desk, &bucket, &keys),
        (Button::Start, Some(Entry { bucket, keys, is_tested: true })) => start(&desk, &form, bucket, &keys).await,
        (Button::Download | Button::Start, _) => refuse(&desk, words.start_again()),
        (Button::Stop, _) if form.sure.is_none() => refuse(&desk, words.stop_unconfirmed()),
        (Button::Stop, _) => stop(&desk).await,
    })
}

impl OffsiteForm {
    fn typed(&self, field: BucketField) -> &str {
        match field {
            BucketField::Endpoint => &self.endpoint,
            BucketField::Name => &self.bucket,
            BucketField::Region => &self.region,
            BucketField::KeyId => &self.key_id,
            BucketField::Secret => &self.secret,
        }
    }
}

/// Returns step 1, with the present bucket. Its secret has to be entered again: the recovery file would reveal it.
fn first_page(desk: &Desk) -> BucketPage {
    let setup = desk.operations().offsite.setup();
    let stored = |field| setup.target().map_or("", |target| target.bucket.get(field));
    BucketPage {
        frame: desk.frame(Section::Settings, desk.texts.desk_offsite().title()),
        fields: BucketField::iter().map(|field| form_field(desk.texts, field, stored(field))).collect(),
        entry: seal(desk, &Entry::new()),
        failure: None,
        is_open: desk.operations().offsite.is_open_to_desk(),
        is_copying: matches!(setup, Setup::Desk(_)),
    }
}

fn second_page(desk: &Desk, bucket: &BucketSettings, entry: String) -> RecoveryPage {
    let words = desk.texts.desk_offsite();
    let field = Field::new("code", words.code()).with_control(Control::Keyboard("numeric"));
    RecoveryPage {
        frame: desk.frame(Section::Settings, words.title()),
        bucket: bucket.get(BucketField::Name).to_owned(),
        entry,
        field: Field { hint: words.code_hint().into(), ..field },
        is_copying: desk.operations().offsite.setup().target().is_some(),
        keeps_deleted_files: false,
        refusal: None,
    }
}

fn refuse(desk: &Desk, reason: &str) -> HttpResponse {
    let failure = FailureText { title: reason.to_owned(), advice: "", detail: String::new() };
    private_page(StatusCode::UNPROCESSABLE_ENTITY, &BucketPage { failure: Some(failure), ..first_page(desk) })
}

/// Tests the bucket, and leads to step 2 if it works.
async fn test_bucket(desk: &Desk, form: &OffsiteForm, earlier: Entry) -> HttpResponse {
    let words = desk.texts.desk_offsite();
    let earlier_secret = earlier.bucket.get(BucketField::Secret);
    let mut bucket = BucketSettings::default();
    let fields = BucketField::iter().map(|field| {
        let mut shown = form_field(desk.texts, field, form.typed(field));
        let keeps_secret = matches!(field, BucketField::Secret) && form.secret.trim().is_empty();
        if bucket.set(field, if keeps_secret { earlier_secret } else { form.typed(field) }).is_err() {
            shown.error = invalid_text(desk.texts, field).into();
        }
        shown
    });
    let mut fields: Vec<_> = fields.collect();
    let mut failure = None;
    let mut is_key_refused = false;
    if fields.iter().all(|field| field.error.is_empty()) {
        let error = match desk.operations().offsite.test(&bucket).await {
            Ok(TestReport { keeps_deleted_files }) => {
                let entry = seal(desk, &Entry { bucket: bucket.clone(), keys: earlier.keys, is_tested: true });
                let page = RecoveryPage { keeps_deleted_files, ..second_page(desk, &bucket, entry) };
                return private_page(StatusCode::OK, &page);
            }
            Err(error) => error,
        };
        is_key_refused = matches!(error.cause, Cause::WrongKey);
        let advice = explain(desk.texts, error.cause);
        failure = Some(FailureText { title: words.test_failed().into(), advice, detail: error.detail });
    }
    if !bucket.get(BucketField::Secret).is_empty()
        && !is_key_refused
        && let Some(secret) = fields.last_mut()
    {
        secret.hint = words.secret_kept().into();
    }
    let entry = seal(desk, &Entry { bucket, keys: earlier.keys, is_tested: false });
    private_page(StatusCode::UNPROCESSABLE_ENTITY, &BucketPage { fields, entry, failure, ..first_page(desk) })
}

fn download(desk: &Desk, bucket: &BucketSettings, keys: &KeyPair) -> HttpResponse {
    HttpResponse::Ok()
        .insert_header(ContentType::plaintext())
        .insert_header((CONTENT_DISPOSITION, "attachment; filename=\"recovery.txt\""))
        .insert_header(NOT_KEPT)
        .body(desk.operations().offsite.recovery_file(bucket, keys))
}

async fn start(desk: &Desk, form: &OffsiteForm, bucket: BucketSettings, keys: &KeyPair) -> HttpResponse {
    let mut page = second_page(desk, &bucket, form.entry.clone());
    let code = RecoveryFile::code(&bucket, &keys.public);
    page.field.value.clone_from(&form.code);
    if form.code.chars().filter(char::is_ascii_digit).collect::<String>() != code {
        page.field.error = desk.texts.desk_offsite().wrong_code().into();
        return private_page(StatusCode::UNPROCESSABLE_ENTITY, &page);
    }
    let target = Target { bucket, recipients: vec![keys.public.clone()] };
    let text = serde_json::to_string(&target).expect("texts have a JSON form");
    let setting = SettingsForm { texts: [(Setting::Offsite, text)].into(), ..SettingsForm::default() };
    match save(desk, &setting).await {
        Err(refusal) => {
            return private_page(StatusCode::SERVICE_UNAVAILABLE, &RecoveryPage { refusal: Some(refusal), ..page });
        }
        Ok(true) => {
            // Like a backup, the file keeps its value when this administrator leaves.
            let note = Note::BackupDownloaded(format!("recovery.txt ({code})"));
            desk.shop.changes.record(desk.who(), note).await;
        }
        Ok(false) => (),
    }
    let offsite = &desk.operations().offsite;
    offsite.note_recovery_file(&target);
    let began = Instant::now();
    let is_waiting = || offsite.report().is_some_and(|report| report.stored_ms.is_none() && report.failure().is_none());
    while is_waiting() && began.elapsed() < FIRST_COPY_WAIT {
        tokio::time::sleep(POLL).await;
    }
    see_other(BACKUPS_PATH)
}

async fn stop(desk: &Desk) -> HttpResponse {
    match save(desk, &SettingsForm { removals: [Setting::Offsite].into(), ..SettingsForm::default() }).await {
        Err(refusal) => return refuse(desk, &refusal),
        // If this fails, the step can still be taken back on the page of backups.
        Ok(true) => drop(set_mark(&desk.shop, Mark::BackedUp, false, desk.texts).await),
        Ok(false) => (),
    }
    see_other(BACKUPS_PATH)
}

/// Saves the setting, and returns whether it has changed.
pub(super) async fn save(desk: &Desk, form: &SettingsForm) -> Result<bool, String> {
    match desk.shop.settings.save(form, &desk.shop.currency, desk.texts).await {
        Ok(draft) => {
            desk.shop.changes.record_settings(desk.who(), &draft).await;
            Ok(draft.changed().next().is_some())
        }
        Err(SaveError::Refused(_, errors)) => {
            Err(errors.into_iter().map(|error| error.message).collect::<Vec<_>>().join(" "))
        }
        Err(SaveError::Store(error)) => Err(store_failure(&error.into(), desk.texts).to_owned()),
    }
}

fn seal(desk: &Desk, entry: &Entry) -> String {
    desk.shop.settings.seal_entry(Setting::Offsite, &serde_json::to_string(entry).expect("texts have a JSON form"))
}

fn form_field(texts: Texts, field: BucketField, value: &str) -> Field {
    let words = texts.desk_offsite();
    let plain = |name, label| Field { value: value.to_owned(), ..Field::new(name, label) };
    match field {
        BucketField::Endpoint => Field {
            hint: words.endpoint_hint().into(),
            ..plain("endpoint", words.endpoint()).with_control(Control::Keyboard("url"))
        },
        BucketField::Name => plain("bucket", words.bucket()).with_class("half"),
        BucketField::Region => {
            Field { hint: words.region_hint().into(), ..plain("region", words.region()).with_class("half") }
        }
        BucketField::KeyId => plain("key_id", words.key_id()).with_class("half"),
        BucketField::Secret => Field::new("secret", words.secret()).with_control(Control::Password).with_class("half"),
    }
}

const fn invalid_text(texts: Texts, field: BucketField) -> &'static str {
    let words = texts.desk_offsite();
    match field {
        BucketField::Endpoint => words.invalid_endpoint(),
        BucketField::Name => words.invalid_bucket(),
        BucketField::Region => words.invalid_region(),
        BucketField::KeyId | BucketField::Secret => words.invalid_key(),
    }
}
