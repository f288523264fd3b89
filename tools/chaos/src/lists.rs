//! Requests about lists and their answers, as list writers record them for the checks.
//!
//! `asker` sends the requests, `writer` decides what the writers do.

pub(crate) mod asker;
pub(crate) mod writer;

use crate::fault::Replica;
use crdt::Context;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use uuid::Uuid;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "ask", rename_all = "kebab-case")]
pub enum ListAsk {
    /// Create a list.
    Make,
    Read {
        list: Uuid,
    },
    /// Replace the items that the writer has seen.
    Put(Put),
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Put {
    pub list: Uuid,
    /// An item that only this write adds, so that it identifies the write. Later writes may have seen and kept it.
    pub adds: String,
    /// All items that the write puts on the list.
    pub items: BTreeSet<String>,
    /// The list as the writer had seen it; none if it writes without reading.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub saw: Option<Seen>,
}

/// A list as it was shown in an answer.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Seen {
    pub items: BTreeSet<String>,
    /// The context that the next write sends back.
    pub context: Context,
    /// The frontend's signature of the context.
    pub signature: String,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "answer", rename_all = "kebab-case")]
pub enum ListAnswer {
    Shown(Seen),
    /// The list was created or written.
    Stored {
        #[serde(rename = "id")]
        list: Uuid,
        /// The list after this write.
        seen: Seen,
        /// Number of replicas that stored it.
        acks: u64,
    },
    /// A definite refusal: nothing has happened.
    Refused {
        /// The HTTP status.
        status: u16,
        says: String,
    },
    /// The request may have succeeded: another status, or no answer.
    Unknown {
        /// The message, or the reason why there was none.
        says: String,
    },
}

/// A request and its answer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ListEntry {
    pub writer: u32,
    /// The frontend that was asked.
    pub of: Replica,
    /// When it was sent, in milliseconds since the run began.
    pub at_ms: u64,
    /// How long the answer took, in milliseconds.
    pub took_ms: u64,
    #[serde(flatten)]
    pub ask: ListAsk,
    #[serde(flatten)]
    pub answer: ListAnswer,
}

impl ListEntry {
    /// Returns when the answer arrived, in milliseconds since the run began.
    pub fn answered_ms(&self) -> u64 {
        self.at_ms + self.took_ms
    }
}

impl ListAnswer {
    /// Whether the request succeeded.
    pub const fn is_a_yes(&self) -> bool {
        matches!(self, Self::Shown(_) | Self::Stored { .. })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_entry_is_a_line_that_reads_back() {
        let saw =
            Seen { items: BTreeSet::from(["0-1".to_owned()]), context: Context::default(), signature: "ab".to_owned() };
        let items = BTreeSet::from(["1-2".to_owned()]);
        let put = Put { list: Uuid::from_u128(1), adds: "1-2".to_owned(), items, saw: Some(saw.clone()) };
        let entry = |ask, answer| ListEntry { writer: 1, of: Replica::FrontendB, at_ms: 12, took_ms: 5, ask, answer };
        let stored = ListAnswer::Stored { list: Uuid::from_u128(1), seen: saw.clone(), acks: 3 };
        let lines = [
            entry(ListAsk::Put(put), stored),
            entry(ListAsk::Read { list: Uuid::from_u128(1) }, ListAnswer::Shown(saw)),
        ];
        for entry in lines {
            let line = serde_json::to_string(&entry).expect("JSON");
            assert_eq!(serde_json::from_str::<ListEntry>(&line).expect("reads back"), entry, "{line}");
        }
    }
}
