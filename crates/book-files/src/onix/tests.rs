//! Tests with valid ONIX messages, in reference names and short tags, and with invalid ones.

use super::tags;
use crate::{Books, FiledBook, ReadOptions};
use domain::Format;
use std::fmt::Write as _;

const SAMPLE: &str = include_str!("sample.xml");

fn read_as(file: &[u8], currency: Option<&str>) -> Vec<Result<FiledBook, String>> {
    let reading = ReadOptions { currency: currency.map(str::to_owned), ..ReadOptions::default() };
    match Books::read(file, &reading) {
        Ok(books) => books.map(|book| book.map_err(|bad| bad.to_string())).collect(),
        Err(bad) => vec![Err(bad.to_string())],
    }
}

fn read(file: &str) -> Vec<Result<FiledBook, String>> {
    read_as(file.as_bytes(), None)
}

/// The sample with short tags.
fn in_short_tags() -> String {
    let mut short = String::new();
    let mut rest = SAMPLE.replace("/reference", "/short");
    while let Some(at) = rest.find('<') {
        let after = at + 1 + usize::from(rest[at + 1..].starts_with('/'));
        let length = rest[after..].find(|letter: char| !letter.is_ascii_alphanumeric()).unwrap_or(0);
        let name = &rest[after..after + length];
        // Markup in texts keeps its names, and the import ignores unknown elements.
        let coded = tags::short(name).unwrap_or(name);
        let _ = write!(short, "{}{coded}", &rest[..after]);
        rest = rest[after + length..].to_owned();
    }
    short + &rest
}

/// A message with one record. The arguments replace its default parts, unless they are empty.
fn record(identifiers: &str, descriptive: &str, collateral: &str, supply: &str) -> String {
    let or = |given: &str, usual: &str| if given.is_empty() { usual.to_owned() } else { given.to_owned() };
    let identifiers = or(
        identifiers,
        "<ProductIdentifier><ProductIDType>15</ProductIDType><IDValue>9780306406157</IDValue></ProductIdentifier>",
    );
    let descriptive = or(
        descriptive,
        "<TitleDetail><TitleType>01</TitleType><TitleElement><TitleElementLevel>01</TitleElementLevel>\
         <TitleText>T</TitleText></TitleElement></TitleDetail>",
    );
    let supply = or(supply, "<Price><PriceAmount>5</PriceAmount><CurrencyCode>EUR</CurrencyCode></Price>");
    format!(
        "<ONIXMessage release=\"3.1\"><Header/><Product><RecordReference>r</RecordReference>{identifiers}\
         <DescriptiveDetail>{descriptive}</DescriptiveDetail><CollateralDetail>{collateral}</CollateralDetail>\
         <ProductSupply><SupplyDetail>{supply}</SupplyDetail></ProductSupply></Product></ONIXMessage>"
    )
}

/// Why the only record of a message is left out.
fn left_out(file: &str, country: Option<&str>) -> String {
    let reading = ReadOptions { country: country.map(str::to_owned), ..ReadOptions::default() };
    let mut books = Books::read(file.as_bytes(), &reading).expect("a message");
    assert_eq!(books.next(), None);
    books.left_out().first[0].to_string()
}

fn bad(file: &str) -> String {
    let mut rows = read(file);
    assert_eq!(rows.len(), 1, "{rows:?}");
    rows.remove(0).expect_err("it is bad")
}

#[test]
fn all_fields_of_a_record_are_converted() {
    let rows = read(SAMPLE);
    assert_eq!(rows.len(), 2, "{rows:?}");
    let book = rows[0].as_ref().expect("a good record");
    let fields = &book.fields;
    assert_eq!((book.id, book.units), (None, None), "what a supplier has is not the shop's");
    assert_eq!(fields.isbn.map(|isbn| isbn.to_string()).as_deref(), Some("9780306406157"));
    assert_eq!(fields.title.as_deref(), Some("The Keeper’s Night & Other Storms"));
    assert_eq!(fields.subtitle.as_deref(), Some("<Stories> from Łódź"));
    assert_eq!(fields.authors.as_deref(), Some("Ludwig van Dyck, Jr; Niamh Ó Dálaigh; The 李 Society"));
    assert_eq!(fields.description.as_deref(), Some("One night & a lamp.\nCafé, 5 < 6.\nFirst\nSecond"));
    assert_eq!((fields.year, fields.language.as_deref()), (Some(1998), Some("en")));
    assert_eq!(fields.published.map(|date| date.to_string()).as_deref(), Some("2024-05"));
    assert_eq!((fields.format, fields.publisher.as_deref()), (Some(Format::Hardback), Some("Lantern & Quay")));
    assert_eq!(fields.topic.as_deref(), Some("fiction / short stories"));
    assert_eq!(fields.cost.map(domain::Money::cents), Some(1250));
    assert_eq!(book.cover.as_deref(), Some("https://pictures.example/front.jpg?a=1&b=2"), "the front cover alone");
}

