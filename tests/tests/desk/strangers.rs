//! A public shop and its visitors: the limits for unpaid copies and recipients, links in mails, fake orders, and their alarms.

use crate::{replicated_shop, small_shop};
use futures::future::join_all;
use reqwest::Method;
use serde_json::{Value, json};
use std::net::{IpAddr, SocketAddr};
use tests::online::PayingShop;
use tests::service::{Service, ada, until_status};
use tests::special_orders::{LEDGER, SUPPLIERS, orders_for};
use tests::trade::PlacedOrder;
use tests::{Answer, ApiClient, Builder, Customer, assert_has, assert_lacks, between, hidden};
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::{TcpSocket, TcpStream};

/// Book 1 has 600 copies, and book 2 has to be ordered.
const STOCK: &str = "id,isbn,title,topic,price,units,supply\n\
    1,9780306406157,The Lighthouse Ledger,novels,24.00,600,\n\
    2,9780804429573,The Quiet Comma,novels,11.00,0,Sample Press\n";
const BOT: &str = "203.0.113.66";
const ADVERTISEMENT: &str = "winner, claim your prize at https://prize.example/x";

fn public(builder: Builder) -> Builder {
    builder.env_cfg("url=http://shop.example\nalarm_after=1s\n")
}

async fn public_shop(builder: Builder) -> Service {
    Service::start_with_settings(public(builder), STOCK, &[("url", ""), SUPPLIERS]).await
}

/// Orders copies of a book through a local proxy that names the visitor's address; it names none if that is empty.
async fn order_with(service: &Service, address: &str, customer: Value, (item, copies): (u32, u32)) -> Answer {
    let body = json!({"lines": [{"item": item, "quantity": copies, "wait": item == 2}], "customer": customer});
    let key = format!("{address}/{}/{item}/{copies}", customer["email"].as_str().expect("an address"));
    let key = key.replace(' ', "");
    let request = service.shop.request(Method::POST, "frontend", "/api/v1/orders").header("Idempotency-Key", &key);
    let request = if address.is_empty() { request } else { request.header("X-Forwarded-For", address) };
    Answer::to(request.json(&body)).await
}

async fn order(service: &Service, address: &str, name: &str, line: (u32, u32)) -> Answer {
    order_with(service, address, json!({"name": name, "email": format!("{name}@example.org")}), line).await
}

async fn placed(service: &Service, answer: &Answer) -> PlacedOrder {
    PlacedOrder::from_link(service, &format!("/orders/{}", answer.has_status(201).string("/uuid"))).await
}

async fn open_at(browser: &Customer, address: &str, path: &str) -> Answer {
    browser.send(browser.request(Method::GET, path).header("X-Forwarded-For", address)).await
}

/// Sends the checkout's form for the cart of a browser at this address.
async fn check_out(browser: &Customer, address: &str, email: &str) -> Answer {
    let form = tests::Form::for_ann(&browser.opens("/checkout").await).with(&[("email", email)]).fields;
    browser.send(browser.request(Method::POST, "/checkout").header("X-Forwarded-For", address).form(&form)).await
}

