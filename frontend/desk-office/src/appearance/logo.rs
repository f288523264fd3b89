//! `/desk/settings/appearance/logo` and `/photo`: the forms that upload the logo and the photo of the home page.

use super::page::Part;
use super::{form_with, refuse, refuse_unstored, save};
use actix_web::http::StatusCode;
use desk_frame::access::AdministratorUpload;
use desk_frame::page::PageResult;
use settings::appearance::{Logo, Photo, PictureError, UploadError};
use settings::{Setting, SettingsForm};
use text::Texts;

pub(crate) async fn upload(AdministratorUpload(desk, mut form): AdministratorUpload) -> PageResult {
    let is_photo = desk.request.path().ends_with("/photo");
    let (part, setting) = if is_photo { (Part::Photo, Setting::Photo) } else { (Part::Logo, Setting::Logo) };
    let file = match form.read_file(Logo::MAX_UPLOAD_BYTES, desk.texts.desk_appearance().no_file()).await {
        Ok(file) => file,
        Err((status, message)) => return refuse(&desk, status, part, message).await,
    };
    let stored = if is_photo {
        desk.shop.settings.logos.upload(file, Photo::from_upload).await.map(|photo| photo.to_string())
    } else {
        desk.shop.settings.logos.upload(file, Logo::from_upload).await.map(|logo| logo.to_string())
    };
    match stored {
        Ok(picture) => save(&desk, part, form_with(setting, picture)).await,
        Err(UploadError::Picture(error)) => {
            refuse(&desk, StatusCode::UNPROCESSABLE_ENTITY, part, explain(desk.texts, error)).await
        }
        Err(UploadError::Store(error)) => refuse_unstored(&desk, part, error.into(), SettingsForm::default()).await,
    }
}

pub(crate) fn explain(texts: Texts, error: PictureError) -> String {
    let words = texts.desk_appearance();
    match error {
        PictureError::Unsupported(Some(format)) => words.other_format(format),
        PictureError::Unsupported(None) => words.no_picture().into(),
        PictureError::Damaged => words.damaged_picture().into(),
        PictureError::TooManyPixels(megapixels) => words.many_pixels(megapixels),
        PictureError::Blank => words.blank_picture().into(),
    }
}
