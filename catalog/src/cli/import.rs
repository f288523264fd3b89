//! `catalog import`: checks the whole file first, then imports it into the running shop, batch by batch.
//!
//! `imports` matches the books and calls the replicas.

use super::covers::Covers;
use super::progress::Progress;
use crate::imports::{AGAIN, BATCH, Importer, Stopped, Tally, count_key, part};
use book_files::{BadRow, Books, FiledBook, Gaps, LeftOut, ReadOptions, Repeated};
use domain::message::{Message, ReadingNote};
use domain::{ItemId, OperatorName};
use serve::Caller;
use serve::command_line::{Fatal, ReplicaConfig};
use std::path::Path;
use tokio::signal::ctrl_c;
use wire::import::{ArchivedBooks, Deletions, Preview};

/// Maximum bad rows that are printed, and maximum omitted fields. The others are only counted.
const MAX_SHOWN: usize = 50;

/// The result of the check of a file.
#[derive(Default)]
struct Checked {
    good: u64,
    bad: u64,
    /// The number of good rows that name a cover.
    covers: u64,
    /// The first bad rows.
    shown: Vec<BadRow>,
    /// The number of fields in good rows that were omitted or changed.
    odd: u64,
    /// The first such fields.
    odd_shown: Vec<BadRow>,
    /// The highest id in the file.
    highest: Option<ItemId>,
    left_out: LeftOut,
    repeated: Repeated,
    gaps: Gaps,
    /// Notes about the file as a whole.
    notes: Vec<Message>,
    /// Why the rest of the file could not be read.
    broken: Option<BadRow>,
}

/// What to do with a file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Task {
    /// Check it and compare it with the shop.
    Check,
    Import,
    /// Import the books and their covers.
    ImportWithCovers,
}

/// The options of an import.
pub(crate) struct Choices {
    pub(crate) task: Task,
    /// Whether the file is a stock count.
    pub(crate) is_count: bool,
    /// Import the good rows of a file that also has bad ones.
    pub(crate) skip_bad: bool,
    /// The operator's name, for the record of changes.
    pub(crate) by: OperatorName,
}

pub(crate) async fn import(
    configs: &[ReplicaConfig],
    file: &Path,
    reading: &ReadOptions,
    choices: Choices,
) -> Result<(), Fatal> {
    book_files::check_settings().map_err(|error| Fatal::Usage(error.to_string()))?;
    let mut checked = check(file, reading)?;
    if checked.covers > 0 && choices.task == Task::Import {
        checked.notes.push(ReadingNote::PicturesNotImported(checked.covers).into());
    }
    if let Some(broken) = &checked.broken {
        checked.list(file);
        let good = checked.good;
        let message = format!("{}: {broken}. {good} books before that are good; nothing was imported", file.display());
        return Err(Fatal::Failed(message));
    }
    let first = configs.first().ok_or_else(|| Fatal::Usage("there is no catalog replica".into()))?;
    let caller = Caller::new(&first.secrets, &first.member.name);
    let members = configs.iter().map(|config| config.member.clone()).collect();
    let key = choices.is_count.then(|| count_key(file)).transpose();
    let key = key.map_err(|error| Fatal::Failed(format!("{}: {error}", file.display())))?;
    let importer = Importer::connect(members, caller, checked.highest, choices.by, key).await;
    if let Ok(importer) = &importer {
        importer.mark_new(&mut checked.gaps).await?;
        checked.add_bad_gaps();
    }
    let Checked { good, bad, .. } = checked;
    if bad > 0 && !choices.skip_bad && choices.task != Task::Check {
        checked.list(file);
        let message = format!(
            "{} has {bad} bad rows and {good} good ones; nothing was imported. Correct them, or import the good ones with \
             --skip-bad",
            file.display()
        );
        return Err(Fatal::Failed(message));
    }
    let complete = |book| checked.gaps.fill(checked.repeated.add_to(book));
    let books = || Ok::<_, Fatal>(open(file, reading)?.flatten().filter_map(complete));
    if choices.task == Task::Check {
        return preview(&checked, file, importer, books()?).await;
    }
    let mut importer = importer?;
    let mut covers = (choices.task == Task::ImportWithCovers).then(|| Covers::new(file, checked.covers));
    let ticket = importer.ticket();
    ticket.wait_for_turn(waiting_message()).await?;
    let brought = Box::pin(bring(books()?, good, &mut importer, covers.as_mut()));
    let done = ticket.hold_during(unless_interrupted(brought)).await;
    // An import that fails also prints what it has imported.
    let tally = importer.tally();
    let (added, changed, recounted) = (tally.added, tally.changed, tally.count.changed);
    println!("{added} books added, {changed} changed, {recounted} counted anew, {bad} bad rows skipped.");
    for note in tally.count.notes() {
        println!("{note}");
    }
    list_deletions(&tally.deletions);
    list_archived(tally.archived);
    checked.list(file);
    list_rest(file, tally);
    let without = covers.map_or(0, Covers::done);
    done?;
    match tally.count.failures.len() {
        0 if without == 0 => Ok(()),
        0 => Err(Fatal::Failed(format!(
            "the books were imported, {without} of them without their covers; import the file again"
        ))),
        some => Err(Fatal::Failed(format!("{some} books were not counted: count them, or import the file again"))),
    }
}

