//! The results of a part.
//!
//! A figure has one value for each round. If it has a reference, each value is divided by the reference's value of the same
//! round, and the median of these ratios counts: absolute values say more about the machine than about the shop.

use crate::stats::ratios;

/// One measured quantity.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Figure {
    /// Its name in the table.
    pub(crate) what: String,
    pub(crate) unit: Unit,
    /// The shop's values, one for each round.
    pub(crate) shop: Vec<f64>,
    pub(crate) reference: Option<Reference>,
}

/// The values that a figure is compared with.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Reference {
    /// Its name, such as `bare handler`.
    pub(crate) name: String,
    /// Its values, one for each round.
    pub(crate) values: Vec<f64>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Unit {
    /// A rate per second.
    PerSecond,
    /// Milliseconds.
    Milliseconds,
    /// Seconds.
    Seconds,
    Mebibytes,
    Count,
    /// The mean of whole numbers.
    Mean,
    /// A share of the whole.
    Share,
}

impl Figure {
    /// Creates a figure without a reference.
    pub(crate) fn alone(what: impl Into<String>, unit: Unit, shop: Vec<f64>) -> Self {
        Self { what: what.into(), unit, shop, reference: None }
    }

    /// Creates a figure with a reference.
    pub(crate) fn beside(
        what: impl Into<String>,
        unit: Unit,
        shop: Vec<f64>,
        name: impl Into<String>,
        values: Vec<f64>,
    ) -> Self {
        let reference = Some(Reference { name: name.into(), values });
        Self { what: what.into(), unit, shop, reference }
    }

    /// Returns the ratio of each round if there is a reference, else the values.
    pub(crate) fn ratios_or_values(&self) -> Vec<f64> {
        match &self.reference {
            Some(reference) => ratios(&self.shop, &reference.values),
            None => self.shop.clone(),
        }
    }
}
