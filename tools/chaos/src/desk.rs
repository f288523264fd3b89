//! A session at the desk.

use crate::error::{ChaosError, While as _};
use reqwest::header::{COOKIE, SET_COOKIE};
use reqwest::{Client, Response};

/// What a browser keeps after it has signed in.
pub(crate) struct DeskSession {
    pub(crate) cookie: String,
    pub(crate) token: String,
}

impl DeskSession {
    /// Signs in at the frontend with this URL. Also returns the page of alarms.
    pub(crate) async fn open(http: &Client, url: &str, password: &str) -> Result<(Self, String), ChaosError> {
        let doing = "signing in at the desk";
        let sign_in = http.post(format!("{url}/desk/sign-in")).form(&[("name", "chaos"), ("token", password)]);
        let answer = sign_in.send().await.and_then(Response::error_for_status).during(doing)?;
        let cookie = answer.headers().get(SET_COOKIE).and_then(|cookie| cookie.to_str().ok()?.split(';').next());
        let cookie = cookie.ok_or("no cookie").during(doing)?.to_owned();
        let page = http.get(format!("{url}/desk/alarms")).header(COOKIE, &cookie).send().await.during(doing)?;
        let page = page.text().await.during(doing)?;
        let token = page.split("name=\"token\" value=\"").nth(1).and_then(|rest| rest.split('"').next());
        let token = token.ok_or("the session is refused").during(doing)?.to_owned();
        Ok((Self { cookie, token }, page))
    }
}
