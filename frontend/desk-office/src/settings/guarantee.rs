//! `/desk/settings/legal/guarantee`: the owner uploads the EU's notice on the legal guarantee, for each base language.

use super::{Unsaved, save};
use crate::appearance::logo::explain;
use actix_web::HttpResponse;
use actix_web::http::StatusCode;
use askama::Template;
use desk_frame::access::{Administrator, AdministratorForm, AdministratorUpload, Desk};
use desk_frame::page::{DeskFrame, Notice, PageResult, Section};
use domain::Problem;
use serde::Deserialize;
use settings::appearance::{Logo, PictureError, Rendition, UploadError};
use settings::duties::guarantee_setting;
use settings::{Setting, SettingsForm};
use text::{BaseLanguage, Language};
use web::brand::logo_href;
use web::page::{private_page, see_other};

/// A narrower picture of the notice can't be read.
const MIN_WIDTH: u16 = 500;

#[derive(Template)]
#[template(path = "pages/desk/guarantee.html")]
struct GuaranteePage {
    frame: DeskFrame,
    notice: Option<Notice>,
    /// The address of each language's picture.
    pictures: Vec<(Language, Option<String>)>,
}

#[derive(Deserialize)]
pub(crate) struct LanguageChoice {
    language: String,
}

impl LanguageChoice {
    fn setting(&self) -> Result<Setting, Problem> {
        self.language
            .parse()
            .map(guarantee_setting)
            .map_err(|_| Problem::invalid("language", "The shop has no such language."))
    }
}

fn render(desk: &Desk, status: StatusCode, notice: Option<Notice>) -> HttpResponse {
    let settings = desk.settings();
    let picture = |language| {
        (
            language,
            settings.text(guarantee_setting(language)).parse().ok().map(|picture| logo_href(picture, Rendition::Print)),
        )
    };
    private_page(
        status,
        &GuaranteePage {
            frame: desk.frame(Section::Settings, desk.texts.duties().guarantee_notice()),
            notice,
            pictures: BaseLanguage::ALL.map(BaseLanguage::language).map(picture).into(),
        },
    )
}

pub(crate) async fn show(Administrator(desk): Administrator) -> HttpResponse {
    desk.shop.settings.refresh().await;
    let notice = (desk.request.query_string() == "saved").then(|| Notice::done(desk.texts.desk().saved()));
    render(&desk, StatusCode::OK, notice)
}

pub(crate) async fn upload(AdministratorUpload(desk, mut form): AdministratorUpload) -> PageResult {
    let texts = desk.texts;
    let setting = desk.query::<LanguageChoice>()?.setting()?;
    let (status, message) = match form.read_file(Logo::MAX_UPLOAD_BYTES, texts.desk_appearance().no_file()).await {
        Ok(file) => match desk.shop.settings.logos.upload(file, Logo::from_notice).await {
            Ok(picture) if picture.size().0 < MIN_WIDTH => {
                (StatusCode::UNPROCESSABLE_ENTITY, texts.duties().small_picture().into())
            }
            Ok(picture) => return store(&desk, setting, picture.to_string()).await,
            Err(UploadError::Picture(PictureError::Unsupported(_))) => {
                (StatusCode::UNPROCESSABLE_ENTITY, texts.duties().no_picture().into())
            }
            Err(UploadError::Picture(error)) => (StatusCode::UNPROCESSABLE_ENTITY, explain(texts, error)),
            Err(UploadError::Store(error)) => return Err(Problem::from(error).into()),
        },
        Err(refusal) => refusal,
    };
    Ok(render(&desk, status, Some(Notice::refusal(message))))
}

pub(crate) async fn remove(AdministratorForm(desk, choice): AdministratorForm<LanguageChoice>) -> PageResult {
    store(&desk, choice.setting()?, String::new()).await
}

async fn store(desk: &Desk, setting: Setting, text: String) -> PageResult {
    desk.loaded_settings().await?;
    let form = SettingsForm { texts: [(setting, text)].into(), ..SettingsForm::default() };
    let Err(Unsaved { status, errors, notice, .. }) = save(desk, &form).await else {
        return Ok(see_other("/desk/settings/legal/guarantee?saved"));
    };
    Ok(render(desk, status, notice.or_else(|| errors.into_iter().next().map(|error| Notice::refusal(error.message)))))
}
