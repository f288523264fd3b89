//! The rows that earlier releases have stored, and that no migration rewrites.

use domain::order::Order;

/// Leaves out of an order from the journals what its `stored` row can't have: releases up to 0.7 stored no other sales.
pub(super) fn reduce_to_stored(folded: &mut Order, stored: &Order) {
    if stored.other_sales.is_empty() {
        folded.other_sales.clear();
    }
}
