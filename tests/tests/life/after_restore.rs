//! What follows `bookend restore`: the notice on Today, data from before it, and a rehearsal.

use crate::objection;
use crate::shop_backups::add_to_env_cfg;
use std::fs;
use std::process::Output;
use stripe_double::{Fault, Operation, Times};
use tempfile::TempDir;
use tests::commands::{back_up, beside, count_book, finish_checking, output_text, restore};
use tests::desk::{at_desk, sends_from, signs_in_as};
use tests::gift_cards::{GiftCard, order, order_body, send_order};
use tests::online::{API_URL, PayingShop};
use tests::service::{STOCK, Service, orders, until_status};
use tests::trade::{EMAIL, PlacedOrder};
use tests::{Cluster, Customer, ShiftedClock, assert_has, assert_lacks, assert_lacks_wording, bookend, new_gift_list};

#[tokio::test]
async fn a_restore_keeps_settings_is_shown_on_today_and_refuses_older_data() {
    let mut service = Service::start_with(Cluster::builder().catalogs(2).in_files()).await;
    let shop = &service.shop;
    let env_cfg = beside(shop, "env.cfg");
    let replicas = fs::read_to_string(&env_cfg).expect("read");
    add_to_env_cfg(shop, "alarm_after=7m\n");
    let file = back_up(shop).await;
    shop.closes().await;
    fs::write(&env_cfg, &replicas).expect("written");
    fs::rename(shop.data_of("catalogA"), beside(shop, "old")).expect("moved");
    assert_has(&restore(shop, &[&file]).await, &["added to your env.cfg: alarm_after."]);
    assert_eq!(fs::read_to_string(&env_cfg).expect("read"), replicas + "alarm_after=7m\n");

    fs::rename(beside(shop, "old"), shop.data_of("catalogB")).expect("moved");
    assert_has(&objection(shop, &["catalog", "serve", "--name", "catalogB"]).await, &["is from before the restore"]);
    shop.wipe("catalogB");
    shop.opens().await;
    service.desk = at_desk(shop, "Ann").await;
    service.desk.wait_for_text("/desk/today", &["The shop has gone back to a backup", "Count your stock."]).await;
    finish_checking(shop).await;
    assert_lacks_wording(&service.desk.opens("/desk/today").await.text, &["The shop has gone back to a backup"]);
}

/// Release 0.7 recorded a restore only in a file, and showed a notice until an administrator dismissed it.
#[tokio::test]
async fn an_open_notice_of_an_earlier_release_becomes_a_check() {
    for is_dismissed in [false, true] {
        let shop = Cluster::builder().carts(0).in_files().bare();
        fs::create_dir_all(shop.paths().root()).expect("a folder");
        fs::write(shop.paths().secrets().join("restore.token"), "1790000002000 1790000001000\n").expect("written");
        if is_dismissed {
            fs::write(shop.paths().root().join("restore-1790000002000-dismissed"), "").expect("written");
        }
        tests::commands::done(
            &shop,
            "catalog",
            &["init", "--name", "catalogA", "--seed", &shop.seed().to_string_lossy()],
        )
        .await;
        shop.opens().await;
        shop.customer().buys(1, 1).await.expect("the shop has been selling since");
        assert_eq!(tests::commands::succeeds(&shop, &["checked"]).await.contains("The check has ended"), !is_dismissed);
    }
}

#[tokio::test]
async fn gift_cards_are_frozen_until_the_check_ends() {
    let mut service = Service::start_with(Cluster::builder().in_files()).await;
    let shop = &service.shop;
    let card = GiftCard::issue(shop, 5000).await;
    card.spend(shop, "kept", 1000).await.has_status(200);
    let file = back_up(shop).await;
    card.spend(shop, "lost", 2500).await.has_status(200);
    let missing = GiftCard::issue(shop, 700).await;
    shop.closes().await;
    restore(shop, &[&file]).await;
    shop.opens().await;
    service.desk = at_desk(shop, "Ann").await;

    service.desk.wait_for_text("/desk/today", &["codes with limited uses can’t be spent"]).await;
    card.wait_for_balance(shop, 4000).await;
    card.spend(shop, "frozen", 1).await.is_problem(503, "balances-unavailable");
    let with_card = order_body(&[(1, 1)], &[&card]);
    send_order(&shop.customer(), "frozen", &with_card).await.is_problem(503, "balances-unavailable");

    let key = ("key", "00000000-0000-4000-8000-000000000001");
    for _ in 0..2 {
        service.submits(&card.desk(), &[("what", "spend-lost"), key, ("amount", "25")]).await;
    }
    card.wait_for_balance(shop, 1500).await;
    let issue = [("what", "issue"), key, ("amount", "7"), ("origin", "replacement")];
    service.posts("/desk/gift-cards", &issue).await.has_status(422).has_text(&["enter its own code"]);
    service.submits("/desk/gift-cards", &[&issue[..], &[("own_code", &missing.code)]].concat()).await;
    assert_eq!(GiftCard::from_code(shop, &missing.code).await.id, missing.id);

    finish_checking(shop).await;
    assert_eq!(order(shop, 201, &with_card).await.integer("/gift_card_cents"), 1070);
}