/// Prints which rows brought no book, and which units were not counted.
fn list_rest(file: &Path, tally: &Tally) {
    if tally.not_recounted > 0 {
        let books = tally.not_recounted;
        eprintln!(
            "Known books with other units in this file, which keep theirs: {books}. If it is a stock count, add --count"
        );
    }
    if tally.left_out > 0 {
        eprintln!("Rows without a book: {}", tally.left_out);
    }
    tally.left_out_first.iter().for_each(|row| eprintln!("{}: {row}", file.display()));
    let more = tally.left_out - tally.left_out_first.len() as u64;
    if more > 0 {
        eprintln!("… and {more} more");
    }
    for reason in &tally.count.failures {
        eprintln!("not counted: {reason}");
    }
}

/// Prints the books whose records the supplier has deleted.
fn list_deletions(Deletions { number, first }: &Deletions) {
    if *number > 0 {
        println!(
            "Books that the supplier has deleted: {number}. The shop keeps them, and its own copies stay for sale:"
        );
    }
    for book in first {
        println!("  {book}");
    }
    let more = number - first.len() as u64;
    if more > 0 {
        println!("  … and {more} more");
    }
}

/// Prints what becomes of the archived books in the file.
fn list_archived(ArchivedBooks { brought_back, still_archived }: ArchivedBooks) {
    if brought_back > 0 {
        println!("Archived books that come back, because the file has copies of them: {brought_back}");
    }
    if still_archived > 0 {
        println!("Archived books that stay archived, because the file has no copies of them: {still_archived}");
    }
}

/// Prints what an import of the file would do.
async fn preview(
    checked: &Checked,
    file: &Path,
    importer: Result<Importer, Stopped>,
    mut books: impl Iterator<Item = FiledBook>,
) -> Result<(), Fatal> {
    println!("{} good rows, {} bad ones. Nothing was imported.", checked.good, checked.bad);
    match importer {
        Err(error) => eprintln!("The file was not compared with the shop: {error}"),
        Ok(importer) => {
            let mut preview = Preview::default();
            let mut progress = Progress::new("comparing", "books", checked.good);
            loop {
                let part = part(&mut books, BATCH);
                if part.is_empty() {
                    break;
                }
                importer.preview(&part, &mut preview).await?;
                progress.add(part.len() as u64);
            }
            progress.done();
            let Preview { new, changed, recounted, unusable, conflicts, retitled, titles, deletions, archived } =
                &preview;
            println!(
                "{new} books are new, {changed} known ones would change, {recounted} have other units in the file."
            );
            if *unusable > 0 {
                println!(
                    "{unusable} rows are about unknown books without a title or a price, or have the numbers of two books."
                );
            }
            for row in conflicts {
                println!("  {row}");
            }
            if *retitled > 0 {
                println!("{retitled} known books would get another title:");
                for title in titles {
                    println!("  {title}");
                }
            }
            list_deletions(deletions);
            list_archived(*archived);
        }
    }
    checked.list(file);
    if checked.bad > 0 {
        Err(Fatal::Failed(format!("{} has {} bad rows", file.display(), checked.bad)))
    } else {
        Ok(())
    }
}

/// Returns a callback for each poll while another import runs. It prints one message.
fn waiting_message() -> impl FnMut() -> bool {
    let mut is_printed = false;
    move || {
        if !is_printed {
            eprintln!("another import is running: waiting until it is done (Ctrl-C to give up)");
        }
        is_printed = true;
        true
    }
}

