//! The checkout without JavaScript: its total, its limits, and what other pages say about prices.

use crate::page_text::assert_page;
use crate::small_shop;
use reqwest::Method;
use serde_json::{Value, json};
use tests::service::Service;
use tests::trade::{EMAIL, PlacedOrder};
use tests::{Answer, Customer, assert_has, assert_lacks, plain_text};

const ANN: [(&str, &str); 2] = [("name", "Ann Lee"), ("email", EMAIL)];
const TO_VIENNA: [(&str, &str); 5] =
    [("handover", "delivery"), ("country", "AT"), ("street", "Musterweg 1"), ("postal_code", "1010"), ("city", "Wien")];

/// Puts a copy of book 1 into a new customer's cart, and opens the checkout.
async fn open_checkout(service: &Service) -> (Customer, Answer) {
    let customer = service.shop.customer();
    customer.adds_to_cart(1, 1).await;
    let page = customer.opens("/checkout").await;
    (customer, page)
}

/// Sends the hidden fields of the checkout with these.
pub(crate) async fn submit(customer: &Customer, page: &Answer, fields: &[&[(&str, &str)]]) -> Answer {
    tests::Form::blank_order(page).with(&fields.concat()).send(customer).await
}

async fn total_of(service: &Service, bought: &Answer) -> Value {
    PlacedOrder::from_link(service, bought.has_status(303).header("location")).await.json["total_cents"].clone()
}

#[tokio::test]
async fn nothing_is_bought_at_a_total_that_the_button_did_not_name() {
    let service = Service::start_with(small_shop()).await;
    service.submits("/desk/settings", &[("delivery", "DE 3.90\nAT 8.90"), ("vat", "DE 7\nAT 10")]).await;
    let (customer, page) = open_checkout(&service).await;
    assert_page("checkout-collection", &page.has_status(200).text);
    // Another handover and country.
    let typed = [&ANN[..], &TO_VIENNA, &[("note", "Ring twice")]];
    let page = submit(&customer, &page, &typed).await;
    page.has_status(409)
        .has_text(&["Please check your order again The total is now €19.60. Nothing has been ordered yet."]);
    page.has_status(409).has_text(&["Delivery (Austria) €8.90 Total €19.60 Includes 10% VAT €1.78"]);
    for kept in ["value=\"Musterweg 1\"", "value=\"AT\" selected", "value=\"delivery\" checked", ">Ring twice<"] {
        assert!(page.text.contains(kept), "{kept}: {page}");
    }
    // Asking for the total orders nothing, although it is the one on the button.
    submit(&customer, &page, &[&ANN, &TO_VIENNA, &[("update", "1")]])
        .await
        .has_status(200)
        .has_text(&["Total to pay €19.60"]);
    // A way to pay that the owner does not allow for deliveries.
    service.submits("/desk/settings", &[("delivery_payments", "in-advance")]).await;
    let page = submit(&customer, &page, &[&ANN, &TO_VIENNA, &[("payment", "invoice")]]).await;
    page.has_status(409).has_text(&["we’ve selected “Bank transfer in advance” instead."]);
    let bought = submit(&customer, &page, &typed).await;
    assert_eq!(total_of(&service, &bought).await, 1960);
}

#[tokio::test]
async fn added_tax_waits_for_the_state() {
    let service = Service::start_with(small_shop()).await;
    let vat = "US-NY 8.875\nUS-IL 6.25";
    let settings = [("country", "US"), ("region", "NY"), ("delivery", "US 5"), ("vat", vat), ("tax_mode", "added")];
    service.submits("/desk/settings", &settings).await;
    let (customer, page) = open_checkout(&service).await;
    customer.opens("/cart").await.has_status(200).has_text(&["Sales tax is added at checkout, where applicable."]);
    let address = [
        ("handover", "delivery"),
        ("country", "US"),
        ("street", "1 Sample Road"),
        ("city", "Springfield"),
        ("postal_code", "62701"),
    ];
    let page = submit(&customer, &page, &[&address, &[("update", "1")]]).await;
    assert_page("checkout-without-state", &page.has_status(200).text);
    let typed = [&ANN[..], &address, &[("region", "IL")]];
    let page = submit(&customer, &page, &typed).await;
    page.has_status(409).has_text(&["Sales tax 6.25% €0.98 Total €16.68"]);
    // Another rate.
    service.submits("/desk/settings", &[("vat", "US-NY 8.875\nUS-IL 10")]).await;
    let page = submit(&customer, &page, &typed).await;
    page.has_status(409).has_text(&["Place order (€17.27 due)"]);
    assert_eq!(total_of(&service, &submit(&customer, &page, &typed).await).await, 1727);
}

