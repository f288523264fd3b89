//! A customer with cookies, who uses the pages or the classic API.

use crate::service::TASK_TIMEOUT;
use crate::{Answer, plain_text, wait_until};
use parking_lot::Mutex;
use public_api::classic::{Item, Items};
use reqwest::header::ACCEPT;
use reqwest::{Client, Method, RequestBuilder};
use serde_json::json;
use std::sync::Arc;
use user_agent::Cookies;
use uuid::Uuid;

/// A customer. Clones share their cookies.
#[derive(Clone, Debug)]
pub struct Customer {
    http: Client,
    frontend: String,
    cookies: Arc<Mutex<Cookies>>,
}

/// A confirmed purchase.
#[derive(Clone, Debug)]
pub struct Bought {
    pub item: u32,
    /// The number of units.
    pub quantity: u64,
    /// The order's short number.
    pub number: u64,
    /// The order's id.
    pub uuid: Uuid,
    /// The number of order replicas that had the order when the answer was sent.
    pub copies: u64,
    /// The complete answer.
    pub answer: Answer,
}

impl Customer {
    pub(crate) fn new(http: Client, frontend: String) -> Self {
        Self { http, frontend, cookies: Arc::default() }
    }

    /// Returns a customer who knows only the address of a frontend.
    pub fn from_address(frontend: String) -> Self {
        Self::new(crate::shop::client(), frontend)
    }

    /// Returns the same customer, with the same cookies, at another frontend.
    #[must_use]
    pub fn at(&self, url: String) -> Self {
        Self { frontend: url, ..self.clone() }
    }

    /// Buys units of a book with a new idempotency key.
    ///
    /// # Errors
    /// Any answer except 200.
    pub async fn buys(&self, item: u32, quantity: u64) -> Result<Bought, Answer> {
        self.buys_with_key(item, quantity, &Uuid::new_v4().to_string()).await
    }

    /// Buys with this idempotency key.
    ///
    /// # Errors
    /// Any answer except 200.
    pub async fn buys_with_key(&self, item: u32, quantity: u64, key: &str) -> Result<Bought, Answer> {
        let request = self.request(Method::POST, "/buy").header("Idempotency-Key", key);
        let answer = self.send(request.json(&json!({"id": item, "quantity": quantity}))).await;
        Bought::from_answer(item, quantity, answer)
    }

    /// Looks up a book.
    ///
    /// # Errors
    /// Any answer except 200.
    pub async fn looks_up(&self, item: u32) -> Result<Item, Answer> {
        let answer = self.get(&format!("/lookup?id={item}")).await;
        let mut items = items(answer)?;
        assert_eq!(items.len(), 1, "a lookup finds one book");
        Ok(items.remove(0))
    }

    /// Lists the books of a topic.
    ///
    /// # Errors
    /// Any answer except 200.
    pub async fn searches(&self, topic: &str) -> Result<Vec<Item>, Answer> {
        items(self.send(self.request(Method::GET, "/search").query(&[("topic", topic)])).await)
    }

    /// Opens a page as a browser does.
    pub async fn opens(&self, path: &str) -> Answer {
        self.send(self.request(Method::GET, path).header(ACCEPT, "text/html")).await
    }

    /// Opens a page until its markup contains these words. The page of a server error does not count.
    pub async fn wait_for_page(&self, path: &str, words: &str) -> Answer {
        wait_until(TASK_TIMEOUT, &format!("{path} shows {words:?}"), async || {
            let page = self.opens(path).await;
            if page.status < 500 && page.text.contains(words) { Ok(page) } else { Err(page.to_string()) }
        })
        .await
    }

    /// Opens a page until its text has all these parts.
    pub async fn wait_for_text(&self, path: &str, parts: &[&str]) -> Answer {
        wait_until(TASK_TIMEOUT, &format!("{path} says {parts:?}"), async || {
            let page = self.opens(path).await;
            let text = plain_text(&page.text);
            if parts.iter().all(|part| text.contains(part)) { Ok(page) } else { Err(text) }
        })
        .await
    }

