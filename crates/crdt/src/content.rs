//! The visible content of an object, as read and written by callers: plain values, without dots, actors or stamps.

use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// A visible item of a [`CounterMap`](crate::CounterMap).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Line {
    /// The count, at least 1.
    #[serde(deserialize_with = "domain::whole::number")]
    pub count: i64,
    /// Its fields by name. A single field can't be removed; an empty text is a value like any other.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub fields: BTreeMap<String, String>,
}

impl Line {
    /// A line with this count and no fields.
    pub const fn from_count(count: i64) -> Self {
        Self { count, fields: BTreeMap::new() }
    }
}

/// The visible content of a [`CounterMap`](crate::CounterMap): items by id.
pub type Lines = BTreeMap<String, Line>;

/// The visible content of an [`Object`](crate::Object). In JSON, `type` is `counters` or `elements`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "type", rename_all = "lowercase", deny_unknown_fields)]
pub enum Content {
    /// The content of a map of counters.
    Counters {
        /// Items by id.
        items: Lines,
    },
    Elements {
        elements: BTreeSet<String>,
    },
}

#[cfg(test)]
mod tests {
    use super::{Content, Line};

    #[test]
    fn a_count_is_read_from_every_json_form_of_a_whole_number() {
        for count in ["2", "2.0", "2e0"] {
            let line: Line = serde_json::from_str(&format!(r#"{{"count":{count}}}"#)).expect(count);
            assert_eq!(line, Line::from_count(2));
            let text = format!(r#"{{"type":"counters","items":{{"a":{{"count":{count}}}}}}}"#);
            let content: Content = serde_json::from_str(&text).expect(count);
            assert_eq!(content, Content::Counters { items: [("a".to_owned(), Line::from_count(2))].into() });
        }
        for count in ["2.5", "1e300", "\"2\"", "null", "true", "9007199254740993.0"] {
            assert!(serde_json::from_str::<Line>(&format!(r#"{{"count":{count}}}"#)).is_err(), "{count}");
        }
    }
}
