//! The results of a part, and their goals.
//!
//! A figure has one value for each round. If it has a reference, each value is divided by the reference's value of the same
//! round, and the median of these ratios counts: absolute values say more about the machine than about the shop.

use crate::stats::{median, ratios};
use serde::{Deserialize, Serialize};

/// The figures of one part, as they are stored in the JSON file.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Part {
    /// The name of the part and of its table.
    pub(crate) name: String,
    /// The machine on which they were measured.
    pub(crate) machine: String,
    /// Number of rounds.
    pub(crate) rounds: u32,
    /// Length of each measurement, in seconds.
    pub(crate) seconds: u64,
    /// The figures.
    pub(crate) figures: Vec<Figure>,
}

/// One measured quantity.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Figure {
    /// Its name in the table.
    pub(crate) what: String,
    /// The unit of its values.
    pub(crate) unit: Unit,
    /// The shop's values, one for each round.
    pub(crate) shop: Vec<f64>,
    /// The reference.
    pub(crate) reference: Option<Reference>,
    /// The goal: for the ratio if there is a reference, else for the value.
    pub(crate) goal: Option<Goal>,
}

/// The values that a figure is compared with.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Reference {
    /// Its name, such as `bare handler`.
    pub(crate) name: String,
    /// Its values, one for each round.
    pub(crate) values: Vec<f64>,
}

/// The unit of a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Unit {
    /// A rate per second.
    PerSecond,
    /// Milliseconds.
    Milliseconds,
    /// Seconds.
    Seconds,
    /// Mebibytes.
    Mebibytes,
    /// A number.
    Count,
    /// The mean of whole numbers.
    Mean,
    /// A share of the whole.
    Share,
}

/// The goal of a figure.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Goal {
    /// The value or more.
    AtLeast(f64),
    /// The value or less.
    AtMost(f64),
    /// A value in this range.
    Within(f64, f64),
}

impl Figure {
    /// Creates a figure without a reference.
    pub(crate) fn alone(what: impl Into<String>, unit: Unit, shop: Vec<f64>) -> Self {
        Self { what: what.into(), unit, shop, reference: None, goal: None }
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
        Self { what: what.into(), unit, shop, reference, goal: None }
    }

    /// Sets the goal.
    pub(crate) fn aims(self, goal: Goal) -> Self {
        Self { goal: Some(goal), ..self }
    }

    /// Returns the ratio of each round if there is a reference, else the values.
    pub(crate) fn judged(&self) -> Vec<f64> {
        match &self.reference {
            Some(reference) => ratios(&self.shop, &reference.values),
            None => self.shop.clone(),
        }
    }

    /// Whether the goal was reached; `None` if there is no goal or no value.
    pub(crate) fn reached(&self) -> Option<bool> {
        let found = median(&self.judged())?;
        Some(match self.goal? {
            Goal::AtLeast(least) => found >= least,
            Goal::AtMost(most) => found <= most,
            Goal::Within(least, most) => (least..=most).contains(&found),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn goal_uses_the_median_ratio_or_else_the_value() {
        let rate = Figure::beside("x", Unit::PerSecond, vec![96.0, 10.0, 99.0], "y", vec![100.0; 3]);
        assert_eq!(rate.clone().aims(Goal::AtLeast(0.95)).reached(), Some(true));
        assert_eq!(rate.aims(Goal::AtLeast(0.97)).reached(), Some(false));
        let wait = Figure::alone("x", Unit::Milliseconds, vec![4.0, 6.0, 5.0]);
        assert_eq!(wait.clone().aims(Goal::AtMost(5.0)).reached(), Some(true));
        assert_eq!(wait.clone().aims(Goal::Within(5.5, 9.0)).reached(), Some(false));
        assert_eq!(wait.reached(), None, "no goal, nothing reached");
    }

    #[test]
    fn a_figure_that_was_never_measured_reaches_nothing() {
        let nothing = Figure::alone("x", Unit::Count, Vec::new()).aims(Goal::AtMost(0.0));
        assert_eq!(nothing.reached(), None);
    }
}
