//! What `bookend status`, `up` and `down` say about the off-site copy.

use crate::out::warn;
use crate::restore::moment;
use crate::shop::Shop;
use config::{Roster, Tier};
use futures::future::join_all;
use offsite::Cause;
use offsite::job::OffsiteDetail;
use offsite::records::{Backlog, Records};
use serde::Deserialize as _;

const NO_COPY: &str = "The shop has no off-site copy: if this server's disk is lost, so are the shop and its backups. Set one up at \
    the desk, under Settings, Backups.";
const NO_KEY: &str = "Nothing is being sent to the bucket in env.cfg yet, because the shop has no encryption key. Run: bookend \
    recovery-file recovery.txt";
/// A second key would make the saved recovery file useless whenever this machine sends.
const NO_KEY_HERE: &str = "This machine can't send to the bucket, because its env.cfg has no `backup_recipient`. If another machine \
    has that line, copy it here and run `bookend reload --here`. If no machine has it, run: bookend recovery-file recovery.txt";

impl Shop {
    /// Warns if the last upload of a closed shop has failed.
    pub(crate) fn warn_of_unsent_changes(&self) {
        let Some(Backlog { since_ms, failure, .. }) = Records::new(&self.paths).read(Backlog::RECORD) else { return };
        let advice = if failure.as_ref().is_some_and(|failure| failure.cause.is_old_data()) {
            "run `bookend backup ~/old-shop`. That file keeps the orders that were not copied"
        } else {
            "open the shop until `bookend status` says that the copy has everything. Or run `bookend backup`, and take that file \
             with you"
        };
        let reason =
            failure.map_or_else(|| "the last upload was not finished".to_owned(), |failure| failure.to_string());
        warn(format_args!(
            "WARNING: the off-site copy may be missing changes, because {reason}. It has been behind since {}.\n\
             Before you give up this server or its data, {advice}.",
            moment(since_ms)
        ));
    }

    /// Says how current the off-site copy is, or that a public shop has none.
    pub(crate) async fn describe_offsite_copy(&self, roster: &Roster) {
        let frontends: Vec<_> = roster
            .in_tier(Tier::Frontend)
            .filter(|member| !self.only_here || self.is_on_this_machine(member))
            .collect();
        let states = join_all(frontends.iter().map(|frontend| self.state(frontend))).await;
        let states: Vec<_> =
            frontends.iter().zip(states).filter_map(|(frontend, state)| Some((&frontend.name, state.ok()?))).collect();
        if states.is_empty() || self.paths.rehearsal().exists() {
            return;
        }
        let details: Vec<_> = states.iter().filter_map(|(_, state)| state.detail.get("offsite")).collect();
        let copies: Vec<_> = details.iter().filter_map(|detail| OffsiteDetail::deserialize(*detail).ok()).collect();
        let newest = copies.iter().copied().max_by_key(|detail| (detail.stored_ms, detail.cause));
        let backups = roster.backups();
        match newest {
            Some(OffsiteDetail { cause: Some(Cause::LostChanges), .. }) => {
                return warn(format_args!(
                    "WARNING: the shop has lost changes that are in its off-site copy, as after a start from an old snapshot. It may \
                     be selling copies and issuing order and invoice numbers a second time, and new orders are not being \
                     copied. Save those orders first: bookend backup ~/old-shop\n{}",
                    self.choices_after_loss(roster)
                ));
            }
            Some(OffsiteDetail { stored_ms: Some(stored_ms), lacks_replicas, .. }) => {
                let exception =
                    if lacks_replicas { ", except for changes on replicas that are not responding" } else { "" };
                warn(format_args!("The off-site copy has everything up to {}{exception}.", moment(stored_ms)));
            }
            Some(OffsiteDetail { stored_ms: None, .. }) => {
                warn("The off-site copy is not up to date yet. The desk shows its progress, under Settings, Backups.");
            }
            // A frontend can't read the settings.
            None if !details.is_empty() => (),
            None if backups.bucket.is_some() && backups.recipients.is_empty() => {
                warn(if roster.spans_machines() { NO_KEY_HERE } else { NO_KEY });
            }
            None if self.public_url(roster).is_some() && backups.command.is_none() => warn(NO_COPY),
            None => (),
        }
        if copies.iter().any(|detail| detail.needs_recovery_file) {
            self.ask_for_recovery_file(roster);
        }
        // Without SSH, each machine has an `env.cfg` of its own.
        let unprepared = states.iter().filter(|(_, state)| newest.is_some() && state.detail.get("offsite").is_none());
        for (name, _) in unprepared {
            warn(format_args!(
                "Warning: {name} can't take over the off-site copy. Copy the `backup_` lines from the sending \
                 machine's env.cfg to the machine that hosts {name}, and run `bookend reload --here` there."
            ));
        }
        if let Some(cause) = newest.and_then(|detail| detail.cause) {
            warn(format_args!("Warning: the latest changes have not been copied, because {}.", cause.summary()));
            if cause.is_old_data() {
                warn(format_args!(
                    "If that shop is in use, close this one. If there is no other server, this one was started from a snapshot from \
                     before the restore.\n{}",
                    self.choices_after_loss(roster)
                ));
            }
        }
    }
}
