//! Starting a shop on PostgreSQL, and replicas that stop in the middle of a batch.

use super::wait_for_row;
use pg_cluster::{Certificate, Cluster as Database, Server};
use std::fs::{self, File};
use std::process::{Command, Stdio};
use std::time::Duration;
use tests::service::{Service, until_status};
use tests::{Cluster, Ports, Process, bookend, seed, wait_until};

/// The launcher of a shop. Dropping it closes the shop.
struct Launcher<'a>(&'a Cluster);

impl Launcher<'_> {
    fn command(&self, name: &str) -> Command {
        let data = self.0.paths().root();
        let mut command = bookend().command();
        command.arg(name).env("DATA_DIR", data).env("ENV_CFG", data.with_file_name("env.cfg"));
        command
    }
}

impl Drop for Launcher<'_> {
    fn drop(&mut self) {
        drop(self.command("down").stdout(Stdio::null()).status());
    }
}

#[tokio::test]
async fn run_waits_for_a_postgresql_that_starts_later() {
    let ports = Ports::reserve(1).expect("free ports");
    let database = Database::for_test([ports.port(0), ports.port(1)]).await;
    database.stop(Server::First);
    let address = format!("postgres://postgres@{}/postgres", database.hosts());
    let shop = Cluster::builder().carts(0).store(address).bare();
    let launcher = Launcher(&shop);
    let log = shop.paths().logs().join("run.txt");
    let _run =
        Process::from_command(launcher.command("run").stdout(File::create(&log).expect("a file"))).expect("started");
    let prints = async |words: &str| {
        wait_until(Duration::from_mins(1), words, async || {
            let output = fs::read_to_string(&log).expect("the output");
            if output.contains(words) { Ok(()) } else { Err(output) }
        })
        .await;
    };
    prints("Waiting for PostgreSQL").await;
    database.launch(Server::First).expect("it starts");
    prints("All 3 replicas are ready").await;
}

#[tokio::test]
async fn the_authorities_of_the_system_count_only_on_request() {
    let ports = Ports::reserve(1).expect("free ports");
    let database = Database::for_test([ports.port(0), ports.port(1)]).await;
    let directory = database.serve_tls(Certificate::Signed).await.expect("a certificate");
    let shop = Cluster::builder().carts(0).bare();
    let launcher = Launcher(&shop);
    let up = |roots: &str| {
        let hosts = database.hosts();
        shop.stores_in(Some(&format!("postgres://postgres@{hosts}/postgres?sslmode=verify-full&sslrootcert={roots}")));
        launcher.command("up").env("SSL_CERT_FILE", directory.join("ca.crt")).output().expect("it runs")
    };
    let refused = up(&directory.join("other.crt").to_string_lossy());
    assert!(String::from_utf8_lossy(&refused.stderr).contains("UnknownIssuer"), "{refused:?}");
    assert!(refused.stdout.is_empty(), "it does not wait: {refused:?}");
    let opened = up("system");
    assert!(opened.status.success(), "{opened:?}");
}

#[tokio::test]
async fn a_paused_replica_loses_the_lock_of_the_journal() {
    let ports = Ports::reserve(1).expect("free ports");
    let database = Database::for_test([ports.port(0), ports.port(1)]).await;
    let address = format!("postgres://postgres@{}/postgres", database.hosts());
    let shop = Cluster::builder().carts(0).store(address).stock(seed::books([(1, 5)])).start().await;
    // This holds up a sale in the middle of its batch.
    let obstacle = database.sql("begin; lock table bookend_catalog.sale in share mode; select pg_sleep(60)");
    let pause = async {
        let sleeper = wait_for_row(&database, "select pid from pg_stat_activity where wait_event = 'PgSleep'").await;
        let customer = shop.customer();
        tokio::spawn(async move { customer.buys(1, 1).await.is_ok() });
        wait_for_row(&database, "select pid from pg_stat_activity where wait_event = 'relation'").await;
        shop.pause("catalogA");
        database.sql(&format!("select pg_terminate_backend({sleeper})")).await.expect("ended");
    };
    drop(tokio::join!(obstacle, pause));
    let locked = database.sql("set lock_timeout = '15s'; select seq from bookend_catalog.head for update").await;
    locked.expect("the lock is free");
}

#[tokio::test]
async fn a_failing_database_is_an_alarm_and_an_emptied_one_gets_no_new_shop() {
    let ports = Ports::reserve(1).expect("free ports");
    let database = Database::for_test([ports.port(0), ports.port(1)]).await;
    let address = |name: &str| format!("postgres://postgres@{}/{name}", database.hosts());
    let service = Service::start_with(Cluster::builder().store(address("postgres"))).await;
    database.stop(Server::First);
    service
        .desk
        .wait_for_text("/desk/alarms", &["can’t make any sales at the moment", "PostgreSQL does not answer"])
        .await;
    database.launch(Server::First).expect("it starts");
    service.shows("/desk/alarms", "All is well").await;

    let refuse = "create function refuse() returns trigger language plpgsql as 'begin raise disk_full; end';
        create trigger refuse before insert on bookend_catalog.journal for each row execute function refuse()";
    database.sql(refuse).await.expect("created");
    until_status(507, async || service.shop.customer().get("/buy?id=1").await).await;
    service.desk.wait_for_text("/desk/alarms", &["can’t make any sales at the moment"]).await;
    database.sql("drop function refuse cascade").await.expect("dropped");
    service.shows("/desk/alarms", "All is well").await;

    service.shop.closes().await;
    database.sql("create database empty").await.expect("created");
    service.shop.stores_in(Some(&address("empty")));
    let output = Launcher(&service.shop).command("up").output().expect("it runs");
    assert!(String::from_utf8_lossy(&output.stderr).contains("this shop's data is missing"), "{output:?}");
}

#[tokio::test]
async fn status_fails_while_postgresql_is_down() {
    let ports = Ports::reserve(1).expect("free ports");
    let database = Database::for_test([ports.port(0), ports.port(1)]).await;
    let shop =
        Cluster::builder().carts(0).store(format!("postgres://postgres@{}/postgres", database.hosts())).start().await;
    let wait_for_status = async |code: i32| {
        wait_until(Duration::from_secs(30), &format!("status exits with {code}"), async || {
            let output = shop.bookend(&["status"]).await;
            let text = tests::commands::output_text(&output);
            if output.status.code() == Some(code) { Ok(text) } else { Err(text) }
        })
        .await
    };
    wait_for_status(0).await;
    database.stop(Server::First);
    tests::assert_has(&wait_for_status(1).await, &["PostgreSQL"]);
    database.launch(Server::First).expect("it starts");
    wait_for_status(0).await;
}
