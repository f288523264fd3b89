//! The replication protocol between replicas of one tier: heads, missing entries, and pushed entries.

use crate::{Replica, Stored, store};
use actix_web::web::Data;
use actix_web::{HttpRequest, HttpResponse};
use domain::timeouts::AFTER_PURCHASES;
use journal::{ActorId, Heads, Held, Run};
use public_api::classic::Nothing;
use serde::{Deserialize, Serialize};
use serve::endpoint::{Endpoint, internal};
use serve::{CallResult, Insider, Refusal, handle, input};
use std::collections::BTreeMap;
use wire::call::{Call, Method, Route};

/// Maximum entries of a response.
pub(crate) const MAX_ENTRIES: u32 = 2000;
/// Maximum size of a pushed body: the maximum entries with room to spare.
const MAX_BYTES: usize = 16 << 20;

/// How far a replica holds each journal.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct HeadsReport {
    /// Its actor; `None` while it is being decided.
    pub me: Option<ActorId>,
    /// What it holds of all journals.
    #[serde(flatten)]
    pub held: Held,
}

/// The highest entry of an actor that a replica of another tier has seen.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub struct Evidence {
    /// Its number; 0 if it has seen none.
    pub seq: u64,
}

wire::calls! {
    pub struct ReadHeads -> HeadsReport = get("/internal/journal/heads");
    /// Returns the entries that the caller lacks. `held` has the last entry of each actor that it holds.
    pub(crate) struct Pull { held: BTreeMap<ActorId, u64> } -> Vec<Run> = read("/internal/journal/pull");
    /// Asks an order replica for the last entry of a catalog's actor that an order refers to.
    pub struct ReadEvidence { actor: ActorId } -> Evidence = get("/internal/evidence/{actor}").timeout(AFTER_PURCHASES);
}

/// A push of entries.
#[derive(Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Push {
    /// Entries, in runs.
    pub(crate) runs: Vec<Run>,
    /// The path of the tier, such as `/item/propagate`.
    #[serde(skip)]
    pub(crate) path: &'static str,
}

impl Call for Push {
    type Response = Pushed;
    const ROUTE: Route = Route::change("").method(Method::Put);

    fn address(&self) -> String {
        self.path.to_owned()
    }
}

/// The response to a push: the classic success, with the receiver's heads.
#[derive(Debug, Serialize, Deserialize)]
pub struct Pushed {
    /// Always empty.
    pub item: Nothing,
    /// Always empty.
    pub message: Nothing,
    /// `Success`.
    pub status: String,
    /// 201.
    pub validation_code: u16,
    /// How far the receiver holds each journal, this push included.
    pub heads: Heads,
    /// The receiver's actor, which it may not have had yet when heads were last compared.
    pub me: Option<ActorId>,
}

/// The endpoints of a replica with a journal. Peers push to each of `push_paths`; the first is the one used here.
pub fn endpoints<M: Stored>(push_paths: &[&'static str]) -> Vec<Endpoint> {
    let journal = [handle(heads::<M>), handle(pull::<M>)];
    let push = |path: &&'static str| internal(path).body_up_to(MAX_BYTES).log_only_failures().put(push::<M>);
    push_paths.iter().map(push).chain(journal).collect()
}

async fn heads<M: Stored>(replica: Data<Replica<M>>, _: ReadHeads) -> CallResult<ReadHeads> {
    replica.heads_requests.notify_one();
    let published = replica.published();
    Ok(HeadsReport { me: published.me, held: published.held.clone() })
}

async fn pull<M: Stored>(replica: Data<Replica<M>>, pull: Pull) -> CallResult<Pull> {
    let published = replica.published();
    let position = |actor: &ActorId| pull.held.get(actor).copied().unwrap_or(0);
    let lacking: Vec<_> = published.held.heads.iter().filter(|(actor, head)| head.seq > position(actor)).collect();
    // Each journal gets a share, because the entries of one may have to wait for those of another.
    let share = (MAX_ENTRIES / u32::try_from(lacking.len()).unwrap_or(u32::MAX).max(1)).max(1);
    let mut runs = Vec::new();
    for (actor, head) in lacking {
        let (actor, held, upto) = (*actor, position(actor), head.seq);
        runs.extend(replica.readers().read(move |journal| store::run_after(journal, actor, held, upto, share)).await?);
    }
    Ok(runs)
}

async fn push<M: Stored>(
    _: Insider,
    replica: Data<Replica<M>>,
    request: HttpRequest,
    push: input::Json<Push>,
) -> Result<HttpResponse, Refusal> {
    replica.receive(push.into_inner().runs, request.path()).await?;
    replica.pushes.increment();
    let published = replica.published();
    let (heads, me) = (published.held.heads.clone(), published.me);
    let (item, message, status) = (Nothing {}, Nothing {}, "Success".to_owned());
    Ok(HttpResponse::Created().json(Pushed { item, message, status, validation_code: 201, heads, me }))
}
