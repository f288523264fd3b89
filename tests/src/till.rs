//! Imports of a till's sales at the desk, and the questions about them.

use crate::desk::{sends_file, with_file};
use crate::{Answer, Customer, between, hidden, plain_text};
use domain::calendar::Zone;

pub const PAGE: &str = "/desk/till";
/// The header of Square's item details, without the columns at its end.
pub const SQUARE: &str = "Date,Time,Time Zone,Category,Item,Qty,Price Point Name,SKU,Modifiers Applied,Gross Sales,Discounts,\
    Net Sales,Tax,Transaction ID,Payment ID,Event Type\n";
/// A beginning before all sales of a test.
pub const LONG_AGO: &str = "2020-01-01T00:00";

/// Returns a row of Square's file for a shop in UTC. Each copy costs 9.00 with tax.
pub fn square_row(at_ms: u64, receipt: &str, code: &str, copies: i64) -> String {
    let time = Zone::UTC.local_time(at_ms).strftime("%Y-%m-%d,%H:%M:%S").to_string();
    let (sign, euros, event) =
        (if copies < 0 { "-" } else { "" }, copies.abs(), if copies < 0 { "Refund" } else { "Payment" });
    let net = format!("{sign}€{}.00", 8 * euros);
    format!(
        "{time},UTC,Books,Item {code},{copies}.0,Regular,{code},,{net},€0.00,{net},{sign}€{euros}.00,{receipt},P,{event}\n"
    )
}

/// Returns the row of a sale of one copy at this moment.
pub fn sale_just_now(receipt: &str, code: &str) -> String {
    square_row(crate::now_ms(), receipt, code, 1)
}

/// Uploads a file, and returns the page that follows.
pub async fn upload(desk: &Customer, file: &str) -> Answer {
    let token = hidden(&desk.opens(PAGE).await.text, "token").expect("a token");
    let form = [("token", token.as_bytes()), ("file", file.as_bytes())];
    sends_file(desk, "/desk/till/upload", with_file(&form, "file", "sales.csv")).await
}

/// Sends the first form of a page that has this action, with its hidden fields and these.
pub async fn submit(desk: &Customer, page: &Answer, action: &str, fields: &[(&str, &str)]) -> Answer {
    let form = between(&page.text, &format!(r#"action="{action}">"#), "</form>");
    let field = |input: &str| {
        (between(input, r#"name=""#, r#"""#).to_owned(), between(input, r#"value=""#, r#"""#).replace("&#34;", "\""))
    };
    let own: Vec<(String, String)> = form.split(r#"<input type="hidden""#).skip(1).map(field).collect();
    let own = own.iter().map(|(name, value)| (name.as_str(), value.as_str()));
    desk.posts(action, &own.chain(fields.iter().copied()).collect::<Vec<_>>()).await
}

/// Presses the button of an import's page with these fields, and follows the progress to its end.
pub async fn go_on(desk: &Customer, page: &Answer, fields: &[(&str, &str)]) -> Answer {
    let mut page = submit(desk, page, "/desk/till/import", fields).await;
    while page.text.contains("data-continues") {
        page = submit(desk, &page, "/desk/till/import", &[]).await;
    }
    page
}

/// Imports rows of Square's file, and returns the page with the result.
pub async fn import(desk: &Customer, rows: &str) -> Answer {
    let preview = upload(desk, &format!("{SQUARE}{rows}")).await;
    let page = go_on(desk, preview.has_status(200), &[("what", "import"), ("begin", LONG_AGO)]).await;
    page.has_status(200).has_text(&["The file is imported."]).clone()
}

/// An open question.
#[derive(Debug)]
pub struct Question {
    pub receipt: String,
    pub text: String,
    /// The label and the value of each answer.
    buttons: Vec<(String, String)>,
}

impl Question {
    /// Returns the questions on a page.
    pub fn all(page: &Answer) -> Vec<Self> {
        let button = |html: &str| (between(html, ">", "<").to_owned(), between(html, r#"value=""#, r#"""#).to_owned());
        let question = |html: &str| Self {
            receipt: between(html, "· receipt ", "<").to_owned(),
            text: plain_text(html),
            buttons: html.split("<button").skip(1).map(button).collect(),
        };
        let items = page.text.split("<li>").filter_map(|item| Some(item.split_once("</li>")?.0));
        items.filter(|item| item.contains(r#"name="answer""#)).map(question).collect()
    }

    /// Returns the question about a receipt.
    pub fn about(page: &Answer, receipt: &str) -> Self {
        let question = Self::all(page).into_iter().find(|question| question.receipt == receipt);
        question.unwrap_or_else(|| panic!("no question about {receipt}: {}", plain_text(&page.text)))
    }

    /// Presses the button whose label begins with these words, and returns the page that follows.
    pub async fn answer(&self, desk: &Customer, words: &str) -> Answer {
        let button = self.buttons.iter().find(|(label, _)| label.starts_with(words));
        let (_, value) = button.unwrap_or_else(|| panic!("no answer {words:?}: {self:?}"));
        let token = hidden(&desk.opens("/desk/scan").await.text, "token").expect("a token");
        desk.posts(PAGE, &[("token", &token), ("answer", value)]).await.has_status(200).clone()
    }
}
