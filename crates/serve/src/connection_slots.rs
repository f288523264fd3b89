//! Counts open connections, and disables keep-alive when most of them are in use.
//!
//! actix-web has a timeout for the first head on a connection, but not for the next ones: a client that sends one request and
//! then a byte now and then keeps its connection. So when most connections are in use, each response closes its connection, and
//! the timeouts for heads and bodies apply to all.

use actix_web::dev::Extensions;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

/// The open connections of one server. Clones count the same ones.
#[derive(Clone, Debug)]
pub(crate) struct ConnectionSlots {
    open: Arc<AtomicUsize>,
    /// With more open connections than this, each response closes its own.
    keep_alive_limit: usize,
}

/// An open connection. It is counted until this is dropped.
struct OpenConnection(Arc<AtomicUsize>);

impl ConnectionSlots {
    /// The slots of a server with this maximum of connections.
    pub(crate) fn new(places: usize) -> Self {
        Self { open: Arc::default(), keep_alive_limit: places / 4 * 3 }
    }

    /// Counts a connection until its data is dropped.
    pub(crate) fn occupy(&self, connection: &mut Extensions) {
        self.open.fetch_add(1, Ordering::Relaxed);
        connection.insert(OpenConnection(self.open.clone()));
    }

    /// Whether responses must close their connections.
    pub(crate) fn is_nearly_full(&self) -> bool {
        self.open.load(Ordering::Relaxed) > self.keep_alive_limit
    }
}

impl Drop for OpenConnection {
    fn drop(&mut self) {
        self.0.fetch_sub(1, Ordering::Relaxed);
    }
}
