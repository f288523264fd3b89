//! Decides whether the desk may still change the currency.
//!
//! Orders have no currency of their own, so a change would alter what they say. That is harmless while they are trial orders:
//! as long as the shop offers its sample books, and has issued no document.

use crate::Shop;
use domain::Problem;
use order_rules::calls::ReadTradeSoFar;
use text::Texts;

/// Why the currency can't be changed any more.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CurrencyLock {
    /// The shop has issued an invoice.
    Documents,
    /// It has orders, and no sample books.
    Orders,
}

impl CurrencyLock {
    /// Returns what fixes the currency of the shop, if anything does.
    ///
    /// # Errors
    /// 503 if the orders or the books can't be read.
    pub async fn find(shop: &Shop) -> Result<Option<Self>, Problem> {
        let trade = shop.orders.orders.call(&ReadTradeSoFar).await?;
        if trade.has_documents {
            return Ok(Some(Self::Documents));
        }
        Ok((trade.has_orders && shop.stock.inventory.samples().await? == 0).then_some(Self::Orders))
    }

    /// Returns the sentence for the owner.
    pub const fn text(self, texts: Texts) -> &'static str {
        match self {
            Self::Documents => texts.setup().currency_has_documents(),
            Self::Orders => texts.setup().currency_has_orders(),
        }
    }
}
