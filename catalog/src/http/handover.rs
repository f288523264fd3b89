//! The endpoints with which a catalog hands over and comes back.

use super::AppState;
use crate::handover;
use actix_web::dev::Payload;
use actix_web::web::Data;
use actix_web::{FromRequest, HttpRequest};
use serve::CallResult;
use std::convert::Infallible;
use std::future::{Ready, ready};
use wire::call::HOME_HEADER;
use wire::calls::{AnnounceClosing, OfferHandover};
use wire::handover::HandBack;

/// The stopped catalog that a request was meant for, if any.
pub(super) struct Home(Option<String>);

impl FromRequest for Home {
    type Error = Infallible;
    type Future = Ready<Result<Self, Infallible>>;

    fn from_request(request: &HttpRequest, _: &mut Payload) -> Self::Future {
        let name = request.headers().get(HOME_HEADER).and_then(|name| name.to_str().ok());
        ready(Ok(Self(name.map(str::to_owned))))
    }
}

impl Home {
    pub(super) fn or_me<'a>(&'a self, app: &'a AppState) -> &'a str {
        self.0.as_deref().unwrap_or(app.peers.me.name.as_str())
    }
}

pub(super) async fn stand_in(app: Data<AppState>, OfferHandover(stopping): OfferHandover) -> CallResult<OfferHandover> {
    Ok(app.handovers.offer_to_stand_in(&stopping).await)
}

pub(super) async fn hand_back(app: Data<AppState>, request: HandBack) -> CallResult<HandBack> {
    Ok(handover::hand_back(&app.peers, &request).await?)
}

pub(super) async fn closing(app: Data<AppState>, _: AnnounceClosing) -> CallResult<AnnounceClosing> {
    app.handovers.announce_closing();
    Ok(())
}
