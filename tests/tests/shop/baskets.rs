//! Orders with several lines are sold completely or not at all, regardless of which replicas hold the units and who else
//! buys.

use config::Tier;
use domain::Problem;
use futures::future::join_all;
use public_api::v1::Order;
use reqwest::Method;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;
use tests::{Answer, Cluster, Customer, OrderRow, seed};
use uuid::Uuid;

const AGREEMENT: Duration = Duration::from_secs(10);

/// Units by item.
type Basket = BTreeMap<u32, u64>;

async fn orders(customer: &Customer, basket: &Basket, key: &str) -> Answer {
    let lines: Vec<Value> = basket.iter().map(|(item, units)| json!({"item": item, "quantity": units})).collect();
    let request = customer.request(Method::POST, "/api/v1/orders").header("Idempotency-Key", key);
    customer.send(request.json(&json!({"lines": lines}))).await
}

/// Returns the order of a purchased basket, and checks its lines.
fn bought(answer: &Answer, basket: &Basket) -> Order {
    let order: Order = serde_json::from_str(&answer.has_status(201).text).expect("an order");
    let lines: Basket = order.lines.iter().map(|line| (line.item.0, line.quantity.into())).collect();
    assert_eq!(lines, *basket, "{answer}");
    order
}

/// Returns the lines that fell short: item, units wanted, units left.
fn shortfalls(answer: &Answer) -> Vec<(u32, u64, Option<u64>)> {
    answer.is_problem(409, "not-enough");
    let problem: Problem = serde_json::from_str(&answer.text).expect("a problem");
    assert!(problem.definite && problem.field.as_deref() == Some("lines"), "{answer}");
    problem.lines.iter().map(|line| (line.item.0, line.requested.into(), line.left)).collect()
}

/// Returns the rows that an order replica must list.
fn rows(order: &Order) -> impl Iterator<Item = OrderRow> {
    order.lines.iter().map(|line| OrderRow {
        uuid: order.uuid.0,
        number: order.number.0,
        item: line.item.0,
        quantity: line.quantity.into(),
    })
}

/// Fails unless every order replica has exactly these orders.
async fn assert_only_orders(shop: &Cluster, confirmed: &[Order]) {
    let confirmed: BTreeSet<OrderRow> = confirmed.iter().flat_map(rows).collect();
    for name in shop.names(Tier::Order) {
        assert_eq!(shop.orders(name).await.expect("the order replica answers"), confirmed, "the orders of {name}");
    }
}

/// Returns the units left of every book at each catalog.
async fn left(shop: &Cluster) -> Vec<Basket> {
    let shelf = async |name| {
        let shelf = shop.shelf(name).await.expect("the catalog answers");
        shelf.iter().map(|item| (item.id.0, item.count)).collect()
    };
    join_all(shop.names(Tier::Catalog).into_iter().map(shelf)).await
}

/// Starts a shop and adds one unit of each of `items` at the second catalog.
async fn shop_with_units_at_both(stock: &Basket, items: &[u32]) -> Cluster {
    let shop = Cluster::pairs().in_files().stock(seed::books(stock.clone())).start().await;
    for item in items {
        shop.operator().puts("catalogB", *item, &json!({"delta": 1})).await.has_status(201);
    }
    shop.wait_for_agreement(AGREEMENT).await;
    shop
}