#[tokio::test]
async fn payments_that_a_restore_has_lost_are_listed_for_staff() {
    const PAGE: &str = "/desk/today/lost-payments";
    let paying = PayingShop::start_with(Cluster::builder().in_files()).await;
    let shop = &paying.service.shop;
    let kept = paying.order(&[(1, 1)]).await;
    let file = back_up(shop).await;
    let kept_payment = paying.pay(&kept).await;
    // The restore also undoes this change of the shop's address.
    paying.service.submits("/desk/settings", &[("url", "https://new.example")]).await;
    let lost = paying.order(&[(1, 2)]).await;
    let lost_payment = paying.pay(&lost).await;
    let late = paying.order_delivery(&[(1, 1)], "late@example.org").await;
    paying.session(&late).await;
    shop.closes().await;
    restore(shop, &[&file]).await;
    shop.opens().await;

    let page = shop.customer().wait_for_text(&lost.link, &["please don’t pay again"]).await;
    page.has_status(404);
    assert!(page.text.find("pay again") < page.text.find("copied the whole link"), "the apology comes first");
    let desk = at_desk(shop, "Ann").await;
    assert_has(&desk.wait_for_text("/desk/today", &["payments without an order"]).await.text, &[PAGE]);
    paying.wait_for_order(&kept, "the payment is found again", |json| json["paid_cents"] == 1070).await;
    let page = desk.wait_for_text(PAGE, &["€21.40", EMAIL, &lost_payment, "Not refunded."]).await;
    page.has_text(&[&format!("Order {}", lost.short_number()), "Payment page opened on"]);
    assert_lacks(&page.text, &[&kept_payment, "late@example.org"]);

    paying.pay_and_leave(&late).await;
    paying.stripe.refund_in_dashboard(&lost_payment, 2140).expect("a refund");
    desk.wait_for_text(PAGE, &["late@example.org", "Total refunded to the card: €21.40"]).await;

    paying.stripe.inject(Fault::RateLimit, Operation::ListSessions, Times::UntilCleared);
    desk.wait_for_text(PAGE, &["couldn’t get the list of payments from Stripe"]).await;
}

/// The folder of a rehearsal, and the address at which it could reach the payment provider.
struct Rehearsal(TempDir, String);

impl Rehearsal {
    fn bookend(&self, arguments: &[&str]) -> Output {
        let mut command = bookend().command();
        command.current_dir(&self.0).env_remove("ENV_CFG").env_remove("DATA_DIR").env(API_URL, &self.1);
        command.args(arguments).output().expect("it runs")
    }
}

impl Drop for Rehearsal {
    fn drop(&mut self) {
        self.bookend(&["down"]);
    }
}

