//! Staff find and pack orders by keyboard on a phone, and print their sheets.

use crate::keyboard::follow_link;
use crate::{Way, goes_to_the_desk};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use futures::future::join_all;
use serde_json::json;
use std::process::Command;
use tests::service::Service;
use tests::trade::{PlacedOrder, address};
use tests::{Browser, Cluster, Driver, Engine, Key};

in_each_way! {
    an_order_is_found_by_part_of_a_name_and_handed_over_with_its_payment: WithoutScript,
    ten_orders_are_packed_at_once: WithScript,
}

async fn start() -> Service {
    let stock = "id,isbn,title,authors,topic,price,units,shelf\n\
                 1,9780306406157,The Lighthouse Ledger and Other Long Stories of the Sea,Ivo Invented,novels,24.00,99,A10\n\
                 2,,Imaginary Birds,Mia Mockup,nature,12.50,99,A2\n";
    Service::start_with_stock(Cluster::builder(), stock).await
}

async fn sign_in_on_a_phone(browser: &Browser<'_>, service: &Service) {
    browser.resize(360, 800).await;
    goes_to_the_desk(browser, &service.shop).await;
}

async fn an_order_is_found_by_part_of_a_name_and_handed_over_with_its_payment(engine: Engine, way: Way) {
    let (service, driver) = (start().await, Driver::new(engine));
    PlacedOrder::place(&service, &[(2, 1)], None).await;
    let browser = way.browser(&driver).await;
    let (name, part) = ("Jörg Müller", "müll");
    let order =
        PlacedOrder::place_for(&service, &[(1, 1)], Some(json!({"name": name, "email": "a@example.org"}))).await;
    order.advance(&service, "packed").await;
    service.shows(&format!("/desk/orders?q={part}"), name).await;

    sign_in_on_a_phone(&browser, &service).await;
    browser.walks_to("#desk-search").await;
    browser.writes(part).await;
    browser.sends(Key::Enter).await;
    browser.shows(".order-customer > span", &[name]).await;
    browser.shows("tbody .badge", &["Pay on collection", "Ready to collect"]).await;
    browser.assert_usable("desk-lists-search").await;
    follow_link(&browser, ".order-number a").await;
    browser.walks_to("main [name=method]:checked").await;
    follow_link(&browser, "main .primary").await;
    browser.shows("h1 ~ .badge", &["Paid", "Collected"]).await;
    service.shows(&format!("/api/v1{}", order.link), "\"paid_cents\":2400,\"due_cents\":0,").await;
}

async fn ten_orders_are_packed_at_once(engine: Engine, way: Way) {
    let (service, driver) = (start().await, Driver::new(engine));
    let browser = way.browser(&driver).await;
    join_all((0..10).map(|_| PlacedOrder::place(&service, &[(1, 2), (2, 1)], None))).await;
    service.shows("/desk/orders?tab=to-pack", ">10 orders<").await;

    sign_in_on_a_phone(&browser, &service).await;
    follow_link(&browser, ".side [href='/desk/orders']").await;
    follow_link(&browser, ".tabs [href$=to-pack]").await;
    // Enter in a checkbox packs nothing.
    browser.walks_to("[name=order]").await;
    browser.presses(Key::Space).await;
    browser.presses(Key::Enter).await;
    if way == Way::WithScript {
        browser.says("output", "1 selected").await;
        browser.wait_for_focus("[value=pack]").await;
    }
    browser.walks_to("[name=all]").await;
    browser.presses(Key::Space).await;
    if way == Way::WithScript {
        browser.says("output", "10 selected").await;
    }
    browser.assert_usable("desk-lists-selection").await;
    follow_link(&browser, "[value=pack]").await;
    browser.says("#outcome strong", "10 orders were marked as packed.").await;
    browser.says(".empty strong", "Nothing to pack").await;
    browser.assert_usable("desk-lists-outcome").await;
    follow_link(&browser, "#outcome [href*=slips]").await;
    assert_eq!(browser.texts(".packing-slip").await.len(), 10);
    browser.assert_fits("desk-lists-slips").await;
}

/// Prints the open page, and returns the width and height in millimetres and the words of each sheet of paper.
async fn print(browser: &Browser<'_>) -> Vec<(String, String)> {
    let printed = browser.cdp("Page.printToPDF", json!({"preferCSSPageSize": true})).await;
    let file = tempfile::NamedTempFile::new().expect("a file");
    std::fs::write(&file, STANDARD.decode(printed["data"].as_str().expect("a file")).expect("Base64"))
        .expect("written");
    let output = Command::new("pdftotext").arg("-bbox").arg(file.path()).arg("-").output().expect("pdftotext");
    let sheet = |page: &str| {
        let millimetres =
            |nth| page.split('"').nth(nth).and_then(|points| points.parse::<f64>().ok()).expect("a size") * 25.4 / 72.0;
        let words: Vec<&str> = page.split("</word>").filter_map(|word| word.rsplit('>').next()).collect();
        (format!("{:.0} × {:.0}", millimetres(1), millimetres(3)), words.join(" "))
    };
    String::from_utf8_lossy(&output.stdout).split("<page ").skip(1).map(sheet).collect()
}

#[tokio::test]
async fn each_slip_and_label_has_a_page_of_its_own_with_chromium_with_pdftotext() {
    let (service, driver) = (start().await, Driver::new(Engine::Chromium));
    let names = ["Erika Example".to_owned(), format!("Sam{}", " Sample".repeat(28)), "Tom Template".to_owned()];
    let mut numbers = Vec::new();
    for name in &names {
        let customer = json!({"name": name, "email": "a@example.org", "address": address("10115", "DE")});
        let order = PlacedOrder::place_for(&service, &[(1, 1), (2, 1)], Some(customer)).await;
        numbers.push(order.short_number().to_owned());
    }
    let browser = driver.browser().await;
    sign_in_on_a_phone(&browser, &service).await;
    let open = async |page: &str| {
        browser
            .opens(&format!("{}/desk/orders/{page}?orders={}", service.shop.url("frontend"), numbers.join(",")))
            .await;
        browser.assert_usable(&format!("desk-lists-{page}")).await;
    };
    for page in ["slips", "labels"] {
        open(page).await;
        let sheets = print(&browser).await;
        assert_eq!(sheets.len(), 3, "{sheets:?}");
        for (nth, (size, words)) in sheets.iter().enumerate() {
            let reference = format!("Order {}", numbers[nth]);
            assert!(words.contains(&names[nth]) && words.contains(&reference) && !words.contains("Print"), "{words}");
            assert_eq!(size == "100 × 150", page == "labels", "{page}: {size}");
        }
    }
    open("pick").await;
    let sheets = print(&browser).await;
    assert!(sheets.len() == 1 && sheets[0].1.starts_with("Picking list"), "{sheets:?}");
    open("bulk").await;
    browser.says("h1", "Cancel these 3 orders?").await;
    follow_link(&browser, "main .primary").await;
    browser.says("#outcome strong", "3 orders were cancelled.").await;
}
