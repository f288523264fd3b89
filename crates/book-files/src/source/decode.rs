//! Decodes a file to UTF-8.
//!
//! A stray byte in a file in UTF-8 is read as Windows-1252, so that it costs at most one letter, not the file.

use domain::message::{FileError, Message, ReadingNote};
use encoding_rs::{Decoder, Encoding, UTF_8, UTF_16BE, UTF_16LE, WINDOWS_1252};
use std::io::{self, BufRead, ErrorKind, Read};

/// Maximum bytes that are decoded at once.
const CHUNK: usize = 16 * 1024;
const BYTE_ORDER_MARK: &[u8] = "\u{feff}".as_bytes();
/// Reads a file as UTF-8.
pub(crate) struct Utf8<R> {
    inner: R,
    encoding: &'static Encoding,
    /// The decoder of a file that is not UTF-8.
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
    pub(super) fn new(inner: R, encoding: &'static Encoding) -> Self {
        let decoder = (encoding != UTF_8).then(|| encoding.new_decoder_with_bom_removal());
        Self { inner, encoding, decoder, decoded: Vec::new(), at: 0, valid: 0, repaired: 0, begun: false, ended: false }
    }

    /// Returns a note on the encoding, if letters may be wrong.
    pub(crate) fn note(&self) -> Option<ReadingNote> {
        if self.repaired > 0 {
            return Some(ReadingNote::RepairedLetters(self.repaired));
        }
        let name = self.encoding.name().replace("windows", "Windows");
        let is_unicode = [UTF_8, UTF_16LE, UTF_16BE].contains(&self.encoding);
        (!is_unicode).then_some(ReadingNote::Encoding(name))
    }

    /// Provides the next text in `decoded`, or in `valid` bytes of the inner buffer. At the end of the file there is none.
    fn advance(&mut self) -> io::Result<()> {
        self.decoded.clear();
        self.at = 0;
        let is_first = !std::mem::replace(&mut self.begun, true);
        if is_first && self.decoder.is_none() && self.inner.fill_buf()?.starts_with(BYTE_ORDER_MARK) {
            self.inner.consume(BYTE_ORDER_MARK.len());
        }
        if let Some(decoder) = &mut self.decoder {
            while self.decoded.is_empty() && !self.ended {
                let buffer = self.inner.fill_buf()?;
                let part = &buffer[..buffer.len().min(CHUNK)];
                self.ended = part.is_empty();
                let mut text = String::with_capacity(decoder.max_utf8_buffer_length(part.len()).unwrap_or(CHUNK * 4));
                let (_, read, malformed) = decoder.decode_to_string(part, &mut text, self.ended);
                if malformed {
                    let reason: Message = if self.ended {
                        FileError::CutInLetter.into()
                    } else {
                        FileError::WrongEncoding(self.encoding.name().into()).into()
                    };
                    return Err(io::Error::new(ErrorKind::InvalidData, reason));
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
    fn read(bytes: &[u8], encoding: &'static Encoding, buffer: usize) -> Result<(String, u64), String> {
        let mut file = Utf8::new(BufReader::with_capacity(buffer, bytes), encoding);
        let mut text = String::new();
        file.read_to_string(&mut text).map_err(|error| error.to_string())?;
        Ok((text, file.repaired))
    }

    #[test]
    fn texts_are_decoded_without_their_byte_order_mark() {
        let utf_16 = |text: &str| text.encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<_>>();
        for (bytes, encoding, text, repaired) in [
            ("\u{feff}Größe".as_bytes().to_vec(), UTF_8, "Größe", 0),
            (b"Caf\xe9 Gr\xc3\xb6\xc3\x9fe".to_vec(), UTF_8, "Café Größe", 1),
            (b"Fu\xdf\x93 \x80".to_vec(), WINDOWS_1252, "Fuß“ €", 0),
            (utf_16("\u{feff}Größe"), UTF_16LE, "Größe", 0),
            (Vec::new(), UTF_8, "", 0),
        ] {
            for buffer in [2, 3, 4096] {
                assert_eq!(read(&bytes, encoding, buffer), Ok((text.to_owned(), repaired)), "{text} {buffer}");
            }
        }
        assert!(read(&utf_16("abc")[..5], UTF_16LE, 4096).expect_err("cut").contains("cut off"));
    }

    proptest! {
        #[test]
        fn text_in_utf_8_is_read_unchanged_with_any_buffer(text in "\\PC{0,40}", buffer in 1_usize..9) {
            prop_assert_eq!(read(text.as_bytes(), UTF_8, buffer), Ok((text, 0)));
        }

        #[test]
        fn any_bytes_are_read_without_a_panic(bytes in proptest::collection::vec(any::<u8>(), 0..40), buffer in 1_usize..9) {
            let _ = read(&bytes, UTF_8, buffer);
        }
    }
}
