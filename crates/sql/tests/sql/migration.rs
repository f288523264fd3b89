//! The migration of tables in PostgreSQL.

use launch::Ports;
use pg_cluster::Cluster;
use sql::{Postgres, Servers, SharedTables, all, each};

const FIRST: &str = "create table book (id bigint primary key, title text not null)";
const OLD: SharedTables = SharedTables { schema: "shop", steps: &[FIRST] };
const NEW: SharedTables = SharedTables { schema: "shop", steps: &[FIRST, "alter table book add column pages bigint"] };

const ADD: &str = "insert into book (id, title) values (?1, ?2)";
const TITLES: &str = "select title from book order by id";

fn open(servers: &Servers, tables: SharedTables) -> sql::Result<Postgres> {
    let connection = Postgres::connect(servers)?;
    connection.open(tables).map(|()| connection)
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs PostgreSQL"]
async fn a_migration_keeps_the_rows_and_locks_an_older_program_out_with_postgres() {
    let ports = Ports::reserve(2).expect("free ports");
    let cluster = Cluster::for_test([ports.port(0), ports.port(1)]).await;
    let servers: Servers = format!("postgres://postgres@{}/postgres", cluster.hosts()).parse().expect("an address");
    let checked = tokio::task::spawn_blocking(move || {
        let old = open(&servers, OLD).expect("creates the tables");
        each(&old, ADD, [(1_u64, "Emma")]).expect("written");
        let new = open(&servers, NEW).expect("changes the tables");
        assert_eq!(all(&new, TITLES, (), |row| row.get::<String>("title")).expect("read"), ["Emma"]);
        let refusal = open(&servers, OLD).map(drop).expect_err("too old").to_string();
        assert!(refusal.contains("version 2") && refusal.contains("run a later version"), "{refusal}");
    });
    checked.await.expect("no panic");
}
