//! Programs of two versions that use one PostgreSQL, while replicas are updated one after the other.

use launch::Ports;
use pg_cluster::Cluster;
use sql::{Postgres, Servers, SharedTables, all, each};

const FIRST: &str = "create table book (id bigint primary key, title text not null)";
const OLD: SharedTables = SharedTables { schema: "shop", steps: &[FIRST], works_since: 1 };
const NEW: SharedTables =
    SharedTables { schema: "shop", steps: &[FIRST, "alter table book add column pages bigint"], works_since: 1 };
/// A schema version that programs of earlier versions can't use.
const BREAKING: SharedTables = SharedTables {
    schema: "shop",
    steps: &[FIRST, "alter table book add column pages bigint", "alter table book rename title to name"],
    works_since: 3,
};

const ADD: &str = "insert into book (id, title) values (?1, ?2)";
const TITLES: &str = "select title from book order by id";

fn open(servers: &Servers, tables: SharedTables) -> sql::Result<Postgres> {
    let connection = Postgres::connect(servers)?;
    connection.open(tables).map(|()| connection)
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs PostgreSQL"]
async fn an_older_program_works_until_the_tables_no_longer_fit_it_with_postgres() {
    let ports = Ports::reserve(2).expect("free ports");
    let cluster = Cluster::for_test([ports.port(0), ports.port(1)]).await;
    let servers: Servers = format!("postgres://postgres@{}/postgres", cluster.hosts()).parse().expect("an address");
    let checked = tokio::task::spawn_blocking(move || {
        let old = open(&servers, OLD).expect("creates the tables");
        each(&old, ADD, [(1_u64, "Emma")]).expect("written");
        let new = open(&servers, NEW).expect("changes the tables");
        each(&old, ADD, [(2_u64, "Persuasion")]).expect("written while the new one runs");
        let again = open(&servers, OLD).expect("an old one may start again");
        let titles = |of| all(of, TITLES, (), |row| row.get::<String>("title")).expect("read");
        assert_eq!([&old, &new, &again].map(|one| titles(one).len()), [2, 2, 2]);

        open(&servers, BREAKING).map(drop).expect("changes the tables");
        let refusal = open(&servers, NEW).map(drop).expect_err("too old").to_string();
        assert!(refusal.contains("version 3") && refusal.contains("run a later version"), "{refusal}");
    });
    checked.await.expect("no panic");
}
