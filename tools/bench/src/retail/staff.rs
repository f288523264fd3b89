//! A session at the desk: loads its pages and sends its forms.

use super::Order;
use crate::error::{BenchError, While};
use crate::shop::Shop;
use cluster::Secrets;
use reqwest::StatusCode;
use reqwest::header::{COOKIE, SET_COOKIE};
use std::time::Duration;

/// A session at the desk.
#[derive(Clone)]
pub(crate) struct Session {
    http: reqwest::Client,
    origin: String,
    cookies: String,
    /// The token that every form has to send.
    form_token: String,
}

impl Session {
    /// Signs in with the shop's token.
    pub(crate) async fn open(http: &reqwest::Client, shop: &Shop) -> Result<Self, BenchError> {
        let origin = shop.origin();
        let secrets = Secrets::open(&shop.data()).during("reading the token of the shop")?;
        let form = [("name", "Bench"), ("token", secrets.token.expose())];
        let response = http.post(format!("{origin}/desk/sign-in")).form(&form).send().await.during("signing in")?;
        let cookies = response.headers().get_all(SET_COOKIE).iter();
        let cookies: Vec<_> = cookies.filter_map(|cookie| cookie.to_str().ok()?.split(';').next()).collect();
        let session = Self { http: http.clone(), origin, cookies: cookies.join("; "), form_token: String::new() };
        let page = session.page("/desk/settings").await?;
        let token = page.split("name=\"token\" value=\"").nth(1).and_then(|rest| rest.split('"').next());
        let token = token.ok_or_else(|| BenchError::new("the desk's form has no token"))?;
        Ok(Self { form_token: token.to_owned(), ..session })
    }

    /// Returns a page or a file.
    pub(crate) async fn page(&self, path: &str) -> Result<String, BenchError> {
        let request = self.http.get(format!("{}{path}", self.origin)).header(COOKIE, &self.cookies);
        let response = request.send().await.during(path)?;
        match response.status() {
            StatusCode::OK => response.text().await.during(path),
            status => Err(BenchError::new(format!("{path} answered {status}"))),
        }
    }

    /// Reads a large file, and keeps nothing of it.
    pub(crate) async fn download(&self, path: &str) -> Result<(), BenchError> {
        let request = self
            .http
            .get(format!("{}{path}", self.origin))
            .header(COOKIE, &self.cookies)
            .timeout(Duration::from_mins(10));
        let mut response = request.send().await.and_then(reqwest::Response::error_for_status).during(path)?;
        while response.chunk().await.during(path)?.is_some() {}
        Ok(())
    }

    /// Sends a form. Fails unless the desk accepts it.
    pub(crate) async fn submit(&self, path: &str, fields: &[(&str, &str)]) -> Result<(), BenchError> {
        let form = [fields, &[("token", &self.form_token)]].concat();
        let request = self.http.post(format!("{}{path}", self.origin)).header(COOKIE, &self.cookies);
        match request.form(&form).send().await.during(path)?.status() {
            StatusCode::SEE_OTHER => Ok(()),
            status => Err(BenchError::new(format!("the form of {path} was answered with {status}"))),
        }
    }

    /// Records the payment of an order, packs and ships it.
    pub(super) async fn ship(&self, order: &Order) -> Result<(), BenchError> {
        let path = format!("/desk/orders/{}", order.number);
        self.submit(&format!("{path}/record"), &[("what", "paid"), ("cents", &order.total_cents.to_string())]).await?;
        self.submit(&path, &[("to", "packed")]).await?;
        self.submit(&path, &[("to", "shipped")]).await
    }
}
