//! Runs an import from the desk, from the check to the end.

use super::job::Job;
use super::{BATCH, Importer, Stopped, part};
use crate::peers::Peers;
use book_files::{FiledBook, Gaps, Repeated};
use domain::message::{ImportError, Message, ReadingNote};
use domain::note::{ImportName, ImportTotals, Note};
use domain::{Cause, ChangeKind, IdempotencyKey, ItemId};
use std::sync::Arc;
use stock::command::Command;
use tokio::task::spawn_blocking;
use wire::import::{BadRow, Phase, Preview, Status};

/// Rows between two checks for a cancellation.
const CHECK_EVERY: u64 = 200;

/// Checks the file and imports it as requested. The job has the progress and the result.
pub(super) async fn run(job: &Arc<Job>, peers: &Peers) {
    if let Some(columns) = unknown_columns(job).await {
        // Keep the file before setting the phase, because the import's page stops updating at that phase.
        job.keep();
        job.update(|status| (status.columns, status.phase) = (columns, Phase::Columns));
        return;
    }
    let done = Box::pin(check_and_import(job, peers)).await;
    let phase = final_phase(job, &done);
    if phase == Phase::Done && job.status().options.check_only {
        job.keep();
    }
    job.is(phase);
}

/// The final phase of an import with this result.
fn final_phase(job: &Job, done: &Result<(), Stopped>) -> Phase {
    match done {
        Ok(()) if job.is_cancelled() => Phase::Cancelled,
        Ok(()) => Phase::Done,
        Err(Stopped(reason)) => Phase::Stopped(reason.clone()),
    }
}

async fn check_and_import(job: &Arc<Job>, peers: &Peers) -> Result<(), Stopped> {
    let checking = job.clone();
    let Checked { highest, count_key, mut additions } =
        spawn_blocking(move || check(&checking)).await.map_err(read_error)?.map_err(Stopped)?;
    if job.is_cancelled() {
        return Ok(());
    }
    let members = peers.catalogs.clone();
    let caller = peers.caller.clone();
    let options = job.status().options;
    let importer = Importer::connect(members, caller, highest, options.by.clone(), count_key).await;
    if let Ok(importer) = &importer {
        importer.mark_new(&mut additions.gaps).await?;
        let mut bad: Vec<_> = additions.gaps.bad_rows().map(|row| to_wire_row(&row)).collect();
        let Status { read, good, .. } = job.status();
        job.found(read, good - bad.len() as u64, &mut bad, &mut Vec::new());
    }
    let status = job.status();
    if status.bad > 0 && !options.check_only && !options.skip_bad {
        return Err(Stopped(ImportError::BadRows.into()));
    }
    if options.check_only {
        match importer {
            Ok(importer) => compare(job, &importer, additions).await?,
            Err(error) => {
                job.skipped(0, std::iter::empty(), vec![Message::NotCompared(Box::new(error.0))]);
            }
        }
        return Ok(());
    }
    let mut importer = importer?;
    let ticket = importer.ticket();
    let waits_on = || {
        job.is(Phase::Waiting);
        !job.is_cancelled()
    };
    if !ticket.wait_for_turn(waits_on).await? {
        return Ok(());
    }
    job.is(Phase::Importing);
    note(job, peers, Note::ImportBegan(ImportName::new(&options.name), status.good)).await;
    let done = ticket.hold_during(import_books(job, &mut importer, additions)).await;
    // Include the batch in which the import stopped.
    job.went(0, importer.tally());
    let tally = importer.tally();
    job.skipped(tally.left_out, tally.left_out_first.iter().cloned(), tally.count.notes());
    // Written in any case, so that the history has an end for each start.
    note(job, peers, ended(&job.status(), &final_phase(job, &done))).await;
    done
}

/// Imports the good rows until the import is cancelled.
async fn import_books(job: &Arc<Job>, importer: &mut Importer, additions: Additions) -> Result<(), Stopped> {
    let mut books = books(job.clone(), additions).await?;
    let (most, mut brought) = (BATCH * importer.replicas(), 0);
    while !job.is_cancelled() {
        let read = spawn_blocking(move || (part(&mut books, most), books)).await.map_err(read_error)?;
        let found;
        (found, books) = read;
        if found.is_empty() {
            importer.finish().await?;
            let is_whole = brought == job.status().good;
            return if is_whole { Ok(()) } else { Err(Stopped(ImportError::EndUnreadable.into())) };
        }
        let size = found.len() as u64;
        importer.import(found).await?;
        brought += size;
        job.went(size, importer.tally());
    }
    importer.finish().await
}

/// The good rows. Without covers: only the command line fetches their addresses or reads files beside this one.
async fn books(job: Arc<Job>, additions: Additions) -> Result<impl Iterator<Item = FiledBook> + Send, Stopped> {
    let books = spawn_blocking(move || job.books()).await.map_err(read_error)?.map_err(Stopped)?;
    let Additions { repeated, gaps } = additions;
    Ok(books.flatten().filter_map(move |book| Some(FiledBook { cover: None, ..gaps.fill(repeated.add_to(book))? })))
}

