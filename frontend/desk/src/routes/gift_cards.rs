//! The routes of gift cards.

use crate::gift_cards::{self, card, import};
use desk_frame::endpoint::{DeskEndpoint, page_at};

pub(super) fn endpoints() -> Vec<DeskEndpoint> {
    vec![
        page_at(gift_cards::PATH).read(gift_cards::show).post(gift_cards::submit),
        page_at(import::UPLOAD_PATH)
            .body_up_to(desk_frame::upload::table::FORM_BYTES)
            .get(import::back)
            .post(import::preview),
        page_at("/desk/gift-cards/import").body_up_to(import::FORM_BYTES).get(import::back).post(import::submit),
        page_at("/desk/gift-cards/{id}").read(card::show).post(card::submit),
        page_at("/desk/gift-cards/{id}/print").read(card::print),
    ]
}
