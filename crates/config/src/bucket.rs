//! The address of an S3 bucket and the key for it, as `env.cfg`, the desk and a recovery file give them.

use crate::line::{self, Setting};
use derive_more::Display;
use serde::{Deserialize, Serialize};
use std::fmt;
use strum::{EnumIter, EnumString, IntoEnumIterator as _, IntoStaticStr};
use url::Url;

/// The quotation marks that mails and editors put around a value, and the invisible characters that come with a copy.
const NOISE: &str = "\"'`“”„‘’«»\u{200b}\u{200e}\u{200f}\u{feff}";
/// Maximum bytes of a value.
const MAX_BYTES: usize = 255;

/// One of the values that lead to a bucket.
#[derive(Clone, Copy, Debug, PartialEq, Eq, EnumIter, EnumString, IntoStaticStr)]
#[strum(const_into_str)]
pub enum BucketField {
    #[strum(serialize = "backup_s3_endpoint")]
    Endpoint,
    #[strum(serialize = "backup_s3_bucket")]
    Name,
    #[strum(serialize = "backup_s3_region")]
    Region,
    #[strum(serialize = "backup_s3_key_id")]
    KeyId,
    #[strum(serialize = "backup_s3_secret")]
    Secret,
}

impl BucketField {
    /// Its key in `env.cfg` and in a recovery file.
    pub const fn key(self) -> &'static str {
        self.into_str()
    }

    pub(crate) fn from_key(key: &str) -> Option<Self> {
        key.parse().ok()
    }

    pub const fn is_optional(self) -> bool {
        matches!(self, Self::Region)
    }

    const fn advice(self) -> &'static str {
        match self {
            Self::Endpoint => "enter the address of the storage service, such as https://s3.eu-west-2.amazonaws.com",
            Self::Name => "enter only the bucket name, without a folder",
            Self::Region => "enter the region code, such as eu-west-2",
            Self::KeyId | Self::Secret => "copy it again from your storage provider",
        }
    }

    /// Returns a typed or pasted value in its usual form; `None` if it can't be one.
    fn tidy(self, text: &str) -> Option<String> {
        let text = text.trim_matches(|letter: char| letter.is_whitespace() || NOISE.contains(letter));
        let is_name = |name: &&str| name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b".-_".contains(&byte));
        let value = match self {
            Self::Endpoint => tidy_endpoint(text)?,
            Self::Name => Some(text.trim_start_matches("s3://").trim_matches(['/', '.'])).filter(is_name)?.to_owned(),
            Self::Region => Some(text).filter(is_name)?.to_owned(),
            Self::KeyId | Self::Secret => text.to_owned(),
        };
        // A recovery file writes each value in single quotes.
        let is_printable = value.bytes().all(|byte| byte.is_ascii_graphic() && byte != b'\'');
        let is_present = !value.is_empty() || self.is_optional();
        (is_printable && is_present && value.len() <= MAX_BYTES).then_some(value)
    }
}

fn tidy_endpoint(text: &str) -> Option<String> {
    let url = if text.contains("://") { Url::parse(text) } else { Url::parse(&format!("https://{text}")) }.ok()?;
    let is_plain = url.username().is_empty() && url.password().is_none() && url.query().or(url.fragment()).is_none();
    let is_web = matches!(url.scheme(), "http" | "https");
    (is_web && is_plain).then(|| url.as_str().trim_end_matches('/').to_owned())
}

/// A value is missing or can't be used. The message does not repeat it, because it may be the secret.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("`{}` is missing or wrong: {}", .0.key(), .0.advice())]
pub struct InvalidBucketField(pub BucketField);

/// A bucket, and the key that may read, write and delete its files.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize, Display)]
#[display("{name} at {endpoint}")]
pub struct BucketSettings {
    endpoint: String,
    name: String,
    region: String,
    key_id: String,
    secret: String,
}

