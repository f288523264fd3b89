//! Writes a file atomically: readers see the old file or the new one, also after a power failure.
//!
//! Each write has a draft of its own, so writers need no lock. A failed write removes its draft; a killed process leaves it behind.

use std::fs::{File, Permissions};
use std::io::{self, ErrorKind, Write as _};
use std::os::unix::fs::PermissionsExt as _;
use std::path::Path;
use tempfile::NamedTempFile;

/// Writes a file, or replaces it. The content never has more permissions than `mode`, less the umask.
pub fn replace_file(path: &Path, content: &[u8], mode: u32) -> io::Result<()> {
    write_draft(path, content, mode)?.persist(path)?;
    sync_directory(path)
}

/// Like [`replace_file`], but keeps an existing file. Of several concurrent writers, the first one wins.
pub fn create_file_if_missing(path: &Path, content: &[u8], mode: u32) -> io::Result<()> {
    match write_draft(path, content, mode)?.persist_noclobber(path) {
        Err(failure) if failure.error.kind() != ErrorKind::AlreadyExists => Err(failure.error),
        // The winner may not have synced the directory yet.
        _ => sync_directory(path),
    }
}

fn write_draft(path: &Path, content: &[u8], mode: u32) -> io::Result<NamedTempFile> {
    let draft = tempfile::Builder::new()
        .prefix(&format!("{}.", path.file_name().unwrap_or_default().display()))
        .suffix(".draft")
        .permissions(Permissions::from_mode(mode))
        .tempfile_in(directory(path))?;
    draft.as_file().write_all(content)?;
    draft.as_file().sync_all()?;
    Ok(draft)
}

/// Makes the name of a file durable, if the file system can sync a directory.
fn sync_directory(path: &Path) -> io::Result<()> {
    match File::open(directory(path))?.sync_all() {
        Err(error) if matches!(error.kind(), ErrorKind::InvalidInput | ErrorKind::Unsupported) => Ok(()),
        result => result,
    }
}

fn directory(path: &Path) -> &Path {
    path.parent().filter(|parent| !parent.as_os_str().is_empty()).unwrap_or(Path::new("."))
}
