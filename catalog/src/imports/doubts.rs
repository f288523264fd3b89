//! Decides about new books without a quantity or with a price of zero, and says what was decided. Pure.

use super::CheckedFile;
use book_files::{FiledBook, MissingQuantity};
use domain::message::{Message, ReadingNote, RowRemark};
use wire::import::{Excerpt, Question};

#[derive(Default)]
pub(super) struct Doubts {
    with_one_copy: u64,
    /// The books that are sold out only because their rows have no quantity.
    sold_out: u64,
    /// Those of them that another shop has sold, unless staff have answered the question about them.
    not_exported: u64,
    free: Excerpt<Message>,
    is_free_confirmed: bool,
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
        None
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
        quantities.into_iter().chain(prices)
    }

    pub(super) fn warnings(self) -> impl Iterator<Item = Message> {
        let notes = [
            (self.sold_out > 0).then_some(ReadingNote::WithoutQuantity(self.sold_out)),
            (self.with_one_copy > 0).then_some(ReadingNote::OneCopyEach(self.with_one_copy)),
            (self.free.number > 0).then_some(ReadingNote::FreeBooks(self.free.number)),
        ];
        notes.into_iter().flatten().map(Message::from).chain(self.free.first)
    }
}
