//! Staff edit the customer of an order. `order_rules::customer_edits` decides what they may change.
//!
//! Encrypted data never change, so an edit stores a new record, and an event names it.

use super::OrderService;
use domain::customer::Customer;
use domain::customer_edit::{CustomerEdit, CustomerPart};
use domain::event::EventKind;
use domain::order::Order;
use domain::{OperatorName, Problem, ProblemKind};
use pricing::Destination;
use std::collections::BTreeSet;

/// An edit that a member of staff asks for.
pub struct CustomerEditRequest<'a> {
    /// The order's valid data.
    pub current: &'a Customer,
    pub edited: &'a Customer,
    /// The [`Order::customer_edit_number`] of the data that the form showed.
    pub shown_number: u32,
    /// The member of staff.
    pub by: &'a OperatorName,
}

impl OrderService {
    /// Replaces the customer of an order, and returns the order. Its tax follows the new address.
    pub async fn edit_customer(&self, order: &Order, request: CustomerEditRequest<'_>) -> Result<Order, Problem> {
        let parts = changed_parts(request.current, request.edited);
        if parts.is_empty() {
            // The form may be sent again because this step has failed.
            let is_repetition = request.shown_number < order.customer_edit_number();
            let original = self.original_customer(order).await.filter(|_| is_repetition);
            let has_new_code = original.is_some_and(|original| zip_code(&original) != zip_code(request.current));
            return self.documents.assess_with(order, has_new_code).await;
        }
        if request.shown_number != order.customer_edit_number() {
            return Err(Problem::definite(409, ProblemKind::OrderChanged, ""));
        }
        let has_new_email = parts.contains(&CustomerPart::Email);
        let customer = self.customers.store(request.edited).await?;
        let edit = CustomerEdit { number: request.shown_number.saturating_add(1), customer, parts };
        let order = self.orders.add_event(order, EventKind::CustomerEdited(edit), request.by.clone()).await?;
        if has_new_email {
            // A mail may be waiting for the former mailbox.
            self.retry_mails().await;
        }
        self.documents.assess_with(&order, zip_code(request.current) != zip_code(request.edited)).await
    }

    /// Returns the data that the customer entered; `None` unless staff have edited them.
    pub async fn original_customer(&self, order: &Order) -> Option<Customer> {
        let terms = order.terms.as_ref().filter(|_| order.customer_edit_number() > 0)?;
        self.customers.load(terms.customer).await.ok()?
    }
}

fn zip_code(customer: &Customer) -> Option<String> {
    Some(Destination::from_customer(customer)?.zip_code()?.to_owned())
}

fn changed_parts(old: &Customer, new: &Customer) -> BTreeSet<CustomerPart> {
    let parts = [
        (CustomerPart::Name, old.name != new.name),
        (CustomerPart::Email, old.email != new.email),
        (CustomerPart::Phone, old.phone != new.phone),
        (
            CustomerPart::Company,
            old.company != new.company || old.vat_number != new.vat_number || old.purchase_order != new.purchase_order,
        ),
        (CustomerPart::Address, old.address != new.address || old.delivery_name != new.delivery_name),
        (
            CustomerPart::BillingAddress,
            old.billing_address != new.billing_address || old.billing_name != new.billing_name,
        ),
    ];
    parts.into_iter().filter_map(|(part, has_changed)| has_changed.then_some(part)).collect()
}