#[test]
fn missing_fields_and_unknown_codes_are_omitted() {
    let rows = read(SAMPLE);
    let book = rows[1].as_ref().expect("a good record");
    let fields = &book.fields;
    assert_eq!((book.units, fields.authors.as_deref(), fields.year), (None, None, None));
    assert_eq!((fields.format, fields.language.as_deref()), (Some(Format::Other), None));
    assert_eq!((fields.publisher.as_deref(), fields.published), (None, None));
    assert_eq!(fields.topic.as_deref(), Some("fiction / crime"));
    assert_eq!(fields.description.as_deref(), Some("In CDATA.\nEscaped & so."));
    assert_eq!(fields.cost.map(domain::Money::cents), Some(999));
}

#[test]
fn short_tags_and_reference_names_give_the_same_books() {
    let short = in_short_tags();
    assert!(short.contains("<ONIXmessage release") && short.contains("<b203>二</b203>"), "{short}");
    assert!(!short.contains("<TitleText>") && short.contains("<li>First</li>"), "{short}");
    assert_eq!(read(&short), read(SAMPLE));
}

#[test]
fn declared_encodings_and_byte_order_marks_are_respected() {
    let message = record("", "", "<TextContent><TextType>03</TextType><Text>Caf\u{e9}</Text></TextContent>", "");
    let latin: Vec<u8> = format!("<?xml version=\"1.0\" encoding=\"ISO-8859-1\"?>{message}")
        .chars()
        .map(|letter| u8::try_from(u32::from(letter)).expect("a letter of Latin-1"))
        .collect();
    let utf16: Vec<u8> = format!("\u{feff}<?xml version=\"1.0\" encoding=\"UTF-16\"?>{message}")
        .encode_utf16()
        .flat_map(u16::to_le_bytes)
        .collect();
    let marked = format!("\u{feff}<?xml version=\"1.0\" encoding=\"utf-8\"?>{message}");
    for file in [latin.as_slice(), &utf16, marked.as_bytes()] {
        let rows = read_as(file, None);
        let book = rows[0].as_ref().expect("a good record");
        assert_eq!(book.fields.description.as_deref(), Some("Café"));
    }
    let broken = [b"<?xml version=\"1.0\"?><ONIXMessage release=\"3.0\"><Product><a001>", &b"\xff\xff"[..]].concat();
    assert!(read_as(&broken, None)[0].is_err());
}

#[test]
fn a_declaration_in_the_middle_of_a_message_is_an_error() {
    let error = bad("<ONIXMessage release=\"3.0\"><?xml version=\"1.0\" encoding=\"ISO-8859-1\"?></ONIXMessage>");
    assert!(error.contains("in the middle"), "{error}");
}

#[test]
fn entity_declarations_are_rejected_before_any_expansion() {
    let laughs = r#"<?xml version="1.0"?>
        <!DOCTYPE ONIXMessage [<!ENTITY a "ha"><!ENTITY b "&a;&a;&a;&a;&a;&a;"><!ENTITY c "&b;&b;&b;&b;&b;&b;">]>
        <ONIXMessage release="3.0"><Product><RecordReference>&c;</RecordReference></Product></ONIXMessage>"#;
    let error = bad(laughs);
    assert!(error.contains("declares its own entities"), "{error}");
    let error = bad(&record("", "", "<TextContent><TextType>03</TextType><Text>&c;</Text></TextContent>", ""));
    assert!(error.starts_with("record 1") && error.contains("&c; isn’t a recognised character"), "{error}");
    let file = r#"<!DOCTYPE ONIXMessage SYSTEM "file:///etc/passwd"><ONIXMessage release="3.0"/>"#;
    assert_eq!(read(file), []);
}

