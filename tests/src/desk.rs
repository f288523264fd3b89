//! The operator's desk in a browser: sign-in and forms.

use crate::{Answer, Cluster, Customer, hidden};
use reqwest::Method;
use reqwest::header::{ACCEPT, CONTENT_TYPE};

/// Signs in at the desk with a name and a token.
pub async fn signs_in_as(browser: &Customer, name: &str, token: &str) -> Answer {
    let request = browser.request(Method::POST, "/desk/sign-in").header(ACCEPT, "text/html");
    browser.send(request.form(&[("name", name), ("token", token)])).await
}

/// Returns a browser that is signed in at the desk.
///
/// # Panics
/// If the sign-in fails.
pub async fn at_desk(shop: &Cluster, name: &str) -> Customer {
    let browser = shop.customer();
    signs_in_as(&browser, name, shop.secrets().operator.expose()).await.has_status(303);
    browser
}

/// Opens a page of the desk and sends a form to `action` with `fields` and the page's token and, if it has one, its key.
///
/// # Panics
/// If the page has no token.
pub async fn sends_from(browser: &Customer, page: &str, action: &str, fields: &[(&str, &str)]) -> Answer {
    sends_form(browser, &browser.opens(page).await, action, fields).await
}

/// Like [`sends_from`], from a page that was opened before.
pub async fn sends_form(browser: &Customer, page: &Answer, action: &str, fields: &[(&str, &str)]) -> Answer {
    let token = hidden(&page.text, "token").unwrap_or_else(|| panic!("no token: {page}"));
    let mut form = vec![("token".to_owned(), token)];
    form.extend(hidden(&page.text, "key").map(|key| ("key".to_owned(), key)));
    form.extend(fields.iter().map(|(name, value)| ((*name).to_owned(), (*value).to_owned())));
    let request = browser.request(Method::POST, action).header(ACCEPT, "text/html");
    browser.send(request.form(&form)).await
}

/// Returns a multipart form as a browser sends it. The field named `file` is sent as a file called `file_name`.
pub fn with_file(fields: &[(&str, &[u8])], file: &str, file_name: &str) -> Vec<u8> {
    let mut body = Vec::new();
    for (name, value) in fields {
        let named = if *name == file { format!("; filename=\"{file_name}\"") } else { String::new() };
        body.extend(format!("--edge\r\nContent-Disposition: form-data; name=\"{name}\"{named}\r\n\r\n").as_bytes());
        body.extend(*value);
        body.extend(b"\r\n");
    }
    body.extend(b"--edge--\r\n");
    body
}

/// Sends a form made by [`with_file`].
pub async fn sends_file(browser: &Customer, action: &str, form: Vec<u8>) -> Answer {
    let request = browser.request(Method::POST, action).header(ACCEPT, "text/html");
    browser.send(request.header(CONTENT_TYPE, "multipart/form-data; boundary=edge").body(form)).await
}

/// Returns the label of the page's red button, of which there is at most one.
pub fn next_action(page: &str) -> Option<&str> {
    let mut buttons = page.split("class=\"button primary").skip(1);
    let label = buttons.next().and_then(|rest| rest.split(['>', '<']).nth(1));
    assert!(buttons.next().is_none(), "two red buttons: {page}");
    label
}

/// Creates a backup key at the desk, which also begins a backup. Returns the text of the key file.
pub async fn saves_backup_key(browser: &Customer) -> String {
    const PAGE: &str = "/desk/settings/backup-key";
    let page = browser.opens(PAGE).await;
    let entry = hidden(&page.has_status(200).text, "entry").expect("the page has a key");
    let file = sends_form(browser, &page, PAGE, &[("entry", &entry), ("do", "download")]).await.text;
    let code = file.lines().find_map(|line| line.strip_prefix("# Code: ")).expect("the file has a code");
    sends_form(browser, &page, PAGE, &[("entry", &entry), ("do", "confirm"), ("code", code)]).await.has_status(303);
    file
}
