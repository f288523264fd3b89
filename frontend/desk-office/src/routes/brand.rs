//! The routes of the shop's appearance.

use crate::appearance::{self, logo, picks};
use serve::endpoint::{Endpoint, page_at};

pub(super) fn endpoints() -> Vec<Endpoint> {
    vec![
        page_at("/desk/settings/appearance")
            .body_up_to(appearance::FORM_BYTES)
            .read(appearance::show)
            .post(appearance::change)
            .example("token=x&headline=Books+by+the+harbour"),
        page_at("/desk/settings/appearance/logo").read(appearance::show).post(logo::upload).example("token=x"),
        page_at("/desk/settings/appearance/picks").read(appearance::show).post(picks::change).example("token=x&q=Emma"),
    ]
}
