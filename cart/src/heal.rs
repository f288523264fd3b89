//! Makes replicas equal again after failures. Hinted handoff does it quickly, anti-entropy comparisons find the rest,
//! and misplaced objects move to their holders. The replicas exchange their layouts on the way.

mod compare;
mod garbage;
mod hints;
mod layouts;
mod misplaced;

use crate::http::AppState;
use crate::layout_status::LayoutError;
use config::Member;
use crdt::Object;
use peers::{CallError, Caller, Fleet};
use wire::cart::{Key, Merge, Places};

pub(crate) use compare::compare;
pub(crate) use garbage::forget_empty;
pub(crate) use hints::deliver;
pub(crate) use layouts::{
    Compared, find_layout, init_shared_layout, join_layout, mark_complete_when_synced, refuse_beside_shared_store,
};
pub(crate) use misplaced::move_misplaced_objects;

/// Maximum objects in one request.
const PORTION: usize = 200;

/// The other replicas, for the healing tasks. Cheap to clone.
#[derive(Clone)]
pub(crate) struct Peers {
    pub(crate) app: AppState,
    pub(crate) caller: Caller,
    pub(crate) fleet: Fleet,
    pub(crate) compared: Compared,
}

/// Why a round of healing failed. The next round starts again.
#[derive(Debug, thiserror::Error)]
pub(crate) enum HealError {
    /// The other replica did not answer.
    #[error(transparent)]
    ReplicaError(#[from] CallError),
    /// The received objects can't be written here.
    #[error(transparent)]
    NotWritten(#[from] replica::WriteError),
    /// The other replica's layouts are invalid here.
    #[error("its layouts are invalid: {0}")]
    Layout(#[from] LayoutError),
    /// The other replica's object can never be merged with the one here. The message omits the object's name, because the name
    /// can grant access and logs are widely readable.
    #[error("a {} in bucket {} can't be merged with the local copy: {reason}", .key.kind(), Places::bucket_of(.key))]
    Refused { key: Key, reason: String },
    /// This replica's own data can't be read.
    #[error(transparent)]
    Unreadable(#[from] replica::ReadError),
}

/// Creates merge requests for the objects that exist.
fn merges(keys: &[Key], found: Vec<Option<Object>>) -> Vec<Merge> {
    keys.iter().zip(found).filter_map(|(key, object)| Some(Merge::new(key.clone(), object?))).collect()
}

impl Peers {
    /// Reads the current states of these keys, as merge requests.
    async fn states(&self, keys: Vec<Key>) -> Result<Vec<Merge>, HealError> {
        Ok(merges(&keys, self.app.objects.objects(keys.clone()).await?))
    }

    fn member(&self, name: &str) -> Option<&Member> {
        self.fleet.members().iter().find(|member| member.name.as_str() == name)
    }
}
