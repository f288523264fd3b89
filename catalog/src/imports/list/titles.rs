//! Decides from a supplier's last list and a file what its next list says, and what has to be asked first. Pure.

use book_files::{Books, FiledBook};
use domain::calendar::{Date, Zone};
use domain::message::ListNote;
use domain::supply::{Availability, LIST_DAYS};
use domain::{DAY_MS, Isbn};
use std::cmp::Reverse;
use std::collections::BTreeMap;
use wire::import::{Answers, Question};
use wire::supplier_list::{ListPrice, SupplierList};

const LIST_MS: u64 = LIST_DAYS.unsigned_abs() as u64 * DAY_MS;

/// What a row says about its title.
#[derive(Clone, Copy)]
pub(crate) struct TitleRow {
    pub(crate) isbn: Isbn,
    /// `None` leaves the title as it is, and [`Availability::NotKnown`] takes it out of the list.
    pub(crate) answer: Option<Availability>,
    has_price: bool,
    keeps_restrictions: bool,
}

impl TitleRow {
    pub(crate) fn from_book(book: &FiledBook) -> Option<Self> {
        let FiledBook { fields, availability: answer, keeps_restrictions, .. } = book;
        Some(Self {
            isbn: fields.isbn?,
            answer: *answer,
            has_price: fields.cost.is_some(),
            keeps_restrictions: *keeps_restrictions,
        })
    }

    /// What the next list says about the title; `None` if it does not have it.
    fn resolve(self, last: &SupplierList, today: Date) -> Option<Availability> {
        let last = || last.availability(self.isbn);
        let is_restricted = |last: &Availability| matches!(last, Availability::OrderableFrom(day) if today < *day);
        match self.answer {
            Some(Availability::NotKnown) => last().filter(|last| *last == Availability::Discontinued),
            // Such an update does not say that the title is in print again.
            Some(Availability::NoDate) if self.keeps_restrictions && last() == Some(Availability::Discontinued) => {
                last()
            }
            Some(answer) if self.keeps_restrictions => last().filter(is_restricted).max(Some(answer)),
            Some(answer) => Some(answer),
            None => last().or(self.has_price.then_some(Availability::NoDate)),
        }
    }
}

/// What a file says about its titles.
#[derive(Default)]
pub(crate) struct FileTitles {
    /// By ISBN.
    rows: Vec<TitleRow>,
    /// Whether the file has no column about availability.
    is_silent: bool,
}

/// The next list of a supplier.
pub(crate) struct ListUpdate {
    pub(crate) list: SupplierList,
    pub(crate) notes: Vec<ListNote>,
    pub(crate) questions: Vec<Question>,
}

impl FileTitles {
    /// Completes the rows of good books with all else that a file says, once it is read to its end.
    ///
    /// Of several rows about one title in a whole list, the worst answer counts. A row that could not be used gives way to one that
    /// could.
    pub(crate) fn new(mut rows: Vec<TitleRow>, books: &Books) -> Self {
        for row in &mut rows {
            let restriction = row.answer.filter(|answer| matches!(answer, Availability::OrderableFrom(_)));
            row.answer = books.repeated().availability(row.isbn).max(restriction).or(row.answer);
        }
        let other =
            |&(isbn, answer)| TitleRow { isbn, answer: Some(answer), has_price: false, keeps_restrictions: false };
        rows.extend(books.other_answers().iter().map(other));
        rows.sort_unstable_by_key(|row| (row.isbn, row.answer == Some(Availability::NotKnown), Reverse(row.answer)));
        rows.dedup_by_key(|row| row.isbn);
        Self { rows, is_silent: books.is_silent_list() }
    }

    pub(crate) fn len(&self) -> usize {
        self.rows.len()
    }

    pub(crate) fn has_discontinued(&self) -> bool {
        self.rows.iter().any(|row| row.answer == Some(Availability::Discontinued))
    }

    fn has(&self, isbn: Isbn) -> bool {
        self.rows.binary_search_by_key(&isbn, |row| row.isbn).is_ok()
    }
}

