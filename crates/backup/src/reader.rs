//! Reads the file of a backup as a stream, and checks it on the way: its checksums, and that every journal is whole.

use crate::record::{INCREMENT_FORMAT, Signature};
use crate::{Header, Part, PrivateKeys, Record};
use age::DecryptError;
use flate2::bufread::GzDecoder;
use journal::{Head, Heads, Run};
use serde::de::DeserializeOwned;
use std::collections::BTreeMap;
use std::io::{self, BufRead, BufReader, Read};

const AGE_START: &[u8] = b"age-encryption.org/";
const GZIP_START: &[u8] = &[0x1f, 0x8b];
const SQLITE_START: &[u8] = b"SQLite format 3";
const SIGNATURE_START: &[u8] = br#"{"bookend_backup":"#;
/// Maximum size of a record; real ones have a few megabytes at most.
const MAX_RECORD_BYTES: u64 = 256 << 20;

/// Why a file can't be restored. The messages continue a sentence that begins with the file's name.
#[derive(Debug, thiserror::Error)]
pub enum FileError {
    /// It is something else.
    #[error("is not a Bookend backup. Choose a file made by `bookend backup`")]
    NotABackup,
    /// It is from `bookend catalog backup` or the like.
    #[error("is a backup of a single replica: use `bookend catalog restore`, or its `order` or `cart` equivalent")]
    OfOneReplica,
    /// It is an increment, and the files before it are missing.
    #[error("is only part of the off-site copy: restore the shop with its recovery file")]
    Increment,
    /// It has the name of a file in the bucket, but another content.
    #[error("does not match its file name: it is from another shop, or was renamed")]
    Foreign,
    /// A later version wrote it.
    #[error("was written by a later version of Bookend (format {0}): update this program")]
    LaterFormat(u32),
    /// No private key was given.
    #[error("is encrypted: give the private key file, as in `--identity key.txt`")]
    NeedsKey,
    /// No private key fits.
    #[error("is encrypted with a different key: use the private key for the `backup_recipient` set at the time")]
    WrongKey,
    /// Its end is missing.
    #[error("is truncated: copy or download it again, or use another backup")]
    CutOff,
    /// Its content was changed.
    #[error("is damaged ({0}): copy or download it again, or use another backup")]
    Damaged(&'static str),
    /// The operating system reported an error.
    #[error("can't be read: {0}")]
    Unreadable(io::Error),
}

impl From<io::Error> for FileError {
    fn from(error: io::Error) -> Self {
        match error.kind() {
            _ if error.raw_os_error().is_some() => Self::Unreadable(error),
            io::ErrorKind::UnexpectedEof => Self::CutOff,
            _ => Self::Damaged("a checksum is wrong, or its end is missing"),
        }
    }
}

/// Reads records. The file is known to be whole only when [`Self::next_record`] has returned `None`.
pub struct BackupReader<'a> {
    lines: Box<dyn BufRead + 'a>,
    header: Header,
    /// The last entry of each journal so far.
    journals: BTreeMap<Part, Heads>,
}

impl<'a> BackupReader<'a> {
    /// Reads the header of a whole backup.
    pub fn new(input: impl Read + 'a, keys: &PrivateKeys) -> Result<Self, FileError> {
        let reader = Self::after(input, keys, BTreeMap::new())?;
        if reader.header.previous.is_some() { Err(FileError::Increment) } else { Ok(reader) }
    }

