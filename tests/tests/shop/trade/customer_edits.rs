//! Staff correct the customer of an order.

use reqwest::Method;
use serde_json::json;
use tests::desk::sends_from;
use tests::service::{Service, TASK_TIMEOUT, files_with, until_status};
use tests::trade::{EMAIL, PlacedOrder, address, api_order, read_label};
use tests::{Answer, ApiClient, Cluster, assert_has, assert_lacks_wording, hidden, plain_text, wait_until};

const BERLIN: [(&str, &str); 4] =
    [("street", "Musterweg 1"), ("postal_code", "10115"), ("city", "Musterstadt"), ("country", "DE")];

/// Sends the correction of an order that has had `earlier` ones. Later fields replace earlier ones.
async fn correct(
    service: &Service,
    status: u16,
    order: &PlacedOrder,
    earlier: &str,
    fields: &[(&str, &str)],
) -> Answer {
    let fields = [&[("correction", earlier)], fields].concat();
    until_status(status, async || service.posts(&format!("{}/customer", order.desk), &fields).await).await
}

async fn ask_for_link(service: &Service, order: &PlacedOrder, email: &str) {
    let number = order.json["number"].to_string();
    let request =
        || service.shop.request(Method::POST, "frontend", "/orders").form(&[("number", &*number), ("email", email)]);
    until_status(200, async || Answer::to(request()).await).await;
}

#[tokio::test]
async fn staff_correct_a_customer_until_the_order_is_shipped() {
    let service = Service::start_with(Cluster::replicated()).await;
    service.submits("/desk/settings", &[("delivery", "DE 3.90\nAT 3.90"), ("vat", "DE 7\nAT 10")]).await;
    let member = service.shop.customer();
    let account = [("email", EMAIL), ("password", "correct horse")];
    sends_from(&member, "/sign-up", "/sign-up", &account).await.has_status(303);
    let typed =
        json!({"name": "Ann Leee", "email": "anne@example.org", "address": address("10115", "DE"), "note": "Ring"});
    let bought = api_order(&member, 201, &typed).await;
    let order = PlacedOrder::from_link(&service, &format!("/orders/{}", bought.string("/uuid"))).await;
    service.shows(&order.desk, "Email sent: Order received").await;
    service.shows(&format!("{}/customer", order.desk), "value=\"Ann Leee\"").await;

    // Typing errors in name, e-mail address and address, corrected while a replica is away.
    service.shop.kill("orderB").await;
    let contact = [("name", "Ann Lee"), ("email", EMAIL)];
    let vienna =
        [&contact[..], &[("street", "Ring 2"), ("postal_code", "A-1010"), ("city", "Wien"), ("country", "AT")]]
            .concat();
    let wrong = correct(&service, 422, &order, "0", &[&vienna[..], &[("postal_code", "10115")]].concat()).await;
    assert_has(&wrong.text, &["Please check “Postal code”. It should look like 1010."]);
    correct(&service, 303, &order, "0", &vienna).await;
    // The same form again changes nothing, and an outdated one is refused.
    correct(&service, 303, &order, "0", &vienna).await;
    correct(&service, 409, &order, "0", &[&contact[..], &BERLIN].concat()).await;
    let page = service.shows(&order.desk, "Corrected: name").await.text;
    assert_eq!(plain_text(&page).matches("Corrected: name, email address, delivery address Ann").count(), 1, "{page}");
    service.shows(&format!("{}/customer", order.desk), "Ann Leee").await;
    service.shop.restart("orderB").await;
    service.shop.wait_for_agreement(TASK_TIMEOUT).await;
    service.shop.kill("orderA").await;
    assert_eq!(read_label(&service, &order).await.1, "Ann Lee / Ring 2 / 1010 Wien / Austria");
    service.shop.restart("orderA").await;

    // The mail that the former address accepted goes to the new one, and only that one finds the order.
    let mail = service.mail(EMAIL, "Order received").await;
    assert_has(&mail.text, &["1010 Wien"]);
    let order = PlacedOrder { link: service.link(&mail), ..order };
    ask_for_link(&service, &order, "anne@example.org").await;
    ask_for_link(&service, &order, EMAIL).await;
    service.mail(EMAIL, "Link to your order").await;
    assert_eq!(service.smtp.mails().iter().filter(|mail| mail.to == "anne@example.org").count(), 1);

    // The invoice has the new address and its tax, and keeps both.
    order.advance(&service, "packed").await;
    let invoice = plain_text(&order.document(&service, 0).await.text);
    assert!(invoice.contains("1010 Wien") && invoice.contains("1.33"), "{invoice}");
    let hint = ["The name and address on invoice", "won’t change until"];
    service.desk.wait_for_text(&format!("{}/customer", order.desk), &hint).await;
    correct(&service, 303, &order, "1", &[&vienna[..], &[("street", "Ring 3")]].concat()).await;
    assert_eq!(plain_text(&order.document(&service, 0).await.text), invoice);
    order.advance(&service, "shipped").await;
    correct(&service, 409, &order, "2", &vienna).await;

    let export = until_status(200, async || member.get("/account/export").await).await.json();
    let exported = &export["orders"][0];
    assert_eq!(
        (&exported["customer"]["address"]["street"], &exported["customer"]["note"]),
        (&json!("Ring 3"), &json!("Ring"))
    );
    let earlier = exported["customer_before_corrections"].as_array().expect("earlier versions");
    assert_eq!(earlier.iter().map(|one| &one["address"]["street"]).collect::<Vec<_>>(), ["Musterweg 1", "Ring 2"]);

    service.submits(&format!("{}/erase", order.desk), &[]).await;
    wait_until(TASK_TIMEOUT, "the corrected data are erased", async || {
        let answer = service.shop.customer().get(&format!("/api/v1{}", order.link)).await;
        if answer.status == 200 && answer.json()["customer"].is_null() { Ok(()) } else { Err(answer.to_string()) }
    })
    .await;
    for name in ["orderA", "orderB"] {
        let check = service.shop.command("order", &["check", "--name", name]).await;
        assert!(check.status.success(), "{check:?}");
    }
}

