//! The lists of orders, the search box, actions on several orders, and their printed sheets.

use crate::page_text::assert_page;
use crate::{replicated_shop, small_shop};
use futures::future::join_all;
use reqwest::Method;
use serde_json::{Value, json};
use tests::service::{Service, TASK_TIMEOUT};
use tests::trade::{PlacedOrder, address};
use tests::{Answer, Builder, hidden, plain_text, wait_until};

const STOCK: &str = "id,isbn,title,authors,topic,price,units,shelf\n\
                     1,9780306406157,Emma,Jane Austen,novels,10.00,200,A10\n\
                     2,,Kim & Co,Rudyard Kipling,novels,20.00,200,A2\n\
                     3,,Almanac,,novels,5.00,200,\n";

async fn start(builder: Builder) -> Service {
    let settings = [("delivery", "DE 3.90\nAT 5"), ("vat", "DE 7\nAT 10"), ("delivery_payments", "invoice in-advance")];
    Service::start_with_settings(builder, STOCK, &settings).await
}

fn collector(name: &str) -> Value {
    json!({"name": name, "email": format!("{}@example.org", name.to_lowercase().replace(' ', "."))})
}

fn recipient(name: &str, payment: &str, address: Value) -> Value {
    let mut customer = collector(name);
    customer["payment"] = json!(payment);
    customer["address"] = address;
    customer
}

/// Returns the text of each row of a page's tables.
fn rows(page: &Answer) -> Vec<String> {
    let bodies = page.text.split("<tbody>").skip(1).filter_map(|rest| rest.split("</tbody>").next());
    bodies.flat_map(|body| body.split("<tr>").skip(1)).map(|row| plain_text(row).replace("&#38;", "&")).collect()
}

/// Waits until a page lists exactly these orders, in this sequence.
async fn lists(service: &Service, path: &str, orders: &[&PlacedOrder]) -> Answer {
    let expected: Vec<&str> = orders.iter().map(|order| order.short_number()).collect();
    wait_until(TASK_TIMEOUT, &format!("{path} lists {expected:?}"), async || {
        let page = service.desk.opens(path).await;
        let rows = rows(&page);
        let numbers: Vec<&str> = rows.iter().filter_map(|row| row.split(' ').next()).collect();
        if page.status == 200 && numbers == expected { Ok(page) } else { Err(format!("{}: {rows:?}", page.status)) }
    })
    .await
}

/// Waits until an address leads to the page of an order.
async fn leads_to(service: &Service, path: &str, order: &PlacedOrder) {
    wait_until(TASK_TIMEOUT, &format!("{path} leads to {}", order.desk), async || {
        let page = service.desk.opens(path).await;
        if page.status == 303 && page.header("location") == order.desk { Ok(()) } else { Err(plain_text(&page.text)) }
    })
    .await;
}

/// Sends the form of a list with these orders ticked, and returns the page that it leads to.
async fn acts(service: &Service, fields: &[(&str, &str)], orders: &[&PlacedOrder]) -> Answer {
    let token = hidden(&service.desk.opens("/desk/staff").await.text, "token").expect("a token");
    let mut form = vec![("token", token.as_str())];
    form.extend(fields);
    form.extend(orders.iter().map(|order| ("order", order.short_number())));
    let request = service.desk.request(Method::POST, "/desk/orders/bulk").timeout(TASK_TIMEOUT).form(&form);
    let response = service.desk.send(request).await;
    let location = response.has_status(303).header("location");
    wait_until(TASK_TIMEOUT, "all orders are read", async || {
        let page = service.desk.opens(location).await;
        let text = plain_text(&page.text);
        if page.status == 503 || text.contains("didn’t respond") { Err(text) } else { Ok(page) }
    })
    .await
}

