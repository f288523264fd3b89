//! Sales tax from a table of ZIP codes.

use super::checkout::{TO_PORTLAND, open_checkout};
use super::{BUYER, MADISON, MILWAUKEE, PORTLAND, SETTINGS, STOCK, Town, order, reload, start, upload};
use crate::replicated_shop;
use crate::trade::checkout::submit;
use serde_json::Value;
use std::fmt::Write as _;
use tests::service::Service;
use tests::trade::PlacedOrder;
use tests::{assert_lacks, between};

const PAGE: &str = "/desk/settings/zip-rates";
const TABLE: &str = "State,ZipCode,EstimatedCombinedRate\nWI,53703,0.055\nWI,53202,0.079\nOR,97201,0\nMA,2134,0.0625\n";

/// Uploads a table, and puts it in force.
async fn use_table(service: &Service, file: &str) {
    let preview = upload(service, PAGE, file).await;
    service.submits(PAGE, &[("table", between(&preview.has_status(200).text, "name=\"table\" value=\"", "\""))]).await;
}

fn tax_cents(order: &Value) -> u64 {
    order["taxes"].as_array().expect("taxes").iter().filter_map(|tax| tax["tax_cents"].as_u64()).sum()
}

/// The tax on a book for $20 by Priority for $10.
async fn tax_in(service: &Service, town: Town) -> u64 {
    tax_cents(&order(service, town, "Priority").await.json)
}

#[tokio::test]
async fn each_customer_pays_the_rate_of_their_zip_code() {
    let service = start().await;
    let earlier = order(&service, MILWAUKEE, "Priority").await;
    let refused = upload(&service, PAGE, "ZIP,Rate\n53703,5.5\n53202,79").await;
    refused.has_status(422).has_text(&["Nothing was changed", "Row 3: “79” isn’t a tax rate"]);
    upload(&service, PAGE, TABLE).await.has_text(&["53703: 5.5%", "Applies in WI", "no rate there MA, OR"]);
    assert_eq!(tax_in(&service, MILWAUKEE).await, 150, "a preview changes nothing");

    use_table(&service, TABLE).await;
    service.submits("/desk/settings", &[("vat", "US-WI 5\nUS 0")]).await;
    let unlisted = ["Eau Claire", "WI", "54701"];
    let untaxed_state = ["Boston", "MA", "02134"];
    let slip = ["Madison", "WI", "97201"];
    for (town, cents) in
        [(MADISON, 165), (MILWAUKEE, 237), (PORTLAND, 0), (unlisted, 150), (untaxed_state, 0), (slip, 150)]
    {
        assert_eq!(tax_in(&service, town).await, cents, "{town:?}");
    }
    assert_eq!(tax_cents(&PlacedOrder::place(&service, &[(1, 1)], None).await.json), 110, "the shop's own code");
    let buyer = service.shop.customer();
    let page = open_checkout(&buyer, 1, "Priority").await;
    assert_lacks(&page.text, &["another state"]);
    let page = submit(&buyer, &page, &[&TO_PORTLAND[..7], &[("postal_code", "53202"), ("update", "1")]]).await;
    page.has_text(&["This ZIP code seems to be in another state"]);
    service.desk.opens("/desk/settings/tax").await.has_text(&["ZIP code (4 in use)"]);
    upload(&service, PAGE, "State,ZIP,Rate\nWI,53703,5.5").await.has_text(&["go back to their state’s rate 1"]);
    upload(&service, PAGE, "").await.has_status(422).has_text(&["The file is empty"]);
    earlier.pack_and_read_invoice(&service).await;
    assert_eq!(tax_cents(&reload(&service, &earlier).await), 150, "the agreed total stays");
}

#[tokio::test]
async fn the_download_follows_a_new_address_and_adds_up_after_an_erasure() {
    let service = start().await;
    use_table(&service, TABLE).await;
    let (moved, erased) = (order(&service, MADISON, "Priority").await, order(&service, MADISON, "Priority").await);
    let [city, region, code] = MILWAUKEE;
    let address =
        [("country", "US"), ("street", "1 Elm St"), ("city", city), ("region", region), ("postal_code", code)];
    moved.submit(&service, "/customer", &[&address[..], &[("name", "Ann Lee"), ("email", BUYER)]].concat()).await;
    for order in [&moved, &erased] {
        order.pack_and_read_invoice(&service).await;
    }
    let rows = ["53202,7.9,30.00,2.37,32.37,USD,", "53703,5.5,30.00,1.65,31.65,USD,"];
    assert_eq!(service.report("zip-codes.csv", 2).await, rows);
    erased.advance(&service, "shipped").await;
    erased.submit(&service, "/erase", &[]).await;
    assert_eq!(service.report("zip-codes.csv", 2).await, rows);
}

