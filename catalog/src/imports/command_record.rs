//! Lets the desk undo an import by `catalog import`, which runs in a process of its own, perhaps on another machine.
//!
//! Before the command changes a book, it sends the files of [`history`] to a catalog. That catalog then lists the import like one
//! of its own.

use super::importer::with_retries;
use super::job::{Job, no_room};
use super::run::{prepare_undo, read_error, save_result};
use super::undo::write_error;
use super::{CheckedFile, Importer, Imports, Plan, Stopped, history};
use config::Member;
use domain::Problem;
use domain::message::ImportError;
use serde::{Deserialize, Serialize};
use serve::clock;
use serve::health::ReadReadiness;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use tempfile::TempDir;
use tokio::fs::{File, OpenOptions};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use uuid::Uuid;
use wire::import::{ImportOptions, PART_BYTES, Phase, Status, Undo};

wire::calls! {
    /// Writes a part of a file that the undo needs.
    pub(crate) struct UploadRecordPart { id: Uuid, file: RecordFile, from: u64 } with part
        -> () = upload("/internal/imports/{id}/record");
    /// Stores the status of a command's import.
    pub(crate) struct RecordImport(Status) -> () = change("/internal/import/record");
}

/// The command's side.
pub(crate) struct CommandRecord {
    job: Job,
    /// The catalog that has the record. `None` while the import has nothing to undo.
    keeper: Option<Member>,
    _directory: TempDir,
}

impl CommandRecord {
    pub(crate) fn new(options: ImportOptions) -> Result<Self, Stopped> {
        let directory = tempfile::tempdir().map_err(write_error)?;
        let job = Job::new(Uuid::new_v4(), options, directory.path().join("import"), clock::now_ms());
        Ok(Self { job, keeper: None, _directory: directory })
    }

    /// Where the plan has to write its changes.
    pub(crate) fn log_path(&self) -> PathBuf {
        history::log_path(&self.job.path())
    }

    /// Stores what the undo of a plan needs. Call it before the first book is sent.
    pub(crate) async fn begin(&mut self, importer: &Importer, file: &CheckedFile, plan: &Plan) -> Result<(), Stopped> {
        if !prepare_undo(&self.job, plan).await? {
            return Ok(());
        }
        let catalogs = &importer.catalogs;
        let (keeper, _) = catalogs.router.call(&catalogs.members[0], &ReadReadiness).await?;
        self.send_file(importer, &keeper, &self.log_path(), RecordFile::Changes).await?;
        if !self.job.status().list_digest.is_empty() {
            self.send_file(importer, &keeper, &history::list_path(&self.job.path()), RecordFile::List).await?;
        }
        self.job.record_check(file, 0);
        self.job.update(|status| status.undo = Some(Undo::default()));
        self.send_status(importer, &keeper, Phase::Stopped(ImportError::CommandUnfinished.into())).await?;
        self.keeper = Some(keeper);
        Ok(())
    }

    /// Stores the result. Returns whether the import can be undone, which it can even if the result does not arrive.
    pub(crate) async fn end(self, importer: &Importer, file: &CheckedFile, is_complete: bool) -> bool {
        let Some(keeper) = &self.keeper else { return false };
        self.job.record_import(file, if is_complete { file.good } else { 0 }, importer.tally());
        let phase = if is_complete { Phase::Done } else { Phase::Stopped(ImportError::CommandUnfinished.into()) };
        if let Err(error) = self.send_status(importer, keeper, phase).await {
            tracing::warn!(%error, "can't save the result of an import");
        }
        true
    }

    async fn send_file(
        &self,
        importer: &Importer,
        to: &Member,
        source: &Path,
        file: RecordFile,
    ) -> Result<(), Stopped> {
        let mut source = File::open(source).await.map_err(read_error)?;
        let mut from = 0;
        loop {
            let mut part = Vec::new();
            let size = (&mut source).take(PART_BYTES as u64).read_to_end(&mut part).await.map_err(read_error)?;
            let upload = UploadRecordPart { id: self.job.status().id, file, from, part: part.into() };
            with_retries(|| importer.catalogs.caller.call(to, &upload)).await?;
            if size < PART_BYTES {
                return Ok(());
            }
            from += size as u64;
        }
    }

    async fn send_status(&self, importer: &Importer, to: &Member, phase: Phase) -> Result<(), Stopped> {
        let record = RecordImport(Status { phase, ..self.job.status() });
        Ok(with_retries(|| importer.catalogs.caller.call(to, &record)).await?)
    }
}

#[derive(Clone, Copy, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum RecordFile {
    Changes,
    List,
}

/// The catalog's side.
impl Imports {
    /// Writes a part of a file that begins at `from`. Repeating a part changes nothing.
    pub(crate) async fn take_record_part(
        &self,
        id: Uuid,
        file: RecordFile,
        from: u64,
        part: &[u8],
    ) -> Result<(), Problem> {
        let path = match file {
            RecordFile::Changes => history::log_path(&self.path_of(id)),
            RecordFile::List => history::list_path(&self.path_of(id)),
        };
        let length = tokio::fs::metadata(&path).await.map_or(0, |metadata| metadata.len());
        if from > length || self.job(id).is_ok() {
            return Err(Problem::invalid("from", "this part does not continue the file"));
        }
        let write = async {
            tokio::fs::create_dir_all(&self.inner.directory).await?;
            let mut file = OpenOptions::new().create(true).append(true).open(&path).await?;
            file.set_len(from).await?;
            file.write_all(part).await?;
            file.flush().await?;
            file.sync_all().await
        };
        write.await.map_err(|error| no_room(&error))
    }

    /// Lists a command's import, or updates its result.
    pub(crate) async fn record(&self, status: Status) -> Result<(), Problem> {
        let path = self.path_of(status.id);
        let has_log = tokio::fs::try_exists(history::log_path(&path)).await.unwrap_or(false);
        if !has_log || !status.phase.is_over() {
            return Err(Problem::invalid(
                "phase",
                "send the changes first, and then the status of an import that is over",
            ));
        }
        let job = {
            let mut jobs = self.inner.jobs.lock();
            self.prune(&mut jobs);
            jobs.entry(status.id).or_insert_with(|| Arc::new(Job::from_status(status.clone(), path))).clone()
        };
        // Staff may have started the undo already. It waits for the command's turn to end.
        job.update(|stored| *stored = Status { undo: stored.undo.take(), ..status });
        save_result(&job, job.status()).await;
        Ok(())
    }
}
