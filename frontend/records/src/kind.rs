//! The types of records in a table, and their stored forms.

use serde::Serialize;
use serde::de::DeserializeOwned;
use std::collections::BTreeMap;
use std::str::FromStr;

/// The stored form of a record: up to 32 named texts of up to 2,000 bytes each.
pub type Fields = BTreeMap<String, String>;

/// A record with several fields. Edits that two frontends make to different fields both stay.
pub trait Record: Sized {
    /// Returns `None` if the fields are not those of such a record.
    fn from_fields(key: &str, fields: &Fields) -> Option<Self>;

    fn to_fields(&self) -> Fields;
}

/// One type of record. A table can have several: each record is stored under its kind's prefix and its key.
///
/// Prefixes and the names of fields are part of the stored format. A record that can't be decoded is left alone.
pub struct Kind<T> {
    pub(crate) prefix: &'static str,
    /// The name of the only field, for the kinds that have one.
    pub(crate) field: &'static str,
    pub(crate) encode: fn(&Self, &T) -> Fields,
    pub(crate) decode: fn(&Self, &str, &Fields) -> Option<T>,
}

impl<T: Serialize + DeserializeOwned> Kind<T> {
    /// A record that is stored as JSON in one field.
    pub const fn json(prefix: &'static str, field: &'static str) -> Self {
        Self {
            prefix,
            field,
            encode: |kind, record| [(kind.field.into(), serde_json::json!(record).to_string())].into(),
            decode: |kind, _, fields| serde_json::from_str(fields.get(kind.field)?).ok(),
        }
    }
}

impl<T: ToString + FromStr> Kind<T> {
    /// A record that is stored as its text in one field.
    pub const fn text(prefix: &'static str, field: &'static str) -> Self {
        Self {
            prefix,
            field,
            encode: |kind, record| [(kind.field.into(), record.to_string())].into(),
            decode: |kind, _, fields| fields.get(kind.field)?.parse().ok(),
        }
    }
}

impl<T: Record> Kind<T> {
    pub const fn fields(prefix: &'static str) -> Self {
        Self {
            prefix,
            field: "",
            encode: |_, record| record.to_fields(),
            decode: |_, key, fields| T::from_fields(key, fields),
        }
    }
}

impl Kind<()> {
    /// A key without a value. It can be [counted](crate::Edit::increment).
    pub const fn flag(prefix: &'static str) -> Self {
        Self { prefix, field: "", encode: |_, ()| Fields::new(), decode: |_, _, _| Some(()) }
    }
}

impl<T> Kind<T> {
    pub(crate) fn item(&self, key: &str) -> String {
        format!("{}{key}", self.prefix)
    }
}
