//! Addresses by country, and e-mail addresses.

use crate::small_shop;
use serde_json::json;
use tests::desk::sends_from;
use tests::service::Service;
use tests::trade::{EMAIL, PlacedOrder, address, api_order, read_label};
use tests::{assert_has, plain_text};

/// Starts a shop that delivers to several countries.
async fn international_shop() -> Service {
    let service = Service::start_with(small_shop()).await;
    let delivery = ["DE", "AT", "CH", "GB", "IE", "US", "AU", "HK", "AE"].map(|country| format!("{country} 3.90"));
    service.submits("/desk/settings", &[("delivery", &delivery.join("\n")), ("vat", "DE 7\nAT 10")]).await;
    service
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
        let (sender, recipient) = read_label(&service, &order).await;
        assert_eq!(recipient, format!("Ann Lee / 1 Sample Road / {lines}"));
        assert_eq!(sender, "Corner Books · Marktplatz 1 · 10115 Berlin · Germany");
    }
    // A label at home needs no country of the sender.
    let domestic = PlacedOrder::place(&service, &[(1, 1)], Some(address("10115", "DE"))).await;
    assert_eq!(read_label(&service, &domestic).await.0, "Corner Books · Marktplatz 1 · 10115 Berlin");

    // The parcel goes to a locker, and the invoice to the buyer.
    let mut locker = address("10115", "DE");
    locker["street"] = json!("Packstation 123");
    locker["line2"] = json!("12345678");
    let buyer = json!({
        "name": "Ann Lee", "email": EMAIL, "address": locker,
        "company": "Town Library", "billing_name": "Bo Lee", "billing_address": address("1010", "AT"),
    });
    let order = PlacedOrder::place_for(&service, &[(1, 1)], Some(buyer)).await;
    assert_eq!(
        read_label(&service, &order).await.1,
        "Ann Lee / 12345678 / Packstation 123 / 10115 Musterstadt / Germany"
    );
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
    let service = Service::start_with(small_shop()).await;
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
async fn a_gift_has_its_recipient_on_the_parcel_and_its_giver_on_mail_and_invoice() {
    let service = Service::start_with_settings(
        small_shop(),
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
    assert_has(&mail.text, &["Billing address"]);
    order.advance(&service, "packed").await;
    let invoice = plain_text(&order.document(&service, 0).await.text);
    assert!(
        invoice.contains("Ann Lee Musterweg 1") && invoice.contains("Delivered to: OR, United States."),
        "{invoice}"
    );
}
