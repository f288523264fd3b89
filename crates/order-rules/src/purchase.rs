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
    match stored {
        None => PurchaseStep::Sell(Box::new(purchase)),
        Some(stored) if !matches_basket(&stored, &purchase.basket) => {
            PurchaseStep::Refuse(Refused::OtherBasket { order: purchase.order })
        }
        Some(stored) if stored.order.confirmed => PurchaseStep::Show(Box::new(stored)),
        Some(stored) => PurchaseStep::Confirm(Box::new(sale_of(&stored.order))),
    }
}

fn matches_basket(stored: &StoredOrder, basket: &Basket) -> bool {
    let requested = basket.lines().iter().map(|line| (line.item, line.quantity));
    stored.order.lines.iter().map(|line| (line.item, line.quantity)).eq(requested)
}
