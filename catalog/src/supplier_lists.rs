//! Keeps each [`SupplierList`] as a file. Backups omit them: tomorrow's import brings them again.

use std::collections::BTreeMap;
use std::fs;
use std::io::{self, Write};
use std::path::PathBuf;
use std::sync::{Arc, Mutex, PoisonError};
use wire::supplier_list::SupplierList;

#[derive(Clone)]
pub(crate) struct SupplierLists {
    directory: PathBuf,
    imported_ms: Arc<Mutex<BTreeMap<String, u64>>>,
}

impl SupplierLists {
    pub(crate) fn open(directory: PathBuf) -> Self {
        let read = |file: fs::DirEntry| {
            let key = file.file_name().into_string().ok().filter(|key| SupplierList::is_key(key))?;
            Some((key, SupplierList::from_bytes(fs::read(file.path()).ok()?)?.imported_ms()))
        };
        let imported_ms = fs::read_dir(&directory).into_iter().flatten().flatten().filter_map(read).collect();
        Self { directory, imported_ms: Arc::new(Mutex::new(imported_ms)) }
    }

    pub(crate) fn import_times(&self) -> BTreeMap<String, u64> {
        self.imported_ms.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    pub(crate) async fn read(&self, key: &str) -> io::Result<Vec<u8>> {
        tokio::fs::read(self.directory.join(key)).await
    }

    /// Imports take turns, so one draft is enough.
    pub(crate) async fn replace(&self, key: String, list: SupplierList) -> io::Result<()> {
        let Self { directory, imported_ms } = self.clone();
        tokio::task::spawn_blocking(move || {
            let (draft, at_ms) = (directory.join("draft"), list.imported_ms());
            fs::create_dir_all(&directory)?;
            let mut file = fs::File::create(&draft)?;
            file.write_all(&list.into_bytes())
                .and_then(|()| file.sync_all())
                .inspect_err(|_| drop(fs::remove_file(&draft)))?;
            fs::rename(draft, directory.join(&key))?;
            imported_ms.lock().unwrap_or_else(PoisonError::into_inner).insert(key, at_ms);
            Ok(())
        })
        .await?
    }
}
