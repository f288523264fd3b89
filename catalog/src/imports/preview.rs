//! Compares a file with the shop without changing anything.

use super::deletions;
use super::matching::{Fleet, Match};
use book_files::FiledBook;
use domain::message::{Message, RowRemark};
use domain::{ItemId, ItemState};
use serve::CallError;
use std::collections::{BTreeMap, BTreeSet};
use stock::command::brings_back;
use wire::import::Preview;

/// Maximum titles that are listed.
const MAX_TITLES: usize = 50;

impl Fleet {
    /// Adds the next rows to a preview. The units of a stock count include the copies of unpacked orders.
    pub(super) async fn compare(
        &self,
        books: &[FiledBook],
        is_count: bool,
        preview: &mut Preview,
    ) -> Result<(), CallError> {
        let matches = self.matches(books).await?;
        let mut books = books.to_vec();
        for book in &mut books {
            matches.keep_zeros(book);
        }
        let found: Vec<(&FiledBook, Match)> = books.iter().map(|book| (book, matches.match_book(book))).collect();
        let matched_id = |found: &(&FiledBook, Match)| if let Match::Known(id) = found.1 { Some(id) } else { None };
        let ids: BTreeSet<ItemId> = found.iter().filter_map(matched_id).collect();
        let states = self.states(&ids).await?;
        let shelves = if is_count { self.shelves(&ids).await? } else { BTreeMap::new() };
        for row in &found {
            let ordered = matched_id(row).and_then(|id| shelves.get(&id)).map_or(0, |shelf| shelf.ordered);
            let state = matched_id(row).and_then(|id| states.get(&id));
            if let Match::Conflict(reason) = &row.1
                && preview.conflicts.len() < MAX_TITLES
            {
                preview.conflicts.push(Message::at(&row.0.at, reason.clone()));
            }
            add(preview, row.0, state, ordered, matches!(row.1, Match::Conflict(_)));
        }
        Ok(())
    }
}

/// Adds a row to the preview. `state` is the known book, if there is one, and `ordered` of the row's units are sold.
fn add(preview: &mut Preview, book: &FiledBook, state: Option<&ItemState>, ordered: u64, is_conflict: bool) {
    let Some(state) = state.filter(|_| !is_conflict) else {
        let is_new = book.is_complete() && !is_conflict && !book.withdrawn;
        *(if is_new { &mut preview.new } else { &mut preview.unusable }) += 1;
        return;
    };
    if book.withdrawn {
        deletions::add(&mut preview.deletions, &book.at, state);
        return;
    }
    if state.is_archived() && brings_back(book.units) {
        preview.archived.brought_back += 1;
    } else if state.is_archived() {
        preview.archived.still_archived += 1;
    }
    let changes = book.fields.differing_from(state);
    preview.changed += u64::from(!changes.is_empty());
    preview.recounted += u64::from(book.units.is_some_and(|units| units != state.count() + ordered));
    if let Some(title) = changes.title {
        preview.retitled += 1;
        if preview.titles.len() < MAX_TITLES {
            preview.titles.push(Message::at(&book.at, RowRemark::Retitled(state.title.value.clone(), title)));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use book_files::Position;
    use domain::Money;
    use domain::item::{Register, Stamp};
    use journal::ActorId;
    use stock::Fields;

    #[test]
    fn new_changed_and_retitled_books_are_counted() {
        let register = |text: &str| Register { value: text.to_owned(), stamp: Stamp(1, ActorId::from_bits(1)) };
        let state = ItemState { title: register("Old"), ..ItemState::unknown(ItemId(1)) };
        let fields = |title: Option<&str>| Fields { title: title.map(str::to_owned), ..Fields::default() };
        let row = |fields| FiledBook { at: Position::Line(7), fields, units: Some(2), ..FiledBook::default() };
        let priced = Fields { cost: Money::from_cents(900).ok(), ..fields(Some("New")) };
        let mut preview = Preview::default();
        add(&mut preview, &row(fields(Some("Old"))), Some(&state), 0, false);
        add(&mut preview, &row(fields(Some("New"))), Some(&state), 0, false);
        add(&mut preview, &row(priced), None, 0, false);
        add(&mut preview, &row(fields(None)), None, 0, false);
        assert_eq!(preview.titles.remove(0).to_string(), r#"line 7: "Old" becomes "New""#);
        assert_eq!(
            preview,
            Preview { new: 1, changed: 1, recounted: 2, unusable: 1, retitled: 1, ..Preview::default() }
        );
    }
}
