//! A reader that fails if one book has too many bytes. Without it, a quote or tag that is never closed would load the rest of
//! the file into memory.

use domain::message::{FileError, Message};
use std::io::{self, BufRead, Read};

/// Maximum bytes of one book in a file, far more than any real one has.
const MAX: u64 = 4 << 20;

/// Counts the bytes since the last book.
pub(super) struct Bounded<R> {
    inner: R,
    read: u64,
    /// The position after the last book.
    mark: u64,
}

impl<R> Bounded<R> {
    pub(super) fn new(inner: R) -> Self {
        Self { inner, read: 0, mark: 0 }
    }

    pub(super) fn next_book(&mut self) {
        self.mark = self.read;
    }
}

impl<R: BufRead> BufRead for Bounded<R> {
    fn fill_buf(&mut self) -> io::Result<&[u8]> {
        if self.read - self.mark > MAX {
            let message: Message = FileError::BookTooLarge(MAX >> 20).into();
            return Err(io::Error::new(io::ErrorKind::FileTooLarge, message));
        }
        self.inner.fill_buf()
    }

    fn consume(&mut self, amount: usize) {
        self.read += amount as u64;
        self.inner.consume(amount);
    }
}

impl<R: BufRead> Read for Bounded<R> {
    fn read(&mut self, into: &mut [u8]) -> io::Result<usize> {
        let read = self.fill_buf()?.read(into)?;
        self.consume(read);
        Ok(read)
    }
}
