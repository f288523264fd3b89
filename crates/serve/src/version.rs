//! Replicas work only with replicas of their own version, so no message between them needs to stay compatible.
//!
//! A caller appends its version to the cluster's id, and the server refuses another version before any handler runs. The response
//! names the server's version, and the caller reads no response of another one. Releases up to 0.7.0 know nothing of this, but they
//! take such an id for that of another cluster, and so they refuse the call too.
//!
//! People and scripts name no replica, and need no version. `/readyz` answers every version, for `bookend status`.

use config::ClusterId;

/// The version of this program. `packaging/release` adds the commit.
pub const VERSION: &str = match option_env!("BOOKEND_VERSION") {
    Some(version) => version,
    None => env!("CARGO_PKG_VERSION"),
};

/// The header of a response with the server's version.
pub const HEADER: &str = "bookend-version";

/// The version of a replica that names none.
pub const UNNAMED: &str = "0.7.0 or earlier";

pub(crate) fn unnamed() -> String {
    UNNAMED.to_owned()
}

/// Returns the value of the cluster's header in a replica's calls.
pub fn append_to(cluster: ClusterId) -> String {
    format!("{cluster}/{VERSION}")
}

/// Splits the value of the cluster's header into the cluster's id, if it is valid, and the caller's version.
pub(crate) fn split(value: &str) -> (Option<ClusterId>, &str) {
    let (cluster, version) = value.split_once('/').unwrap_or((value, UNNAMED));
    (cluster.parse().ok(), version)
}
