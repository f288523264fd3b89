//! A shop's folder in its bucket.

use config::{BucketSettings, ClusterId};
use offsite::job::Target;
use offsite::names::{self, Chain, FileName};
use offsite::{Bucket, Depth, Failure};
use serve::clock;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

/// Far more than the manifest and the header of a file take.
const START_BYTES: u64 = 256 << 10;
/// How long a brief look repeats a request.
const BRIEF_RETRY_TIME: Duration = Duration::from_secs(2);
/// Maximum wait of a command that can do without the bucket.
const BRIEF_TIMEOUT: Duration = Duration::from_secs(5);

pub(crate) struct Folder {
    pub(crate) bucket: Bucket,
    pub(crate) shop: ClusterId,
}

/// The size of each file.
pub(crate) type Files = BTreeMap<FileName, u64>;

/// The top of a folder.
pub(crate) struct Chains {
    pub(crate) bases: Files,
    /// Also those of which only increments are left.
    pub(crate) all: BTreeSet<Chain>,
}

impl Folder {
    pub(crate) fn new(settings: &BucketSettings, shop: ClusterId) -> Result<Self, Failure> {
        Ok(Self { bucket: Bucket::new(settings, clock::now_ms)?, shop })
    }

    /// A folder whose requests are repeated only for a moment.
    pub(crate) fn impatient(settings: &BucketSettings, shop: ClusterId) -> Result<Self, Failure> {
        Ok(Self { bucket: Bucket::new(settings, clock::now_ms)?.with_retry_time(BRIEF_RETRY_TIME), shop })
    }

    /// Returns the key of a name in the folder.
    pub(crate) fn key(&self, name: impl std::fmt::Display) -> String {
        format!("{}{name}", names::folder(self.shop))
    }

    /// Lists the chains with one request.
    pub(crate) async fn chains(&self) -> Result<Chains, Failure> {
        let listing = self.bucket.list(&self.key(""), Depth::Top).await?;
        let bases = own_files("", &listing.files);
        let folders = listing.folders.iter().filter_map(|name| Chain::from_folder(name));
        Ok(Chains { all: folders.chain(bases.keys().map(|base| base.chain)).collect(), bases })
    }

    pub(crate) async fn increments(&self, chain: Chain) -> Result<Files, Failure> {
        self.files_below(&format!("{chain}/")).await
    }

    pub(crate) async fn files_below(&self, prefix: &str) -> Result<Files, Failure> {
        Ok(own_files(prefix, &self.bucket.list(&self.key(prefix), Depth::All).await?.files))
    }

    /// Downloads enough of a file for its manifest and its header.
    pub(crate) async fn read_start(&self, file: FileName) -> Result<Vec<u8>, Failure> {
        let mut start = Vec::new();
        let take = |bytes: &[u8]| {
            start.extend_from_slice(bytes);
            Ok(())
        };
        self.bucket.download(&self.key(file), START_BYTES, take).await?;
        Ok(start)
    }
}

fn own_files(prefix: &str, files: &[(String, u64)]) -> Files {
    files.iter().filter_map(|(name, size)| Some((format!("{prefix}{name}").parse().ok()?, *size))).collect()
}

/// Gives up on these requests after a few seconds.
pub(crate) async fn briefly<T>(requests: impl Future<Output = Result<T, Failure>>) -> Result<T, Failure> {
    let late =
        |_| Failure::new(offsite::Cause::Unreachable, format!("no answer within {} seconds", BRIEF_TIMEOUT.as_secs()));
    tokio::time::timeout(BRIEF_TIMEOUT, requests).await.map_err(late)?
}

/// Returns the bucket that was set up at the desk, from the stored states of the shop's settings.
pub(crate) fn bucket_of_desk(settings: &[String], secret: &str) -> Option<BucketSettings> {
    let target: Target = serde_json::from_str(&frontend::stored_offsite_setting(settings, secret)?).ok()?;
    Some(target.bucket)
}