#[tokio::test]
#[ignore = "slow"]
async fn one_visitor_holds_fifty_unpaid_copies_and_is_then_asked_to_contact_the_shop() {
    let service = public_shop(replicated_shop()).await;
    let attempts = (0..12).map(|nth| format!("bot{nth}")).collect::<Vec<_>>();
    let answers = join_all(attempts.iter().map(|name| order(&service, BOT, name, (1, 20)))).await;
    let accepted: Vec<&Answer> = answers.iter().filter(|answer| answer.status == 201).collect();
    assert_eq!(accepted.len(), 2, "also at the same moment");
    order(&service, BOT, "awaiting", (2, 10)).await.has_status(201);
    order(&service, BOT, "more", (2, 1)).await.is_problem(403, "order-limit");
    order(&service, BOT, "awaiting", (2, 10)).await.has_status(201);

    order(&service, "2001:db8:1:2::1", "ann", (1, 50)).await.has_status(201);
    order(&service, "2001:db8:1:2::2", "bob", (1, 1)).await.is_problem(403, "order-limit");
    order(&service, "198.51.100.7", "A.nn+again", (1, 1)).await.is_problem(403, "order-limit");

    let browser = service.shop.customer();
    browser.adds_to_cart(1, 10).await;
    let reason = "others on your network, such as a school’s, already account for 50. Please try again tomorrow";
    open_at(&browser, BOT, "/cart").await.has_text(&[reason, "shop@example.org"]);
    assert_lacks(&open_at(&browser, "198.51.100.8", "/cart").await.text, &["id=\"limit\""]);
    let refusal = check_out(&browser, BOT, "cart@example.org").await;
    refusal.has_status(403).has_text(&["Your order hasn’t been placed", reason, "shop@example.org"]);
    assert_has(&refusal.text, &["value=\"cart@example.org\""]);
    placed(&service, accepted[0]).await.mark_paid(&service).await;
    check_out(&browser, BOT, "cart@example.org").await.has_status(303);

    order(&service, BOT, "more", (1, 20)).await.is_problem(403, "order-limit");
    placed(&service, accepted[1]).await.advance(&service, "cancelled").await;
    order(&service, BOT, "more", (1, 20)).await.has_status(201);
    service.posts("/desk/settings", &[("unpaid_copies", "many")]).await.has_status(422);
    service.submits("/desk/settings", &[("unpaid_copies", "60")]).await;
    order(&service, BOT, "last", (1, 20)).await.has_status(201);
}

#[tokio::test]
#[ignore = "slow"]
async fn the_26th_pupil_reads_the_true_reason_and_staff_are_told() {
    const SCHOOL: &str = "203.0.113.7";
    let service = public_shop(small_shop()).await;
    let pupil = service.shop.customer();
    let put_in =
        |copies| pupil.request(Method::POST, "/api/v1/cart/items").json(&json!({"item": 1, "quantity": copies}));
    until_status(200, async || pupil.send(put_in(1)).await).await;
    open_at(&pupil, SCHOOL, "/checkout?book=1&quantity=51").await.has_text(&["up to 50 items at a time"]);
    for nth in 0..25 {
        order(&service, SCHOOL, &format!("pupil{nth}"), (1, 1)).await.has_status(201);
    }
    let reason = "Many people on your network have used our shop today";
    open_at(&pupil, SCHOOL, "/cart").await.has_text(&[reason]);
    check_out(&pupil, SCHOOL, "pupil25@example.org").await.has_status(403).has_text(&[reason]);
    let token = hidden(&pupil.opens("/password").await.text, "token").expect("a token");
    let reset = pupil.request(Method::POST, "/password").header("X-Forwarded-For", SCHOOL);
    let form = [("token", token.as_str()), ("email", "pupil25@example.org")];
    pupil.send(reset.form(&form)).await.has_status(429).has_text(&[reason]);
    service.desk.wait_for_text("/desk/today", &["a customer couldn’t order", "Change the limit"]).await;

    service.submits("/desk/settings", &[("unpaid_copies", "100")]).await;
    check_out(&pupil, SCHOOL, "pupil25@example.org").await.has_status(303);
    service.shows("/desk/alarms", "All is well").await;
}

#[tokio::test]
async fn a_customer_is_offered_the_unfinished_payment_that_uses_up_their_limit() {
    let shop = PayingShop::start_with_settings(public(small_shop()), STOCK, &[("url", "")]).await;
    shop.save_key(stripe_double::KEY).await;
    let browser = shop.service.shop.customer();
    shop.service.submits("/desk/settings", &[("unpaid_copies", "10")]).await;
    browser.adds_to_cart(1, 6).await;
    let customer = json!({"customer": {"name": "Ann Lee", "email": "ann@example.org", "payment": "online"}});
    let first = browser.request(Method::POST, "/api/v1/cart/checkout").header("Idempotency-Key", "first");
    let first = placed(&shop.service, &browser.send(first.header("X-Forwarded-For", BOT).json(&customer)).await).await;
    browser.adds_to_cart(1, 6).await;

    let offer = ["already account for 6. You can order 4 more now", "Pay €144.00", "Cancel that order"];
    open_at(&browser, BOT, "/cart").await.has_text(&offer);
    check_out(&browser, BOT, "ann@example.org").await.has_status(403).has_text(&offer);
    shop.cancel(&first, "1:0").await;
    assert_lacks(&open_at(&browser, BOT, "/cart").await.text, &["id=\"limit\"", "Cancel that order"]);
    check_out(&browser, BOT, "ann@example.org").await.has_status(303);
}

