//! Stops a machine that returns after its shop was restored elsewhere. Its copies are on sale there too.
//!
//! Replicas with different restores can't call each other (`tls.rs`, `guard.rs`), but such a machine could go on selling alone.
//! So each replica looks for a later restore in the public `/readyz` of the other machines. If it finds one, it marks its data as
//! outdated and ends.

use crate::command_line::{Fatal, ReplicaConfig};
use crate::health::PublicReady;
use config::{Host, Member, Paths, Secrets};
use futures::future::join_all;
use serde::{Deserialize, Serialize};
use std::time::Duration;

/// Time between two looks at the other machines, and the timeout of one.
const INTERVAL: Duration = Duration::from_secs(1);

/// The last restore of a shop.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct RestoreProof {
    /// Its time, in Unix milliseconds.
    pub at_ms: u64,
    /// A signature, so that a stranger at the address of a replica can't stop the shop.
    signature: String,
}

impl RestoreProof {
    pub(crate) fn from_secrets(secrets: &Secrets) -> Option<Self> {
        secrets.restore().map(|restore| Self::new(secrets, restore.at_ms))
    }

    fn new(secrets: &Secrets, at_ms: u64) -> Self {
        let key = blake3::derive_key("bookend proof of a restore v1", secrets.names.expose().as_bytes());
        Self { at_ms, signature: blake3::keyed_hash(&key, &at_ms.to_be_bytes()).to_hex().to_string() }
    }

    /// Whether it shows a later restore of the shop with these secrets.
    pub fn outdates(&self, secrets: &Secrets) -> bool {
        secrets.restore().is_none_or(|own| own.at_ms < self.at_ms) && *self == Self::new(secrets, self.at_ms)
    }
}

/// Returns the refusal of data from before a restore, with what the operator can do.
pub fn refusal(paths: &Paths) -> Fatal {
    Fatal::Usage(format!(
        "the shop was restored from a backup, and {} has data from before that. It can't rejoin, because the same \
         copies could be sold twice.\nTo see the orders it took after the backup, run `bookend backup ~/old-shop` on \
         its machine. Then open that file in an empty folder, with `bookend restore --rehearsal FILE` and `bookend \
         up`, and look at the orders at the desk.\nTo reuse the machine, move that directory away and join the shop \
         again: see \"An old machine returns\" in docs/server/restore.md",
        paths.root().display()
    ))
}

/// Marks the data as outdated, and returns its refusal.
pub fn mark_outdated(paths: &Paths) -> Fatal {
    // Without the file, the next start finds the restored shop again.
    drop(std::fs::write(paths.outdated(), ""));
    refusal(paths)
}

/// Checks that the data is not marked as outdated.
///
/// # Errors
/// If the shop was restored elsewhere, so this data must not be served.
pub fn check(paths: &Paths) -> Result<(), Fatal> {
    if paths.outdated().exists() { Err(refusal(paths)) } else { Ok(()) }
}

/// Ends the process with status 2 once another machine shows a later restore.
pub(crate) fn watch(ReplicaConfig { roster, paths, secrets, member }: &ReplicaConfig) {
    let others: Vec<String> =
        roster.members().iter().filter(|other| other.host != member.host).map(Member::url).collect();
    let is_local = |member: &Member| matches!(member.host, Host::Ip(ip) if ip == std::net::Ipv4Addr::LOCALHOST || ip.is_unspecified());
    if roster.members().iter().all(is_local) {
        return;
    }
    let paths = paths.clone();
    let secrets = secrets.clone();
    let http = web_client::plain().timeout(INTERVAL).build().expect("this client needs nothing from its surroundings");
    task::spawn(async move {
        while !paths.outdated().exists() {
            let proofs = join_all(others.iter().map(|url| fetch_proof(&http, url))).await;
            if proofs.iter().flatten().any(|proof| proof.outdates(&secrets)) {
                break;
            }
            tokio::time::sleep(INTERVAL).await;
        }
        let refusal = mark_outdated(&paths);
        tracing::error!("{refusal}");
        std::process::exit(2);
    });
}

/// Returns the last restore that the replica at this URL knows.
pub async fn fetch_proof(http: &reqwest::Client, url: &str) -> Option<RestoreProof> {
    http.get(format!("{url}/readyz")).send().await.ok()?.json::<PublicReady>().await.ok()?.restore
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_later_restore_of_the_same_shop_outdates_data() {
        let secrets =
            Secrets { restores: vec![config::Restore { at_ms: 5, backup_ms: 1 }], ..Secrets::of_code("shop") };
        assert_eq!([4, 5, 6].map(|at_ms| RestoreProof::new(&secrets, at_ms).outdates(&secrets)), [false, false, true]);
        assert!(!RestoreProof::new(&Secrets::of_code("stranger"), 6).outdates(&secrets));
    }
}