#[tokio::test]
async fn several_lines_are_one_order_under_one_key_and_its_id_opens_it() {
    let shop = Cluster::pairs().in_files().frontends(2).stock(seed::books([(1, 9), (2, 9), (3, 9)])).start().await;
    shop.connect_order_replicas(3).await;
    let customer = shop.customer();
    let basket = Basket::from([(1, 2), (2, 3)]);
    let first = orders(&customer, &basket, "basket").await;
    let order = bought(&first, &basket);
    assert_eq!(
        (order.copies, order.total_cents),
        (2, order.lines.iter().map(|l| u64::from(l.price_cents)).zip([2, 3]).map(|(price, units)| price * units).sum())
    );
    assert!(order.lines.iter().all(|line| line.title.is_some()), "{first}");
    // A repeated request gets the same answer at each frontend. The same key with another basket is refused.
    for at in ["frontend", "frontendB"] {
        let elsewhere = customer.at(shop.url(at));
        orders(&elsewhere, &basket, "basket").await.is(201, &first.text);
        elsewhere.get(first.header("location")).await.is(200, &first.text);
        for other in [Basket::from([(1, 2)]), Basket::from([(1, 2), (2, 3), (3, 1)]), Basket::from([(1, 2), (2, 4)])] {
            orders(&elsewhere, &other, "basket").await.is_problem(422, "other-basket");
        }
    }
    customer.get(&format!("/api/v1/orders/{}", order.number)).await.is_problem(404, "no-such-order");
    let page = customer.opens(&format!("/orders/{}", order.uuid)).await;
    for line in &order.lines {
        assert!(page.has_status(200).text.contains(line.title.as_deref().expect("a title")), "{page}");
    }
    assert_eq!(customer.looks_up(1).await.expect("a book").count, 7);
    assert_eq!(customer.looks_up(2).await.expect("a book").count, 6);
    shop.wait_for_agreement(AGREEMENT).await;
    assert_eq!(left(&shop).await[0][&3], 9 - shop.sold().await[&3]);
}

#[tokio::test]
async fn short_line_sells_nothing_and_all_short_lines_are_named() {
    let stock = Basket::from([(1, 9), (2, 2), (3, 1), (4, 9)]);
    let shop = Cluster::pairs().stock(seed::books(stock.clone())).start().await;
    let customer = shop.customer();
    let gone = Basket::from([(3, 1)]);
    let mut confirmed = vec![bought(&orders(&customer, &gone, "gone").await, &gone)];
    shop.wait_for_agreement(AGREEMENT).await;
    let before = left(&shop).await;
    let basket = Basket::from([(1, 5), (2, 3), (3, 2), (4, 9), (99, 1)]);
    let wanting = vec![(2, 3, Some(2)), (3, 2, Some(0)), (99, 1, None)];
    for _ in 0..2 {
        assert_eq!(shortfalls(&orders(&customer, &basket, "basket").await), wanting);
    }
    assert_eq!(shortfalls(&orders(&customer, &Basket::from([(1, 1), (2, 3)]), "two").await), [(2, 3, Some(2))]);
    shop.wait_for_agreement(AGREEMENT).await;
    assert_eq!(left(&shop).await, before, "nothing of the other lines is taken");
    assert_only_orders(&shop, &confirmed).await;
    // The refused purchase did not use up the key: the corrected basket is sold under it.
    let corrected = Basket::from([(1, 5), (2, 2), (4, 9)]);
    confirmed.push(bought(&orders(&customer, &corrected, "basket").await, &corrected));
    shop.wait_for_agreement(AGREEMENT).await;
    assert_only_orders(&shop, &confirmed).await;
    shop.conserves(&stock).await;
    assert_eq!(shop.sold().await, Basket::from([(1, 5), (2, 2), (3, 1), (4, 9)]));
}

#[tokio::test]
async fn units_spread_over_two_catalogs_are_gathered_and_sold_out() {
    let items: Vec<u32> = (1..=6).collect();
    let stock: Basket = items.iter().map(|item| (*item, 1)).collect();
    let shop = shop_with_units_at_both(&stock, &items).await;
    let all: Basket = items.iter().map(|item| (*item, 2)).collect();
    let order = bought(&orders(&shop.customer(), &all, "all-of-it").await, &all);
    shop.wait_for_agreement(AGREEMENT).await;
    assert_only_orders(&shop, &[order]).await;
    shop.conserves(&all).await;
    assert!(left(&shop).await.iter().all(|shelf| shelf.values().all(|count| *count == 0)));
}

