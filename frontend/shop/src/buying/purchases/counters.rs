//! Counts how the purchases at this frontend have ended, for the metrics and the desk.

use domain::sale::Refused;
use domain::{Problem, shortfall};
use serve::purchase_log;
use serve::recent::RecentCounter;
use tier_clients::orders::PurchaseError;

#[derive(Default)]
pub struct PurchaseCounters {
    /// The purchases that were answered with an order, which a repeated request is too.
    pub sold: RecentCounter,
    /// Those that the shop could not decide. A book that is sold out is no failure.
    pub failed: RecentCounter,
}

impl PurchaseCounters {
    /// Counts a purchase that has ended with this error, or with an order.
    pub(crate) fn record(&self, error: Option<&PurchaseError>) {
        let outcome = error.map_or("sold", outcome_name);
        metrics::counter!("frontend_buys_total", "outcome" => outcome).increment(1);
        tracing::debug!(target: purchase_log::TARGET, outcome, "answers the buyer");
        match error {
            None => self.sold.increment(),
            Some(error) if Problem::from(error).status >= 500 => self.failed.increment(),
            Some(_) => (),
        }
    }
}

fn outcome_name(error: &PurchaseError) -> &'static str {
    match error {
        PurchaseError::Unreachable(_) => "unreachable",
        PurchaseError::Uncertain(_) => "uncertain",
        PurchaseError::OverLimit(_) => "order-limit",
        PurchaseError::Refused(refused) => match refused {
            Refused::Short { lines } => shortfall::kind(lines),
            Refused::OtherBasket { .. } => "other-basket",
            Refused::HeldElsewhere { .. } | Refused::InDoubt { .. } | Refused::NeedsPatience { .. } => "held-elsewhere",
            Refused::NotNow { .. } => "not-now",
            Refused::Unsure { .. } => "uncertain",
        },
    }
}