    /// Reads the header of an increment, whose entries have to continue these `journals`.
    pub fn after(
        input: impl Read + 'a,
        keys: &PrivateKeys,
        journals: BTreeMap<Part, Heads>,
    ) -> Result<Self, FileError> {
        let mut input: Box<dyn BufRead + 'a> = Box::new(BufReader::new(input));
        if input.fill_buf()?.starts_with(AGE_START) {
            input = Box::new(BufReader::new(decrypt(input, keys)?));
        }
        let mut lines: Box<dyn BufRead + 'a> = match input.fill_buf()? {
            [] => return Err(FileError::CutOff),
            start if start.starts_with(SQLITE_START) => return Err(FileError::OfOneReplica),
            start if start.starts_with(GZIP_START) => Box::new(BufReader::new(GzDecoder::new(input))),
            _ => return Err(FileError::NotABackup),
        };
        let mut start = Vec::new();
        lines.by_ref().take(SIGNATURE_START.len() as u64).read_to_end(&mut start)?;
        if start != SIGNATURE_START {
            return Err(FileError::NotABackup);
        }
        let Signature { bookend_backup: format } = read_line(&mut start.as_slice().chain(&mut lines))?;
        if format > INCREMENT_FORMAT {
            return Err(FileError::LaterFormat(format));
        }
        let header = read_line(&mut lines)?;
        Ok(Self { lines, header, journals })
    }

    pub fn header(&self) -> &Header {
        &self.header
    }

    /// Returns the next record, or `None` at the end of a whole file.
    pub fn next_record(&mut self) -> Result<Option<Record>, FileError> {
        let record = read_line(&mut self.lines)?;
        match &record {
            Some(Record::Entries(part, run)) => self.follow(*part, run)?,
            Some(Record::Rows(..)) => (),
            None => self.check_end()?,
        }
        Ok(record)
    }

    /// Reads to the end, and returns the header of a whole file.
    pub fn check(mut self) -> Result<Header, FileError> {
        while self.next_record()?.is_some() {}
        Ok(self.header)
    }

    fn follow(&mut self, part: Part, run: &Run) -> Result<(), FileError> {
        let head = self.journals.entry(part).or_default().entry(run.actor).or_insert_with(|| Head::genesis(run.actor));
        if run.after != *head || run.bodies.iter().fold(*head, |head, body| head.next(body)) != run.head {
            return Err(FileError::Damaged("a journal entry does not match its hash"));
        }
        *head = run.head;
        Ok(())
    }

    fn check_end(&mut self) -> Result<(), FileError> {
        // gzip compares its checksum only at its end.
        if !self.lines.fill_buf()?.is_empty() {
            return Err(FileError::Damaged("there is extra data after its last line"));
        }
        let is_whole =
            |(part, heads): (&Part, &Heads)| self.journals.get(part).map_or(heads.is_empty(), |read| read == heads);
        if self.header.journals.iter().all(is_whole) {
            Ok(())
        } else {
            Err(FileError::Damaged("a journal is incomplete"))
        }
    }
}

/// Whether a file begins like a backup.
pub fn is_backup(start: &[u8]) -> bool {
    [AGE_START, GZIP_START, SQLITE_START].iter().any(|signature| start.starts_with(signature))
}

pub(crate) fn decrypt<'a>(input: Box<dyn BufRead + 'a>, keys: &PrivateKeys) -> Result<impl Read + use<'a>, FileError> {
    if keys.0.is_empty() {
        return Err(FileError::NeedsKey);
    }
    let keys = keys.0.iter().map(|key| &**key as &dyn age::Identity);
    age::Decryptor::new_buffered(input).and_then(|decryptor| decryptor.decrypt(keys)).map_err(|error| match error {
        DecryptError::NoMatchingKeys => FileError::WrongKey,
        DecryptError::Io(error) => error.into(),
        _ => FileError::Damaged("its encryption header is invalid"),
    })
}

/// Reads one value. It can span lines: a journal keeps the body of an entry byte for byte, with any white space.
fn read_line<T: DeserializeOwned>(lines: &mut impl BufRead) -> Result<T, FileError> {
    let (mut lines, mut bytes) = (lines.take(MAX_RECORD_BYTES), Vec::new());
    while lines.read_until(b'\n', &mut bytes)? > 0 {
        match serde_json::from_slice(&bytes) {
            Ok(value) => return Ok(value),
            Err(error) if error.is_eof() => (),
            Err(_) => return Err(FileError::Damaged("a line can't be read")),
        }
    }
    Err(FileError::CutOff)
}

