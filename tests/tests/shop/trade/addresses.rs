//! Addresses by country, e-mail addresses, and their correction at the desk.

use reqwest::Method;
use serde_json::{Value, json};
use tests::desk::sends_from;
use tests::service::{Service, TASK_TIMEOUT, files_with, until_status};
use tests::trade::{EMAIL, PlacedOrder, address, plain_text};
use tests::{Answer, Customer, wait_until};

const BERLIN: [(&str, &str); 4] =
    [("street", "Musterweg 1"), ("postal_code", "10115"), ("city", "Musterstadt"), ("country", "DE")];

/// Starts a shop that delivers to several countries.
async fn international_shop() -> Service {
    let service = Service::start().await;
    let delivery = ["DE", "AT", "CH", "GB", "IE", "US", "AU", "HK", "AE"].map(|country| format!("{country} 3.90"));
    service.submits("/desk/settings", &[("delivery", &delivery.join("\n")), ("vat", "DE 7\nAT 10")]).await;
    service
}

/// Returns the sender and the recipient on an order's label, whose lines are joined by slashes.
async fn label(service: &Service, order: &PlacedOrder) -> (String, String) {
    let page = service.shows(&format!("{}/label", order.desk), "Ann Lee").await.text;
    let (_, sheet) = page.split_once("<b>From</b>").expect("a label");
    let (sender, rest) = sheet.split_once("<address").expect("a recipient");
    let (recipient, _) = rest.split_once("</address>").expect("its end");
    (plain_text(sender), plain_text(&recipient.replace("<br", " / <br")))
}

async fn api_order(visitor: &Customer, status: u16, customer: &Value) -> Answer {
    let body = json!({"lines": [{"item": 1, "quantity": 1}], "customer": customer});
    let key = uuid::Uuid::new_v4().to_string();
    let request = || visitor.request(Method::POST, "/api/v1/orders").header("Idempotency-Key", &key).json(&body);
    until_status(status, async || visitor.send(request()).await).await
}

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
async fn the_api_takes_addresses_as_countries_have_them() {
    let service = international_shop().await;
    for (country, postal_code, city, lines) in [
        // Countries where an address needs no postal code.
        ("HK", "", "Kowloon", "Kowloon / Hong Kong SAR China"),
        ("AE", "", "Dubai", "Dubai / United Arab Emirates"),
        ("IE", "", "Ennis", "Ennis / Ireland"),
        // The state comes between town and code, and a British postcode on its own line.
        ("US", "62701", "Springfield IL", "Springfield IL 62701 / United States"),
        ("AU", "2000", "Sydney, nsw", "Sydney NSW 2000 / Australia"),
        ("GB", "sw1a1aa", "London", "London / SW1A 1AA / United Kingdom"),
        // A code of another form, which earlier releases accepted.
        ("CH", "1", "Bern", "1 Bern / Switzerland"),
    ] {
        let address = json!({"street": "1 Sample Road", "postal_code": postal_code, "city": city, "country": country});
        let order = PlacedOrder::place(&service, &[(1, 1)], Some(address)).await;
        assert_eq!(order.json["customer"]["address"]["city"], city);
        let (sender, recipient) = label(&service, &order).await;
        assert_eq!(recipient, format!("Ann Lee / 1 Sample Road / {lines}"));
        assert_eq!(sender, "Corner Books · Marktplatz 1 · 10115 Berlin · Germany");
    }
    // A label at home needs no country of the sender.
    let domestic = PlacedOrder::place(&service, &[(1, 1)], Some(address("10115", "DE"))).await;
    assert_eq!(label(&service, &domestic).await.0, "Corner Books · Marktplatz 1 · 10115 Berlin");

    // The parcel goes to a locker, and the invoice to the buyer.
    let mut locker = address("10115", "DE");
    locker["street"] = json!("Packstation 123");
    locker["line2"] = json!("12345678");
    let buyer = json!({
        "name": "Ann Lee", "email": EMAIL, "address": locker,
        "company": "Town Library", "billing_name": "Bo Lee", "billing_address": address("1010", "AT"),
    });
    let order = PlacedOrder::place_for(&service, &[(1, 1)], Some(buyer)).await;
    assert_eq!(label(&service, &order).await.1, "Ann Lee / 12345678 / Packstation 123 / 10115 Musterstadt / Germany");
    order.advance(&service, "packed").await;
    let invoice = plain_text(&order.document(&service, 0).await.text);
    assert!(invoice.contains("Town Library Bo Lee Musterweg 1 1010 Musterstadt Austria"), "{invoice}");

    let visitor = service.shop.customer();
    for (customer, field) in [
        (json!({"name": "Ann", "email": EMAIL, "address": address("", "DE")}), "customer.address.postal_code"),
        (json!({"name": "\u{200b}", "email": EMAIL}), "customer.name"),
        (json!({"name": "Ann", "email": "ann..lee@example.org"}), "customer.email"),
        (json!({"name": "Ann", "email": "mailto:ann@example.org"}), "customer.email"),
    ] {
        assert_eq!(api_order(&visitor, 422, &customer).await.string("/field"), field);
    }
}