#[tokio::test]
async fn every_text_may_be_full_of_four_byte_characters() {
    let service = Service::start_with(small_shop()).await;
    service.submits("/desk/settings", &[("delivery", "KE 0")]).await;
    let [short, phone, town, line, message] = [20, 50, 100, 200, 1000].map(|length| "𠮷".repeat(length));
    let lines = ["name", "company", "street", "line2", "billing_name", "billing_street", "billing_line2"];
    let mut form: Vec<(&str, &str)> = lines.map(|name| (name, line.as_str())).into();
    form.extend(["city", "region", "billing_city", "billing_region"].map(|name| (name, town.as_str())));
    form.extend([("phone", phone.as_str()), ("vat_number", &short), ("note", &message), ("gift_message", &message)]);
    form.extend([("email", EMAIL), ("handover", "delivery"), ("has_billing", "yes"), ("is_gift", "yes")]);
    form.extend([("country", "KE"), ("billing_country", "KE")]);
    let (customer, page) = open_checkout(&service).await;
    let bought = submit(&customer, &page, &[&form]).await;
    let order = PlacedOrder::from_link(&service, bought.has_status(303).header("location")).await;
    assert_eq!(service.desk.opens(&order.desk).await.text.matches(&message).count(), 2);

    // Many JSON libraries write each such character as two escapes.
    let address = json!({"street": line, "line2": line, "city": town, "region": town, "country": "KE"});
    let details = json!({
        "name": line, "email": EMAIL, "phone": phone, "company": line, "vat_number": short, "note": message,
        "gift_message": message, "address": address, "billing_name": line, "billing_address": address,
    });
    let (customer, _) = open_checkout(&service).await;
    for (path, key, body) in [
        ("/api/v1/orders", "lines", json!({"lines": [{"item": 1, "quantity": 1}], "customer": details})),
        ("/api/v1/cart/checkout", "cart", json!({"customer": details})),
    ] {
        let request = customer.request(Method::POST, path).header("Idempotency-Key", key);
        let body = body.to_string().replace('𠮷', "\\ud842\\udfb7");
        let order = customer.send(request.header("Content-Type", "application/json").body(body)).await;
        assert_eq!(order.has_status(201).string("/customer/gift_message"), message, "{path}");
    }
}

#[tokio::test]
async fn prices_say_what_they_include_and_link_the_delivery_costs() {
    let service = Service::start_with(small_shop()).await;
    service.submits("/desk/settings", &[("delivery", "DE 3.90; 1.90 from 20; 0 from 30\nAT 8.90")]).await;
    let (customer, _) = open_checkout(&service).await;
    for path in ["/books/1", "/cart"] {
        let page = customer.opens(path).await;
        page.has_status(200).has_text(&["Prices include VAT. Plus delivery costs unless you collect."]);
        assert_has(&page.text, &["<a href=\"/shop/shipping\">delivery costs</a>"]);
    }
    assert_eq!(
        plain_text(&customer.opens("/shop/shipping").await.text),
        "Delivery and payment Delivery to Price per order Germany €3.90 €1.90 on orders of €20.00 or more \
         Free on orders of €30.00 or more Austria €8.90 Collection from the shop Free Prices include VAT. \
         Ways to pay if you collect Pay on collection By invoice Ways to pay for a delivery By invoice"
    );
    service.submits("/desk/settings", &[("delivery", ""), ("vat", "DE 0")]).await;
    for path in ["/books/1", "/cart"] {
        assert_lacks(&customer.opens(path).await.has_status(200).text, &["price-note"]);
    }
    customer.opens("/shop/shipping").await.has_status(404);
}
