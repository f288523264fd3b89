//! Layouts: operators read and change them, and replicas exchange them.

use super::AppState;
use crate::layout_status::{LayoutEvent, LayoutStatus};
use actix_web::web::Data;
use domain::{Problem, ProblemKind};
use serve::CallResult;
use std::sync::Arc;
use wire::calls::{ChangeLayout, CountObjects, ReadLayout};
use wire::cart::{LayoutKnowledge, LayoutReport};

fn shown(layout_status: &LayoutStatus) -> LayoutReport {
    LayoutReport { layouts: layout_status.layouts().clone(), whole: layout_status.whole() }
}

/// Returns the refusal of a shop without layouts.
fn shared_store() -> Problem {
    Problem::definite(
        ProblemKind::SharedStore,
        "all cart replicas share their data in PostgreSQL, so there is nothing to place",
    )
}

pub(super) async fn show(app: Data<AppState>, _: ReadLayout) -> CallResult<ReadLayout> {
    Ok(shown(&*app.layout_status()?))
}

pub(super) async fn change(app: Data<AppState>, ChangeLayout(request): ChangeLayout) -> CallResult<ChangeLayout> {
    app.layout_status()?;
    if app.objects.is_shared() {
        return Err(shared_store().into());
    }
    let layout_status = learn(&app, LayoutEvent::Change(request)).await?;
    let layout_status = layout_status.map_or_else(|| app.layout_status(), Ok)?;
    let layouts = layout_status.layouts();
    tracing::info!(epoch = %layouts.epoch(), by = %layouts.latest().by, "the layout is changing");
    Ok(shown(&layout_status))
}

pub(super) async fn objects(app: Data<AppState>, _: CountObjects) -> CallResult<CountObjects> {
    Ok(app.objects.digests().counts())
}

/// Learns the layouts of another replica, and returns those of this one.
pub(super) async fn exchange(app: Data<AppState>, knowledge: LayoutKnowledge) -> CallResult<LayoutKnowledge> {
    // Replicas that share their data never call this, so the caller has files of its own.
    if app.objects.is_shared() {
        return Err(shared_store().into());
    }
    let layout_status = match knowledge.layouts {
        Some(theirs) => learn(&app, LayoutEvent::Heard(theirs)).await?,
        None => app.objects.layout_status(),
    };
    Ok(app.layout_knowledge(layout_status.as_deref()))
}

async fn learn(app: &AppState, news: LayoutEvent) -> Result<Option<Arc<LayoutStatus>>, Problem> {
    let learnt = app.objects.learn(news).await.map_err(|error| error.problem())?;
    learnt.map_err(|error| Problem::named(error.to_string()))
}