#[test]
fn a_truncated_file_is_an_error_wherever_it_ends() {
    for end in (SAMPLE.find("<ONIXMessage").expect("it begins")..SAMPLE.len() - 1).step_by(97) {
        let end = (end..end + 4).find(|end| SAMPLE.is_char_boundary(*end)).expect("an end");
        let rows = read(&SAMPLE[..end]);
        let last = rows.last().expect("something is told");
        assert!(last.is_err(), "cut at {end}: {rows:?}");
        assert!(rows[..rows.len() - 1].iter().all(Result::is_ok), "cut at {end}: {rows:?}");
    }
}

#[test]
fn a_bad_record_is_reported_and_the_next_one_is_read() {
    let wrong = SAMPLE.replace("978-0-306-40615-7", "978-0-306-40615-8");
    let rows = read(&wrong);
    let error = rows[0].as_ref().expect_err("a wrong check digit");
    assert!(error.starts_with("record 1 (org.example.1), ISBN: \"978-0-306-40615-8\": one of the digits"), "{error}");
    assert!(rows[1].is_ok());
    let price = "<Price><PriceAmount>5</PriceAmount><CurrencyCode>EUR</CurrencyCode></Price>";
    let numbered = |kind: &str, number: &str| {
        format!(
            "<ProductIdentifier><ProductIDType>{kind}</ProductIDType><IDValue>{number}</IDValue></ProductIdentifier>"
        )
    };
    let titled = |title: &str| {
        format!(
            "<TitleDetail><TitleType>01</TitleType><TitleElement><TitleText>{title}</TitleText></TitleElement></TitleDetail>"
        )
    };
    let cases = [
        (record(&numbered("01", "A-17"), "", "", ""), "record 1 (r), ISBN: missing"),
        (record(&numbered("02", "0306406153"), "", "", ""), "record 1 (r), ISBN: \"0306406153\""),
        (record("", &titled(" "), "", ""), "record 1 (r), title: is empty"),
        (record("", "<ProductForm>BB</ProductForm>", "", ""), "record 1 (r), title: missing"),
        (record("", &titled(&"x".repeat(1001)), "", ""), "record 1 (r), title: title is too long: 1001"),
        (record("", "", "", &price.replace('5', "-5")), "record 1 (r), price: \"-5\""),
        (record("", "", "", &price.replace('5', "5.001")), "record 1 (r), price: \"5.001\""),
    ];
    for (file, expected) in cases {
        let error = bad(&file);
        assert!(error.starts_with(expected), "{expected}: {error}");
    }
}

/// The price in cents of a book with these prices, if its message has this header and the import uses `currency`.
fn cents(head: &str, prices: &[(&str, &str)], currency: Option<&str>) -> Result<Option<u32>, String> {
    let price = |(amount, code): &(&str, &str)| {
        let code = if code.is_empty() { String::new() } else { format!("<CurrencyCode>{code}</CurrencyCode>") };
        format!("<Price><PriceAmount>{amount}</PriceAmount>{code}</Price>")
    };
    let file = record("", "", "", &prices.iter().map(price).collect::<String>()).replace("<Header/>", head);
    let rows = read_as(file.as_bytes(), currency);
    rows[0].as_ref().map(|book| book.fields.cost.map(domain::Money::cents)).map_err(Clone::clone)
}

#[test]
fn only_prices_in_the_shops_or_the_requested_currency_are_used() {
    let both = [("5", "GBP"), ("6.5", "EUR")];
    for (currency, price) in [(None, 650), (Some("eur"), 650), (Some("GBP"), 500)] {
        assert_eq!(cents("", &both, currency), Ok(Some(price)), "{currency:?}");
    }
    assert!(cents("", &both, Some("USD")).expect_err("none").contains("no price in USD, only in EUR and GBP"));
    let foreign = cents("", &both[..1], None).expect_err("pounds are no euros");
    assert!(foreign.contains("no price in EUR, only in GBP") && foreign.ends_with("--currency GBP"), "{foreign}");
}

#[test]
fn a_price_without_a_currency_has_the_messages_default_currency() {
    let pounds = "<Header><DefaultCurrencyCode>GBP</DefaultCurrencyCode></Header>";
    assert!(cents(pounds, &[("5", "")], None).expect_err("pounds").contains("only in GBP"));
    assert_eq!(cents(pounds, &[("5", ""), ("6", "EUR")], Some("GBP")), Ok(Some(500)));
    assert_eq!(cents("", &[("5", "")], None), Ok(Some(500)));
}

