//! Sales files as tills export them, and as spreadsheets save them again.

use super::*;
use domain::calendar::Zone;

const SQUARE: &str = "Date,Time,Time Zone,Category,Item,Qty,Price Point Name,SKU,Modifiers Applied,Gross Sales,Discounts,Net Sales,Tax,Transaction ID,Payment ID,Event Type\n";
const HEADER: &str = "Receipt,Date,ISBN,Qty,Price\n";
/// 2027-02-01 00:00 UTC.
const NOW_MS: u64 = 1_801_440_000_000;

fn read_with(text: &str, is_tax_added: bool) -> TillLines {
    let table = TillTable::read(text.as_bytes()).expect("a table");
    let columns = table.square_columns().unwrap_or_else(|| table.likely_columns());
    let zone: Zone = "Europe/Berlin".parse().expect("a zone");
    let date_order = Some(DateOrder::DayFirst);
    table.lines(&columns, &RowOptions { zone: &zone, currency: "€", is_tax_added, date_order, now_ms: NOW_MS })
}

fn read(rows: &str) -> TillLines {
    read_with(&format!("{HEADER}{rows}"), false)
}

fn keys(lines: &TillLines) -> std::collections::BTreeSet<&str> {
    assert_eq!(lines.faults, []);
    lines.lines.iter().map(|line| line.key.as_str()).collect()
}

#[test]
fn squares_price_is_after_discounts_and_has_tax_as_the_shop_has() {
    let file = format!(
        "{SQUARE}2027-01-04,12:59:30,Berlin,Books,Emma,-1.0,,9780141439587,,-€10.00,€0.00,-€9.00,-€0.63,T2,P2,Refund\n\
         2027-01-04,10:00:00,Berlin,Books,Emma,2.0,,9780141439587,,€20.00,-€2.00,€18.00,€1.26,T1,P1,Payment\n"
    );
    let summary = |is_tax_added| {
        let lines = read_with(&file, is_tax_added).lines;
        lines.iter().map(|line| (line.copies, line.price.cents(), line.is_return)).collect::<Vec<_>>()
    };
    assert_eq!(summary(false), [(2, 963, false), (1, 963, true)]);
    assert_eq!(summary(true), [(2, 900, false), (1, 900, true)]);
}

#[test]
fn keys_survive_a_spreadsheet() {
    let exported = read("000815,2027-01-04 10:00:30,0141439580,1,9.50\n000815,2027-01-04 10:00:30,0042,1,3.00\n");
    let saved = read_with(
        "Till 1\n\nreceipt;date;isbn;qty;price\n815;04.01.27 10:00;42;1,0;3\n815;04.01.27 10:00;141439580;1;9,5 €\n;;;2;12,5\n",
        false,
    );
    assert_eq!(keys(&exported).len(), 2);
    assert_eq!(keys(&exported), keys(&saved));
}

#[test]
fn equal_rows_count_twice_on_one_receipt_and_once_in_pasted_files() {
    let first = "1,2027-01-04,9780141439587,1,9\n1,2027-01-04,9780141439587,1,9\n";
    let second = "2,2027-01-04,9780141439587,1,9\n";
    assert_eq!(keys(&read(&format!("{first}{second}"))).len(), 3);
    assert_eq!(read(&format!("{first}{second}{first}{second}{HEADER}{second}")), read(&format!("{first}{second}")));
    assert_eq!(keys(&read("1,2027-01-04,9780141439587,1,9\n1,2027-01-05,9780141439587,1,9\n")).len(), 2);
}

#[test]
fn two_tills_may_print_the_same_number() {
    let rows =
        "17,2027-01-04 10:05,9780141439587,1,9\n18,2027-01-04 11:00,MUG,1,9\n17,2027-01-04 15:30,9780141439587,1,9\n";
    assert_eq!(keys(&read(rows)).len(), 3);
}

#[test]
fn a_key_stays_when_the_till_adds_barcodes() {
    let file =
        |barcode| read_with(&format!("Receipt,Date,SKU,GTIN,Qty,Price\n1,2027-01-04,K-1,{barcode},1,9\n"), false);
    assert_eq!(keys(&file("")), keys(&file("9780141439587")));
}

