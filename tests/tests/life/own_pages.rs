//! The pages that staff write outlast a lost cart replica and the loss of all data.

use std::fs;
use tests::commands::{back_up, restore};
use tests::desk::{at_desk, sends_file, sends_from, with_file};
use tests::{Cluster, between, hidden, repository};

#[tokio::test]
async fn a_page_and_its_picture_survive_a_killed_cart_replica_and_a_restore() {
    let shop = Cluster::builder().carts(3).in_files().start().await;
    let desk = at_desk(&shop, "Ann").await;
    let created = sends_from(&desk, "/desk/pages", "/desk/pages", &[("title", "Events"), ("books", "2")]).await;
    let editor = created.has_status(303).header("location").replace("?done=created", "");

    shop.kill("cartA").await;
    let token = hidden(&desk.opens(&editor).await.text, "token").expect("a token");
    let photo = fs::read(repository().join("tests/data/logo-square.jpg")).expect("a picture");
    let fields: [(&str, &[u8]); 5] = [
        ("token", token.as_bytes()),
        ("picture_file", &photo),
        ("text", b"A reading on Friday."),
        ("note-2", b"Bring a friend."),
        ("do", b"publish"),
    ];
    sends_file(&desk, &format!("{editor}/upload"), with_file(&fields, "picture_file", "shop.jpg"))
        .await
        .has_status(303);
    let is_whole = async || {
        let page = shop.customer().wait_for_text("/pages/events", &["A reading on Friday.", "Bring a friend."]).await;
        let picture = format!("/static/brand/{}", between(&page.text, "src=\"/static/brand/", "\""));
        assert_eq!(shop.get("frontend", &picture).await.has_status(200).header("content-type"), "image/jpeg");
    };

    // A frontend that starts now reads from the replica that has missed the change, and from one other.
    shop.restart("cartA").await;
    shop.kill("cartB").await;
    shop.kill("frontend").await;
    shop.restart("frontend").await;
    is_whole().await;

    shop.restart("cartB").await;
    let file = back_up(&shop).await;
    shop.closes().await;
    restore(&shop, &[&file]).await;
    shop.opens().await;
    is_whole().await;
}
