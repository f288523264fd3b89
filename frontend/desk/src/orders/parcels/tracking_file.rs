//! Reads the rows of a file of tracking numbers. This module does no I/O.

use book_files::{ColumnNames, TableRow};
use domain::OrderNumber;
use domain::tracking::several_numbers;
use domain::tracking::{Tracking, carrier_of_number, parcel_number};
use std::collections::BTreeMap;
use text::Texts;

/// The order, the tracking number, the carrier, the service and the link. Click & Drop has an order number of its
/// own beside ours, so that name comes late.
pub(super) const COLUMNS: ColumnNames<5> = [
    &[
        "orderid",
        "channelreference",
        "channelref",
        "orderreference",
        "orderref",
        "ordernumber",
        "orderno",
        "order",
        "reference",
        "bestellnummer",
        "referenz",
    ],
    &["trackingnumber", "trackingno", "trackingcode", "trackingid", "tracking", "sendungsnummer"],
    &["carrier", "shippingcarrier", "carriercode", "carriername", "courier", "versanddienst"],
    &["service", "shippingservice", "shippingmethod"],
    &["trackingurl", "trackinglink", "trackingpage", "sendungsverfolgung"],
];
/// What a file may have in the place of a number if there is to be none, in lower case.
const UNTRACKED: [&str; 5] = ["untracked", "not tracked", "no tracking", "ohne", "keine"];
/// The digits of a number that a spreadsheet keeps.
const EXACT_DIGITS: usize = 15;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Parcel {
    pub(super) line: u64,
    pub(super) order: OrderNumber,
    /// `None` for a parcel without a number.
    pub(super) tracking: Option<Tracking>,
    /// Whether the file says that it has none on purpose. An empty cell may also mean that no label was bought.
    pub(super) is_untracked: bool,
    /// Whether the file has another number for the order, as after a label was printed again.
    pub(super) has_other_number: bool,
}

impl Parcel {
    pub(super) fn number(&self) -> &str {
        self.tracking.as_ref().map_or("", Tracking::number)
    }
}

/// Returns the parcels, each order once, and the lines and faults of the other rows.
pub(super) fn read(rows: &[TableRow<5>], texts: Texts) -> (Vec<Parcel>, Vec<(u64, String)>) {
    let mut parcels: Vec<Parcel> = Vec::new();
    let mut positions = BTreeMap::new();
    let mut faults = Vec::new();
    for row in rows {
        let parcel = match read_row(row, texts) {
            Ok(parcel) => parcel,
            Err(fault) => {
                faults.push((row.line, fault));
                continue;
            }
        };
        let position = *positions.entry(parcel.order).or_insert(parcels.len());
        match parcels.get_mut(position) {
            None => parcels.push(parcel),
            // Some services write a row for each article.
            Some(first) if parcel.tracking.is_none() || first.number() == parcel.number() => (),
            Some(first) if first.tracking.is_none() => *first = parcel,
            Some(first) => {
                first.has_other_number = true;
                faults.push((row.line, texts.parcels().second_number(parcel.order.short(), first.line)));
            }
        }
    }
    (parcels, faults)
}

fn read_row(row: &TableRow<5>, texts: Texts) -> Result<Parcel, String> {
    let words = texts.parcels();
    let [order, number, carrier, service, link] = &row.cells;
    if order.is_empty() {
        return Err(words.order_missing().into());
    }
    // Plain digits are more likely a number of the label service than the long form of ours.
    let short = Some(order.trim_start_matches('#')).filter(|text| text.starts_with(char::is_alphabetic));
    let order: OrderNumber = short.and_then(|text| text.parse().ok()).ok_or_else(|| words.no_order(order))?;
    if is_rounded(number, row.are_numbers[1]) {
        return Err(words.rounded(order.short()));
    }
    let is_untracked = UNTRACKED.iter().any(|words| number.to_lowercase().contains(words));
    let first_number = several_numbers(number);
    // A text without a digit only holds the place of a number.
    let number =
        first_number.or(Some(number.as_str()).filter(|text| text.contains(|letter| ('1'..='9').contains(&letter))));
    let number = number.unwrap_or_default();
    let by_service = || Tracking::known_carrier(service).filter(|_| carrier.is_empty());
    let known =
        Tracking::known_carrier(carrier).or_else(by_service).or_else(|| carrier_of_number(&parcel_number(number)));
    let read = |link| Tracking::from_input(known.unwrap_or(carrier), number, link);
    // Services write a link even where its number is missing. One that the shop can't take is no reason to keep a parcel back.
    let tracking = read(if number.is_empty() && !row.cells[1].is_empty() { "" } else { link }).or_else(|_| read(""));
    let tracking = tracking
        .map_err(|error| format!("{}: {}", order.short(), crate::orders::tracking::explain(error, number, texts)))?;
    Ok(Parcel { line: row.line, order, tracking, is_untracked, has_other_number: first_number.is_some() })
}

/// Whether a spreadsheet has taken a long tracking number for an amount: `9.40011E+21`, or `9400111899223190000000`.
fn is_rounded(number: &str, is_stored_as_number: bool) -> bool {
    let is_digits = number.bytes().all(|byte| byte.is_ascii_digit());
    let lost_digits = number.get(EXACT_DIGITS..).filter(|_| is_digits).unwrap_or_default();
    let are_zeros = lost_digits.len() > 3 && lost_digits.bytes().all(|digit| digit == b'0');
    number.to_uppercase().contains("E+") || are_zeros || is_stored_as_number && !lost_digits.is_empty()
}

#[cfg(test)]
mod tests {
    use super::*;
    use book_files::plain_table::{PlainTable, Subject};
    use text::ENGLISH;

    fn describe(file: &str) -> Vec<String> {
        let table = PlainTable::with_columns(file.as_bytes(), None, COLUMNS, 20).expect("a table");
        let places = table.places(COLUMNS);
        let filter = table.row_filter(Subject::Parcels, &places, domain::calendar::Date::MIN);
        let (parcels, faults) = read(&table.rows(places, &filter), ENGLISH);
        let label = |parcel: &Parcel| parcel.tracking.as_ref().map_or("untracked".into(), Tracking::label);
        let parcels = parcels.iter().map(|parcel| format!("{} {}", parcel.order.short(), label(parcel)));
        parcels.chain(faults.iter().map(|(line, fault)| format!("{line}: {fault}"))).collect()
    }

    #[test]
    fn our_reference_wins_over_the_order_number_of_the_service() {
        let file = "Order number,Channel reference,Shipping service,Tracking number\n1001,B17,Royal Mail Tracked 48,FL123456785GB\n";
        assert_eq!(describe(file), ["B17 Royal Mail FL123456785GB"]);
    }

    #[test]
    fn each_bad_row_is_named() {
        let file = "Tracking Number,Status,Order ID\n\
            9400111899223197428490,Refunded,A1\n\
            9400111899223197428506,Purchased,A1\n\
            9400111899223197428506,Purchased,#a1\n\
            9400111899223197428513,Purchased,A1\n\
            9.40011E+21,Purchased,A2\n\
            9400111899223190000000,Purchased,A3\n\
            ,Purchased,A4\n\
            1Z999AA10123456784,Purchased,1001\n";
        let words = ENGLISH.parcels();
        let expected = [
            "A1 USPS 9400111899223197428506".to_owned(),
            "A4 untracked".to_owned(),
            format!("5: {}", words.second_number("A1", 3)),
            format!("6: {}", words.rounded("A2")),
            format!("7: {}", words.rounded("A3")),
            format!("9: {}", words.no_order("1001")),
        ];
        assert_eq!(describe(file), expected);
    }
}
