//! The space that is left for a replica's data, for `/readyz` and the metrics.
//!
//! The replica itself decides whether the space is nearly full, so that all frontends and Prometheus agree.

use serde::{Deserialize, Serialize};
use std::io::ErrorKind;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering};
use std::{fmt, fs};

/// The free space that is enough on a disk of any size, unless the database is large.
const RESERVE_BYTES: u64 = 2 << 30;
/// The free space below which a disk is full: more than SQLite writes in one call.
const MIN_FREE_BYTES: usize = 1 << 20;

/// Whether a write of this process has found no room since the last measurement.
static HAS_REFUSED_WRITE: AtomicBool = AtomicBool::new(false);

/// Reports a write that has found no room. Nothing else shows an exhausted quota.
pub fn report_refused_write() {
    HAS_REFUSED_WRITE.store(true, Ordering::Relaxed);
}

/// Whether another file can't be written in this directory, because the disk is full or the user's quota is exhausted.
pub fn lacks_room(directory: &Path) -> bool {
    let probe = directory.join("room-probe");
    let written = fs::write(&probe, vec![1; MIN_FREE_BYTES]);
    // If this fails, the next probe overwrites the file.
    let _ = fs::remove_file(&probe);
    written.is_err_and(|error| matches!(error.kind(), ErrorKind::StorageFull | ErrorKind::QuotaExceeded))
}

/// The space for a replica's data.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct DiskStatus {
    /// The file system of its data directory.
    pub file_system: Space,
    /// The size limit of its database (`MOST_DATA_MIB`), if it has one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub limit: Option<Space>,
}

impl DiskStatus {
    /// Whether the file system or the size limit leaves no space for writes.
    pub fn is_full(&self) -> bool {
        self.file_system.full || self.limit.is_some_and(|limit| limit.full)
    }

    /// Whether the file system or the size limit leaves little space.
    pub fn is_nearly_full(&self) -> bool {
        self.file_system.nearly_full || self.limit.is_some_and(|limit| limit.nearly_full)
    }

    fn publish_metrics(&self) {
        self.file_system.publish_metrics("file_system");
        if let Some(limit) = self.limit {
            limit.publish_metrics("limit");
        }
    }
}

/// The size of a file system or a limit, and what is left of it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct Space {
    /// The bytes that can still be written.
    pub free_bytes: u64,
    /// The total size in bytes.
    pub total_bytes: u64,
    /// Whether so little is left that somebody has to act.
    pub nearly_full: bool,
    /// Whether writes are refused.
    #[serde(default)]
    pub full: bool,
}

impl Space {
    /// Judges a measurement. The space is nearly full below a reserve: 2 GiB, or two copies of the database if that is more,
    /// but at most a fifth of the total. It then stays so until half as much again is free, so that the alarm does not flap.
    fn new(free_bytes: u64, total_bytes: u64, database_bytes: u64, previous: Option<Self>) -> Self {
        let reserve = RESERVE_BYTES.max(database_bytes.saturating_mul(2)).min(total_bytes / 5);
        let was_nearly_full = previous.is_some_and(|previous| previous.nearly_full);
        let threshold = if was_nearly_full { reserve + reserve / 2 } else { reserve };
        Self { free_bytes, total_bytes, nearly_full: free_bytes < threshold, full: false }
    }

    const fn full_if(self, full: bool) -> Self {
        Self { full, nearly_full: self.nearly_full || full, ..self }
    }

    #[expect(clippy::cast_precision_loss, reason = "exact up to 8 PiB")]
    fn publish_metrics(self, space: &'static str) {
        metrics::gauge!("disk_free_bytes", "space" => space).set(self.free_bytes as f64);
        metrics::gauge!("disk_total_bytes", "space" => space).set(self.total_bytes as f64);
        metrics::gauge!("disk_nearly_full", "space" => space).set(f64::from(u8::from(self.nearly_full)));
    }
}

/// Measures the space for a replica's data.
pub struct DiskProbe {
    directory: PathBuf,
    limit_bytes: Option<u64>,
    /// Returns the bytes in use in the database, unless it can't be read now.
    database_bytes: Box<dyn Fn() -> Option<u64> + Send>,
}

impl DiskProbe {
    /// The probe of a data directory without a database. The directory need not exist yet.
    pub fn new(directory: PathBuf) -> Self {
        Self::with_database(directory, None, || Some(0))
    }

    /// The probe of a data directory with a database, whose bytes in use `database_bytes` returns.
    pub fn with_database(
        directory: PathBuf,
        limit_bytes: Option<u64>,
        database_bytes: impl Fn() -> Option<u64> + Send + 'static,
    ) -> Self {
        Self { directory, limit_bytes, database_bytes: Box::new(database_bytes) }
    }

