//! Decides about new books without a quantity, without an ISBN or with a price of zero, and says what was decided. Pure.

use super::CheckedFile;
use book_files::{FiledBook, MissingQuantity};
use domain::Format;
use domain::message::{Message, ReadingNote, RowRemark};
use domain::tax::TaxClass;
use std::collections::BTreeMap;
use wire::import::{Excerpt, Question};

/// Maximum categories that one check asks about. The next check asks about further ones.
const MAX_CATEGORIES: usize = 40;

#[derive(Default)]
pub(super) struct Doubts {
    with_one_copy: u64,
    /// The books that are sold out only because their rows have no quantity.
    sold_out: u64,
    /// Those of them that another shop has sold, unless staff have answered the question about them.
    not_exported: u64,
    free: Excerpt<Message>,
    is_free_confirmed: bool,
    /// The titles of the items that may be other goods, by category.
    without_isbn: BTreeMap<String, Excerpt<String>>,
    /// The number of those that have no author either.
    likely_goods: u64,
}

impl Doubts {
    /// Gives the row of a new book its copies. Returns the reason if it has to be left out.
    pub(super) fn settle(&mut self, book: &mut FiledBook, file: &CheckedFile) -> Option<RowRemark> {
        if file.supplier.is_some() {
            return None;
        }
        let answers = &file.reading.answers;
        if book.fields.cost.is_some_and(|price| price.is_zero()) {
            let remark = RowRemark::Free(format!("{:.100}", book.fields.title.as_deref().unwrap_or_default()));
            if answers.skip_free == Some(true) {
                return Some(remark);
            }
            self.is_free_confirmed = answers.skip_free.is_some();
            self.free.add(|| Message::at(&book.at, remark));
        }
        if book.units.is_none() {
            book.units = self.copies(book, answers.has_one_copy);
        }
        self.settle_kind(book, file);
        None
    }

    /// Makes an item other goods if staff have said so. The shop's own export, and a row that names a format, say it themselves.
    fn settle_kind(&mut self, book: &mut FiledBook, file: &CheckedFile) {
        let (fields, reading) = (&mut book.fields, &file.reading);
        let is_clear = book.id.is_some() || fields.isbn.is_some() || fields.format.is_some() || fields.is_used();
        // In a shop's export, the author may be the vendor of a mug.
        let has_author = fields.authors.is_some() && file.export.is_none();
        if is_clear || has_author || fields.tax_class == Some(TaxClass::STANDARD) {
            return;
        }
        let category = fields.topic.clone().unwrap_or_default();
        match reading.answers.goods.get(&category).copied().or(reading.answers.all_goods) {
            Some(true) => {
                fields.format = Some(Format::Other);
                fields.authors = None;
                // The file may give some goods the lower rate of books.
                let rate = |class: &TaxClass| reading.tax_rates.as_ref().and_then(|rates| rates.get(class));
                let has_lower_rate = rate(&TaxClass::STANDARD).is_some_and(|own| Some(own) != rate(&TaxClass::BOOKS));
                let keeps_class = |class: &TaxClass| !class.is_books() || book.has_tax_rate && has_lower_rate;
                fields.tax_class = fields.tax_class.take().filter(keeps_class).or(Some(TaxClass::STANDARD));
            }
            Some(false) => {
                fields.tax_class.get_or_insert(TaxClass::BOOKS);
            }
            None => {
                self.likely_goods += u64::from(fields.authors.is_none());
                if self.without_isbn.len() < MAX_CATEGORIES || self.without_isbn.contains_key(&category) {
                    self.without_isbn.entry(category).or_default().add(|| fields.title.clone().unwrap_or_default());
                }
            }
        }
    }

    fn copies(&mut self, book: &FiledBook, answer: Option<bool>) -> Option<u64> {
        let has_one_copy = match book.missing_quantity {
            MissingQuantity::SoldOut => return None,
            MissingQuantity::OneCopy => true,
            MissingQuantity::Unknown => book.fields.is_used(),
            MissingQuantity::NotExported => book.fields.is_used() || answer == Some(true),
        };
        if has_one_copy {
            // Staff need no warning about their own answer.
            let is_answered = book.missing_quantity == MissingQuantity::NotExported && !book.fields.is_used();
            self.with_one_copy += u64::from(!is_answered);
            return Some(1);
        }
        self.sold_out += 1;
        self.not_exported += u64::from(book.missing_quantity == MissingQuantity::NotExported && answer.is_none());
        None
    }

    pub(super) fn questions(&self) -> impl Iterator<Item = Question> + use<> {
        let quantities = (self.not_exported > 0).then_some(Question::MissingQuantities(self.not_exported));
        let prices = (self.free.number > 0 && !self.is_free_confirmed).then(|| Question::ZeroPrices(self.free.clone()));
        let kinds = (!self.without_isbn.is_empty()).then(|| Question::WithoutIsbn(self.without_isbn.clone()));
        quantities.into_iter().chain(prices).chain(kinds)
    }

    /// `has_tax_warning` says whether another warning names the items without an ISBN already.
    pub(super) fn warnings(self, has_tax_warning: bool) -> impl Iterator<Item = Message> {
        let notes = [
            (self.sold_out > 0).then_some(ReadingNote::WithoutQuantity(self.sold_out)),
            (self.with_one_copy > 0).then_some(ReadingNote::OneCopyEach(self.with_one_copy)),
            (self.likely_goods > 0 && !has_tax_warning).then_some(ReadingNote::WithoutIsbn(self.likely_goods)),
            (self.free.number > 0).then_some(ReadingNote::FreeBooks(self.free.number)),
        ];
        notes.into_iter().flatten().map(Message::from).chain(self.free.first)
    }
}
