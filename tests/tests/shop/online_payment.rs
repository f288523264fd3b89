//! Online payment and the shop's data: a lost disk, PostgreSQL, and where the key is stored.

use std::path::PathBuf;
use stripe_double::{KEY, READ_ONLY_KEY, SPARE_KEY};
use tests::Cluster;
use tests::online::{Money, PayingShop};
use tests::service::files_with;

#[tokio::test]
async fn payment_and_refund_are_found_again_after_a_lost_disk() {
    let shop = PayingShop::start_with(Cluster::replicated().in_files()).await;
    let cluster = &shop.service.shop;
    let order = shop.order(&[(1, 3)]).await;
    shop.session(&order).await;
    cluster.stop("orderB").await;
    shop.pay(&order).await;
    shop.cancel(&order, "1:2").await;
    shop.wait_for_refund(&order, "€10.70").await;

    cluster.kill("orderA").await;
    cluster.wipe("orderA");
    cluster.launch("orderB");
    cluster.launch("orderA");
    shop.wait_for_refund(&order, "€10.70").await;
    assert_eq!((shop.sessions(&order).len(), shop.money(&order)), (1, Money { charged: 3210, refunded: 1070 }));
}

#[tokio::test]
async fn no_file_or_log_has_a_key() {
    let shop = PayingShop::start_without_key(Cluster::builder().in_files()).await;
    for key in ["pk_test_BookendSimulation", READ_ONLY_KEY, KEY, SPARE_KEY] {
        shop.service.posts("/desk/settings", &[("stripe_key", key), ("test", "stripe_key")]).await;
        shop.service.posts("/desk/settings", &[("stripe_key", key)]).await;
    }
    shop.pay(&shop.order(&[(1, 1)]).await).await;
    shop.service.shows("/desk/changes.csv", "setting stripe_key,(set),(new)").await;
    assert_eq!(files_with(shop.service.shop.paths().root(), "BookendSimulation"), Vec::<PathBuf>::new());
}

#[tokio::test]
async fn orders_are_paid_refunded_and_lapse_with_postgres() {
    let shop = PayingShop::start_with(Cluster::replicated().in_postgres()).await;
    let service = &shop.service;
    // These two customers do not come back, so the outbox has to find out.
    let abandoned = shop.order_delivery(&[(2, 2)], "leaver@example.org").await;
    assert!(shop.stripe.expire(&shop.session(&abandoned).await.id));
    let unnoticed = shop.order_delivery(&[(2, 1)], "payer@example.org").await;
    shop.pay_and_leave(&unnoticed).await;

    let order = shop.order(&[(1, 3)]).await;
    shop.pay(&order).await;
    shop.cancel(&order, "1:2").await;
    shop.wait_for_refund(&order, "€10.70").await;
    order.advance(service, "packed").await;
    order.advance(service, "shipped").await;
    let copy = [("what", "returned"), ("item", "1"), ("quantity", "1"), ("disposal", "shelf"), ("credit", "true")];
    order.submit(service, "/record", &copy).await;
    shop.wait_for_money(&order, Money { charged: 3210, refunded: 2140 }).await;

    service.mail("leaver@example.org", "not paid in time").await;
    service.mail("payer@example.org", "we’ve received your payment").await;
    assert_eq!(
        [shop.money(&abandoned), shop.money(&unnoticed)],
        [Money::default(), Money { charged: 1460, refunded: 0 }]
    );
    for item in [1, 2] {
        service.shop.customer().wait_for_copies(item, 19).await;
    }
}
