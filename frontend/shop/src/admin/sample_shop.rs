//! Checks whether a shop is still the sample shop, or an owner has set it up.

use crate::Shop;
use domain::Problem;

/// Whether the shop sells only sample books, and has no public address, no staff and no settings.
///
/// # Errors
/// 503 if the replicas can't tell now.
pub async fn is_sample_shop(shop: &Shop) -> Result<bool, Problem> {
    if shop.settings.current().is_public() || shop.settings.is_set_up().await? {
        return Ok(false);
    }
    shop.stock.inventory.has_only_samples().await
}
