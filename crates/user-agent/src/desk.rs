//! A session at the desk.

use crate::{Cookies, hidden};
use reqwest::{Client, RequestBuilder, Response, StatusCode};

/// The page from which a new session takes the token of its forms. It opens even while the tiers are down.
const FIRST_PAGE: &str = "/desk/alarms";

/// Why the desk did not do what was requested.
#[derive(Debug, thiserror::Error)]
pub enum DeskError {
    #[error(transparent)]
    Request(#[from] reqwest::Error),
    #[error("{path} answered {status}")]
    Status { path: String, status: StatusCode },
    #[error("the desk showed no form after the sign-in")]
    NoForm,
}

/// What a browser keeps after it has signed in.
#[derive(Clone, Debug)]
pub struct DeskSession {
    http: Client,
    origin: String,
    cookies: Cookies,
    form_token: String,
}

impl DeskSession {
    /// Signs in at the frontend with this address. `http` must not follow redirects: see [`client`](crate::client).
    pub async fn sign_in(http: &Client, origin: &str, name: &str, password: &str) -> Result<Self, DeskError> {
        let request = http.post(format!("{origin}/desk/sign-in")).form(&[("name", name), ("token", password)]);
        let mut cookies = Cookies::default();
        cookies.store(send(request, StatusCode::SEE_OTHER).await?.headers());
        let session = Self { http: http.clone(), origin: origin.to_owned(), cookies, form_token: String::new() };
        let page = session.get(FIRST_PAGE).send().await?.text().await?;
        let form_token = hidden(&page, "token").ok_or(DeskError::NoForm)?;
        Ok(Self { form_token, ..session })
    }

    /// Returns the request for a page or a file.
    pub fn get(&self, path: &str) -> RequestBuilder {
        self.cookies.add_to(self.http.get(format!("{}{path}", self.origin)))
    }

    /// Completes a POST request, which may go to another frontend, with the session and these fields.
    pub fn add_form(&self, request: RequestBuilder, fields: &[(&str, &str)]) -> RequestBuilder {
        self.cookies.add_to(request).form(&[fields, &[("token", &self.form_token)]].concat())
    }

    /// Returns the text of a page.
    pub async fn page(&self, path: &str) -> Result<String, DeskError> {
        Ok(send(self.get(path), StatusCode::OK).await?.text().await?)
    }

    /// Sends a form. Fails unless the desk accepts it.
    pub async fn submit(&self, path: &str, fields: &[(&str, &str)]) -> Result<(), DeskError> {
        let request = self.http.post(format!("{}{path}", self.origin));
        send(self.add_form(request, fields), StatusCode::SEE_OTHER).await.map(drop)
    }
}

async fn send(request: RequestBuilder, expected: StatusCode) -> Result<Response, DeskError> {
    let response = request.send().await?;
    match response.status() {
        status if status == expected => Ok(response),
        status => Err(DeskError::Status { path: response.url().path().to_owned(), status }),
    }
}