#[tokio::test]
async fn staff_and_tokens_have_no_limit_and_nor_has_a_shop_without_an_address() {
    let service = public_shop(small_shop()).await;
    service.submits("/desk/settings", &[("unpaid_copies", "1"), ("open_purchases", "everyone")]).await;
    orders_for(&service, "phone", &[LEDGER, LEDGER], &[]).await;
    let till = ApiClient::new(&service, "Till", "seller").await;
    let request = service.shop.request(Method::POST, "frontend", "/api/v1/orders").bearer_auth(&till.secret);
    Answer::to(request.json(&json!({"lines": [{"item": 1, "quantity": 100}]}))).await.has_status(201);
    service.shop.get("frontend", "/buy?id=1&quantity=2").await.has_status(403);

    let service = Service::start_with_stock(small_shop(), STOCK).await;
    order(&service, BOT, "school", (1, 100)).await.has_status(201);
}

#[tokio::test]
#[ignore = "slow"]
async fn a_busy_day_meets_no_limit() {
    let service = public_shop(small_shop()).await;
    let customers = (0..300).map(|nth| (format!("198.51.{}.{}", nth / 200, nth % 200), format!("customer{nth}"), 1));
    let colleagues = (0..10).map(|nth| ("192.0.2.1".to_owned(), format!("colleague{nth}"), 4));
    let all: Vec<_> = customers.chain(colleagues).chain([("192.0.2.2".into(), "school".into(), 30)]).collect();
    for part in all.chunks(32) {
        for answer in join_all(part.iter().map(|(from, name, copies)| order(&service, from, name, (1, *copies)))).await
        {
            answer.has_status(201);
        }
    }
}

#[tokio::test]
#[ignore = "slow"]
async fn a_shared_address_locks_no_customer_out_and_raises_an_alarm() {
    let service = public_shop(small_shop()).await;
    for nth in 0..30 {
        order(&service, "", &format!("local{nth}"), (1, 2)).await.has_status(201);
        order(&service, &format!("198.51.100.{nth}, 10.0.0.5"), &format!("far{nth}"), (1, 2)).await.has_status(201);
    }
    order(&service, "", "local0", (1, 49)).await.is_problem(403, "order-limit");
    service.desk.wait_for_text("/desk/alarms", &["Customers share one network address", "trusted_proxies"]).await;
}

