//! Reads a backup in parts, from this machine's disk or from another frontend, so that its size does not matter.

use super::Backups;
use super::http::ReadBackupPart;
use actix_web::web::Bytes;
use backup::directory::BackupFile;
use config::Member;
use domain::{Problem, ProblemKind};
use futures::{Stream, stream};
use peers::Caller;
use serve::clock;
use std::io::{self, SeekFrom};
use std::time::Duration;
use tokio::fs::File;
use tokio::io::{AsyncReadExt as _, AsyncSeekExt as _};

/// Size of a part, in bytes.
const PART_BYTES: usize = 1024 * 1024;
/// How often a part is requested again, and the delay before that. A download outlasts a restart of the other frontend.
const RETRIES: u32 = 10;
const RETRY_DELAY: Duration = Duration::from_secs(1);

/// A backup that is ready to be sent.
pub struct Download {
    /// Its name and size.
    pub file: BackupFile,
    source: Source,
}

enum Source {
    /// An open file, which stays readable if it is deleted meanwhile.
    Disk(File),
    Frontend(Caller, Member),
}

impl Download {
    /// Returns its bytes. The stream ends with an error if the rest can't be read.
    pub fn into_stream(self) -> impl Stream<Item = io::Result<Bytes>> {
        stream::try_unfold((self, 0), async |(mut download, offset): (Self, u64)| {
            if offset >= download.file.bytes {
                return Ok(None);
            }
            let part = download.part(offset).await.inspect_err(|error| {
                tracing::warn!(%error, offset, file = download.file.name, "a backup download was interrupted");
            })?;
            let next = offset + part.len() as u64;
            Ok(Some((part, (download, next))))
        })
    }

    /// Returns the part that begins at `offset`. It is not empty.
    pub(super) async fn part(&mut self, offset: u64) -> io::Result<Bytes> {
        let part = match &mut self.source {
            Source::Disk(file) => {
                let mut part = Vec::with_capacity(PART_BYTES);
                file.seek(SeekFrom::Start(offset)).await?;
                file.take(PART_BYTES as u64).read_to_end(&mut part).await?;
                part
            }
            Source::Frontend(caller, member) => {
                fetch(caller, member, &ReadBackupPart { name: self.file.name.clone(), offset }).await?
            }
        };
        if part.is_empty() { Err(io::ErrorKind::UnexpectedEof.into()) } else { Ok(part.into()) }
    }
}

async fn fetch(caller: &Caller, member: &Member, request: &ReadBackupPart) -> io::Result<Vec<u8>> {
    let mut retries = 0;
    loop {
        match caller.call(member, request).await {
            Err(error) if error.worth_another_replica() && retries < RETRIES => retries += 1,
            result => return result.map(|part| part.0).map_err(io::Error::other),
        }
        tokio::time::sleep(RETRY_DELAY).await;
    }
}

impl Backups {
    /// Finds the backup with this name at any frontend. The name may come from a request.
    ///
    /// # Errors
    /// 404 if no frontend that is up has it, 403 if it is not encrypted, and 500 if it can't be opened.
    pub async fn download(&self, name: &str) -> Result<Download, Problem> {
        let download = self.find(name).await?;
        if download.file.is_encrypted {
            return Ok(download);
        }
        Err(Problem::definite(ProblemKind::NoSuchPage, "A backup that is not encrypted stays on the server.")
            .with_status(403))
    }

    async fn find(&self, name: &str) -> Result<Download, Problem> {
        if let Some(download) = self.open(name).await? {
            return Ok(download);
        }
        self.refresh().await;
        let state = self.state.lock();
        let reports = state.reports(clock::now_ms());
        let at_frontend = |member: Member| {
            let file = reports.by_frontend.get(&member.name)?.files().iter().find(|file| file.name == name)?.clone();
            Some(Download { file, source: Source::Frontend(self.frontends.caller().clone(), member) })
        };
        self.frontends.others_up().into_iter().find_map(at_frontend).ok_or_else(not_found)
    }

    /// Opens the backup with this name, if this machine has it.
    pub(super) async fn open(&self, name: &str) -> Result<Option<Download>, Problem> {
        let directory = self.directory();
        let name = name.to_owned();
        let open = move || {
            let Some(file) = directory.find(&name) else { return Ok(None) };
            let source = Source::Disk(std::fs::File::open(directory.path().join(&file.name))?.into());
            Ok(Some(Download { file, source }))
        };
        let result: io::Result<_> = tokio::task::spawn_blocking(open).await.unwrap_or_else(|error| Err(error.into()));
        result.map_err(|error| unreadable(&error))
    }
}

pub(super) fn not_found() -> Problem {
    Problem::definite(ProblemKind::NoSuchPage, "There is no backup with this name.")
}

pub(super) fn unreadable(error: &io::Error) -> Problem {
    Problem::definite(ProblemKind::Internal, "The backup can't be read.").because(error.to_string())
}
