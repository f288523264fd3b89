//! The routes of Today and the reports.

use crate::{badges, reports, today};
use desk_frame::endpoint::{DeskEndpoint, page_at};

pub(super) fn endpoints() -> Vec<DeskEndpoint> {
    vec![
        page_at("/desk/today").read(today::show),
        page_at("/desk/today/lost-payments").read(today::lost_payments::show),
        page_at("/desk/check/finish").post(today::check::finish),
        page_at("/desk/reports").read(reports::show),
        page_at("/desk/reports/{file}").get(reports::download),
        page_at("/desk/badges").get(badges::show),
    ]
}
