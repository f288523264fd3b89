//! Keeps the off-site copy current, and knows how current it is.
//!
//! The first frontend starts a process for each file (`child.rs`), and the others ask it for its report. Two frontends that both
//! believe they are first do no harm: see `offsite::names`. `report.rs` decides what the results mean.

mod child;
pub(crate) mod recovery;
mod report;

pub use backup::KeyPair;
pub use config::{BucketField, BucketSettings};
pub use offsite::job::Target;
pub use offsite::{Cause, Failure, RecoveryFile, TestReport};
pub use report::{OffsiteFault, Report};

use crate::backups::Backups;
use crate::frontends::Frontends;
use crate::{Config, Operations};
use actix_web::web::Data;
use config::Member;
use futures::future::join_all;
use offsite::job::{Job, OffsiteDetail, Outcome};
use offsite::records::{Backlog, Records};
use offsite::{Bucket, names};
use parking_lot::Mutex;
use serve::endpoint::Endpoint;
use serve::{clock, handle, idle};
use settings::Setting;
use settings::checklist::Mark;
use shop::Shop;
use shop::admin::checklist_marks::add_mark;
use std::convert::Infallible;
use std::sync::Arc;
use std::time::Duration;
use text::Texts;
use tokio::time::{Instant, sleep, sleep_until, timeout};

/// Time between two increments.
const INTERVAL: Duration = Duration::from_secs(30);
/// Time between two looks at the settings and the other frontends.
const TICK: Duration = Duration::from_secs(1);
/// How long a frontend waits for an earlier one to come back. On another machine, taking over costs a new base.
const TAKEOVER_DELAY: Duration = Duration::from_secs(10);
/// A base that has failed is repeated after this multiple of its time, so that a full bucket does not keep the machine busy.
const BASE_RETRY_FACTOR: u32 = 4;
const MAX_BASE_RETRY_DELAY: Duration = Duration::from_mins(10);
/// The delay before a failed base is repeated while the increments of the old chain still succeed.
const UPKEEP_RETRY_DELAY: Duration = Duration::from_hours(1);
/// Maximum time for the last increment of a frontend that stops. The launcher kills it after ten seconds.
const LAST_TIMEOUT: Duration = Duration::from_secs(6);
/// Maximum time for the test of a bucket, while an administrator waits at the desk.
const TEST_TIMEOUT: Duration = Duration::from_secs(20);
const CALL_TIMEOUT: Duration = Duration::from_secs(2);

/// Where the off-site copy is set up.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Setup {
    /// Neither the desk nor `env.cfg` names a bucket.
    None,
    Desk(Target),
    EnvCfg(Target),
    /// `env.cfg` has a bucket, but no public key.
    LacksKey,
    /// A rehearsal never writes to the bucket of the real shop.
    Rehearsal,
    /// This frontend has not been able to read the settings yet.
    Unknown,
}

impl Setup {
    pub const fn target(&self) -> Option<&Target> {
        match self {
            Self::Desk(target) | Self::EnvCfg(target) => Some(target),
            Self::None | Self::LacksKey | Self::Rehearsal | Self::Unknown => None,
        }
    }
}

pub struct OffsiteCopy {
    config: Config,
    frontends: Frontends,
    shop: Arc<Shop>,
    backups: Arc<Backups>,
    report: Mutex<Report>,
}

impl OffsiteCopy {
    pub(crate) fn new(config: Config, frontends: Frontends, shop: Arc<Shop>, backups: Arc<Backups>) -> Self {
        Self { config, frontends, shop, backups, report: Mutex::default() }
    }

    /// Returns the settings in force. Those of `env.cfg` come before those of the desk.
    pub fn setup(&self) -> Setup {
        let settings = self.shop.settings.current();
        let roster = self.config.roster();
        let of_env_cfg = roster.as_ref().and_then(|roster| {
            Some(Target { bucket: roster.backups().bucket.clone()?, recipients: roster.backups().recipients.clone() })
        });
        match (of_env_cfg, self.desk_target()) {
            _ if settings.is_rehearsal() => Setup::Rehearsal,
            (Some(target), _) if !target.recipients.is_empty() => Setup::EnvCfg(target),
            (_, Some(target)) => Setup::Desk(target),
            _ if !self.shop.settings.is_loaded() => Setup::Unknown,
            (Some(_), None) => Setup::LacksKey,
            (None, None) => Setup::None,
        }
    }

    fn desk_target(&self) -> Option<Target> {
        serde_json::from_str(self.shop.settings.current().text(Setting::Offsite)).ok()
    }

    /// Whether administrators may choose a bucket and get a key for it. With `backup_recipient`, the operator has decided that
    /// they can't read the shop's secrets.
    pub fn is_open_to_desk(&self) -> bool {
        !self.backups.has_operators_key() && matches!(self.setup(), Setup::None | Setup::Desk(_))
    }

    /// Returns how the copying goes; `None` if nothing is copied.
    pub fn report(&self) -> Option<Report> {
        let target = self.setup().target()?.fingerprint();
        let mut report = self.report.lock();
        if report.target != target {
            *report = Report::new(target, Records::new(self.config.paths()).read(Backlog::RECORD), clock::now_ms());
        }
        Some(report.clone())
    }

