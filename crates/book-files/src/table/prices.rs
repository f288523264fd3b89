//! Makes sure that the price of a row is the selling price, in the shop's currency.

use super::columns::Columns;
use super::names::{folded, mentions};
use super::products;
use crate::source::Row;
use crate::values::{self, currency};
use crate::{FiledBook, ReadOptions, Wrong, markup, optional};
use domain::calendar::Date;
use domain::message::{ColumnError, FieldName, Message, OnixError, ValueError};
use domain::{Money, Published};
use wire::import::Question;

const VALID_FROM: [&str; 7] =
    ["validfrom", "pricevalidfrom", "effectivedate", "priceeffectivedate", "gültigab", "preisgültigab", "preisab"];

struct Column {
    place: usize,
    name: String,
    /// The currency in its name: `Price (USD)`.
    currency: Option<String>,
}

pub(super) struct PriceColumns {
    /// The column that is read, and then those that may have the selling price instead.
    columns: Vec<Column>,
    currency_place: Option<usize>,
    /// The shop's currency, and the one whose numbers the operator takes as they are.
    currencies: Vec<String>,
    /// The column with the first day of the price.
    valid_from: Option<usize>,
    today: Option<Date>,
    /// Whether the supplier's earlier files had the selling price in another column.
    is_other_column: bool,
    question: Option<Question>,
}

fn is_currency_column(name: &str) -> bool {
    mentions(name, &["curr", "cur", "ccy", "whg", "wkz", "devise", "valuta"], &["currency", "währung", "waehrung"])
        && !mentions(name, &["ek", "rate"], &["cost", "purchase", "einkauf", "kurs", "original"])
}

/// Whether the name of a column says that it has the price for customers.
fn is_retail_price(name: &str) -> bool {
    let parts =
        ["retail", "listprice", "selling", "laden", "verkauf", "brutto", "coverprice", "fixedprice", "gebunden"];
    mentions(name, &["vk", "rrp", "srp", "msrp", "uvp", "lp", "glp"], &parts)
}

/// Whether a column may have a price for customers. `dropped` asks about special offers.
fn may_be_selling_price(name: &str) -> bool {
    let is_price = mentions(
        name,
        &["vk", "rrp", "srp", "msrp", "uvp", "lp", "glp", "retail", "brutto"],
        &["price", "preis", "prix"],
    );
    let is_trade = mentions(
        name,
        &["ek", "net", "your", "buy", "buying"],
        &["cost", "purchase", "einkauf", "netto", "netprice", "trade", "wholesale", "dealer", "händler", "discount"],
    );
    let is_about_price = mentions(
        name,
        &["old", "alt", "alter", "was", "sale", "special", "new", "neu", "neuer", "art"],
        &[
            "type", "code", "bindung", "gruppe", "group", "currency", "date", "datum", "status", "compare", "angebot",
            "sonder", "aktion",
        ],
    );
    is_price && !is_trade && !is_about_price
}

impl PriceColumns {
    /// Gives the price the column that the operator has chosen. Fails if the file lacks it.
    pub(super) fn new(columns: &mut Columns, names: &[String], reading: &ReadOptions) -> Result<Self, Message> {
        let answers = &reading.answers;
        if let Some(chosen) = &answers.price_column {
            let place = names.iter().position(|name| markup::line(name).to_lowercase() == chosen.trim().to_lowercase());
            let place = place.ok_or_else(|| ColumnError::Missing(chosen.clone(), FieldName::new("price")))?;
            columns.replace("price", place, names);
        }
        let read = columns.places("price").first().copied();
        let is_open = read.is_some()
            && answers.price_column.is_none()
            && columns.system.is_none()
            && reading.mapping.name_of("price").is_none();
        let is_rival = |place: &usize| {
            let name = &names[*place];
            let is_second_price = may_be_selling_price(name)
                && (is_retail_price(name) || read.is_some_and(|read| !is_retail_price(&names[read])));
            let was_chosen = reading.earlier_columns.prices.contains(&markup::line(name).to_lowercase());
            is_open && columns.ignored.contains(name) && (is_second_price || was_chosen)
        };
        let column = |place: usize| Column {
            place,
            name: markup::line(&names[place]),
            currency: currency::in_column_name(&names[place]),
        };
        let own = read.into_iter().chain((0..names.len()).filter(is_rival)).map(column).collect();
        let currency_place = names.iter().position(|name| is_currency_column(name));
        columns.ignored.retain(|name| currency_place.is_none_or(|place| *name != names[place]));
        let currencies = [Some(reading.shop_sign().to_owned()), reading.currency.clone()];
        let valid_from = names.iter().position(|name| VALID_FROM.contains(&folded(name).as_str()));
        columns.ignored.retain(|name| valid_from.is_none_or(|place| *name != names[place]));
        let earlier = &reading.earlier_columns.prices;
        let is_new = |read: usize| !earlier.is_empty() && !earlier.contains(&markup::line(&names[read]).to_lowercase());
        Ok(Self {
            columns: own,
            currency_place,
            currencies: currencies.into_iter().flatten().collect(),
            valid_from,
            today: reading.today.and_then(Published::first_day),
            is_other_column: is_open && read.is_some_and(is_new),
            question: None,
        })
    }

