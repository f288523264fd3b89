//! Sales begin and end at the shop's midnight, and are compared with the prices of earlier days.

use domain::calendar::{Zone, add_days};
use tests::desk::at_desk;
use tests::discounts::{FREE_PRICES, put_on_sale};
use tests::service::Service;
use tests::{Cluster, ShiftedClock, assert_has, assert_lacks};

const STOCK: &str = "id,title,topic,price,units\n1,Emma,novels,20,50\n2,Kim,novels,17,50\n";
const ZONE: &str = "Pacific/Auckland";

fn set_clock(clock: &ShiftedClock, to_ms: u64) {
    clock.set((to_ms.cast_signed() - tests::now_ms().cast_signed()) / 1000);
}

/// Fails unless everything that shows or charges the price of book 1 has this many euros. Each request also fills a cache.
async fn assert_price(service: &Service, euros: u64) {
    let (visitor, shown) = (service.shop.customer(), format!("€{euros}.00"));
    for path in ["/books/1", "/", "/topics/novels", "/find?q=emma"] {
        let page = visitor.opens(path).await;
        assert_has(&page.text, &[&format!(r#"class="price">{shown}"#)]);
        assert_lacks(&page.text, &[&format!(r#"class="price">€{}.00"#, 35 - euros)]);
    }
    assert_eq!(visitor.get("/lookup?id=1").await.integer("/item/0/cost"), euros);
    assert_eq!(
        visitor.searches("novels").await.expect("books")[0].cost.cents(),
        u32::try_from(euros * 100).expect("cents")
    );
    assert_eq!(visitor.get("/api/v1/books?q=emma").await.integer("/books/0/price_cents"), euros * 100);
    assert_has(&visitor.get("/opds/books").await.text, &[&format!(r#""value":{euros}"#)]);
    assert_has(&visitor.get("/opds1/books").await.text, &[&format!(">{euros}.00</opds:price>")]);
    let bought = visitor.buys(1, 1).await.expect("a copy");
    assert_eq!(visitor.get(&format!("/api/v1/orders/{}", bought.uuid)).await.integer("/total_cents"), euros * 100);
    visitor.opens("/books/1").await.has_text(&[&shown]);
}

#[tokio::test]
async fn all_prices_change_at_midnight_and_the_checkout_shows_the_new_total_first() {
    let zone: Zone = ZONE.parse().expect("a time zone");
    let day = add_days(zone.day(tests::now_ms()), 2);
    let clock = ShiftedClock::new(0).expect("a clock");
    set_clock(&clock, zone.start_ms(day) - 600_000);
    let builder = Cluster::builder().catalogs(2).clock(&clock);
    let service = Service::start_with_settings(builder, STOCK, &[FREE_PRICES, ("time_zone", ZONE)]).await;
    let days = day.to_string();
    put_on_sale(&service, &[("books", "1"), ("price", "15"), ("first_day", &days), ("last_day", &days)]).await;

    for (midnight_ms, before, after, cheapest) in [(zone.start_ms(day), 20, 15, 1), (zone.end_ms(day), 15, 20, 2)] {
        set_clock(&clock, midnight_ms - 120_000);
        assert_price(&service, before).await;
        let customer = service.shop.customer();
        customer.adds_to_cart(1, 1).await;
        let checkout = customer.opens("/checkout").await;

        set_clock(&clock, midnight_ms + 1000);
        let page = customer.checks_out(&checkout, &[]).await;
        page.has_status(409).has_text(&[&format!("Total to pay €{after}.00")]);
        assert_price(&service, after).await;
        customer.checks_out(&page, &[]).await.has_status(303);
        customer.wait_for_text("/sale", &[if after == 15 { "Emma" } else { "Nothing is on sale" }]).await;
        customer.wait_for_page("/api/v1/books?sort=price&limit=1", &format!(r#""id":{cheapest},"#)).await;
    }
}

#[tokio::test]
async fn last_weeks_sale_price_is_struck_out() {
    let clock = ShiftedClock::new(0).expect("a clock");
    let mut service = Service::start_with_settings(Cluster::builder().clock(&clock), STOCK, &[FREE_PRICES]).await;
    put_on_sale(&service, &[("books", "1"), ("price", "18")]).await;
    clock.set(7 * 24 * 3600);
    service.desk = at_desk(&service.shop, "Ann").await;
    put_on_sale(&service, &[("books", "1"), ("price", "15")]).await.has_text(&["Customers see €18.00 struck out"]);
    service.shop.customer().opens("/books/1").await.has_text(&["€15.00 was €18.00", "Save 16%"]);
}
