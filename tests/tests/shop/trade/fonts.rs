//! Invoices on a machine without fonts.

use serde_json::json;
use tests::service::{Service, text_and_files};
use tests::trade::{EMAIL, PlacedOrder};
use tests::{Cluster, assert_has, assert_lacks, between};

#[tokio::test]
async fn without_a_font_the_customer_gets_the_page_and_staff_are_told() {
    let nowhere = tempfile::tempdir().expect("a directory");
    let nowhere = nowhere.path().to_string_lossy();
    let builder = Cluster::builder().variable("XDG_DATA_DIRS", &nowhere).variable("HOME", &nowhere);
    let service = Service::start_with(builder).await;
    service.submits("/desk/settings", &[("url", "https://shop.example.org/")]).await;
    let order = PlacedOrder::place_for(&service, &[(1, 1)], Some(json!({"name": "山田 太郎", "email": EMAIL}))).await;
    order.advance(&service, "packed").await;
    let (text, files) = text_and_files(&service.mail(EMAIL, "Subject: Ready for collection").await);
    assert_eq!((files.len(), text.contains("attached")), (0, false), "{text}");
    let path = between(&text, "read and print here:\r\nhttps://shop.example.org", "\r\n");
    let page = service.shop.customer().opens(path).await;
    assert_has(&page.has_status(200).text, &["山田 太郎", "print this page"]);
    assert_lacks(&page.text, &[".pdf"]);
    let file = service.shop.customer().opens(&format!("{path}.pdf")).await;
    assert_eq!(file.has_status(303).header("location"), path);
    for path in [order.desk.as_str(), "/desk/today"] {
        assert_has(&service.shows(path, "Install fonts-noto-cjk,").await.text, &["山 (U+5C71)"]);
    }
}