#[tokio::test]
#[ignore = "slow"]
async fn a_table_of_the_whole_country_reaches_every_frontend() {
    let service = Service::start_with_settings(replicated_shop().frontends(2), STOCK, &SETTINGS).await;
    let mut file = String::from("ZIP code,Rate\n");
    for code in 10_000..55_000 {
        writeln!(file, "{code},{}.{}", 5 + code % 3, code % 997).expect("a text");
    }
    use_table(&service, &file).await;
    let other = service.desk.at(service.shop.url("frontendB"));
    other.wait_for_text(PAGE, &["ZIP codes 45,000", "53703: 5.862%"]).await;
}

#[tokio::test]
async fn local_shares_are_no_table_and_a_range_is_one() {
    let service = start().await;
    let shares = upload(&service, PAGE, "State,ZIP,Rate\nWI,53703,0.5\nWI,53202,2.9\n").await;
    shares.has_status(422).has_text(&["these can’t be combined rates"]);
    upload(&service, PAGE, "ZIP,Rate\n53703,0.5\n53202,7.9\n").await.has_text(&["1 ZIP code has a rate below"]);
    use_table(&service, "State,ZIP,Rate,End date\nWI,53201-53210,5.6,2020-12-31\nWI,53201-53210,7.9,\n").await;
    assert_eq!(tax_in(&service, MILWAUKEE).await, 237);
}

#[tokio::test]
async fn a_corrected_invoice_is_reported_under_its_new_address() {
    let service = start().await;
    use_table(&service, TABLE).await;
    let (typed, edited) = (order(&service, MADISON, "Priority").await, order(&service, MADISON, "Priority").await);
    for order in [&typed, &edited] {
        order.pack_and_read_invoice(&service).await;
    }
    let correct = async |order, recipient, went_there| {
        let form = [("reason", "recipient"), ("recipient", recipient), ("went_there", went_there), ("rate-1", "5.5")];
        crate::corrections::confirms(&service, order, "invoice", &form).await;
    };
    correct(&typed, "Ann Lee\n1 Elm St\nMilwaukee, Wisconsin 53202-1234", "yes").await;
    let [city, region, code] = PORTLAND;
    let address =
        [("country", "US"), ("street", "1 Elm St"), ("city", city), ("region", region), ("postal_code", code)];
    edited.submit(&service, "/customer", &[&address[..], &[("name", "Ann Lee"), ("email", BUYER)]].concat()).await;
    correct(&edited, "Head office\nBoston MA 02134", "no").await;

    let rows =
        ["OR,97201,,30.00,0.00,30.00,USD,", "WI,53202,7.9,30.00,2.37,32.37,USD,", "WI,53703,5.5,0.00,0.00,0.00,USD,"];
    assert_eq!(service.report("zip-codes.csv", 1).await, rows);
}

#[tokio::test]
async fn a_state_can_tax_by_the_shops_address_and_spare_the_delivery() {
    let service = start().await;
    service
        .submits(
            "/desk/settings",
            &[("region", "VA"), ("address", "1 Main St\nRoanoke VA 24011"), ("vat", "US-VA 5.3")],
        )
        .await;
    use_table(&service, "State,ZIP,Rate\nVA,24011,5.3\nVA,23185,7\n").await;
    service.submits("/desk/settings", &[("delivery", "US 5")]).await;
    let order = async || {
        let customer = super::customer(["Williamsburg", "VA", "23185"], "");
        PlacedOrder::place_for(&service, &[(1, 2)], Some(customer)).await
    };
    assert_eq!(tax_cents(&order().await.json), 315);

    let row = [
        ("vat.0.place", "US-VA"),
        ("vat.0.rate", "5.3"),
        ("vat.0.taxed_address", "origin"),
        ("vat.0.delivery_tax", "untaxed-delivery"),
    ];
    service.submits("/desk/settings", &[&row[..], &[("vat.shown", "US-VA 5.3")]].concat()).await;
    let order = order().await;
    assert_eq!((tax_cents(&order.json), &order.json["total_cents"]), (212, &4712.into()));
    order.pack_and_read_invoice(&service).await;
    assert_eq!(
        service.report("zip-codes.csv", 2).await,
        ["24011,0,5.00,0.00,5.00,USD,", "24011,5.3,40.00,2.12,42.12,USD,"]
    );

    let moved = [("reason", "recipient"), ("recipient", "Ann Lee\n1 Elm St\nBaltimore MD 21201"), ("rate-1", "5.3")];
    crate::corrections::confirms(&service, &order, "invoice", &moved).await;
    assert!(service.report("zip-codes.csv", 1).await.iter().any(|row| row.starts_with("MD,21201,")));

    let rows = [("vat", "US-VA 5.3 origin\nUS-VA standard 5.3")];
    service.posts("/desk/settings", &rows).await.has_status(422).has_text(&["the same choices"]);
}