#[tokio::test]
async fn a_rehearsal_runs_beside_the_shop_and_sends_nothing() {
    let paying = PayingShop::start_with(Cluster::builder()).await;
    let Service { shop, .. } = &paying.service;
    let order = paying.order(&[(1, 1)]).await;
    paying.pay(&order).await;
    let file = back_up(shop).await;
    assert_has(&objection(shop, &["restore", "--rehearsal", &file]).await, &["needs an empty folder"]);

    let rehearsal = Rehearsal(TempDir::new().expect("a folder"), paying.stripe.url().to_owned());
    assert_has(&output_text(&rehearsal.bookend(&["restore", "--rehearsal", &file])), &["Orders: 1."]);
    let env_cfg = rehearsal.0.path().join("env.cfg");
    let lines = fs::read_to_string(&env_cfg).expect("read");
    let receiver = std::net::TcpListener::bind("127.0.0.1:0").expect("a free port");
    receiver.set_nonblocking(true).expect("a socket");
    let address = receiver.local_addr().expect("an address");
    let urls =
        format!("alarm_url=http://{address}\nwebhook_url=http://{address}\nwebhook_secret=whsec_{}=\n", "A".repeat(43));
    fs::write(&env_cfg, lines + &urls).expect("written");
    let output = output_text(&rehearsal.bookend(&["up"]));
    let url = output.lines().find_map(|line| line.strip_prefix("The shop:")).expect(&output);
    let browser = Customer::from_address(url.trim().trim_end_matches('/').to_owned());
    let notice = ["Rehearsal: this is a copy"];
    browser.opens("/desk/sign-in").await.has_text(&notice);
    signs_in_as(&browser, "Ann", shop.secrets().operator.expose()).await.has_status(303);
    for path in ["/", "/no-such-page", &order.link, "/desk/today"] {
        browser.opens(path).await.has_text(&notice);
    }
    until_status(303, async || browser.posts(&format!("{}/cancel", order.link), &[("keep", "1:0")]).await).await;
    // This page asks the provider for the refund, and waits for it.
    browser.opens(&order.link).await.has_status(200);
    let new = orders(&browser, "new@example.org").await.integer("/number");
    browser.wait_for_text(&format!("/desk/orders/{new}"), &["no mail server"]).await;
    sends_from(&browser, "/desk/alarms", "/desk/alarms", &[]).await.has_text(&["Nothing was sent"]);
    assert_eq!((paying.money(&order).refunded, paying.service.subjects("new@example.org")), (0, Vec::new()));
    assert_eq!(rehearsal.bookend(&["backup"]).status.code(), Some(2));
    // A real shop looks for changed orders every second.
    tokio::time::sleep(std::time::Duration::from_secs(2)).await;
    receiver.accept().expect_err("the rehearsal has called a webhook");
}

#[tokio::test]
async fn overdue_orders_of_a_backup_wait_until_the_check_ends() {
    let clock = ShiftedClock::new(0).expect("a clock");
    let settings = [("collection_payments", "in-advance")];
    let mut service = Service::start_with_settings(Cluster::builder().in_files().clock(&clock), STOCK, &settings).await;
    let customer = serde_json::json!({"name": "Ann Lee", "email": EMAIL, "payment": "in-advance"});
    let old = PlacedOrder::place_for(&service, &[(1, 1)], Some(customer.clone())).await;
    let shop = &service.shop;
    let file = back_up(shop).await;
    shop.closes().await;
    restore(shop, &[&file]).await;
    shop.opens().await;
    count_book(shop, 2, 1).await;
    PlacedOrder::place_for(&service, &[(2, 1)], Some(customer)).await;
    shop.closes().await;
    clock.set(40 * 24 * 3600);
    shop.opens().await;
    service.mail(EMAIL, "not paid in time").await;
    assert_eq!(
        PlacedOrder::from_link(&service, &old.link).await.json["fulfilment"],
        "placed",
        "only the new order has lapsed"
    );
    service.desk = at_desk(shop, "Ann").await;
    finish_checking(shop).await;
    service.mail(EMAIL, &old.subject("Order cancelled, as it was not paid in time")).await;
}

#[tokio::test]
async fn after_a_restore_a_gift_stays_given_and_the_link_of_a_lost_one_is_not_reused() {
    let shop = Cluster::builder().in_files().start().await;
    let (_, early) = new_gift_list(&shop.customer(), "4").await;
    let (_, late) = new_gift_list(&shop.customer(), "4").await;
    let page_of = |to_give: &str| format!("/checkout?list={}&book=4", to_give.trim_start_matches("/lists/"));
    // The form comes from the checkout that still has one.
    let give = async |to_give: &str| {
        let giver = shop.customer();
        let form = tests::Form::for_ann(&giver.opens(&page_of(&late)).await);
        tests::Form { action: page_of(to_give), ..form }.send(&giver).await
    };
    give(&early).await.has_status(303);
    let file = back_up(&shop).await;
    let lost = give(&late).await;
    shop.closes().await;
    restore(&shop, &[&file]).await;
    shop.opens().await;
    finish_checking(&shop).await;
    give(&early).await.has_status(409);
    assert_ne!(give(&late).await.has_status(303).headers["location"], lost.has_status(303).headers["location"]);
}
