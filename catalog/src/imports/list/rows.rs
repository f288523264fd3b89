//! Decides what a row of a supplier's list may change in a book of the shop. Pure.

use domain::{ItemState, Money};
use stock::Fields;
use stock::command::UNSORTED;
use wire::change::{Writer, Writers};
use wire::supplier_list::SupplierList;

/// A row of a list, beside the book that it is about.
pub(crate) struct ListRow<'a> {
    pub(crate) book: &'a ItemState,
    pub(crate) writers: Writers,
    /// The numbers of the supplier's present and former names.
    pub(crate) supplier: &'a [u32],
    /// Whether the list's price applies even against staff's, because the law fixes it or staff have asked for it.
    pub(crate) is_price_binding: bool,
}

/// Whether the [`Writers`] of a book decide about a row. They are read only then.
pub(crate) fn needs_writers(row: &Fields, book: &ItemState, is_price_binding: bool) -> bool {
    let Fields { title, subtitle, series, volume, authors, topic, on_sale, cost, .. } = row.differing_from(book);
    // Few books have these at first, and a list may fill them in for a million.
    let overwrites = [(subtitle, &book.subtitle), (series, &book.series), (volume, &book.volume)]
        .iter()
        .any(|(change, stored)| change.is_some() && !stored.is_unset());
    overwrites
        || title.or(authors).or(topic).is_some()
        || on_sale.is_some()
        || cost.is_some() && !(is_price_binding && book.sku.value.is_empty())
}

impl ListRow<'_> {
    /// Whether the book keeps a price that differs from the list's. One with an own number may be a signed copy, unless its price
    /// has come from a list, or was that of the last one and may be replaced.
    pub(crate) fn keeps_own_price(&self, price: Option<Money>, last: &SupplierList) -> bool {
        let had_list_price = last.price(self.book.id) == Some(self.book.cost.value);
        let follows_list =
            matches!(self.writers.price, Writer::List(_)) || had_list_price && !self.has_staff_price(last);
        price.is_some_and(|price| self.book.differs_from_list(price)) && !follows_list
    }

    /// Whether the book has a price of staff's that no list replaces. A file of the shop's that agreed with the last list has only
    /// repeated the list's price.
    pub(crate) fn has_staff_price(&self, last: &SupplierList) -> bool {
        let is_by_staff = match self.writers.price {
            Writer::Staff => true,
            Writer::StaffFile => last.price(self.book.id) != Some(self.book.cost.value),
            Writer::FirstFile | Writer::List(_) => false,
        };
        is_by_staff && !self.book.cost.value.is_zero() && !self.is_price_binding
    }

    /// Leaves in a row's titles, series, authors, topic and first day of sale only what it may change. Returns whether it would
    /// have overwritten staff's work.
    pub(crate) fn restrict(&self, row: &mut Fields) -> bool {
        let Self { book, writers, .. } = self;
        let changes = row.differing_from(book);
        let is_own = |writer| matches!(writer, Writer::List(number) if self.supplier.contains(&number));
        let mut is_corrected = false;
        // A list leaves the texts of another list alone too. Otherwise two lists would rewrite them in turn each day.
        let mut restrict = |field: &mut Option<String>, change: Option<String>, writer: Writer, is_blank: bool| {
            is_corrected |= change.is_some() && !is_blank && matches!(writer, Writer::Staff | Writer::StaffFile);
            *field = change.filter(|_| is_blank || is_own(writer) || writer == Writer::FirstFile);
        };
        restrict(&mut row.title, changes.title, writers.title, false);
        restrict(&mut row.subtitle, changes.subtitle, writers.subtitle, book.subtitle.is_unset());
        restrict(&mut row.series, changes.series, writers.series, book.series.is_unset());
        restrict(&mut row.volume, changes.volume, writers.volume, book.volume.is_unset());
        restrict(&mut row.authors, changes.authors, writers.authors, book.authors.is_unset());
        restrict(&mut row.topic, changes.topic, writers.topic, book.topic.value == UNSORTED);
        row.translator = changes.translator.filter(|_| book.translator.is_unset());
        row.illustrator = changes.illustrator.filter(|_| book.illustrator.is_unset());
        row.edition = changes.edition.filter(|_| book.edition.is_unset());
        row.on_sale = changes.on_sale.filter(|day| match writers.on_sale {
            writer if book.on_sale.is_unset() || is_own(writer) => true,
            Writer::Staff => false,
            Writer::FirstFile => day.is_some(),
            // The later day counts, so that no book is sold too early.
            Writer::StaffFile | Writer::List(_) => *day > book.on_sale.value,
        });
        // A list that knows of no such day does not contradict staff.
        is_corrected |=
            changes.on_sale.flatten().is_some() && row.on_sale.is_none() && writers.on_sale == Writer::Staff;
        is_corrected
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use domain::ItemId;
    use domain::calendar::Date;
    use domain::item::{Register, Stamp};
    use journal::ActorId;

    #[test]
    fn a_first_day_of_sale_follows_only_the_list_that_it_came_from() {
        let day = |day| Some(Date::constant(2029, 6, day));
        let on_sale = Register { value: day(10), stamp: Stamp(1, ActorId::from_bits(1)) };
        let book = ItemState { on_sale, ..ItemState::unknown(ItemId(1)) };
        for (writer, listed, expected) in [
            (Writer::List(7), day(5), day(5)),
            (Writer::List(7), None, None),
            (Writer::List(8), day(5), day(10)),
            (Writer::List(8), day(20), day(20)),
            (Writer::List(8), None, day(10)),
            (Writer::FirstFile, day(5), day(5)),
            (Writer::FirstFile, None, day(10)),
            (Writer::StaffFile, day(20), day(20)),
            (Writer::Staff, day(20), day(10)),
            (Writer::Staff, None, day(10)),
        ] {
            let mut row = Fields { on_sale: Some(listed), ..Fields::default() };
            let writers = Writers { on_sale: writer, ..Writers::default() };
            ListRow { book: &book, writers, supplier: &[7], is_price_binding: false }.restrict(&mut row);
            assert_eq!(row.on_sale.unwrap_or(day(10)), expected, "{writer:?} {listed:?}");
        }
    }
}