impl BucketSettings {
    /// Reads the lines of a bucket from a file in the form of `env.cfg`, and skips all other lines.
    pub fn from_lines(text: &str) -> Result<Self, InvalidBucketField> {
        let mut settings = Self::default();
        for Setting { key, value } in text.lines().filter_map(|text| line::read(text).ok().flatten()) {
            if let Some(field) = BucketField::from_key(key) {
                settings.set(field, value)?;
            }
        }
        settings.check_complete().map(|()| settings)
    }

    /// Returns the lines for [`Self::from_lines`].
    pub fn lines(&self) -> impl Iterator<Item = String> {
        let fields = BucketField::iter().filter(|field| !self.get(*field).is_empty());
        fields.map(|field| format!("{}='{}'", field.key(), self.get(field)))
    }

    /// Returns a value; empty if it is not set.
    pub fn get(&self, field: BucketField) -> &str {
        match field {
            BucketField::Endpoint => &self.endpoint,
            BucketField::Name => &self.name,
            BucketField::Region => &self.region,
            BucketField::KeyId => &self.key_id,
            BucketField::Secret => &self.secret,
        }
    }

    /// Sets a value as it was typed or pasted.
    pub fn set(&mut self, field: BucketField, text: &str) -> Result<(), InvalidBucketField> {
        let value = field.tidy(text).ok_or(InvalidBucketField(field))?;
        match field {
            BucketField::Endpoint => self.endpoint = value,
            BucketField::Name => self.name = value,
            BucketField::Region => self.region = value,
            BucketField::KeyId => self.key_id = value,
            BucketField::Secret => self.secret = value,
        }
        Ok(())
    }

    pub(crate) fn check_complete(&self) -> Result<(), InvalidBucketField> {
        let missing = BucketField::iter().find(|field| !field.is_optional() && self.get(*field).is_empty());
        missing.map_or(Ok(()), |field| Err(InvalidBucketField(field)))
    }
}

/// The bucket without its key, such as `corner-books at https://s3.example`.
impl fmt::Debug for BucketSettings {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "BucketSettings({self})")
    }
}

#[cfg(test)]
mod tests {
    use super::BucketField::{Endpoint, KeyId, Name, Region, Secret};
    use super::{BucketSettings, InvalidBucketField};

    #[test]
    fn pasted_values_are_tidied_or_refused() {
        for (field, text, expected) in [
            (Endpoint, " S3.eu-central-003.backblazeb2.com/ ", Some("https://s3.eu-central-003.backblazeb2.com")),
            (Endpoint, "http://127.0.0.1:9000", Some("http://127.0.0.1:9000")),
            (Endpoint, "s3://books", None),
            (Endpoint, "https://id:secret@s3.example", None),
            (Endpoint, "", None),
            (Name, "s3://corner-books/", Some("corner-books")),
            (Name, "books/backups", None),
            (Name, "..", None),
            (Region, " ", Some("")),
            (Region, "Europe (London)", None),
            (KeyId, "\u{feff}“AKIA1”\r\n", Some("AKIA1")),
            (Secret, "a/b+c=#", Some("a/b+c=#")),
            (Secret, "a\nb", None),
        ] {
            assert_eq!(field.tidy(text).as_deref(), expected, "{text:?}");
        }
    }

    #[test]
    fn lines_are_read_back_and_a_missing_one_is_named() {
        let text =
            "# a note\nbackup_keep=3\nbackup_s3_endpoint=s3.example\nbackup_s3_bucket=books\nbackup_s3_key_id=id\n";
        assert_eq!(BucketSettings::from_lines(text), Err(InvalidBucketField(Secret)));
        let settings = BucketSettings::from_lines(&format!("{text}backup_s3_secret=\"#a\"")).expect("complete");
        assert_eq!(settings.get(Secret), "#a");
        assert_eq!(BucketSettings::from_lines(&settings.lines().collect::<Vec<_>>().join("\r\n")), Ok(settings));
    }
}