#[tokio::test]
#[ignore = "slow"]
async fn fake_orders_are_cancelled_without_a_mail_and_their_sender_is_blocked() {
    let service = public_shop(replicated_shop()).await;
    service.submits("/desk/settings", &[("unpaid_copies", "300")]).await;
    let mut customer = ada("");
    customer["name"] = json!(ADVERTISEMENT);
    customer["address"]["street"] = json!("See prize.example 1");
    let mut fakes = Vec::new();
    for (nth, line) in [(1, 100), (1, 100), (1, 50), (2, 1)].into_iter().enumerate() {
        customer["email"] = json!(format!("stranger{nth}@example.org"));
        fakes.push(placed(&service, &order_with(&service, BOT, customer.clone(), line).await).await);
        let mail = service.mail(&format!("stranger{nth}@example.org"), "Hello,").await;
        assert_lacks(&mail.text, &["prize.example"]);
    }
    let real = placed(&service, &order(&service, "198.51.100.7", "winner", (1, 1)).await).await;
    real.mark_paid(&service).await;
    service.desk.wait_for_text("/desk/today", &["Unpaid orders are holding 250 of your 599 copies"]).await;

    let one = service.desk.opens(&format!("/desk/orders/fake?orders={}", fakes[0].short_number())).await;
    assert_has(&one.text, &["Show all 4 from that address"]);
    let found = service.shows("/desk/orders?q=winner", "Cancel as fake orders").await;
    let link = format!("/desk/orders/fake?{}", between(&found.text, "href=\"/desk/orders/fake?", "\""));
    let page = service.shows(&link, "Cancel these 4 orders as fake?").await;
    assert_has(&page.text, &["1 order has been left out because it’s already paid or packed"]);
    let mut form: Vec<_> = fakes.iter().chain([&real]).map(|order| ("order", order.short_number())).collect();
    let network = between(&page.text, "name=\"block_network\" value=\"", "\"");
    let unticked = service.shows("/desk/orders/fake?back=payment%3Dopen", "Which of these orders are fake?").await;
    assert_lacks(&unticked.text, &[" checked"]);
    service.follows("/desk/orders/fake", &form).await;
    service.shows(&fakes[0].desk, "Block the sender’s network address").await;
    form.push(("block_network", network));
    for _ in 0..2 {
        let result = service.follows("/desk/orders/fake", &form).await;
        assert_has(&result.text, &["4 fake orders were cancelled", "1 order wasn’t cancelled", "Unblock"]);
    }
    service.shop.customer().wait_for_copies(1, 599).await;
    service.shows("/desk/alarms", "All is well").await;

    order(&service, BOT, "again", (1, 1)).await.is_problem(403, "order-limit");
    order(&service, "198.51.100.8", "stranger0", (1, 2)).await.has_status(201);
    service.mail("stranger0@example.org", "Hello stranger0").await;
    let counts = [0, 1, 2, 3].map(|nth| service.subjects(&format!("stranger{nth}@example.org")).len());
    assert_eq!(counts, [2, 1, 1, 1], "only the confirmations");

    // Both can be taken back, as far as a cancellation can.
    service.submits("/desk/orders/blocked", &[("order", network)]).await;
    order(&service, BOT, "again", (1, 1)).await.has_status(201);
    service.shows(&fakes[1].desk, "This order is marked as fake").await;
    fakes[1].submit(&service, "/record", &[("what", "resend")]).await;
    service.mail("stranger1@example.org", "cancelled").await;

    assert_lacks(&page.text, &["block_email"]);
    let joke = placed(&service, &order(&service, "198.51.100.9", "joker", (1, 1)).await).await;
    service.shows(&format!("/desk/orders/fake?orders={}", joke.short_number()), "Also block joker@example.org").await;
    service.follows("/desk/orders/fake", &[("order", joke.short_number()), ("block_email", "yes")]).await;
    order(&service, "198.51.100.10", "Joker", (1, 1)).await.is_problem(403, "order-limit");
    order(&service, "198.51.100.9", "neighbour", (1, 1)).await.has_status(201);
}

/// Opens a connection from another address of this machine, and stalls in the head of its second request.
async fn stall(service: &Service) -> Option<TcpStream> {
    let socket = TcpSocket::new_v4().expect("a socket");
    socket.bind(SocketAddr::new(IpAddr::from([127, 0, 0, 66]), 0)).expect("an address of this machine");
    let mut stream = socket.connect(service.shop.roster().member("frontend")?.listen_address(false)).await.ok()?;
    stream.write_all(b"GET /healthz HTTP/1.1\r\nHost: x\r\n\r\n").await.ok()?;
    stream.read(&mut [0; 2048]).await.ok().filter(|length| *length > 0)?;
    stream.write_all(b"GET /healthz HTTP/1.1\r\nX-Slow: ").await.ok()?;
    Some(stream)
}

