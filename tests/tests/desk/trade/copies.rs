//! Cancellations and withdrawals by copies.

use crate::small_shop;
use tests::service::Service;
use tests::trade::{EMAIL, PlacedOrder, address};
use tests::{assert_lacks_wording, hidden, plain_text};

#[tokio::test]
async fn a_cancellation_that_ends_free_delivery_says_so_first_and_charges_it() {
    let stock = "id,title,topic,price,units\n1,Emma,novels,30.00,20\n2,Kim,novels,1.00,20\n";
    let service = Service::start_with_stock(small_shop(), stock).await;
    service.submits("/desk/settings", &[("delivery", "DE 3.90; 0 from 30")]).await;
    let order = PlacedOrder::place(&service, &[(1, 2), (2, 1)], Some(address("10115", "DE"))).await;
    let cancel = format!("{}/cancel", order.link);
    let total = async || PlacedOrder::from_link(&service, &order.link).await.json["total_cents"].clone();

    // The rest is still delivered free, so nothing is asked.
    service.posts_as_guest(303, &cancel, &[("keep", "1:1")]).await;
    service.posts_as_guest(409, &cancel, &[("item", "1"), ("total", "100")]).await;
    let question = service.posts_as_guest(409, &cancel, &[("item", "1")]).await.text;
    for words in [
        "no longer qualifies for free delivery. Delivery will cost €3.90.",
        "Delivery €3.90 Total €4.90",
        "pay €4.90 in total",
    ] {
        assert!(plain_text(&question).contains(words), "{words}: {question}");
    }
    assert_eq!(total().await, 3100);
    let [keep, confirmed] = ["keep", "total"].map(|name| hidden(&question, name).expect(name));
    for _ in 0..2 {
        service.posts_as_guest(303, &cancel, &[("keep", &keep), ("total", &confirmed)]).await;
    }
    assert_eq!(total().await, 490);
    service.mail(EMAIL, "4.90").await;
    order.advance(&service, "packed").await;
    assert!(plain_text(&order.document(&service, 0).await.text).contains("€4.90"));

    // Without any book there is no delivery to ask about.
    let other = PlacedOrder::place(&service, &[(1, 1)], Some(address("10115", "DE"))).await;
    service.posts_as_guest(303, &format!("{}/cancel", other.link), &[("item", "1")]).await;
    assert_eq!(PlacedOrder::from_link(&service, &other.link).await.json["fulfilment"], "cancelled");
}

#[tokio::test]
async fn staff_record_a_withdrawal_by_letter_and_undo_it() {
    let service = Service::start_with(small_shop()).await;
    let order = PlacedOrder::place(&service, &[(1, 3)], None).await;
    let letter = format!("{}/withdrawal", order.desk);
    let form = service.shows(&letter, r#"type="date""#).await.text;
    let today = form.split(r#"type="date""#).nth(1).and_then(|rest| rest.split(r#"value=""#).nth(1)?.get(..10));
    let today = today.expect("a day");
    for (day, keep) in [("2001-01-01", "1:1"), ("9999-01-01", "1:1"), ("", "1:1"), (today, "")] {
        service.posts(&letter, &[("date", day), ("keep", keep)]).await.has_status(422);
    }
    for _ in 0..2 {
        service.submits(&letter, &[("date", today), ("keep", "1:1")]).await;
    }
    service.mail(EMAIL, "We’ve received your return request dated").await;
    service.desk.wait_for_text("/desk/orders/pick", &["1 book for 1 order"]).await;
    service.desk.wait_for_text(&format!("{}/slip", order.desk), &["1 Emma (2 no longer wanted)"]).await;
    let page = service.shows(&order.desk, "Leave them out").await.text;
    assert_eq!(page.matches("Return request dated").count(), 1, "{page}");

    service.submits(&format!("{letter}/undo"), &[("at_ms", &hidden(&page, "at_ms").expect("a time"))]).await;
    service.desk.wait_for_text("/desk/orders/pick", &["3 books for 1 order"]).await;
    assert_lacks_wording(&service.desk.opens(&order.link).await.text, &["your return request"]);
    service.counts("Return requests", 0).await;
}
