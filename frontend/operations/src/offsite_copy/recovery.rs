//! Notices when the latest recovery file no longer fits the settings of the off-site copy.
//!
//! A file is made on one machine. Frontends on other machines ask for its record while their own does not fit.

use super::{CALL_TIMEOUT, OffsiteCopy, Target};
use crate::Operations;
use actix_web::web::Data;
use offsite::RecoveryRecord;
use serve::endpoint::Endpoint;
use serve::handle;

impl OffsiteCopy {
    /// Whether the latest recovery file was made for other settings than those in force.
    pub fn needs_recovery_file(&self) -> bool {
        self.setup().target().is_some_and(|target| self.recovery_record().is_some_and(|record| !record.fits(target)))
    }

    /// Records that somebody has saved a recovery file for this target.
    pub fn note_recovery_file(&self, target: &Target) {
        if let Err(error) = RecoveryRecord::new(target).write(self.config.paths()) {
            tracing::warn!(%error, "the record of the recovery file can't be written");
        }
    }

    /// Makes this machine's first record, or learns of a file that was made on another machine.
    pub(super) async fn update_recovery_record(&self) {
        let setup = self.setup();
        let Some(target) = setup.target() else { return };
        match self.recovery_record() {
            None if self.shop.settings.is_loaded() => {
                // The desk has certainly made a file, also if `env.cfg` has overridden its settings since.
                let record = RecoveryRecord::assume(self.desk_target().as_ref().unwrap_or(target));
                // If this fails, it is repeated.
                drop(record.write(self.config.paths()));
            }
            Some(record) if !record.fits(target) => {
                let caller = self.frontends.caller();
                for member in self.frontends.others_up() {
                    let answer = caller.call(&member, &ReadRecoveryRecord).await;
                    if answer.ok().flatten().is_some_and(|other| !other.is_assumed && other.fits(target)) {
                        self.note_recovery_file(target);
                    }
                }
            }
            None | Some(_) => (),
        }
    }

    fn recovery_record(&self) -> Option<RecoveryRecord> {
        RecoveryRecord::read(self.config.paths())
    }
}

wire::calls! {
    struct ReadRecoveryRecord -> Option<RecoveryRecord> = get("/internal/offsite/recovery").timeout(CALL_TIMEOUT);
}

/// The endpoint at which other frontends get the record.
pub(crate) fn endpoint() -> Endpoint {
    handle(async |operations: Data<Operations>, _: ReadRecoveryRecord| Ok(operations.offsite.recovery_record()))
}
