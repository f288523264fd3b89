//! The routes of the settings.

use crate::settings;
use serve::endpoint::{Endpoint, page_at};

pub(super) fn endpoints() -> Vec<Endpoint> {
    vec![
        page_at("/desk/settings")
            .body_up_to(settings::FORM_BYTES)
            .read(settings::show)
            .post(settings::change)
            .example("token=x&name=Bookend"),
    ]
}
