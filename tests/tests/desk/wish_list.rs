//! The Save button, and which of a visitor's lists it fills.

use crate::small_shop;
use tests::desk::sends_from;
use tests::{Cluster, Customer, assert_lacks};

const STOCK: &str = "id,title,authors,price,units\n1,Emma,Jane Austen,9.50,5\n2,Kim,Rudyard Kipling,8,0\n3,Momo,,7,1\n";

async fn start() -> Cluster {
    small_shop().stock(STOCK).start().await
}

/// Presses Save on a book's page, and returns the address of the list.
async fn save(visitor: &Customer, item: u32) -> String {
    let answer = sends_from(visitor, "/sign-in", &format!("/lists/wish?book={item}"), &[]).await;
    answer.has_status(303).header("location").into()
}

/// Returns the ids of the books to which the link in the header leads.
async fn saved_books(visitor: &Customer) -> Vec<String> {
    let list = visitor.opens("/lists/wish").await.has_status(303).header("location").to_owned();
    let page = visitor.opens(&list).await.text;
    let ids = page.split("data-item=\"").skip(1).filter_map(|rest| rest.split('"').next());
    ids.filter(|id| !id.is_empty()).map(String::from).collect()
}

async fn enter(visitor: &Customer, path: &str) {
    let credentials = [("email", "ada@example.org"), ("password", "correct horse")];
    sends_from(visitor, path, path, &credentials).await.has_status(303);
}

#[tokio::test]
async fn save_fills_one_shelf_and_never_a_friends() {
    let shop = start().await;
    let (ada, ben) = (shop.customer(), shop.customer());
    ada.opens("/lists/wish").await.has_status(200).has_text(&["Choose “Save”"]);
    let list = save(&ada, 1).await;
    assert_eq!([save(&ada, 2).await, save(&ada, 1).await], [list.clone(), list.clone()]);
    let page = ada.opens(&list).await;
    page.has_text(&["Emma Jane Austen €9.50 In stock Add to basket", "Kim Rudyard Kipling €8.00 Sold out"]);
    assert_eq!(page.text.matches("src=\"/covers/").count(), 2);
    assert_lacks(&page.text, &["name=\"item\" value=\"2\">Add to basket"]);
    sends_from(&ada, &list, "/lists/wish?book=99", &[]).await.has_status(422);

    ben.opens(&list).await.has_status(200);
    assert_ne!(save(&ben, 3).await, list);
    assert_eq!((saved_books(&ada).await, saved_books(&ben).await), (vec!["1".into(), "2".into()], vec!["3".into()]));

    sends_from(&ada, "/lists", "/lists", &[("do", "forget"), ("list", &list["/lists/".len()..])]).await.has_status(303);
    assert_ne!(save(&ada, 3).await, list);
}

#[tokio::test]
async fn saved_books_follow_a_member_to_each_device_until_they_sign_out() {
    let shop = start().await;
    let (phone, laptop) = (shop.customer(), shop.customer());
    let list = save(&phone, 1).await;
    enter(&phone, "/sign-up").await;
    save(&laptop, 2).await;
    enter(&laptop, "/sign-in").await;
    assert_eq!(save(&laptop, 3).await, list);
    assert_eq!(saved_books(&phone).await, ["1", "2", "3"]);

    sends_from(&phone, "/account", "/sign-out", &[]).await.has_status(303);
    phone.opens("/lists/wish").await.has_status(200).has_text(&["Choose “Save”"]);
}
