//! The button, the bulk action and the API agree on which steps an order may take.

use crate::small_shop;
use serde_json::json;
use tests::ApiClient;
use tests::online::PayingShop;
use tests::service::STOCK;
use tests::trade::{EMAIL, PlacedOrder, address};

/// Orders by their way to pay and what has happened to them, a step, and the ways in that take it.
const CASES: [(&str, &str, &str, &str); 23] = [
    ("invoice", "", "pack", "button bulk api"),
    ("invoice", "", "ship", ""),
    ("invoice", "erased", "pack", ""),
    ("invoice", "erased", "cancel", "button bulk api"),
    ("invoice", "cancelled", "pack", ""),
    ("invoice", "cancelled", "ship", ""),
    ("invoice", "packed", "ship", "button api"),
    ("invoice", "packed", "cancel", "button bulk api"),
    ("invoice", "packed shipped", "cancel", ""),
    ("in-advance", "", "pack", ""),
    ("in-advance", "paid", "pack", "button bulk api"),
    ("in-advance", "paid erased", "pack", ""),
    ("in-advance", "withdrawn", "pack", ""),
    ("online", "", "pack", ""),
    ("online", "test-paid refunded", "pack", ""),
    ("online", "test-paid disputed", "pack", ""),
    ("online", "test-paid packed refunded", "ship", ""),
    ("online", "test-paid refunded", "cancel", "button bulk api"),
    // Warnings.
    ("online", "test-paid partly-refunded", "pack", "button"),
    ("online", "test-paid", "pack", "button api"),
    ("invoice", "withdrawn", "pack", "button"),
    ("invoice", "packed withdrawn", "ship", "button"),
    ("invoice", "packed erased", "ship", "button api"),
];

async fn prepare(shop: &PayingShop, payment: &str, history: &str) -> PlacedOrder {
    let service = &shop.service;
    let customer = json!({"name": "Ann Lee", "email": EMAIL, "address": address("10115", "DE"), "payment": payment});
    let order = PlacedOrder::place_for(service, &[(1, 1)], Some(customer)).await;
    let mut reference = String::new();
    for event in history.split_whitespace() {
        match event {
            "erased" => drop(order.submit(service, "/erase", &[]).await),
            "paid" => order.mark_paid(service).await,
            "test-paid" => reference = shop.pay(&order).await,
            "refunded" => assert!(shop.stripe.refund_in_dashboard(&reference, 1460).is_some()),
            "partly-refunded" => assert!(shop.stripe.refund_in_dashboard(&reference, 390).is_some()),
            "disputed" => assert!(shop.stripe.dispute(&reference, "needs_response")),
            "withdrawn" => {
                let details = [("number", order.short_number()), ("email", EMAIL), ("name", "Ann Lee")];
                service.posts_as_guest(200, "/withdraw", &details).await;
            }
            state => order.advance(service, state).await,
        }
    }
    order
}

mod slow {
    use super::*;

    #[tokio::test]
    #[ignore = "slow"]
    async fn button_bulk_action_and_api_agree_on_every_prohibition() {
        let stock = STOCK.replace(",20\n", ",99\n");
        let shop = PayingShop::start_with_settings(small_shop(), &stock, &[]).await;
        shop.save_key(stripe_double::KEY).await;
        let service = &shop.service;
        service.submits("/desk/settings", &[("delivery_payments", "online invoice in-advance")]).await;
        let api = ApiClient::new(service, "Till", "seller").await;
        for (payment, history, step, expected) in CASES {
            let to = match step {
                "pack" => "packed",
                "ship" => "shipped",
                _ => "cancelled",
            };
            let mut ways = Vec::new();
            let mut unchanged = None;
            // No bulk action ships.
            for way in ["button", "bulk", "api"].into_iter().filter(|way| (*way, step) != ("bulk", "ship")) {
                let order = match unchanged.take() {
                    Some(order) => order,
                    None => prepare(&shop, payment, history).await,
                };
                let number = order.short_number();
                let is_accepted = match way {
                    "button" => {
                        let page = service.desk.opens(&order.desk).await.text;
                        let is_offered = [format!(r#"name="to" value="{to}""#), format!("{}/{step}", order.desk)]
                            .iter()
                            .any(|markup| page.contains(markup));
                        // A page that was opened earlier sends the form all the same.
                        let mut answer = service.posts(&order.desk, &[("to", to), ("sure", "yes")]).await;
                        if let Some(doubt) = tests::hidden(&page, "doubt") {
                            answer.has_status(409);
                            answer = service.posts(&order.desk, &[("to", to), ("doubt", &doubt)]).await;
                        }
                        answer.has_status(if is_offered { 303 } else { 409 });
                        is_offered
                    }
                    "bulk" => {
                        let answer = service
                            .submits("/desk/orders/bulk", &[("do", step), ("order", number), ("sure", "yes")])
                            .await;
                        answer.header("location").contains(&format!("orders={number}"))
                    }
                    _ => api.post(&format!("/orders/{number}/{step}"), &json!({})).await.status != 409,
                };
                let state = api.get(&format!("/orders/{number}")).await;
                assert_eq!(state.string("/fulfilment") == to, is_accepted, "{way}: {state}");
                if is_accepted {
                    ways.push(way);
                } else {
                    unchanged = Some(order);
                }
            }
            assert_eq!(ways.join(" "), expected, "{step} after {payment} {history}");
        }
    }
}
