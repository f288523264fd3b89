//! The sessions that earlier releases have left at Stripe. They have no metadata, and so neither a shop nor a description.

use crate::PaymentQuery;
use url::Url;

/// Whether a session that names no shop leads back to this shop's orders.
pub(super) fn returns_to_shop(success_url: &str, query: PaymentQuery<'_>) -> bool {
    let (Ok(url), Ok(prefix)) = (Url::parse(success_url), Url::parse(query.url_prefix)) else { return false };
    url.as_str().starts_with(prefix.as_str())
}
