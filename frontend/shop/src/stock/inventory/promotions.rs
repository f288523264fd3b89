//! Puts books on sale, and ends promotions. `pricing::PromotionTerms` decides the prices.

use super::Inventory;
use domain::{ItemState, OperatorName, Problem};
use pricing::{PromotionDecision, PromotionTerms};
use serve::clock;
use std::collections::BTreeMap;
use std::time::Instant;
use tier_clients::cache::BookUpdate;
use wire::promotion::{PriorPriceRequest, PromotionChange, PromotionRequest};

impl Inventory {
    /// Returns what a promotion would do to each book, and changes nothing.
    pub async fn plan_promotion(
        &self,
        books: &[ItemState],
        terms: &PromotionTerms,
    ) -> Result<Vec<PromotionDecision>, Problem> {
        let now_ms = clock::now_ms();
        let prior_prices = if terms.rules.needs_prior_price {
            let books = books.iter().map(|book| book.id).collect();
            self.catalogs
                .prior_prices(&PriorPriceRequest { books, start_ms: terms.rules.start_ms(terms.days, now_ms) })
                .await?
        } else {
            BTreeMap::new()
        };
        // If a book's history is unknown, nothing is struck out.
        let decide =
            |book: &ItemState| terms.decide(book, prior_prices.get(&book.id).copied().unwrap_or_default(), now_ms);
        Ok(books.iter().map(decide).collect())
    }

    /// Sets or ends promotions, and returns the books.
    pub async fn set_promotions(
        &self,
        changes: Vec<PromotionChange>,
        by: &OperatorName,
    ) -> Result<Vec<ItemState>, Problem> {
        let asked_at = Some(Instant::now());
        let books = self.catalogs.set_promotions(&PromotionRequest { changes, by: by.clone() }).await?;
        for state in &books {
            self.cache.absorb(BookUpdate { state: state.clone(), asked_at });
        }
        Ok(books)
    }
}
