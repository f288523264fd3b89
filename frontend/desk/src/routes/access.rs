//! The routes of signing in, staff and other programs.

use crate::{sign_in, staff};
use serve::endpoint::{Endpoint, page_at};

pub(super) fn endpoints() -> Vec<Endpoint> {
    vec![
        page_at("/desk/staff")
            .read(staff::show)
            .post(staff::change)
            .example("token=x&name=Ann&role=seller&password=correct+horse"),
        page_at("/desk/sign-in").read(sign_in::show).post(sign_in::sign_in).example("name=Ann&token=x"),
        page_at("/desk/sign-out").post(sign_in::sign_out).example("token=x"),
    ]
}
