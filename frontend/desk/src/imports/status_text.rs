//! The texts about an import: its state, and what was left out.

use text::ENGLISH;
use text::formats::counted;
use wire::import::{Deletions, MAX_BAD, Phase, Status};

/// Returns the name of the file.
pub(super) fn file_name(status: &Status) -> String {
    if status.options.name.is_empty() { "A file without a name".to_owned() } else { status.options.name.clone() }
}

pub(super) fn state(status: &Status) -> String {
    let check_only = status.options.check_only;
    match &status.phase {
        Phase::Arriving => format!("Arriving: {} KiB so far", status.bytes >> 10),
        Phase::Columns => "Choose the columns of this file".to_owned(),
        Phase::Waiting => "Waiting until another import is done".to_owned(),
        Phase::Checking => format!("Checking: {} so far", counted(status.good + status.bad, "row", "rows")),
        Phase::Importing => {
            format!("Importing: {} of {}", ENGLISH.number(status.done), counted(status.good, "book", "books"))
        }
        Phase::Done if check_only && (status.good, status.bad) == (1, 0) => {
            "Checked: the row is good, and nothing was imported".to_owned()
        }
        Phase::Done if check_only && status.bad == 0 => {
            format!("Checked: all {} are good, and nothing was imported", counted(status.good, "row", "rows"))
        }
        Phase::Done if check_only => {
            let (good, bad) =
                (counted(status.good, "good row", "good rows"), counted(status.bad, "bad one", "bad ones"));
            format!("Checked: {good} and {bad}; nothing was imported")
        }
        Phase::Done => format!("Imported {}", counted(status.done, "book", "books")),
        Phase::Cancelled if status.done > 0 => {
            format!("Cancelled after {}: they stay", counted(status.done, "book", "books"))
        }
        Phase::Cancelled => "Cancelled: nothing was imported".to_owned(),
        Phase::Stopped(reason) => reason.clone(),
    }
}

/// Describes the bad rows that are not shown; empty if all are shown.
pub(super) fn more(bad: u64, shown: u64) -> String {
    let most = MAX_BAD as u64;
    if bad > most {
        return format!("The file has the first {} of {} bad rows.", ENGLISH.number(most), ENGLISH.number(bad));
    }
    if bad > shown {
        return format!("These are the first {shown} of {}; the file has all.", ENGLISH.number(bad));
    }
    String::new()
}

/// Describes the books that could not be counted.
pub(super) fn uncounted(status: &Status) -> String {
    let (books, first) = (counted(status.uncounted, "book", "books"), first(&status.not_counted, status.uncounted));
    format!("{books} could not be counted: count them, or import the file again.{first}")
}

/// Describes the fields that were left out or shortened.
pub(super) fn odd(status: &Status) -> String {
    let fields = counted(status.odd, "field was", "fields were");
    format!("{fields} left out or shortened; the books are still valid.{}", first(&status.left_out, status.odd))
}

/// Describes the rows that brought no book, and the books that were not counted.
pub(super) fn skipped(status: &Status) -> String {
    let rows = counted(status.skipped, "row", "rows");
    let mut text = match status.skipped {
        0 => String::new(),
        skipped => format!("{rows} brought no book.{}", first(&status.skipped_rows, skipped)),
    };
    if status.not_recounted > 0 {
        let books = counted(status.not_recounted, "book has", "books have");
        let keeps =
            "other copies in this file and in the shop. Nothing was changed: the file is not marked as a stock count.";
        text = format!("{books} {keeps} {text}");
    }
    text.trim_end().to_owned()
}

/// Describes the books whose records the supplier has deleted.
pub(super) fn deletions(deletions: &Deletions) -> String {
    let books = counted(deletions.number, "book", "books");
    let first = first(&deletions.first, deletions.number);
    format!("The supplier has deleted {books} of this shop. Your own copies stay for sale.{first}")
}

/// Says how many entries of a list are shown; empty if all are.
fn first(listed: &[String], all: u64) -> String {
    let listed = listed.len() as u64;
    if all > listed { format!(" These are the first {listed}:") } else { String::new() }
}

pub(super) fn percent(status: &Status) -> Option<u64> {
    match status.phase {
        Phase::Checking => (status.read * 100).checked_div(status.bytes),
        Phase::Importing => (status.done * 100).checked_div(status.good),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn status(phase: Phase) -> Status {
        let text = r#"{"id":"00000000-0000-4000-8000-000000000001","wanted":{"name":"","by":"Ann","map":"","currency":"",
            "check_only":false,"skip_bad":false},"began_ms":1,"phase":"arriving","bytes":2048,"read":1024,"good":8,"bad":0,
            "done":2,"added":1,"changed":0,"recounted":0,"uncounted":0,"not_counted":[]}"#;
        Status { phase, ..serde_json::from_str(text).expect("a status") }
    }

    #[test]
    fn every_phase_has_a_text_and_a_percentage_if_it_can_be_measured() {
        for (phase, words, part) in [
            (Phase::Arriving, "Arriving: 2 KiB so far", None),
            (Phase::Waiting, "Waiting until another import is done", None),
            (Phase::Checking, "Checking: 8 rows so far", Some(50)),
            (Phase::Importing, "Importing: 2 of 8 books", Some(25)),
            (Phase::Done, "Imported 2 books", None),
            (Phase::Cancelled, "Cancelled after 2 books: they stay", None),
            (Phase::Stopped("Why.".into()), "Why.", None),
        ] {
            let status = status(phase);
            assert_eq!((state(&status).as_str(), percent(&status)), (words, part));
        }
    }

    #[test]
    fn texts_say_how_many_rows_are_not_shown() {
        assert_eq!([more(0, 0), more(50, 50)], ["", ""]);
        assert_eq!(more(1_051, 50), "These are the first 50 of 1,051; the file has all.");
        assert_eq!(more(10_000, 50), "These are the first 50 of 10,000; the file has all.");
        assert_eq!(more(10_100, 50), "The file has the first 10,000 of 10,100 bad rows.");
        let one = Status { uncounted: 1, not_counted: vec!["why".to_owned()], ..status(Phase::Done) };
        assert_eq!(uncounted(&one), "1 book could not be counted: count them, or import the file again.");
        let many = Status { uncounted: 1_137, ..one };
        let expected = "1,137 books could not be counted: count them, or import the file again. These are the first 1:";
        assert_eq!(uncounted(&many), expected);
        let odd_ones =
            Status { odd: 2, left_out: vec!["line 7, column 3 (year): why".to_owned()], ..status(Phase::Done) };
        let expected = "2 fields were left out or shortened; the books are still valid. These are the first 1:";
        assert_eq!(odd(&odd_ones), expected);
    }
}
