//! Reads the shop's tax rates, by which a file may name tax classes. Only frontends know the settings.

use cluster::{Member, Roster, Tier};
use domain::tax::{TaxClass, TaxRate};
use serve::Caller;
use std::collections::BTreeMap;
use std::time::Duration;

const REQUEST_TIMEOUT: Duration = Duration::from_secs(2);

#[derive(Clone)]
pub(crate) struct TaxRateSource {
    frontends: Vec<Member>,
    caller: Caller,
}

impl TaxRateSource {
    pub(crate) fn new(roster: &Roster, caller: Caller) -> Self {
        Self { frontends: roster.in_tier(Tier::Frontend).cloned().collect(), caller }
    }

    /// Returns `None` if no frontend answers. The import then asks about each rate.
    pub(crate) async fn read(&self) -> Option<BTreeMap<TaxClass, TaxRate>> {
        for frontend in &self.frontends {
            if let Ok(rates) = self.caller.get(frontend, wire::paths::TAX_RATES, REQUEST_TIMEOUT).await {
                return Some(rates);
            }
        }
        None
    }
}
