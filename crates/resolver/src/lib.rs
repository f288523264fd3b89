//! Finds the addresses of host names for outgoing connections, and remembers them.
//!
//! The system waits five seconds for a silent name server before it asks the next one, which is longer than a connection may
//! take. So each connection asks the system, but uses the last known addresses if the answer is late or the lookup fails. The
//! lookup goes on, and its answer serves later connections.

use dns_lookup::LookupErrorKind;
use parking_lot::{Mutex, MutexGuard};
use std::collections::BTreeMap;
use std::io;
use std::net::{IpAddr, SocketAddr};
use std::time::{Duration, Instant};
use tokio::sync::watch;

/// How long connections wait for a lookup of a name that has known addresses.
const GRACE: Duration = Duration::from_millis(250);

static NAMES: Mutex<BTreeMap<String, Name>> = Mutex::new(BTreeMap::new());

#[derive(Default)]
struct Name {
    /// The addresses of the last answer.
    addresses: Vec<IpAddr>,
    /// Why the last lookup found none.
    error: String,
    /// The latest lookup. Connections share it while it runs, so a silent name server occupies one thread for each name.
    lookup: Option<Lookup>,
}

#[derive(Clone)]
struct Lookup {
    began: Instant,
    /// Closes when the lookup ends.
    end: watch::Receiver<()>,
}

/// Returns the addresses at which to connect to `host`, which is a name or an IP address. There is at least one.
///
/// # Errors
/// If the name does not exist, or no name server has answered for it yet.
pub async fn resolve(host: &str, port: u16) -> io::Result<Vec<SocketAddr>> {
    if let Ok(ip) = host.trim_matches(['[', ']']).parse() {
        return Ok(vec![SocketAddr::new(ip, port)]);
    }
    let Lookup { began, mut end } = running_lookup(host)?;
    let is_known = names().get(host).is_some_and(|name| !name.addresses.is_empty());
    let patience = if is_known { GRACE.saturating_sub(began.elapsed()) } else { Duration::MAX };
    // The result is in `NAMES` either way.
    drop(tokio::time::timeout(patience, end.changed()).await);
    let mut names = names();
    let name = names.entry(host.to_owned()).or_default();
    if name.addresses.is_empty() {
        return Err(io::Error::other(name.error.clone()));
    }
    Ok(name.addresses.iter().map(|ip| SocketAddr::new(*ip, port)).collect())
}

/// Asks the system for the addresses of a name, and remembers them for connections. There are none if that fails. Blocks.
pub fn look_up(host: &str) -> Vec<IpAddr> {
    let result = dns_lookup::lookup_host(host);
    let mut names = names();
    let name = names.entry(host.to_owned()).or_default();
    match result {
        Ok(addresses) => {
            name.addresses = addresses.collect();
            name.addresses.clone()
        }
        Err(error) => {
            // The name server has answered that the name is gone. Its addresses may belong to another machine by now.
            if matches!(error.kind(), LookupErrorKind::NoName | LookupErrorKind::NoData) {
                name.addresses.clear();
            }
            name.error = io::Error::from(error).to_string();
            Vec::new()
        }
    }
}

/// Returns the lookup of a name that is running, or starts one.
fn running_lookup(host: &str) -> io::Result<Lookup> {
    let mut names = names();
    let name = names.entry(host.to_owned()).or_default();
    if let Some(lookup) = name.lookup.as_ref().filter(|lookup| lookup.end.has_changed().is_ok()) {
        return Ok(lookup.clone());
    }
    let (running, end) = watch::channel(());
    let host = host.to_owned();
    // A thread of its own outlives the caller's runtime, and doesn't delay its shutdown.
    task::spawn_thread("lookup", move || {
        look_up(&host);
        drop(running);
    })?;
    Ok(name.lookup.insert(Lookup { began: Instant::now(), end }).clone())
}

/// Ignores poisoning: no change leaves a name invalid.
fn names() -> MutexGuard<'static, BTreeMap<String, Name>> {
    NAMES.lock()
}
