//! `/desk/settings/appearance/logo` and `/photo`: the forms that upload the logo and the photo of the home page.

use super::page::Part;
use super::{Editor, Response, form_with};
use actix_multipart::Multipart;
use actix_web::HttpRequest;
use actix_web::http::StatusCode;
use actix_web::web::{Bytes, Data};
use desk::access::{AdministratorUpload, check_token};
use futures::TryStreamExt as _;
use settings::appearance::{Logo, Photo, PictureError, UploadError};
use settings::{Setting, SettingsForm};
use shop::Shop;
use std::time::Duration;
use text::Texts;

/// Maximum size of a file, as the page names it.
pub(crate) const MAX_MEGABYTES: usize = Logo::MAX_UPLOAD_BYTES / 1_000_000;
/// Maximum time until a file has arrived over a slow connection.
pub(crate) const MAX_UPLOAD_TIME: Duration = Duration::from_mins(5);
/// Maximum size of the token, in bytes.
const MAX_TOKEN_BYTES: usize = 512;

pub(crate) async fn upload(
    AdministratorUpload(session): AdministratorUpload,
    shop: Data<Shop>,
    request: HttpRequest,
    mut form: Multipart,
) -> Response {
    check_token(&shop, &session, &read_token(&mut form).await.unwrap_or_default())?;
    let editor = Editor { shop: &shop, request: &request, session };
    serve::arrives_within(&request, MAX_UPLOAD_TIME);
    let is_photo = request.path().ends_with("/photo");
    let (part, setting) = if is_photo { (Part::Photo, Setting::Photo) } else { (Part::Logo, Setting::Logo) };
    let file = match read_file(&mut form, editor.texts()).await {
        Ok(file) => file,
        Err((status, message)) => return editor.refuse(status, part, message).await,
    };
    let stored = if is_photo {
        shop.settings.logos.upload(file, Photo::from_upload).await.map(|photo| photo.to_string())
    } else {
        shop.settings.logos.upload(file, Logo::from_upload).await.map(|logo| logo.to_string())
    };
    match stored {
        Ok(picture) => editor.save(part, form_with(setting, picture)).await,
        Err(UploadError::Picture(error)) => {
            editor.refuse(StatusCode::UNPROCESSABLE_ENTITY, part, explain(editor.texts(), error)).await
        }
        Err(UploadError::Store(error)) => editor.refuse_unstored(part, error.into(), SettingsForm::default()).await,
    }
}

/// Reads the first field, which is the session's token.
pub(crate) async fn read_token(form: &mut Multipart) -> Option<String> {
    let mut field = form.try_next().await.ok()?.filter(|field| field.name() == Some("token"))?;
    String::from_utf8(field.bytes(MAX_TOKEN_BYTES).await.ok()?.ok()?.to_vec()).ok()
}

/// Reads the second field. A file that is too large is read to its end, or browsers would not show the refusal.
pub(crate) async fn read_file(form: &mut Multipart, texts: Texts) -> Result<Bytes, (StatusCode, String)> {
    let words = texts.desk_appearance();
    let incomplete = |_| (StatusCode::BAD_REQUEST, words.incomplete_upload().to_owned());
    let missing = || (StatusCode::UNPROCESSABLE_ENTITY, words.no_file().to_owned());
    let mut field = form.try_next().await.map_err(incomplete)?.ok_or_else(missing)?;
    let file = field.bytes(Logo::MAX_UPLOAD_BYTES).await;
    let file = file.map_err(|_| (StatusCode::PAYLOAD_TOO_LARGE, words.large_file(MAX_MEGABYTES)))?;
    Some(file.map_err(incomplete)?).filter(|file| !file.is_empty()).ok_or_else(missing)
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