    /// Returns the field `offsite` of `/readyz`; `None` if the shop has no off-site copy.
    pub fn detail(&self) -> Option<serde_json::Value> {
        let Some(report) = self.report() else {
            return matches!(self.setup(), Setup::Unknown).then_some(serde_json::Value::Null);
        };
        let cause = report.failure().map(|failure| failure.cause);
        Some(serde_json::json!(OffsiteDetail {
            stored_ms: report.stored_ms,
            lacks_replicas: report.lacks_replicas,
            cause,
            needs_recovery_file: self.needs_recovery_file(),
        }))
    }

    /// Whether this frontend can't tell how far behind the copy is, because it has seen no success since its start.
    pub(crate) fn is_unconfirmed(&self) -> bool {
        self.report().map_or_else(|| matches!(self.setup(), Setup::Unknown), |report| report.stored_ms.is_none())
    }

    /// Checks that the shop can list, write, read and delete its files in a bucket.
    pub async fn test(&self, settings: &BucketSettings) -> Result<TestReport, Failure> {
        let bucket = connect(settings).await?;
        let late = |_| Failure::new(Cause::Unreachable, format!("no answer within {} seconds", TEST_TIMEOUT.as_secs()));
        timeout(TEST_TIMEOUT, bucket.test(&names::folder(self.config.cluster()))).await.map_err(late)?
    }

    /// Returns the text of this shop's recovery file.
    pub fn recovery_file(&self, bucket: &BucketSettings, keys: &KeyPair) -> String {
        RecoveryFile::text(bucket, self.config.cluster(), Some(keys))
    }

    /// Sends the changes of the last seconds, when the frontend stops. So a shop that is closed for a move is whole in its bucket.
    pub async fn send_last_increment(&self) {
        match self.setup() {
            Setup::Desk(target) | Setup::EnvCfg(target) if self.frontends.is_first() => {
                let earlier = self.report().and_then(|report| report.failure().cloned());
                let unfinished = earlier.map_or(Ok(Outcome::default()), Err);
                // First, so that `bookend down` also warns if it has to kill this process.
                self.report.lock().record(Job::Increment, &unfinished, clock::now_ms());
                self.store_backlog().await;
                let result = timeout(LAST_TIMEOUT, self.catch_up(&target)).await.unwrap_or(unfinished);
                if !result.as_ref().is_ok_and(|outcome| outcome.stored_ms.is_some()) {
                    tracing::warn!(
                        "the off-site copy may be missing the latest changes until the shop is started again"
                    );
                }
                self.report.lock().record(Job::Increment, &result, clock::now_ms());
                self.store_backlog().await;
            }
            // A copy that was switched off is not behind.
            Setup::None | Setup::LacksKey => self.store_backlog().await,
            Setup::Desk(_) | Setup::EnvCfg(_) | Setup::Rehearsal | Setup::Unknown => (),
        }
    }

    /// Brings the bucket up to date, with a base if that is needed. Another job may be sending that base already.
    async fn catch_up(&self, target: &Target) -> Result<Outcome, Failure> {
        loop {
            for job in [Job::Increment, Job::Base] {
                let outcome = child::run(&self.config, job, target, |_| ()).await?;
                if outcome.stored_ms.is_some() {
                    return Ok(outcome);
                }
            }
            sleep(TICK).await;
        }
    }

    /// Sends the copy whenever this is the first frontend, as long as it runs.
    pub(crate) async fn drive(self: Arc<Self>) {
        let mut first_since = None;
        loop {
            self.update_recovery_record().await;
            first_since = self.frontends.is_first().then(|| first_since.unwrap_or_else(Instant::now));
            let has_earlier = self.frontends.view().iter().any(|other| other.member.name < *self.config.name());
            let is_in_charge = first_since.is_some_and(|since| !has_earlier || since.elapsed() >= TAKEOVER_DELAY);
            match self.setup().target() {
                Some(target) if is_in_charge => tokio::select! {
                    never = self.keep_sending(target) => match never {},
                    () = self.until_relieved(target) => {
                        self.report.lock().base_percent = None;
                        self.leave_note_if_moved(&target.bucket);
                    }
                },
                Some(_) => self.ask_others().await,
                None => (),
            }
            self.publish();
            idle::pause(TICK).await;
        }
    }

    async fn until_relieved(&self, target: &Target) {
        while self.frontends.is_first() && self.setup().target() == Some(target) {
            self.update_recovery_record().await;
            idle::pause(TICK).await;
        }
    }

    /// Tells a restore from the `old` bucket that another one has later orders. Its key may be revoked, so nothing waits for this.
    fn leave_note_if_moved(&self, old: &BucketSettings) {
        const NOTE: &[u8] =
            b"The off-site copy has moved to another bucket. Restore the shop with the newer recovery file.";
        if self.setup().target().is_none_or(|new| new.bucket.to_string() == old.to_string()) {
            return;
        }
        let (old, key) = (old.clone(), names::folder(self.config.cluster()) + &names::move_note(clock::now_ms()));
        serve::task::spawn(async move {
            if let Err(failure) = async { connect(&old).await?.put(&key, NOTE).await }.await {
                tracing::warn!(%failure, "the old bucket could not be told that the off-site copy has moved");
            }
        });
    }

