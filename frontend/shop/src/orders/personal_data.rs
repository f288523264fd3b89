//! Exports and erases the personal data of an order.

use super::{OrderService, progress};
use domain::customer::Customer;
use domain::event::EventKind;
use domain::note::Note;
use domain::online_payment::PaymentEvent;
use domain::order::{Order, Receipt};
use domain::{OperatorName, OrderNumber, Problem};
use order_rules::advance_payment;
use serde_json::{Value, json};
use std::collections::BTreeSet;

impl OrderService {
    /// Returns the customer of an order, if it has one, to fill in the form of their next order.
    pub async fn customer_for_next_order(&self, order: &Order) -> Option<Customer> {
        let mut customer = self.reader.customer(order).await?;
        // They have given this payment up, probably to pay in another way.
        if progress::online::is_abandoned(order) && !advance_payment::has_lapsed(order) {
            let methods = self.settings.current().payment_methods(order.terms.as_ref()?.handover);
            customer.payment = methods.into_iter().find(|method| !method.is_online());
        }
        Some(customer)
    }

    /// Erases the customer of an order on all replicas. An invoice keeps its address.
    pub async fn erase_customer(&self, order: &Order, by: &OperatorName) -> Result<(), Problem> {
        self.lookups.forget(order).await?;
        if order.terms.is_some() {
            self.orders.add_event(order, EventKind::Erased, by.clone()).await?;
            if !order.has_event(&EventKind::Erased) {
                let note = if by.is_anonymous() { Note::ErasedByCustomer } else { Note::CustomerErased };
                self.changes.record(by, note(order.number.short())).await;
            }
        }
        Ok(())
    }

    /// Like [`Self::erase_customer`], for all parts of a split order.
    pub async fn erase_customer_of_all_parts(&self, order: &Order, by: &OperatorName) -> Result<(), Problem> {
        for part in self.reader.other_parts(order).await?.iter().chain([order]) {
            self.erase_customer(part, by).await?;
        }
        Ok(())
    }

    /// Returns everything that the shop stores about an order, in the form of the JSON API.
    pub(crate) async fn export_order(&self, receipt: &Receipt) -> Result<Value, Problem> {
        let order = &receipt.order;
        let titles = self.reader.books(order).await.into_iter().map(|book| Some(book?.state().title.value.clone()));
        let mut exported = json!(public_api::v1::Order::new(receipt, titles));
        let customer = order.customer_id().filter(|_| !order.has_event(&EventKind::Erased));
        let address = order.invoice().and_then(|invoice| invoice.letterhead.address);
        for (field, id) in [("customer", customer), ("invoice_address", address)] {
            if let Some(id) = id {
                exported[field] = self.customers.load(id).await?.unwrap_or_default();
            }
        }
        let mut earlier: Vec<Value> = Vec::new();
        for id in order.customer_ids().filter(|id| customer.is_some_and(|valid| valid != *id)) {
            earlier.extend(self.customers.load::<Value>(id).await?);
        }
        if !earlier.is_empty() {
            exported["customer_before_corrections"] = earlier.into();
        }
        let mut replaced: Vec<Value> = Vec::new();
        for id in order.invoice_addresses().filter(|id| Some(*id) != address).collect::<BTreeSet<_>>() {
            replaced.extend(self.customers.load::<Value>(id).await?);
        }
        if !replaced.is_empty() {
            exported["other_invoice_addresses"] = replaced.into();
        }
        // Without the names of staff.
        exported["events"] =
            order.events.iter().map(|event| json!({"at_ms": event.at_ms, "event": event.kind})).collect();
        Ok(exported)
    }

    /// Like [`Self::export_order`], with the notes of staff, and without what opens the customer's page. The download is recorded.
    pub async fn export_for_staff(&self, number: OrderNumber, by: &OperatorName) -> Result<Value, Problem> {
        let receipt = self.orders.numbered(number).await?;
        let mut exported = self.export_order(&receipt).await?;
        let mut notes: Vec<Value> = Vec::new();
        for (id, _) in receipt.order.notes() {
            notes.extend(self.customers.load::<Value>(id).await?);
        }
        if !notes.is_empty() {
            exported["notes_of_staff"] = notes.into();
        }
        let mut secrets = vec![receipt.order.id.to_string()];
        secrets.extend(receipt.order.link_secret().map(|secret| secret.to_string()));
        secrets.extend(receipt.order.payment_events().filter_map(|event| match event {
            PaymentEvent::Opened(page) => page.url.clone(),
            _ => None,
        }));
        remove_secrets(&mut exported, &secrets);
        self.changes.record(by, Note::CustomerExported(receipt.order.number.short())).await;
        Ok(exported)
    }
}

fn remove_secrets(value: &mut Value, secrets: &[String]) {
    match value {
        Value::Object(fields) => {
            fields.retain(|_, field| {
                field.as_str().is_none_or(|text| !secrets.iter().any(|secret| text.contains(secret)))
            });
            fields.values_mut().for_each(|field| remove_secrets(field, secrets));
        }
        Value::Array(items) => items.iter_mut().for_each(|item| remove_secrets(item, secrets)),
        _ => (),
    }
}
