//! Tests of the membership with a real ZooKeeper and with fake servers.

mod liar;
mod server;
mod tier;
mod with_zookeeper;
