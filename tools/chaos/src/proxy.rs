//! TCP proxies that can cause network faults: one listener for each link.
//!
//! All connections between two processes of the shop go through them. Blocked bytes behave as in a real network: they
//! arrive late, as after a TCP retransmission, or their connection ends. The caller decides on the faults and their
//! times.

mod pump;

use crate::fault::{Link, LinkFault};
use pump::{carry, reset};
use std::collections::BTreeMap;
use std::io;
use std::net::{Ipv4Addr, SocketAddr};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::watch;
use tokio::task::JoinSet;

/// Delay before a proxy tries again to listen on its port.
const BIND_RETRY_DELAY: Duration = Duration::from_millis(20);

/// The current fault of a link.
type LinkFaultReceiver = watch::Receiver<Option<LinkFault>>;

/// The proxies of all links of a shop. Dropping this ends them.
#[derive(Debug)]
pub struct Proxies {
    links: BTreeMap<Link, Proxy>,
    _tasks: JoinSet<()>,
}

#[derive(Debug)]
struct Proxy {
    port: u16,
    trouble: watch::Sender<Option<LinkFault>>,
    carried: Arc<AtomicU64>,
}

impl Proxies {
    /// Opens a proxy for each of `routes`: the link, the port to listen on, and the address of the target.
    ///
    /// # Errors
    /// A port can't be listened on.
    pub async fn open(routes: &[(Link, u16, SocketAddr)]) -> io::Result<Self> {
        let (mut links, mut tasks) = (BTreeMap::new(), JoinSet::new());
        for (link, port, to) in routes {
            let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, *port)).await?;
            let (trouble, link_fault) = watch::channel(None);
            let carried = Arc::new(AtomicU64::new(0));
            tasks.spawn(listen(listener, *port, *to, link_fault, carried.clone()));
            links.insert(*link, Proxy { port: *port, trouble, carried });
        }
        Ok(Self { links, _tasks: tasks })
    }

    /// Returns the port on which the proxy of this link listens.
    pub fn port(&self, link: Link) -> Option<u16> {
        self.links.get(&link).map(|proxy| proxy.port)
    }

    /// Sets the fault of links; `None` ends it.
    pub fn trouble(&self, links: &[Link], trouble: Option<LinkFault>) {
        for proxy in links.iter().filter_map(|link| self.links.get(link)) {
            proxy.trouble.send_replace(trouble);
        }
    }

    /// Ends all faults.
    pub fn repair(&self) {
        for proxy in self.links.values() {
            proxy.trouble.send_replace(None);
        }
    }

    /// Returns the number of bytes that a link has carried, in both directions.
    pub fn carried(&self, link: Link) -> u64 {
        self.links.get(&link).map_or(0, |proxy| proxy.carried.load(Ordering::Relaxed))
    }
}

/// Accepts the connections of one link until the proxies are dropped.
async fn listen(
    first: TcpListener,
    port: u16,
    to: SocketAddr,
    mut link_fault: LinkFaultReceiver,
    carried: Arc<AtomicU64>,
) {
    let mut listener = Some(first);
    let mut open = JoinSet::new();
    loop {
        if *link_fault.borrow_and_update() == Some(LinkFault::Cut) {
            // Without a listener the system refuses connections, as it does for a process that is not running.
            listener = None;
        } else if listener.is_none() {
            listener = TcpListener::bind((Ipv4Addr::LOCALHOST, port)).await.ok();
            if listener.is_none() {
                tokio::time::sleep(BIND_RETRY_DELAY).await;
                continue;
            }
        }
        let accepted = async {
            match &listener {
                Some(listener) => listener.accept().await,
                None => std::future::pending().await,
            }
        };
        tokio::select! {
            changed = link_fault.changed() => if changed.is_err() { return },
            accepted = accepted => if let Ok((caller, _)) = accepted {
                open.spawn(handle_connection(caller, to, link_fault.clone(), carried.clone()));
            },
            Some(_) = open.join_next(), if !open.is_empty() => {}
        }
    }
}

/// Handles one connection until it ends.
async fn handle_connection(caller: TcpStream, to: SocketAddr, link_fault: LinkFaultReceiver, carried: Arc<AtomicU64>) {
    // The proxy must not delay small packets, since a direct connection would not.
    let _ = caller.set_nodelay(true);
    if *link_fault.borrow() == Some(LinkFault::HalfOpen) {
        return pump::swallow(caller, link_fault).await;
    }
    // The caller's connection is already accepted. If the target refuses, the caller sees a reset.
    match TcpStream::connect(to).await {
        Ok(server) => {
            let _ = server.set_nodelay(true);
            carry(caller, server, link_fault, &carried).await;
        }
        Err(_) => reset(caller),
    }
}

#[cfg(test)]
mod tests;
