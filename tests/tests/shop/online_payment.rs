//! Online payment and the shop's data: a lost disk, PostgreSQL, and where the key is stored.

use std::path::PathBuf;
use stripe_double::{Fault, KEY, Operation, READ_ONLY_KEY, SPARE_KEY, Times};
use tests::desk::{at_desk, sends_from};
use tests::online::{Money, PayingShop};
use tests::service::files_with;
use tests::{Cluster, ShiftedClock};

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

#[tokio::test]
async fn refunds_and_disputes_of_orders_that_have_left_reach_today() {
    let clock = ShiftedClock::new(0).expect("a C compiler");
    let shop = PayingShop::start_with(Cluster::builder().clock(&clock)).await;
    let service = &shop.service;
    let mut orders = Vec::new();
    for _ in 0..3 {
        let order = shop.order(&[(1, 1)]).await;
        let payment = shop.pay(&order).await;
        order.advance(service, "packed").await;
        order.advance(service, "shipped").await;
        orders.push((order, payment));
    }
    let [(refunded, refunded_payment), (_, disputed_payment), (erased, erased_payment)] = &orders[..] else {
        panic!("three orders");
    };
    service.submits(&format!("{}/erase", erased.desk), &[]).await;
    shop.stripe.refund_in_dashboard(refunded_payment, 1070).expect("a refund");
    assert!(shop.stripe.dispute(disputed_payment, "needs_response") && shop.stripe.dispute(erased_payment, "lost"));

    // Staff never open these orders.
    clock.set(7 * 3600);
    let desk = at_desk(&service.shop, "Ann").await;
    desk.wait_for_text("/desk/today", &["Online payments to settle (3) 3 need your attention"]).await;

    let copy = [("what", "returned"), ("item", "1"), ("quantity", "1"), ("disposal", "kept"), ("credit", "true")];
    for order in [refunded, erased] {
        sends_from(&desk, "/desk/staff", &format!("{}/record", order.desk), &copy).await.has_status(303);
    }
    desk.wait_for_text("/desk/today", &["Online payments to settle (1)"]).await;
    assert_eq!(shop.money(refunded), Money { charged: 1070, refunded: 1070 });

    shop.stripe.inject(Fault::NoPermission, Operation::ListDisputes, Times::UntilCleared);
    clock.set(14 * 3600);
    let desk = at_desk(&service.shop, "Ann").await;
    desk.wait_for_text("/desk/today", &["can’t ask Stripe for new refunds and disputes"]).await;
}
