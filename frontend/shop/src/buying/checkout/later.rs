//! A checkout that makes two orders, because some of its books are far away. `order_rules::long_waits` decides which.
//!
//! Only the first order is bought here. Its terms name the later one, which is a task from then on, so a crash loses neither.

use super::{Checkout, PurchaseError};
use domain::delay::LaterOrder;
use domain::order::{Order, Purchase};
use domain::sale::{Basket, Line, QuoteLine, SoldLine};
use order_rules::long_waits::divide;
use session::Seen;
use settings::Recipient;

impl Checkout {
    /// Takes the copies that come later out of a purchase.
    pub(super) async fn set_later_order_apart(
        &self,
        purchase: Purchase,
        recipient: &Recipient,
        seen: &Seen,
    ) -> Result<(Purchase, Option<LaterOrder>), PurchaseError> {
        if recipient.later.is_empty() {
            return Ok((purchase, None));
        }
        // A resumed attempt has its own basket, and the quote of today's cart.
        let mut quote = Vec::new();
        for line in purchase.basket.lines() {
            let quoted = match purchase.quoted(line.item) {
                Some(quoted) => Some(quoted.clone()),
                None => self.quote_lines(&[*line], seen).await.and_then(|mut lines| lines.pop()),
            };
            let QuoteLine { line: sold, class } = quoted.ok_or_else(|| self.unknown_price(purchase.order))?;
            quote.push(QuoteLine { line: SoldLine { quantity: line.quantity, ..sold }, class });
        }
        let (first, later) = divide(&quote, &recipient.later);
        if later.is_empty() {
            return Ok((purchase, None));
        }
        let Some(basket) = basket(first.iter().map(|one| one.line)) else { return Ok((purchase, None)) };
        Ok((Purchase { basket, quote: first, ..purchase }, Some(recipient.later_order(later))))
    }
}

/// Returns the basket with which a repeated checkout asks for its first order.
pub(super) fn repeated_basket(order: &Order, chosen: Basket) -> Basket {
    let is_same = basket(order.chosen_lines()).is_some_and(|earlier| earlier == chosen);
    basket(order.lines.iter().copied()).filter(|_| is_same).unwrap_or(chosen)
}

fn basket(lines: impl IntoIterator<Item = SoldLine>) -> Option<Basket> {
    let lines: Vec<Line> = lines.into_iter().map(|SoldLine { item, quantity, .. }| Line { item, quantity }).collect();
    lines.try_into().ok()
}
