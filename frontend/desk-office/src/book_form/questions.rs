//! What the form of a new book asks once before it saves: about a price that looks like a slip, and an item that may be no book.

use super::BookForm;
use super::used_copy::StockedIsbn;
use desk_frame::price::amount_question;
use domain::money::AmountKind;
use domain::{BookField, Money, offers};
use web::form_error::Error;
use wire::book::{BookEntry, Detail};

impl BookForm<'_> {
    /// Fails with the questions, unless the page has asked them at this price.
    pub(super) fn confirm(&mut self, entry: BookEntry, stocked: Option<&StockedIsbn>) -> Result<BookEntry, Vec<Error>> {
        let price = entry.price.to_string();
        if self.edited.is_some() || self.text("confirmed") == price {
            return Ok(entry);
        }
        let about_price = self.price_question(entry.price, stocked).map(|question| Error::in_field("price", question));
        let about_kind = may_be_goods(&entry)
            .then(|| Error::in_field(BookField::TaxClass.name(), self.desk.texts.desk_books().may_be_goods()));
        let questions: Vec<Error> = about_price.into_iter().chain(about_kind).collect();
        if questions.is_empty() {
            return Ok(entry);
        }
        self.values.insert("confirmed".into(), price);
        Err(questions)
    }

    fn price_question(&self, price: Money, stocked: Option<&StockedIsbn>) -> Option<String> {
        let comparison = stocked.and_then(|stocked| self.used_price_question(price, stocked));
        comparison.or_else(|| amount_question(self.desk.texts, &self.desk.shop.currency, AmountKind::BookPrice, price))
    }

    /// Asks if a used copy is to cost far more than the new book, or ten times as much as another used copy.
    fn used_price_question(&self, price: Money, stocked: &StockedIsbn) -> Option<String> {
        let words = self.desk.texts.used_books();
        let usual = stocked.original().cost.value;
        let shown = self.desk.money(usual.cents().into());
        match stocked.new_book() {
            Some(_) => offers::is_far_above_new(price, usual).then(|| words.far_above_new(shown)),
            None => (usual < price && usual.differs_tenfold(price)).then(|| words.far_above_copy(shown)),
        }
    }
}

/// Whether an item would be taxed as a book, although nothing says that it is one.
fn may_be_goods(entry: &BookEntry) -> bool {
    let is_clear = |detail: &Detail| match detail {
        Detail::Isbn(isbn) => isbn.is_some(),
        Detail::Format(format) => format.is_some(),
        Detail::Authors(authors) => !authors.is_empty(),
        Detail::Condition(condition) => !condition.is_new(),
        Detail::TaxClass(class) => !class.is_books(),
        _ => false,
    };
    entry.original.is_none() && !entry.details.iter().any(is_clear)
}
