//! Reads of gift cards and limited codes. [`domain::balance::BalanceRequest`] changes them.

use domain::balance::{Balance, BalanceId};
use domain::gift_card::CodeEnding;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// Maximum balances that one request changes or reads.
pub const MAX_BALANCES: usize = 1000;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BalanceStates {
    /// Unknown balances are omitted. Every catalog has every confirmed change, so these are right also while one is down.
    pub balances: BTreeMap<BalanceId, Balance>,
    /// Whether all catalogs have answered, so that a change is possible.
    pub is_available: bool,
}

/// A request for cards with their entries.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
pub enum CardQuery {
    One(BalanceId),
    /// The cards that were issued last.
    Latest {
        /// Only those whose code ends like this.
        ending: Option<CodeEnding>,
        /// Only those before this time of issue and id.
        before: Option<(u64, BalanceId)>,
        limit: u32,
    },
}

impl CardQuery {
    /// Maximum cards of an answer.
    pub const MAX_CARDS: u32 = 1000;
}
