//! Reminders and lapses of uncollected orders.

use reqwest::Method;
use std::time::Duration;
use tests::desk::{at_desk, next_action};
use tests::service::{Service, TASK_TIMEOUT};
use tests::trade::{EMAIL, PlacedOrder, payment};
use tests::{Answer, ShiftedClock, assert_has, wait_until};

/// Starts all replicas again, with a clock that is this many hours ahead of the real one.
async fn restart_later(service: &mut Service, hours: u64) {
    let shop = &service.shop;
    shop.closes().await;
    let clock = ShiftedClock::ahead(Duration::from_hours(hours));
    for member in shop.roster().members() {
        shop.launch_in(member.name.as_str(), &clock.variables());
    }
    shop.opens().await;
    service.desk = at_desk(shop, "Ann").await;
}

#[tokio::test]
async fn an_uncollected_order_gets_a_reminder_and_lapses_unless_it_is_paid_kept_or_older() {
    let mut service = Service::start().await;
    let place = async || PlacedOrder::place(&service, &[(1, 1)], None).await;
    let old = place().await;
    service.submits("/desk/settings", &[("reminder_days", "3"), ("lapse_days", "7")]).await;
    let [left, paid, kept, collected] = [place().await, place().await, place().await, place().await];
    for order in [&old, &left, &paid, &kept, &collected] {
        order.advance(&service, "packed").await;
        let mail = service.mail(EMAIL, &order.subject("Ready for collection")).await;
        assert_eq!(mail.text.contains("After that, we’ll cancel"), order.link != old.link, "{}", mail.text);
        service.shows(&order.desk, "Customer notified").await;
    }
    paid.submit(&service, "/bookings", &payment("10.70")).await;
    assert_has(
        &kept.submit(&service, "/record", &[("what", "keep")]).await,
        &["The books will be kept until they’re collected."],
    );

    restart_later(&mut service, 3 * 24 + 1).await;
    for order in [&left, &paid, &collected] {
        let mail = service.mail(EMAIL, &order.subject("Your books are waiting")).await;
        assert_eq!(mail.text.contains("After that, we’ll cancel"), order.link != paid.link, "{}", mail.text);
        service.shows(&order.desk, "Customer reminded").await;
    }
    collected.advance(&service, "shipped").await;
    let spared = PlacedOrder::place(&service, &[(2, 1)], None).await;
    spared.advance(&service, "packed").await;

    restart_later(&mut service, 8 * 24 + 1).await;
    let mail = service.mail(EMAIL, &left.subject("Order cancelled, as it was not collected")).await;
    assert_has(&mail.text, &["Attached: Credit note "]);
    service.shows(&left.link, "because it wasn’t collected in time").await;
    let restocked = async || match service.shop.customer().looks_up(1).await {
        Ok(book) if book.count == 16 => Ok(()),
        other => Err(format!("{other:?}")),
    };
    wait_until(TASK_TIMEOUT, "the copy is for sale", restocked).await;
    let handover = [("what", "handed-over"), ("before", "0"), ("form", "7"), ("cents", "1070"), ("method", "cash")];
    service.posts(&format!("{}/bookings", left.desk), &handover).await.has_status(409);
    service.posts(&left.desk, &[("to", "shipped")]).await.has_status(409);

    service.mail(EMAIL, &spared.subject("Your books are waiting")).await;

    // A frontend that leased the task too early changes nothing.
    for (order, state) in [(&old, "packed"), (&paid, "packed"), (&kept, "packed"), (&collected, "shipped")] {
        let lapse =
            service.shop.operator().as_replica(Method::POST, "orderA", &format!("/internal{}/lapse", order.link));
        Answer::to(lapse).await.has_status(200);
        assert_eq!(PlacedOrder::from_link(&service, &order.link).await.json["fulfilment"], state);
    }
    assert_eq!(service.subjects(EMAIL).iter().filter(|subject| subject.contains("waiting")).count(), 4);

    let (list, row) = ("/desk/orders?to_do=reshelve", format!("href=\"{}\"", left.desk));
    service.shows(list, &row).await;
    service.shows("/desk/today", "to_do=reshelve").await;
    assert_eq!(next_action(&service.desk.opens(&left.desk).await.text), Some("The books are back on the shelf"));
    assert_eq!(next_action(&left.submit(&service, "/record", &[("what", "reshelved")]).await), None);
    assert!(!service.desk.opens(list).await.text.contains(&row));

    // The owner no longer wants any lapse.
    service.submits("/desk/settings", &[("reminder_days", ""), ("lapse_days", "")]).await;
    restart_later(&mut service, 12 * 24).await;
    service.shows(&spared.link, "we’ll hold them until you come in").await;
}
