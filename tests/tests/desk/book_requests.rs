//! "Ask us to find it".

use crate::small_shop;
use tests::service::{Service, text_and_files};
use tests::{Answer, Customer, hidden};

const STOCK: &str = "id,title,sku,price\n1,Kim,K1,5\n";

async fn asks(customer: &Customer, book: &str, email: &str) -> Answer {
    let token =
        hidden(&customer.wait_for_page("/find?q=qqqq", "Ask us to find it").await.text, "token").expect("a token");
    customer.posts("/find/ask", &[("token", &token), ("book", book), ("name", "Ada"), ("email", email)]).await
}

#[tokio::test]
async fn a_request_is_mailed_to_the_shop_alone_and_within_a_limit() {
    let service = Service::start_with_settings(small_shop(), STOCK, &[("language", "en")]).await;
    let customer = service.shop.customer();
    let refused = asks(&customer, "Mort", "ada@example").await;
    assert!(refused.has_status(422).text.contains(r#"value="Mort""#), "{refused}");
    asks(&customer, " ", "ada@example.org").await.has_status(422).has_text(&["which book"]);

    let sent = asks(&customer, "Node.js <b>in</b> Action", "ada@example.org").await;
    sent.has_status(200).has_text(&["Thank you for your request", "email you at ada@example.org"]);
    let mail = service.mail("shop@example.org", "Subject: Book request: Node[.]js").await;
    tests::assert_has(&mail.text, &["Reply-To: ada@example.org"]);
    let (text, _) = text_and_files(&mail);
    tests::assert_has(&text, &["Book: Node[.]js <b>in</b> Action", "Name: Ada", "mailto:ada@example.org"]);
    assert_eq!(service.subjects("ada@example.org"), [""; 0]);

    for nth in 2..=10 {
        asks(&customer, &format!("Book {nth}"), "ada@example.org").await.has_status(200);
    }
    asks(&customer, "One more", "ada@example.org").await.has_status(429).has_text(&["wasn’t sent", "shop@example.org"]);
}

#[tokio::test]
async fn a_shop_without_a_mail_server_names_its_address_instead() {
    let service = Service::start_with_settings(small_shop(), STOCK, &[("smtp", "")]).await;
    for path in ["/find?q=qqqq", "/find/ask"] {
        let page = service.shop.customer().wait_for_page(path, "mailto:shop@example.org").await;
        assert!(!page.text.contains(r#"action="/find/ask""#), "{page}");
    }
}
