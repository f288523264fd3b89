//! The files that let an import be undone after a restart: `ID.json` has its status, `ID.changes` its log of changes, and
//! `ID.list` the supplier's list that it has replaced.

use std::fs;
use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};
use wire::import::Status;

/// The log of the import whose upload is at this path.
pub(super) fn log_path(upload: &Path) -> PathBuf {
    upload.with_extension("changes")
}

pub(super) fn list_path(upload: &Path) -> PathBuf {
    upload.with_extension("list")
}

pub(super) async fn save(upload: &Path, status: &Status) -> io::Result<()> {
    let path = upload.with_extension("json");
    let json = serde_json::to_vec(status)?;
    tokio::task::spawn_blocking(move || config::replace_file(&path, &json, 0o644)).await?
}

/// Returns the saved imports with the paths of their uploads, and removes all other files.
pub(super) fn load(directory: &Path) -> Vec<(PathBuf, Status)> {
    let mut imports = Vec::new();
    for path in fs::read_dir(directory).into_iter().flatten().flatten().map(|entry| entry.path()) {
        let status_path = path.with_extension("json");
        match fs::read(&status_path).ok().and_then(|bytes| serde_json::from_slice(&bytes).ok()) {
            Some(status) if path == status_path => imports.push((path.with_extension(""), status)),
            Some(_) if path == log_path(&path) || path == list_path(&path) => (),
            _ => remove_file(&path),
        }
    }
    imports
}

pub(super) fn remove(upload: &Path) {
    remove_file(&upload.with_extension("json"));
    remove_file(&log_path(upload));
    remove_file(&list_path(upload));
}

pub(super) fn remove_file(path: &Path) {
    if let Err(error) = fs::remove_file(path)
        && error.kind() != ErrorKind::NotFound
    {
        tracing::warn!(%error, file = %path.display(), "can't remove an import file");
    }
}