    /// Waits until the shop offers this many copies of a book.
    pub async fn wait_for_copies(&self, item: u32, copies: u64) {
        wait_until(TASK_TIMEOUT, &format!("book {item} has {copies} copies"), async || {
            let book = self.get(&format!("/api/v1/books/{item}")).await;
            if book.json()["available"] == copies { Ok(()) } else { Err(book.to_string()) }
        })
        .await;
    }

    /// Sends a form with exactly these fields.
    pub async fn posts(&self, action: &str, fields: &[(&str, &str)]) -> Answer {
        self.send(self.request(Method::POST, action).form(fields)).await
    }

    /// Puts copies of a book into the cart, through the API.
    pub async fn adds_to_cart(&self, item: u32, copies: u32) {
        let line = serde_json::json!({"item": item, "quantity": copies});
        let add = async || self.send(self.request(Method::POST, "/api/v1/cart/items").json(&line)).await;
        crate::service::until_status(200, add).await;
    }

    /// Buys one copy of a book at the checkout.
    pub async fn presses_buy(&self, item: u32) -> Answer {
        self.checks_out(self.opens(&format!("/checkout?book={item}")).await.has_status(200), &[]).await
    }

    /// Sends the form of a checkout for Ann, with these fields. Sending it again repeats the same purchase.
    pub async fn checks_out(&self, page: &Answer, fields: &[(&str, &str)]) -> Answer {
        crate::Form::for_ann(page).with(fields).send(self).await
    }

    /// Sends a GET request as a program does, without asking for a page.
    pub async fn get(&self, path: &str) -> Answer {
        self.send(self.request(Method::GET, path)).await
    }

    /// Returns a request that [`Customer::send`] can send.
    pub fn request(&self, method: Method, path: &str) -> RequestBuilder {
        self.http.request(method, format!("{}{path}", self.frontend))
    }

    /// Sends a request with the stored cookies, and stores those of the answer.
    pub async fn send(&self, request: RequestBuilder) -> Answer {
        let request = self.cookies.lock().add_to(request);
        let answer = Answer::to(request).await;
        self.cookies.lock().store(&answer.headers);
        answer
    }

    /// Returns the bytes of a file.
    pub async fn download(&self, path: &str) -> Vec<u8> {
        let request = self.cookies.lock().add_to(self.request(Method::GET, path));
        let response = request.send().await.and_then(reqwest::Response::error_for_status);
        response.expect("a file").bytes().await.expect("the whole file").into()
    }

    /// Stores the cookie that selects a language, such as `de`.
    pub fn chooses_language(&self, tag: &str) {
        self.cookies.lock().set("language", tag);
    }

    /// Returns the value of a stored cookie.
    pub fn cookie(&self, name: &str) -> Option<String> {
        self.cookies.lock().get(name).map(str::to_owned)
    }
}

impl Bought {
    /// Reads the answer to a purchase.
    ///
    /// # Errors
    /// Any answer except 200.
    ///
    /// # Panics
    /// If an answer with status 200 does not have exactly the published form.
    pub fn from_answer(item: u32, quantity: u64, answer: Answer) -> Result<Self, Answer> {
        if answer.status != 200 {
            return Err(answer);
        }
        let (number, copies) = (answer.integer("/order/id"), answer.integer("/order/copies"));
        let uuid: Uuid = answer.string("/order/uuid").parse().expect("the order's uuid is valid");
        let published = format!(
            r#"{{"message":"Item with id {item} bought successfully.","order":{{"id":{number},"uuid":"{uuid}","copies":{copies}}},"status":"Success","validation_code":200}}"#
        );
        assert_eq!(answer.text, published, "not the published answer to a buy");
        Ok(Self { item, quantity, number, uuid, copies, answer })
    }
}

fn items(answer: Answer) -> Result<Vec<Item>, Answer> {
    if answer.status != 200 {
        return Err(answer);
    }
    let items: Items = serde_json::from_str(&answer.text).unwrap_or_else(|error| panic!("{error}: {answer}"));
    assert_eq!(serde_json::to_string(&items).expect("plain data"), answer.text, "not the published envelope");
    Ok(items.item)
}
