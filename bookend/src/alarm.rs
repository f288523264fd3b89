//! The alarms that commands print: units that no catalog can sell, an unfit certificate, and those that the frontends report.

use crate::out::{say, warn};
use crate::shell::quoted;
use crate::shop::Shop;
use config::{Roster, Tier};
use domain::calendar::duration_text;
use futures::future::join_all;
use serve::Certificate;
use std::path::Path;
use std::time::{Duration, Instant};
use wire::alarms::{AlarmKind, AlarmReport};
use wire::readiness::CatalogDetail;
use wire::retirement::StrandedAlarm;

/// Maximum time in which the catalogs take over the units of data that a restore has replaced.
const SETTLES_WITHIN: Duration = Duration::from_secs(15);
const POLL: Duration = Duration::from_millis(200);

impl Shop {
    /// Prints all alarms, and returns whether there is one. With `--here` it asks only the frontends of this machine.
    pub(crate) async fn print_alarms(&self, roster: &Roster) -> bool {
        let frontends =
            roster.in_tier(Tier::Frontend).filter(|member| !self.only_here || self.is_on_this_machine(member));
        let states = join_all(frontends.map(|frontend| self.state(frontend))).await;
        let reports = states.iter().flatten().flat_map(|state| AlarmReport::from_detail(&state.detail));
        let lines = alarm_lines(reports.collect(), serve::clock::now_ms());
        for line in &lines {
            warn(line);
        }
        if !lines.is_empty() {
            warn("To see what to do and whether the shop is still selling, open System, Alarms at the desk.");
        }
        self.warn_of_unfit_certificate(roster);
        self.warn_of_failed_renewal(roster);
        let stranded = self.stranded(roster).await;
        self.raise(&stranded);
        let holds_sales = self.describe_check(roster).await;
        !lines.is_empty() || stranded.units > 0 || holds_sales
    }

    /// Prints the file and the cause if a frontend of this machine has an unfit certificate. The frontend starts nevertheless,
    /// and its public alarm names no file.
    pub(crate) fn warn_of_unfit_certificate(&self, roster: &Roster) {
        let is_needed = roster.in_tier(Tier::Frontend).any(|frontend| self.is_on_this_machine(frontend));
        if let Some(files) = roster.certificate().filter(|_| is_needed)
            && let Err(error) = Certificate::check(files)
        {
            warn(format_args!("Renew the certificate. {error}"));
        }
    }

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
            say("The units from the replaced data have been taken over.");
        }
        self.raise(&alarm);
        self.describe_check(roster).await;
    }

    /// Prints the alarm, with a command that can be pasted into any shell.
    pub(crate) fn raise(&self, alarm: &StrandedAlarm) {
        if alarm.units == 0 {
            return;
        }
        let word = |path: &Path| quoted(&path.to_string_lossy());
        let [env_cfg, data, program] = [self.env_cfg.as_path(), self.paths.root(), self.program.path()].map(word);
        warn(format_args!(
            "ALARM: {} units can't be sold, because the catalog that held them lost its data. To put them back on \
             sale, run:",
            alarm.units
        ));
        warn(format_args!(
            "  ENV_CFG={env_cfg} DATA_DIR={data} {program} {}",
            alarm.command.trim_start_matches("bookend ")
        ));
    }
}

/// Returns a line for each alarm, although several frontends report it. Stranded units are left out: the catalogs report them
/// themselves, with the command that ends the alarm.
fn alarm_lines(mut reports: Vec<AlarmReport>, now_ms: u64) -> Vec<String> {
    reports.retain(|report| !matches!(report.kind, AlarmKind::StrandedUnits));
    reports.sort_by_key(|report| (report.kind, report.subject.clone(), report.since_ms));
    reports.dedup_by_key(|report| (report.kind, report.subject.clone()));
    let line = |report: &AlarmReport| {
        let seconds = now_ms.saturating_sub(report.since_ms) / 1000;
        let rounded = if seconds < 60 { seconds } else { seconds - seconds % 60 };
        format!("ALARM: {} (for {})", report.text, duration_text(Duration::from_secs(rounded)))
    };
    reports.iter().map(line).collect()
}

#[cfg(test)]
mod tests {
    use super::{AlarmKind, AlarmReport, alarm_lines};

    #[test]
    fn alarm_of_several_frontends_is_printed_once_with_its_earliest_start() {
        let report = |kind, subject: &str, since_ms, text: &str| AlarmReport {
            kind,
            subject: subject.to_owned(),
            since_ms,
            text: text.to_owned(),
        };
        let reports = vec![
            report(AlarmKind::Mail, "", 3_990_000, "mail can't be sent"),
            report(AlarmKind::ReplicaDown, "cartA", 500_000, "cartA is down"),
            report(AlarmKind::StrandedUnits, "", 0, "7 units can't be sold"),
            report(AlarmKind::ReplicaDown, "cartB", 5_000_000, "cartB is down"),
            report(AlarmKind::ReplicaDown, "cartA", 1_000, "cartA is down"),
        ];
        assert_eq!(
            alarm_lines(reports, 4_000_000),
            [
                "ALARM: cartA is down (for 1h 6m)",
                "ALARM: cartB is down (for 0s)",
                "ALARM: mail can't be sent (for 10s)"
            ]
        );
    }
}
