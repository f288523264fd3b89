//! Forms that upload files. Their first field is the session's token, so no file is read before the token is checked.

use actix_multipart::Multipart;
use actix_web::http::StatusCode;
use actix_web::web::Bytes;
use futures::TryStreamExt as _;
use std::marker::PhantomData;
use text::Texts;

pub mod rows;
pub mod table;

pub use actix_multipart::{Field, MultipartError};

/// Maximum size of the token, in bytes.
const MAX_TOKEN_BYTES: usize = 512;

/// The status and the message for a file that can't be used.
pub type FileRefusal = (StatusCode, String);

/// The rules of most forms.
pub struct CommonRules;

/// The fields of a form after its token, which is valid.
pub struct Upload<R = CommonRules> {
    form: Multipart,
    texts: Texts,
    rules: PhantomData<R>,
}

impl<R> Upload<R> {
    /// Returns the token and the rest of the form; `None` if the first field is no token.
    pub(crate) async fn open(mut form: Multipart, texts: Texts) -> Result<Option<(Bytes, Self)>, MultipartError> {
        let first = form.try_next().await?;
        let Some(mut field) = first.filter(|field| field.name() == Some("token")) else { return Ok(None) };
        let token = field.bytes(MAX_TOKEN_BYTES).await.ok().transpose()?;
        Ok(token.map(|token| (token, Self { form, texts, rules: PhantomData })))
    }

    /// Returns the next field, whose content is still to be read.
    pub async fn next_field(&mut self) -> Result<Option<Field>, MultipartError> {
        self.form.try_next().await
    }

    /// Reads the next field as a file, or refuses a missing or empty one with `no_file`. One that is too large is read to its end, or
    /// browsers would not show the refusal.
    pub async fn read_file(&mut self, max_bytes: usize, no_file: &str) -> Result<Bytes, FileRefusal> {
        let file = self.read_field(max_bytes).await?.map(|(_, file)| file);
        file.filter(|file| !file.is_empty()).ok_or_else(|| (StatusCode::UNPROCESSABLE_ENTITY, no_file.to_owned()))
    }

    /// Returns the name and the content of the next field.
    async fn read_field(&mut self, max_bytes: usize) -> Result<Option<(String, Bytes)>, FileRefusal> {
        let words = self.texts.desk_appearance();
        let incomplete = |_| (StatusCode::BAD_REQUEST, words.incomplete_upload().to_owned());
        let Some(mut field) = self.next_field().await.map_err(incomplete)? else { return Ok(None) };
        let content = field.bytes(max_bytes).await;
        let content = content.map_err(|_| (StatusCode::PAYLOAD_TOO_LARGE, words.large_file(max_bytes / 1_000_000)))?;
        Ok(Some((field.name().unwrap_or_default().to_owned(), content.map_err(incomplete)?)))
    }
}
