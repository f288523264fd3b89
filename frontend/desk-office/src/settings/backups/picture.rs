//! The part of the page about backups that is updated while one runs: their state and their files, in words.

use askama::Template;
use desk_frame::access::Desk;
use domain::calendar::Zone;
use domain::{DAY_S, HOUR_S, MINUTE_MS};
use operations::backups::{BackupFault, BackupFile, BackupOverview, BackupStage};
use serve::clock;
use settings::Setting;
use std::time::Duration;
use text::Texts;
use text::formats::Moment;
use uuid::Uuid;

#[derive(Template)]
#[template(path = "parts/desk/settings/backups.html")]
pub(super) struct Picture {
    texts: Texts,
    zone: Zone,
    /// The token and the key that the form must send.
    token: String,
    key: Uuid,
    backups: BackupOverview,
    /// Whether a key can be made here.
    is_open: bool,
    /// The code of the key that was made here.
    key_code: Option<String>,
    /// Whether the reader has waited for a backup.
    is_awaited: bool,
}

/// A fault in words.
struct FaultText {
    title: String,
    /// The cause as the program gives it, in English.
    reason: Option<String>,
    advice: &'static str,
}

impl Picture {
    pub(super) fn new(desk: &Desk, backups: BackupOverview, is_awaited: bool) -> Self {
        let is_open = !desk.operations().backups.has_operators_key();
        let settings = desk.settings();
        let public_key = settings.text(Setting::BackupKey);
        Self {
            texts: desk.texts,
            zone: settings.zone().clone(),
            token: desk.shop.people.staff.gate.form_token(&desk.session),
            key: Uuid::new_v4(),
            backups,
            is_open,
            key_code: (is_open && !public_key.is_empty()).then(|| super::key::code(public_key)),
            is_awaited,
        }
    }

    pub(super) fn is_running(&self) -> bool {
        self.backups.percent.is_some()
    }

    /// Whether the file is finished, and `backup_command` runs.
    fn is_sending(&self) -> bool {
        self.backups.has_command && self.backups.percent == Some(100)
    }

    fn moment(&self, at_ms: u64) -> Moment {
        self.texts.moment(at_ms, &self.zone)
    }

    fn file_time(&self, file: &BackupFile) -> Moment {
        self.moment(file.at_ms)
    }

    /// Whether a clock that was ahead has dated it. Such a file is never the last one.
    fn is_misdated(&self, file: &BackupFile) -> bool {
        self.backups.last.as_ref().is_none_or(|last| file.at_ms > last.at_ms)
    }

    fn file_size(&self, file: &BackupFile) -> String {
        size(self.texts, file.bytes)
    }

    fn last_copy(&self) -> String {
        let words = self.texts.desk_backups();
        match self.backups.copied_ms {
            Some(at_ms) => words.last_copy(self.moment(at_ms).shown),
            None => words.never_copied().to_owned(),
        }
    }

    /// Returns the notice that the awaited backup is there.
    fn success(&self) -> Option<String> {
        let has_succeeded = self.is_awaited && !self.is_running() && self.backups.fault.is_none();
        let last = self.backups.last.as_ref().filter(|_| has_succeeded)?;
        Some(self.texts.desk_backups().ready(self.moment(last.at_ms).shown))
    }

    fn fault(&self) -> Option<FaultText> {
        let words = self.texts.desk_backups();
        Some(match self.backups.fault.as_ref()? {
            BackupFault::Failed { failure, .. } => {
                let when = self.moment(failure.at_ms).shown;
                let (title, advice) = match failure.stage {
                    BackupStage::File => (words.file_failed(when), words.file_advice()),
                    // The warning about the missing key says what to do.
                    BackupStage::Command if !self.backups.encrypts => return None,
                    BackupStage::Command => (words.copy_failed(when), words.copy_advice()),
                };
                FaultText { title, reason: Some(failure.reason.clone()), advice }
            }
            BackupFault::Overdue { .. } => {
                FaultText { title: words.overdue().to_owned(), reason: None, advice: words.overdue_advice() }
            }
        })
    }

    fn warnings(&self) -> Vec<String> {
        super::warnings(self.texts, &self.zone, &self.backups)
    }

    fn schedule(&self) -> Option<String> {
        self.backups.interval.map(|interval| rhythm(self.texts, interval))
    }

    fn next(&self) -> Option<String> {
        let at_ms = self.backups.next_ms?;
        let words = self.texts.desk_backups();
        let is_near = at_ms < clock::now_ms() + MINUTE_MS;
        Some(if is_near { words.shortly().to_owned() } else { self.moment(at_ms).shown })
    }

    fn retention(&self) -> String {
        self.texts.desk_backups().kept(self.backups.keep as u64)
    }

    fn has_unencrypted_files(&self) -> bool {
        self.backups.files.iter().any(|file| !file.is_encrypted)
    }

    /// Whether the last backup was written or moved to a place from which it can't be downloaded.
    fn is_last_elsewhere(&self) -> bool {
        self.backups.last.as_ref().is_some_and(|last| self.backups.files.iter().all(|file| file.name != last.name))
    }
}

/// Formats the size of a file, rounded up: `820 kB`, `1.4 MB`.
fn size(texts: Texts, bytes: u64) -> String {
    let (unit, name) = match bytes {
        0..=999_000 => return format!("{}\u{a0}kB", bytes.div_ceil(1000)),
        999_001..=999_900_000 => (1_000_000, "MB"),
        _ => (1_000_000_000, "GB"),
    };
    let tenths = bytes.div_ceil(unit / 10);
    format!("{}{}{}\u{a0}{name}", texts.number(tenths / 10), texts.formats().decimal_separator(), tenths % 10)
}

/// Formats an interval in the largest unit that divides it: `Every day`, `Every 90 minutes`.
fn rhythm(texts: Texts, interval: Duration) -> String {
    let words = texts.desk_backups();
    match interval.as_secs() {
        seconds if seconds.is_multiple_of(DAY_S) => words.every_days(seconds / DAY_S),
        seconds if seconds.is_multiple_of(HOUR_S) => words.every_hours(seconds / HOUR_S),
        seconds if seconds.is_multiple_of(60) => words.every_minutes(seconds / 60),
        seconds => words.every_seconds(seconds),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use text::{ENGLISH, Language};

    #[test]
    fn sizes_have_a_fitting_unit() {
        let sizes = [1, 999_000, 999_001, 1_340_000, 999_900_001, 12_000_000_000].map(|bytes| size(ENGLISH, bytes));
        assert_eq!(sizes.join(", ").replace('\u{a0}', " "), "1 kB, 999 kB, 1.0 MB, 1.4 MB, 1.0 GB, 12.0 GB");
        assert_eq!(size(Language::German.texts(), 1_340_000), "1,4\u{a0}MB");
    }

    #[test]
    fn intervals_are_not_rounded() {
        let rhythms = [86_400, 129_600, 5400, 2].map(|seconds| rhythm(ENGLISH, Duration::from_secs(seconds)));
        assert_eq!(rhythms, ["Every day", "Every 36 hours", "Every 90 minutes", "Every 2 seconds"]);
    }
}
