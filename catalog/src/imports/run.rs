//! Runs an import from the desk, from the check to the end.

use super::job::Job;
use super::undo::write_error;
use super::{CheckedFile, Importer, Plan, Preparation, SettingsSource, Stopped, history};
use crate::peers::Peers;
use book_files::ReadOptions;
use domain::message::{ImportError, Message};
use domain::note::{ImportName, ImportTotals, Note};
use domain::{Cause, ChangeKind, IdempotencyKey, OperatorName};
use std::sync::Arc;
use stock::command::Command;
use tokio::task::spawn_blocking;
use wire::import::{ListUndo, Phase, Status, Undo, UndoPhase};
use wire::supplier_list::SupplierList;

/// Checks the file and imports it as requested. The job has the progress and the result.
pub(super) async fn run(job: &Arc<Job>, peers: &Peers, settings: &SettingsSource) {
    let preparation = match prepare(job, settings).await {
        Ok(preparation) => preparation,
        Err(reason) => return job.is(Phase::Stopped(reason)),
    };
    if let Some(columns) = unknown_columns(job, preparation.reading.clone()).await {
        // Keep the file before setting the phase, because the import's page stops updating at that phase.
        job.keep();
        job.update(|status| (status.columns, status.phase) = (columns, Phase::Columns));
        return;
    }
    let done = Box::pin(check_and_import(job, peers, preparation)).await;
    let phase = final_phase(job, &done);
    if phase == Phase::Done && job.status().options.check_only {
        job.keep();
    }
    save_result(job, Status { phase: phase.clone(), ..job.status() }).await;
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

async fn prepare(job: &Job, settings: &SettingsSource) -> Result<Preparation, Message> {
    let supplier = Some(job.status().options.supplier).filter(|name| !name.is_empty());
    settings.prepare(&job.path(), job.reading()?, supplier.as_deref()).await
}

async fn check_and_import(job: &Arc<Job>, peers: &Peers, preparation: Preparation) -> Result<(), Stopped> {
    let checking = job.clone();
    let (mut file, count_key) =
        spawn_blocking(move || check(&checking, preparation)).await.map_err(read_error)?.map_err(Stopped)?;
    if job.is_cancelled() {
        return Ok(());
    }
    let Status { options, bytes, .. } = job.status();
    let importer =
        Importer::connect(peers.catalogs.clone(), peers.caller.clone(), file.highest, options.by, count_key).await;
    match &importer {
        Ok(importer) => importer.check_gaps(&mut file).await?,
        Err(Stopped(reason)) => {
            file.notes.extend(options.check_only.then(|| Message::NotCompared(Box::new(reason.clone()))));
        }
    }
    job.record_check(&file, bytes);
    file.check_list()?;
    let file = Arc::new(file);
    if options.check_only {
        if let Ok(importer) = importer
            && let Some(plan) = importer.plan(&file, None, |_| !job.is_cancelled()).await?
        {
            job.update(|status| status.preview = Some(plan.preview));
        }
        return Ok(());
    }
    if file.bad.number > 0 && !options.skip_bad && !file.has_unclear_columns() {
        return Err(Stopped(ImportError::BadRows.into()));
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
    job.is(Phase::Checking);
    let done = ticket.hold_during(import(job, peers, &mut importer, &file)).await;
    if job.status().phase == Phase::Importing {
        // Include the batch in which the import stopped.
        job.record_import(&file, job.status().done, importer.tally());
        // Written in any case, so that the history has an end for each start.
        note(job.status().options.by, peers, ended(&job.status(), &final_phase(job, &done))).await;
    }
    done
}

/// Reads the whole file. Returns it with its key as a stock count.
fn check(job: &Job, preparation: Preparation) -> Result<(CheckedFile, Option<IdempotencyKey>), Message> {
    let goes_on = |file: &CheckedFile, read| {
        job.record_check(file, read);
        !job.is_cancelled()
    };
    let mut file = CheckedFile::read(&job.path(), preparation, goes_on).map_err(|error| *error)?;
    if let Some(row) = &file.broken {
        return Err(Message::NothingImported(Box::new(row.message())));
    }
    let options = job.status().options;
    file.note_covers_for_desk(options.check_only);
    if file.has_unknown_columns || file.export.is_some() || options.map.contains('=') {
        let columns = job.columns(&file.reading).unwrap_or_default();
        job.update(|status| (status.columns, status.export) = (columns, file.export.unwrap_or_default().into()));
    }
    Ok((file, job.count_key()?))
}

/// Imports the file. It ends as a check instead if a question is open, or if the effect is not the one that was confirmed.
async fn import(job: &Job, peers: &Peers, importer: &mut Importer, file: &Arc<CheckedFile>) -> Result<(), Stopped> {
    let log = history::log_path(&file.path);
    let Some(plan) = importer.plan(file, Some(&log), |_| !job.is_cancelled()).await? else { return Ok(()) };
    let options = job.status().options;
    let is_outdated = !options.digest.is_empty() && !plan.preview.matches(&options.digest, options.is_count);
    if is_outdated || !plan.preview.questions.is_empty() {
        job.update(|status| {
            status.options.check_only = true;
            status.preview = Some(plan.preview);
            status.notes.extend(is_outdated.then(|| ImportError::ShopChanged.into()));
        });
        return Ok(());
    }
    if prepare_undo(job, &plan).await? {
        let after_crash = Status {
            phase: Phase::Stopped(ImportError::Restarted.into()),
            undo: Some(Undo::default()),
            ..job.status()
        };
        history::save(&file.path, &after_crash).await.map_err(write_error)?;
        job.update(|status| status.undo = after_crash.undo);
    }
    job.is(Phase::Importing);
    note(options.by, peers, Note::ImportBegan(ImportName::new(&options.name), file.good)).await;
    let goes_on = |done, tally: &_| {
        job.record_import(file, done, tally);
        !job.is_cancelled()
    };
    importer.import_file(file, plan, goes_on).await?;
    let covers = if file.offers_covers() { importer.missing_covers().await } else { Vec::new() };
    job.keep_follow_up(covers, std::mem::take(&mut importer.tags));
    Ok(())
}

/// Writes the supplier's list that a plan replaces beside its log of changes. Returns whether the import will need an undo.
pub(super) async fn prepare_undo(job: &Job, plan: &Plan) -> Result<bool, Stopped> {
    let replaced_list =
        plan.lists.as_ref().filter(|[last, next]| plan.preview.changed > 0 || last.digest() != next.digest());
    if let Some([last, next]) = replaced_list {
        tokio::fs::write(history::list_path(&job.path()), last.clone().into_bytes()).await.map_err(write_error)?;
        // An import that changes only books still renews the list's date, which its undo takes back.
        let digest = if last.digest() == next.digest() { next.dated_digest() } else { next.digest() };
        job.update(|status| status.list_digest = digest);
    }
    Ok(plan.preview.changed > 0 || replaced_list.is_some())
}

/// Takes back the changes of an import, in its turn among the imports.
pub(super) async fn undo(job: &Job, peers: &Peers, settings: &SettingsSource, by: OperatorName) {
    let work = async {
        let mut importer =
            Importer::connect(peers.catalogs.clone(), peers.caller.clone(), None, by.clone(), None).await?;
        let ticket = importer.ticket();
        ticket.wait_for_turn(|| true).await?;
        ticket.hold_during(undo_all(job, &mut importer, settings)).await
    };
    let done = Box::pin(work).await.inspect_err(|error| tracing::warn!(%error, "can't finish undoing an import"));
    let phase = if done.is_ok() { UndoPhase::Done } else { UndoPhase::Stopped };
    let undo = Undo { phase, ..job.status().undo.unwrap_or_default() };
    if undo.phase == UndoPhase::Done {
        note(by, peers, Note::ImportUndone(ImportName::new(&job.status().options.name), undo.restored)).await;
    }
    save_result(job, Status { undo: Some(undo.clone()), ..job.status() }).await;
    job.update(|status| status.undo = Some(undo));
}

async fn undo_all(job: &Job, importer: &mut Importer, settings: &SettingsSource) -> Result<(), Stopped> {
    let Status { options, list_digest, undo, .. } = job.status();
    let mut undo = undo.unwrap_or_default();
    if !options.supplier.is_empty() {
        let names = settings.names_of(&options.supplier).await;
        importer.list = Some(SupplierList::number(&names[0]));
        if !list_digest.is_empty() && undo.list != ListUndo::Restored {
            let is_restored = importer.undo_list(&names, &history::list_path(&job.path()), &list_digest).await?;
            undo.list = if is_restored { ListUndo::Restored } else { ListUndo::Replaced };
        }
    }
    let report = |undo: &Undo| job.update(|status| status.undo = Some(undo.clone()));
    importer.undo(&history::log_path(&job.path()), undo, report).await
}

/// If this fails, a restart finds the status from before the import, which can be undone as well.
pub(super) async fn save_result(job: &Job, status: Status) {
    if status.undo.is_some()
        && let Err(error) = history::save(&job.path(), &status).await
    {
        tracing::warn!(%error, "can't save the result of an import");
    }
}

/// The columns of the file, if they have to be chosen before it can be read.
async fn unknown_columns(job: &Arc<Job>, reading: ReadOptions) -> Option<Vec<wire::import::FileColumn>> {
    let job = job.clone();
    spawn_blocking(move || job.unknown_columns(&reading)).await.ok().flatten()
}

pub(super) fn read_error(error: impl std::fmt::Display) -> Stopped {
    tracing::error!(%error, "can't read an import file");
    Stopped(ImportError::Unreadable.into())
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
async fn note(by: OperatorName, peers: &Peers, note: Note) {
    let cause = Cause { by, way: ChangeKind::Import };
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
        let did = "3 added, 0 changed, 2 recounted";
        for (final_phase, uncounted, expected) in [
            (Phase::Done, 0, format!("Import of spring.csv: {did}, 1 skipped because of errors.")),
            (Phase::Cancelled, 0, format!("Import of spring.csv was cancelled: {did}, 1 skipped because of errors.")),
            (
                Phase::Stopped(Message::text("Why.")),
                137,
                format!(
                    "Import of spring.csv stopped early: {did}, 137 couldn’t be counted, 1 skipped because of errors."
                ),
            ),
        ] {
            assert_eq!(ended(&Status { uncounted, ..status.clone() }, &final_phase).to_string(), expected);
        }
    }
}
