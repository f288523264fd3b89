//! Staff find books by scanned codes and in sorted lists, and orders by what they have at hand.

use crate::small_shop;
use serde_json::json;
use tests::ApiClient;
use tests::counter::{Clerk, TIMEOUT, lines_of};
use tests::online::PayingShop;
use tests::service::Service;
use tests::trade::EMAIL;

const STOCK: &str = "id,isbn,sku,title,topic,price,shelf,units\n\
    1,9780306406157,,Emma,all,9,A10,5\n2,,036000291452,Puzzle,all,3,A2,4\n3,,759606087938,Comic,all,4,a2,6\n\
    4,,UX-007,Atlas,all,30,Ü1,1\n5,,0012345678905,Dice,all,2,,2\n6,,75960608793800211,Issue,all,5,,3\n";

#[tokio::test]
async fn every_way_in_reads_a_code_alike() {
    let service = Service::start_with_stock(small_shop(), STOCK).await;
    let clerk = Clerk::at_desk(&service.shop, "receive").await;
    let api = ApiClient::new(&service, "Till", "seller").await;
    for (code, item) in [
        ("978030640615751299", 1),
        ("09780306406157", 1),
        ("0036000291452", 2),
        ("75960608793800111", 3),
        ("ux-007", 4),
        ("012345678905", 5),
        ("75960608793800211", 6),
    ] {
        let href = format!("/desk/books/{item}");
        assert!(lines_of(&clerk.scans(&[code]).await).ends_with(&format!(":{item}")), "{code}");
        assert_eq!(service.desk.opens(&format!("/desk/books?q={code}")).await.header("location"), href);
        service.shows(&format!("/desk/orders?q={code}"), &href).await;
        let line = json!([{if item == 1 { "isbn" } else { "sku" }: code}]);
        assert_eq!(api.post_with_key("/deliveries", code, &line).await.integer("/books/0/item"), item);
    }
    let enter = async |isbn| {
        service.posts("/desk/books/new", &[("isbn", isbn), ("title", "New"), ("price", "5"), ("units", "1")]).await
    };
    enter("978080442957351299").await.has_status(303);
    service.desk.opens("/desk/books?q=9780804429573").await.has_status(303);
    let twin = [("sku", "0036000291452"), ("title", "Twin"), ("price", "5"), ("units", "1")];
    service.posts("/desk/books/new", &twin).await.has_status(422);
    let garbled = "çè_à\"à-'à-&(è";
    let search = async |page| service.desk.opens(&format!("/desk/{page}?q={}", garbled.replace('&', "%26"))).await;
    for page in [clerk.scans(&[garbled]).await, enter(garbled).await, search("books").await, search("orders").await] {
        page.has_text(&["a different keyboard layout"]);
    }
}

#[tokio::test]
async fn books_are_sorted_and_filtered_by_shelf() {
    let service = Service::start_with_stock(small_shop(), STOCK).await;
    service.shop.wait_for_search_index(TIMEOUT).await;
    for (query, ids) in [
        ("sort=title", "435162"),
        ("sort=dearest", "416325"),
        ("sort=fewest-copies", "456213"),
        ("sort=shelf", "321456"),
        ("shelf=A2&sort=cheapest", "23"),
        ("shelf=ü1", "4"),
        ("shelf=a2&q=puzz", "2"),
    ] {
        let page = service.desk.opens(&format!("/desk/books?{query}")).await;
        assert_eq!(
            tests::hidden(&page.text, "shown").expect("ids").replace(|letter: char| !letter.is_numeric(), ""),
            ids,
            "{query}"
        );
    }
}

#[tokio::test]
async fn an_order_is_found_by_address_parcel_and_payment_until_it_is_erased() {
    let shop = PayingShop::start_with(small_shop()).await;
    let service = &shop.service;
    let address = json!({"street": "Lindenstraße 12", "postal_code": "50667", "city": "Köln", "country": "DE"});
    let order = shop
        .order_for(&[(1, 1)], json!({"name": "Ann Lee", "email": EMAIL, "phone": "0221 987654-12", "address": address}))
        .await;
    let payment = shop.pay(&order).await;
    order.advance(service, "packed").await;
    let label = "420100019400111206206406260787";
    service.submits(&order.desk, &[("to", "shipped"), ("carrier", "USPS"), ("tracking", label)]).await;
    let queries = [
        "50667 Koeln",
        "Lindenstr. 12",
        label,
        &label[8..],
        &payment,
        "\"Lee, Ann\" <Ann@example.org>",
        "0221 987654",
        "0221 987654 ext. 3",
    ];
    for is_erased in [false, true] {
        for query in queries {
            let found = service.desk.opens(&format!("/desk/orders?q={query}")).await;
            let shows_order =
                found.header("location") == order.desk || found.text.contains(&format!("{}\"", order.desk));
            assert_eq!(shows_order, !is_erased, "{query}: {found}");
        }
        if !is_erased {
            order.submit(service, "/erase", &[]).await;
        }
    }
}
