//! The messages between a frontend and the process that it starts to send a file, as lines of JSON.

use crate::{Cause, Failure};
use config::{BucketField, BucketSettings};
use serde::{Deserialize, Serialize};

/// The hidden command of `bookend` that does a job.
pub const COMMAND: &str = "__offsite";

/// Where the copy goes, and who can read it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Target {
    pub bucket: BucketSettings,
    /// The public keys of age; at least one.
    pub recipients: Vec<String>,
}

impl Target {
    /// Identifies the files of this target. A new access key for the same bucket changes nothing.
    pub fn fingerprint(&self) -> String {
        let [endpoint, name] = [BucketField::Endpoint, BucketField::Name].map(|field| self.bucket.get(field));
        let text = format!("{endpoint} {name} {}", self.recipients.join(" "));
        blake3::hash(text.as_bytes()).to_hex()[..16].to_owned()
    }
}

#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Job {
    /// Compare the shop with the bucket, and then send an increment. A frontend begins with this.
    Resume,
    /// Send what has changed, if anything has.
    Increment,
    /// Begin a new chain, and delete old ones.
    Base,
}

/// The process's input.
#[derive(Debug, Serialize, Deserialize)]
pub struct Request {
    pub job: Job,
    pub target: Target,
    /// The last text of `env.cfg` without mistakes. `None` means the file as it is.
    pub env_cfg: Option<String>,
}

/// A line of the process's output.
#[derive(Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Message {
    /// How far it is, in percent.
    Progress(u8),
    Done(Outcome),
    Failed(Failure),
}

/// The result of a job.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Outcome {
    /// The bucket has all that the shop had confirmed at this time. `None` if the job could not bring it up to date.
    pub stored_ms: Option<u64>,
    pub needs_base: bool,
    /// Whether some replicas could not be read, so that changes which only they have are missing.
    pub lacks_replicas: bool,
    /// Whether files are gone from the bucket, so that it no longer has what earlier jobs have reported.
    #[serde(default)]
    pub has_gap: bool,
}

/// The field `offsite` in the details of a frontend's `/readyz`. A shop without a bucket does not have it, and it is `null`
/// while the frontend can't read the settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OffsiteDetail {
    /// As in [`Outcome`]; `None` before the first success since the frontend's start.
    pub stored_ms: Option<u64>,
    pub lacks_replicas: bool,
    /// Why the latest changes are not in the bucket.
    pub cause: Option<Cause>,
    /// Whether the latest recovery file was made for other settings.
    #[serde(default)]
    pub needs_recovery_file: bool,
}
