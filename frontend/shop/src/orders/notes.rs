//! What staff note on an order. A text may name a person, so it is stored and erased like the customer's data.

use super::OrderService;
use crate::order_reader::notes::NoteText;
use domain::customer::CustomerId;
use domain::event::EventKind;
use domain::order::Order;
use domain::{OperatorName, Problem};
use uuid::Uuid;

impl OrderService {
    /// Adds a note, once for each random `form` and text.
    pub async fn add_note(
        &self,
        order: &Order,
        form: Uuid,
        text: &NoteText,
        by: &OperatorName,
    ) -> Result<Order, Problem> {
        // The id selects the key that encrypts the text, so another text must get another one.
        let id = CustomerId(Uuid::new_v5(&order.id.0, format!("note {form} {}", text.as_str()).as_bytes()));
        self.customers.store_as(id, text).await?;
        self.orders.add_event(order, EventKind::Noted(id), by.clone()).await
    }

    pub async fn remove_note(&self, order: &Order, id: CustomerId, by: &OperatorName) -> Result<Order, Problem> {
        self.orders.add_event(order, EventKind::NoteRemoved(id), by.clone()).await
    }
}
