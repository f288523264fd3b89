//! The request that ends a stand-in's work for another catalog.

use journal::ActorId;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct HandBack {
    /// The catalog that asks.
    pub from: String,
    /// The journals to pass on, each with its next writer.
    pub journals: BTreeMap<ActorId, ActorId>,
}