impl ListUpdate {
    /// `prices` are the file's prices for the shop's books with own numbers.
    pub(crate) fn new(
        supplier: &str,
        last: &SupplierList,
        file: &FileTitles,
        prices: &[ListPrice],
        answers: &Answers,
        now_ms: u64,
    ) -> Self {
        let today = Zone::UTC.day(now_ms);
        let mut titles: Vec<_> =
            file.rows.iter().filter_map(|row| Some((row.isbn, row.resolve(last, today)?))).collect();
        let mut notes = vec![totals(supplier, &titles)];
        let changed =
            titles.iter().filter(|(isbn, answer)| last.availability(*isbn).is_some_and(|last| last != *answer)).count();
        notes.extend((changed > 0).then_some(ListNote::Changed(changed as u64)));
        let has_gap = last.imported_ms() > 0 && last.imported_ms() + LIST_MS < now_ms && !answers.allow_gap;
        let questions = if answers.is_changes {
            has_gap.then_some(Question::MissedChanges).into_iter().collect()
        } else {
            questions(last, file, &titles, answers)
        };
        // A title that is out of print stays so, although wholesalers stop listing it.
        let (kept, dropped): (Vec<_>, Vec<_>) = last
            .titles()
            .filter(|(isbn, _)| !file.has(*isbn))
            .partition(|(_, answer)| answers.is_changes || *answer == Availability::Discontinued);
        notes.extend((!dropped.is_empty()).then_some(ListNote::Dropped(dropped.len() as u64)));
        let lacks_whole_list = last.imported_ms() == 0 || last.is_incomplete();
        notes.extend((answers.is_changes && lacks_whole_list).then_some(ListNote::NoWholeList));
        // A row without a price does not make an outdated one right.
        let prices: BTreeMap<_, _> =
            last.prices().chain(prices.iter().copied()).map(|price| (price.item, price)).collect();
        titles.extend(kept);
        titles.truncate(SupplierList::MAX_TITLES.saturating_sub(prices.len()));
        let imported_ms = now_ms.max(last.version_ms() + 1);
        let next = SupplierList::new(imported_ms, &titles, &prices.into_values().collect::<Vec<_>>());
        let next = if answers.is_changes && last.is_incomplete() { next.into_incomplete() } else { next };
        Self { list: next, notes, questions }
    }
}

const fn is_deliverable(answer: Availability) -> bool {
    matches!(answer, Availability::Available | Availability::InDays(_))
}

fn is_offered(answer: Availability) -> bool {
    answer < Availability::NEVER_ORDERABLE
}

fn count(titles: impl Iterator<Item = (Isbn, Availability)>, has_answer: impl Fn(Availability) -> bool) -> u64 {
    titles.filter(|(_, answer)| has_answer(*answer)).count() as u64
}

fn totals(supplier: &str, titles: &[(Isbn, Availability)]) -> ListNote {
    let available = count(titles.iter().copied(), is_deliverable);
    let missing = count(titles.iter().copied(), is_offered) - available;
    let discontinued = count(titles.iter().copied(), |answer| answer == Availability::Discontinued);
    ListNote::Totals(supplier.into(), available, missing, discontinued)
}

/// The questions about a whole list.
fn questions(
    last: &SupplierList,
    file: &FileTitles,
    titles: &[(Isbn, Availability)],
    answers: &Answers,
) -> Vec<Question> {
    let before = count(last.titles(), is_offered);
    let now = count(titles.iter().copied(), |answer| answer != Availability::NEVER_ORDERABLE);
    let has_shrunk = before > 0 && now * 2 <= before && !answers.allow_shrink;
    let was_missing = |(isbn, answer): &&(Isbn, _)| {
        is_deliverable(*answer) && last.availability(*isbn).is_some_and(|last| !is_deliverable(last))
    };
    let revived = if file.is_silent && !answers.all_available { titles.iter().filter(was_missing).count() } else { 0 };
    let questions = [
        has_shrunk.then_some(Question::ShrunkList { before, now }),
        (revived > 0).then_some(Question::SilentList(revived as u64)),
    ];
    questions.into_iter().flatten().collect()
}

#[cfg(test)]
mod tests;
