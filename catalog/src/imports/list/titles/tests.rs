//! Plays random days of lists against a model of what each supplier really said.

use super::*;
use book_files::ReadOptions;
use domain::supplier::Supplier;
use domain::supply::{Source, Supply};
use domain::waiting::Expectation;
use domain::{ItemId, ItemState};
use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::RngSeed;
use wire::import::Vocabulary::{self, Copies, German, Onix, Words};

const TITLES: usize = 6;
const TODAY: Date = Date::constant(2027, 1, 12);
const COLUMNS: [&str; 7] =
    ["Availability", "Lieferbarkeit", "Status", "Publishing Status", "Available", "Meldung", "Lagerstatus"];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Truth {
    HasIt,
    LacksIt,
    OutOfPrint,
}

/// A cell, and what a supplier means by it. Many cells mean something else in another vocabulary.
fn cells(vocabulary: Vocabulary) -> Vec<(&'static str, Truth)> {
    let (has, lacks, gone): (&[_], &[_], &[_]) = match vocabulary {
        Words => {
            (&["yes", "In Stock", "lieferbar"], &["no", "NYP", "ask us", "POD", "?x"], &["Out of print", "vergriffen"])
        }
        Copies => (&["1", "21", "40", "300", ">100"], &["0"], &[]),
        Onix => (&["20", "21"], &["10", "31", "99", "77", "22"], &["01", "40", "43"]),
        German | Vocabulary::Ignored => (&["00"], &["21", "23", "15", "97"], &["07", "20", "17"]),
    };
    let groups = [(has, Truth::HasIt), (lacks, Truth::LacksIt), (gone, Truth::OutOfPrint)];
    groups.into_iter().flat_map(|(cells, truth)| cells.iter().map(move |cell| (*cell, truth))).collect()
}