    async fn keep_sending(&self, target: &Target) -> Infallible {
        let mut next_base = Instant::now();
        let mut job = Job::Resume;
        loop {
            let began = Instant::now();
            let outcome = self.run(job, target).await;
            if outcome.is_some() {
                job = Job::Increment;
            }
            if outcome.is_some_and(|outcome| outcome.needs_base) && began >= next_base {
                let increments = async {
                    loop {
                        sleep(INTERVAL).await;
                        self.run(Job::Increment, target).await;
                    }
                };
                tokio::select! {
                    _ = self.run(Job::Base, target) => (),
                    () = increments => (),
                }
                let is_urgent = self.report.lock().upkeep_failure().is_none();
                let delay = (began.elapsed() * BASE_RETRY_FACTOR).min(MAX_BASE_RETRY_DELAY);
                next_base = Instant::now() + if is_urgent { delay } else { UPKEEP_RETRY_DELAY };
            }
            sleep_until(began + INTERVAL).await;
        }
    }

    /// Does a job and records its result. `None` if it has failed.
    async fn run(&self, job: Job, target: &Target) -> Option<Outcome> {
        // This begins a new report for a new target.
        self.report();
        let on_progress = |percent| match job {
            Job::Base => self.report.lock().base_percent = Some(percent),
            Job::Resume | Job::Increment => (),
        };
        let result = child::run(&self.config, job, target, on_progress).await;
        match (job, &result) {
            (_, Err(failure)) => tracing::warn!(?job, %failure, "the off-site copy has failed"),
            (Job::Base, Ok(_)) => tracing::info!("the off-site copy has a new base"),
            (Job::Resume | Job::Increment, Ok(_)) => (),
        }
        self.report.lock().record(job, &result, clock::now_ms());
        self.publish();
        self.store_backlog().await;
        if result.as_ref().is_ok_and(|outcome| outcome.stored_ms.is_some()) {
            add_mark(&self.shop, Mark::BackedUp).await;
        }
        result.ok()
    }

    async fn ask_others(&self) {
        let ask = async |member: Member| self.frontends.caller().call(&member, &ReadOffsiteReport).await;
        let answers = join_all(self.frontends.others_up().into_iter().map(ask)).await;
        let before = self.report();
        answers.into_iter().flatten().flatten().for_each(|other| self.report.lock().merge(other));
        if self.report() != before {
            self.store_backlog().await;
        }
    }

    async fn store_backlog(&self) {
        let report = self.report();
        let records = Records::new(self.config.paths());
        let store = move || {
            let stored = records.read(Backlog::RECORD);
            match report.and_then(|report| report.backlog(stored.clone())) {
                backlog if backlog == stored => (),
                // A full disk has an alarm of its own.
                Some(backlog) => drop(records.write(Backlog::RECORD, &backlog)),
                None => records.remove(Backlog::RECORD),
            }
        };
        drop(tokio::task::spawn_blocking(store).await);
    }

    /// Passes the state on to the metrics, and to the reminder of backups that have not left the server.
    fn publish(&self) {
        let stored_ms = self.report().and_then(|report| report.stored_ms);
        let seconds = Duration::from_millis(stored_ms.unwrap_or(0)).as_secs_f64();
        metrics::gauge!("frontend_offsite_stored_timestamp_seconds").set(seconds);
        if let Some(stored_ms) = stored_ms {
            self.backups.note_copy(stored_ms);
        }
    }
}

/// Makes a client, which reads the system's certificates from the disk.
async fn connect(settings: &BucketSettings) -> Result<Bucket, Failure> {
    let settings = settings.clone();
    tokio::task::spawn_blocking(move || Bucket::new(&settings, clock::now_ms)).await.map_err(Failure::local)?
}

/// Says what is wrong, and how to put it right.
pub const fn explain(texts: Texts, cause: Cause) -> &'static str {
    let words = texts.desk_offsite();
    match cause {
        Cause::Unreachable => words.unreachable(),
        Cause::WrongKey => words.wrong_key(),
        Cause::Forbidden => words.forbidden(),
        Cause::NoBucket => words.no_bucket(),
        Cause::WrongRegion => words.wrong_region(),
        Cause::Clock => words.clock(),
        Cause::NoRoom => words.no_room(),
        Cause::UsageLimit => words.usage_limit(),
        Cause::NoFile | Cause::Unexpected => words.unexpected(),
        Cause::Outdated => words.outdated(),
        Cause::LostChanges => words.lost_changes(),
        Cause::Shop => words.local_failure(),
    }
}

wire::calls! {
    struct ReadOffsiteReport -> Option<Report> = get("/internal/offsite").timeout(CALL_TIMEOUT);
}

/// The endpoint at which other frontends get the report.
pub(crate) fn endpoint() -> Endpoint {
    handle(async |operations: Data<Operations>, _: ReadOffsiteReport| Ok(operations.offsite.report()))
}