#[test]
fn stock_on_hand_is_used_only_on_request() {
    let price = "<Price><PriceAmount>5</PriceAmount><CurrencyCode>EUR</CurrencyCode></Price>";
    let units = |on_hand: &str, with_stock: bool| {
        let file = record("", "", "", &format!("{price}<Stock><OnHand>{on_hand}</OnHand></Stock>"));
        let reading = ReadOptions { with_stock, ..ReadOptions::default() };
        let mut books = Books::read(file.as_bytes(), &reading).expect("a message");
        books.next().expect("a record").map(|book| book.units).map_err(|bad| bad.to_string())
    };
    assert_eq!((units("7", false), units("-1", false), units("7", true)), (Ok(None), Ok(None), Ok(Some(7))));
    assert!(units("-1", true).expect_err("no number").starts_with("record 1 (r), stock: \"-1\""));
}

#[test]
fn a_book_without_an_author_has_its_editor_or_else_another_creator() {
    let title =
        "<TitleDetail><TitleType>01</TitleType><TitleElement><TitleText>T</TitleText></TitleElement></TitleDetail>";
    let by = |who: &[(&str, &str)]| {
        let who = who.iter().map(|(role, name)| {
            format!(
                "<Contributor><ContributorRole>{role}</ContributorRole><PersonName>{name}</PersonName></Contributor>"
            )
        });
        let rows = read(&record("", &(title.to_owned() + &who.collect::<String>()), "", ""));
        rows[0].as_ref().expect("a good record").fields.authors.clone().unwrap_or_default()
    };
    let contributors = [("B06", "Translator"), ("A12", "Illustrator"), ("B01", "Editor"), ("A01", "Author")];
    let found = [4, 3, 2, 1].map(|number| by(&contributors[..number]));
    assert_eq!(found, ["Author", "Editor", "Illustrator", ""]);
}

#[test]
fn an_odd_date_is_reported_and_the_book_is_imported() {
    let date = |date: &str| {
        format!(
            "<PublishingDetail><PublishingDate><PublishingDateRole>01</PublishingDateRole>{date}</PublishingDate></PublishingDetail>"
        )
    };
    let more = |more: &str| record("", "", "", "").replace("<CollateralDetail>", &format!("{more}<CollateralDetail>"));
    for (odd, published, warning) in [
        (date("<Date dateformat=\"03\">20243</Date>"), Some("2024"), "\"20243\" was read as 2024"),
        (date("<DateFormat>02</DateFormat><Date>202405</Date>"), Some("2024"), "\"202405\" was read as 2024"),
        (date("<Date dateformat=\"12\">when it is done</Date>"), None, "\"when it is done\" was left out"),
    ] {
        let file = more(&odd);
        let mut books = Books::read(file.as_bytes(), &ReadOptions::default()).expect("a message");
        let book = books.next().expect("a record").expect("a good one");
        assert_eq!(book.fields.published.map(|date| date.to_string()).as_deref(), published);
        let lost: Vec<_> = books.lost().iter().map(ToString::to_string).collect();
        assert!(
            lost.len() == 1 && lost[0].starts_with(&format!("record 1 (r), PublishingDate: {warning}")),
            "{lost:?}"
        );
    }
}

#[test]
fn a_huge_field_is_shortened_or_rejected_without_filling_the_memory() {
    let text = |length: usize| {
        let words = "word ".repeat(length / 5);
        record("", "", &format!("<TextContent><TextType>03</TextType><Text>{words}</Text></TextContent>"), "")
    };
    let rows = read(&text(100_000));
    let description = rows[0].as_ref().expect("a good record").fields.description.as_deref().expect("there is one");
    assert!(description.len() <= 4000 && description.ends_with("word …"), "{}", description.len());
    let error = bad(&text(9_000_000));
    assert!(error.contains("over 4 MiB"), "{error}");
    let deep = record("", "", &"<Subject>".repeat(1000), "");
    assert!(bad(&deep).contains("nested too deeply"));
}

#[test]
fn other_formats_and_releases_are_rejected_with_a_clear_message() {
    for (file, words) in [
        ("<html><body/></html>", "not an ONIX message"),
        ("<ONIXMessage release=\"2.1\"></ONIXMessage>", "ONIX 2.1"),
        ("<", "after 0 bytes"),
        ("<?xml version=\"1.0\"?>", "no ONIX message"),
        ("<ONIXMessage release=\"3.0\"><Product></Header></ONIXMessage>", "Header"),
    ] {
        let error = bad(file);
        assert!(error.contains(words), "{file}: {error}");
    }
}

