//! Two machines on different continents. No request is repeated, so each must succeed at once.

use super::{CATCH_UP_TIMEOUT, CUSTOMERS, Shop, TWO, four_machines};
use futures::future::join_all;
use reqwest::Method;
use serde_json::{Value, json};
use std::fs;
use std::time::{Duration, Instant};
use tempfile::TempDir;
use tests::gift_cards::{GiftCard, order_body, send_order};
use tests::{Answer, Customer, wait_until};
use uuid::Uuid;

const REPLICAS: [(&str, u8); 9] = {
    let [a, b, c, d, e, f] = TWO;
    [a, b, c, d, e, f, ("cartA", 1), ("cartB", 2), ("cartC", 2)]
};
const SINGLE_COPIES: u32 = 20;

/// A visitor of one frontend, who also works at its desk.
struct Visitor {
    customer: Customer,
    token: String,
}

impl Visitor {
    async fn desk(&self, path: &str, body: &Value) -> Answer {
        let request = self.customer.request(Method::POST, &format!("/api/v1/desk{path}")).bearer_auth(&self.token);
        Answer::to(request.header("Idempotency-Key", Uuid::new_v4().to_string()).json(body)).await
    }

    async fn buys_and_packs(&self, item: u32) {
        let bought = self.customer.buys(item, 1).await.unwrap_or_else(|answer| panic!("book {item}: {answer}"));
        println!("book {item}: {:?}, {} copies of the order", bought.answer.took, bought.copies);
        self.desk(&format!("/orders/{}/pack", bought.number), &json!({})).await.has_status(200);
        assert_eq!(self.customer.buys(item, 1).await.expect_err("it was the only copy").status, 404);
    }

    async fn pays_with_a_gift_card(&self, item: u32) {
        let card = self.desk("/gift-cards", &json!({"amount_cents": 100, "origin": "sold"})).await;
        let card = GiftCard { id: card.has_status(200).string("/id"), code: card.string("/code") };
        let order = order_body(&[(item, 1)], &[&card]);
        send_order(&self.customer, &Uuid::new_v4().to_string(), &order).await.has_status(201);
        let check = self.desk("/gift-card-checks", &json!({"code": card.code})).await;
        assert_eq!(check.has_status(200).integer("/balance_cents"), 0);
    }
}

fn sells_everything(round_trip: Duration) {
    let shop = Shop::new(four_machines(), &REPLICAS, TempDir::with_prefix("bookend-far-").expect("a folder"));
    let _distance = shop.machines.move_apart(round_trip);
    let stock = shop.write_stock((1..=SINGLE_COPIES + 2).map(|item| (item, 1)));
    shop.succeeds(1, &["--here", "up", "--stock", &stock]);
    shop.copy_secrets();
    shop.succeeds(2, &["--here", "up"]);
    let token = fs::read_to_string(shop.data(1).join("operator.token")).expect("a token");

    shop.machines.run(1, async || {
        let began = Instant::now();
        Customer::from_address(shop.url("catalogB")).get("/healthz").await.has_status(200);
        assert!(began.elapsed() > round_trip, "the machines are far apart");
    });
    shop.machines.run(CUSTOMERS, async || {
        let catalog = Customer::from_address(shop.url("catalogB"));
        wait_until(CATCH_UP_TIMEOUT * 3, "the far catalog has its share", async || {
            let detail = catalog.get("/readyz").await.json()["detail"].clone();
            if detail["units_held"].as_u64() > Some(0) { Ok(()) } else { Err(detail.to_string()) }
        })
        .await;
    });
    shop.succeeds(1, &["status"]);

    // The operator's token works only on a frontend's own machine.
    let visit = |machine: u8, frontend: &str| {
        shop.machines.run(machine, async || {
            let visitor = Visitor { customer: Customer::from_address(shop.url(frontend)), token: token.trim().into() };
            let items: Vec<u32> = (machine.into()..=SINGLE_COPIES).step_by(2).collect();
            for some in items.chunks(5) {
                join_all(some.iter().map(|item| visitor.buys_and_packs(*item))).await;
            }
            visitor.pays_with_a_gift_card(SINGLE_COPIES + u32::from(machine)).await;
        });
    };
    std::thread::scope(|scope| {
        scope.spawn(|| visit(1, "frontend"));
        visit(2, "frontendB");
    });
    for replica in ["orderA", "orderB"] {
        shop.has_orders(replica, SINGLE_COPIES as usize + 2);
    }
}

#[test]
fn machines_160_ms_apart_sell_every_single_copy_with_namespaces() {
    sells_everything(Duration::from_millis(160));
}

#[test]
fn machines_300_ms_apart_sell_every_single_copy_with_namespaces_at_full_bounds() {
    sells_everything(Duration::from_millis(300));
}
