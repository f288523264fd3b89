//! The reference for a sale on two machines: PostgreSQL with one synchronous standby, on the same disk.
//!
//! A commit returns when both servers have it on disk, like an order with `copies: 2`. All connections use a Unix socket in
//! a temporary directory, which is faster than TCP and needs no port. The sale is defined in `pgbench`.

mod pgbench;

pub(crate) use pg_cluster::Install;
pub(crate) use pgbench::{Rate, Sale};

use crate::error::BenchError;
use pg_cluster::{Cluster, Listen, Server};
use std::path::Path;
use std::time::Duration;

/// A primary server and its standby. Dropping this stops both.
pub(crate) struct Postgres(Cluster);

impl Postgres {
    /// Creates both servers under `directory` with `titles` books, and waits until the standby is synchronous.
    pub(crate) async fn start(install: Install, directory: &Path, titles: u32) -> Result<Self, BenchError> {
        let cluster = Cluster::start(install, directory, Listen::Sockets).await?;
        cluster.add_standby().await?;
        cluster.sql(&pgbench::tables(titles)).await?;
        Ok(Self(cluster))
    }

    /// Measures the sales per second with `clients` clients that buy any of `titles` titles for the time `span`.
    pub(crate) async fn sells(
        &self,
        sale: Sale,
        titles: u32,
        clients: u32,
        span: Duration,
    ) -> Result<Rate, BenchError> {
        let script = self.0.file("sale.sql", &sale.script(titles)).await?;
        let (threads, span) = (clients.min(2).to_string(), span.as_secs().max(1).to_string());
        let (clients, script) = (clients.to_string(), script.to_string_lossy().into_owned());
        let arguments =
            ["-n", "-M", "prepared", "-f", &script, "-c", &clients, "-j", &threads, "-T", &span, "postgres"];
        let output = self.0.at(Server::First, "pgbench", &arguments).await?;
        pgbench::parse(&output)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(flavor = "multi_thread")]
    #[ignore = "needs PostgreSQL"]
    async fn a_sale_is_one_order_and_one_unit_less_with_postgres() {
        let install = Install::for_test();
        let directory = tempfile::tempdir().expect("a directory");
        // The user `postgres` must be able to enter the directory.
        let open = std::os::unix::fs::PermissionsExt::from_mode(0o755);
        std::fs::set_permissions(directory.path(), open).expect("our own directory");
        let pair = Postgres::start(install, directory.path(), 10).await.expect("starts");
        for sale in [Sale::Statement, Sale::Transaction] {
            let before = pair.0.sql("select count(*) from orders").await.expect("counts");
            let rate = pair.sells(sale, 10, 2, Duration::from_secs(1)).await.expect("sells");
            assert!(rate.per_second > 0.0 && rate.mean_ms > 0.0);
            let after = pair.0.sql("select count(*) from orders").await.expect("counts");
            assert_ne!(before, after, "{sale:?}");
        }
        let difference = "select (select count(*) from orders) - (select sum(1000000000 - units) from stock)";
        assert_eq!(pair.0.sql(difference).await.expect("counts").trim(), "0");
    }
}
