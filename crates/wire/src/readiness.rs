//! The details that replicas report in `/readyz`, as frontends, peers and the launcher read them.
//!
//! `bookend status` reads them from any replica at an address, so any field may be missing. A field is optional where that must not be read as zero.

use crate::check::CheckStatus;
use crate::currency::ShopCurrency;
use crate::retirement::StrandedAlarm;
use domain::handover::HandoverStatus;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::collections::BTreeMap;

/// The details of every replica with a journal. Actors are given by their ids as text.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct JournalDetail {
    /// The actor that it writes as, once it has one.
    pub actor: Option<String>,
    /// The last entry that it has of each actor's journal.
    pub heads: BTreeMap<String, u64>,
    /// How many of the entries that it writes each peer lacks.
    pub lag: Option<BTreeMap<String, u64>>,
    /// The frozen actors, each with the reason.
    pub frozen: BTreeMap<String, String>,
    /// The retired actors.
    pub retired: Vec<String>,
    /// Whether its shared database takes no writes.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub database_fails: bool,
    /// The pushes that it has received in the last ten seconds.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub recent_pushes: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub catch_up: Option<CatchUp>,
}

/// What a replica read from its peers after its start, before it served.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CatchUp {
    pub entries: u64,
    pub took_ms: u64,
}

impl JournalDetail {
    /// Reads the details of a `/readyz` response. Those of another shape count as empty.
    pub fn from_json(detail: &Value) -> Self {
        Self::deserialize(detail).unwrap_or_default()
    }
}

/// The details of a catalog replica.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct CatalogDetail {
    #[serde(flatten)]
    pub journal: JournalDetail,
    #[serde(flatten)]
    pub handover: HandoverStatus,
    /// Number of titles in the shop.
    pub titles: Option<u64>,
    /// The sales that it has made in the last ten seconds.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub recent_sales: Option<u64>,
    /// The state of its search index, as text.
    pub search: String,
    /// Whether any book has a reduced price.
    #[serde(rename = "has_sale", skip_serializing_if = "std::ops::Not::not")]
    pub has_promotion: bool,
    /// Number of units that it may sell alone.
    pub units_held: Option<u64>,
    /// Whether a peer does not respond to it, and no catalog stands in for that peer.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub misses_peer: bool,
    /// The units that no catalog can sell.
    pub stranded: Option<StrandedAlarm>,
    /// `None` unless the shop is checking.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub check: Option<CheckStatus>,
    /// The number of gift cards that have paid more than their value, if there are any.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub overdrawn_cards: Option<u64>,
    /// The shop's currency, if one is recorded.
    pub currency: Option<ShopCurrency>,
    /// The version of each supplier's list in Unix milliseconds, by its key.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub supplier_lists: BTreeMap<String, u64>,
}

impl CatalogDetail {
    /// Reads the details of a `/readyz` response. Those of another shape count as empty.
    pub fn from_json(detail: &Value) -> Self {
        Self::deserialize(detail).unwrap_or_default()
    }

    /// Reads [`Self::has_promotion`] alone, which every page needs.
    pub fn reports_promotion(detail: &Value) -> bool {
        detail.get("has_sale") == Some(&Value::Bool(true))
    }

    /// Reads whether some copies are out of the catalog's reach, which every cart needs.
    pub fn reports_outage(detail: &Value) -> bool {
        detail["misses_peer"] == true
            || detail["stranded"]["units"].as_u64().is_some_and(|units| units > 0)
            || Self::reported_check(detail).is_some_and(|check| check.holds_titles)
    }

    /// Reads [`Self::check`] alone.
    pub fn reported_check(detail: &Value) -> Option<CheckStatus> {
        CheckStatus::deserialize(detail.get("check")?).ok()
    }
}

/// The details of an order replica.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct OrderDetail {
    #[serde(flatten)]
    pub journal: JournalDetail,
    /// Number of orders that it stores.
    pub orders: Option<u64>,
    pub catalogs: CatalogContact,
}

/// How well an order replica reaches its best catalog, from good to bad.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum CatalogContact {
    #[default]
    Quick,
    /// The catalog lags or is silent, so a purchase has to wait.
    Slow,
    /// No catalog is ready, so a purchase is refused.
    Lost,
}

impl CatalogContact {
    /// Reads only this field of an [`OrderDetail`], which is cheap enough for every purchase.
    pub fn from_detail(detail: &Value) -> Self {
        detail.get("catalogs").and_then(|contact| Self::deserialize(contact).ok()).unwrap_or_default()
    }
}

impl OrderDetail {
    /// Reads the details of a `/readyz` response. Those of another shape count as empty.
    pub fn from_json(detail: &Value) -> Self {
        Self::deserialize(detail).unwrap_or_default()
    }
}

/// The details of a cart replica.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct CartDetail {
    /// Number of objects that it stores.
    pub objects: Option<u64>,
    /// Number of copies that it keeps for other replicas.
    pub hints: u64,
    /// The epoch of its layout, once it knows one.
    pub layout: Option<String>,
    /// Whether it has all data that the layout gives it.
    pub whole: Option<bool>,
    /// The names of the cart replicas that it knows of.
    pub present: Vec<String>,
}

impl CartDetail {
    /// Reads the details of a `/readyz` response. Those of another shape count as empty.
    pub fn from_json(detail: &Value) -> Self {
        Self::deserialize(detail).unwrap_or_default()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn catalog_detail_is_one_flat_object() {
        let detail = json!({
            "actor": "0a", "heads": {"0a": 7}, "lag": {"catalogB": 1}, "frozen": {"0b": "it forked"}, "retired": ["0c"],
            "titles": 2, "search": "ready", "units_held": 3, "currency": {"chosen_ms": 0, "sign": "€"},
            "stranded": {"units": 0, "command": "", "settling": false},
        });
        assert_eq!(json!(CatalogDetail::from_json(&detail)), detail);
    }

    #[test]
    fn missing_fields_leave_the_others_readable() {
        let detail = CatalogDetail::from_json(&json!({"titles": 2, "later": true}));
        assert_eq!(detail, CatalogDetail { titles: Some(2), ..CatalogDetail::default() });
    }
}
