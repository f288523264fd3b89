//! Connections to a real PostgreSQL: encryption, encoding, and long transactions.

use launch::Ports;
use pg_cluster::{Certificate, Cluster, Server};
use sql::{Postgres, Row, Servers, SharedTables, each};
use std::time::Duration;
use tokio::task::block_in_place;

const TABLES: SharedTables = SharedTables { schema: "shop", steps: &["create table book (id bigint primary key)"] };
const IS_ENCRYPTED: &str = "select ssl from pg_stat_ssl where pid = pg_backend_pid()";

#[derive(Clone, Copy, Debug, PartialEq)]
enum Outcome {
    Encrypted,
    Plain,
    Refused,
}

fn connect(address: &str) -> sql::Result<Postgres> {
    Postgres::connect(&address.parse::<Servers>().expect("an address"))
}

fn outcome(address: &str) -> Outcome {
    let is_encrypted = |connection: Postgres| Row::from(&connection.script(IS_ENCRYPTED)?[0]).get::<bool>("ssl");
    match block_in_place(|| connect(address).and_then(is_encrypted)) {
        Ok(true) => Outcome::Encrypted,
        Ok(false) => Outcome::Plain,
        Err(error) => {
            assert!(error.is_permanent(), "{address}: {error}");
            Outcome::Refused
        }
    }
}

async fn outcome_of_psql(cluster: &Cluster, address: &str) -> Outcome {
    match cluster.at(Server::First, "psql", &["-XAt", "-c", IS_ENCRYPTED, "-d", address]).await {
        Ok(output) if output.trim() == "t" => Outcome::Encrypted,
        Ok(_) => Outcome::Plain,
        Err(_) => Outcome::Refused,
    }
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs PostgreSQL"]
async fn tls_is_checked_as_psql_checks_it_with_postgres() {
    use Outcome::{Encrypted, Plain, Refused};
    let ports = Ports::reserve(2).expect("free ports");
    let cluster = Cluster::for_test([ports.port(0), ports.port(1)]).await;
    let address = |host: &str| format!("postgres://postgres@{host}:{}/postgres", ports.port(0));
    assert_eq!(outcome(&format!("{}?sslmode=require", address("127.0.0.1"))), Refused, "a server without TLS");
    let signed = [
        ("127.0.0.1", "disable", "other", Plain),
        ("127.0.0.1", "allow", "ca", Plain),
        ("127.0.0.1", "prefer", "ca", Encrypted),
        ("127.0.0.1", "prefer", "other", Plain),
        ("127.0.0.1", "require", "", Encrypted),
        ("127.0.0.1", "require", "other", Refused),
        ("127.0.0.1", "verify-ca", "other", Refused),
        ("127.0.0.1", "verify-full", "ca", Encrypted),
        ("localhost", "require", "ca", Encrypted),
        ("localhost", "verify-ca", "ca", Encrypted),
        ("localhost", "verify-full", "ca", Refused),
    ];
    let version_1 = [("127.0.0.1", "prefer", "", Encrypted), ("127.0.0.1", "require", "", Encrypted)];
    let self_signed = [("127.0.0.1", "verify-full", "server", Encrypted), ("127.0.0.1", "require", "ca", Refused)];
    for (certificate, cases) in [
        (Certificate::Signed, &signed[..]),
        (Certificate::Version1, &version_1),
        (Certificate::SelfSigned, &self_signed),
    ] {
        let directory = cluster.serve_tls(certificate).await.expect("a certificate");
        for (host, mode, root, expected) in cases {
            let root = if root.is_empty() { String::new() } else { format!("{}/{root}.crt", directory.display()) };
            let address = format!("{}?sslmode={mode}&sslrootcert={root}", address(host));
            let outcomes = [outcome(&address), outcome_of_psql(&cluster, &address).await];
            assert_eq!(outcomes, [*expected; 2], "{certificate:?}: {address}");
        }
    }
    // Here psql would go on without a check.
    assert_eq!(outcome(&format!("{}?sslmode=require&sslrootcert=/missing.crt", address("127.0.0.1"))), Refused);
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs PostgreSQL"]
async fn a_database_in_latin1_is_refused_with_postgres() {
    let ports = Ports::reserve(2).expect("free ports");
    let cluster = Cluster::for_test([ports.port(0), ports.port(1)]).await;
    cluster.sql("create database latin encoding 'LATIN1' template template0").await.expect("created");
    let opened = block_in_place(|| connect(&format!("postgres://postgres@{}/latin", cluster.hosts()))?.open(TABLES));
    let error = opened.expect_err("it can't store all titles").to_string();
    assert!(error.contains("LATIN1") && error.contains("createdb"), "{error}");
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs PostgreSQL"]
async fn a_transaction_outlasts_a_long_computation_with_postgres() {
    let ports = Ports::reserve(2).expect("free ports");
    let cluster = Cluster::for_test([ports.port(0), ports.port(1)]).await;
    let committed = block_in_place(|| {
        let connection = connect(&format!("postgres://postgres@{}/postgres", cluster.hosts()))?;
        connection.open(TABLES)?;
        connection.begin("begin")?;
        // The computation: longer than the server waits for a silent client.
        std::thread::sleep(Duration::from_secs(3));
        each(&connection, "insert into book (id) values (?1)", [[1_u64]])?;
        connection.commit()
    });
    committed.expect("the transaction is still open");
}
