//! What begins and ends with an account: passwords, lists and API tokens.

use crate::small_shop;
use reqwest::Method;
use serde_json::{Value, json};
use tests::desk::{sends_from, signs_in_as};
use tests::service::{Service, until_status};
use tests::{Answer, ApiClient, Customer, between, hidden};

const PASSWORD: &str = "correct horse";

async fn sign_up(browser: &Customer, email: &str, password: &str) -> Answer {
    sends_from(browser, "/sign-up", "/sign-up", &[("email", email), ("password", password)]).await
}

/// Makes a list with book 1 on the page of all lists, and returns its address.
async fn new_list(browser: &Customer) -> String {
    let fields = [("do", "make"), ("name", "Summer"), ("what", "1")];
    let list = sends_from(browser, "/lists", "/lists", &fields).await.has_status(303).header("location").to_owned();
    browser.opens(&list).await.has_status(200);
    list
}

#[tokio::test]
async fn a_common_password_is_refused_wherever_a_customer_chooses_one() {
    let service = Service::start_with(small_shop()).await;
    let ann = service.shop.customer();
    for common in ["password", "Corner Books 2027", "annabelle123"] {
        sign_up(&ann, "annabelle@example.org", common).await.has_status(422).has_text(&["too easy to guess"]);
    }
    let body = json!({"email": "annabelle@example.org", "password": "password"});
    ann.send(ann.request(Method::POST, "/api/v1/accounts").json(&body))
        .await
        .is_problem(422, "invalid")
        .has_text(&["too easy to guess"]);

    sign_up(&ann, "annabelle@example.org", PASSWORD).await.has_status(303);
    let change = sends_from(&ann, "/account", "/account/password", &[("old", PASSWORD), ("new", "password")]).await;
    change.has_status(422).has_text(&["too easy to guess"]);
}

#[tokio::test]
async fn deleting_an_account_empties_only_the_lists_that_it_made() {
    let service = Service::start_with(small_shop()).await;
    let fran = service.shop.customer();
    let wish_list = sends_from(&fran, "/sign-in", "/lists/wish?book=1", &[]).await.header("location").to_owned();
    let friends = [wish_list, new_list(&fran).await];
    let has_book = async |list: &str| {
        let list = service.shop.customer().get(&format!("/api/v1{list}")).await;
        list.json()["object"]["items"]["1"] != Value::Null
    };

    for is_deleted_by_staff in [false, true] {
        let ann = service.shop.customer();
        ann.opens(&friends[0]).await.has_status(200);
        let as_guest = new_list(&ann).await;
        sign_up(&ann, "ann@example.org", PASSWORD).await.has_status(303);
        ann.opens(&friends[1]).await.has_status(200);
        let by_program = format!("/lists/{}", uuid::Uuid::new_v4());
        let body = json!({"object": {"type": "counters", "items": {"1": {"count": 1}}}});
        ann.send(ann.request(Method::PUT, &format!("/api/v1{by_program}")).json(&body)).await.has_status(200);
        let own = [as_guest, new_list(&ann).await, by_program];

        if is_deleted_by_staff {
            service
                .posts("/desk/customers/account", &[("q", "ann@example.org"), ("do", "delete")])
                .await
                .has_status(200);
        } else {
            let fields = [("password", PASSWORD), ("item", "lists")];
            sends_from(&ann, "/account/delete", "/account/delete", &fields).await.has_status(303);
        }
        for list in &friends {
            assert!(has_book(list).await, "a friend's list was emptied");
        }
        for list in &own {
            assert!(!has_book(list).await, "an own list was kept");
        }
    }
}

#[tokio::test]
async fn api_tokens_end_with_their_administrator_unless_another_takes_them_over() {
    let mut service = Service::start_with(small_shop()).await;
    let saves_account = async |service: &Service, name, role| {
        service.submits("/desk/staff", &[("name", name), ("password", PASSWORD), ("role", role)]).await;
    };
    let signs_in = async |service: &mut Service, name| {
        service.desk = service.shop.customer();
        until_status(303, async || signs_in_as(&service.desk, name, PASSWORD).await).await;
    };
    saves_account(&service, "Ann", "administrator").await;
    saves_account(&service, "Bo", "administrator").await;
    signs_in(&mut service, "Bo").await;
    let app = ApiClient::new(&service, "App", "manager").await.secret;
    let till = ApiClient::new(&service, "Till", "seller").await.secret;
    signs_in(&mut service, "Ann").await;
    let own = ApiClient::new(&service, "Labels", "reader").await.secret;
    let statuses = async || {
        let reads = |secret| {
            Answer::to(service.shop.request(Method::GET, "frontend", "/api/v1/desk/orders").bearer_auth(secret))
        };
        [reads(&app).await.status, reads(&till).await.status, reads(&own).await.status]
    };
    assert_eq!(statuses().await, [200, 200, 200]);

    saves_account(&service, "Bo", "seller").await;
    assert_eq!(statuses().await, [401, 401, 200]);
    saves_account(&service, "Bo", "administrator").await;
    assert_eq!(statuses().await, [200, 200, 200]);
    service.submits("/desk/staff", &[("name", "Bo"), ("remove", "true")]).await;
    assert_eq!(statuses().await, [401, 401, 200]);

    let page = service.desk.opens("/desk/tokens").await;
    let id = hidden(between(&page.text, "<bdi>Till</bdi>", "</li>"), "take_over").expect("a button");
    service.follows("/desk/tokens", &[("take_over", &id)]).await.has_text(&["The token is yours now"]);
    // Another person of that name doesn't bring the tokens back.
    saves_account(&service, "Bo", "administrator").await;
    assert_eq!(statuses().await, [401, 200, 200]);
}
