//! The routes of the counter.

use crate::endpoint::{DeskEndpoint, page_at};
use crate::{scan, till};

pub(super) fn endpoints() -> Vec<DeskEndpoint> {
    vec![
        page_at("/desk/scan").body_up_to(scan::FORM_BYTES).read(scan::show).post(scan::submit),
        page_at(scan::unrecognised::PATH).read(scan::unrecognised::show).post(scan::unrecognised::submit),
        page_at(scan::new_title::PATH).read(scan::new_title::show).post(scan::new_title::submit),
        page_at("/desk/scan/phone").read(scan::phone::show).post(scan::phone::place),
        page_at(till::PATH).body_up_to(till::answers::FORM_BYTES).read(till::show).post(till::answers::submit),
        page_at("/desk/till/upload")
            .body_up_to(till::MAX_FILE_BYTES + 64 * 1024)
            .get(till::back)
            .post(till::import::upload),
        page_at(till::import::PATH)
            .body_up_to(crate::upload::table::FORM_BYTES)
            .get(till::back)
            .post(till::import::submit),
        page_at("/desk/till/books.csv").get(till::export::download),
    ]
}
