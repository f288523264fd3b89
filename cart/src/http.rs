//! All endpoints of a cart replica.

mod digests;
mod layout;
mod objects;

use crate::layout_status::{Identity, LayoutStatus};
use crate::store::Store;
use actix_web::web::{Data, ServiceConfig};
use domain::{Problem, ProblemKind};
use serve::endpoint::{self, Endpoint, at, internal};
use std::sync::Arc;
use wire::cart::LayoutKnowledge;
use wire::paths;

/// Maximum size of a request body with many objects.
const OBJECTS_BYTES: usize = 16 << 20;
/// Maximum size of a request body with one object.
const OBJECT_BYTES: usize = 1 << 20;

/// The shared state of the handlers.
#[derive(Clone)]
pub(crate) struct AppState {
    pub(crate) me: Identity,
    pub(crate) objects: Store,
}

impl AppState {
    /// The information that this replica sends to its peers about itself.
    pub(crate) fn layout_knowledge(&self, layout_status: Option<&LayoutStatus>) -> LayoutKnowledge {
        LayoutKnowledge {
            layouts: layout_status.map(|layout_status| layout_status.layouts().clone()),
            whole: layout_status.map_or(0, LayoutStatus::whole),
            birth: self.me.birth.clone(),
        }
    }

    /// The layout status. Returns an error while the replica still asks the others for a layout.
    fn layout_status(&self) -> Result<Arc<LayoutStatus>, Problem> {
        let message = "this replica does not know the layout yet; try again in a moment";
        self.objects.layout_status().ok_or_else(|| Problem::definite(ProblemKind::LayoutUnknown, message))
    }
}

pub(crate) fn routes(app: &AppState) -> impl Fn(&mut ServiceConfig) + Send + Sync + 'static {
    let app = app.clone();
    move |config| {
        config.app_data(Data::new(app.clone())).app_data(Data::new(app.objects.exporter()));
        endpoint::register(config, endpoints(), |resource| resource);
    }
}

/// All endpoints of a cart replica.
pub(crate) fn endpoints() -> Vec<Endpoint> {
    own_endpoints().into_iter().chain(replica::export_endpoints()).collect()
}

fn own_endpoints() -> Vec<Endpoint> {
    vec![
        at("/objects/{kind}/{name}")
            .body_up_to(OBJECT_BYTES)
            .read(objects::get)
            .operator()
            .put(objects::put)
            .operator(),
        at("/layout").read(layout::show).operator().put(layout::change).operator(),
        at("/layout/objects").read(layout::objects).operator(),
        internal(paths::EXCHANGE_LAYOUTS).post(layout::exchange),
        internal(paths::READ_OBJECTS).body_up_to(OBJECTS_BYTES).log_only_failures().post(objects::read),
        internal(paths::MERGE_OBJECTS).body_up_to(OBJECTS_BYTES).log_only_failures().post(objects::merge),
        internal(paths::FORGET_OBJECTS).post(objects::forget),
        internal(paths::KEYS_OF_CATEGORY).get(objects::of_category),
        internal(paths::KEYS_OF_KIND).get(objects::of_kind),
        internal(paths::BUCKET_DIGESTS).get(digests::buckets),
        internal(paths::OBJECT_DIGESTS).get(digests::bucket),
    ]
}
