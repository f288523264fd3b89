//! The witness file: the last own entry that was visible outside, stored outside the data directory.
//!
//! One line of JSON with a checksum, overwritten in place and synced. A torn write fails the checksum and reads as "no
//! witness". That is safe: the replica then asks the other members.

use serde::Serialize;
use serde::de::DeserializeOwned;
use std::fs::{File, OpenOptions};
use std::io::{self, Read, Seek, SeekFrom, Write};
use std::path::Path;

/// The length of the record. It is padded with blanks, so that a shorter text leaves nothing of a longer one.
const LENGTH: usize = 256;

#[derive(Debug)]
pub(crate) struct WitnessFile {
    file: File,
}

impl WitnessFile {
    /// Opens the file, or creates it with its directory, and returns the witness in it.
    pub(crate) fn open<W: DeserializeOwned>(path: &Path) -> io::Result<(Self, Option<W>)> {
        if let Some(directory) = path.parent() {
            std::fs::create_dir_all(directory)?;
        }
        let mut file = OpenOptions::new().create(true).truncate(false).read(true).write(true).open(path)?;
        let mut text = String::new();
        // Invalid UTF-8 is a damaged record, not an error at startup.
        let read = file.read_to_string(&mut text).is_ok();
        // Reserves its whole length, so that a full disk can't stop a later write.
        let length = file.metadata()?.len();
        if length < LENGTH as u64 {
            file.seek(SeekFrom::End(0))?;
            file.write_all(" ".repeat(LENGTH - usize::try_from(length).unwrap_or(0)).as_bytes())?;
            file.sync_all()?;
        }
        Ok((Self { file }, if read { parse(&text) } else { None }))
    }

    /// Writes and syncs the witness. Only after that may the entry be visible.
    pub(crate) fn write(&mut self, witness: &impl Serialize) -> io::Result<()> {
        self.write_unsynced(witness)?;
        self.file.sync_data()
    }

    /// Writes a witness that survives the end of the process, but perhaps no power cut.
    pub(crate) fn write_unsynced(&mut self, witness: &impl Serialize) -> io::Result<()> {
        self.file.seek(SeekFrom::Start(0))?;
        self.file.write_all(render(witness).as_bytes())
    }
}

fn render(witness: &impl Serialize) -> String {
    let text = serde_json::to_string(witness).expect("a witness has a JSON form");
    let line = format!("{} {text}", checksum(&text));
    format!("{line:<width$}\n", width = LENGTH - 1)
}

fn parse<W: DeserializeOwned>(text: &str) -> Option<W> {
    let (sum, text) = text.trim_end().split_once(' ')?;
    if sum == checksum(text) { serde_json::from_str(text).ok() } else { None }
}

fn checksum(text: &str) -> String {
    let body = journal::Body::write(&text).expect("a text has a JSON form");
    let head = journal::Head::genesis(journal::ActorId::from_bits(0)).next(&body);
    head.hash.to_string()[..16].to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;
    use journal::{ActorId, Head, Witness};

    fn witness(actor: u128) -> Witness {
        Witness { actor: ActorId::from_bits(actor), head: Head::genesis(ActorId::from_bits(actor)), foreign_entries: 0 }
    }

    #[test]
    fn the_last_written_witness_is_read() {
        let directory = tempfile::tempdir().expect("a directory");
        let path = directory.path().join("witness").join("catalogA");
        let (mut file, before) = WitnessFile::open::<Witness>(&path).expect("opens");
        assert_eq!(before, None);
        file.write(&witness(1)).expect("writes");
        file.write(&witness(2)).expect("writes");
        assert_eq!(WitnessFile::open::<Witness>(&path).expect("opens").1, Some(witness(2)));
    }

    #[test]
    fn a_torn_or_damaged_file_is_no_witness() {
        let directory = tempfile::tempdir().expect("a directory");
        let path = directory.path().join("catalogA");
        let whole = render(&witness(1));
        for damaged in [&whole[..40], &whole.replace("\"seq\":0", "\"seq\":9"), "", "nonsense"] {
            std::fs::write(&path, damaged).expect("writes");
            assert_eq!(WitnessFile::open::<Witness>(&path).expect("opens").1, None, "{damaged:?}");
        }
        std::fs::write(&path, [0xff, 0xfe, 0x00]).expect("writes");
        assert_eq!(WitnessFile::open::<Witness>(&path).expect("opens").1, None);
    }
}
