//! Tells a new shop with its sample books from one that somebody has made their own.

use crate::Shop;
use domain::Problem;

/// Whether the shop sells only sample books, and has no public address, no staff and no settings.
///
/// # Errors
/// 503 if the replicas can't tell now.
pub async fn is_sample_shop(shop: &Shop) -> Result<bool, Problem> {
    if shop.settings.current().deployment().is_public || shop.settings.is_set_up().await? {
        return Ok(false);
    }
    shop.inventory.has_only_samples().await
}
