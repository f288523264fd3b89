//! The loop of a frontend that keeps its knowledge current, and makes the backups that are due or requested.

use super::schedule::{Job, Schedule, stall_limit};
use super::{Backups, child};
use serve::clock;
use settings::checklist::Mark;
use shop::Shop;
use std::sync::Arc;
use std::time::{Duration, Instant};
use tokio::time::{sleep, timeout};

/// Time between two looks at the disk and the other frontends.
const IDLE_PAUSE: Duration = Duration::from_secs(3);
/// The same while a backup runs or is due.
const BUSY_PAUSE: Duration = Duration::from_secs(1);
/// Time between two searches for downloads. Frontends tell each other of new ones at once.
const DOWNLOADS_PAUSE: Duration = Duration::from_hours(6);

impl Backups {
    pub(super) async fn drive(self: Arc<Self>) {
        let mut first_since = None;
        loop {
            // In this order, so that all frontends that count for the first are asked for their backups.
            first_since = self.frontends.is_first().then(|| first_since.unwrap_or_else(Instant::now));
            self.refresh().await;
            let settings = self.settings();
            let delay = settings.interval.map(|interval| Schedule::new(interval).takeover_delay());
            let in_charge = first_since.zip(delay).is_some_and(|(since, delay)| since.elapsed() >= delay);
            if let Some(job) = self.change(|state| state.begin_job(&settings, clock::now_ms(), in_charge)) {
                self.run(job).await;
            }
            let _ = timeout(self.pause(), self.requests.notified()).await;
        }
    }

    fn pause(&self) -> Duration {
        let now_ms = clock::now_ms();
        match self.state.lock().next_attempt(&self.settings(), now_ms) {
            Some(attempt) if attempt.at_ms <= now_ms => BUSY_PAUSE,
            Some(attempt) => Duration::from_millis(attempt.at_ms - now_ms).min(IDLE_PAUSE),
            None => IDLE_PAUSE,
        }
    }

    async fn run(&self, job: Job) {
        let began_ms = clock::now_ms();
        // This records a jump that has just made the backup due. The child then deletes no older one.
        clock::jump();
        let result = child::run(child::command(&self.config, job), self.until_stalled()).await;
        match &result {
            Ok(()) => tracing::info!(?job, "backup finished"),
            Err(reason) => tracing::error!(?job, reason, "backup failed"),
        }
        // The first call may only finish a reading from before the child's end.
        self.read_disk().await;
        self.read_disk().await;
        let has_command = self.settings().command.is_some();
        self.change(|state| state.end_job(job, result, has_command, began_ms..clock::now_ms()));
    }

    /// Follows the running job, and returns a reason to stop it if it makes no progress.
    async fn until_stalled(&self) -> String {
        let limit = stall_limit(self.settings().interval);
        let mut percent = None;
        let mut since = Instant::now();
        while since.elapsed() < limit {
            sleep(BUSY_PAUSE).await;
            self.refresh().await;
            let current = self.state.lock().own_report().percent;
            if current != percent {
                percent = current;
                since = Instant::now();
            }
        }
        format!("the backup made no progress for {} minutes, and was stopped", limit.as_secs() / 60)
    }

    /// Reads the downloads from the record of changes, as long as the frontend runs.
    pub(crate) async fn follow_downloads(self: Arc<Self>, shop: Arc<Shop>) {
        let mut pause = BUSY_PAUSE;
        loop {
            sleep(pause).await;
            let downloads = shop.changes.downloads().await;
            pause = if downloads.is_ok() { DOWNLOADS_PAUSE } else { (2 * pause).min(DOWNLOADS_PAUSE) };
            downloads.iter().flatten().for_each(|download| self.note_download(&download.file));
        }
    }

    /// Ticks off the checklist's step after a success of `backup_command`, as long as the frontend runs.
    pub async fn follow_checklist(self: Arc<Self>, shop: Arc<Shop>) {
        let mut handled_ms = None;
        loop {
            sleep(IDLE_PAUSE).await;
            let copied_ms = self.state.lock().reports(clock::now_ms()).copied_ms();
            if copied_ms > handled_ms && self.frontends.is_first() {
                handled_ms = copied_ms;
                shop::admin::checklist_marks::add_mark(&shop, Mark::BackedUp).await;
            }
        }
    }
}
