//! The scanning page of the desk, without its script.

use crate::desk::at_desk;
use crate::{Answer, Cluster, Customer, hidden, plain_text, wait_until};
use config::Tier;
use reqwest::Method;
use reqwest::header::ACCEPT;
use std::time::Duration;

/// Time limit of a booking, also of a long list.
pub const TIMEOUT: Duration = Duration::from_mins(1);
/// Books with and without an ISBN, on two shelves.
pub const STOCK: &str = "id,isbn,sku,title,topic,price,shelf,units\n\
                     1,9780306406157,,The Lighthouse Ledger,novels,24.00,A1,5\n\
                     2,9780804429573,,The Quiet Comma,novels,11.00,A1,1\n\
                     3,,X-007,Marginalia Calendar,calendars,14.90,B2,3\n\
                     4,9791034304776,,Badger Learns to Read,novels,14.00,A1,0\n";

/// A member of staff at the scanning page.
pub struct Clerk {
    /// A client that is signed in at the desk.
    pub browser: Customer,
    pub token: String,
    /// The mode of the page, such as `receive`.
    pub mode: &'static str,
}

impl Clerk {
    /// Opens the page in a browser that is signed in.
    pub async fn new(browser: Customer, mode: &'static str) -> Self {
        let page = browser.opens(&format!("/desk/scan?mode={mode}")).await;
        let token = hidden(&page.has_status(200).text, "token").expect("a token");
        Self { browser, token, mode }
    }

    /// Signs in as Ann, and opens the page.
    pub async fn at_desk(shop: &Cluster, mode: &'static str) -> Self {
        Self::new(at_desk(shop, "Ann").await, mode).await
    }

    /// Returns the request of [`Self::sends`], without cookies.
    pub fn request(&self, list: &str, fields: &[(&str, &str)]) -> reqwest::RequestBuilder {
        let form = [&[("token", self.token.as_str()), ("mode", self.mode), ("list", list)], fields].concat();
        self.browser.request(Method::POST, "/desk/scan").header(ACCEPT, "text/html").form(&form)
    }

    /// Sends the form with a list and further fields.
    pub async fn sends(&self, list: &str, fields: &[(&str, &str)]) -> Answer {
        self.browser.send(self.request(list, fields)).await
    }

    /// Scans onto an empty list.
    pub async fn scans(&self, codes: &[&str]) -> Answer {
        self.sends("", &codes.iter().map(|code| ("code", *code)).collect::<Vec<_>>()).await
    }

    /// Presses the button of a page whose value begins with these words.
    pub async fn presses(&self, page: &Answer, words: &str) -> Answer {
        let value =
            button_value(page, words).unwrap_or_else(|| panic!("no button {words}: {}", plain_text(&page.text)));
        self.sends(&list_of(page), &[("do", &value)]).await
    }

    /// Sends a list until it is booked.
    pub async fn books(&self, list: &str) -> Answer {
        wait_until(TIMEOUT, "the list is booked", async || {
            let page = self.sends(list, &[("do", "book")]).await;
            if page.status == 200 { Ok(page) } else { Err(page.to_string()) }
        })
        .await
    }
}

/// Returns a page's list, as its form sends it.
pub fn list_of(page: &Answer) -> String {
    hidden(&page.text, "list").unwrap_or_else(|| panic!("no list: {page}"))
}

/// Returns the lines of a page's list, without its key.
pub fn lines_of(page: &Answer) -> String {
    list_of(page).split_once(' ').map_or_default(|(_, lines)| lines.to_owned())
}

/// Returns the value of the first button whose value begins with these words.
pub fn button_value(page: &Answer, words: &str) -> Option<String> {
    let rest = page.text.split(&format!("name=\"do\" value=\"{words}")).nth(1)?;
    Some(format!("{words}{}", rest.split('"').next()?))
}

/// Returns the copies for sale of each book at a catalog, by id.
///
/// # Errors
/// If the catalog does not answer.
pub async fn stock_at(shop: &Cluster, catalog: &str) -> Result<Vec<u64>, String> {
    Ok(shop.shelf(catalog).await?.iter().map(|item| item.count).collect())
}

/// Waits until every catalog has these copies for sale, by id.
pub async fn wait_for_stock(shop: &Cluster, copies: &[u64]) {
    for catalog in shop.names(Tier::Catalog) {
        wait_until(TIMEOUT, "the stock is as expected", async || {
            let stock = stock_at(shop, catalog).await?;
            if stock == copies { Ok(()) } else { Err(format!("{catalog} has {stock:?}, not {copies:?}")) }
        })
        .await;
    }
}

/// Returns the barcodes in a PDF file, page by page, as a scanner would read them from paper.
pub fn read_barcodes(pdf: &[u8]) -> Vec<String> {
    let folder = tempfile::tempdir().expect("a folder");
    std::fs::write(folder.path().join("labels.pdf"), pdf).expect("written");
    let script = "pdftoppm -r 300 -gray labels.pdf page && zbarimg -q --raw --nodbus page*.pgm";
    let scan = std::process::Command::new("sh").args(["-c", script]).current_dir(&folder).output().expect("a shell");
    assert!(scan.status.success(), "{scan:?}");
    String::from_utf8_lossy(&scan.stdout).lines().map(String::from).collect()
}
