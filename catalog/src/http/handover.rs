//! The endpoints with which a catalog hands over and comes back.

use super::AppState;
use crate::handover;
use actix_web::web::{Data, Json};
use journal::ActorId;
use serde::Deserialize;
use serve::{Insider, Refusal, input};
use wire::handover::HandBack;

/// The query of a request that belongs to one catalog.
#[derive(Deserialize)]
pub(super) struct Home {
    /// The stopped catalog that the request was meant for.
    #[serde(rename = "for")]
    pub(super) name: Option<String>,
}

impl Home {
    pub(super) fn or_me<'a>(&'a self, app: &'a AppState) -> &'a str {
        self.name.as_deref().unwrap_or(app.peers.me.name.as_str())
    }
}

pub(super) async fn stand_in(_: Insider, app: Data<AppState>, stopping: input::Json<String>) -> Json<Option<ActorId>> {
    Json(app.handovers.offer_to_stand_in(&stopping.0).await)
}

pub(super) async fn hand_back(
    _: Insider,
    app: Data<AppState>,
    request: input::Json<HandBack>,
) -> Result<Json<()>, Refusal> {
    Ok(Json(handover::hand_back(&app.peers, &request.0).await?))
}

pub(super) async fn closing(_: Insider, app: Data<AppState>) -> Json<()> {
    app.handovers.announce_closing();
    Json(())
}
