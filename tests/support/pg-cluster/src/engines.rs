//! The storage engines of the shop, for tests that each of them must pass.

use crate::Cluster;
use launch::Ports;

/// A storage engine.
#[derive(Debug)]
pub struct Engine {
    /// The lines of `env.cfg` that select it.
    pub settings: String,
    _server: Option<(Cluster, Ports)>,
}

impl Engine {
    pub const fn sqlite() -> Self {
        Self { settings: String::new(), _server: None }
    }

    /// Starts a PostgreSQL.
    ///
    /// # Panics
    /// If it is not installed, or does not start.
    pub async fn postgres() -> Self {
        let ports = Ports::reserve(2).expect("free ports");
        let server = Cluster::for_test([ports.port(0), ports.port(1)]).await;
        let settings = format!("store=postgres://postgres@{}/postgres\n", server.hosts());
        Self { settings, _server: Some((server, ports)) }
    }
}

/// Makes two tests of each of these functions, which take an [`Engine`]: `…::with_sqlite` and `…::with_postgres`.
#[macro_export]
macro_rules! on_each_engine {
    ($($test:ident,)*) => { $(
        mod $test {
            #[tokio::test]
            async fn with_sqlite() {
                super::$test($crate::Engine::sqlite()).await;
            }

            #[tokio::test]
            #[ignore = "needs PostgreSQL"]
            async fn with_postgres() {
                super::$test($crate::Engine::postgres().await).await;
            }
        }
    )* };
}
