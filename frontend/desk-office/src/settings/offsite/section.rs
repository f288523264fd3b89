//! The section about the off-site copy on the page of backups.

use askama::Template;
use desk_frame::access::Desk;
use operations::offsite_copy::{Failure, OffsiteCopy, RecoveryFile, Setup, Target, explain};
use text::Texts;

#[derive(Template)]
#[template(path = "parts/desk/settings/offsite.html")]
pub(in crate::settings) struct OffsiteSection {
    texts: Texts,
    setup: Setup,
    /// Whether it can be set up here.
    is_open: bool,
    /// Up to when the bucket has everything.
    stored: Option<String>,
    lacks_replicas: bool,
    needs_recovery_file: bool,
    base_percent: Option<u8>,
    failure: Option<FailureText>,
}

/// A failure in words, for `parts/desk/settings/offsite_failure.html`.
pub(super) struct FailureText {
    pub(super) title: String,
    pub(super) advice: &'static str,
    /// What the service or the system said, in English.
    pub(super) detail: String,
}

impl OffsiteSection {
    pub(in crate::settings) fn new(desk: &Desk, offsite: &OffsiteCopy) -> Self {
        let texts = desk.texts;
        let words = texts.desk_offsite();
        let report = offsite.report().unwrap_or_default();
        let describe = |title: &str, failure: &Failure| FailureText {
            title: title.to_owned(),
            advice: explain(texts, failure.cause),
            detail: failure.detail.clone(),
        };
        let failure = report.failure().map(|failure| {
            describe(if failure.cause.is_old_data() { words.old_data() } else { words.failing() }, failure)
        });
        Self {
            texts,
            setup: offsite.setup(),
            is_open: offsite.is_open_to_desk(),
            stored: report.stored_ms.map(|at_ms| texts.moment(at_ms, desk.settings().zone()).shown),
            lacks_replicas: report.lacks_replicas,
            needs_recovery_file: offsite.needs_recovery_file(),
            base_percent: report.base_percent,
            failure: failure
                .or_else(|| report.upkeep_failure().map(|failure| describe(words.upkeep_failing(), failure))),
        }
    }

    /// Says which recovery file is the current one.
    fn current_file(&self, target: &Target) -> String {
        self.texts.desk_offsite().current_code(RecoveryFile::code(&target.bucket, &target.recipients.concat()))
    }
}
