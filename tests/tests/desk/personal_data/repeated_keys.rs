//! A key that has made an order returns it only for the same request.

use crate::small_shop;
use reqwest::Method;
use serde_json::{Value, json};
use tests::service::{Service, until_available};
use tests::{Answer, ApiClient, Customer, assert_lacks};

fn order_of(name: &str) -> Value {
    let address = json!({"street": format!("{name}weg 1"), "postal_code": "10115", "city": "Berlin", "country": "DE"});
    let customer = json!({"name": name, "email": format!("{name}@example.org"), "address": address});
    json!({"lines": [{"item": 1, "quantity": 1}], "customer": customer})
}

async fn send(program: &Customer, path: &str, body: &Value, token: Option<&str>) -> Answer {
    let request = || {
        let request = program.request(Method::POST, path).header("Idempotency-Key", "1001").json(body);
        token.into_iter().fold(request, reqwest::RequestBuilder::bearer_auth)
    };
    until_available(async || program.send(request()).await).await
}

#[tokio::test]
async fn another_request_with_the_key_is_refused_and_learns_nothing() {
    let service = Service::start_with(small_shop()).await;
    let orders = async |body: &Value| send(&service.shop.customer(), "/api/v1/orders", body, None).await;
    let uuid = orders(&order_of("ann")).await.has_status(201).string("/uuid");

    let changes =
        [("/customer", order_of("ben")["customer"].clone()), ("/customer/address/street", json!("Other Street 2"))];
    let mut others = Vec::from(changes.map(|(pointer, value)| {
        let mut body = order_of("ann");
        *body.pointer_mut(pointer).expect("a field") = value;
        body
    }));
    others.push(json!({"lines": order_of("ann")["lines"]}));
    for name in ["ann", "ben"] {
        let [mut with_code, mut with_card, mut paid_online] = [0; 3].map(|_| order_of(name));
        with_code["discount_code"] = json!("UNKNOWN");
        with_card["gift_cards"] = json!(["AAAA-BBBB-CCCC-DDDD"]);
        paid_online["customer"]["payment"] = json!("online");
        others.extend([with_code, with_card, paid_online]);
    }
    for body in others {
        let refusal = orders(&body).await;
        assert_eq!(refusal.is_problem(422, "other-basket").string("/field"), "Idempotency-Key");
        assert_lacks(&refusal.text, &[&uuid, "annweg"]);
    }
    let anonymous = send(&service.shop.customer(), "/buy", &json!({"id": 1}), None).await;
    assert_lacks(&anonymous.has_status(422).text, &[&uuid]);

    assert_eq!(orders(&order_of("ann")).await.has_status(201).string("/uuid"), uuid);
    service.shop.customer().wait_for_copies(1, 19).await;
}

#[tokio::test]
async fn each_api_token_has_its_own_keys() {
    let service = Service::start_with(small_shop()).await;
    let (till, app) =
        (ApiClient::new(&service, "Till", "seller").await, ApiClient::new(&service, "App", "seller").await);
    for _ in 0..2 {
        for token in [None, Some(&*till.secret), Some(&*app.secret)] {
            send(&service.shop.customer(), "/buy", &json!({"id": 1}), token).await.has_status(200);
        }
    }
    service.shop.customer().wait_for_copies(1, 17).await;
}

#[tokio::test]
async fn a_checkout_that_is_sent_again_for_another_person_says_that_nothing_new_was_ordered() {
    let service = Service::start_with(small_shop()).await;
    let (customer, path) = (service.shop.customer(), "/checkout?book=1&quantity=1");
    let form = customer.opens(path).await;
    let orders = async |name| {
        let response = customer.checks_out(&form, &[("name", name)]).await;
        customer.opens(response.has_status(303).header("location")).await
    };
    orders("Ann Lee").await.has_text(&["Ann Lee"]);
    orders("Ben Ray").await.has_text(&["You had already placed this order", "Ann Lee"]);
}
