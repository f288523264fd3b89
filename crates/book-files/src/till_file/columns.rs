//! The columns of a till's sales file.
//!
//! Square's are those of its report "Item Sales", exported as "Detail CSV", in files from 2024 to 2026. Its glossary says that
//! `Net Sales` is after discounts and without tax, also where prices include tax (<https://squareup.com/help/au/en/article/5200>).

use crate::plain_table::position;
use serde::{Deserialize, Serialize};

/// The fewest columns that make a table of sales: receipt, date, code, quantity and price.
pub(super) const REQUIRED: usize = 5;

const NET_SALES: &str = "Net Sales";

/// Names that no list of stock has.
const RECEIPT: &[&str] = &[
    "transactionid",
    "transactionnumber",
    "transactionno",
    "receiptnumber",
    "receiptno",
    "receiptid",
    "receipt",
    "transaction",
    "ticket",
    "saleid",
    "salenumber",
    "ticketnumber",
    "bonnummer",
    "bonnr",
    "bon",
    "kassenbon",
];
/// Names that a delivery note or an order form may have too.
const DOCUMENT: &[&str] = &["belegnummer", "belegnr", "beleg", "invoicenumber", "ordernumber", "orderid"];
const DATE: &[&str] =
    &["date", "datetime", "saledate", "transactiondate", "timestamp", "createdat", "datum", "zeitpunkt", "time"];
const TIME: &[&str] = &["time", "saletime", "transactiontime", "uhrzeit", "zeit"];
const BARCODE: &[&str] = &["barcode", "isbn", "isbn13", "ean", "ean13", "gtin", "upc", "isbnean", "eanisbn"];
const SKU: &[&str] = &["sku", "lineitemsku", "itemcode", "productcode", "plu", "artikelnummer", "artikelnr", "artnr"];
const NAME: &[&str] = &[
    "title",
    "item",
    "itemname",
    "product",
    "productname",
    "lineitemname",
    "description",
    "titel",
    "artikel",
    "bezeichnung",
];
const QUANTITY: &[&str] =
    &["qty", "quantity", "qtysold", "quantitysold", "unitssold", "itemssold", "units", "menge", "anzahl"];
const PRICE: &[&str] = &["unitprice", "priceeach", "price", "einzelpreis", "preis"];
const TOTAL: &[&str] = &["linetotal", "netsales", "nettotal", "gesamtpreis", "positionssumme"];

/// The name of each column in a file; empty if the file lacks it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct TillColumns {
    pub receipt: String,
    /// The day, with or without the time.
    pub date: String,
    pub time: String,
    /// One of these two is enough.
    pub barcode: String,
    pub sku: String,
    pub name: String,
    pub quantity: String,
    /// The price of one copy. It is not read if there is a `total`.
    pub price: String,
    /// The price of all copies of the line.
    pub total: String,
}

impl TillColumns {
    pub(super) fn square() -> Self {
        Self {
            receipt: "Transaction ID".into(),
            date: "Date".into(),
            time: "Time".into(),
            barcode: "GTIN".into(),
            sku: "SKU".into(),
            name: "Item".into(),
            quantity: "Qty".into(),
            price: String::new(),
            total: NET_SALES.into(),
        }
    }

    /// Whether a line has the same key with these other columns.
    pub fn gives_same_keys(&self, other: &Self) -> bool {
        let has_same_code = self.sku == other.sku && self.barcode == other.barcode;
        self.receipt == other.receipt && self.date == other.date && has_same_code
    }

    pub(super) fn guess(header: &[String]) -> Self {
        let name = |names: &[&str]| position(header, names).map(|place| header[place].clone()).unwrap_or_default();
        let date = name(DATE);
        Self {
            receipt: name(&[RECEIPT, DOCUMENT].concat()),
            time: Some(name(TIME)).filter(|time| *time != date).unwrap_or_default(),
            date,
            barcode: name(BARCODE),
            sku: name(SKU),
            name: name(NAME),
            quantity: name(QUANTITY),
            price: name(PRICE),
            total: name(TOTAL),
        }
    }

    /// The names that are not empty.
    pub fn chosen(&self) -> impl Iterator<Item = &str> {
        let Self { receipt, date, time, barcode, sku, name, quantity, price, total } = self;
        let names = [receipt, date, time, barcode, sku, name, quantity, price, total];
        names.into_iter().map(String::as_str).filter(|name| !name.is_empty())
    }
}

/// Whether a header is that of a till's sales, be it by receipt or summed up by article.
pub(crate) fn is_from_till(header: &[String]) -> bool {
    let has = |names: &[&str]| position(header, names).is_some();
    let has_receipts = has(RECEIPT) && has(DATE) || has(DOCUMENT) && has(TIME);
    has(QUANTITY) && (has_receipts || has(&["netsales", "grosssales"]))
}

/// Where the columns are in a file.
pub(super) struct Places {
    pub(super) width: usize,
    pub(super) receipt: usize,
    pub(super) date: usize,
    pub(super) time: Option<usize>,
    pub(super) barcode: Option<usize>,
    pub(super) sku: Option<usize>,
    pub(super) name: Option<usize>,
    pub(super) quantity: usize,
    pub(super) amount: usize,
    /// Whether the amount is that of all copies.
    pub(super) is_total: bool,
    /// The tax that the amount lacks, and whether the row is a payment or a refund. Square's files have these.
    pub(super) tax: Option<usize>,
    pub(super) event: Option<usize>,
}

impl Places {
    /// `None` if the header lacks a column, or a required one is not chosen.
    pub(super) fn find(columns: &TillColumns, header: &[String]) -> Option<Self> {
        let place =
            |name: &str| header.iter().position(|own| !name.is_empty() && own.eq_ignore_ascii_case(name.trim()));
        let is_square = *columns == TillColumns::square();
        // Square has added the column GTIN only lately.
        let is_complete = columns.chosen().all(|name| place(name).is_some() || is_square && name == columns.barcode);
        let is_total = !columns.total.is_empty();
        let places = Self {
            width: header.len(),
            receipt: place(&columns.receipt)?,
            date: place(&columns.date)?,
            time: place(&columns.time),
            barcode: place(&columns.barcode),
            sku: place(&columns.sku),
            name: place(&columns.name),
            quantity: place(&columns.quantity)?,
            amount: place(if is_total { &columns.total } else { &columns.price })?,
            is_total,
            tax: place("Tax").filter(|_| columns.total.eq_ignore_ascii_case(NET_SALES)),
            event: place("Event Type"),
        };
        (is_complete && places.barcode.or(places.sku).is_some()).then_some(places)
    }
}
