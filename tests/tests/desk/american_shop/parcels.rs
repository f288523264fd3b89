//! Addresses go to a label service, and tracking numbers come back.

use super::{BUYER, MADISON, MILWAUKEE, PORTLAND, customer, order, reload, start, upload};
use serde_json::json;
use tests::desk::{sends_file, with_file};
use tests::service::Service;
use tests::trade::PlacedOrder;
use tests::{Answer, between, hidden};

const PAGE: &str = "/desk/orders/parcels";
const FIRST: &str = "9400111899223197428490";
const SECOND: &str = "9400111899223197428506";

/// Sends the boxes of a preview that are ticked from the start.
async fn ship(service: &Service, preview: &Answer) -> Answer {
    let boxes = preview.has_status(200).text.split("name=\"parcel\" value=\"").skip(1);
    let ticked = boxes.filter_map(|rest| rest.split_once('"')).filter(|(_, rest)| rest.starts_with(" checked"));
    let values: Vec<String> = ticked.map(|(value, _)| value.replace("&#34;", "\"")).collect();
    let fields: Vec<(&str, &str)> = values.iter().map(|value| ("parcel", value.as_str())).collect();
    service.posts(&format!("{PAGE}/ship"), &fields).await
}

#[tokio::test]
async fn the_file_has_a_row_for_each_parcel_and_no_formula() {
    let service = start().await;
    let mut giver = customer(["Boston MA", "Massachusetts", "02134"], "Priority");
    giver["delivery_name"] = json!("=HYPERLINK(1)");
    giver["phone"] = json!("+1 (608) 555-0100 ext. 7");
    giver["address"]["line2"] = json!("Apt 4");
    let gift = PlacedOrder::place_for(&service, &[(1, 2)], Some(giver)).await;
    let (own, collected) = (order(&service, PORTLAND, "").await, PlacedOrder::place(&service, &[(1, 1)], None).await);
    let [gift, own, collected] = [&gift, &own, &collected].map(PlacedOrder::short_number);

    let page = service
        .follows("/desk/orders/bulk", &[("do", "parcels"), ("order", gift), ("order", own), ("order", collected)])
        .await;
    page.has_text(&["Download 2 addresses Only Media Mail (1) Only Priority (1)", "1 order has been left out"]);
    let file = service.desk.opens(between(&page.text, "class=\"button primary\" href=\"", "\"")).await;
    let rows: Vec<&str> = file.has_status(200).text.lines().skip(1).collect();
    let expected = [
        format!(
            "{gift},\"'=HYPERLINK(1)\",,1 Elm St,Apt 4,Boston,MA,02134,United States,US,{BUYER},16085550100,Priority,2,40.00,USD,yes,"
        ),
        format!("{own},Ann Lee,,1 Elm St,,Portland,OR,97201,United States,US,{BUYER},,Media Mail,1,20.00,USD,,"),
    ];
    assert_eq!(rows, expected);
    service.desk.opens(&format!("{PAGE}.csv?orders={own},{collected}")).await.has_status(409);
}

