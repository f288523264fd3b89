//! `bookend checked`, which ends the check of the shop after a loss, and what other commands print about that check.

use crate::out::{say, warn};
use crate::shop::{Shop, failed};
use config::{Roster, Tier};
use domain::OperatorName;
use serve::command_line::Fatal;
use std::time::Duration;
use wire::calls::{FinishChecking, ReadCheck};
use wire::check::CheckStatus;
use wire::readiness::CatalogDetail;

/// A shop that has just opened needs a moment until it knows its losses.
const ROUNDS: usize = 10;
const PAUSE: Duration = Duration::from_millis(300);

/// Asks one frontend after another. A repetition is safe.
pub(crate) async fn checked(shop: &Shop, by: OperatorName) -> Result<(), Fatal> {
    let roster = shop.roster()?;
    let request = FinishChecking(by);
    let mut failure = "the shop is not open: run `bookend up` first".to_owned();
    for frontend in (0..ROUNDS).flat_map(|_| roster.in_tier(Tier::Frontend)) {
        let Some(caller) = shop.caller(&roster, frontend) else { continue };
        if shop.state(frontend).await.is_err() {
            continue;
        }
        match caller.call(frontend, &request).await {
            Ok(was_checking) => {
                say(if was_checking {
                    "The check has ended, and everything is on sale."
                } else {
                    "The shop is not checking."
                });
                return Ok(());
            }
            Err(error) => failure = format!("{error}. Run the command again"),
        }
        tokio::time::sleep(PAUSE).await;
    }
    Err(failed(failure))
}

impl Shop {
    /// Describes the check, if the shop is checking. Returns whether customers notice it.
    pub(crate) async fn describe_check(&self, roster: &Roster) -> bool {
        for catalog in roster.in_tier(Tier::Catalog).filter(|member| !self.only_here || self.is_on_this_machine(member))
        {
            let state = self.state(catalog).await.ok().filter(|state| state.ready);
            if state.and_then(|state| CatalogDetail::reported_check(&state.detail)).is_none() {
                continue;
            }
            let Some(caller) = self.caller(roster, catalog) else { continue };
            if let Ok(report) = caller.call(catalog, &ReadCheck).await {
                report.describe().into_iter().for_each(warn);
                return report.status().is_some_and(CheckStatus::holds_sales);
            }
        }
        false
    }
}
