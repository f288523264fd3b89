//! What format 6 added: sales, discount codes, gift cards, imports from a till, and sales tax by ZIP code.

use serde_json::{Value, json};
use tests::desk::{at_desk, sends_from};
use tests::gift_cards::{GiftCard, order, order_body};
use tests::service::until_status;
use tests::till::{self, Question};
use tests::{Cluster, between, plain_text};

use super::includes;

/// A sample book with many copies.
const BOOK: u32 = 1;

pub(super) fn text(value: &Value) -> &str {
    value.as_str().expect("a text")
}

pub(super) fn number(value: &Value) -> u64 {
    value.as_u64().expect("a number")
}

/// Reads a translated book, and one that is on sale.
pub(super) async fn reads_books(shop: &Cluster, expected: &Value) {
    let (translation, sale) = (&expected["translation"], &expected["sale"]);
    let book = shop.customer().get(&format!("/api/v1/books/{}", translation["item"])).await.has_status(200).json();
    for field in ["translator", "illustrator", "edition"] {
        assert_eq!(book[field], translation[field], "{book}");
    }
    let book = shop.customer().get(&format!("/api/v1/books/{}", sale["item"])).await;
    let prices = json!({"price_cents": sale["price_cents"], "was_price_cents": sale["regular_cents"]});
    assert!(includes(&book.has_status(200).json(), &prices), "{book}");
}

/// Reads the discount codes in their forms, and the balance of the gift card.
pub(super) async fn reads_codes_and_card(shop: &Cluster, expected: &Value) {
    let desk = at_desk(shop, "Ann").await;
    for code in expected["codes"].as_array().expect("a list") {
        let path = format!("/desk/discounts/code?edit={}", text(&code["name"]));
        let page = until_status(200, async || desk.opens(&path).await).await;
        for (field, value) in code.as_object().expect("fields") {
            let markup = match field.as_str() {
                "benefit" => format!("value=\"{}\" selected", text(value)),
                _ => format!("name=\"{field}\" value=\"{}\"", text(value)),
            };
            assert!(page.text.contains(&markup), "{markup}: {page}");
        }
    }
    let card = GiftCard::from_code(shop, text(&expected["gift_card"]["code"])).await;
    card.wait_for_balance(shop, number(&expected["gift_card"]["balance_cents"])).await;
}

/// Spends what the release left on the gift card and of the limited code, and no more.
pub(super) async fn spends_the_rest(shop: &Cluster, expected: &Value) {
    let card = GiftCard::from_code(shop, text(&expected["gift_card"]["code"])).await;
    let paid = order(shop, 201, &order_body(&[(BOOK, 3)], &[&card])).await;
    assert_eq!(paid.integer("/gift_card_cents"), number(&expected["gift_card"]["balance_cents"]));

    let used_copy = u32::try_from(number(&expected["translation"]["item"])).expect("an id");
    for (code, uses) in expected["uses_left"].as_object().expect("codes") {
        let mut body = order_body(&[(used_copy, 1)], &[]);
        body["discount_code"] = json!(code);
        for _ in 0..number(uses) {
            order(shop, 201, &body).await;
        }
        order(shop, 409, &body).await.is_problem(409, "code-refused");
    }
}

/// The open question is still there, and the release's file holds nothing new.
pub(super) async fn remembers_the_till(shop: &Cluster, expected: &Value) {
    let desk = at_desk(shop, "Ann").await;
    let questions = Question::all(&desk.wait_for_text(till::PAGE, &[text(&expected["open"])]).await);
    assert_eq!(questions.len(), 1, "{questions:?}");
    let preview = till::upload(&desk, text(&expected["file"])).await;
    let figures = plain_text(between(&preview.has_status(200).text, r#"book-figures">"#, "</dl>"));
    assert_eq!(figures.trim(), "New sales 0 Their total €0.00 Already imported 3");
    let item = u32::try_from(number(&expected["item"])).expect("an id");
    shop.customer().wait_for_copies(item, number(&expected["copies_left"])).await;
}

/// Changes the settings so that the table of ZIP codes applies, and orders to each code.
pub(super) async fn charges_tax_by_zip_code(shop: &Cluster, expected: &Value) {
    let desk = at_desk(shop, "Ann").await;
    let settings = expected["with_settings"].as_object().expect("settings");
    let settings: Vec<_> = settings.iter().map(|(name, value)| (name.as_str(), text(value))).collect();
    until_status(303, async || sends_from(&desk, "/desk/staff", "/desk/settings", &settings).await).await;
    for (code, percent) in expected["percent"].as_object().expect("rates") {
        let mut body = order_body(&[(BOOK, 1)], &[]);
        body["customer"]["address"] = json!({
            "street": "1 Elm St", "city": "Madison", "region": expected["region"], "postal_code": code, "country": "US",
        });
        assert_eq!(order(shop, 201, &body).await.string("/taxes/0/percent"), text(percent), "{code}");
    }
}
