//! Tests with what suppliers' feeds have: escaped HTML, imprints, and repeated records.

use crate::{Books, FiledBook, ReadOptions};
use domain::calendar::Date;
use domain::supply::Availability;

/// A record with this notification type and these parts.
fn record(kind: &str, parts: &[&str]) -> String {
    let isbn =
        "<ProductIdentifier><ProductIDType>15</ProductIDType><IDValue>9780306406157</IDValue></ProductIdentifier>";
    format!("<Product><NotificationType>{kind}</NotificationType>{isbn}{}</Product>", parts.concat())
}

fn title(text: &str) -> String {
    let element = format!("<TitleElement><TitleText>{text}</TitleText></TitleElement>");
    format!("<DescriptiveDetail><TitleDetail>{element}</TitleDetail></DescriptiveDetail>")
}

fn price(amount: &str) -> String {
    format!(
        "<ProductSupply><SupplyDetail><Price><PriceAmount>{amount}</PriceAmount></Price></SupplyDetail></ProductSupply>"
    )
}

/// The only book of a message with these records.
fn book(records: &[&str]) -> FiledBook {
    let message = format!("<ONIXMessage release=\"3.0\">{}</ONIXMessage>", records.concat());
    let mut books = Books::read(message.as_bytes(), &ReadOptions::default()).expect("a message");
    let book = books.next().expect("a record").expect("a good one");
    assert_eq!(books.next(), None);
    books.repeated().add_to(book)
}

#[test]
fn entities_become_letters_also_if_escaped_twice() {
    for entity in ["&oelig;", "&amp;oelig;", "&#339;", "&amp;#x153;"] {
        let text = format!("<Text>s{entity}ur, vector&lt;int&gt;</Text>");
        let text =
            format!("<CollateralDetail><TextContent><TextType>03</TextType>{text}</TextContent></CollateralDetail>");
        let fields = book(&[&record("03", &[&title(&format!("s{entity}ur")), &text, &price("9")])]).fields;
        assert_eq!((fields.title.as_deref(), fields.description.as_deref()), (Some("sœur"), Some("sœur, vector<int>")));
    }
}

#[test]
fn the_imprint_stands_in_for_a_missing_publisher() {
    let imprint = "<Imprint><ImprintName>Petite Maison</ImprintName></Imprint>";
    for (publisher, name) in
        [("", "Petite Maison"), ("<Publisher><PublisherName>Holt</PublisherName></Publisher>", "Holt")]
    {
        let detail = format!("<PublishingDetail>{imprint}{publisher}</PublishingDetail>");
        assert_eq!(
            book(&[&record("03", &[&title("T"), &detail, &price("9")])]).fields.publisher.as_deref(),
            Some(name)
        );
    }
}

#[test]
fn later_records_of_a_book_update_the_first() {
    let first = record("03", &[&title("T"), &price("9")]);
    let update = record("04", &[&price("12")]);
    let deletion = record("05", &[]);
    assert_eq!(book(&[&first, &first]), book(&[&first]));
    assert_eq!(book(&[&first, &update]), book(&[&first.replace(">9<", ">12<")]));
    assert_eq!(book(&[&first, &update, &deletion, &first]), book(&[&first]));
    assert!(book(&[&first, &deletion]).withdrawn);
}

#[test]
fn a_fixed_price_wins_and_a_later_one_is_named() {
    let later = "<PriceDate><PriceDateRole>14</PriceDateRole><Date>20270301</Date></PriceDate>";
    let prices = [("02", 9, ""), ("04", 12, ""), ("04", 14, later)].map(|(kind, amount, date)| {
        format!("<Price><PriceType>{kind}</PriceType><PriceAmount>{amount}</PriceAmount>{date}</Price>")
    });
    let supply = format!("<ProductSupply><SupplyDetail>{}</SupplyDetail></ProductSupply>", prices.concat());
    let message = format!("<ONIXMessage release=\"3.0\">{}</ONIXMessage>", record("03", &[&title("T"), &supply]));
    let options = ReadOptions { today: "2027-01-01".parse().ok(), ..ReadOptions::default() };
    let mut books = Books::read(message.as_bytes(), &options).expect("a message");
    assert_eq!(books.next().expect("a record").expect("a good one").fields.cost, "12".parse().ok());
    assert_eq!(books.lost()[0].reason.to_string(), "14.00 applies from 2027-03-01. Import the file again on that day");
}

#[test]
fn a_supplier_s_list_has_availability_and_embargo() {
    let read = |code: &str, is_supplier_list| {
        let dates = "<SupplyDate><SupplyDateRole>08</SupplyDateRole><Date>202703</Date></SupplyDate><SupplyDate><SupplyDateRole>02</SupplyDateRole><Date>20270309</Date></SupplyDate>";
        let supply =
            price("9").replace("<Price>", &format!("<ProductAvailability>{code}</ProductAvailability>{dates}<Price>"));
        let message =
            format!("<ONIXMessage release=\"3.0\">{}</ONIXMessage>", record("03", &[&title("Emma"), &supply]));
        let mut books = Books::read(message.as_bytes(), &ReadOptions { is_supplier_list, ..ReadOptions::default() })
            .expect("a message");
        let book = books.next().expect("a record").expect("a good one");
        (book.availability, book.fields.on_sale.flatten())
    };
    let march = |day| Date::constant(2027, 3, day);
    for (code, availability) in [
        ("21", Availability::Available),
        ("31", Availability::Expected(march(1))),
        ("01", Availability::Discontinued),
        ("51", Availability::Discontinued),
    ] {
        assert_eq!(read(code, true), (Some(availability), Some(march(9))));
    }
    assert_eq!(read("21", false), (None, Some(march(9))));
}

#[test]
fn only_a_complete_safety_contact_is_the_manufacturer() {
    let read = |role: &str, rest: &str| {
        let detail = format!(
            "<PublishingDetail><productcontact><x482>{role}</x482><x484>Holt</x484>{rest}</productcontact></PublishingDetail>"
        );
        book(&[&record("03", &[&title("T"), &detail, &price("9")])]).fields.manufacturer
    };
    let whole = "<j272>a@holt.example</j272><x552>Am Kai</x552><j349>Kiel</j349><x590>24103</x590><b251>DE</b251>";
    assert_eq!(read("10", whole).as_deref(), Some("Holt, Am Kai, 24103 Kiel, DE, a@holt.example"));
    assert_eq!([read("02", whole), read("10", "<j272>a@holt.example</j272>")], [None, None]);
}
