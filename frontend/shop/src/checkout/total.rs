//! Compares the total that a customer saw with what a purchase would cost now.

use super::Checkout;
use crate::session::Seen;
use crate::settings::Recipient;
use domain::billing::{Amounts, goods_cents};
use domain::sale::{Basket, Line, SoldLine};
use domain::tax::Taxes;
use futures::future::join_all;
use pricing::QuoteLine;

impl Checkout {
    /// Returns the lines with their prices and tax classes, as far as this frontend knows them; `None` if a book can't be loaded.
    pub async fn quote_lines(&self, lines: &[Line], seen: &Seen) -> Option<Vec<QuoteLine>> {
        let quote = async |line: &Line| {
            let found = self.browse.book(line.item, seen).await.ok()?;
            Some(QuoteLine::new(found.value.state(), line.quantity))
        };
        join_all(lines.iter().map(quote)).await.into_iter().collect()
    }

    /// Whether the order of this basket would have this total in cents, with delivery and tax. `None` matches every total,
    /// and an unknown price no other.
    pub async fn has_total(
        &self,
        basket: &Basket,
        recipient: Option<&Recipient>,
        total_cents: Option<u64>,
        seen: &Seen,
    ) -> bool {
        let Some(total_cents) = total_cents else { return true };
        let Some(lines) = self.quote_lines(basket.lines(), seen).await else { return false };
        let settings = self.settings.current();
        let amounts = match recipient {
            Some(recipient) => Some(amounts(recipient, &lines)),
            None => settings.pricing.quote(None, &lines, settings.today(), &self.currency).ok(),
        };
        amounts.is_some_and(|amounts| amounts.total_cents() == total_cents)
    }
}

/// Uses the terms that the order gets, not the settings, which may have changed since.
fn amounts(recipient: &Recipient, lines: &[QuoteLine]) -> Amounts {
    let classes = lines.iter().map(|one| (one.line.item, one.class.clone())).collect();
    let lines: Vec<SoldLine> = lines.iter().map(|one| one.line).collect();
    let delivery = recipient.tariff.as_ref().map(|tariff| tariff.price_for(goods_cents(&lines)));
    Taxes { classes, ..recipient.taxes.clone() }.amounts(&lines, delivery.unwrap_or_default())
}