    /// Measures, and publishes the metrics. What can't be measured keeps its `previous` value. It blocks.
    pub(crate) fn measure(&self, previous: Option<DiskStatus>) -> Option<DiskStatus> {
        let Some(blocks) = self.directory.ancestors().find_map(|path| rustix::fs::statvfs(path).ok()) else {
            return previous;
        };
        let database_bytes = (self.database_bytes)();
        let file_system = Space::new(
            // Without the blocks that are reserved for root.
            blocks.f_bavail.saturating_mul(blocks.f_frsize),
            blocks.f_blocks.saturating_mul(blocks.f_frsize),
            database_bytes.unwrap_or(0),
            previous.map(|previous| previous.file_system),
        );
        let has_refused = HAS_REFUSED_WRITE.swap(false, Ordering::Relaxed);
        let usable_blocks = if rustix::process::geteuid().is_root() { blocks.f_bfree } else { blocks.f_bavail };
        let is_exhausted =
            file_system.nearly_full && usable_blocks.saturating_mul(blocks.f_frsize) < MIN_FREE_BYTES as u64;
        let is_suspect = has_refused || previous.is_some_and(|previous| previous.file_system.full);
        let file_system = file_system.full_if(is_exhausted || is_suspect && lacks_room(&self.directory));
        let previous_limit = previous.and_then(|previous| previous.limit);
        let limit = self.limit_bytes.zip(database_bytes);
        let limit = limit.map(|(limit, used)| Space::new(limit.saturating_sub(used), limit, used, previous_limit));
        let limit = limit.map(|limit| {
            let is_as_full =
                previous_limit.is_some_and(|previous| previous.full && previous.free_bytes >= limit.free_bytes);
            limit.full_if(limit.free_bytes == 0 || is_as_full || has_refused && limit.nearly_full && !file_system.full)
        });
        let status = DiskStatus { file_system, limit: limit.or(previous_limit) };
        status.publish_metrics();
        match (previous.is_some_and(|previous| previous.is_nearly_full()), status.is_nearly_full()) {
            (false, true) => tracing::warn!(?status, "storage for the data is nearly full"),
            (true, false) => tracing::info!("there is enough free space for the data again"),
            (false, false) | (true, true) => {}
        }
        Some(status)
    }
}

impl fmt::Debug for DiskProbe {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("DiskProbe").field("directory", &self.directory).finish_non_exhaustive()
    }
}

#[cfg(test)]
mod tests {
    use super::{DiskProbe, Space};

    const MIB: u64 = 1 << 20;
    const GIB: u64 = 1 << 30;

    #[test]
    fn reserve_suits_small_and_huge_disks() {
        // The total, the database, and the least free space that is enough.
        let cases = [
            (100 * MIB, MIB, 20 * MIB),
            (5 * GIB, MIB, GIB),
            (40 * GIB, MIB, 2 * GIB),
            (8000 * GIB, MIB, 2 * GIB),
            (8000 * GIB, 30 * GIB, 60 * GIB),
            (100 * GIB, 30 * GIB, 20 * GIB),
        ];
        for (total, database, enough) in cases {
            assert!(!Space::new(enough, total, database, None).nearly_full, "{total} {database}");
            assert!(Space::new(enough - 1, total, database, None).nearly_full, "{total} {database}");
        }
    }

    #[test]
    fn file_system_without_a_size_is_never_full() {
        assert!(!Space::new(0, 0, MIB, None).nearly_full);
    }

    #[test]
    fn space_around_the_threshold_does_not_flap() {
        let mut previous = None;
        let states = [21, 19, 21, 19, 29, 30, 21].map(|free| {
            let space = Space::new(free * MIB, 100 * MIB, 0, previous);
            previous = Some(space);
            space.nearly_full
        });
        assert_eq!(states, [false, true, true, true, true, false, false]);
    }

    #[test]
    fn limit_counts_and_survives_an_unreadable_database() {
        let folder = tempfile::tempdir().expect("a folder");
        let probe = |used| DiskProbe::with_database(folder.path().join("not/yet"), Some(100), move || used);
        let status = probe(Some(90)).measure(None).expect("a status");
        assert!(status.file_system.total_bytes > 0);
        assert_eq!(status.limit, Some(Space { free_bytes: 10, total_bytes: 100, nearly_full: true, full: false }));
        assert!(status.is_nearly_full());
        assert_eq!(probe(None).measure(Some(status)).expect("a status").limit, status.limit);
    }
}
