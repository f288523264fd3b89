//! Backups of a whole shop: the file, the directory of such files, and the record of the last attempts.
//!
//! `bookend backup` and `bookend restore` write and read the file. Frontends schedule backups and show them.

pub mod directory;
pub mod folder;
mod keys;
mod manifest;
mod reader;
mod record;
pub mod rollback_file;
pub mod status;
mod writer;

pub use keys::{KeyError, KeyPair, PrivateKeys, Recipients, readable_text};
pub use manifest::{Manifest, ManifestKey};
pub use reader::{BackupReader, FileError, is_backup};
pub use record::{Header, Part, Record, Row, ShopFiles};
pub use writer::BackupWriter;
