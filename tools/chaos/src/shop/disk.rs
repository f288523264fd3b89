//! A small in-memory disk for the data of a replica or a machine, which a fault can fill.
//!
//! It is filled by shrinking it first, because the disk of a long run has gigabytes.

use std::fs;
use std::io::{self, Write as _};
use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::time::Duration;
use tokio::process::Command;

const MIB: u64 = 1 << 20;
/// Space for the beginning of a run, and for its log files.
const MIN_MIB: u64 = 112;
/// Space for the orders of one second: about three times what the fastest shop writes.
const MIB_PER_SECOND: u64 = 1;
/// Maximum size, of which a run fills about a third with memory. Longer runs have no such disk.
const MAX_MIB: u64 = 12 * 1024;
/// Maximum attempts to shrink the disk to its content while the replica continues to write.
const ATTEMPTS: u64 = 32;

/// A mounted disk.
#[derive(Debug)]
pub(crate) struct Disk {
    at: PathBuf,
    mib: u64,
}

impl Disk {
    /// Mounts a disk for a run of this length at `directory`. Returns nothing if this process may not mount.
    pub(crate) async fn under(directory: &Path, length: Duration) -> Option<Self> {
        let disk = Self { at: directory.to_owned(), mib: size_mib(length)? };
        fs::create_dir_all(directory).ok()?;
        disk.run_mount(&format!("size={}m", disk.mib)).await.ok()?;
        Some(disk)
    }

    pub(crate) async fn fill(&self) -> io::Result<()> {
        let mut shrunk = Ok(());
        for attempt in 0..ATTEMPTS {
            let bytes = self.used()? + attempt * MIB;
            shrunk = self.run_mount(&format!("remount,size={bytes}")).await;
            if shrunk.is_ok() {
                break;
            }
        }
        shrunk?;
        self.top_up()
    }

    /// Takes the space that has become free since it was filled.
    pub(crate) fn top_up(&self) -> io::Result<()> {
        let mut file = fs::File::options().create(true).append(true).open(self.filler())?;
        let block = vec![0_u8; 64 * 1024];
        for block in [block.as_slice(), &block[..4096]] {
            while file.write_all(block).is_ok() {}
        }
        Ok(())
    }

    /// Frees the space again.
    pub(crate) async fn free(&self) -> io::Result<()> {
        fs::remove_file(self.filler())?;
        self.run_mount(&format!("remount,size={}m", self.mib)).await
    }

    async fn run_mount(&self, options: &str) -> io::Result<()> {
        let mut mount = Command::new("mount");
        mount.args(["-t", "tmpfs", "-o", options, "bookend-chaos"]).arg(&self.at).kill_on_drop(true);
        let status = mount.stdout(Stdio::null()).stderr(Stdio::null()).status().await?;
        if status.success() { Ok(()) } else { Err(io::Error::other(format!("mount -o {options}: {status}"))) }
    }

    /// Returns the bytes in use.
    fn used(&self) -> io::Result<u64> {
        let blocks = rustix::fs::statvfs(&self.at)?;
        Ok((blocks.f_blocks - blocks.f_bfree) * blocks.f_frsize)
    }

    fn filler(&self) -> PathBuf {
        self.at.join("filler")
    }
}

impl Drop for Disk {
    fn drop(&mut self) {
        // Processes that are about to end may still have files open. A disk that stays mounted does no harm.
        drop(std::process::Command::new("umount").arg("--lazy").arg(&self.at).status());
    }
}

/// Returns the size of the disk for a run of this length; none if it would need too much memory.
fn size_mib(length: Duration) -> Option<u64> {
    Some(MIN_MIB + length.as_secs() * MIB_PER_SECOND).filter(|mib| *mib <= MAX_MIB)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_disk_grows_with_the_length_of_the_run_until_it_is_too_large_for_memory() {
        assert_eq!(size_mib(Duration::from_mins(1)), Some(172));
        assert_eq!(size_mib(Duration::from_hours(1)), Some(3_712));
        assert_eq!(size_mib(Duration::from_hours(24)), None);
    }
}
