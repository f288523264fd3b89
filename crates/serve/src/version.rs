//! Replicas work only with replicas of their own version, so no message between them needs to stay compatible.
//!
//! A caller appends its version to the cluster's id, and the server refuses another version before any handler runs. The response
//! names the server's version, and the caller reads no response of another one. Releases up to 0.7.0 know nothing of this, but they
//! take such an id for that of another cluster, and so they refuse the call too.
//!
//! People and scripts name no replica, and need no version. `/readyz` answers every version, for `bookend status`.

use crate::CallError;
use crate::guard::{self, CLUSTER_HEADER};
use actix_web::{HttpRequest, web};
use config::{ClusterId, Member, Secrets};
use domain::{Problem, ProblemKind};

/// The version of this program. `packaging/release` adds the commit.
pub const VERSION: &str = match option_env!("BOOKEND_VERSION") {
    Some(version) => version,
    None => env!("CARGO_PKG_VERSION"),
};

/// The header of a response with the server's version.
pub(crate) const HEADER: &str = "bookend-version";

/// The version of a replica that names none.
const UNNAMED: &str = "0.7.0 or earlier";

pub(crate) fn unnamed() -> String {
    UNNAMED.to_owned()
}

/// Returns the value of [`CLUSTER_HEADER`] in a replica's calls.
pub(crate) fn append_to(cluster: ClusterId) -> String {
    format!("{cluster}/{VERSION}")
}

/// Splits the value of [`CLUSTER_HEADER`] into the cluster's id, if it is valid, and the caller's version.
pub(crate) fn split(value: &str) -> (Option<ClusterId>, &str) {
    let (cluster, version) = value.split_once('/').unwrap_or((value, UNNAMED));
    (cluster.parse().ok(), version)
}

/// Refuses a replica of this cluster that has another version. The status makes the caller try another replica.
pub(crate) fn check_request(request: &HttpRequest) -> Result<(), Problem> {
    let headers = request.headers();
    let Some(value) = headers.get(CLUSTER_HEADER) else { return Ok(()) };
    let (cluster, version) = split(value.to_str().unwrap_or_default());
    let is_peer = guard::peer(headers).is_some()
        && request.app_data::<web::Data<Secrets>>().is_some_and(|secrets| cluster == Some(secrets.cluster));
    if !is_peer || version == VERSION || request.path() == "/readyz" {
        return Ok(());
    }
    let detail = format!("This replica has version {VERSION}, and its caller {version}. Both need the same version.");
    Err(Problem::definite(ProblemKind::OtherVersion, detail))
}

/// Checks that a response with this status and [`HEADER`] comes from a replica of this version.
pub(crate) fn check_response(to: &Member, status: u16, version: Option<&str>) -> Result<(), CallError> {
    let version = match version {
        Some(VERSION) => return Ok(()),
        Some(other) => other,
        None if status == 403 => UNNAMED,
        None => return Err(CallError::malformed(to, &format!("it has status {status}, and names no version"))),
    };
    Err(CallError::OtherVersion { to: to.name.clone(), version: version.to_owned() })
}
