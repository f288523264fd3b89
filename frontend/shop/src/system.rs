//! The machinery as this frontend sees it: the replicas, and the check after a loss.

pub mod census;
pub mod check;
pub mod health;
pub mod served_by;

pub struct SystemServices {
    pub health: health::ReplicaHealth,
    pub census: census::Census,
    pub served_by: served_by::ServedBy,
    pub check: check::ShopCheck,
}
