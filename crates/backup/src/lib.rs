//! Backups of a whole shop: the file, the directory of such files, and the record of the last attempts.
//!
//! `bookend backup` and `bookend restore` write and read the file. Frontends schedule backups and show them.

pub mod directory;
pub mod status;
