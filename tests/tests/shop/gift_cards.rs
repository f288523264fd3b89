//! Gift cards and limited codes in races, while a catalog is down, and after one has lost its disk.

use futures::future::join_all;
use reqwest::Method;
use serde_json::{Value, json};
use std::fs;
use tests::discounts::{FREE_PRICES, save_code};
use tests::gift_cards::{GiftCard, order, order_body, send_order};
use tests::service::{Service, TASK_TIMEOUT, files_with, until_status};
use tests::trade::PlacedOrder;
use tests::{Answer, Builder, Cluster, wait_until};

const STOCK: &str = "id,title,topic,price,units\n1,Emma,novels,20.00,500\n";
const CHECKOUTS: usize = 32;

/// Sends the same order from many customers at both frontends, and returns those that went through.
async fn race(shop: &Cluster, name: &str, body: &Value) -> Vec<Value> {
    let checkout = async |nth: usize| {
        let (buyer, key) = (shop.customer_at(["frontend", "frontendB"][nth % 2]), format!("{name}-{nth}"));
        let mut body = body.clone();
        body["customer"]["email"] = json!(format!("{key}@example.org"));
        wait_until(TASK_TIMEOUT, "the checkout has its result", async || {
            let answer = send_order(&buyer, &key, &body).await;
            match answer.status {
                409 => Ok(None),
                // An order whose draws are not confirmed yet has paid nothing.
                201 if body["gift_cards"] == json!([]) || answer.integer("/paid_cents") > 0 => Ok(Some(answer.json())),
                _ => Err(answer.to_string()),
            }
        })
        .await
    };
    join_all((0..CHECKOUTS).map(checkout)).await.into_iter().flatten().collect()
}

async fn nothing_is_spent_twice(builder: Builder) {
    let service = Service::start_with_settings(builder, STOCK, &[FREE_PRICES]).await;
    let shop = &service.shop;
    save_code(&service, "ONCE", "amount", "5", &[("max_uses", "1")]).await;
    let (card, rich) = (GiftCard::issue(shop, 5000).await, GiftCard::issue(shop, 500_000).await);
    for frontend in ["frontend", "frontendB"] {
        until_status(303, async || shop.customer_at(frontend).opens("/cart?code=once").await).await;
    }

    // A late customer may see the last 10.00, and pay the rest in another way.
    let winners = race(shop, "card", &order_body(&[(1, 1)], &[&card])).await;
    let paid: u64 = winners.iter().filter_map(|order| order["paid_cents"].as_u64()).sum();
    assert!([4000, 5000].contains(&paid), "{winners:?}");
    card.wait_for_balance(shop, 5000 - paid).await;

    let mut with_code = order_body(&[(1, 1)], &[&rich]);
    with_code["discount_code"] = json!("once");
    let discounted = race(shop, "code", &with_code).await;
    assert!(!discounted.is_empty());
    // The others get back what their card has paid, and their copies go on sale again.
    rich.wait_for_balance(shop, 500_000 - 1500).await;
    shop.customer().wait_for_copies(1, 500 - winners.len() as u64 - 1).await;
}

#[tokio::test]
async fn simultaneous_checkouts_spend_a_card_and_a_code_once() {
    nothing_is_spent_twice(Cluster::replicated().frontends(2).in_files()).await;
}

#[tokio::test]
async fn simultaneous_checkouts_spend_a_card_and_a_code_once_at_full_bounds_with_postgres() {
    nothing_is_spent_twice(Cluster::replicated().frontends(2).in_postgres()).await;
}

#[tokio::test]
async fn cards_wait_for_every_catalog_and_survive_a_lost_disk() {
    let service = Service::start_with_stock(Cluster::builder().catalogs(2).in_files(), STOCK).await;
    let shop = &service.shop;
    let (card, blocked) = (GiftCard::issue(shop, 3000).await, GiftCard::issue(shop, 3000).await);
    let with_card = order_body(&[(1, 1)], &[&card]);
    let first = PlacedOrder::from_answer(&order(shop, 201, &with_card).await);
    service.submits(&blocked.desk(), &[("what", "block")]).await;

    let payment = uuid::Uuid::new_v4().to_string();
    for catalog in ["catalogB", "catalogA"] {
        shop.kill(catalog).await;
        send_order(&shop.customer(), catalog, &with_card).await.is_problem(503, "balances-unavailable");
        card.spend(shop, catalog, 100).await.has_status(503);
        // Only the missing catalog might know this payment.
        card.refund(shop, &payment, 100).await.has_status(503);
        order(shop, 201, &order_body(&[(1, 1)], &[])).await;
        if catalog == "catalogA" {
            shop.wipe(catalog);
        }
        shop.launch(catalog);
        shop.wait_until_ready(catalog).await;
    }
    until_status(409, async || card.refund(shop, &payment, 100).await).await;
    until_status(409, async || card.spend(shop, "too-much", 1001).await).await;
    until_status(409, async || blocked.spend(shop, "blocked", 1).await).await;
    until_status(200, async || card.spend(shop, "rest", 1000).await).await;
    service.mail(tests::trade::EMAIL, first.short_number()).await;

    for code in [card.code.clone(), card.code.replace('-', "")] {
        assert_eq!(files_with(shop.paths().root(), &code), [""; 0].map(std::path::PathBuf::from));
        assert!(!shop.log_of("frontend").contains(&code) && !shop.log_of("catalogB").contains(&code));
        assert!(!service.report("gift-cards.csv", 0).await.concat().contains(&code));
    }
}

#[tokio::test]
async fn a_catalog_that_is_missing_from_a_list_decides_alone_until_it_is_retired() {
    let service = Service::start_with_stock(Cluster::builder().catalogs(2).in_files(), STOCK).await;
    let shop = &service.shop;
    let card = GiftCard::issue(shop, 1000).await;
    shop.kill("catalogB").await;
    let env_cfg = fs::read_to_string(shop.files().env_cfg()).expect("env.cfg is there");
    let others: Vec<&str> = env_cfg.lines().filter(|line| !line.starts_with("catalogA_")).collect();
    fs::write(shop.files().env_cfg(), others.join("\n")).expect("env.cfg can be written");
    shop.restart("catalogB").await;

    let take = json!({"take": {"draw": uuid::Uuid::new_v4(), "total": 600, "purpose": "counter"}});
    let request = shop.operator().as_replica(Method::POST, "catalogB", "/internal/balances/change");
    let refusal = Answer::to(request.json(&json!({"changes": [[card.id, take]], "by": "Till"}))).await;
    refusal.is_problem(503, "balances-unavailable");
    refusal.has_text(&["catalogA is missing from the env.cfg of catalogB"]);
    assert!(shop.log_of("catalogB").contains("gift cards are refused, because catalogA is missing"));
    assert_eq!(until_status(200, async || card.spend(shop, "first", 600).await).await.integer("/balance_cents"), 400);

    shop.kill("catalogA").await;
    card.spend(shop, "second", 400).await.is_problem(503, "balances-unavailable");
    let retirement = shop.command("catalog", &["retire", "catalogA"]).await;
    assert!(retirement.status.success(), "{retirement:?}");
    assert_eq!(until_status(200, async || card.spend(shop, "second", 400).await).await.integer("/balance_cents"), 0);
}
