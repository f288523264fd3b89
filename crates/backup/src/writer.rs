//! Writes the file of a backup as a stream.

use crate::record::{FORMAT, INCREMENT_FORMAT, Signature};
use crate::{Header, Recipients, Record};
use age::stream::StreamWriter;
use flate2::Compression;
use flate2::write::GzEncoder;
use serde::Serialize;
use std::io::{self, Write};

/// Higher levels take much longer, and save little: most of a backup is hashes, ciphertext and images.
const COMPRESSION: Compression = Compression::new(3);

/// Writes records. Without [`Self::finish`], the result must be discarded.
pub struct BackupWriter<W: Write>(GzEncoder<Output<W>>);

enum Output<W> {
    Plain(W),
    Encrypted(StreamWriter<W>),
}

impl<W: Write> BackupWriter<W> {
    /// Writes the header.
    pub fn new(output: W, recipients: &Recipients, header: &Header) -> io::Result<Self> {
        let output = if recipients.0.is_empty() {
            Output::Plain(output)
        } else {
            Output::Encrypted(recipients.encrypt(output)?)
        };
        let mut writer = Self(GzEncoder::new(output, COMPRESSION));
        let format = if header.previous.is_some() { INCREMENT_FORMAT } else { FORMAT };
        writer.line(&Signature { bookend_backup: format })?;
        writer.line(header)?;
        Ok(writer)
    }

    pub fn write(&mut self, record: &Record) -> io::Result<()> {
        self.line(record)
    }

    /// Ends the file, and returns the output.
    pub fn finish(mut self) -> io::Result<W> {
        // The last line is `null`. gzip ends its stream also when it is dropped, so its checksum does not prove that all is there.
        self.line(&None::<Record>)?;
        match self.0.finish()? {
            Output::Plain(output) => Ok(output),
            Output::Encrypted(output) => output.finish(),
        }
    }

    fn line(&mut self, value: &impl Serialize) -> io::Result<()> {
        let mut line = serde_json::to_vec(value)?;
        line.push(b'\n');
        self.0.write_all(&line)
    }
}

impl<W: Write> Write for Output<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        match self {
            Self::Plain(output) => output.write(bytes),
            Self::Encrypted(output) => output.write(bytes),
        }
    }

    fn flush(&mut self) -> io::Result<()> {
        match self {
            Self::Plain(output) => output.flush(),
            Self::Encrypted(output) => output.flush(),
        }
    }
}
