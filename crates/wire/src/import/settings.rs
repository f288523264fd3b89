//! The settings that an import needs. Only frontends know them.

use super::Answers;
use domain::promotion::PromotionRules;
use domain::tax::{TaxClass, TaxRate};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ImportSettings {
    /// Today's rate of each tax class at the shop's own place.
    pub tax_rates: BTreeMap<TaxClass, TaxRate>,
    /// The shop's country, as an ISO 3166 code.
    pub country: Option<String>,
    pub suppliers: Vec<SupplierSettings>,
    pub promotion_rules: PromotionRules,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SupplierSettings {
    /// Its name, and then the former ones.
    pub names: Vec<String>,
    /// The latest first.
    pub layouts: Vec<ListLayout>,
}

/// How to read a supplier's files that have one header.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct ListLayout {
    /// A hash of the names of the columns.
    pub header: String,
    /// These three are those of [`ImportOptions`](super::ImportOptions).
    pub map: String,
    pub currency: String,
    pub encoding: String,
    pub answers: Answers,
}

/// Stores a layout with a supplier, in place of the one with the same header.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LayoutRequest {
    pub supplier: String,
    pub layout: ListLayout,
}