#[tokio::test]
async fn a_file_of_tracking_numbers_ships_its_orders_once() {
    let service = start().await;
    let orders =
        [order(&service, MADISON, "").await, order(&service, MILWAUKEE, "").await, order(&service, PORTLAND, "").await];
    orders[0].advance(&service, "packed").await;
    orders[1].advance(&service, "packed").await;
    let [first, second, unpacked] = orders.each_ref().map(PlacedOrder::short_number);
    let file = format!(
        "Tracking Number,Carrier,Order ID\n{FIRST},USPS Media Mail,{first}\n9.40011E+21,USPS,{second}\n{SECOND},USPS,{unpacked}\n"
    );
    let preview = upload(&service, PAGE, &file).await;
    preview.has_text(&[
        "2 rows can’t be used",
        "Row 3: A spreadsheet has rounded",
        &format!("Row 4: {unpacked}: Not marked as packed"),
    ]);
    assert_eq!(reload(&service, &orders[0]).await["fulfilment"], "packed");
    for _ in 0..2 {
        ship(&service, &preview).await.has_text(&["1 order is now shipped"]);
    }
    service.mail(BUYER, &format!("https://tools.usps.com/go/TrackConfirmAction?tLabels={FIRST}")).await;
    upload(&service, PAGE, &file).await.has_text(&["1 order has already been shipped", "nothing new to ship"]);

    // The same number for another customer is questioned, in a file and on the order's page.
    let question = format!("({first}). Check it");
    let preview = upload(&service, PAGE, &format!("Order ID;Tracking number\n{second};{FIRST}")).await;
    ship(&service, preview.has_text(&[&question])).await;
    let typed = [("to", "shipped"), ("carrier", "USPS"), ("tracking", FIRST)];
    service.posts(&orders[1].desk, &typed).await.has_status(422).has_text(&[&question]);
    assert_eq!(reload(&service, &orders[1]).await["fulfilment"], "packed");
    service.submits(&orders[1].desk, &[&typed[..], &[("confirmed_tracking", FIRST)]].concat()).await;

    // An older file does not overwrite a number unasked.
    let preview = upload(&service, PAGE, &format!("Order ID,Tracking number\n{first},{SECOND}")).await;
    ship(&service, preview.has_text(&[&format!("to replace the number USPS {FIRST}")])).await;
    service.desk.opens(&orders[0].desk).await.has_text(&[FIRST]);
    let mails = service.smtp.mails();
    assert_eq!(mails.iter().filter(|mail| mail.text.contains(FIRST) && mail.text.contains(&orders[0].link)).count(), 1);
}

#[tokio::test]
async fn void_labels_ship_nothing_and_answers_are_remembered() {
    let service = start().await;
    let mut orders = Vec::new();
    for town in [MADISON, MILWAUKEE, PORTLAND, MADISON] {
        orders.push(order(&service, town, "").await);
        orders[orders.len() - 1].advance(&service, "packed").await;
    }
    let [void, odd, untracked, twice] = [0, 1, 2, 3].map(|place| orders[place].short_number());
    let file = format!(
        "Order ID,Tracking number,Carrier,Voided,Label state,Tracking URL,Weight\n{void},{FIRST},USPS,TRUE,,,1\n\
         {odd},H01HYA0012345678,Evri,FALSE,Klar,https://parcels.example/H01,2\n{untracked},Untracked,USPS,FALSE,Printed,,3\n\
         {twice},{FIRST} {SECOND},stamps_com,FALSE,Printed,,4\n"
    );
    let preview = upload(&service, PAGE, &file).await;
    preview.has_text(&["Row 2 is left out, because “Voided” is “TRUE”", "In row 3, “Label state” is “Klar”", "Weight"]);
    assert!(!preview.text.contains("/ship\""), "nothing is shipped while a row is unclear");

    let field = between(between(&preview.text, "“Klar” (1 row)", "</select>"), "name=\"", "\"");
    let [token, packed] = ["token", "packed"].map(|name| hidden(&preview.text, name).expect("a form"));
    let answer = [("token", token.as_bytes()), ("packed", packed.as_bytes()), (field, b"counts")];
    sends_file(&service.desk, &format!("{PAGE}/upload"), with_file(&answer, "", "")).await.has_text(&["Evri H01"]);
    let preview = upload(&service, PAGE, &file).await;
    ship(&service, preview.has_text(&["The file has several numbers"])).await.has_text(&["2 orders are now shipped"]);
    let mut states = Vec::new();
    for order in &orders {
        let json = reload(&service, order).await;
        states.push(json!([json["fulfilment"], json["tracking"]["link"]]));
    }
    let link = "https://parcels.example/H01";
    assert_eq!(json!(states), json!([["packed", null], ["shipped", link], ["shipped", null], ["packed", null]]));
}

#[tokio::test]
async fn a_tracking_link_with_the_customers_details_is_not_stored() {
    let service = Service::start_with(crate::small_shop()).await;
    let order = PlacedOrder::place(&service, &[(1, 1)], Some(tests::trade::address("10115", "DE"))).await;
    order.advance(&service, "packed").await;
    for link in ["https://post.example/track?id=A1&zip=10115", "https://post.example/A1/Ann%20Lee"] {
        let page = service.posts(&order.desk, &[("to", "shipped"), ("tracking", link)]).await;
        page.has_status(422).has_text(&["contains the customer’s name or postal code"]);
    }
    service.submits(&order.desk, &[("to", "shipped"), ("tracking", "https://lee.example/track/9101150")]).await;
}
