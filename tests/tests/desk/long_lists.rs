//! The file of orders, and lists of more than one page.

use crate::small_shop;
use tests::desk::{at_desk, sends_from};

#[tokio::test]
async fn the_table_of_orders_has_a_row_for_each_line_and_no_secrets() {
    let shop = small_shop().start().await;
    let (desk, customer) = (at_desk(&shop, "Ann").await, shop.customer());
    let order = customer.buys(1, 2).await.expect("it is bought");
    assert_eq!(customer.opens("/desk/orders.csv").await.status, 303, "only for operators");
    let table = desk.opens("/desk/orders.csv?state=placed").await;
    assert_eq!(table.has_status(200).header("content-type"), "text/csv; charset=utf-8");
    let rows: Vec<&str> = table.text.lines().collect();
    let last = "placed_local,since_local,returned,credited,sold,condition,price_reduction,delivery_rate";
    let columns = "order,placed,state,since,book,title,quantity,price,currency,number,country";
    assert_eq!(
        rows[0],
        format!("\u{feff}{columns},customer,handover,payment,invoice,payment_method,payment_reference,test,{last}")
    );
    assert!(rows.len() == 2 && rows[1].contains(&format!(",{},,,collection,open,,,,", order.number)), "{table}");
    assert!(rows[1].starts_with(&format!("{},", domain::OrderNumber(order.number).short())), "{table}");
    assert!(!table.text.contains(&order.uuid.to_string()), "{table}");
    let none = desk.opens("/desk/orders.csv?state=shipped").await;
    assert_eq!(none.text.lines().count(), 1, "{none}");
    assert_eq!(desk.opens("/desk/orders.csv?state=lost").await.status, 422);
    assert_eq!(desk.opens("/desk/orders/999999999").await.status, 404);
}

/// Returns the address of a page's link to the rest of its list.
fn next_page(page: &str) -> String {
    let before = page.split_once("\" rel=\"next\"").expect("a link to more").0;
    before.rsplit('"').next().expect("an address").replace("&#38;", "&")
}

/// Returns the orders that a page links to.
fn listed(page: &str) -> Vec<u64> {
    page.split("href=\"/desk/orders/").filter_map(|rest| rest.split('"').next()?.parse().ok()).collect()
}

#[tokio::test]
#[ignore = "slow"]
async fn long_lists_begin_with_the_oldest_orders_and_lead_to_the_rest() {
    let stock = "id,title,topic,price,units\n1,Early,novels,1,1\n2,Middle,novels,1,510\n3,Late,novels,1,1\n";
    let shop = small_shop().stock(stock).start().await;
    let (customer, desk) = (shop.customer(), at_desk(&shop, "Ann").await);
    let buy = async |item| customer.buys(item, 1).await.expect("bought").number;
    let mut numbers = vec![buy(1).await];
    for _ in 0..17 {
        numbers.extend(futures::future::join_all((0..30).map(|_| buy(2))).await);
    }
    numbers.push(buy(3).await);
    numbers.sort_unstable();

    let oldest = desk.opens("/desk/orders?tab=to-pack").await.text;
    assert!(oldest.contains("1–50 of 512 orders"), "{oldest}");
    assert_eq!(listed(&oldest), numbers[..50]);
    let later = desk.opens(&next_page(&oldest)).await.text;
    assert!(later.contains("Page 2 of 11"), "{later}");
    assert_eq!(listed(&later), numbers[50..100]);
    for query in ["", "state=placed", "tab=to-pack"] {
        let table = desk.opens(&format!("/desk/orders.csv?{query}")).await.text;
        let mut in_table: Vec<u64> = table.lines().filter_map(|row| row.split(',').nth(9)?.parse().ok()).collect();
        assert_eq!(in_table[0], numbers[if query.is_empty() { 511 } else { 0 }], "{query}");
        in_table.sort_unstable();
        assert_eq!(in_table, numbers, "{query}");
    }

    let first = desk.opens("/desk/orders/pick").await.text;
    assert!(first.contains(">Early<") && !first.contains(">Late<") && first.contains(">12 more<"), "{first}");
    // The next list begins at the same order, although the first one has become shorter.
    let oldest = format!("/desk/orders/{}", numbers[0]);
    sends_from(&desk, &oldest, &oldest, &[("to", "packed")]).await.has_status(303);
    let second = desk.opens(&next_page(&first)).await.text;
    assert!(second.contains("12 books for 12 orders") && second.contains(">Late<"), "{second}");
    let rest = desk.opens(&next_page(&first).replace("/pick?", "?state=placed&")).await.text;
    assert!(rest.contains("500–511 of 511 orders"), "{rest}");
    assert_eq!(listed(&rest), numbers[500..]);
    for (query, status) in [("to_do=payment&after=1-1", 200), ("to_do=x", 422), ("state=placed&after=x", 422)] {
        desk.opens(&format!("/desk/orders?{query}")).await.has_status(status);
    }
}
