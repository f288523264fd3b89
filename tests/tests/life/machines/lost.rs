//! A machine is gone for good, and one step takes it out of the shop.

use super::{CUSTOMERS, Shop, four_machines};
use std::fs;
use std::time::Duration;
use tempfile::TempDir;
use tests::desk::{sends_form, signs_in_as};
use tests::{Customer, assert_has, wait_until};

/// The first machine has the plain frontend, the deciding catalog and most cart replicas.
const REPLICAS: [(&str, u8); 9] = {
    let [a, b, c, d, e, f] = super::TWO;
    [a, b, c, d, e, f, ("cartA", 1), ("cartB", 2), ("cartC", 1)]
};

/// Opens a shop with ten copies, and sells one at each frontend.
fn open() -> Shop {
    let shop = Shop::new(four_machines(), &REPLICAS, TempDir::with_prefix("bookend-machines-").expect("a folder"));
    shop.succeeds(1, &["--here", "up", "--stock", &shop.write_stock([(1, 10)])]);
    shop.copy_secrets();
    shop.succeeds(2, &["--here", "up"]);
    assert_eq!((shop.sells("frontend"), shop.sells("frontendB")), (2, 2));
    shop
}

fn sells_the_rest(shop: &Shop, frontend: &str, machine: u8) {
    assert_has(&shop.succeeds(machine, &["checked"]), &["everything is on sale"]);
    let url = shop.url(frontend);
    shop.machines.run(CUSTOMERS, async || {
        let customer = Customer::from_address(url);
        customer.adds_to_cart(1, 1).await;
        for _ in 0..8 {
            customer.buys(1, 1).await.expect("a copy is left");
        }
        customer.buys(1, 1).await.expect_err("all ten are sold");
    });
    shop.succeeds(machine, &["status"]);
}

#[test]
fn one_command_takes_the_first_machine_out_with_namespaces() {
    let shop = open();
    let (status, output) = shop.bookend(2, &["host", "lost", "10.77.0.1", "--yes"]);
    assert!(status == Some(2) && output.contains("is responding, so its machine is not lost"), "{output}");
    shop.machines.lose(1);
    let (status, output) = shop.bookend(2, &["catalog", "retire", "catalogA"]);
    assert!(status == Some(1) && output.contains("bookend host lost 10.77.0.1"), "{output}");
    let (status, output) = shop.bookend(2, &["host", "lost", "10.77.0.1"]);
    assert!(status == Some(1) && output.contains("nothing was changed"), "{output}");

    // The first run ends just before it would change env.cfg.
    let env_cfg = shop.folder.path().join("env.cfg");
    let before = fs::read_to_string(&env_cfg).expect("read");
    assert_has(&shop.succeeds(2, &["host", "lost", "10.77.0.1", "--yes"]), &["took over", "The shop is checking"]);
    fs::write(&env_cfg, before).expect("written");
    shop.succeeds(2, &["--here", "down"]);
    shop.bookend(2, &["--here", "up"]);
    for _ in 0..2 {
        assert_has(&shop.succeeds(2, &["host", "lost", "10.77.0.1", "--yes"]), &["The machine is out of the shop."]);
    }
    sells_the_rest(&shop, "frontendB", 2);
}

#[test]
fn the_desk_takes_a_lost_machine_out_with_namespaces() {
    const PAGE: &str = "/desk/machines/10.77.0.2/lost";
    let shop = open();
    let token = fs::read_to_string(shop.data(1).join("operator.token")).expect("a token");
    shop.machines.lose(2);
    let url = shop.url("frontend");
    shop.machines.run(CUSTOMERS, async || {
        let owner = Customer::from_address(url);
        signs_in_as(&owner, "Ann", token.trim()).await.has_status(303);
        owner.wait_for_text("/desk/today", &["If the machine is gone for good"]).await;
        let page = owner.wait_for_text(PAGE, &["Take the machine out"]).await;
        sends_form(&owner, &page, PAGE, &[]).await.has_status(422).has_text(&["Tick the box first."]);
        sends_form(&owner, &page, PAGE, &[("never_again", "yes")]).await.has_status(303);
        wait_until(Duration::from_mins(1), "the machine is out", async || {
            let output = fs::read_to_string(shop.data(1).join("logs/lost-10.77.0.2.txt")).unwrap_or_default();
            if output.contains("The machine is out of the shop.") { Ok(()) } else { Err(output) }
        })
        .await;
        owner.wait_for_text(PAGE, &["no longer part of the shop"]).await;
        owner.wait_for_text("/desk/today", &["One of the shop’s machines is gone.", "Finish checking"]).await;
    });
    sells_the_rest(&shop, "frontend", 1);
}
