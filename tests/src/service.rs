//! A shop that delivers, writes invoices and sends mail, with its desk and its mail server.

use crate::desk::{at_desk, sends_from};
use crate::{Answer, Builder, Cluster, Customer, wait_until};
use reqwest::Method;
use serde_json::{Value, json};
use smtp_sink::{Received, SmtpSink};
use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

/// Time limit of a mail or another task. It allows for two failed attempts.
pub const TASK_TIMEOUT: Duration = Duration::from_secs(50);

/// The usual books of a [`Service`].
pub const STOCK: &str =
    "id,isbn,title,topic,price,units\n1,9780306406157,Emma,novels,10.70,20\n2,,Kim & Co,novels,10.70,20\n";

/// The shop. Books 1 and 2 cost 10.70 each, with 20 copies; VAT is 7 %; a delivery to Germany costs 3.90.
/// Every customer can pay by invoice.
pub struct Service {
    pub shop: Cluster,
    /// A browser that is signed in at the desk.
    pub desk: Customer,
    /// Its mail server.
    pub smtp: SmtpSink,
}

impl Service {
    /// Starts the shop with one replica of each tier, and saves its settings.
    pub async fn start() -> Self {
        Self::start_with(Cluster::builder()).await
    }

    /// Like [`Self::start`], with other replicas or another store.
    pub async fn start_with(builder: Builder) -> Self {
        Self::start_with_stock(builder, STOCK).await
    }

    /// Like [`Self::start_with`], with the books of a CSV file.
    pub async fn start_with_stock(builder: Builder, stock: &str) -> Self {
        Self::start_with_settings(builder, stock, &[]).await
    }

    /// Like [`Self::start_with_stock`], with settings that replace or complete the usual ones.
    pub async fn start_with_settings(builder: Builder, stock: &str, own: &[(&str, &str)]) -> Self {
        let shop = builder.stock(stock).start().await;
        let (desk, smtp) = (at_desk(&shop, "Ann").await, SmtpSink::start().expect("a free port"));
        let settings = [
            ("name", "Corner Books"),
            ("address", "Marktplatz 1\n10115 Berlin"),
            ("email", "shop@example.org"),
            ("country", "DE"),
            ("delivery", "DE 3,90"),
            ("vat", "DE 7"),
            ("tax_number", "DE000000000"),
            ("bank", "Pay to account 12345."),
            ("invoice_for", "everyone"),
            ("terms", "# Prices\nThey include VAT."),
            ("mails", "# ready en\nCome by before six."),
            ("url", &shop.url("frontend")),
            ("smtp", &smtp.address()),
        ];
        let usual = settings.into_iter().filter(|(name, _)| own.iter().all(|(other, _)| other != name));
        let settings: Vec<_> = usual.chain(own.iter().copied()).collect();
        let service = Self { shop, desk, smtp };
        service.submits("/desk/settings", &settings).await;
        service
    }

    /// Sends a form of the desk once.
    pub async fn posts(&self, action: &str, fields: &[(&str, &str)]) -> Answer {
        sends_from(&self.desk, "/desk/staff", action, fields).await
    }

    /// Sends a form of the desk until it is accepted.
    pub async fn submits(&self, action: &str, fields: &[(&str, &str)]) -> Answer {
        until_status(303, async || self.posts(action, fields).await).await
    }

    /// Like [`Self::submits`], and returns the page to which the form leads.
    pub async fn follows(&self, action: &str, fields: &[(&str, &str)]) -> Answer {
        let redirect = self.submits(action, fields).await;
        until_status(200, async || self.desk.opens(redirect.header("location")).await).await
    }

    /// Sends a form of the storefront without a session, and expects this status.
    pub async fn posts_as_guest(&self, status: u16, action: &str, fields: &[(&str, &str)]) -> Answer {
        until_status(status, async || self.shop.customer().posts(action, fields).await).await
    }

    /// Waits for a mail to this address that contains these words.
    pub async fn mail(&self, to: &str, words: &str) -> Received {
        wait_until(TASK_TIMEOUT, &format!("a mail to {to} with {words:?}"), async || {
            let mails = self.smtp.mails();
            let found = mails.iter().find(|mail| mail.to == to && mail.text.contains(words)).cloned();
            found.ok_or_else(|| format!("{} other mails", mails.len()))
        })
        .await
    }

