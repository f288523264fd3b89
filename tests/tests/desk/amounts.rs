//! Amounts that staff type: every form reads them alike, and asks about one that looks like a slip.

use crate::small_shop;
use tests::service::Service;
use tests::{Answer, hidden};

type Form<'a> = &'a [(&'a str, &'a str)];

const RATE: &str = "/desk/settings/delivery/rate";

/// Sends a form twice as it is, and expects a question each time. Returns the last page.
async fn is_questioned(service: &Service, action: &str, form: Form<'_>, amount: &str) -> Answer {
    service.posts(action, form).await;
    let page = service.posts(action, form).await;
    assert!([409, 422].contains(&page.status), "{action} has saved {form:?}");
    page.has_text(&[&format!("Is {amount} right?")]);
    page
}

#[tokio::test]
async fn postage_without_its_decimal_point_is_questioned() {
    let service = Service::start_with(small_shop()).await;
    let rate = [("delivery.shown", "DE 3,90"), ("delivery.0.country", "AT"), ("delivery.0.price", "525")];
    let page = is_questioned(&service, RATE, &rate, "€525.00").await;
    is_questioned(&service, "/desk/settings", &[("delivery", "DE 3,90; 0 from 3000")], "€3,000.00").await;

    let questioned = hidden(&page.text, "delivery.questioned").expect("the amounts");
    let confirmed = |text| [("delivery", text), ("delivery.questioned", questioned.as_str())];
    is_questioned(&service, "/desk/settings", &confirmed("DE 3,90\nAT 552"), "€552.00").await;
    service.submits("/desk/settings", &confirmed("DE 3,90\nAT 525")).await;
    service.submits("/desk/settings", &[("delivery", "DE 4,90\nAT 525")]).await;
}

#[tokio::test]
async fn unusual_prices_codes_and_gift_cards_are_saved_once_confirmed() {
    let service = Service::start_with(small_shop()).await;
    let book = |isbn, price| [("isbn", isbn), ("title", "New"), ("price", price), ("units", "1")];
    let forms: [(&str, Form<'_>, &str, &str); 6] = [
        ("/desk/books/new", &book("9780804429573", "1299"), "€1,299.00", "confirmed"),
        ("/desk/books/new", &book("9791034304776", "0"), "€0.00", "confirmed"),
        (
            "/desk/books/1",
            &[("key", "k"), ("what", "price"), ("was", "2400"), ("value", "199")],
            "€199.00",
            "confirmed",
        ),
        ("/desk/scan/title", &book("9783161484100", "899")[..3], "€899.00", "confirmed"),
        ("/desk/discounts/code", &[("name", "FIVE"), ("benefit", "amount"), ("value", "500")], "€500.00", "confirmed"),
        ("/desk/gift-cards", &[("what", "sell-online"), ("amounts", "10 2500")], "€2,500.00", "confirmed_amount"),
    ];
    for (action, form, amount, field) in forms {
        let page = is_questioned(&service, action, form, amount).await;
        let confirmed = hidden(&page.text, field).expect("the confirmation");
        service.submits(action, &[form, &[(field, &confirmed)]].concat()).await;
    }
}

#[tokio::test]
async fn no_form_guesses_what_three_decimals_mean() {
    let service = Service::start_with(small_shop()).await;
    let rate = [("delivery.shown", ""), ("delivery.0.country", "AT"), ("delivery.0.price", "1.249")];
    service.posts(RATE, &rate).await.has_status(422).has_text(&["12.00"]);
    let card = [("what", "issue"), ("amount", "1.249")];
    service.posts("/desk/gift-cards", &card).await.has_status(422).has_text(&["“1.249”"]);
    let price = |value| [("key", "k"), ("what", "price"), ("value", value)];
    service.posts("/desk/books/1", &price("1.249")).await.has_status(422);
    service.follows("/desk/books/1", &price("1.249,00 €")).await.has_text(&["€1,249.00"]);
}

#[tokio::test]
async fn a_mug_and_a_code_for_free_books_are_questioned() {
    let service = Service::start_with(small_shop()).await;
    let mug = [("sku", "MUG"), ("title", "Mug"), ("price", "9"), ("units", "1")];
    service.posts("/desk/books/new", &mug).await.has_status(422).has_text(&["Is this a book?"]);
    service.submits("/desk/books/new", &[&mug[..], &[("tax_class", "standard")]].concat()).await;
    let code = [("name", "SORRY"), ("benefit", "percent"), ("value", "100")];
    service.posts("/desk/discounts/code", &code).await.has_status(422).has_text(&["again and again"]);
    service.submits("/desk/discounts/code", &[&code[..], &[("max_uses", "1")]].concat()).await;
}