#[tokio::test]
async fn staff_correct_a_refused_email_address_after_shipping() {
    let service = Service::start().await;
    service.smtp.refuse("RCPT TO:<nn@", "550 5.1.1 no mailbox nn@example.org");
    let customer = json!({"name": "Ann Lee", "email": "nn@example.org", "address": address("1", "DE")});
    let order = PlacedOrder::place_for(&service, &[(1, 1)], Some(customer)).await;
    // An address from the API that a form would refuse does not stand in the way.
    let unchanged = [&BERLIN[..], &[("postal_code", "1"), ("name", "Ann Lee"), ("email", "nn@example.org")]].concat();
    correct(&service, 303, &order, "0", &[&unchanged[..], &[("phone", "0123")]].concat()).await;
    order.advance(&service, "packed").await;
    order.advance(&service, "shipped").await;
    service.shows(&order.desk, "Email rejected: Order sent. This mailbox doesn’t exist (550 5.1.1).").await;
    assert!(files_with(service.shop.paths().root(), "nn@example").is_empty(), "a journal has the address");

    correct(&service, 409, &order, "1", &unchanged).await;
    correct(&service, 422, &order, "1", &[("email", "ann@example,org")]).await;
    correct(&service, 303, &order, "1", &[("email", EMAIL)]).await;
    service.mail(EMAIL, "Order received").await;
    service.mail(EMAIL, ".pdf").await;
    wait_until(TASK_TIMEOUT, "no mail is missing", async || {
        let page = service.desk.opens(&order.desk).await;
        if page.status != 200 || page.text.contains("value=\"resend\"") { Err(page.to_string()) } else { Ok(()) }
    })
    .await;
}

#[tokio::test]
async fn no_form_disappears_when_the_order_replicas_are_down_in_turn() {
    let service = Service::start_with(Cluster::replicated()).await;
    let (shop, till) = (&service.shop, ApiClient::new(&service, "Till", "seller").await);
    let order = PlacedOrder::place(&service, &[(1, 3)], None).await;
    let path = format!("/orders/{}", order.short_number());
    service.mail(EMAIL, "Order received").await;
    shop.wait_for_agreement(TASK_TIMEOUT).await;

    let takes_cash_and_finds_damage = async || {
        let page = until_status(200, async || service.desk.opens(&order.desk).await).await;
        let form = hidden(&page.text, "form").expect("a form");
        let cash = [("what", "paid"), ("before", "0"), ("form", &form), ("amount", "5"), ("method", "cash")];
        for _ in 0..2 {
            service.submits(&format!("{}/bookings", order.desk), &cash).await;
        }
        till.repeats(&format!("{path}/cancel-line"), &json!({"item": 1, "remaining": 2, "reason": "damaged"})).await;
    };
    shop.kill("orderB").await;
    takes_cash_and_finds_damage().await;
    shop.kill("orderA").await;
    shop.restart("orderB").await;
    takes_cash_and_finds_damage().await;
    shop.restart("orderA").await;
    shop.wait_for_agreement(TASK_TIMEOUT).await;

    assert_eq!(till.get(&path).await.integer("/paid_cents"), 1000);
    service.desk.wait_for_text("/desk/today", &["Entered twice, counted once (1)"]).await;
    service.desk.wait_for_text(&order.desk, &["only one of them counts"]).await;
    let checked = order.submit(&service, "/record", &[("what", "checked"), ("before", "1")]).await;
    assert_lacks_wording(&checked, &["only one of them counts"]);
}
