//! A program that uses the desk's API, `/api/v1/desk`.

use crate::service::{Service, TASK_TIMEOUT, until_status};
use crate::{Answer, Cluster, wait_until};
use reqwest::{Method, RequestBuilder};
use serde_json::{Value, json};

/// A program with a token.
pub struct ApiClient<'a> {
    shop: &'a Cluster,
    /// The bearer token, which the desk shows only once.
    pub secret: String,
}

impl<'a> ApiClient<'a> {
    /// Creates a token at the desk.
    pub async fn new(service: &'a Service, name: &str, role: &str) -> Self {
        let page = service.posts("/desk/tokens", &[("name", name), ("role", role)]).await;
        let secret = page.has_status(200).text.split_once("<code>").and_then(|(_, rest)| rest.split_once('<'));
        Self { shop: &service.shop, secret: secret.expect("the secret").0.to_owned() }
    }

    /// Starts a request to a path below `/api/v1/desk`.
    pub fn request(&self, method: Method, path: &str) -> RequestBuilder {
        self.shop.request(method, "frontend", &format!("/api/v1/desk{path}")).bearer_auth(&self.secret)
    }

    /// Reads a path below `/api/v1/desk`.
    pub async fn get(&self, path: &str) -> Answer {
        Answer::to(self.request(Method::GET, path)).await
    }

    /// Sends JSON to a path below `/api/v1/desk`.
    pub async fn post(&self, path: &str, body: &Value) -> Answer {
        Answer::to(self.request(Method::POST, path).json(body)).await
    }

    /// Sends lines of books with an idempotency key.
    pub async fn post_with_key(&self, path: &str, key: &str, lines: &Value) -> Answer {
        let request = self.request(Method::POST, path).header("Idempotency-Key", key);
        Answer::to(request.json(&json!({"lines": lines}))).await
    }

    /// Sends JSON with an idempotency key, by any method.
    pub async fn send(&self, method: Method, path: &str, key: &str, body: &Value) -> Answer {
        Answer::to(self.request(method, path).header("Idempotency-Key", key).json(body)).await
    }

    /// Sends a change twice, and returns the order after that.
    pub async fn repeats(&self, path: &str, body: &Value) -> Value {
        until_status(200, async || self.post(path, body).await).await;
        self.post(path, body).await.has_status(200).json()
    }

    /// Waits until the pages of a list have these orders.
    pub async fn lists(&self, query: &str, expected: &[u64]) {
        wait_until(TASK_TIMEOUT, query, async || {
            let mut page = self.get(&format!("/orders?limit=1&{query}")).await.has_status(200).json();
            let mut found = numbers(&page);
            while let Some(cursor) = page["next"].as_str() {
                page = self.get(&format!("/orders?limit=1&{query}&cursor={cursor}")).await.has_status(200).json();
                found.extend(numbers(&page));
            }
            if found == expected { Ok(()) } else { Err(format!("{found:?}")) }
        })
        .await;
    }

    /// Reads changes from `cursor` on until they include this order in this state, and returns the new cursor.
    pub async fn follows(&self, mut cursor: String, number: u64, state: &str) -> String {
        wait_until(TASK_TIMEOUT, "the order is among the changes", async || {
            let changes = self.get(&format!("/order-changes?cursor={cursor}")).await;
            cursor = changes.has_status(200).string("/cursor");
            let is_expected = |order: &Value| order["number"] == number && order["fulfilment"] == state;
            let is_found = changes.json()["orders"].as_array().expect("orders").iter().any(is_expected);
            if is_found { Ok(cursor.clone()) } else { Err(changes.to_string()) }
        })
        .await
    }
}

fn numbers(page: &Value) -> Vec<u64> {
    page["orders"].as_array().expect("orders").iter().filter_map(|order| order["number"].as_u64()).collect()
}
