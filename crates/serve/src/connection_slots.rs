//! Counts open connections, in all and for each visitor of a public shop, so that no visitor can take all of them.
//!
//! Before a limit is reached, each response closes its connection. So many people behind one address only lose keep-alive.

use crate::SharedAddresses;
use crate::forwarded::network;
use crate::head_timeout::Phase;
use actix_web::HttpRequest;
use parking_lot::Mutex;
use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};
use std::cell::Cell;
use std::collections::HashMap;
use std::net::IpAddr;
use std::rc::Rc;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

/// Maximum connections of one visitor. Half of them may be pages with live updates.
const MAX_PER_VISITOR: usize = 400;
/// The limit of open files that a server asks for.
const OPEN_FILES: u64 = 65_536;
/// Open files that are set aside for databases, logs, mails and probes.
const RESERVED_FILES: u64 = 256;

/// The open connections of one server.
#[derive(Debug)]
pub(crate) struct ConnectionSlots {
    open: AtomicUsize,
    capacity: usize,
    /// `None` if visitors have no limit of their own.
    shared_addresses: Option<Arc<SharedAddresses>>,
    /// A visitor without a connection has no entry.
    by_visitor: Mutex<HashMap<IpAddr, usize>>,
}

/// An open connection. It is counted until this is dropped.
#[derive(Debug)]
pub(crate) struct Connection {
    slots: Arc<ConnectionSlots>,
    /// The network that it is counted for.
    visitor: Option<IpAddr>,
    is_local: bool,
    pub(crate) phase: Cell<Phase>,
}

/// Raises the process's limit of open files as far as it may, and returns for how many connections that is enough.
pub(crate) fn raise_file_limit() -> usize {
    let Rlimit { current, maximum } = getrlimit(Resource::Nofile);
    let target = maximum.unwrap_or(u64::MAX).min(OPEN_FILES);
    if current.is_some_and(|current| current < target)
        && let Err(error) = setrlimit(Resource::Nofile, Rlimit { current: Some(target), maximum })
    {
        tracing::warn!(%error, "can't raise the open file limit");
    }
    let files = getrlimit(Resource::Nofile).current.unwrap_or(u64::MAX);
    // A request may need a second connection, to another tier.
    usize::try_from(files.saturating_sub(RESERVED_FILES).max(files / 4) / 2).unwrap_or(usize::MAX)
}

/// Whether a request's connection is one of the last. A response that never ends must not keep it.
pub fn is_crowded(request: &HttpRequest) -> bool {
    request.conn_data::<Rc<Connection>>().is_some_and(|connection| connection.is_crowded())
}

impl ConnectionSlots {
    pub(crate) fn new(capacity: usize, shared_addresses: Option<Arc<SharedAddresses>>) -> Arc<Self> {
        Arc::new(Self { open: AtomicUsize::new(0), capacity, shared_addresses, by_visitor: Mutex::default() })
    }

    /// Counts a connection from `peer` to `local`; `None` if that visitor has too many.
    pub(crate) fn occupy(self: &Arc<Self>, peer: IpAddr, local: IpAddr) -> Option<Connection> {
        let is_local = peer == local;
        let is_one_visitor = self
            .shared_addresses
            .as_ref()
            .is_some_and(|shared| shared.is_public() && !is_local && !shared.contains(peer));
        let visitor = is_one_visitor.then(|| network(peer));
        if let Some(visitor) = visitor {
            let mut by_visitor = self.by_visitor.lock();
            let open = by_visitor.entry(visitor).or_default();
            if *open >= self.max_per_visitor() {
                metrics::counter!("http_connections_refused_total").increment(1);
                return None;
            }
            *open += 1;
        }
        self.open.fetch_add(1, Ordering::Relaxed);
        Some(Connection { slots: Arc::clone(self), visitor, is_local, phase: Cell::default() })
    }

    /// Whether new clients have to wait, or will in a moment.
    pub(crate) fn is_exhausted(&self) -> bool {
        self.open.load(Ordering::Relaxed) >= self.capacity - self.capacity / 20
    }

    fn max_per_visitor(&self) -> usize {
        (self.capacity / 4).clamp(1, MAX_PER_VISITOR)
    }
}

impl Connection {
    /// Whether it comes from the address at which it has arrived.
    pub(crate) const fn is_local(&self) -> bool {
        self.is_local
    }

    /// Whether the next response has to close it, because few connections are left.
    fn is_crowded(&self) -> bool {
        let slots = &self.slots;
        let of_visitor = self.visitor.and_then(|visitor| slots.by_visitor.lock().get(&visitor).copied());
        slots.open.load(Ordering::Relaxed) > slots.capacity / 4 * 3
            || of_visitor.is_some_and(|open| open > slots.max_per_visitor() / 2)
    }
}

impl Drop for Connection {
    fn drop(&mut self) {
        self.slots.open.fetch_sub(1, Ordering::Relaxed);
        let Some(visitor) = self.visitor else { return };
        let mut by_visitor = self.slots.by_visitor.lock();
        if let Some(open @ 2..) = by_visitor.remove(&visitor) {
            by_visitor.insert(visitor, open - 1);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use config::TrustedProxies;

    #[test]
    fn a_visitor_loses_keep_alive_before_being_refused_and_a_local_proxy_has_no_limit() {
        let slots =
            ConnectionSlots::new(16, Some(Arc::new(SharedAddresses::new(TrustedProxies::default(), false, || true))));
        let occupy = |peer: &str| slots.occupy(peer.parse().expect("an address"), IpAddr::from([192, 0, 2, 1]));
        let mut open: Vec<Connection> = (1..=2).filter_map(|host| occupy(&format!("2001:db8:7::{host}"))).collect();
        assert!(!open[0].is_crowded());
        open.extend((3..=9).filter_map(|host| occupy(&format!("2001:db8:7::{host}"))));
        assert!(open.len() == 4 && open[0].is_crowded());
        assert!(occupy("2001:db8:8::1").is_some_and(|other| !other.is_crowded()));
        open.pop();
        open.extend(occupy("2001:db8:7::1"));
        assert!(!slots.is_exhausted());
        open.extend((0..12).filter_map(|_| occupy("127.0.0.1")));
        assert!(open.len() == 16 && slots.is_exhausted());
        open.clear();
        assert!(slots.by_visitor.lock().is_empty());
    }
}