#[test]
fn a_school_order_is_divided_into_orders() {
    let lines = read("1,2027-01-04,9780141439587,230,9\n").lines;
    assert_eq!(lines.iter().map(|line| line.copies).collect::<Vec<_>>(), [100, 100, 30]);
}

#[test]
fn reads_times_in_many_forms() {
    let zone: Zone = "Europe/Berlin".parse().expect("a zone");
    let expected = parse_moment("2027-01-04 14:05", &zone);
    assert_eq!(expected, Some(1_799_067_900_000));
    for (date, time) in [
        ("4/1/27 2:05 PM", ""),
        ("04.01.2027", "14:05 Uhr"),
        ("2027-01-04T13:05:00.000Z", ""),
        ("2027-01-04 08:05:00 -0500", ""),
        ("Mon, 4 Jan 2027 at 2:05 p.m.", ""),
        ("04-Jan-27", "14.05"),
        ("2027-01-04", "1899-12-31T14:05:00"),
        ("2027-01-04", "PT14H05M00S"),
        ("46391.586805556", ""),
        ("20270104", "0,586805556"),
    ] {
        let read = times::read(date, time, Some(DateOrder::DayFirst), &zone);
        assert_eq!(read.map(|time| time.at_ms), expected, "{date} {time}");
    }
    assert_eq!(parse_moment("30.12.1899", &zone), None);
}

#[test]
fn one_date_can_decide_for_the_whole_file() {
    let evidence = |dates: &[&str]| times::evidence(&dates.iter().map(|date| (*date).to_owned()).collect::<Vec<_>>());
    assert_eq!(evidence(&["1/4/27 9:00", "1/13/27 9:00"]), DateEvidence::Shows(DateOrder::MonthFirst));
    assert_eq!(evidence(&["1/1/27", "1/4/27"]), DateEvidence::Ambiguous("1/4/2027".into()));
    assert_eq!(evidence(&["13/1/27", "1/13/27", "1/4/27"]), DateEvidence::Ambiguous("1/4/2027".into()));
    assert_eq!(evidence(&["2027-01-04", "04.01.2027"]), DateEvidence::Clear);
}

#[test]
fn bad_rows_name_their_cell() {
    let file = read(
        "1,2027-01-04,9.78014E+12,1,9\n,2027-01-04,9780141439587,1,9\n3,soon,9780141439587,1,9\n4,2027-04-01,9780141439587,1,9\n\
         5,2027-01-04,9780141439587,0.5,9\n6,2027-01-04,9780141439587,1,\n7,2027-01-04,9780141439587,1,$9\n\
         8,2027-01-04,9780141439587,1,9,50\n9,2027-01-04,BEANS,0.25,9\n",
    );
    let expected = [
        RowFault::Rounded("9.78014E+12".into()),
        RowFault::NoReceipt,
        RowFault::Time("soon".into()),
        RowFault::Future("2027-04-01".into()),
        RowFault::Quantity("0.5".into()),
        RowFault::Price(String::new()),
        RowFault::Currency("$9".into()),
        RowFault::Width,
    ];
    assert_eq!(file.faults, (2..).zip(expected).collect::<Vec<_>>());
    assert_eq!(file.lines.iter().map(|line| line.codes().count()).collect::<Vec<_>>(), [0]);
}

#[test]
fn tells_sales_from_stock() {
    let is_sales = |header: &str| is_from_till(&header.trim().split(',').map(String::from).collect::<Vec<_>>());
    assert!(is_sales(SQUARE) && is_sales(HEADER) && is_sales("Item Name,SKU,Items Sold,Gross Sales"));
    assert!(is_sales("Belegnummer,Datum,Uhrzeit,EAN,Menge,Preis"));
    assert!(!is_sales("ISBN,Title,Qty,Price,Date") && !is_sales("Belegnummer,Datum,EAN,Menge,Preis"));
}
