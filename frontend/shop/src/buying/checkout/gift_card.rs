//! Sells a gift card. It is an order of its own, which is paid before the card is issued (`domain::gift_card`).

use super::{Checkout, KeyedPurchase, PurchaseError};
use domain::gift_card::ARTICLE;
use domain::order::Order;
use domain::sale::{Basket, QuoteLine, SoldLine};
use domain::tax::TaxClass;
use domain::{Buyer, Condition, IdempotencyKey, Money, Quantity};
use session::Seen;
use session::rate_limiter::Address;
use settings::Recipient;
use uuid::Uuid;

pub struct CardPurchase {
    pub amount: Money,
    pub buyer: Buyer,
    pub key: IdempotencyKey,
    pub recipient: Recipient,
    /// The network address whose order limit applies; `None` if the purchase has no limit.
    pub from: Option<Address>,
}

impl Checkout {
    /// Places the order for a card.
    pub async fn buy_card(&self, purchase: CardPurchase, seen: &mut Seen) -> Result<Order, PurchaseError> {
        let CardPurchase { amount, buyer, key, recipient, from } = purchase;
        // All cards have one basket. So a customer who goes back and changes the amount or the message needs another key.
        let choices = serde_json::json!([key.as_str(), amount, recipient.customer]).to_string();
        let key = IdempotencyKey::fresh(Uuid::new_v5(&self.shop, choices.as_bytes()));
        let line =
            SoldLine { item: ARTICLE, quantity: Quantity::ONE, cost: amount, condition: Condition::New, regular: None };
        let purchase = KeyedPurchase {
            basket: Basket::single(ARTICLE, Quantity::ONE),
            buyer,
            key,
            recipient: Some(recipient.for_gift_card()),
            quote: vec![QuoteLine { line, class: TaxClass::default() }],
            from,
        };
        Ok(self.buy(&purchase, seen).await?.receipt.order)
    }
}
