//! The off-site copy of a shop: encrypted files in an S3 bucket, from which a lost server is restored.
//!
//! A *chain* begins with a *base*, which is an ordinary backup. Each *increment* has what changed since the file before it.
//! Decision 27 has the reasons. `bookend/src/offsite_copy.rs` writes the files, `frontend/operations` says when, and
//! `bookend/src/restore/from_bucket.rs` reads them.

mod bucket;
pub mod chains;
mod failure;
pub mod job;
pub mod names;
pub mod records;
mod recovery;
mod recovery_record;
mod saved_keys;

pub use bucket::{Bucket, Depth, Listing, TestReport, Upload};
pub use failure::{Cause, Failure};
pub use recovery::{RecoveryFile, parse_moment};
pub use recovery_record::RecoveryRecord;
pub use saved_keys::saved_keys;
