//! The routes of the shop's appearance, its own pages and its newsletter.

use crate::appearance::{self, logo};
use crate::newsletter;
use crate::pages::{self, editor, submission};
use desk_frame::endpoint::{DeskEndpoint, page_at};

pub(super) fn endpoints() -> Vec<DeskEndpoint> {
    vec![
        page_at("/desk/settings/appearance")
            .body_up_to(appearance::FORM_BYTES)
            .read(appearance::show)
            .post(appearance::change),
        page_at("/desk/settings/appearance/logo").read(appearance::show).post(logo::upload),
        page_at("/desk/settings/appearance/photo").read(appearance::show).post(logo::upload),
        page_at("/desk/pages").read(pages::list).post(pages::change),
        page_at("/desk/pages/{id}").body_up_to(submission::FORM_BYTES).read(editor::show).post(submission::save),
        page_at("/desk/pages/{id}/upload").read(editor::show).post(submission::upload),
        page_at(newsletter::PATH).read(newsletter::show).post(newsletter::change),
        page_at("/desk/newsletter.csv").get(newsletter::download),
    ]
}
