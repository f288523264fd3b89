//! Free ports for a temporary shop.
//!
//! The ports are below the range that the system uses for outgoing connections, so a replica that restarts finds its port
//! free. Processes reserve blocks of ports by file locks, which the system releases when a process ends.

use std::fs::{self, File};
use std::io;
use std::net::{Ipv4Addr, TcpListener};
use std::path::Path;

const FIRST: u16 = 12_000;
const END: u16 = 31_000;
/// Ports in a block.
const BLOCK: u16 = 16;

/// Reserved ports; dropping this releases them.
#[derive(Debug)]
pub struct Ports {
    ports: Vec<u16>,
    /// A block is reserved until its file is closed.
    locks: Vec<File>,
}

/// Why no ports could be reserved.
#[derive(Debug, thiserror::Error)]
pub enum PortsError {
    /// Fewer ports are free.
    #[error("{requested} free ports are needed between {FIRST} and {END}")]
    TooFew {
        /// How many were wanted.
        requested: usize,
    },
    /// The files for the locks can't be written.
    #[error("ports can't be reserved in the temporary directory: {0}")]
    Locks(io::Error),
}

impl Ports {
    /// Reserves at least `count` free ports.
    pub fn reserve(count: usize) -> Result<Self, PortsError> {
        let directory = std::env::temp_dir().join("bookend-test-ports");
        fs::create_dir_all(&directory).map_err(PortsError::Locks)?;
        let blocks = (END - FIRST) / BLOCK;
        // Each process starts its search at another block, so that they rarely meet.
        let begin = u16::try_from(std::process::id() % u32::from(blocks)).unwrap_or(0);
        let mut reserved = Self { ports: Vec::new(), locks: Vec::new() };
        for step in 0..blocks {
            if reserved.ports.len() >= count {
                break;
            }
            let first = FIRST + (begin + step) % blocks * BLOCK;
            if let Some(lock) = lock_block(&directory, first).map_err(PortsError::Locks)? {
                reserved.ports.extend(first..first + BLOCK);
                reserved.locks.push(lock);
            }
        }
        if reserved.ports.len() < count { Err(PortsError::TooFew { requested: count }) } else { Ok(reserved) }
    }

    /// Returns the port with this index.
    ///
    /// # Panics
    /// When fewer ports are reserved.
    pub fn port(&self, index: usize) -> u16 {
        self.ports[index]
    }
}

/// Reserves the block that starts at this port; `None` where another process has it or uses one of its ports.
fn lock_block(directory: &Path, first: u16) -> io::Result<Option<File>> {
    let lock = File::create(directory.join(format!("{first}.lock")))?;
    let is_free = |port| TcpListener::bind((Ipv4Addr::LOCALHOST, port)).is_ok();
    Ok((lock.try_lock().is_ok() && (first..first + BLOCK).all(is_free)).then_some(lock))
}

#[cfg(test)]
mod tests {
    use super::{BLOCK, Ports, lock_block};
    use std::collections::BTreeSet;
    use std::net::{Ipv4Addr, TcpListener};

    #[test]
    fn no_port_is_reserved_twice() {
        let (one, other) = (Ports::reserve(40).expect("free ports"), Ports::reserve(1).expect("a free port"));
        let all: BTreeSet<u16> = one.ports.iter().chain(&other.ports).copied().collect();
        assert_eq!(all.len(), one.ports.len() + other.ports.len());
        assert!(one.ports.len() >= 40);
    }

    #[test]
    fn a_block_with_a_used_port_is_skipped() {
        let reserved = Ports::reserve(1).expect("free ports");
        let (first, locks) = (reserved.port(0), tempfile::tempdir().expect("a directory"));
        let used = TcpListener::bind((Ipv4Addr::LOCALHOST, first + BLOCK / 2)).expect("the port is free");
        assert!(lock_block(locks.path(), first).expect("a lock").is_none());
        drop(used);
        assert!(lock_block(locks.path(), first).expect("a lock").is_some());
    }
}
