//! `bookend routes`: all HTTP operations of each tier, as JSON.

use config::Tier;
use serve::endpoint::{self, Listed};
use serve::health;
use std::collections::BTreeMap;

/// Prints the operations by tier.
pub(crate) fn print() {
    let of = |tier: Tier| {
        let own = match tier {
            Tier::Catalog => catalog::endpoints(),
            Tier::Order => order::endpoints(),
            Tier::Cart => cart::endpoints(),
            Tier::Frontend => frontend::endpoints(),
        };
        (tier.as_str(), endpoint::list("", &health::endpoints()).into_iter().chain(own).collect())
    };
    let all: BTreeMap<&str, Vec<Listed>> = Tier::START_ORDER.into_iter().map(of).collect();
    crate::out::say(serde_json::to_string_pretty(&all).expect("plain data has a JSON form"));
}
