//! Streams values from a worker thread. The readers of some libraries borrow the file, so the thread that owns it reads it to
//! its end.

use domain::message::{FileError, Message};
use std::io::{self, BufRead, Read, Write};
use std::sync::mpsc::{Receiver, SyncSender, sync_channel};
use std::thread;

/// Maximum values that wait for their reader.
const MAX_AHEAD: usize = 64;

enum Produced<T> {
    Value(T),
    End(Result<(), Message>),
}

/// The values that a thread produces.
pub(super) struct Worker<T>(Option<Receiver<Produced<T>>>);

/// The sending side, used by the worker thread.
pub(super) struct Outlet<T>(SyncSender<Produced<T>>);

/// The reader does not want more values.
pub(super) struct Closed;

impl<T> Outlet<T> {
    pub(super) fn send(&self, value: T) -> Result<(), Closed> {
        self.0.send(Produced::Value(value)).map_err(|_| Closed)
    }
}

impl<T: Send + 'static> Worker<T> {
    /// Starts a thread that produces values. Its error becomes the last value.
    pub(super) fn start(produce: impl FnOnce(&Outlet<T>) -> Result<(), Message> + Send + 'static) -> Self {
        let (to, values) = sync_channel(MAX_AHEAD);
        thread::spawn(move || {
            let outlet = Outlet(to);
            let end = produce(&outlet);
            // The channel is closed if the reader has stopped.
            let _ = outlet.0.send(Produced::End(end));
        });
        Self(Some(values))
    }

    /// Returns the next value; `None` at the end.
    pub(super) fn next(&mut self) -> Result<Option<T>, Message> {
        let Some(values) = &self.0 else { return Ok(None) };
        let end = match values.recv() {
            Ok(Produced::Value(value)) => return Ok(Some(value)),
            Ok(Produced::End(end)) => end,
            Err(_) => Err(FileError::Damaged.into()),
        };
        self.0 = None;
        end.map(|()| None)
    }
}

/// Reads the bytes that a thread writes.
pub(super) struct Bytes {
    worker: Worker<Vec<u8>>,
    chunk: Vec<u8>,
    at: usize,
}

impl Bytes {
    pub(super) fn new(worker: Worker<Vec<u8>>) -> Self {
        Self { worker, chunk: Vec::new(), at: 0 }
    }
}

impl BufRead for Bytes {
    fn fill_buf(&mut self) -> io::Result<&[u8]> {
        if self.at == self.chunk.len() {
            self.chunk = self.worker.next().map_err(io::Error::other)?.unwrap_or_default();
            self.at = 0;
        }
        Ok(&self.chunk[self.at..])
    }

    fn consume(&mut self, amount: usize) {
        self.at += amount;
    }
}

impl Read for Bytes {
    fn read(&mut self, into: &mut [u8]) -> io::Result<usize> {
        let read = self.fill_buf()?.read(into)?;
        self.consume(read);
        Ok(read)
    }
}

impl Write for &Outlet<Vec<u8>> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        // The reader would treat an empty chunk as the end of the file.
        if !bytes.is_empty() {
            self.send(bytes.to_vec()).map_err(|Closed| io::ErrorKind::BrokenPipe)?;
        }
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_come_in_order_and_an_error_or_a_panic_comes_last() {
        let mut worker = Worker::start(|to| {
            (0..100).try_for_each(|number| to.send(number)).map_err(|Closed| Message::text(""))?;
            Err(Message::text("why"))
        });
        for number in 0..100 {
            assert_eq!(worker.next(), Ok(Some(number)));
        }
        assert_eq!((worker.next(), worker.next()), (Err(Message::text("why")), Ok(None)));
        let mut broken: Worker<u8> = Worker::start(|_| panic!("a damaged file"));
        assert!(broken.next().expect_err("a panic").to_string().contains("damaged"));
    }
}