#[tokio::test]
async fn tabs_and_filters_select_orders_for_the_page_and_the_file() {
    let service = start(small_shop()).await;
    assert_page("orders-none", &service.desk.opens("/desk/orders").await.text);
    let place = async |lines: &[(u32, u32)], customer| PlacedOrder::place_for(&service, lines, customer).await;
    let collected = place(&[(1, 1)], Some(collector("Tom Template"))).await;
    let abroad =
        place(&[(1, 2), (2, 1), (3, 1)], Some(recipient("Dana Dummy", "invoice", address("1010", "AT")))).await;
    let on_hold = place(&[(2, 1)], Some(recipient("Nora Notreal", "in-advance", address("10115", "DE")))).await;
    let anonymous = place(&[(3, 1)], None).await;
    let sent = place(&[(1, 1)], Some(recipient("Sam Sample", "invoice", address("10115", "DE")))).await;
    service.submits(&format!("{}/bookings", collected.desk), &tests::trade::payment("10")).await;
    for (order, to) in [(&collected, "packed"), (&collected, "shipped"), (&sent, "packed")] {
        order.advance(&service, to).await;
    }

    service.shows("/desk/orders", ">Pay by ").await;
    let all = lists(&service, "/desk/orders", &[&sent, &anonymous, &on_hold, &abroad, &collected]).await;
    assert_page("orders-all", &all.text);

    let to_pack = lists(&service, "/desk/orders?tab=to-pack", &[&abroad, &anonymous]).await;
    assert_page("orders-to-pack", &to_pack.text);
    lists(&service, "/desk/orders?tab=to-pack&page=9", &[&abroad, &anonymous]).await;
    lists(&service, "/desk/orders?tab=to-pack&days=7&handover=delivery&payment=", &[&abroad]).await;
    lists(&service, "/desk/orders?payment=paid", &[&collected]).await;
    lists(&service, "/desk/orders?book=2", &[&on_hold, &abroad]).await;
    lists(&service, "/desk/orders?tab=to-collect", &[]).await.has_text(&["Nothing ready to collect"]);
    lists(&service, "/desk/orders?handover=counter", &[]).await.has_text(&["No orders match these filters"]);

    lists(&service, "/desk/orders?state=placed", &[&abroad, &on_hold, &anonymous]).await;
    lists(&service, "/desk/orders?to_do=advance-payment", &[&on_hold]).await;

    let file = async |query: &str| {
        let file = service.desk.opens(&format!("/desk/orders.csv?{query}")).await;
        let cells = |row: &str| row.split(',').map(str::to_owned).collect::<Vec<_>>();
        let rows = file.has_status(200).text.lines().skip(1).map(cells);
        rows.map(|cells| format!("{} {}", cells[0], cells[11..15].join(","))).collect::<Vec<_>>()
    };
    assert_eq!(
        file("state=placed").await[3..],
        [
            format!("{} Nora Notreal,delivery,open,", on_hold.short_number()),
            format!("{} ,collection,open,", anonymous.short_number())
        ]
    );
    let invoice = invoice_number(&service, &collected).await;
    assert_eq!(
        file("payment=paid").await,
        [format!("{} Tom Template,collection,paid,{invoice}", collected.short_number())]
    );

    let german = service.desk.request(Method::GET, "/desk/orders?tab=closed").header("accept-language", "de");
    service.desk.send(german).await.has_text(&["Abholung Bezahlt Abgeholt"]);

    let scan = async |mode| {
        let page = service.posts("/desk/scan", &[("mode", mode), ("list", ""), ("code", "9780306406157")]).await;
        hidden(&page.text, "list").expect("a list")
    };
    service.posts("/desk/scan", &[("mode", "hand-over"), ("list", &scan("hand-over").await), ("do", "book")]).await;
    let counter = service.shows("/desk/orders?handover=counter", "Sold").await;
    counter.has_text(&["Walk-in customer Emma Counter At the till Sold €10.00"]);
    let list = scan("phone").await;
    let caller = [("name", "Felix Fiction"), ("email", ""), ("phone", "030 1234"), ("handover", "collection")];
    service
        .submits(
            "/desk/scan/phone",
            &[&caller[..], &[("list", list.as_str()), ("payment", "on-receipt"), ("amount", "1000")]].concat(),
        )
        .await;
    service.shows("/desk/orders", "Felix").await.has_text(&["Felix Fiction 030 1234 Emma Collection"]);
}

