//! Reads one row of a till's sales file.

use super::DateOrder;
use super::columns::Places;
use super::times::{self, RowTime};
use crate::plain_table::plain;
use crate::source::Row;
use crate::values::{self, currency};
use domain::calendar::{Date, Zone};
use domain::code::Code;
use domain::money::round_price;
use domain::till::TillLine;
use domain::{DAY_MS, Money};

/// A higher quantity is a barcode in the wrong column.
const MAX_COPIES: u32 = 9_999;
/// How far a till's clock may be ahead. A later sale has a wrong date, perhaps with day and month swapped.
const MAX_AHEAD_MS: u64 = DAY_MS;
/// Maximum bytes that are kept of a cell, because a question stores its line.
const MAX_BYTES: usize = 120;

/// What a file does not say itself.
#[derive(Clone, Debug)]
pub struct RowOptions<'a> {
    pub zone: &'a Zone,
    pub currency: &'a str,
    /// Whether the shop's prices are without tax.
    pub is_tax_added: bool,
    pub date_order: Option<DateOrder>,
    pub now_ms: u64,
}

/// Why a row can't be read, with the cell that is at fault.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RowFault {
    /// It has more cells than the header, or the file ends in it.
    Width,
    NoReceipt,
    /// A spreadsheet has rounded a long number.
    Rounded(String),
    Time(String),
    Future(String),
    Quantity(String),
    Price(String),
    Currency(String),
}

/// A line that has no key yet. It may have more copies than an order can.
pub(super) struct TillRow {
    pub(super) day: Date,
    pub(super) line: TillLine,
}

/// Returns `None` for a row that has no code and is no sale, such as the day's total.
pub(super) fn read(row: &Row, places: &Places, options: &RowOptions<'_>) -> Result<Option<TillRow>, RowFault> {
    let has_stray_cells = row.cells.iter().skip(places.width).any(|cell| !cell.trim().is_empty());
    if has_stray_cells || !row.whole && row.cells.len() < places.width {
        return Err(RowFault::Width);
    }
    let cell = |place: Option<usize>| {
        let text = place.and_then(|place| row.cells.get(place)).map(|cell| plain(cell)).unwrap_or_default();
        text[..text.floor_char_boundary(MAX_BYTES)].replace(char::is_control, " ")
    };
    let codes = [code(&cell(places.barcode))?, code(&cell(places.sku))?];
    if codes.iter().all(String::is_empty)
        && [places.receipt, places.date].iter().any(|place| cell(Some(*place)).is_empty())
    {
        return Ok(None);
    }
    read_sale(codes, cell, places, options).map(Some)
}

fn read_sale(
    [barcode, sku]: [String; 2],
    cell: impl Fn(Option<usize>) -> String,
    places: &Places,
    options: &RowOptions<'_>,
) -> Result<TillRow, RowFault> {
    let receipt = number(&cell(Some(places.receipt)))?;
    if receipt.is_empty() {
        return Err(RowFault::NoReceipt);
    }
    let (date, time) = (cell(Some(places.date)), cell(places.time));
    let written = || format!("{date} {time}").trim().to_owned();
    let RowTime { day, at_ms, until_ms } =
        times::read(&date, &time, options.date_order, options.zone).ok_or_else(|| RowFault::Time(written()))?;
    if at_ms > options.now_ms + MAX_AHEAD_MS {
        return Err(RowFault::Future(written()));
    }

    let (is_refunded, mut cents) = amount(&cell(Some(places.amount)), options.currency)?;
    if !options.is_tax_added && !cell(places.tax).is_empty() {
        cents += amount(&cell(places.tax), options.currency)?.1;
    }
    let quantity = cell(Some(places.quantity));
    let (is_negative, digits) = without_sign(&quantity);
    let is_return = is_negative || is_refunded || cell(places.event).eq_ignore_ascii_case("refund");
    let name = cell(places.name);
    let price = Money::default();
    let mut line =
        TillLine { key: String::new(), receipt, at_ms, until_ms, barcode, sku, name, copies: 1, price, is_return };
    match copies(&digits) {
        Some(copies @ 1..=MAX_COPIES) => line.copies = copies,
        // Goods by weight, and refunds of an amount, move no copy.
        Some(0) => (line.barcode, line.sku) = Default::default(),
        None if !line.is_book() && digits.replace(',', ".").parse::<f64>().is_ok_and(f64::is_finite) => {
            (line.barcode, line.sku) = Default::default();
        }
        Some(_) | None => return Err(RowFault::Quantity(quantity)),
    }
    let copies = if places.is_total { u64::from(line.copies) } else { 1 };
    let price =
        Money::from_cents((cents + copies / 2) / copies).map_err(|_| RowFault::Price(cell(Some(places.amount))))?;
    line.price = round_price(price, options.currency);
    Ok(TillRow { day, line })
}

/// Returns a code in one form, however a spreadsheet has saved it.
fn code(cell: &str) -> Result<String, RowFault> {
    if values::is_nothing(cell) {
        return Ok(String::new());
    }
    // A short number that would be an ISBN with more zeros before it is more likely the till's own.
    if let Some(isbn) = values::isbn(cell).ok().filter(|_| cell.len() >= 9) {
        return Ok(isbn.to_string());
    }
    values::check_not_rounded(cell).map_err(|_| RowFault::Rounded(cell.into()))?;
    number(Code::read(cell).text())
}

fn number(cell: &str) -> Result<String, RowFault> {
    // `12E3` may be the number of a receipt.
    if values::is_shortened(cell) && cell.contains('+') {
        return Err(RowFault::Rounded(cell.into()));
    }
    Ok(cell.strip_suffix(".0").filter(|digits| digits.parse::<u64>().is_ok()).unwrap_or(cell).to_owned())
}

/// Splits the sign off `-$4.50`, `$-4.50`, `($4.50)` and `4,50-`. The dash of `4,-` stands for no cents.
fn without_sign(cell: &str) -> (bool, String) {
    let cell = cell.replace(",-", ",00");
    let signs = ['-', '−', '(', ')'];
    (cell.contains(signs), cell.replace(signs, "").trim().to_owned())
}

/// Reads `2`, `2.0` and `2,000`.
fn copies(digits: &str) -> Option<u32> {
    let (whole, decimals) = digits.split_once(['.', ',']).unwrap_or((digits, ""));
    whole.parse().ok().filter(|_| decimals.bytes().all(|digit| digit == b'0'))
}

/// Returns whether an amount is negative, and its cents.
pub(crate) fn amount(cell: &str, currency: &str) -> Result<(bool, u64), RowFault> {
    let (is_negative, text) = without_sign(cell);
    // Some tills write fractions of a cent. Exactly three decimals could also be thousands.
    let exact = || {
        values::computed_price(&text).ok().filter(|_| text.split_once('.').is_some_and(|(_, rest)| rest.len() > 3))?.0
    };
    let price = values::price(&text).ok().or_else(exact).ok_or_else(|| RowFault::Price(cell.into()))?;
    if currency::beside(&text).iter().any(|sign| !sign.is_empty() && !currency::may_be(sign, currency)) {
        return Err(RowFault::Currency(cell.into()));
    }
    Ok((is_negative && !price.is_zero(), price.cents().into()))
}
