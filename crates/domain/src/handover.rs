//! What a catalog reports about handovers in `/readyz`. A catalog that is stopped on purpose hands its work to another one, its
//! *stand-in*.

use serde::{Deserialize, Serialize};
use serde_json::Value;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct HandoverStatus {
    /// The stopped catalogs whose work this one does.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub stands_in_for: Vec<String>,
    /// Whether work has just passed from one catalog to another. A request that failed may then have gone to the wrong one.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub is_handing_over: bool,
    /// Whether it shares its database with the other catalogs, and so can do the work of any of them.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub shares_data: bool,
}

impl HandoverStatus {
    /// Reads the details of a `/readyz` response. Those of another shape count as empty.
    pub fn from_json(detail: &Value) -> Self {
        Self::deserialize(detail).unwrap_or_default()
    }

    pub fn covers(&self, catalog: &str) -> bool {
        self.stands_in_for.iter().any(|name| name == catalog)
    }
}