async fn invoice_number(service: &Service, order: &PlacedOrder) -> String {
    let prefix = format!("{}/documents/", order.desk);
    let page = service.shows(&order.desk, &prefix).await.text;
    page.split_once(&prefix).and_then(|(_, rest)| rest.split(['"', '.']).next()).expect("a number").to_owned()
}

#[tokio::test]
async fn a_delivery_with_an_erased_address_is_not_picked_labelled_or_packed() {
    let service = start(small_shop()).await;
    let erased = PlacedOrder::place(&service, &[(1, 1)], Some(address("10115", "DE"))).await;
    let other = PlacedOrder::place(&service, &[(3, 1)], Some(address("10115", "DE"))).await;
    service.submits(&format!("{}/erase", erased.desk), &[]).await;
    let reason = "This order can’t be delivered because the address has been erased.";
    let left_out = format!("{} {reason}", erased.short_number());

    let page = service.shows(&erased.desk, reason).await;
    assert_page("order-without-address", &page.text);
    service.shows(&erased.link, "We can’t deliver this order").await;
    assert_eq!(service.desk.opens(&format!("{}/slip", erased.desk)).await.header("location"), erased.desk);
    service.shows("/desk/orders?tab=to-pack", "No address: cancel the order").await;
    lists(&service, "/desk/orders?tab=to-pack", &[&erased, &other]).await;
    let picking_list = service.shows("/desk/orders/pick", reason).await;
    picking_list.has_text(&[&left_out]);
    assert_eq!(rows(&picking_list), [format!("– 1 Almanac {}", other.short_number())]);
    for action in ["slips", "labels", "pack"] {
        acts(&service, &[("do", action)], &[&erased, &other]).await.has_text(&[&left_out]);
    }
    lists(&service, "/desk/orders?tab=to-ship", &[&other]).await;
}

#[tokio::test]
#[ignore = "slow"]
async fn the_search_box_finds_orders_and_books() {
    let service = start(replicated_shop()).await;
    let mut librarian = collector("Ann Lee");
    librarian["company"] = json!("Town Library");
    librarian["phone"] = json!("030 1234567");
    let ann = PlacedOrder::place_for(&service, &[(1, 1)], Some(librarian)).await;
    let bob = PlacedOrder::place_for(&service, &[(1, 1), (2, 1)], Some(collector("Bob Leeson"))).await;
    ann.advance(&service, "packed").await;
    let invoice = invoice_number(&service, &ann).await;

    for text in ["Ann+Lee", "libr", "ann.lee%40example.org", "030+1234567"] {
        lists(&service, &format!("/desk/orders?q={text}"), &[&ann]).await;
    }
    lists(&service, "/desk/orders?q=lee", &[&bob, &ann]).await;
    service.shows("/desk/orders?q=emma", "href=\"/desk/books/1\"").await;
    let by_title = lists(&service, "/desk/orders?q=emma", &[&bob, &ann]).await;
    by_title.has_text(&["Emma Jane Austen · 9780306406157 · Shelf A10"]);
    service.shows("/desk/orders?q=978-0-306-40615-7", "href=\"/desk/books/1\"").await;
    service.shows("/desk/orders?q=9783161484100", "/desk/books/new?isbn=9783161484100").await;
    let nothing = lists(&service, "/desk/orders?q=%3Cb%3Exylophone", &[]).await;
    nothing.has_text(&["Results for “&#60;b&#62;xylophone”", "No orders found", "No books found"]);

    let numbers =
        [ann.short_number().to_lowercase(), format!("%23{}", ann.short_number()), invoice.to_lowercase(), invoice];
    for text in &numbers {
        leads_to(&service, &format!("/desk/orders?q={text}"), &ann).await;
    }
}

