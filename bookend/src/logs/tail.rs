//! Prints the ends of files, and what is added to them, as `tail` does. A container image has no such program.

use super::line::read_lines;
use std::fs::File;
use std::io::{self, ErrorKind, Read as _, Seek as _, SeekFrom, Take, Write};
use std::path::{Path, PathBuf};
use std::time::UNIX_EPOCH;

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
            let start = start_of_last(lines, &path).map_err(|error| config::path_error(&path, &error))?;
            Ok((path, start))
        };
        Ok(Self { files: paths.into_iter().map(position).collect::<io::Result<_>>()?, last: None })
    }

    /// Prints what is new. Among several files, each part has the name of its file above it.
    pub(super) fn print(&mut self, to: &mut impl Write) -> io::Result<()> {
        let has_headings = self.files.len() > 1;
        for (index, (path, position)) in self.files.iter_mut().enumerate() {
            let Some(mut rest) = open_rest(path, position)? else { continue };
            if has_headings && self.last != Some(index) {
                writeln!(to, "{}==> {} <==", if self.last.is_some() { "\n" } else { "" }, path.display())?;
            }
            self.last = Some(index);
            *position += io::copy(&mut rest, to)?;
        }
        to.flush()
    }

    /// Prints the last `limit` of the new lines of all files, in time order.
    pub(super) fn print_readable(&mut self, limit: usize, follow: bool, to: &mut impl Write) -> io::Result<()> {
        let mut lines = Vec::new();
        for (path, position) in &mut self.files {
            let Some(mut rest) = open_rest(path, position)? else { continue };
            let mut bytes = Vec::new();
            rest.read_to_end(&mut bytes)?;
            if follow {
                // A line that is still being written is left for the next call.
                bytes.truncate(bytes.iter().rposition(|byte| *byte == b'\n').map_or(0, |end| end + 1));
            }
            *position += bytes.len() as u64;
            let modified = rest.get_ref().metadata()?.modified()?.duration_since(UNIX_EPOCH).unwrap_or_default();
            let name = path.file_stem().unwrap_or_default().to_string_lossy();
            lines.extend(read_lines(&name, &String::from_utf8_lossy(&bytes), modified));
        }
        lines.sort_by_key(|line| line.time);
        for line in &lines[lines.len().saturating_sub(limit)..] {
            writeln!(to, "{line}")?;
        }
        to.flush()
    }
}

/// Opens the part of a file after `position`, if there is any.
fn open_rest(path: &Path, position: &mut u64) -> io::Result<Option<Take<File>>> {
    let mut file = match File::open(path) {
        // It may come back.
        Err(error) if error.kind() == ErrorKind::NotFound => return Ok(None),
        opened => opened?,
    };
    let length = file.metadata()?.len();
    if length < *position {
        // The log was emptied.
        *position = 0;
    }
    file.seek(SeekFrom::Start(*position))?;
    Ok((length > *position).then(|| file.take(length - *position)))
}

fn start_of_last(lines: usize, path: &Path) -> io::Result<u64> {
    let mut file = File::open(path)?;
    if lines == 0 {
        return Ok(file.metadata()?.len());
    }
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
    fn readable_lines_are_merged_by_time_and_never_cut() {
        let directory = tempfile::tempdir().expect("a directory");
        let [one, other] = ["orderA.log", "orderB.log"].map(|name| directory.path().join(name));
        let line =
            |second| format!(r#"{{"timestamp":"2027-01-01T09:00:0{second}Z","level":"INFO","message":"sold"}}"#) + "\n";
        fs::write(&one, line(1) + &line(3) + &line(5)[..20]).expect("written");
        fs::write(&other, line(2) + &line(4)).expect("written");
        let mut tail = Tail::new(vec![one.clone(), other], 3).expect("read");
        let mut output = Vec::new();
        tail.print_readable(3, true, &mut output).expect("printed");
        fs::write(&one, line(1) + &line(3) + &line(5)).expect("written");
        tail.print_readable(3, true, &mut output).expect("printed");
        let expected = "2027-01-01 09:00:02.000Z orderB    INFO  sold\n\
                        2027-01-01 09:00:03.000Z orderA    INFO  sold\n\
                        2027-01-01 09:00:04.000Z orderB    INFO  sold\n\
                        2027-01-01 09:00:05.000Z orderA    INFO  sold\n";
        assert_eq!(String::from_utf8_lossy(&output), expected);
    }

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
