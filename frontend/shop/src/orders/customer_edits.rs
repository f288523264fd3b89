//! Staff edit the customer of an order. `order_rules::customer_edits` decides what they may change.
//!
//! Encrypted data never change, so an edit stores a new record, and an event names it. Each part of a split order has its
//! own record, and gets the same edit.

use super::OrderService;
use domain::customer::Customer;
use domain::customer_edit::{CustomerEdit, CustomerPart};
use domain::event::EventKind;
use domain::order::Order;
use domain::{OperatorName, Problem, ProblemKind};
use order_rules::customer_edits::CustomerEditScope;
use order_rules::tasks::missed_mails;
use pricing::Destination;
use std::collections::BTreeSet;
use text::Texts;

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
            return Err(Problem::definite(ProblemKind::OrderChanged, ""));
        }
        // The order itself comes last, so that the form can be sent again after a failure.
        for other in self.reader.other_parts(order).await? {
            let scope = CustomerEditScope::from_order(&other);
            let parts: BTreeSet<_> = parts.iter().copied().filter(|part| scope.includes(*part)).collect();
            let Some(id) = other.customer_id().filter(|_| !parts.is_empty()) else { continue };
            if let Some(current) = self.customers.load::<Customer>(id).await? {
                let edited = with_parts(current.clone(), request.edited, &parts);
                self.replace_customer(&other, &current, &edited, request.by).await?;
            }
        }
        self.replace_customer(order, request.current, request.edited, request.by).await
    }

    async fn replace_customer(
        &self,
        order: &Order,
        current: &Customer,
        edited: &Customer,
        by: &OperatorName,
    ) -> Result<Order, Problem> {
        let parts = changed_parts(current, edited);
        if parts.is_empty() {
            return Ok(order.clone());
        }
        let has_new_email = parts.contains(&CustomerPart::Email);
        let customer = self.customers.store(edited).await?;
        let edit = CustomerEdit { number: order.customer_edit_number().saturating_add(1), customer, parts };
        let order = self.orders.add_event(order, EventKind::CustomerEdited(edit), by.clone()).await?;
        let order = self.documents.assess_with(&order, zip_code(current) != zip_code(edited)).await?;
        Ok(if has_new_email { Box::pin(self.mail_new_link(order)).await } else { order })
    }

    /// Sends the order's mails to its corrected address, because their link has been replaced. If that fails, the order's page
    /// offers to send them again.
    async fn mail_new_link(&self, order: Order) -> Order {
        // A mail may be waiting for the former mailbox.
        self.retry_mails().await;
        if !missed_mails(&order).into_iter().any(|mail| order.is_mail_misaddressed(mail)) {
            return order;
        }
        self.resend_mails(order.clone(), Texts::for_order(&order)).await.unwrap_or(order)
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

/// Returns the customer with these parts of `edited`.
fn with_parts(customer: Customer, edited: &Customer, parts: &BTreeSet<CustomerPart>) -> Customer {
    parts.iter().fold(customer, |customer, part| {
        let new = edited.clone();
        match part {
            CustomerPart::Name => Customer { name: new.name, ..customer },
            CustomerPart::Email => Customer { email: new.email, ..customer },
            CustomerPart::Phone => Customer { phone: new.phone, ..customer },
            CustomerPart::Company => Customer {
                company: new.company,
                vat_number: new.vat_number,
                purchase_order: new.purchase_order,
                ..customer
            },
            CustomerPart::Address => Customer { address: new.address, delivery_name: new.delivery_name, ..customer },
            CustomerPart::BillingAddress => {
                Customer { billing_address: new.billing_address, billing_name: new.billing_name, ..customer }
            }
        }
    })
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
