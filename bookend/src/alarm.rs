//! The alarm for units that no catalog can sell.

use crate::out::{say, warn};
use crate::shell::quoted;
use crate::shop::Shop;
use cluster::{Roster, Tier};
use std::path::Path;
use std::time::{Duration, Instant};
use wire::readiness::CatalogDetail;
use wire::retirement::StrandedAlarm;

/// Maximum time in which the catalogs take over the units of data that a restore has replaced.
const SETTLES_WITHIN: Duration = Duration::from_secs(15);
const POLL: Duration = Duration::from_millis(200);

impl Shop {
    /// Returns the highest count of stranded units that any catalog reports. Each catalog counts on its own, and the highest
    /// count is the latest.
    pub(crate) async fn stranded(&self, roster: &Roster) -> StrandedAlarm {
        let (mut worst, mut settling) = (StrandedAlarm::default(), false);
        for catalog in roster.in_tier(Tier::Catalog) {
            let Ok(state) = self.state(catalog).await else { continue };
            let alarm = CatalogDetail::from_json(&state.detail).stranded.unwrap_or_default();
            settling |= alarm.settling;
            if alarm.units > worst.units {
                worst = alarm;
            }
        }
        StrandedAlarm { settling, ..worst }
    }

    /// Waits while the catalogs take over the units of data that a restore has replaced, then raises the alarm if units are
    /// left that no catalog can sell.
    pub(crate) async fn wait_for_replaced_data(&self, roster: &Roster) {
        let began = Instant::now();
        let mut alarm = self.stranded(roster).await;
        let was_settling = alarm.settling;
        while was_settling && (alarm.settling || alarm.units > 0) && began.elapsed() < SETTLES_WITHIN {
            tokio::time::sleep(POLL).await;
            alarm = self.stranded(roster).await;
        }
        if was_settling && alarm.units == 0 {
            say("The units of the replaced data can be sold again.");
        }
        self.raise(&alarm);
    }

    /// Prints the alarm, with a command that can be pasted into any shell.
    pub(crate) fn raise(&self, alarm: &StrandedAlarm) {
        if alarm.units == 0 {
            return;
        }
        let word = |path: &Path| quoted(&path.to_string_lossy());
        let [env_cfg, data, program] = [self.env_cfg.as_path(), self.paths.root(), self.program.path()].map(word);
        warn(format_args!(
            "ALARM: {} units can't be sold, because they belong to lost data of a catalog. This makes them sellable:",
            alarm.units
        ));
        warn(format_args!(
            "  ENV_CFG={env_cfg} DATA_DIR={data} {program} {}",
            alarm.command.trim_start_matches("bookend ")
        ));
    }
}
