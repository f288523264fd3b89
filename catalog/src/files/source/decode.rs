//! Decodes a file to UTF-8.
//!
//! A byte order mark or an XML declaration names the encoding. Other files are UTF-8, except for bytes that are not: they are
//! read as Windows-1252, in which spreadsheets on Windows save text. So one wrong byte costs one letter, not the file.

use encoding_rs::{Decoder, Encoding, UTF_8, UTF_16BE, UTF_16LE, WINDOWS_1252};
use std::io::{self, BufRead, ErrorKind, Read};

/// Maximum bytes that are searched for an XML declaration.
const MAX_DECLARATION: usize = 1024;
/// Maximum bytes that are decoded at once.
const CHUNK: usize = 16 * 1024;

/// Reads a file as UTF-8.
pub(in super::super) struct Utf8<R> {
    inner: R,
    /// The decoder of a file that is neither UTF-8 nor Windows-1252.
    decoder: Option<Decoder>,
    /// Decoded text. The part before `at` was read.
    decoded: Vec<u8>,
    at: usize,
    /// The bytes at the beginning of the inner buffer that are known to be UTF-8.
    valid: usize,
    /// The number of letters that were read as Windows-1252.
    repaired: u64,
    begun: bool,
    ended: bool,
}

impl<R: BufRead> Utf8<R> {
    pub(in super::super) fn new(inner: R) -> Self {
        let (decoded, at) = (Vec::new(), 0);
        Self { inner, decoder: None, decoded, at, valid: 0, repaired: 0, begun: false, ended: false }
    }

    /// The number of letters that were not UTF-8 and were read as Windows-1252.
    pub(in super::super) fn repaired(&self) -> u64 {
        self.repaired
    }

    /// Detects the encoding, and skips the byte order mark.
    fn begin(&mut self) -> io::Result<()> {
        let begins = self.inner.fill_buf()?;
        let (encoding, mark) = match (Encoding::for_bom(begins), begins) {
            (Some(marked), _) => marked,
            (None, [first, 0, ..]) if *first != 0 => (UTF_16LE, 0),
            (None, [0, second, ..]) if *second != 0 => (UTF_16BE, 0),
            _ => (declared(begins)?, 0),
        };
        self.inner.consume(mark);
        // Some senders declare ISO 8859-1, which is read as Windows-1252, and write UTF-8.
        let is_usual = encoding == UTF_8 || encoding == WINDOWS_1252;
        self.decoder = (!is_usual).then(|| encoding.new_decoder_without_bom_handling());
        Ok(())
    }

    /// Provides the next text in `decoded`, or in `valid` bytes of the inner buffer. At the end of the file there is none.
    fn advance(&mut self) -> io::Result<()> {
        self.decoded.clear();
        self.at = 0;
        if !std::mem::replace(&mut self.begun, true) {
            self.begin()?;
        }
        if let Some(decoder) = &mut self.decoder {
            while self.decoded.is_empty() && !self.ended {
                let buffer = self.inner.fill_buf()?;
                let part = &buffer[..buffer.len().min(CHUNK)];
                self.ended = part.is_empty();
                let mut text = String::with_capacity(decoder.max_utf8_buffer_length(part.len()).unwrap_or(CHUNK * 4));
                let (_, read, malformed) = decoder.decode_to_string(part, &mut text, self.ended);
                if malformed {
                    let why = if self.ended { "it ends within a letter: it was cut off" } else { "a letter is broken" };
                    return Err(io::Error::new(ErrorKind::InvalidData, why));
                }
                self.decoded = text.into_bytes();
                self.inner.consume(read);
            }
            return Ok(());
        }
        while self.decoded.is_empty() && self.valid == 0 {
            let buffer = self.inner.fill_buf()?;
            match std::str::from_utf8(buffer) {
                Ok("") => return Ok(()),
                Ok(text) => self.valid = text.len(),
                Err(error) if error.valid_up_to() > 0 => self.valid = error.valid_up_to(),
                Err(_) => self.letter()?,
            }
        }
        Ok(())
    }

    /// Decodes a character that is not UTF-8, or that continues past the end of the inner buffer.
    fn letter(&mut self) -> io::Result<()> {
        let mut bytes = Vec::with_capacity(4);
        while let Some(byte) = self.inner.fill_buf()?.first().copied() {
            bytes.push(byte);
            match std::str::from_utf8(&bytes) {
                Ok(letter) => {
                    self.inner.consume(1);
                    // A byte order mark is no part of the text.
                    self.decoded = if letter == "\u{feff}" { Vec::new() } else { bytes };
                    return Ok(());
                }
                Err(error) if error.error_len().is_none() => self.inner.consume(1),
                Err(_) if bytes.len() == 1 => {
                    self.inner.consume(1);
                    break;
                }
                // The last byte starts the next character.
                Err(_) => {
                    bytes.pop();
                    break;
                }
            }
        }
        self.repaired += bytes.len() as u64;
        let (text, _) = WINDOWS_1252.decode_without_bom_handling(&bytes);
        self.decoded = text.into_owned().into_bytes();
        Ok(())
    }
}

