//! The form that uploads a file of books. Each part is passed on to a catalog as it arrives, whatever the size of the file.
//!
//! The fields before the file are its options.

use actix_web::http::header::CONTENT_LENGTH;
use desk_frame::access::{Desk, UploadRules};
use desk_frame::upload::{Field, MultipartError, Upload};
use domain::{Problem, ProblemKind};
use futures::TryStreamExt as _;
use shop::books::imports::Sending;
use std::time::Duration;
use text::Texts;
use uuid::Uuid;
use wire::import::{ImportOptions, MAX_BYTES};

/// Maximum size of a field other than the file, in bytes.
const MAX_FIELD_BYTES: usize = 2048;
/// Maximum size of the form without the file, in bytes.
const MAX_FORM_OVERHEAD: u64 = 64 << 10;
/// Maximum fields after the token.
const MAX_FIELDS: usize = 11;

/// The catalog that received a file, and the id of the import there.
pub(super) type ImportLocation = (String, Uuid);

pub(super) struct ImportRules;

impl UploadRules for ImportRules {
    /// Enough for 256 MiB.
    const MAX_TIME: Duration = Duration::from_mins(15);

    fn unreadable(texts: Texts, error: &MultipartError) -> Problem {
        match error {
            MultipartError::ContentTypeMissing | MultipartError::ContentTypeIncompatible => {
                Problem::definite(ProblemKind::WrongMediaType, texts.desk_books().unreadable_form())
            }
            error => Problem::definite(ProblemKind::BrokenForm, texts.desk_imports().incomplete_upload())
                .because(error.to_string()),
        }
    }
}

/// Reads the form into `options` and sends its file to a catalog, which then starts the import.
///
/// # Errors
/// Why nothing is imported. `options` has the fields that were read until then.
pub(super) async fn receive(
    desk: &Desk,
    mut form: Upload<ImportRules>,
    options: &mut ImportOptions,
) -> Result<ImportLocation, Problem> {
    let texts = desk.texts;
    let announced =
        desk.request.headers().get(CONTENT_LENGTH).and_then(|length| length.to_str().ok()?.parse::<u64>().ok());
    if announced.is_some_and(|bytes| bytes > MAX_BYTES + MAX_FORM_OVERHEAD) {
        return Err(Problem::definite(ProblemKind::TooLarge, texts.desk_imports().too_large(MAX_BYTES >> 20)));
    }
    for _ in 0..MAX_FIELDS {
        let Some(field) = form.next_field().await.map_err(|error| ImportRules::unreadable(texts, &error))? else {
            break;
        };
        match field.name().unwrap_or_default() {
            "map" => options.map = text(texts, field).await?,
            "currency" => text(texts, field).await?.trim().clone_into(&mut options.currency),
            "encoding" => text(texts, field).await?.trim().clone_into(&mut options.encoding),
            "what" => options.check_only = text(texts, field).await? != "import",
            "price" => text(texts, field).await?.trim().clone_into(&mut options.price),
            "is_count" => options.is_count = !text(texts, field).await?.is_empty(),
            "skip_bad" => options.skip_bad = !text(texts, field).await?.is_empty(),
            "supplier" => text(texts, field).await?.trim().clone_into(&mut options.supplier),
            "is_changes" => options.answers.is_changes = !text(texts, field).await?.is_empty(),
            "file" if options.answers.is_changes && options.supplier.is_empty() => {
                return Err(Problem::invalid("supplier", texts.supplier_lists().changes_need_supplier()));
            }
            "file" => {
                options.name = named(&field);
                return send(desk, options, field).await;
            }
            other => {
                let other: String = other.chars().take(40).collect();
                return Err(Problem::invalid(&other, texts.desk_imports().invalid_field(&other)));
            }
        }
    }
    Err(Problem::missing("file", texts.desk_imports().choose_file()))
}

async fn send(desk: &Desk, options: &ImportOptions, mut file: Field) -> Result<ImportLocation, Problem> {
    let first = file.try_next().await.map_err(|error| ImportRules::unreadable(desk.texts, &error))?;
    let Some(first) = first.filter(|first| !first.is_empty()) else {
        return Err(Problem::missing("file", desk.texts.desk_imports().choose_file()));
    };
    let mut sending = desk.shop.books.imports.begin_upload(options).await?;
    if let Err(problem) = send_all(&mut sending, desk.texts, &first, file).await {
        sending.give_up().await;
        return Err(problem);
    }
    let (catalog, id) = sending.place();
    Ok((catalog.to_owned(), id))
}

async fn send_all(sending: &mut Sending<'_>, texts: Texts, first: &[u8], mut file: Field) -> Result<(), Problem> {
    sending.send(first).await?;
    while let Some(bytes) = file.try_next().await.map_err(|error| ImportRules::unreadable(texts, &error))? {
        sending.send(&bytes).await?;
    }
    sending.end().await
}

/// Returns the original name of the file, without folders and control characters.
fn named(file: &Field) -> String {
    let name = file.content_disposition().and_then(|disposition| disposition.get_filename()).unwrap_or_default();
    let name = name.rsplit(['/', '\\']).next().unwrap_or_default();
    name.chars().filter(|letter| !letter.is_control()).take(100).collect()
}

async fn text(texts: Texts, field: Field) -> Result<String, Problem> {
    let mut field = field;
    let name = field.name().unwrap_or_default().to_owned();
    let bytes = field.bytes(MAX_FIELD_BYTES).await;
    let invalid = || Problem::invalid(&name, texts.desk_imports().invalid_field(&name));
    let bytes = bytes.map_err(|_| invalid())?.map_err(|error| ImportRules::unreadable(texts, &error))?;
    String::from_utf8(bytes.to_vec()).map_err(|_| invalid())
}