/// A price with these further elements.
fn price(kind: &str, amount: &str, more: &str) -> String {
    format!(
        "<Price><PriceType>{kind}</PriceType>{more}<PriceAmount>{amount}</PriceAmount><CurrencyCode>EUR</CurrencyCode></Price>"
    )
}

#[test]
fn the_price_is_that_for_consumers_in_this_country_today() {
    let territory = |kind: &str, countries: &str| format!("<Territory><{kind}>{countries}</{kind}></Territory>");
    let date = |role: &str, day: &str| {
        format!("<PriceDate><PriceDateRole>{role}</PriceDateRole><Date dateformat=\"00\">{day}</Date></PriceDate>")
    };
    let austria = price("04", "12.40", &territory("CountriesIncluded", "AT CH"));
    let germany = price("04", "11.99", &territory("CountriesIncluded", "DE"));
    let tax = |percent: &str| format!("<Tax><TaxRatePercent>{percent}</TaxRatePercent></Tax>");
    for (prices, cents) in [
        (austria.clone() + &germany, 1199),
        (
            price("04", "9", &territory("CountriesExcluded", "DE"))
                + &price("02", "10", &territory("RegionsIncluded", "ECZ")),
            1000,
        ),
        (price("04", "1", &date("15", "20200101")) + &price("04", "3.99", &date("14", "20200102")), 399),
        (price("02", "1", &date("14", "20990101")) + &price("04", "3.99", &date("24", "2020010120990101")), 399),
        (price("04", "8.99", "") + &price("04", "4.99", &date("14", "20160708")), 499),
        (price("05", "6.10", "") + &price("04", "9.90", ""), 990),
        (
            price("02", "5", "<PriceQualifier>06</PriceQualifier>")
                + &price("02", "9", "<PriceQualifier>05</PriceQualifier>"),
            900,
        ),
        (price("02", "5", "<MinimumOrderQuantity>20</MinimumOrderQuantity>") + &price("04", "9", ""), 900),
        (price("01", "20.00", &tax("9")), 2180),
        (price("01", "20.00", "<Tax><TaxAmount>1.80</TaxAmount></Tax>"), 2180),
    ] {
        let reading =
            ReadOptions { country: Some("DE".into()), today: "2026-12-24".parse().ok(), ..ReadOptions::default() };
        let file = record("", "", "", &prices);
        let mut books = Books::read(file.as_bytes(), &reading).expect("a message");
        let book = books.next().unwrap_or_else(|| panic!("{prices}: {:?}", books.left_out())).expect(&prices);
        assert_eq!(book.fields.cost.map(domain::Money::cents), Some(cents), "{prices}");
    }
    let unsure = bad(&record("", "", "", &(austria.clone() + &germany)));
    assert!(unsure.contains("SHOP_COUNTRY"), "{unsure}");
    let game =
        "<ProductIdentifier><ProductIDType>03</ProductIDType><IDValue>4006381333931</IDValue></ProductIdentifier>";
    assert!(left_out(&record(game, "", "", ""), None).contains("isn’t the number of a book"));
    for (supply, expected) in [
        (austria, "missing for your shop’s country"),
        (price("05", "6.10", ""), "no current retail price"),
        (price("01", "20.00", ""), "excludes tax"),
        (price("02", "0.00", ""), "free of charge"),
        ("<UnpricedItemType>01</UnpricedItemType>".to_owned(), "free of charge"),
        ("<UnpricedItemType>02</UnpricedItemType>".to_owned(), "doesn’t have a price yet"),
        ("<Stock><OnHand>1</OnHand></Stock>".to_owned(), "missing"),
    ] {
        let message = left_out(&record("", "", "", &supply), Some("DE"));
        assert!(message.starts_with("record 1 (r), price: ") && message.contains(expected), "{message}");
    }
}

