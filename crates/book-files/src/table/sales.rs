//! Reads the sales in the export of another shop.
//!
//! WooCommerce has the regular price, and the sale price beside it. Shopify has the reduced price, and the regular one beside it.

use super::products::cell;
use super::row::Layout;
use crate::source::Row;
use crate::{FiledBook, ReadOptions, optional, values};
use domain::Money;
use domain::calendar::Date;
use domain::message::RowRemark;
use domain::money::{check_price, smallest_coin};
use domain::sale_price::{Days, SalePrice, SaleRules};
use stock::Fields;
use wire::import::Question;

pub(super) struct SaleColumns {
    /// `None` if the shop's settings could not be read.
    rules: Option<SaleRules>,
    answer: Option<bool>,
    now_ms: u64,
    currency: String,
    /// The number of rows whose sale can be imported.
    sales: u64,
}

impl SaleColumns {
    pub(super) fn new(reading: &ReadOptions) -> Self {
        Self {
            rules: reading.sale_rules.clone().filter(|_| !reading.is_supplier_list),
            answer: reading.answers.imports_sales,
            now_ms: reading.now_ms,
            currency: reading.shop_sign().to_owned(),
            sales: 0,
        }
    }

    /// Gives a book the sale of its row, if staff want that. Returns why the row's sale is left out.
    pub(super) fn read(&mut self, row: &Row, layout: &Layout, book: &mut FiledBook) -> Option<RowRemark> {
        let columns = &layout.columns;
        let price = book.fields.cost.filter(|_| columns.has("sale_price") || columns.has("regular_price"))?;
        let sale = self.sale(row, layout, &book.fields, price);
        self.sales += u64::from(matches!(sale, Ok(Some(_))));
        if self.answer != Some(true) || self.rules.is_none() {
            let ignored = cell(row, columns, "sale_price");
            return (!ignored.is_empty()).then(|| RowRemark::SalePrice(format!("{ignored:.20}")));
        }
        // A row without a sale ends the book's sale. Otherwise one that has ended in the other shop would go on here.
        book.fields.sale = Some(None);
        match sale {
            Ok(Some((regular, sale))) => (book.fields.cost, book.fields.sale) = (Some(regular), Some(Some(sale))),
            Ok(None) => (),
            Err(remark) => return Some(remark),
        }
        None
    }

    /// Returns the regular price and the sale; `None` if the row has no sale, or one that is over.
    fn sale(
        &self,
        row: &Row,
        layout: &Layout,
        fields: &Fields,
        price: Money,
    ) -> Result<Option<(Money, SalePrice)>, RowRemark> {
        let Some(rules) = &self.rules else { return Ok(None) };
        let text = |name| Some(cell(row, &layout.columns, name)).filter(|text| !values::is_nothing(text));
        let regular = text("regular_price").map_or(Ok(price), |text| self.price(text))?;
        let reduced = text("sale_price").map_or(Ok(price), |text| self.price(text))?;
        if regular <= reduced {
            return Ok(None);
        }
        let day = |name| text(name).map(|text| day(text, layout)).transpose();
        let days = Days { first: day("sale_from")?, last: day("sale_until")? };
        // No export says what the book has cost in the last 30 days, so where that matters, pages strike nothing out.
        let sale = rules.sale(reduced, days, reduced, self.now_ms);
        if sale.has_ended(self.now_ms) {
            return Ok(None);
        }
        let book = Fields { cost: Some(regular), ..fields.clone() }.to_book();
        if reduced < rules.cap.lowest_price(&book, smallest_coin(&self.currency)) {
            return Err(RowRemark::SaleOfFixedPrice);
        }
        Ok(Some((regular, sale)))
    }

    fn price(&self, text: &str) -> Result<Money, RowRemark> {
        let price = values::price(text).ok().filter(|price| check_price(*price, &self.currency).is_ok());
        price.ok_or_else(|| unreadable(text))
    }

    pub(super) fn question(&self) -> Option<Question> {
        (self.sales > 0 && self.answer.is_none()).then_some(Question::Sales(self.sales))
    }
}

/// Reads a day with or without its time, as in `2027-01-07 23:59:59`.
fn day(text: &str, layout: &Layout) -> Result<Date, RowRemark> {
    let date = optional::date(text.split(' ').next().unwrap_or(text), || *layout.date_order).0;
    date.and_then(|date| domain::calendar::parse_day(&date.to_string())).ok_or_else(|| unreadable(text))
}

fn unreadable(text: &str) -> RowRemark {
    RowRemark::UnreadableSale(format!("{text:.40}"))
}
