//! Compares the fields of a change with a book.

use crate::Fields;
use domain::ItemState;

impl Fields {
    /// The fields whose values differ from those of a book.
    #[must_use]
    pub fn differing_from(&self, state: &ItemState) -> Fields {
        fn other<T: Clone + PartialEq>(now: &T, target: Option<&T>) -> Option<T> {
            target.filter(|target| *target != now).cloned()
        }
        Self {
            title: other(&state.title.value, self.title.as_ref()),
            subtitle: other(&state.subtitle.value, self.subtitle.as_ref()),
            series: other(&state.series.value, self.series.as_ref()),
            volume: other(&state.volume.value, self.volume.as_ref()),
            authors: other(&state.authors.value, self.authors.as_ref()),
            year: self.year.filter(|year| state.year.value != Some(*year)),
            language: other(&state.language.value, self.language.as_ref()),
            topic: other(&state.topic.value, self.topic.as_ref()),
            cost: self.cost.filter(|cost| state.cost.value != *cost || state.cost.is_unset()),
            isbn: self.isbn.filter(|isbn| state.isbn.value != Some(*isbn)),
            publisher: other(&state.publisher.value, self.publisher.as_ref()),
            published: self.published.filter(|date| state.published.value != Some(*date)),
            format: self.format.filter(|format| state.format.value != Some(*format)),
            description: other(&state.description.value, self.description.as_ref()),
            cover: other(&state.cover.value, self.cover.as_ref()),
            sku: other(&state.sku.value, self.sku.as_ref()),
            tax_class: other(&state.tax_class.value, self.tax_class.as_ref()),
            shelf: other(&state.shelf.value, self.shelf.as_ref()),
            clears_isbn: self.clears_isbn && state.isbn.value.is_some(),
            clears_year: self.clears_year && state.year.value.is_some(),
            clears_published: self.clears_published && state.published.value.is_some(),
            clears_format: self.clears_format && state.format.value.is_some(),
            archived: self.archived.filter(|archived| *archived != state.is_archived()),
            condition: other(&state.condition.value, self.condition.as_ref()),
            condition_note: other(&state.condition_note.value, self.condition_note.as_ref()),
            manufacturer: other(&state.manufacturer.value, self.manufacturer.as_ref()),
            handle: other(&state.handle.value, self.handle.as_ref()),
            supply: other(&state.supply.value, self.supply.as_ref()),
            expected: other(&state.expected.value, self.expected.as_ref()),
            on_sale: other(&state.on_sale.value, self.on_sale.as_ref()),
        }
    }

    /// Whether they describe a used or damaged copy.
    pub fn is_used(&self) -> bool {
        self.condition.is_some_and(|condition| !condition.is_new())
    }

    /// Whether a book has an own number after these changes.
    pub fn leave_sku(&self, book: &ItemState) -> bool {
        !self.sku.as_ref().unwrap_or(&book.sku.value).is_empty()
    }

    /// Whether these changes make a book a used copy without an own number, which no scan could tell from others.
    pub fn leave_used_without_sku(&self, book: &ItemState) -> bool {
        !self.condition.unwrap_or(book.condition.value).is_new() && !self.leave_sku(book)
    }

    /// Whether no field is set.
    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }

    /// The change that takes this one back, if it is applied to `book`.
    #[must_use]
    pub fn inverse(&self, book: &ItemState) -> Self {
        let all = Self {
            title: Some(book.title.value.clone()),
            subtitle: Some(book.subtitle.value.clone()),
            series: Some(book.series.value.clone()),
            volume: Some(book.volume.value.clone()),
            authors: Some(book.authors.value.clone()),
            language: Some(book.language.value.clone()),
            topic: Some(book.topic.value.clone()),
            cost: Some(book.cost.value),
            publisher: Some(book.publisher.value.clone()),
            description: Some(book.description.value.clone()),
            cover: Some(book.cover.value),
            sku: Some(book.sku.value.clone()),
            tax_class: Some(book.tax_class.value.clone()),
            shelf: Some(book.shelf.value.clone()),
            archived: Some(book.archived.value),
            condition: Some(book.condition.value),
            condition_note: Some(book.condition_note.value.clone()),
            manufacturer: Some(book.manufacturer.value.clone()),
            handle: Some(book.handle.value.clone()),
            supply: Some(book.supply.value.clone()),
            expected: Some(book.expected.value),
            on_sale: Some(book.on_sale.value),
            isbn: book.isbn.value,
            clears_isbn: book.isbn.value.is_none(),
            year: book.year.value,
            clears_year: book.year.value.is_none(),
            published: book.published.value,
            clears_published: book.published.value.is_none(),
            format: book.format.value,
            clears_format: book.format.value.is_none(),
        };
        all.clone().except(&all.except(self))
    }

    /// Omits the fields that `other` sets or clears.
    #[must_use]
    pub fn except(self, other: &Self) -> Self {
        let keeps_isbn = other.isbn.is_none() && !other.clears_isbn;
        let keeps_year = other.year.is_none() && !other.clears_year;
        let keeps_published = other.published.is_none() && !other.clears_published;
        let keeps_format = other.format.is_none() && !other.clears_format;
        Self {
            title: self.title.filter(|_| other.title.is_none()),
            subtitle: self.subtitle.filter(|_| other.subtitle.is_none()),
            series: self.series.filter(|_| other.series.is_none()),
            volume: self.volume.filter(|_| other.volume.is_none()),
            authors: self.authors.filter(|_| other.authors.is_none()),
            language: self.language.filter(|_| other.language.is_none()),
            topic: self.topic.filter(|_| other.topic.is_none()),
            cost: self.cost.filter(|_| other.cost.is_none()),
            publisher: self.publisher.filter(|_| other.publisher.is_none()),
            description: self.description.filter(|_| other.description.is_none()),
            cover: self.cover.filter(|_| other.cover.is_none()),
            sku: self.sku.filter(|_| other.sku.is_none()),
            tax_class: self.tax_class.filter(|_| other.tax_class.is_none()),
            shelf: self.shelf.filter(|_| other.shelf.is_none()),
            archived: self.archived.filter(|_| other.archived.is_none()),
            condition: self.condition.filter(|_| other.condition.is_none()),
            condition_note: self.condition_note.filter(|_| other.condition_note.is_none()),
            manufacturer: self.manufacturer.filter(|_| other.manufacturer.is_none()),
            handle: self.handle.filter(|_| other.handle.is_none()),
            supply: self.supply.filter(|_| other.supply.is_none()),
            expected: self.expected.filter(|_| other.expected.is_none()),
            on_sale: self.on_sale.filter(|_| other.on_sale.is_none()),
            isbn: self.isbn.filter(|_| keeps_isbn),
            clears_isbn: self.clears_isbn && keeps_isbn,
            year: self.year.filter(|_| keeps_year),
            clears_year: self.clears_year && keeps_year,
            published: self.published.filter(|_| keeps_published),
            clears_published: self.clears_published && keeps_published,
            format: self.format.filter(|_| keeps_format),
            clears_format: self.clears_format && keeps_format,
        }
    }
}
