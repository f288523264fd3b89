//! Reads what staff have noted on an order.

use super::OrderReader;
use domain::customer::{CustomerId, PersonalText};
use domain::event::{Event, EventKind};
use domain::order::Order;
use futures::future::join_all;

/// Maximum characters of a note.
pub const MAX_NOTE_CHARS: usize = 1000;

pub type NoteText = PersonalText<MAX_NOTE_CHARS>;

pub struct StaffNote<'a> {
    pub id: CustomerId,
    /// When it was written, and by whom.
    pub event: &'a Event,
    /// `None` if no replica that answers has it.
    pub text: Option<NoteText>,
}

impl OrderReader {
    /// Returns the text of the note that was removed last, so that staff can take a slip back.
    pub async fn last_removed_note(&self, order: &Order) -> Option<NoteText> {
        let id = order.events.iter().rev().find_map(|event| match event.kind {
            EventKind::NoteRemoved(id) => Some(id),
            _ => None,
        });
        self.customers.load(id?).await.ok()?
    }

    /// Returns the notes that are neither removed nor erased, by time.
    pub async fn notes<'a>(&self, order: &'a Order) -> Vec<StaffNote<'a>> {
        let is_shown = |id| !order.has_event(&EventKind::Erased) && !order.has_event(&EventKind::NoteRemoved(id));
        let load = async |(id, event)| StaffNote { id, event, text: self.customers.load(id).await.ok().flatten() };
        join_all(order.notes().into_iter().filter(|(id, _)| is_shown(*id)).map(load)).await
    }
}