#[tokio::test]
async fn unreachable_basket_is_refused_whole_and_sold_on_retry() {
    let stock = Basket::from([(1, 5), (2, 1)]);
    let shop = shop_with_units_at_both(&stock, &[2]).await;
    let customer = shop.customer();
    shop.kill("catalogB").await;
    let basket = Basket::from([(1, 3), (2, 2)]);
    let refused = orders(&customer, &basket, "k").await;
    refused.is_problem(503, "held-elsewhere");
    assert_eq!(refused.json()["definite"], true, "{refused}");
    assert_eq!(shop.shelf("catalogA").await.expect("it answers")[0].count, 5, "nothing of the other line is taken");
    shop.restart("catalogB").await;
    let order = bought(&orders(&customer, &basket, "k").await, &basket);
    shop.wait_for_agreement(AGREEMENT).await;
    assert_only_orders(&shop, &[order]).await;
    assert_eq!(shop.sold().await, basket);
}

/// Buys baskets of three items, without those that fell short, until all are sold out. Fails on any other refusal.
async fn buy_baskets(shop: &Cluster, nth: u32, items: u32) -> Vec<Order> {
    let customer = shop.customer();
    let mut confirmed = Vec::new();
    let mut in_stock: Vec<u32> = (0..items).map(|shift| 1 + (nth * 3 + shift) % items).collect();
    while !in_stock.is_empty() {
        let mut basket: Basket = in_stock.iter().take(3).map(|item| (*item, u64::from(1 + (nth + item) % 2))).collect();
        let key = Uuid::new_v4().to_string();
        while !basket.is_empty() {
            let answer = orders(&customer, &basket, &key).await;
            if answer.status == 201 {
                confirmed.push(bought(&answer, &basket));
                break;
            }
            for (item, units, left) in shortfalls(&answer) {
                assert!(basket[&item] == units && left < Some(units), "{answer}");
                basket.remove(&item);
                match left.filter(|left| *left > 0) {
                    Some(left) => drop(basket.insert(item, left)),
                    None => in_stock.retain(|other| *other != item),
                }
            }
        }
    }
    confirmed
}

#[tokio::test]
async fn overlapping_baskets_sell_every_unit_exactly_once() {
    const ITEMS: u32 = 8;
    let stock: Basket = (1..=ITEMS).map(|item| (item, 50)).collect();
    let shop = Cluster::pairs().catalogs(3).orders(3).stock(seed::books(stock.clone())).start().await;
    let confirmed: Vec<Order> =
        join_all((0..24).map(|nth| buy_baskets(&shop, nth, ITEMS))).await.into_iter().flatten().collect();
    assert!(confirmed.iter().any(|order| order.lines.len() > 1), "baskets of several lines were sold");
    shop.wait_for_agreement(AGREEMENT).await;
    assert_only_orders(&shop, &confirmed).await;
    shop.conserves(&stock).await;
    assert_eq!(shop.sold().await, stock);
}

#[tokio::test]
async fn all_copies_of_a_hundred_titles_are_fetched_in_few_requests() {
    let items: Vec<u32> = (1..=100).collect();
    let shop = shop_with_units_at_both(&items.iter().map(|item| (*item, 1)).collect(), &items).await;
    let transfers = async || {
        let request = |name| shop.operator().request(Method::GET, name, "/metrics");
        let metrics = join_all(["catalogA", "catalogB"].map(|name| Answer::to(request(name)))).await;
        let lines = metrics.iter().flat_map(|answer| answer.text.lines());
        let counters =
            lines.filter(|line| line.starts_with("http_requests_total") && line.contains("/internal/transfers"));
        counters.filter_map(|line| line.rsplit(' ').next()?.parse::<u64>().ok()).sum::<u64>()
    };
    let before = transfers().await;
    let basket: Basket = items.iter().map(|item| (*item, 2)).collect();
    bought(&orders(&shop.customer(), &basket, "everything").await, &basket);
    // Rebalancing asks for units too, and can make the sale fetch them again.
    let requests = transfers().await - before;
    assert!((1..25).contains(&requests), "{requests} requests for units");
}