#[tokio::test]
async fn mail_reaches_pasted_addresses_and_domains_with_umlauts() {
    let service = Service::start().await;
    let visitor = service.shop.customer();
    // The mail server has no SMTPUTF8.
    api_order(&visitor, 201, &json!({"name": "Ann", "email": "ann@bücher.example"})).await;
    service.mail("ann@xn--bcher-kva.example", "Order received").await;
    let pasted = api_order(&visitor, 201, &json!({"name": "Bo", "email": "\u{feff}bo@example.org\u{200b}"})).await;
    assert_eq!(pasted.string("/customer/email"), "bo@example.org");
    service.mail("bo@example.org", "Order received").await;
    // The test mail of a shop whose own domain has an umlaut.
    service.posts("/desk/settings", &[("email", "info@bücher.example"), ("test", "yes")]).await;
    service.mail("info@xn--bcher-kva.example", "Corner Books").await;

    let sends = async |path: &str, email: &str| {
        sends_from(&service.shop.customer(), path, path, &[("email", email), ("password", "correct horse")]).await
    };
    sends("/sign-up", "cem.@example.org").await.has_status(422);
    sends("/sign-up", "\u{200b}cem@example.org").await.has_status(303);
    sends("/sign-in", "cem@example.org").await.has_status(303);
    sends("/sign-in", "\u{200b}cem@example.org").await.has_status(303);
}

