//! Free ports for a temporary shop.
//!
//! The ports are below the range that the system uses for outgoing connections, so a replica that restarts finds its port
//! free. A process reserves a block of ports by listening on the port after it. That holds against the processes of all users,
//! and ends with the process.

use std::io;
use std::net::{Ipv4Addr, TcpListener};

const FIRST: u16 = 12_000;
const END: u16 = 31_000;
/// Usable ports in a block.
const BLOCK: u16 = 16;

/// Reserved ports; dropping this releases them.
#[derive(Debug)]
pub struct Ports {
    ports: Vec<u16>,
    locks: Vec<TcpListener>,
}

impl Ports {
    /// Reserves at least `count` free ports.
    pub fn reserve(count: usize) -> io::Result<Self> {
        let blocks = (END - FIRST) / (BLOCK + 1);
        // Each process starts its search at another block, so that they rarely meet.
        let begin = u16::try_from(std::process::id() % u32::from(blocks)).unwrap_or(0);
        let mut reserved = Self { ports: Vec::new(), locks: Vec::new() };
        for step in 0..blocks {
            let first = FIRST + (begin + step) % blocks * (BLOCK + 1);
            if let Some(lock) = lock_block(first) {
                reserved.ports.extend(first..first + BLOCK);
                reserved.locks.push(lock);
            }
            if reserved.ports.len() >= count {
                return Ok(reserved);
            }
        }
        Err(io::Error::other(format!("{count} free ports are needed between {FIRST} and {END}")))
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
fn lock_block(first: u16) -> Option<TcpListener> {
    listen(first + BLOCK).filter(|_| is_block_free(first))
}

fn is_block_free(first: u16) -> bool {
    (first..first + BLOCK).all(|port| listen(port).is_some())
}

fn listen(port: u16) -> Option<TcpListener> {
    TcpListener::bind((Ipv4Addr::LOCALHOST, port)).ok()
}

#[cfg(test)]
mod tests {
    use super::{Ports, is_block_free, listen, lock_block};
    use std::collections::BTreeSet;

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
        let first = reserved.port(0);
        drop(listen(reserved.port(8)).expect("the port is free"));
        assert!(is_block_free(first), "a port that was used is free again");
        let _used = listen(reserved.port(8)).expect("the port is free");
        drop(reserved);
        assert!(lock_block(first).is_none());
    }
}
