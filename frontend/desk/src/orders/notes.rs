//! `/desk/orders/{number}/notes`: staff write a note on an order, or remove one.

use super::detail::show_result;
use super::load;
use super::outcome::{Done, Rejection};
use super::times::Times;
use actix_web::web::Path;
use desk_frame::access::{Desk, SellerForm};
use desk_frame::page::PageResult;
use domain::customer::CustomerId;
use domain::order::Order;
use order_rules::events::takes_notes;
use serde::Deserialize;
use shop::order_reader::notes::{MAX_NOTE_CHARS, NoteText, StaffNote};
use text::formats::Moment;
use uuid::Uuid;

/// The content of `parts/desk/orders/notes.html`.
pub(super) struct Notes {
    pub(super) rows: Vec<NoteRow>,
    /// The random id of the form, with which a repetition counts once.
    pub(super) draft: Uuid,
    /// A text that could not be saved, or was just removed.
    pub(super) typed: String,
}

pub(super) struct NoteRow {
    pub(super) id: CustomerId,
    pub(super) text: String,
    pub(super) by: String,
    pub(super) when: Moment,
}

impl Notes {
    /// Returns `None` if the order takes no notes.
    pub(super) async fn load(desk: &Desk, times: &Times, order: &Order, typed: String) -> Option<Self> {
        if !takes_notes(order) {
            return None;
        }
        let row = |StaffNote { id, event, text }: StaffNote<'_>| NoteRow {
            id,
            text: text.map_or_else(|| desk.texts.desk_order_page().note_unreadable().into(), String::from),
            by: event.by.to_string(),
            when: times.at(order.clock_ms(event.at_ms)),
        };
        Some(Self {
            rows: desk.shop.order_reader.notes(order).await.into_iter().map(row).collect(),
            draft: Uuid::new_v4(),
            typed,
        })
    }
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct NoteForm {
    draft: Uuid,
    text: String,
}

pub(crate) async fn submit(SellerForm(desk, form): SellerForm<NoteForm>, number: Path<String>) -> PageResult {
    let order = load(&desk.shop, &number).await?;
    let result = match NoteText::from_input(&form.text) {
        Ok(Some(text)) => {
            desk.shop.orders.add_note(&order, form.draft, &text, desk.who()).await.map_err(Rejection::from)
        }
        Ok(None) | Err(_) => {
            Err(Rejection::invalid(desk.texts.desk_order_page().invalid_note(desk.texts.number(MAX_NOTE_CHARS as u64))))
        }
    };
    let result = result.map_err(|rejection| Rejection::Note(form.text, Box::new(rejection)));
    show_result(&desk, &number, result, Done::Noted).await
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct RemovalForm {
    note: CustomerId,
}

pub(crate) async fn remove(SellerForm(desk, form): SellerForm<RemovalForm>, number: Path<String>) -> PageResult {
    let order = load(&desk.shop, &number).await?;
    let result = desk.shop.orders.remove_note(&order, form.note, desk.who()).await;
    show_result(&desk, &number, result, Done::NoteRemoved).await
}