/// Compares the good rows with the shop.
async fn compare(job: &Arc<Job>, importer: &Importer, additions: Additions) -> Result<(), Stopped> {
    let mut books = books(job.clone(), additions).await?;
    let mut preview = Preview::default();
    while !job.is_cancelled() {
        let read = spawn_blocking(move || (part(&mut books, BATCH), books)).await.map_err(read_error)?;
        let found;
        (found, books) = read;
        if found.is_empty() {
            break;
        }
        importer.preview(&found, &mut preview).await?;
    }
    job.update(|status| status.preview = Some(preview));
    Ok(())
}

/// The columns of the file, if they have to be chosen before it can be read.
async fn unknown_columns(job: &Arc<Job>) -> Option<Vec<wire::import::FileColumn>> {
    let reading = job.clone();
    spawn_blocking(move || reading.unknown_columns()).await.ok().flatten()
}

pub(super) fn read_error(error: impl std::fmt::Display) -> Stopped {
    tracing::error!(%error, "the file of an import can't be read");
    Stopped(ImportError::Unreadable.into())
}

/// The results of the check that the import needs.
#[derive(Default)]
struct Checked {
    /// The highest id in the file.
    highest: Option<ItemId>,
    count_key: Option<IdempotencyKey>,
    additions: Additions,
}

/// What other rows and the shop add to a row.
#[derive(Default)]
struct Additions {
    repeated: Repeated,
    gaps: Gaps,
}

/// Reads the whole file.
fn check(job: &Job) -> Result<Checked, Message> {
    let mut books = job.books()?;
    let (mut good, mut rows, mut bad, mut odd) = (0, 0, Vec::new(), Vec::new());
    let mut covers = 0;
    while let Some(book) = books.next() {
        match book {
            Ok(book) => {
                covers += u64::from(book.cover.is_some());
                good += 1;
                odd.extend(books.lost().iter().map(book_files::BadRow::message));
            }
            Err(row) if row.ends_file => return Err(Message::NothingImported(Box::new(row.message()))),
            Err(row) => bad.push(to_wire_row(&row)),
        }
        rows += 1_u64;
        if rows.is_multiple_of(CHECK_EVERY) {
            job.found(books.bytes(), good, &mut bad, &mut odd);
            if job.is_cancelled() {
                return Ok(Checked::default());
            }
        }
    }
    job.found(job.status().bytes, good, &mut bad, &mut odd);
    let mut notes = books.notes();
    notes.extend((covers > 0).then(|| ReadingNote::PicturesNotImported(covers).into()));
    let left_out = books.left_out();
    job.skipped(left_out.number, left_out.first.iter().map(book_files::BadRow::message), notes);
    if books.has_unknown_columns() && job.status().options.check_only {
        let columns = job.columns().unwrap_or_default();
        job.update(|status| status.columns = columns);
    }
    let additions = Additions { repeated: books.repeated().clone(), gaps: books.take_gaps() };
    Ok(Checked { highest: books.highest(), count_key: job.count_key()?, additions })
}

fn to_wire_row(row: &book_files::BadRow) -> BadRow {
    BadRow {
        place: Message::Place(row.at.clone()),
        field: row.field.clone().map_or_else(|| Message::text(""), Message::Field),
        reason: row.reason.clone(),
    }
}

/// The note about the end of the import.
fn ended(status: &Status, final_phase: &Phase) -> Note {
    let Status { added, changed, recounted, uncounted, bad, .. } = *status;
    let totals = match uncounted {
        0 => ImportTotals::Complete(added, changed, recounted, bad),
        _ => ImportTotals::PartlyCounted(added, changed, recounted, uncounted, bad),
    };
    let name = ImportName::new(&status.options.name);
    match final_phase {
        Phase::Cancelled => Note::ImportCancelled(name, totals),
        Phase::Stopped(_) => Note::ImportStopped(name, totals),
        _ => Note::ImportEnded(name, totals),
    }
}

/// Writes a note into the history of changes. If that fails, the import continues, because each book has its own entry.
async fn note(job: &Job, peers: &Peers, note: Note) {
    let cause = Cause { by: job.status().options.by, way: ChangeKind::Import };
    if let Err(error) = peers.replica.execute(Command::note(None, note).caused(cause)).await {
        tracing::warn!(%error, "can't add an import to the record of changes");
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use uuid::Uuid;
    use wire::import::ImportOptions;

    #[test]
    fn the_final_note_has_the_result_and_the_books_without_a_stock_take() {
        let options = ImportOptions { name: "spring.csv".into(), ..ImportOptions::default() };
        let job = Job::new(Uuid::from_u128(1), options, "file".into(), 7);
        let status = Status { added: 3, recounted: 2, bad: 1, ..job.status() };
        let did = "3 books added, 0 changed, 2 counted anew";
        for (final_phase, uncounted, expected) in [
            (Phase::Done, 0, format!("Import of spring.csv: {did}, 1 bad rows left out.")),
            (Phase::Cancelled, 0, format!("Import of spring.csv was cancelled: {did}, 1 bad rows left out.")),
            (
                Phase::Stopped(Message::text("Why.")),
                137,
                format!(
                    "Import of spring.csv stopped before its end: {did}, 137 could not be counted, 1 bad rows left out."
                ),
            ),
        ] {
            assert_eq!(ended(&Status { uncounted, ..status.clone() }, &final_phase).to_string(), expected);
        }
    }
}
