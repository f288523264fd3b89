//! `/desk/settings/appearance`: the shop's logo, accent colour, home page, languages, and whether its status is public.
//!
//! Each section is a form of its own. `logo.rs` reads the uploads, and `page.rs` shows all.

pub(crate) mod logo;
pub(crate) mod page;

use actix_web::http::StatusCode;
use desk_frame::access::{Administrator, AdministratorForm, Desk};
use desk_frame::page::PageResult;
use domain::{Problem, ProblemKind};
use page::{Part, View};
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use serde::Deserialize;
use settings::appearance::{Accent, Logo, Photo, PublicStatus, Rendition};
use settings::{SaveError, Setting, SettingsForm};
use std::collections::BTreeMap;
use web::page::{see_other, status_of};

/// Maximum size of a form, in bytes: the introduction at its limit, with every byte encoded as three.
pub(crate) const FORM_BYTES: usize = 64 * 1024;

/// The query of the page after a form.
#[derive(Deserialize)]
struct SavedQuery {
    /// The id of the part that was saved.
    #[serde(default)]
    saved: String,
    /// The logo or photo that was replaced or removed.
    #[serde(default)]
    was: String,
}

pub(crate) async fn show(Administrator(desk): Administrator) -> PageResult {
    let query: SavedQuery = desk.query()?;
    // Another frontend may have changed the settings a moment ago.
    desk.shop.settings.refresh().await;
    let view = View {
        saved: Part::from_id(&query.saved),
        previous_logo: query.was.parse().ok(),
        previous_photo: query.was.parse().ok(),
        ..View::default()
    };
    page::render(&desk, StatusCode::OK, view).await
}

/// Saves the fields that a form sends. The fields `logo` and `photo` name a stored picture, or are empty to remove it.
pub(crate) async fn change(
    AdministratorForm(desk, mut fields): AdministratorForm<BTreeMap<String, String>>,
) -> PageResult {
    let mut form = SettingsForm { baseline: fields.remove("baseline").unwrap_or_default(), ..SettingsForm::default() };
    let mut part = Part::Home;
    for (name, text) in fields {
        let field = Setting::named(&name).and_then(|setting| Some((setting, Part::with_field(setting)?)));
        let setting;
        (setting, part) = field.ok_or_else(|| Problem::invalid(&name, format!("This form has no field “{name}”.")))?;
        match read_field(&desk, setting, text).await {
            Ok(text) => form.texts.insert(setting, text),
            Err(message) => return refuse(&desk, StatusCode::UNPROCESSABLE_ENTITY, part, message).await,
        };
    }
    save(&desk, part, form).await
}

/// Returns the text of a field as it is stored, or why it is refused.
async fn read_field(desk: &Desk, setting: Setting, text: String) -> Result<String, &'static str> {
    let words = desk.texts.desk_appearance();
    match setting {
        _ if text.is_empty() => Ok(text),
        Setting::Accent => {
            let accent = Accent(text.parse().map_err(|()| words.no_colour())?);
            Ok(if accent == Accent::default() { String::new() } else { accent.0.to_string() })
        }
        Setting::Logo => {
            let logo: Logo = text.parse().map_err(|()| words.unknown_logo())?;
            let png = desk.shop.settings.logos.png(logo.hash, Rendition::Print).await;
            png.map_err(|_| words.not_stored())?.map(|_| logo.to_string()).ok_or(words.unknown_logo())
        }
        Setting::Photo => stored_photo(desk, &text).await.map(|photo| photo.to_string()),
        Setting::PublicStatus if PublicStatus::from_value(&text).is_none() => Err(words.no_status()),
        _ => Ok(text),
    }
}

/// Saves a form and redirects to its part, or shows it again with its error.
async fn save(desk: &Desk, part: Part, form: SettingsForm) -> PageResult {
    let (shop, texts) = (&desk.shop, desk.texts);
    shop.settings.loaded().await.map_err(Problem::from)?;
    let (status, setting, message) = match shop.settings.save(&form, &shop.currency, texts).await {
        Ok(draft) => {
            let who = desk.who();
            tracing::info!(operator = desk.session.name(), %who, "the appearance of the shop was changed");
            shop.changes.record_settings(who, &draft).await;
            let picture = if part == Part::Photo { Setting::Photo } else { Setting::Logo };
            let (was, now) = (&draft.stored[&picture], &draft.texts[&picture]);
            // The text of a picture begins with its hash.
            let undo = if was.is_empty() || was.split(' ').next() == now.split(' ').next() {
                String::new()
            } else {
                format!("&was={}", utf8_percent_encode(was, NON_ALPHANUMERIC))
            };
            return Ok(see_other(&format!("/desk/settings/appearance?saved={id}{undo}#{id}", id = part.id())));
        }
        Err(SaveError::Refused(draft, errors)) => match errors.into_iter().next() {
            Some(error) => (StatusCode::UNPROCESSABLE_ENTITY, Some(error.setting), error.message),
            None => (StatusCode::CONFLICT, draft.conflicts.first().copied(), texts.desk_appearance().conflict().into()),
        },
        Err(SaveError::Store(error)) => return refuse_unstored(desk, part, error.into(), form).await,
    };
    page::render(desk, status, View { form, error: Some((part, message)), invalid: setting, ..View::default() }).await
}

/// Shows a form again that the cart tier has not stored.
async fn refuse_unstored(desk: &Desk, part: Part, problem: Problem, form: SettingsForm) -> PageResult {
    if matches!(problem.kind, ProblemKind::NoCarts) {
        return Err(problem.into());
    }
    let error = Some((part, desk.texts.desk_appearance().not_stored().into()));
    page::render(desk, status_of(&problem), View { form, error, ..View::default() }).await
}

async fn refuse(desk: &Desk, status: StatusCode, part: Part, message: impl Into<String>) -> PageResult {
    page::render(desk, status, View { error: Some((part, message.into())), ..View::default() }).await
}

/// Returns the photo that a form names, if the shop has stored it.
pub(crate) async fn stored_photo(desk: &Desk, text: &str) -> Result<Photo, &'static str> {
    let words = desk.texts.desk_appearance();
    let photo: Photo = text.parse().map_err(|()| words.unknown_photo())?;
    let file = desk.shop.settings.logos.jpeg(photo.hash, false).await;
    file.map_err(|_| words.not_stored())?.map(|_| photo).ok_or(words.unknown_photo())
}

/// Returns the form that sets one setting, whatever it is now.
fn form_with(setting: Setting, text: String) -> SettingsForm {
    SettingsForm { texts: [(setting, text)].into(), ..SettingsForm::default() }
}