#[cfg(test)]
mod tests {
    use super::{BackupReader, FileError};
    use crate::{BackupWriter, Header, Part, PrivateKeys, Recipients, Record, Row};
    use age::pq::Identity;
    use journal::{ActorId, Body, Head, Run};
    use std::assert_matches;

    const ACTOR: ActorId = ActorId::from_bits(1);

    fn run() -> Run {
        let bodies = ["{\"op\":\n\"sell\"}", "2"].map(|text| Body::from_text(text.into()).expect("JSON"));
        Run::following(ACTOR, Head::genesis(ACTOR), bodies.into())
    }

    fn records() -> Vec<Record> {
        vec![
            Record::Entries(Part::Catalog, run()),
            Record::Rows(Part::Order, vec![Row::from_bytes("a".into(), &[0, 255])]),
        ]
    }

    fn file(records: &[Record], recipients: &[String]) -> Vec<u8> {
        let journals = [(Part::Catalog, [(ACTOR, run().head)].into()), (Part::Order, [].into())].into();
        let (recipients, _) = Recipients::with_check_key(recipients).expect("valid keys");
        let mut writer =
            BackupWriter::new(Vec::new(), &recipients, &Header { journals, ..Header::default() }).expect("begun");
        for record in records {
            writer.write(record).expect("written");
        }
        writer.finish().expect("finished")
    }

    fn read(bytes: &[u8], keys: &PrivateKeys) -> Result<Vec<Record>, FileError> {
        let mut reader = BackupReader::new(bytes, keys)?;
        std::iter::from_fn(|| reader.next_record().transpose()).collect()
    }

    #[test]
    fn every_cut_and_every_changed_byte_is_refused() {
        let key = Identity::generate();
        let encrypted = file(&records(), &[key.to_public().to_string()]);
        let keys = PrivateKeys(vec![Box::new(key)]);
        // The first ten bytes of gzip have fields that no reader needs.
        for (bytes, first, step) in [(file(&records(), &[]), 10, 1), (encrypted, 0, 61)] {
            assert_eq!(read(&bytes, &keys).expect("whole"), records());
            for at in (first..bytes.len()).step_by(step) {
                assert!(read(&bytes[..at], &keys).is_err(), "cut at {at}");
                let mut changed = bytes.clone();
                changed[at] ^= 0xff;
                assert!(read(&changed, &keys).is_err(), "changed at {at}");
            }
        }
    }

    #[test]
    fn a_journal_with_a_changed_or_missing_entry_is_refused() {
        let mut changed = run();
        changed.bodies.reverse();
        for records in [vec![Record::Entries(Part::Catalog, changed)], Vec::new()] {
            assert_matches!(read(&file(&records, &[]), &PrivateKeys::default()), Err(FileError::Damaged(_)));
        }
    }

    #[test]
    fn other_files_and_other_keys_are_named() {
        let encrypted = file(&records(), &[Identity::generate().to_public().to_string()]);
        let (none, other) = (PrivateKeys::default(), PrivateKeys(vec![Box::new(Identity::generate())]));
        assert_matches!(read(&encrypted, &none), Err(FileError::NeedsKey));
        assert_matches!(read(&encrypted, &other), Err(FileError::WrongKey));
        assert_matches!(read(b"SQLite format 3\0", &none), Err(FileError::OfOneReplica));
        assert_matches!(read(b"isbn,title\n", &none), Err(FileError::NotABackup));
    }

    #[test]
    fn a_key_is_found_in_files_as_editors_save_them() {
        use age::secrecy::ExposeSecret as _;
        let key = Identity::generate();
        let text = format!("\u{feff}# public key: {}\r\n  {} \r\n", key.to_public(), key.to_string().expose_secret());
        let encrypted = file(&records(), &[key.to_public().to_string()]);
        let path = tempfile::NamedTempFile::new().expect("a file").into_temp_path();
        for bytes in [text.clone().into_bytes(), text.encode_utf16().flat_map(u16::to_le_bytes).collect()] {
            std::fs::write(&path, bytes).expect("written");
            assert_eq!(read(&encrypted, &PrivateKeys::from_file(&path).expect("a key")).expect("whole"), records());
        }
    }
}
