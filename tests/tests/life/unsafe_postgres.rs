//! A shop doesn't open with a PostgreSQL that could lose orders, or that may be an impostor.

use crate::installation::Installation;
use pg_cluster::{Certificate, Cluster as Database};
use tests::{Cluster, Ports, assert_has};

async fn make_standby_asynchronous(database: &Database) {
    database.sql("alter system reset synchronous_standby_names").await.expect("reset");
    database.sql("select pg_reload_conf()").await.expect("reloaded");
}

#[tokio::test]
async fn a_remote_server_needs_a_trusted_certificate_with_postgres() {
    let ports = Ports::reserve(1).expect("free ports");
    let database = Database::for_test([ports.port(0), ports.port(1)]).await;
    let shop = Cluster::builder().carts(0).bare();
    let bookend = Installation::new(&shop);
    let up = async |parameters: &str, status| {
        // 0.0.0.0 leads to this machine, but is no loopback address.
        let address = format!("postgres://postgres@127.0.0.1:{}/postgres?hostaddr=0.0.0.0{parameters}", ports.port(0));
        shop.stores_in(Some(&address));
        let output = bookend.run("up", status).await;
        bookend.run("down", 0).await;
        output
    };
    assert_has(&up("", 1).await, &["does not offer TLS", "sslmode=disable"]);
    let directory = database.serve_tls(Certificate::Signed).await.expect("a certificate");
    let roots = |name: &str| format!("&sslrootcert={}", directory.join(name).display());
    assert_has(&up("", 1).await, &["UnknownIssuer", "sslrootcert=FILE", "sslmode=require"]);
    assert_has(&up(&roots("other.crt"), 1).await, &["UnknownIssuer"]);
    up(&roots("ca.crt"), 0).await;
    up("&sslmode=require", 0).await;
}

#[tokio::test]
async fn several_servers_need_a_synchronous_standby_with_postgres() {
    let ports = Ports::reserve(2).expect("free ports");
    let database = Database::for_test([ports.port(0), ports.port(1)]).await;
    database.sql("create user bookend").await.expect("a user without any privilege");
    database.sql("create database shop owner bookend").await.expect("created");
    let one = format!("postgres://bookend@127.0.0.1:{}/shop", ports.port(0));
    let both = format!("postgres://bookend@127.0.0.1:{},127.0.0.1:{}/shop", ports.port(0), ports.port(1));
    let shop = Cluster::builder().carts(0).bare();
    let bookend = Installation::new(&shop);
    let up = async |address: &str, status| {
        shop.stores_in(Some(address));
        let output = bookend.run("up", status).await;
        bookend.run("down", 0).await;
        output
    };
    assert_has(&up(&both, 1).await, &["lists several servers", "Set synchronous_standby_names"]);
    database.add_standby().await.expect("a standby");
    up(&both, 0).await;

    // A shared address hides the standby.
    make_standby_asynchronous(&database).await;
    assert_has(&up(&one, 1).await, &["a standby that is not synchronous", "options=-cbookend.failover=never"]);
    assert_has(&bookend.run("order serve --name orderA", 1).await, &["Set synchronous_standby_names"]);
    up(&format!("{one}?options=-cbookend.failover=never"), 0).await;
}

#[tokio::test]
async fn an_update_that_would_refuse_the_database_leaves_the_shop_open_with_postgres() {
    let ports = Ports::reserve(2).expect("free ports");
    let database = Database::for_test([ports.port(0), ports.port(1)]).await;
    database.add_standby().await.expect("a standby");
    let shop = Cluster::builder().carts(0).store(format!("postgres://postgres@{}/postgres", database.hosts())).bare();
    let mut bookend = Installation::new(&shop);
    bookend.run("up", 0).await;
    make_standby_asynchronous(&database).await;
    bookend.install_next_version();
    assert_has(&bookend.run("up", 1).await, &["THE SHOP WAS NOT UPDATED", "Set synchronous_standby_names"]);
    assert!(!bookend.is_used_by("frontend").await);
    shop.customer().buys(1, 1).await.expect("it is sold");
}