    /// Looks at a row. Returns the error if its price is in another currency.
    pub(super) fn watch(&mut self, row: &Row, columns: &Columns) -> Option<Wrong> {
        if self.question.is_none() && (self.columns.len() > 1 || self.is_other_column) {
            self.question = self.compare(row, products::cell(row, columns, "title"));
        }
        let column = self.columns.first()?;
        let text = Some(values::bare(&row.cells[column.place])).filter(|text| !values::is_nothing(text))?;
        let theirs = self.other_currency(row, column)?;
        let error = ValueError::OtherCurrency(format!("{theirs:.20}"), self.currencies[0].clone());
        Some((Some(FieldName::in_column("price", column.place + 1)), Message::quoted(format!("{text:.40}"), error)))
    }

    /// Takes a price out of a book if it applies only from a later day on, and returns the remark about that.
    pub(super) fn take_later_price(&self, row: &Row, columns: &Columns, book: &mut FiledBook) -> Option<Wrong> {
        let first_day = optional::date(values::bare(&row.cells[self.valid_from?]), || None).0?.first_day()?;
        let price = book.fields.cost.take_if(|_| self.today.is_some_and(|today| today < first_day))?;
        Some((columns.field_name("price"), OnixError::LaterPrice(price, first_day.to_string()).into()))
    }

    /// Returns the question if another column has another price in the shop's currency.
    fn compare(&self, row: &Row, title: &str) -> Option<Question> {
        let price = |column: &Column| match values::bare(&row.cells[column.place]) {
            text if row.numbers.contains(&column.place) => values::computed_price(text).ok()?.0,
            text => values::price(text).ok(),
        };
        let usable = |column: &Column| price(column).filter(|_| self.other_currency(row, column).is_none());
        let (read, rivals) = self.columns.split_first()?;
        let named = |column: &Column| Some((column.name.clone(), usable(column).filter(|price| !price.is_zero())?));
        let rivals: Vec<(String, Money)> = rivals.iter().filter_map(named).collect();
        let first = (read.name.clone(), price(read)?);
        let differs = self.is_other_column || rivals.iter().any(|(_, price)| Some(*price) != usable(read));
        differs
            .then(|| Question::PriceColumn { title: format!("{title:.60}"), columns: [vec![first], rivals].concat() })
    }

    /// A currency can stand in the cell, in its format in a workbook, in the name of its column, or in a column of its own.
    fn other_currency<'a>(&self, row: &'a Row, column: &'a Column) -> Option<&'a str> {
        let [before, behind] = currency::beside(values::bare(&row.cells[column.place]));
        let in_format = row.currencies.iter().find(|(place, _)| *place == column.place).map(|(_, name)| name.as_str());
        let in_row = self.currency_place.map(|place| values::bare(&row.cells[place]).trim_matches(['-', '–']));
        let named = [Some(before), Some(behind), in_format, column.currency.as_deref(), in_row];
        let mut named = named.into_iter().flatten().filter(|name| !values::is_nothing(name));
        named.find(|name| !self.currencies.iter().any(|ours| currency::may_be(name, ours)))
    }

    pub(super) fn question(&self) -> Option<Question> {
        self.question.clone()
    }
}
