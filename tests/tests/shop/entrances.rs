//! The cases of `../desk/entrances.rs` that kill a replica.

use tests::Cluster;
use tests::entrances::Outcome::{Ordered, Unavailable};
use tests::entrances::Step::{Kill, Open, Restart, Send};
use tests::entrances::{Entrance, Outcome, Step, Wish, run_case};

const ORDER: Outcome = Ordered(1000, 1000);

async fn run(steps: &[Step]) {
    run_case(Cluster::builder(), Entrance::ALL, steps).await;
}

#[tokio::test]
async fn retry_orders_once_when_the_order_replicas_are_back() {
    run(&[Open(Wish::PICKUP), Kill("orderA"), Send(Unavailable), Restart("orderA"), Send(ORDER), Send(ORDER)]).await;
}

#[tokio::test]
async fn retry_orders_once_when_the_catalogs_are_back() {
    run(&[Open(Wish::PICKUP), Kill("catalogA"), Send(Unavailable), Restart("catalogA"), Send(ORDER), Send(ORDER)])
        .await;
}

#[tokio::test]
async fn repeat_during_an_outage_is_not_refused() {
    run(&[Open(Wish::PICKUP), Send(ORDER), Kill("orderA"), Send(Unavailable), Restart("orderA"), Send(ORDER)]).await;
}
