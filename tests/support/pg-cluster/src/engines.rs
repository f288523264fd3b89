//! The storage engines of the shop, for tests that each of them must pass.

use crate::Cluster;
use launch::Ports;

/// A storage engine.
#[derive(Debug)]
pub struct Engine {
    /// The lines of `env.cfg` that select it.
    pub settings: String,
    /// Its server, with its ports.
    _server: Option<(Cluster, Ports)>,
}

/// Returns SQLite, and PostgreSQL if it is installed.
///
/// # Panics
/// If PostgreSQL is installed but does not start.
pub async fn engines() -> Vec<Engine> {
    let ports = Ports::reserve(2).expect("free ports");
    let server = Cluster::for_test([ports.port(0), ports.port(1)]).await;
    let shared = server.map(|server| Engine {
        settings: format!("store=postgres://postgres@{}/postgres\n", server.hosts()),
        _server: Some((server, ports)),
    });
    [Engine { settings: String::new(), _server: None }].into_iter().chain(shared).collect()
}
