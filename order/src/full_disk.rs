//! Refuses purchases while this replica's disk is full, because their orders could not be stored.
//!
//! Only a write shows whether there is room again, so one purchase is accepted now and then. If its order can't be stored here,
//! another replica stores it. A nearly full disk takes one order but not the next, so several have to succeed in a row.

use parking_lot::Mutex;
use replica::WriteError;
use std::sync::Arc;
use std::time::{Duration, Instant};

/// Time between two purchases that are accepted while the disk counts as full.
const PAUSE: Duration = Duration::from_millis(250);
/// Successful writes in a row after which the disk has room again.
const WRITES_FOR_ROOM: u32 = 4;

/// The results of the last writes. Cheap to clone.
#[derive(Clone, Debug, Default)]
pub(crate) struct FullDisk(Arc<Mutex<Option<Full>>>);

#[derive(Debug)]
struct Full {
    /// When a purchase was last accepted.
    tried: Instant,
    /// Successful writes since the last failure.
    written: u32,
}

impl FullDisk {
    /// Whether a purchase that starts `now` is refused.
    pub(crate) fn refuses(&self, now: Instant) -> bool {
        let mut full = self.0.lock();
        let Some(full) = full.as_mut() else { return false };
        let is_due = now.duration_since(full.tried) >= PAUSE;
        if is_due {
            full.tried = now;
        }
        !is_due
    }

    /// Handles the result of a write.
    pub(crate) fn note<T>(&self, written: &Result<T, WriteError>, now: Instant) {
        let mut full = self.0.lock();
        match (written, full.as_mut()) {
            (Err(WriteError::Full), _) => *full = Some(Full { tried: now, written: 0 }),
            (Ok(_), Some(Full { written, .. })) if *written + 1 >= WRITES_FOR_ROOM => *full = None,
            (Ok(_), Some(full)) => full.written += 1,
            // Other errors do not concern the disk's room.
            (Ok(_), None) | (Err(_), _) => (),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_full_disk_refuses_all_but_a_few_purchases_until_several_orders_were_written() {
        let (disk, mut now) = (FullDisk::default(), Instant::now());
        assert!(!disk.refuses(now));
        disk.note::<()>(&Err(WriteError::Full), now);
        assert!(disk.refuses(now));
        disk.note::<()>(&Err(WriteError::Busy), now);
        for _ in 0..WRITES_FOR_ROOM {
            now += PAUSE;
            assert_eq!([disk.refuses(now), disk.refuses(now)], [false, true], "one tries the disk, the next does not");
            disk.note(&Ok(()), now);
        }
        assert!(!disk.refuses(now));
    }
}