#[tokio::test]
async fn staff_correct_a_customer_until_the_order_is_shipped() {
    let service = international_shop().await;
    let member = service.shop.customer();
    let account = [("email", EMAIL), ("password", "correct horse")];
    sends_from(&member, "/sign-up", "/sign-up", &account).await.has_status(303);
    let typed =
        json!({"name": "Ann Leee", "email": "anne@example.org", "address": address("10115", "DE"), "note": "Ring"});
    let bought = api_order(&member, 201, &typed).await;
    let order = PlacedOrder::from_link(&service, &format!("/orders/{}", bought.string("/uuid"))).await;
    service.shows(&order.desk, "Mail sent: Order received").await;
    service.shows(&format!("{}/customer", order.desk), "value=\"Ann Leee\"").await;

    // Typing errors in name, e-mail address and address, corrected while a replica is away.
    service.shop.kill("orderB").await;
    let contact = [("name", "Ann Lee"), ("email", EMAIL)];
    let vienna =
        [&contact[..], &[("street", "Ring 2"), ("postal_code", "A-1010"), ("city", "Wien"), ("country", "AT")]]
            .concat();
    let wrong = correct(&service, 422, &order, "0", &[&vienna[..], &[("postal_code", "10115")]].concat()).await;
    assert!(wrong.text.contains("In this country it looks like 1010."), "{wrong}");
    correct(&service, 303, &order, "0", &vienna).await;
    // The same form again changes nothing, and an outdated one is refused.
    correct(&service, 303, &order, "0", &vienna).await;
    correct(&service, 409, &order, "0", &[&contact[..], &BERLIN].concat()).await;
    let page = service.shows(&order.desk, "Send the mails to the corrected address").await.text;
    assert_eq!(plain_text(&page).matches("Corrected: name, e-mail address, delivery address Ann").count(), 1, "{page}");
    service.shows(&format!("{}/customer", order.desk), "Ann Leee").await;
    service.shop.restart("orderB").await;
    service.shop.wait_for_agreement(TASK_TIMEOUT).await;
    service.shop.kill("orderA").await;
    assert_eq!(label(&service, &order).await.1, "Ann Lee / Ring 2 / 1010 Wien / Austria");
    service.shop.restart("orderA").await;

    // The mail that the former address accepted goes to the new one, and only that one finds the order.
    service.submits(&format!("{}/record", order.desk), &[("what", "resend")]).await;
    assert!(service.mail(EMAIL, "Order received").await.text.contains("1010 Wien"));
    ask_for_link(&service, &order, "anne@example.org").await;
    ask_for_link(&service, &order, EMAIL).await;
    service.mail(EMAIL, "Link to your order").await;
    assert_eq!(service.smtp.mails().iter().filter(|mail| mail.to == "anne@example.org").count(), 1);

    // The invoice has the new address and its tax, and keeps both.
    order.advance(&service, "packed").await;
    let invoice = plain_text(&order.document(&service, 0).await.text);
    assert!(invoice.contains("1010 Wien") && invoice.contains("1.33"), "{invoice}");
    service.shows(&format!("{}/customer", order.desk), "is issued and keeps its name and address").await;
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
    service.shows(&order.desk, "Mail refused: Order sent. There is no such mailbox (550 5.1.1).").await;
    assert!(files_with(service.shop.paths().root(), "nn@example").is_empty(), "a journal has the address");

    correct(&service, 409, &order, "1", &unchanged).await;
    correct(&service, 422, &order, "1", &[("email", "ann@example,org")]).await;
    correct(&service, 303, &order, "1", &[("email", EMAIL)]).await;
    service.submits(&format!("{}/record", order.desk), &[("what", "resend")]).await;
    service.mail(EMAIL, "Order received").await;
    service.mail(EMAIL, ".pdf").await;
    wait_until(TASK_TIMEOUT, "no mail is missing", async || {
        let page = service.desk.opens(&order.desk).await;
        if page.status != 200 || page.text.contains("value=\"resend\"") { Err(page.to_string()) } else { Ok(()) }
    })
    .await;
}

#[tokio::test]
async fn a_gift_has_its_recipient_on_the_parcel_and_its_giver_on_mail_and_invoice() {
    let service = Service::start_with_settings(
        tests::Cluster::builder(),
        "id,title,topic,price,units\n1,Emma,novels,10,5\n",
        &[("delivery", "US 4")],
    )
    .await;
    let pasted = json!({"street": "1 Elm St", "city": "Portland, OR 97201", "region": "OR", "postal_code": "97201", "country": "US"});
    let customer = json!({
        "name": "Ann Lee", "email": EMAIL, "delivery_name": "Mia Jones", "address": pasted, "billing_address": address("10115", "DE"),
    });
    let order = PlacedOrder::place_for(&service, &[(1, 1)], Some(customer)).await;
    let label = plain_text(&service.desk.opens(&format!("{}/label", order.desk)).await.text);
    assert!(label.contains("Mia Jones 1 Elm St Portland OR 97201 United States"), "{label}");
    let mail = service.mail(EMAIL, "Hello Ann Lee").await;
    assert!(mail.text.contains("Billing address"), "{}", mail.text);
    order.advance(&service, "packed").await;
    let invoice = plain_text(&order.document(&service, 0).await.text);
    assert!(
        invoice.contains("Ann Lee Musterweg 1") && invoice.contains("Delivered to: OR, United States."),
        "{invoice}"
    );
}