#[test]
fn updates_have_only_what_has_changed_and_deletions_only_name_a_book() {
    let of_kind = |kind: &str| {
        let isbn =
            "<ProductIdentifier><ProductIDType>15</ProductIDType><IDValue>9780306406157</IDValue></ProductIdentifier>";
        let supply =
            format!("<ProductSupply><SupplyDetail>{}</SupplyDetail></ProductSupply>", price("02", "12.00", ""));
        format!(
            "<ONIXMessage release=\"3.0\"><Product><RecordReference>r</RecordReference><NotificationType>{kind}</NotificationType>{isbn}{supply}</Product></ONIXMessage>"
        )
    };
    let update = read(&of_kind("04")).remove(0).expect("an update");
    assert_eq!((update.fields.title, update.fields.cost.map(domain::Money::cents)), (None, Some(1200)));
    let deletion = read(&of_kind("05")).remove(0).expect("a deletion");
    assert!(deletion.withdrawn && deletion.fields.cost.is_none());
    assert!(left_out(&of_kind("89"), None).contains("test record"));
    assert!(bad(&of_kind("03")).contains("title: missing"));
    let pack = record("", "<ProductComposition>30</ProductComposition>", "", "");
    assert!(left_out(&pack, None).contains("trade-only pack"));
}

#[test]
fn titles_have_their_volumes_and_texts_their_audience() {
    let element = |level: &str, inner: &str| {
        format!("<TitleElement><TitleElementLevel>{level}</TitleElementLevel>{inner}</TitleElement>")
    };
    let titled = |elements: &str| {
        let file = record("", &format!("<TitleDetail><TitleType>01</TitleType>{elements}</TitleDetail>"), "", "");
        read(&file).remove(0).expect("a good record").fields.title.unwrap_or_default()
    };
    let number = "<PartNumber>Volume 3</PartNumber>";
    assert_eq!(titled(&element("01", &format!("{number}<TitleText>Sums</TitleText>"))), "Sums. Volume 3");
    let series = element("02", "<TitleText>The Harbour Books</TitleText>");
    assert_eq!(titled(&(series + &element("01", number))), "The Harbour Books. Volume 3");
    let text = |audience: &str, text: &str| {
        format!(
            "<TextContent><TextType>03</TextType><ContentAudience>{audience}</ContentAudience><Text>{text}</Text></TextContent>"
        )
    };
    let file = record("", "", &(text("02", "Order now!") + &text("00", "A story.")), "");
    assert_eq!(read(&file).remove(0).expect("a good record").fields.description.as_deref(), Some("A story."));
}

#[test]
fn one_wrong_character_never_loses_a_record_in_silence() {
    let ampersand = SAMPLE.replace("Lantern &amp; Quay", "Lantern & Quay");
    let latin: Vec<u8> =
        SAMPLE.replace("Łódź", "Caf\u{0}").bytes().map(|byte| if byte == 0 { 0xe9 } else { byte }).collect();
    let rows = read_as(ampersand.as_bytes(), None);
    assert!(rows.len() == 2 && rows.iter().all(Result::is_ok), "{rows:?}");
    let error = read_as(&latin, None).remove(0).expect_err("mixed encodings");
    assert!(error.starts_with("record 1") && error.contains("isn’t valid in UTF-8"), "{error}");
    // Every 31st byte, with one bit changed.
    for at in (0..SAMPLE.len()).step_by(31) {
        let mut bytes = SAMPLE.as_bytes().to_vec();
        bytes[at] ^= 1 << (at % 7);
        let reading = ReadOptions::default();
        let Ok(mut books) = Books::read(bytes.as_slice(), &reading) else { continue };
        let rows: Vec<_> = books.by_ref().collect();
        let is_reported = rows.iter().any(Result::is_err) || books.left_out().number > 0;
        assert!(
            is_reported || rows.len() == 2,
            "byte {at}: {}",
            String::from_utf8_lossy(&bytes[at.saturating_sub(20)..at + 20])
        );
    }
}

#[test]
fn a_price_in_yen_is_whole_also_with_its_tax() {
    let read_price = |kind: &str, amount: &str| {
        let price = format!(
            "<Price><PriceType>{kind}</PriceType><PriceAmount>{amount}</PriceAmount>\
             <Tax><TaxRatePercent>10</TaxRatePercent></Tax><CurrencyCode>JPY</CurrencyCode></Price>"
        );
        let reading = ReadOptions { shop_currency: Some("¥".into()), ..ReadOptions::default() };
        let mut books = Books::read(record("", "", "", &price).as_bytes(), &reading).expect("a message");
        let book = books.next().expect("a record");
        book.map(|book| book.fields.cost.map(domain::Money::cents)).map_err(|bad| bad.reason)
    };
    assert_eq!(read_price("01", "1122"), Ok(Some(123_400)));
    let reason = "1234.56 has decimal places, but prices in JPY must be whole numbers";
    assert_eq!(read_price("02", "1234.56").map_err(|error| error.to_string()), Err(reason.into()));
}
