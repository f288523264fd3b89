//! The routes of orders from suppliers.

use crate::to_order;
use desk_frame::endpoint::{DeskEndpoint, page_at};

pub(super) fn endpoints() -> Vec<DeskEndpoint> {
    vec![
        page_at(to_order::PATH).body_up_to(to_order::FORM_BYTES).read(to_order::show).post(to_order::submit),
        page_at("/desk/to-order/waiting.csv").get(to_order::files::waiting_lines),
        page_at("/desk/to-order/titles/{id}")
            .body_up_to(to_order::FORM_BYTES)
            .read(to_order::title::show)
            .post(to_order::title::submit),
    ]
}
