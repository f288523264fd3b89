//! What follows `bookend restore`: the notice on Today, data from before it, and a rehearsal.

use crate::shop_backups::{add_to_env_cfg, back_up, beside, restore};
use crate::{objection, output_text};
use std::fs;
use std::process::Output;
use tempfile::TempDir;
use tests::desk::{at_desk, sends_from, signs_in_as};
use tests::online::{API_URL, PayingShop};
use tests::service::{Service, orders, until_status};
use tests::{Cluster, Customer, assert_has, assert_lacks_wording, bookend};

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
    service.desk.wait_for_text("/desk/today", &["The shop went back to", "Count the shelf"]).await;
    assert_lacks_wording(&service.follows("/desk/restore/dismiss", &[]).await.text, &["The shop went back to"]);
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
    let new = orders(&browser, "new@example.org").await.integer("/number");
    browser.wait_for_text(&format!("/desk/orders/{new}"), &["no mail server"]).await;
    sends_from(&browser, "/desk/alarms", "/desk/alarms", &[]).await.has_text(&["Nothing was sent"]);
    assert_eq!((paying.money(&order).refunded, paying.service.subjects("new@example.org")), (0, Vec::new()));
    assert_eq!(rehearsal.bookend(&["backup"]).status.code(), Some(2));
}
