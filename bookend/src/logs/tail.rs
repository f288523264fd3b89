//! Prints the ends of files, and what is added to them, as `tail` does. A container image has no such program.

use std::fs::File;
use std::io::{self, ErrorKind, Read as _, Seek as _, SeekFrom, Write};
use std::path::{Path, PathBuf};

/// Bytes that are read at a time while looking for the last lines.
const CHUNK: u64 = 64 * 1024;

/// Files, each with the position up to which it is printed.
pub(super) struct Tail {
    files: Vec<(PathBuf, u64)>,
    /// The index of the file whose lines were printed last.
    last: Option<usize>,
}

impl Tail {
    /// Begins before the last `lines` lines of each file.
    pub(super) fn new(paths: Vec<PathBuf>, lines: usize) -> io::Result<Self> {
        let position = |path: PathBuf| {
            let start = start_of_last(lines, &path).map_err(|error| cluster::path_error(&path, &error))?;
            Ok((path, start))
        };
        Ok(Self { files: paths.into_iter().map(position).collect::<io::Result<_>>()?, last: None })
    }

    /// Prints what is new. Among several files, each part has the name of its file above it.
    pub(super) fn print(&mut self, to: &mut impl Write) -> io::Result<()> {
        let has_headings = self.files.len() > 1;
        for (index, (path, position)) in self.files.iter_mut().enumerate() {
            let mut file = match File::open(&path) {
                // It may come back.
                Err(error) if error.kind() == ErrorKind::NotFound => continue,
                opened => opened?,
            };
            let length = file.metadata()?.len();
            if length < *position {
                // The log was emptied.
                *position = 0;
            }
            if length == *position {
                continue;
            }
            if has_headings && self.last != Some(index) {
                writeln!(to, "{}==> {} <==", if self.last.is_some() { "\n" } else { "" }, path.display())?;
            }
            self.last = Some(index);
            file.seek(SeekFrom::Start(*position))?;
            *position += io::copy(&mut file.take(length - *position), to)?;
        }
        to.flush()
    }
}

fn start_of_last(lines: usize, path: &Path) -> io::Result<u64> {
    let mut file = File::open(path)?;
    // The last byte ends the last line, and begins none.
    let mut end = file.metadata()?.len().saturating_sub(1);
    let mut found = 0;
    while end > 0 {
        let start = end.saturating_sub(CHUNK);
        let mut chunk = Vec::new();
        file.seek(SeekFrom::Start(start))?;
        (&file).take(end - start).read_to_end(&mut chunk)?;
        for (index, _) in chunk.iter().enumerate().rev().filter(|(_, byte)| **byte == b'\n') {
            found += 1;
            if found == lines {
                return Ok(start + index as u64 + 1);
            }
        }
        end = start;
    }
    Ok(0)
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::fs;

    #[test]
    fn the_last_lines_come_first_and_then_what_is_added_also_after_a_log_was_emptied() {
        let directory = tempfile::tempdir().expect("a directory");
        let [one, other] = ["a.log", "b.log"].map(|name| directory.path().join(name));
        let long = "x".repeat(100_000);
        fs::write(&one, format!("1\n2\n{long}\n")).expect("written");
        fs::write(&other, "only\n").expect("written");
        let mut tail = Tail::new(vec![one.clone(), other.clone()], 2).expect("read");
        let mut output = Vec::new();
        tail.print(&mut output).expect("printed");
        fs::write(&other, "only\nmore\n").expect("written");
        tail.print(&mut output).expect("printed");
        fs::write(&one, "new\n").expect("written");
        tail.print(&mut output).expect("printed");
        let (one, other) = (one.display(), other.display());
        let expected = format!("==> {one} <==\n2\n{long}\n\n==> {other} <==\nonly\nmore\n\n==> {one} <==\nnew\n");
        assert_eq!(String::from_utf8_lossy(&output), expected);
    }
}
