//! The routes of the counter.

use crate::scan;
use serve::endpoint::{Endpoint, page_at};

pub(super) fn endpoints() -> Vec<Endpoint> {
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
    ]
}
