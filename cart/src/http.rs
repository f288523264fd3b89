//! All endpoints of a cart replica.

mod digests;
mod layout;
mod objects;

use crate::layout_status::{Identity, LayoutStatus};
use crate::store::Store;
use actix_web::web::{Data, ServiceConfig};
use domain::{Problem, ProblemKind};
use serve::endpoint::{self, Endpoint, at};
use serve::handle;
use std::sync::Arc;
use wire::cart::LayoutKnowledge;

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
        handle(layout::show).and(handle(layout::change)),
        handle(layout::objects),
        handle(layout::exchange),
        handle(objects::read).body_up_to(OBJECTS_BYTES),
        handle(objects::merge).body_up_to(OBJECTS_BYTES),
        handle(objects::forget),
        handle(objects::of_category),
        handle(objects::of_kind),
        handle(digests::buckets),
        handle(digests::bucket),
    ]
}
