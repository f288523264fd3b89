//! Places an exact number of orders. The load client can't: it runs for a time, and its audit sends further requests.

use crate::error::{BenchError, While};
use crate::shop::TITLES;
use load_client::guest;
use reqwest::{RequestBuilder, Response, StatusCode};
use serde::Deserialize;
use serde_json::json;
use std::time::{Duration, Instant};
use tokio::task::JoinSet;
use user_agent::Cookies;
use uuid::Uuid;

/// Attempts of a request that the shop answers with 503, and the pause between them.
const ATTEMPTS: u32 = 50;
const RETRY_DELAY: Duration = Duration::from_millis(200);

/// The way in which guests order.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Channel {
    /// They add a book to a new cart, and check out.
    Cart,
    /// They order a book with one request, which fills a shop sooner.
    Direct,
}

/// A confirmed order.
#[derive(Clone, Copy, Debug, Deserialize)]
pub(crate) struct Order {
    pub(super) number: u64,
    pub(super) total_cents: u64,
    /// The time from the guest's first request to the confirmation.
    #[serde(skip)]
    pub(crate) latency: Duration,
}

/// Places `count` orders, with `clients` guests at a time.
pub(super) async fn place_orders(
    http: &reqwest::Client,
    origin: &str,
    channel: Channel,
    count: u32,
    clients: u32,
) -> Result<Vec<Order>, BenchError> {
    let mut tasks = JoinSet::new();
    for first in 0..clients {
        let http = http.clone();
        let origin = origin.to_owned();
        tasks.spawn(async move {
            let mut orders = Vec::new();
            for _ in (first..count).step_by(clients as usize) {
                orders.push(place_order(&http, &origin, channel, None).await?);
            }
            Ok::<_, BenchError>(orders)
        });
    }
    let mut orders = Vec::new();
    while let Some(task) = tasks.join_next().await {
        orders.extend(task.during("placing orders")??);
    }
    Ok(orders)
}

/// Places the order of a new guest, whose name is invented unless it is given.
pub(super) async fn place_order(
    http: &reqwest::Client,
    origin: &str,
    channel: Channel,
    name: Option<&str>,
) -> Result<Order, BenchError> {
    let key = Uuid::new_v4();
    let item = rand::random_range(1..=TITLES);
    let mut customer = guest::customer(key);
    if let Some(name) = name {
        customer["name"] = name.into();
    }
    let address = guest::network_address(key).to_string();
    let post = |path: &str| http.post(format!("{origin}/api/v1/{path}")).header("X-Forwarded-For", &address);
    let began = Instant::now();
    let request = match channel {
        Channel::Cart => {
            let cart = send(post("cart/items").json(&json!({"item": item}))).await?;
            let mut cookies = Cookies::default();
            cookies.store(cart.headers());
            // The connection is used again only if the body was read.
            cart.bytes().await.during("reading a cart")?;
            cookies.add_to(post("cart/checkout")).json(&json!({"customer": customer}))
        }
        Channel::Direct => {
            let lines = json!([{"item": item, "quantity": 1}]);
            post("orders").json(&json!({"lines": lines, "customer": customer}))
        }
    };
    let response = send(request.header("Idempotency-Key", key.to_string())).await?;
    let order: Order = response.json().await.during("reading an order")?;
    Ok(Order { latency: began.elapsed(), ..order })
}

/// Sends a request, and again while the shop is unavailable.
async fn send(request: RequestBuilder) -> Result<Response, BenchError> {
    for _ in 0..ATTEMPTS {
        let attempt = request.try_clone().expect("the body is no stream");
        let response = attempt.send().await.during("placing an order")?;
        let status = response.status();
        if status.is_success() {
            return Ok(response);
        }
        if status != StatusCode::SERVICE_UNAVAILABLE {
            let body = response.text().await.unwrap_or_default();
            return Err(BenchError::new(format!("an order was answered with {status}: {body}")));
        }
        tokio::time::sleep(RETRY_DELAY).await;
    }
    Err(BenchError::new("the shop stays unavailable for an order"))
}
