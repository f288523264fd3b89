//! A simulated browser without JavaScript.

use crate::stage::{Answer, Stage};
use reqwest::{Method, RequestBuilder};
use serde_json::Value;
use std::collections::BTreeMap;

/// A browser with its cookies.
pub(crate) struct Browser<'a> {
    stage: &'a Stage,
    pub(crate) frontend: usize,
    pub(crate) cookie: String,
    /// The `Accept-Language` header; none if this is empty.
    pub(crate) language: &'static str,
}

impl<'a> Browser<'a> {
    pub(crate) fn new(stage: &'a Stage) -> Self {
        Self { stage, frontend: 0, cookie: String::new(), language: "" }
    }

    /// Creates a browser with this cookie, for example after the stage was changed.
    pub(crate) fn with_cookie(stage: &'a Stage, cookie: &str) -> Self {
        Self { cookie: cookie.into(), ..Self::new(stage) }
    }

    pub(crate) async fn opens(&mut self, path: &str) -> Answer {
        let request = self.stage.request_to(self.frontend, Method::GET, path).header("Accept", "text/html");
        let mut request = self.speaks(request);
        if !self.cookie.is_empty() {
            request = request.header("Cookie", &self.cookie);
        }
        self.keep(Stage::send(request).await)
    }

    /// Sends a request as a script on a page of the shop does, with an optional JSON body.
    pub(crate) async fn calls(&mut self, method: Method, path: &str, body: Option<Value>) -> Answer {
        let mut request = self.stage.request_to(self.frontend, method, path).header("Sec-Fetch-Site", "same-origin");
        if !self.cookie.is_empty() {
            request = request.header("Cookie", &self.cookie);
        }
        if let Some(body) = body {
            request = request.json(&body);
        }
        self.keep(Stage::send(request).await)
    }

    /// Sends the form of the checkout `page` for Ann, who collects her books. `more` adds fields, or replaces Ann's.
    pub(crate) async fn orders(&mut self, action: &str, page: &Answer, more: &[(&str, &str)]) -> Answer {
        let hidden = ["key", "lines", "total", "amount"].map(|name| (name, page.field(name)));
        let hidden = hidden.iter().map(|(name, value)| (*name, value.as_str()));
        let ann = [("handover", "collection"), ("name", "Ann Lee"), ("email", "ann@example.org")];
        let fields: BTreeMap<&str, &str> = hidden.chain(ann).chain(more.iter().copied()).collect();
        self.posts(action, page, &Vec::from_iter(fields)).await
    }

    /// Buys one copy of a book, and returns the path of the order.
    pub(crate) async fn buys(&mut self, item: u32) -> String {
        let checkout = format!("/checkout?book={item}");
        let page = self.opens(&checkout).await;
        let bought = self.orders(&checkout, &page, &[]).await;
        assert_eq!(bought.status, 303, "{bought:?}");
        bought.header("location").trim_end_matches("?found=1").to_owned()
    }

    /// Sends a form of `page`: its token, and these fields.
    pub(crate) async fn posts(&mut self, path: &str, page: &Answer, fields: &[(&str, &str)]) -> Answer {
        let token = page.field("token");
        let fields: Vec<(&str, &str)> = [("token", token.as_str())].into_iter().chain(fields.iter().copied()).collect();
        self.posts_as_it_is(path, &fields).await
    }

    /// Sends a form with only these fields.
    pub(crate) async fn posts_as_it_is(&mut self, path: &str, fields: &[(&str, &str)]) -> Answer {
        let request = self
            .stage
            .request_to(self.frontend, Method::POST, path)
            .header("Cookie", &self.cookie)
            .header("Accept", "text/html")
            .header("Sec-Fetch-Site", "same-origin")
            .form(fields);
        self.keep(Stage::send(self.speaks(request)).await)
    }

    /// Follows the redirect in an answer.
    pub(crate) async fn follows(&mut self, answer: &Answer) -> Answer {
        assert_eq!(answer.status, 303, "{answer:?}");
        self.opens(answer.header("location")).await
    }

    /// Puts books into the cart with the form of the book's page, and returns the cart's page.
    pub(crate) async fn puts_in(&mut self, item: u32, copies: u32) -> Answer {
        let page = self.opens(&format!("/books/{item}")).await;
        let answer =
            self.posts("/cart/items", &page, &[("item", &item.to_string()), ("quantity", &copies.to_string())]).await;
        self.follows(&answer).await
    }

    fn speaks(&self, request: RequestBuilder) -> RequestBuilder {
        if self.language.is_empty() { request } else { request.header("Accept-Language", self.language) }
    }

    fn keep(&mut self, answer: Answer) -> Answer {
        for set in answer.cookies() {
            let (name, value) = set.split_once('=').unwrap_or((set, ""));
            let others =
                self.cookie.split("; ").filter(|cookie| cookie.split_once('=').is_some_and(|one| one.0 != name));
            let mut cookies: Vec<&str> = others.collect();
            if !value.is_empty() {
                cookies.push(set);
            }
            self.cookie = cookies.join("; ");
        }
        answer
    }
}
