//! Uses a shop's pages as a browser without scripts does: it keeps cookies, and sends forms with their hidden fields.
//!
//! The sandbox, the tests, the benchmark and the fault tests share it.

mod cookies;
mod desk;

pub use cookies::Cookies;
pub use desk::{DeskError, DeskSession};

use reqwest::ClientBuilder;
use reqwest::redirect::Policy;

/// Returns a builder for a client that follows no redirect, so that its user sees whether a form was accepted.
pub fn client() -> ClientBuilder {
    web_client::plain().redirect(Policy::none()).tcp_nodelay(true).http1_only()
}

/// Returns the value of the first hidden field with this `name` on a page.
pub fn hidden(page: &str, name: &str) -> Option<String> {
    let field = page.split("<input").skip(1).find(|input| {
        let input = input.split('>').next().unwrap_or_default();
        input.contains(&format!("name=\"{name}\"")) && input.contains("type=\"hidden\"")
    })?;
    let value = field.split("value=\"").nth(1)?.split('"').next()?;
    Some(value.to_owned())
}
