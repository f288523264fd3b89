//! The routes of the counter.

use crate::endpoint::{DeskEndpoint, page_at};
use crate::{scan, till};

pub(super) fn endpoints() -> Vec<DeskEndpoint> {
    vec![
        page_at("/desk/scan")
            .body_up_to(scan::FORM_BYTES)
            .read(scan::show)
            .post(scan::submit)
            .example("token=x&mode=receive&code=9780306406157"),
        page_at(scan::unrecognised::PATH)
            .read(scan::unrecognised::show)
            .post(scan::unrecognised::submit)
            .example("token=x&entry=x"),
        page_at(scan::new_title::PATH)
            .read(scan::new_title::show)
            .post(scan::new_title::submit)
            .example("token=x&isbn=9780306406157&title=&price=9"),
        page_at("/desk/scan/phone")
            .read(scan::phone::show)
            .post(scan::phone::place)
            .example("token=x&list=k+open+1%3A%3A1&name=Ann&phone=1234&update=1"),
        page_at(till::PATH)
            .body_up_to(till::answers::FORM_BYTES)
            .read(till::show)
            .post(till::answers::submit)
            .example("token=x&answer=2027-01-04-0000000000000000+dismiss"),
        page_at("/desk/till/upload")
            .body_up_to(till::MAX_FILE_BYTES + 64 * 1024)
            .get(till::back)
            .post(till::import::upload),
        page_at(till::import::PATH)
            .body_up_to(crate::upload::table::FORM_BYTES)
            .get(till::back)
            .post(till::import::submit)
            .example("token=x&what=preview&file=x"),
        page_at("/desk/till/books.csv").get(till::export::download),
    ]
}
