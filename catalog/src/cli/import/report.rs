//! Prints the check and the result of an import.

use crate::imports::{CheckedFile, Tally};
use anstream::{eprintln, println};
use domain::BookField;
use domain::change::FieldChange;
use std::fmt::Display;
use wire::import::{ArchivedBooks, BookChange, CopyChange, Deletions, Excerpt, NewTitle, Preview};

/// Maximum problems of one kind that are printed. The others are only counted.
const MAX_SHOWN: usize = 50;

pub(super) fn print_preview(preview: &Preview, is_count: bool) {
    let Preview { new, new_copies, changed, recounted, unusable, retitled, off_sale, copies, covers, .. } = preview;
    println!(
        "New books: {new}. Books that would change: {changed}. Books with a different quantity in the file: {recounted}."
    );
    let new_book = |NewTitle { title, price, copies, condition, tax_class, .. }: &NewTitle| {
        format!("{title:?}: price {price}, copies {copies}, {condition}, tax class {tax_class}")
    };
    print_list(&format!("New books, with {new_copies} copies:"), *new, preview.new_books.iter().map(new_book));
    print_list("Changes, largest price change first:", *changed, preview.changes.iter().map(describe_change));
    if *recounted > 0 {
        let heading =
            if is_count { "Copies for sale:" } else { "Copies for sale will not change. With --count they would:" };
        let describe = |CopyChange { item, title, before, after, .. }: &CopyChange| {
            format!("{title:?} (book {item}): {before} → {after}")
        };
        print_list(heading, copies.number, copies.first.iter().map(describe));
    }
    print_list("Stays off sale:", off_sale.number, off_sale.first.iter());
    let reasons = "can't be used. A new book needs a title and a price, and a row must not match two different books";
    print_list(&format!("{unusable} rows {reasons}."), *unusable, preview.conflicts.iter());
    print_list(&format!("{retitled} existing books would get a different title:"), *retitled, preview.titles.iter());
    list_deletions(&preview.deletions);
    list_archived(preview.archived);
    for warning in &preview.warnings {
        println!("{warning}");
    }
    if *covers > 0 {
        println!("Covers from the archive: {covers}");
    }
}

fn describe_change(BookChange { item, title, fields, is_tenfold }: &BookChange) -> String {
    let describe = |FieldChange { field, was, now }: &FieldChange| match field {
        BookField::Price if *is_tenfold => format!("price {was} → {now} (a factor of ten or more)"),
        BookField::Price => format!("price {was} → {now}"),
        _ => format!("{} {was:?} → {now:?}", field.name()),
    };
    format!("{title:?} (book {item}): {}", fields.iter().map(describe).collect::<Vec<_>>().join(", "))
}

fn print_list(heading: &str, number: u64, first: impl ExactSizeIterator<Item = impl Display>) {
    let more = number - first.len() as u64;
    if number > 0 {
        println!("{heading}");
    }
    for entry in first {
        println!("  {entry}");
    }
    if more > 0 {
        println!("  … and {more} more");
    }
}

pub(super) fn print_result(file: &CheckedFile, tally: &Tally) {
    let Tally { added, changed, count, not_recounted, .. } = tally;
    println!(
        "{added} books added, {changed} changed, {} recounted, {} bad rows skipped.",
        count.changed, file.bad.number
    );
    for note in tally.notes() {
        println!("{note}");
    }
    list_deletions(&tally.deletions);
    list_archived(tally.archived);
    print_file(file);
    if *not_recounted > 0 {
        let advice = "If the file is a stock count, add --count";
        eprintln!("Existing books whose stock differs from the file and was not changed: {not_recounted}. {advice}");
    }
    if tally.left_out.number > 0 {
        eprintln!("Rows without a book: {}", tally.left_out.number);
    }
    print_problems(file, &tally.left_out, "such rows");
    for reason in &count.failures {
        eprintln!("not counted: {reason}");
    }
}

/// Prints the bad rows and the omitted fields, each with its position and the reason.
pub(super) fn print_file(file: &CheckedFile) {
    for note in &file.notes {
        eprintln!("{}: {note}", file.path.display());
    }
    if file.left_out.number > 0 {
        eprintln!("Rows left out: {}", file.left_out.number);
    }
    print_problems(file, &file.left_out, "such rows");
    print_problems(file, &file.bad, "bad rows");
    if file.odd.number > 0 {
        eprintln!("{} fields were left out or shortened; their books are still valid:", file.odd.number);
    }
    print_problems(file, &file.odd, "such fields");
}

fn print_problems(file: &CheckedFile, problems: &Excerpt<impl Display>, kind: &str) {
    for problem in problems.first.iter().take(MAX_SHOWN) {
        eprintln!("{}: {problem}", file.path.display());
    }
    if let more @ 1.. = problems.number.saturating_sub(MAX_SHOWN as u64) {
        eprintln!("… and {more} more {kind}");
    }
}

fn list_deletions(Deletions { number, first }: &Deletions) {
    let effect = "They stay in the shop, and your own copies are still for sale";
    print_list(&format!("Books that the supplier has deleted: {number}. {effect}:"), *number, first.iter());
}

/// Prints what becomes of the archived books in the file.
fn list_archived(ArchivedBooks { brought_back, still_archived }: ArchivedBooks) {
    if brought_back > 0 {
        println!("Archived books that go back on sale, because the file has copies of them: {brought_back}");
    }
    if still_archived > 0 {
        println!("Archived books that stay archived, because the file has no copies of them: {still_archived}");
    }
}