#[tokio::test]
#[ignore = "slow"]
async fn a_customer_orders_and_pays_while_a_stranger_hoards_mails_and_holds_connections() {
    let shop = PayingShop::start_with_settings(public(small_shop()), STOCK, &[("url", "")]).await;
    shop.save_key(stripe_double::KEY).await;
    let service = &shop.service;
    let names: Vec<String> = (0..60).map(|nth| format!("stranger{nth}")).collect();
    let hoarding = join_all(names.iter().take(6).map(|name| order(service, BOT, name, (1, 100))));
    let mailing = join_all(names.iter().map(|name| order(service, BOT, name, (1, 1))));
    let stalling = join_all((0..600).map(|_| stall(service)));
    let buying = async {
        let customer = json!({"name": "Ann Lee", "email": "ann@example.org", "payment": "online"});
        shop.pay(&placed(service, &order_with(service, "198.51.100.7", customer, (1, 1)).await).await).await;
        service.mail("ann@example.org", "Hello Ann Lee").await;
    };
    let (hoarded, mailed, stalled, ()) = futures::join!(hoarding, mailing, stalling, Box::pin(buying));
    let accepted = |answers: &[Answer]| answers.iter().filter(|answer| answer.status == 201).count();
    assert_eq!((accepted(&hoarded), accepted(&mailed)), (0, 25));
    assert!(stalled.iter().any(Option::is_some), "the stranger had connections");
}

#[tokio::test]
async fn a_payment_with_a_test_card_does_not_lift_the_limit() {
    let shop = PayingShop::start_with_settings(public(small_shop()), STOCK, &[("url", "")]).await;
    shop.save_key(stripe_double::KEY).await;
    let service = &shop.service;
    let customer = json!({"name": "Bot", "email": "bot@example.org", "payment": "online"});
    let hoard = placed(service, &order_with(service, BOT, customer, (1, 50)).await).await;
    shop.pay(&hoard).await;
    order(service, BOT, "more", (1, 1)).await.is_problem(403, "order-limit");
    let result = service.follows("/desk/orders/fake", &[("order", hoard.short_number())]).await;
    assert_has(&result.text, &["1 fake order was cancelled"]);
}

#[tokio::test]
async fn the_checklist_asks_for_a_test_mail_to_an_outside_address() {
    const PAGE: &str = "/desk/settings/test-mail";
    let service = Service::start_with(small_shop()).await;
    service.shows("/desk/settings/checklist", "<li data-step=\"outside-mail\">").await;
    for wrong in ["", "shop@example.org"] {
        service.posts(PAGE, &[("to", wrong)]).await.has_status(422);
    }
    service.posts(PAGE, &[("to", " owner@mail.example ")]).await.has_text(&["SPF and DKIM", "It arrived in my inbox"]);
    service.mail("owner@mail.example", "Corner Books").await;
    let checklist = service.follows("/desk/settings/checklist", &[("set", "mail-arrived")]).await;
    assert_has(&checklist.text, &["<li class=\"done\" data-step=\"outside-mail\">"]);
}

#[tokio::test]
async fn a_test_payment_gets_no_books_out_of_a_public_shop() {
    let settings = [("url", ""), ("stripe_key", stripe_double::KEY)];
    let shop = PayingShop::start_with_settings(public(small_shop()), STOCK, &settings).await;
    let service = &shop.service;
    let api = ApiClient::new(service, "Till", "seller").await;
    let collection = shop.order(&[(1, 1)]).await;
    let delivery = shop.order_delivery(&[(1, 2)], "ada@example.org").await;
    shop.pay(&collection).await;
    shop.pay(&delivery).await;

    for order in [&collection, &delivery] {
        let path = |step| format!("/orders/{}/{step}", order.short_number());
        api.post(&path("pack"), &json!({})).await.has_status(409).has_text(&["paid with a test card"]);
        api.post(&path("ship"), &json!({})).await.has_status(409);
        let page = service.posts(&order.desk, &[("to", "packed")]).await;
        page.has_status(409).has_text(&["its books can’t leave the shop"]);
        tests::assert_lacks_wording(&page.text, &["Mark as packed"]);
        order.advance(service, "cancelled").await;
    }
}