#[tokio::test]
async fn a_bulk_action_names_what_it_left_out_and_can_be_repeated() {
    let service = start(small_shop()).await;
    let place = async |lines: &[(u32, u32)], customer| PlacedOrder::place_for(&service, lines, Some(customer)).await;
    let mut giver = recipient("Dana Dummy", "invoice", address("1010", "AT"));
    giver["gift_message"] = json!("Happy birthday");
    giver["note"] = json!("Please wrap it");
    let gift = place(&[(3, 1), (1, 2), (2, 1)], giver).await;
    let plain = place(&[(1, 1)], collector("Tom Template")).await;
    let on_hold = place(&[(2, 1)], recipient("Nora Notreal", "in-advance", address("10115", "DE"))).await;
    let changed = place(&[(1, 1)], collector("Mia Mockup")).await;
    let ticked = [&gift, &plain, &on_hold];

    let picks = acts(&service, &[("do", "pick")], &ticked).await;
    let (first, second) = (gift.short_number(), plain.short_number());
    assert_page("picking-list", &picks.text);
    let slips = acts(&service, &[("do", "slips")], &[&gift, &plain]).await;
    assert_page("packing-slips", &slips.text);

    // The list showed two copies of the last order.
    let shown = format!("{}:2", changed.short_number());
    let pack = [("do", "pack"), ("back", "tab=to-pack"), ("shown", &shown), ("order", "A99999")];
    let packed = acts(&service, &pack, &[&gift, &plain, &on_hold, &changed]).await;
    assert_page("bulk-packed", &packed.text);
    assert!(packed.text.contains(&format!("/desk/orders/labels?orders={first},{second}")), "{packed}");
    lists(&service, "/desk/orders?tab=to-pack", &[&changed]).await;
    let again = acts(&service, &pack, &ticked).await;
    again.has_text(&["0 orders were marked as packed.", &format!("{first} Already packed.")]);
    acts(&service, &[("do", "pack")], &[]).await.has_text(&["No orders were selected."]);

    plain.advance(&service, "shipped").await;
    let question = acts(&service, &[("do", "cancel")], &ticked).await;
    let has_left = format!("{second} Already shipped or collected.");
    assert_page("bulk-cancel", &question.text);
    lists(&service, "/desk/orders?state=cancelled", &[]).await;
    let cancel = [("do", "cancel"), ("sure", "yes")];
    acts(&service, &cancel, &ticked).await.has_text(&["2 orders were cancelled.", &has_left]);
    acts(&service, &cancel, &ticked).await.has_text(&["0 orders were cancelled."]);
    service.shows("/api/v1/books/2", "\"available\":200").await;
    acts(&service, &[("do", "labels")], &ticked).await.has_text(&["2 orders have been left out:", "Tom Template"]);

    let forged = service.desk.request(Method::POST, "/desk/orders/bulk");
    service
        .desk
        .send(forged.form(&[("token", "x"), ("do", "pack"), ("order", changed.short_number())]))
        .await
        .has_status(403);
    for page in ["bulk", "pick", "slips", "labels"] {
        let response = service.shop.customer().opens(&format!("/desk/orders/{page}?orders={first}")).await;
        assert!(response.header("location").starts_with("/desk/sign-in"), "{response}");
    }
}

mod slow {
    use super::*;

    #[tokio::test]
    #[ignore = "slow"]
    async fn a_whole_page_of_orders_is_packed_at_once() {
        let service = start(replicated_shop()).await;
        for _ in 0..4 {
            join_all((0..13).map(|_| PlacedOrder::place(&service, &[(1, 1)], None))).await;
        }
        let page = service.shows("/desk/orders?tab=to-pack", "1–50 of 52 orders").await;
        let shown = page.text.split("name=\"shown\" value=\"").skip(1).filter_map(|rest| rest.split('"').next());
        let mut fields = vec![("do", "pack"), ("all", "yes"), ("back", "tab=to-pack")];
        fields.extend(shown.map(|value| ("shown", value)));
        acts(&service, &fields, &[]).await.has_text(&["50 orders were marked as packed."]);
        let page = service.shows("/desk/orders?tab=to-pack", ">2 orders<").await;
        page.has_text(&["To pack 2 Ready to collect 50"]);
    }
}
