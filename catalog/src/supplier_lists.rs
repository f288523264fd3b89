//! Keeps each [`SupplierList`] as a file. Backups omit them: a restore leaves [`SupplierList::lost`] in their place.

use parking_lot::Mutex;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::{fs, io};
use wire::supplier_list::SupplierList;

/// The lists of one catalog replica.
#[derive(Clone)]
pub struct SupplierLists {
    directory: PathBuf,
    versions: Arc<Mutex<BTreeMap<String, u64>>>,
}

impl SupplierLists {
    pub fn open(replica_directory: &Path) -> Self {
        let directory = replica_directory.join("suppliers");
        let read = |file: fs::DirEntry| {
            // A crash may have left the draft of a large list.
            if file.path().extension().is_some_and(|extension| extension == "draft") {
                drop(fs::remove_file(file.path()));
            }
            let key = file.file_name().into_string().ok().filter(|key| SupplierList::is_key(key))?;
            Some((key, SupplierList::from_bytes(fs::read(file.path()).ok()?)?.version_ms()))
        };
        let versions = fs::read_dir(&directory).into_iter().flatten().flatten().filter_map(read).collect();
        Self { directory, versions: Arc::new(Mutex::new(versions)) }
    }

    /// The version of each list, by its key.
    pub fn versions(&self) -> BTreeMap<String, u64> {
        self.versions.lock().clone()
    }

    pub(crate) async fn read(&self, key: &str) -> io::Result<Vec<u8>> {
        tokio::fs::read(self.directory.join(key)).await
    }

    pub async fn replace(&self, key: String, list: SupplierList) -> io::Result<()> {
        let Self { directory, versions } = self.clone();
        tokio::task::spawn_blocking(move || {
            let at_ms = list.version_ms();
            fs::create_dir_all(&directory)?;
            config::replace_file(&directory.join(&key), &list.into_bytes(), 0o644)?;
            versions.lock().insert(key, at_ms);
            Ok(())
        })
        .await?
    }
}