    /// Returns the subjects of the mails to an address, by time, without the shop's name at their end.
    pub fn subjects(&self, to: &str) -> Vec<String> {
        let mails = self.smtp.mails().into_iter().filter(|mail| mail.to == to);
        mails
            // A long header is folded into several lines.
            .map(|mail| mail.raw.replace("\r\n", "\n").replace("\n ", " "))
            .filter_map(|text| text.lines().find_map(|line| line.strip_prefix("Subject: ").map(str::to_owned)))
            .map(|subject| subject.trim_end_matches(" - Corner Books").to_owned())
            .collect()
    }

    /// Returns the rows of a report without the header, and without their first columns.
    pub async fn report(&self, file: &str, skipped_columns: usize) -> Vec<String> {
        let table = self.desk.opens(&format!("/desk/reports/{file}")).await;
        let rows = table.has_status(200).text.lines().skip(1);
        rows.map(|row| row.split(',').skip(skipped_columns).collect::<Vec<_>>().join(",")).collect()
    }

    /// Returns the path of the link in a mail.
    pub fn link(&self, mail: &Received) -> String {
        let origin = self.shop.url("frontend");
        mail.text.lines().find_map(|line| line.strip_prefix(&origin)).expect("a link").to_owned()
    }

    /// Waits until the tile of a list on Today shows this number.
    pub async fn counts(&self, list: &str, orders: u64) {
        self.desk.wait_for_text("/desk/today", &[&format!("{list} {orders} ")]).await;
    }

    /// Waits until the markup of a page of the desk contains these words.
    pub async fn shows(&self, path: &str, words: &str) -> Answer {
        self.desk.wait_for_page(path, words).await
    }

    /// Closes the shop, and opens it with its clock so many days ahead of the real one.
    pub async fn reopens_after(&mut self, clock: &crate::ShiftedClock, days: i64) {
        self.shop.closes().await;
        clock.set(days * 24 * 3600);
        self.shop.opens().await;
        self.desk = at_desk(&self.shop, "Ann").await;
    }
}

/// Repeats a request while the shop answers 503, and expects this status then.
pub async fn until_status(status: u16, request: impl AsyncFn() -> Answer) -> Answer {
    until_available(request).await.has_status(status).clone()
}

/// Repeats a request while the shop answers 503.
pub async fn until_available(request: impl AsyncFn() -> Answer) -> Answer {
    let attempt = async || {
        let answer = request().await;
        if answer.status == 503 { Err(answer.to_string()) } else { Ok(answer) }
    };
    wait_until(TASK_TIMEOUT, "the shop answers", attempt).await
}

/// Returns the API's JSON for a customer with a delivery address.
pub fn ada(email: &str) -> Value {
    let address = json!({"street": "Rechenweg 12", "postal_code": "80331", "city": "München", "country": "DE"});
    json!({"name": "Ada Lovelace", "email": email, "address": address, "payment": "invoice", "note": "Ring twice"})
}

/// Orders two copies of book 1 and one of book 2 for [`ada`]. The e-mail address is also the idempotency key.
pub async fn orders(customer: &Customer, email: &str) -> Answer {
    let body = json!({"lines": [{"item": 1, "quantity": 2}, {"item": 2, "quantity": 1}], "customer": ada(email)});
    let request = || customer.request(Method::POST, "/api/v1/orders").header("Idempotency-Key", email).json(&body);
    until_status(201, async || customer.send(request()).await).await
}

/// Returns the files below a directory that contain this text, in any letter case.
pub fn files_with(directory: &Path, text: &str) -> Vec<PathBuf> {
    let search = |path: PathBuf| {
        if path.is_dir() {
            return files_with(&path, text);
        }
        // Sockets and files that are gone by now have no content.
        let bytes = fs::read(&path).unwrap_or_default();
        if String::from_utf8_lossy(&bytes).to_lowercase().contains(&text.to_lowercase()) {
            vec![path]
        } else {
            Vec::new()
        }
    };
    fs::read_dir(directory).into_iter().flatten().flatten().flat_map(|entry| search(entry.path())).collect()
}

/// Returns the plain text of a mail, and its PDF files.
pub fn text_and_files(mail: &Received) -> (String, Vec<Vec<u8>>) {
    let mail = mailparse::parse_mail(mail.raw.as_bytes()).expect("a mail in MIME");
    let of_kind = |kind: &'static str| mail.parts().filter(move |part| part.ctype.mimetype == kind);
    let text = of_kind("text/plain").next().expect("a text").get_body().expect("a text");
    (text, of_kind("application/pdf").map(|part| part.get_body_raw().expect("a file")).collect())
}
