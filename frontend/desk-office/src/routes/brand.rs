//! The routes of the shop's appearance, its own pages and its newsletter.

use crate::appearance::{self, logo};
use crate::newsletter;
use crate::pages::{self, editor, submission};
use desk::endpoint::{DeskEndpoint, page_at};

pub(super) fn endpoints() -> Vec<DeskEndpoint> {
    vec![
        page_at("/desk/settings/appearance")
            .body_up_to(appearance::FORM_BYTES)
            .read(appearance::show)
            .post(appearance::change)
            .example("token=x&headline=Books+by+the+harbour"),
        page_at("/desk/settings/appearance/logo").read(appearance::show).post(logo::upload).example("token=x"),
        page_at("/desk/settings/appearance/photo").read(appearance::show).post(logo::upload).example("token=x"),
        page_at("/desk/settings/appearance/picks")
            .read(appearance::show)
            .post(submission::change_picks)
            .example("token=x&q=Emma"),
        page_at("/desk/pages").read(pages::list).post(pages::change).example("token=x&key=k&title=Events"),
        page_at("/desk/pages/{id}")
            .body_up_to(submission::FORM_BYTES)
            .read(editor::show)
            .post(submission::save)
            .example("token=x&note-4294967000=Funny"),
        page_at("/desk/pages/{id}/upload").read(editor::show).post(submission::upload).example("token=x"),
        page_at(newsletter::PATH)
            .read(newsletter::show)
            .post(newsletter::change)
            .example("token=x&what=remove&email=ada%40example.org"),
        page_at("/desk/newsletter.csv").get(newsletter::download),
    ]
}