/// Returns the encoding that an XML declaration names, or UTF-8.
fn declared(begins: &[u8]) -> io::Result<&'static Encoding> {
    let begins = begins[..begins.len().min(MAX_DECLARATION)].trim_ascii_start();
    let Some(end) = begins.windows(2).position(|two| two == b"?>").filter(|_| begins.starts_with(b"<?xml")) else {
        return Ok(UTF_8);
    };
    let declaration = String::from_utf8_lossy(&begins[..end]);
    let Some((_, value)) = declaration.split_once("encoding") else { return Ok(UTF_8) };
    let label = value.trim_start().trim_start_matches('=').trim_start();
    let label = label.split(['"', '\'']).nth(1).unwrap_or_default();
    match Encoding::for_label(label.as_bytes()) {
        // The declaration was readable as single bytes, so the file is not UTF-16.
        Some(encoding) if encoding == UTF_16LE || encoding == UTF_16BE => Ok(UTF_8),
        Some(encoding) => Ok(encoding),
        None => Err(io::Error::new(ErrorKind::InvalidData, format!("its encoding {label:?} is not known"))),
    }
}

impl<R: BufRead> BufRead for Utf8<R> {
    fn fill_buf(&mut self) -> io::Result<&[u8]> {
        if self.at == self.decoded.len() && self.valid == 0 {
            self.advance()?;
        }
        if self.at < self.decoded.len() {
            return Ok(&self.decoded[self.at..]);
        }
        if self.valid == 0 {
            return Ok(&[]);
        }
        Ok(&self.inner.fill_buf()?[..self.valid])
    }

    fn consume(&mut self, amount: usize) {
        if self.at < self.decoded.len() {
            self.at += amount;
        } else {
            self.valid -= amount;
            self.inner.consume(amount);
        }
    }
}

impl<R: BufRead> Read for Utf8<R> {
    fn read(&mut self, into: &mut [u8]) -> io::Result<usize> {
        let read = self.fill_buf()?.read(into)?;
        self.consume(read);
        Ok(read)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;
    use std::io::BufReader;

    /// Reads the bytes with a buffer of this size. Returns the text, and the number of letters that were not UTF-8.
    fn read(bytes: &[u8], buffer: usize) -> Result<(String, u64), String> {
        let mut file = Utf8::new(BufReader::with_capacity(buffer, bytes));
        let mut text = String::new();
        file.read_to_string(&mut text).map_err(|error| error.to_string())?;
        Ok((text, file.repaired()))
    }

    #[test]
    fn windows_utf_16_and_declared_encodings_are_read() {
        let utf_16 = |text: &str| text.encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<_>>();
        for (bytes, text, repaired) in [
            ("\u{feff}Größe".as_bytes().to_vec(), "Größe", 0),
            (b"Caf\xe9 Gr\xf6\xdfe \x80".to_vec(), "Café Größe €", 4),
            ([&b"\xff\xfe"[..], &utf_16("Größe")].concat(), "Größe", 0),
            (utf_16("a;Größe"), "a;Größe", 0),
            (b"".to_vec(), "", 0),
        ] {
            for buffer in [2, 3, 4096] {
                assert_eq!(read(&bytes, buffer), Ok((text.to_owned(), repaired)), "{text} {buffer}");
            }
        }
        let xml = |label: &str, letter: &[u8]| [format!("<?xml encoding='{label}'?>").as_bytes(), letter].concat();
        for (label, letter, text) in [
            ("ISO-8859-1", &b"\xe9"[..], "é"),
            ("ISO-8859-1", "é".as_bytes(), "é"),
            ("ISO-8859-2", b"\xf9", "ů"),
            ("UTF-8", b"\xe9", "é"),
        ] {
            let read = read(&xml(label, letter), 4096).expect("known").0;
            assert!(read.ends_with(&format!("?>{text}")), "{label}: {read}");
        }
        assert!(read(&xml("Klingon", b""), 4096).expect_err("unknown").contains("Klingon"));
        assert!(read(&utf_16("abc")[..5], 4096).expect_err("cut").contains("cut off"));
    }

    proptest! {
        #[test]
        fn text_in_utf_8_is_read_unchanged_with_any_buffer(text in "\\PC{0,40}", buffer in 1_usize..9) {
            // Two bytes per letter look like UTF-16.
            prop_assume!(!text.starts_with('\u{feff}') && !text.contains('\0'));
            prop_assert_eq!(read(text.as_bytes(), buffer), Ok((text, 0)));
        }

        #[test]
        fn any_bytes_are_read_without_a_panic(bytes in proptest::collection::vec(any::<u8>(), 0..40), buffer in 1_usize..9) {
            let _ = read(&bytes, buffer);
        }
    }
}