/// Runs `work` until it ends or the operator presses Ctrl-C. The caller then ends the import's turn, so that the next import
/// can begin at once.
async fn unless_interrupted(work: impl Future<Output = Result<(), Fatal>>) -> Result<(), Fatal> {
    tokio::select! {
        // The Ctrl-C handler is installed at the first poll, so poll it before the work.
        biased;
        _ = ctrl_c() => Err(Fatal::Failed(format!("broken off. {AGAIN}"))),
        done = work => done,
    }
}

/// Imports the books batch by batch, each followed by its covers if they are requested.
async fn bring(
    books: impl Iterator<Item = FiledBook>,
    number: u64,
    importer: &mut Importer,
    mut covers: Option<&mut Covers>,
) -> Result<(), Fatal> {
    let mut progress = Progress::new("importing", "books", number);
    let mut brought = 0;
    let mut books = books.peekable();
    loop {
        let part = part(&mut books, BATCH * importer.replicas());
        let (size, is_last) = (part.len() as u64, books.peek().is_none());
        importer.import(part).await?;
        if is_last {
            importer.finish().await?;
        }
        progress.add(size);
        brought += size;
        let configs = importer.covers();
        if let Some(covers) = &mut covers {
            covers.bring(importer, configs).await;
        }
        if is_last {
            break;
        }
    }
    progress.done();
    if brought != number {
        // The file was changed after the check, or its disk failed.
        let message = format!("the file had {number} good rows when it was checked, and {brought} now. {AGAIN}");
        return Err(Fatal::Failed(message));
    }
    Ok(())
}

impl From<Stopped> for Fatal {
    fn from(stopped: Stopped) -> Self {
        Self::Failed(stopped.to_string())
    }
}

pub(super) fn open(file: &Path, reading: &ReadOptions) -> Result<Books, Fatal> {
    book_files::open(file, reading).map_err(|error| Fatal::Failed(format!("{}: {error}", file.display())))
}

/// Reads and checks the whole file.
fn check(file: &Path, reading: &ReadOptions) -> Result<Checked, Fatal> {
    let length = std::fs::metadata(file).map_or(0, |metadata| metadata.len());
    let mut progress = Progress::new("checking", "MiB", length >> 20);
    let mut books = open(file, reading)?;
    let mut checked = Checked::default();
    while let Some(book) = books.next() {
        match book {
            Ok(book) => {
                checked.good += 1;
                checked.covers += u64::from(book.cover.is_some());
                let room = MAX_SHOWN - checked.odd_shown.len();
                checked.odd += books.lost().len() as u64;
                checked.odd_shown.extend(books.lost().iter().take(room).cloned());
            }
            Err(row) if row.ends_file => checked.broken = Some(row),
            Err(row) => {
                checked.bad += 1;
                if checked.shown.len() < MAX_SHOWN {
                    checked.shown.push(row);
                }
            }
        }
        if (checked.good + checked.bad).is_multiple_of(1000) {
            progress.set(books.bytes().min(length) >> 20);
        }
    }
    checked.highest = books.highest();
    checked.left_out = books.left_out().clone();
    checked.repeated = books.repeated().clone();
    checked.gaps = books.take_gaps();
    checked.notes = books.notes();
    progress.done();
    Ok(checked)
}

impl Checked {
    /// Counts the new books without a title or a price as bad rows.
    fn add_bad_gaps(&mut self) {
        for row in self.gaps.bad_rows() {
            self.good -= 1;
            self.bad += 1;
            if self.shown.len() < MAX_SHOWN {
                self.shown.push(row);
            }
        }
    }

    /// Prints the bad rows and the omitted fields, each with its position and the reason.
    fn list(&self, file: &Path) {
        self.notes.iter().for_each(|note| eprintln!("{}: {note}", file.display()));
        if self.left_out.number > 0 {
            eprintln!("Rows left out: {}", self.left_out.number);
        }
        list(file, &self.left_out.first, self.left_out.number, "such rows");
        list(file, &self.shown, self.bad, "bad rows");
        if self.odd > 0 {
            eprintln!("{} fields were left out or shortened; their books are still valid:", self.odd);
        }
        list(file, &self.odd_shown, self.odd, "such fields");
    }
}

/// Prints the first of `number` problems.
fn list(file: &Path, shown: &[BadRow], number: u64, what: &str) {
    for row in shown {
        eprintln!("{}: {row}", file.display());
    }
    let more = number - shown.len() as u64;
    if more > 0 {
        eprintln!("… and {more} more {what}");
    }
}
