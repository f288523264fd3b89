//! What a machine remembers of the latest recovery file, so that it can tell when a new one is needed. It has no secret.

use crate::RecoveryFile;
use crate::job::Target;
use config::Paths;
use serde::{Deserialize, Serialize};
use std::{fs, io};

/// In the data directory, but not in its folder `offsite`, which may be deleted.
const FILE: &str = "recovery-record.json";

/// The settings for which a recovery file was made.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct RecoveryRecord {
    /// A short hash of the bucket and its access key.
    access: String,
    recipients: Vec<String>,
    /// Whether these are only the first settings that this machine has seen, as after an update or a restore.
    pub is_assumed: bool,
}

impl RecoveryRecord {
    pub fn new(target: &Target) -> Self {
        let access = RecoveryFile::code(&target.bucket, "");
        Self { access, recipients: target.recipients.clone(), is_assumed: false }
    }

    pub fn assume(target: &Target) -> Self {
        Self { is_assumed: true, ..Self::new(target) }
    }

    /// Whether the file restores what is sent to this target. It may have the private key of any one of its recipients.
    pub fn fits(&self, target: &Target) -> bool {
        self.access == Self::new(target).access && self.recipients.iter().all(|key| target.recipients.contains(key))
    }

    pub fn read(paths: &Paths) -> Option<Self> {
        serde_json::from_slice(&fs::read(paths.root().join(FILE)).ok()?).ok()
    }

    /// Stores the record. An assumed one never replaces another.
    pub fn write(&self, paths: &Paths) -> io::Result<()> {
        let write = if self.is_assumed { config::create_file_if_missing } else { config::replace_file };
        write(&paths.root().join(FILE), &serde_json::to_vec(self)?, 0o600)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use config::{BucketField, BucketSettings};
    use strum::IntoEnumIterator as _;

    #[test]
    fn a_file_fits_until_the_bucket_changes_or_a_recipient_goes() {
        let target = |keys: &str| Target {
            bucket: BucketSettings::default(),
            recipients: keys.split(',').map(str::to_owned).collect(),
        };
        let record = RecoveryRecord::new(&target("a,b"));
        assert_eq!(["b,a", "a,b,c", "a", "c"].map(|keys| record.fits(&target(keys))), [true, true, false, false]);
        for field in BucketField::iter() {
            let mut other = target("a,b");
            other.bucket.set(field, "other").expect("a valid value");
            assert!(!record.fits(&other), "{field:?}");
        }
    }
}
