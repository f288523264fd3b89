//! The files that a restore reads: one backup, or a base and its increments.

use super::history::History;
use crate::progress::{Progress, share};
use backup::{BackupReader, FileError, Header, Part, PrivateKeys, Record};
use serve::command_line::Fatal;
use std::cell::Cell;
use std::fs::File;
use std::io::{self, Read};
use std::ops::Range;
use std::os::unix::fs::FileExt as _;
use std::path::Path;

/// The content of the files, and the keys for them.
pub(super) struct Input {
    /// Has the bytes of all pieces.
    pub(super) file: File,
    pub(super) pieces: Vec<Piece>,
    pub(super) keys: PrivateKeys,
}

/// A backup, a base or an increment.
pub(super) struct Piece {
    pub(super) name: String,
    /// Its place in [`Input::file`].
    pub(super) bytes: Range<u64>,
}

/// What a whole input has.
pub(super) struct Summary {
    /// The header of its last piece.
    pub(super) header: Header,
    pub(super) has_objects: bool,
    pub(super) history: History,
    /// The states of the object with the shop's settings.
    pub(super) settings: Vec<String>,
}

/// Why reading has stopped.
pub(super) enum ReadError {
    /// The piece with this index can't be restored.
    Piece(usize, FileError),
    Other(Fatal),
}

impl Input {
    /// Opens the file of one backup.
    pub(super) fn from_backup(path: &Path, keys: PrivateKeys) -> Result<Self, Fatal> {
        let name = path.display().to_string();
        let unreadable = |error| Fatal::Failed(format!("{name} {}", FileError::Unreadable(error)));
        let file = File::open(path).map_err(unreadable)?;
        let metadata = file.metadata().map_err(unreadable)?;
        if !metadata.is_file() {
            let files = path.read_dir().into_iter().flatten().flatten().map(|entry| entry.path());
            let latest =
                files.filter(|file| file.extension().is_some_and(|kind| kind == "bookend" || kind == "age")).max();
            let example = latest.map_or_default(|file| format!(", such as {}", file.display()));
            return Err(Fatal::Usage(format!(
                "{name} is not a file: if it is a folder of backups, choose one of the .bookend files in it{example}"
            )));
        }
        Ok(Self { file, pieces: vec![Piece { name, bytes: 0..metadata.len() }], keys })
    }

    /// Reads everything. `is_expected` gets the index and the header of each piece.
    pub(super) fn check(&self, is_expected: impl Fn(usize, &Header) -> bool) -> Result<Summary, ReadError> {
        let mut has_objects = false;
        let mut history = History::default();
        let mut settings = Vec::new();
        let header = self.read("Checking", is_expected, |record| {
            match record {
                Record::Entries(part, run) => history.push(part, &run),
                Record::Rows(Part::Cart, rows) => {
                    has_objects = true;
                    settings.extend(
                        rows.into_iter().filter(|row| row.key.starts_with(frontend::SETTINGS_KEY)).map(|row| row.value),
                    );
                }
                Record::Rows(Part::Order | Part::Catalog, _) => (),
            }
            Ok(())
        })?;
        Ok(Summary { header, has_objects, history, settings })
    }

    /// Calls `take` with each record of a checked input, and returns the last header.
    pub(super) fn load(&self, take: impl FnMut(Record) -> Result<(), Fatal>) -> Result<Header, Fatal> {
        self.read("Restoring", |_, _| true, take).map_err(|error| self.describe(error))
    }

    pub(super) fn describe(&self, error: ReadError) -> Fatal {
        match error {
            ReadError::Piece(index, error) => Fatal::Failed(format!("{} {error}", self.pieces[index].name)),
            ReadError::Other(error) => error,
        }
    }

    fn read(
        &self,
        activity: &'static str,
        is_expected: impl Fn(usize, &Header) -> bool,
        mut take: impl FnMut(Record) -> Result<(), Fatal>,
    ) -> Result<Header, ReadError> {
        let total = self.pieces.iter().map(|piece| piece.bytes.end - piece.bytes.start).sum();
        let done = Cell::new(0);
        let mut progress = Progress::new(activity);
        let mut last = Header::default();
        for (index, piece) in self.pieces.iter().enumerate() {
            let refuse = |error| ReadError::Piece(index, error);
            let bytes = PieceReader { file: &self.file, rest: piece.bytes.clone(), done: &done };
            let reader = match index {
                0 => BackupReader::new(bytes, &self.keys),
                _ => BackupReader::after(bytes, &self.keys, last.journals),
            };
            let mut reader = reader.map_err(refuse)?;
            if !is_expected(index, reader.header()) {
                return Err(refuse(FileError::Foreign));
            }
            while let Some(record) = reader.next_record().map_err(refuse)? {
                take(record).map_err(ReadError::Other)?;
                progress.report(share(done.get(), total, 100));
            }
            last = reader.header().clone();
        }
        Ok(last)
    }
}

/// Reads a range of a file, and adds its bytes to `done`.
struct PieceReader<'a> {
    file: &'a File,
    rest: Range<u64>,
    done: &'a Cell<u64>,
}

impl Read for PieceReader<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let room = buffer.len().min(usize::try_from(self.rest.end - self.rest.start).unwrap_or(usize::MAX));
        let count = self.file.read_at(&mut buffer[..room], self.rest.start)?;
        self.rest.start += count as u64;
        self.done.set(self.done.get() + count as u64);
        Ok(count)
    }
}
