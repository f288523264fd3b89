//! Forms that upload files. Their first field is the session's token, so no file is read before the token is checked.

use crate::access::{Desk, wrong_token};
use actix_multipart::Multipart;
use actix_web::dev::Payload;
use actix_web::http::StatusCode;
use actix_web::web::{Bytes, block};
use book_files::{ColumnNames, TableError, TableRow};
use domain::Problem;
use futures::TryStreamExt as _;
use std::marker::PhantomData;
use std::time::Duration;
use text::Texts;

pub use actix_multipart::{Field, MultipartError};

/// Maximum size of the token, in bytes.
const MAX_TOKEN_BYTES: usize = 512;
const MAX_TABLE_MEGABYTES: usize = 20;

/// The status and the message for a file that can't be used.
pub type FileRefusal = (StatusCode, String);

/// What differs between forms with files before their handlers run.
pub trait UploadRules {
    /// Maximum time until the form has arrived over a slow connection.
    const MAX_TIME: Duration;

    /// Returns the error for a body that can't be read.
    fn unreadable(texts: Texts, error: &MultipartError) -> Problem;
}

/// The rules of most forms.
pub struct CommonRules;

impl UploadRules for CommonRules {
    const MAX_TIME: Duration = Duration::from_mins(5);

    /// A body that can't be read has no token.
    fn unreadable(_: Texts, _: &MultipartError) -> Problem {
        wrong_token()
    }
}

/// The fields of a form after its token, which is valid.
pub struct Upload<R = CommonRules> {
    form: Multipart,
    texts: Texts,
    rules: PhantomData<R>,
}

impl<R: UploadRules> Upload<R> {
    /// Reads the first field, and checks that it is the session's token.
    pub(crate) async fn open(desk: &Desk, payload: Payload) -> Result<Self, Problem> {
        let unreadable = |error| R::unreadable(desk.texts, &error);
        let mut form = Multipart::new(desk.request.headers(), payload);
        let first = form.try_next().await.map_err(unreadable)?;
        let mut field = first.filter(|field| field.name() == Some("token")).ok_or_else(wrong_token)?;
        let token = field.bytes(MAX_TOKEN_BYTES).await.map_err(|_| wrong_token())?.map_err(unreadable)?;
        desk.check_token(&String::from_utf8_lossy(&token))?;
        serve::arrives_within(&desk.request, R::MAX_TIME);
        Ok(Self { form, texts: desk.texts, rules: PhantomData })
    }

    /// Returns the next field, whose content is still to be read.
    pub async fn next_field(&mut self) -> Result<Option<Field>, MultipartError> {
        self.form.try_next().await
    }

    /// Reads the next field as a file, or refuses a missing or empty one with `no_file`. One that is too large is read to its end, or
    /// browsers would not show the refusal.
    pub async fn read_file(&mut self, max_bytes: usize, no_file: &str) -> Result<Bytes, FileRefusal> {
        let words = self.texts.desk_appearance();
        let incomplete = |_| (StatusCode::BAD_REQUEST, words.incomplete_upload().to_owned());
        let missing = || (StatusCode::UNPROCESSABLE_ENTITY, no_file.to_owned());
        let mut field = self.next_field().await.map_err(incomplete)?.ok_or_else(missing)?;
        let file = field.bytes(max_bytes).await;
        let file = file.map_err(|_| (StatusCode::PAYLOAD_TOO_LARGE, words.large_file(max_bytes / 1_000_000)))?;
        Some(file.map_err(incomplete)?).filter(|file| !file.is_empty()).ok_or_else(missing)
    }
}

/// A kind of table that staff upload.
pub struct TableUpload<const N: usize> {
    pub columns: ColumnNames<N>,
    pub max_rows: usize,
    /// The messages for a file without the required columns, and for one without rows.
    pub no_header: &'static str,
    pub no_rows: &'static str,
}

impl<const N: usize> TableUpload<N> {
    /// Reads the file as a table with at least one row.
    pub async fn read(self, form: &mut Upload) -> Result<Vec<TableRow<N>>, FileRefusal> {
        let texts = form.texts;
        let words = texts.parcels();
        let file = form.read_file(MAX_TABLE_MEGABYTES * 1_000_000, words.empty_file()).await?;
        let Self { columns, max_rows, no_header, no_rows } = self;
        let message = match block(move || book_files::read_table(&file, columns, max_rows)).await {
            Ok(Ok(rows)) if !rows.is_empty() => return Ok(rows),
            Ok(Ok(_)) => no_rows.into(),
            Ok(Err(TableError::NoHeader)) => no_header.into(),
            Ok(Err(TableError::TooLong)) => words.long_file(texts.number(max_rows as u64)),
            Ok(Err(TableError::Unreadable(reason))) => words.unreadable(texts.message(&reason)),
            Err(error) => words.unreadable(error),
        };
        Err((StatusCode::UNPROCESSABLE_ENTITY, message))
    }
}
