//! How an order replica handles a purchase, depending on the order that it has stored.

use crate::StoredOrder;
use crate::ledger::sale_of;
use domain::order::Purchase;
use domain::sale::{Basket, RecordedSale, Refused};

/// How to answer a purchase.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PurchaseStep {
    /// The order is stored and was confirmed to its customer: answer the same.
    Show(Box<StoredOrder>),
    /// The order is stored, but was not confirmed yet: record that first.
    Confirm(Box<RecordedSale>),
    /// It has to be sold.
    Sell(Box<Purchase>),
    /// The key belongs to an order of another basket.
    Refuse(Refused),
}

/// Decides how to answer; `stored` is the order, if any.
pub fn purchase_step(purchase: Purchase, stored: Option<StoredOrder>) -> PurchaseStep {
    let Some(stored) = stored else { return PurchaseStep::Sell(Box::new(purchase)) };
    match stored.for_basket(&purchase.basket) {
        Err(refused) => PurchaseStep::Refuse(refused),
        Ok(stored) if stored.order.confirmed => PurchaseStep::Show(Box::new(stored)),
        Ok(stored) => PurchaseStep::Confirm(Box::new(sale_of(&stored.order))),
    }
}

impl StoredOrder {
    /// Returns the order as the answer to a purchase of `basket`. Check again after storing a sale: another sale with the same key
    /// may have arrived meanwhile, and be the one that counts.
    ///
    /// # Errors
    /// [`Refused::OtherBasket`] if the order has other books or quantities.
    pub fn for_basket(self, basket: &Basket) -> Result<Self, Refused> {
        let requested = basket.lines().iter().map(|line| (line.item, line.quantity));
        let is_same = self.order.lines.iter().map(|line| (line.item, line.quantity)).eq(requested);
        if is_same { Ok(self) } else { Err(Refused::OtherBasket { order: self.order.id }) }
    }
}