#[derive(Clone, Debug)]
struct Day {
    column: &'static str,
    vocabulary: Vocabulary,
    is_changes: bool,
    /// The cell and the price of each title that the file has.
    rows: Vec<Option<((&'static str, Truth), &'static str)>>,
}

fn day() -> impl Strategy<Value = Day> {
    (select(&COLUMNS[..]), select(&[Words, Copies, Onix, German][..]), any::<bool>()).prop_flat_map(
        |(column, vocabulary, is_changes)| {
            let row = (select(cells(vocabulary)), select(&["9.00", "9.00", "9,00 €", "0.00", "$9.00"][..]));
            let rows = proptest::collection::vec(proptest::option::weighted(0.7, row), TITLES);
            rows.prop_map(move |rows| Day { column, vocabulary, is_changes, rows })
        },
    )
}

fn isbn(title: usize) -> Isbn {
    Isbn::of_body(979_970_000_000 + title as u64).expect("an ISBN")
}

/// Reads a day's file. The operator answers only if the check asks, and then truthfully.
fn import(day: &Day, last: &SupplierList, mut answers: Answers) -> SupplierList {
    let rows = day.rows.iter().enumerate().filter_map(|(title, row)| {
        row.map(|((cell, _), price)| format!("{};Title {title};{price};{cell}\n", isbn(title)))
    });
    let file = format!("ISBN;Title;Price;{}\n{}", day.column, rows.collect::<String>());
    let reading = ReadOptions { is_supplier_list: true, answers: answers.clone(), ..ReadOptions::default() };
    let mut books = Books::read(file.as_bytes(), &reading).expect("a table");
    let titles = books.by_ref().flatten().filter_map(|book| TitleRow::from_book(&book)).collect();
    if !books.questions().is_empty() {
        assert!(
            answers.vocabularies.insert(day.column.to_lowercase(), day.vocabulary).is_none(),
            "asked twice: {file}"
        );
        return import(day, last, answers);
    }
    ListUpdate::new("A", last, &FileTitles::new(titles, &books), &[], &answers, 1).list
}

fn supply(list: &SupplierList, title: usize, entered_day: Option<Date>) -> Supply {
    let suppliers = [Supplier { name: "A".into(), working_days: 1, ..Supplier::default() }];
    let mut book = ItemState::unknown(ItemId(1));
    book.expected.value = entered_day;
    let source = Source::new(&book, &suppliers, None, |_| list.availability(isbn(title)), TODAY);
    Supply::new(&book, source, &Zone::UTC.local_time(Zone::UTC.start_ms(TODAY)))
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 500, rng_seed: RngSeed::Fixed(79), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn a_customer_gets_a_date_only_from_staff_or_from_a_list_that_was_understood(days in proptest::collection::vec(day(), 1..5)) {
        let mut list = SupplierList::default();
        let mut truths = [None; TITLES];
        for day in &days {
            list = import(day, &list, Answers { is_changes: day.is_changes, ..Answers::default() });
            for (title, (truth, row)) in truths.iter_mut().zip(&day.rows).enumerate() {
                let stays_out_of_print = truth.filter(|truth| *truth == Truth::OutOfPrint);
                *truth = match *row {
                    Some(((_, Truth::OutOfPrint), _)) => Some(Truth::OutOfPrint),
                    Some((_, "0.00" | "$9.00")) => stays_out_of_print,
                    Some(((_, new), _)) => Some(new),
                    None if day.is_changes => *truth,
                    None => stays_out_of_print,
                };
                let next_delivery = Supply::Orderable(Expectation::By(Date::constant(2027, 1, 13)));
                let expected = match truth {
                    Some(Truth::HasIt) => next_delivery,
                    Some(Truth::LacksIt) => Supply::Orderable(Expectation::NoDate),
                    Some(Truth::OutOfPrint) => Supply::Unobtainable,
                    None => Supply::Unknown,
                };
                prop_assert_eq!(supply(&list, title, None), expected, "title {}", title);
                let entered = Date::constant(2027, 5, 1);
                let with_day = truth.map_or(Supply::Unknown, |_| Supply::Orderable(Expectation::Month(entered)));
                prop_assert_eq!(supply(&list, title, Some(entered)), with_day);
            }
        }
    }
}

#[test]
fn an_update_of_the_availability_lifts_no_embargo_on_orders_and_a_gap_is_asked_about() {
    let embargo = Availability::OrderableFrom(Date::constant(2029, 6, 28));
    let last = SupplierList::new(
        1,
        &[(isbn(0), embargo), (isbn(1), Availability::NEVER_ORDERABLE), (isbn(2), Availability::NoDate)],
        &[],
    );
    let row = |title| TitleRow {
        isbn: isbn(title),
        answer: Some(Availability::Available),
        has_price: true,
        keeps_restrictions: true,
    };
    let silent = TitleRow { answer: None, has_price: false, ..row(3) };
    let file = FileTitles { rows: vec![row(0), row(1), row(2), silent], is_silent: false };
    let update =
        ListUpdate::new("A", &last, &file, &[], &Answers { is_changes: true, ..Answers::default() }, 2 * LIST_MS);
    let answers: Vec<_> = update.list.titles().map(|(_, answer)| answer).collect();
    assert_eq!(answers, [embargo, Availability::NEVER_ORDERABLE, Availability::Available]);
    assert_eq!(update.questions, [Question::MissedChanges]);
}

#[test]
fn an_update_without_a_date_does_not_bring_back_a_title_that_is_out_of_print() {
    let last = SupplierList::new(1, &[(isbn(0), Availability::Discontinued)], &[]);
    let row = |answer| TitleRow { isbn: isbn(0), answer: Some(answer), has_price: true, keeps_restrictions: true };
    let next = [Availability::NoDate, Availability::Available]
        .map(|answer| row(answer).resolve(&last, Date::constant(2027, 1, 1)));
    assert_eq!(next, [Some(Availability::Discontinued), Some(Availability::Available)]);
}
