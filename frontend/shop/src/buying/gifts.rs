//! Gifts from a gift list: each wanted copy has one order, whichever visitor buys it.
//!
//! The id of that order is derived from the list, the book and the number of the copy. So if two visitors give the same copy,
//! one buys it and the other one is told. A copy is given if its order exists. A copy that a giver has bought elsewhere has no
//! order: it is marked, see `marks`. The list itself stores neither, because its owner would see it.
//!
//! Purchases have no marks, because a mark could disagree with its order. The limits:
//!
//! - An owner who opens the list's read-only link sees the gifts.
//! - Disconnected order replicas may confirm one copy to two givers. It is sold once, and both have a link to the same order.
//! - If a mark is made between a purchase's check of the marks and its sale, both succeed.

mod marks;

use super::checkout::{Checkout, after_restore};
use domain::order::{Purchase, Receipt};
use domain::sale::Basket;
use domain::{Buyer, Fulfilment, ItemId, OrderId, Quantity};
use lists::ListError;
use lists::edit::Item;
use pricing::QuoteLine;
use session::Seen;
use session::rate_limiter::Address;
use settings::Recipient;
use tier_clients::orders::{OrderLookupError, PurchaseError};
use uuid::Uuid;

pub use marks::{Marked, Marks};

/// Why a gift can't be given.
#[derive(Clone, Debug, thiserror::Error)]
pub enum GiftError {
    /// Other visitors give all the wanted copies.
    #[error("other people are already giving all the copies wanted")]
    AllGiven,
    /// The purchase failed, or its result is unknown.
    #[error(transparent)]
    Purchase(#[from] PurchaseError),
    /// The gift was not marked, because no order replica can tell whether it was bought.
    #[error(transparent)]
    Order(#[from] OrderLookupError),
    /// The gift was not marked, or the result is unknown.
    #[error(transparent)]
    Mark(#[from] ListError),
}

/// A line of a gift list.
#[derive(Clone, Debug)]
pub struct Gift {
    pub list: Uuid,
    /// The line's item: a book, which can be bought here, or a text.
    pub item: Item,
    /// The number of wanted copies.
    pub requested: u64,
}

/// The visitor who buys a gift.
#[derive(Clone, Copy)]
pub struct Giver<'a> {
    pub buyer: &'a Buyer,
    pub recipient: &'a Recipient,
    /// The address by which the purchase is limited; `None` if it has no limit.
    pub from: Option<Address>,
}

/// Maximum cancelled orders of one book on one list. Each is read before the next copy can be given.
const MAX_CANCELLED: u64 = 20;

impl Gift {
    /// Returns the book; `None` if the line is a text.
    pub fn book(&self) -> Option<ItemId> {
        match self.item {
            Item::Book(item) => Some(item),
            Item::Words(_) => None,
        }
    }

    /// Returns the order ids of the copies, from the first. There are more than wanted copies, because a cancelled order gives
    /// nothing.
    fn orders(&self, shop: Uuid) -> impl Iterator<Item = (ItemId, OrderId)> + use<> {
        let (list, most) = (self.list, self.requested.min(Quantity::MAX.into()).saturating_add(MAX_CANCELLED));
        let of_book = move |item| (1..=most).map(move |nth| (item, OrderId::of_gift(shop, list, item, nth)));
        self.book().into_iter().flat_map(of_book)
    }

    /// Returns the orders of copies that were bought here and not cancelled.
    ///
    /// # Errors
    /// [`OrderLookupError::Unreachable`] if no order replica can tell.
    async fn bought(&self, checkout: &Checkout) -> Result<Vec<Receipt>, OrderLookupError> {
        self.bought_in(checkout, &namespaces(checkout)).await
    }

    async fn bought_in(&self, checkout: &Checkout, namespaces: &[Uuid]) -> Result<Vec<Receipt>, OrderLookupError> {
        let mut bought = Vec::new();
        for namespace in namespaces {
            for (_, order) in self.orders(*namespace) {
                match checkout.receipt(order).await {
                    Ok(receipt) => bought.extend(Some(receipt).filter(gives)),
                    // Orders are made in sequence, so there are no more.
                    Err(OrderLookupError::Unknown) => break,
                    Err(error @ OrderLookupError::Unreachable) => return Err(error),
                }
                if bought.len() as u64 >= self.requested {
                    return Ok(bought);
                }
            }
        }
        Ok(bought)
    }

    /// Returns how many copies were bought here or marked; `None` if no order replica can tell.
    pub async fn given(&self, checkout: &Checkout, marked: &Marked) -> Option<u64> {
        Some(self.bought(checkout).await.ok()?.len() as u64 + marked.givers(&self.item))
    }

    /// Returns the order with which this customer has bought a copy here, if there is one.
    ///
    /// # Errors
    /// [`PurchaseError::Unreachable`] if no order replica can tell.
    pub async fn order_of(&self, checkout: &Checkout, giver: &Buyer) -> Result<Option<OrderId>, PurchaseError> {
        let bought = self.bought(checkout).await.map_err(|error| PurchaseError::Unreachable(error.to_string()))?;
        Ok(bought.iter().find(|receipt| receipt.order.buyer == *giver).map(|receipt| receipt.order.id))
    }

    /// Buys the next free copy. If this customer has already bought one, returns that order, so that a repeated request buys
    /// nothing more.
    pub async fn give(
        &self,
        checkout: &Checkout,
        marked: &Marked,
        Giver { buyer: giver, recipient, from }: Giver<'_>,
        quote: &[QuoteLine],
        seen: &mut Seen,
    ) -> Result<Receipt, GiftError> {
        let recipient = recipient.for_gift();
        let mut namespaces = namespaces(checkout);
        let current = namespaces.pop().expect("a shop has a namespace");
        let earlier = self
            .bought_in(checkout, &namespaces)
            .await
            .map_err(|error| PurchaseError::Unreachable(error.to_string()))?;
        let mut taken = marked.givers(&self.item) + earlier.len() as u64;
        if let Some(own) = earlier.into_iter().find(|receipt| receipt.order.buyer == *giver) {
            return Ok(own);
        }
        for (item, order) in self.orders(current) {
            if taken >= self.requested {
                break;
            }
            let basket = Basket::single(item, Quantity::ONE);
            let purchase = Purchase { quote: quote.to_vec(), ..Purchase::new(order, giver.clone(), basket) };
            let receipt = checkout.buy_with_id(purchase, Some(&recipient), from, seen).await?.receipt;
            if !gives(&receipt) {
                continue;
            }
            if receipt.order.buyer == *giver {
                return Ok(receipt);
            }
            taken += 1;
        }
        Err(GiftError::AllGiven)
    }

    /// Marks the next free copy as bought elsewhere by this giver. Has no effect if the giver has already marked one.
    ///
    /// A purchase reads the marks before it buys, and this function reads the orders after it has marked. So of a mark and a
    /// purchase of the same copy, one notices the other, unless both happen at the same moment.
    pub async fn mark(&self, checkout: &Checkout, marks: &Marks, giver: &Buyer) -> Result<(), GiftError> {
        let marked = marks.take(self, giver).await?.ok_or(GiftError::AllGiven)?;
        let bought = self.bought(checkout).await.map(|bought| bought.len() as u64);
        let error = match bought {
            Ok(bought) if bought + marked.givers(&self.item) <= self.requested => return Ok(()),
            Ok(_) => GiftError::AllGiven,
            Err(error) => error.into(),
        };
        marks.take_back(self, giver).await?;
        Err(error)
    }
}

/// Returns the namespaces of the ids of gifts: the first, and one after each restore.
fn namespaces(checkout: &Checkout) -> Vec<Uuid> {
    let restores = std::iter::once(None).chain(checkout.restores.iter().copied().map(Some));
    restores.map(|restore_ms| after_restore(checkout.namespace(), restore_ms)).collect()
}

fn gives(receipt: &Receipt) -> bool {
    receipt.order.fulfilment() != Fulfilment::Cancelled
}
