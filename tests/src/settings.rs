//! The pages of the settings.

use crate::service::{Service, TASK_TIMEOUT};
use crate::{Answer, Cluster, hidden, wait_until};

/// The address of the index, to which any settings can be posted.
pub const SETTINGS: &str = "/desk/settings";

/// Returns the address of the page that has a setting.
pub fn page_of(setting: &str) -> &'static str {
    match setting {
        "name" | "address" | "country" | "currency" | "email" | "hours" | "phone" | "time_zone" => {
            "/desk/settings/shop"
        }
        "delivery" => "/desk/settings/delivery",
        "vat" | "tax_number" | "tax_mode" => "/desk/settings/tax",
        "bank" | "invoice_for" => "/desk/settings/payment",
        "lapse_days" => "/desk/settings/orders",
        "isbn_lookup" => "/desk/settings/books",
        "shop_mails" | "smtp" | "url" => "/desk/settings/mail",
        "privacy" => "/desk/settings/legal",
        _ => panic!("add the page of {setting} here"),
    }
}

/// Sends a section of a page that was opened before, with the hidden fields that have these names.
pub async fn send_section(service: &Service, page: &Answer, names: &[&str], fields: &[(&str, &str)]) -> Answer {
    let values: Vec<(&str, String)> =
        names.iter().chain(&["baseline"]).map(|name| (*name, hidden(&page.text, name).expect(name))).collect();
    let values = values.iter().map(|(name, value)| (*name, value.as_str()));
    service.posts(SETTINGS, &values.chain(fields.iter().copied()).collect::<Vec<_>>()).await
}

/// Waits until the API names this currency.
pub async fn wait_for_currency(shop: &Cluster, code: &str) {
    wait_until(TASK_TIMEOUT, &format!("the currency is {code}"), async || {
        let currency = shop.get("frontend", "/api/v1/shop").await.json()["currency"].take();
        if currency == code { Ok(()) } else { Err(currency.to_string()) }
    })
    .await;
}
