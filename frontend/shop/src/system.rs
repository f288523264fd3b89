//! The machinery as this frontend sees it: the replicas, and the last restore.

pub mod census;
pub(crate) mod dismissals;
pub mod frozen_notices;
pub mod health;
pub mod restore_notice;
pub mod served_by;

pub struct SystemServices {
    pub health: health::ReplicaHealth,
    pub census: census::Census,
    pub served_by: served_by::ServedBy,
    pub frozen: frozen_notices::FrozenNotices,
    /// The notice about the last restore, if there was one.
    pub restore: Option<restore_notice::RestoreNotice>,
}
