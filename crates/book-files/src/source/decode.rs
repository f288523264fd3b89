//! Decodes a file to UTF-8, and fails at the first byte that doesn't fit its encoding.

use domain::message::{FileError, Message};
use encoding_rs::{Decoder, DecoderResult, Encoding};
use std::io::{self, BufRead, Read};

/// Reads a file as UTF-8. It needs room for a whole character, so it belongs inside a `BufReader`.
pub(super) struct Utf8<R> {
    inner: R,
    decoder: Decoder,
    /// How the text ends. An error follows the text before it, so that the caller can name the line.
    end: Option<Result<(), FileError>>,
}

impl<R> Utf8<R> {
    pub(super) fn new(inner: R, encoding: &'static Encoding) -> Self {
        Self { inner, decoder: encoding.new_decoder_with_bom_removal(), end: None }
    }
}

impl<R: BufRead> Read for Utf8<R> {
    fn read(&mut self, into: &mut [u8]) -> io::Result<usize> {
        loop {
            if let Some(end) = self.end.clone() {
                return end.map(|()| 0).map_err(|error| io::Error::other(Message::from(error)));
            }
            let bytes = self.inner.fill_buf()?;
            let is_last = bytes.is_empty();
            let (result, read, written) = self.decoder.decode_to_utf8_without_replacement(bytes, into, is_last);
            self.inner.consume(read);
            self.end = match result {
                DecoderResult::Malformed(..) if is_last => Some(Err(FileError::CutInLetter)),
                DecoderResult::Malformed(..) => {
                    Some(Err(FileError::WrongEncoding(self.decoder.encoding().name().into())))
                }
                DecoderResult::InputEmpty | DecoderResult::OutputFull => is_last.then_some(Ok(())),
            };
            if written > 0 {
                return Ok(written);
            }
        }
    }
}
