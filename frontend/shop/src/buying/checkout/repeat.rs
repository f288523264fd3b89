//! Decides whether a request repeats the one that made the order of its key.
//!
//! The other tiers compare only the books, because they can't read a customer's details. But two people may choose the same key,
//! and the order's id opens the name and address. So a frontend compares the rest before it returns an order.

use super::{Bought, Checkout, PurchaseError};
use domain::customer::Customer;
use domain::event::EventKind;
use domain::order::Order;
use domain::sale::Refused;
use settings::Recipient;

impl Checkout {
    /// Checks that a purchase has not been answered with another customer's order.
    ///
    /// # Errors
    /// [`Refused::OtherBasket`] if it has, and [`PurchaseError::Uncertain`] if the order's customer can't be read now.
    pub async fn check_repeat(&self, bought: &Bought, recipient: Option<&Recipient>) -> Result<(), PurchaseError> {
        if !bought.may_be_repeat() {
            return Ok(());
        }
        self.check_same_customer(&bought.receipt.order, recipient.map(|recipient| &recipient.customer)).await
    }

    /// Checks that the order was placed for this customer, or that both have none. The payment method and the delivery rate
    /// don't count here, because the shop fills them in if a request leaves them out.
    pub(super) async fn check_same_customer(
        &self,
        order: &Order,
        customer: Option<&Customer>,
    ) -> Result<(), PurchaseError> {
        let is_same = match (&order.terms, customer) {
            (None, None) => true,
            (Some(terms), Some(customer)) if !order.has_event(&EventKind::Erased) => {
                // The request has the details from before any correction by staff.
                let original = self.customers.load(terms.customer).await.ok().flatten();
                let unreadable = || PurchaseError::Uncertain("the customer of the key's order can't be read".into());
                details(original.ok_or_else(unreadable)?) == details(customer.clone())
            }
            _ => false,
        };
        if is_same { Ok(()) } else { Err(other_order(order)) }
    }
}

/// Returns the refusal of a request that differs from the order of its key.
pub const fn other_order(order: &Order) -> PurchaseError {
    PurchaseError::Refused(Refused::OtherBasket { order: order.id })
}

fn details(customer: Customer) -> Customer {
    Customer { payment: None, delivery_rate: None, ..customer }
}
