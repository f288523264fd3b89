//! Shell quoting, and the files of scripts.

use std::path::Path;
use std::{fs, io};

/// Quotes a text as one word of a shell command.
pub(crate) fn quoted(text: &str) -> String {
    shlex::try_quote(text).expect("paths, arguments and variables have no NUL").into_owned()
}

/// Quotes a path as one word of a shell command.
pub(crate) fn quoted_path(path: &Path) -> String {
    quoted(&path.to_string_lossy())
}

/// Writes a script that only its owner can read and run. It replaces an older one in one step, which may be running.
pub(crate) fn write_script(path: &Path, text: &str) -> io::Result<()> {
    path.parent().map_or(Ok(()), fs::create_dir_all)?;
    config::replace_file(path, text.as_bytes(), 0o700)
}
