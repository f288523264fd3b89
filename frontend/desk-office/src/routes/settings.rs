//! The routes of the settings, staff and API tokens.

use crate::settings::{self, backups, checklist, guarantee, legal, offsite, test_mail, zip_table};
use crate::staff::{self, tokens};
use desk::endpoint::{DeskEndpoint, page_at};

const LEGAL_TEXTS: [&str; 5] = [
    "/desk/settings/legal/imprint",
    "/desk/settings/legal/terms",
    "/desk/settings/legal/privacy",
    "/desk/settings/legal/shipping",
    "/desk/settings/legal/withdrawal",
];

pub(super) fn endpoints() -> Vec<DeskEndpoint> {
    let legal_text = |path| {
        page_at(path)
            .body_up_to(settings::FORM_BYTES)
            .read(legal::show)
            .post(legal::change)
            .example("token=x&text=Terms")
    };
    let mut endpoints = vec![
        page_at("/desk/settings")
            .body_up_to(settings::FORM_BYTES)
            .read(settings::show)
            .post(settings::change)
            .example("token=x&name=Bookend"),
        page_at("/desk/settings/legal/guarantee")
            .read(guarantee::show)
            .post(guarantee::remove)
            .example("token=x&language=de"),
        page_at("/desk/settings/legal/guarantee/upload")
            .read(guarantee::show)
            .post(guarantee::upload)
            .example("token=x"),
        page_at(zip_table::PATH).read(zip_table::show).post(zip_table::choose).example("token=x&table="),
        page_at(zip_table::UPLOAD_PATH).read(zip_table::show).post(zip_table::upload).example("token=x"),
        page_at("/desk/staff")
            .read(staff::show)
            .post(staff::change)
            .example("token=x&name=Ann&role=seller&password=correct+horse"),
        page_at("/desk/tokens").read(tokens::show).post(tokens::change).example("token=x&name=Till&role=seller"),
        page_at("/desk/settings/checklist").read(checklist::show).post(checklist::mark).example("token=x&set=logo"),
        page_at("/desk/settings/test-mail").read(test_mail::show).post(test_mail::send).example("token=x&to=ann"),
        page_at("/desk/settings/backups").read(backups::show).post(backups::start).example("token=x&key=k"),
        page_at("/desk/settings/offsite").read(offsite::show).post(offsite::change).example("token=x&bucket=books"),
        page_at("/desk/settings/backups/events").get(backups::events),
        // No HEAD: a download is recorded.
        page_at("/desk/settings/backups/{name}").get(backups::download),
    ];
    endpoints.extend(LEGAL_TEXTS.map(legal_text));
    endpoints
}
