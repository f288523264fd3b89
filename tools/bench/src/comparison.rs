//! Measures this build and the baseline in turns.

use crate::error::BenchError;
use crate::figures::{Figure, Unit};
use crate::parts::Setting;
use crate::shop::ShopPaths;

/// The results of both builds, one for each round.
pub(crate) struct Comparison<T> {
    shop: Vec<T>,
    /// Empty in a run without a baseline.
    baseline: Vec<T>,
}

impl<T> Comparison<T> {
    /// Measures each build in each of `rounds`. `measure` has to stop its shop, so that only one works at a time.
    pub(crate) async fn measure(
        setting: &Setting,
        rounds: impl IntoIterator<Item = u32>,
        measure: impl AsyncFn(&ShopPaths) -> Result<T, BenchError>,
    ) -> Result<Self, BenchError> {
        let mut comparison = Self { shop: Vec::new(), baseline: Vec::new() };
        for round in rounds {
            let mut turns = vec![("this build", &setting.place, &mut comparison.shop)];
            if let Some(place) = &setting.baseline {
                turns.push(("baseline", place, &mut comparison.baseline));
            }
            // The order alternates, so that neither build is always measured after the other.
            if round % 2 == 0 {
                turns.reverse();
            }
            for (name, place, results) in turns {
                eprintln!("   {name}");
                results.push(measure(place).await?);
            }
        }
        Ok(comparison)
    }

    /// Returns the figure of one value of the results.
    pub(crate) fn figure(&self, what: impl Into<String>, unit: Unit, value: impl Fn(&T) -> f64) -> Figure {
        let shop = self.shop.iter().map(&value).collect();
        if self.baseline.is_empty() {
            Figure::alone(what, unit, shop)
        } else {
            Figure::beside(what, unit, shop, "baseline", self.baseline.iter().map(value).collect())
        }
    }
}
