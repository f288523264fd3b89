//! Reads the data of a replica for operators, whether it runs or not. Nothing can be written.

use crate::readers::{ReadError, Reader};
use sql::Data;

/// The data of a replica, in its file or in shared tables.
pub struct OfflineReader(pub(crate) Reader);

impl OfflineReader {
    /// Runs `look`. The data may change meanwhile.
    pub fn read<T>(&self, look: impl FnOnce(&dyn Data) -> T) -> T {
        self.0.wait(|reader| look(reader.data()))
    }

    /// Runs `look` in one snapshot of the data.
    pub fn snapshot<T>(&self, look: impl FnOnce(&dyn Data) -> sql::Result<T>) -> Result<T, ReadError> {
        Ok(self.0.wait(|reader| {
            reader.begin()?;
            let seen = look(reader.data());
            reader.end()?;
            seen
        })?)
    }
}
