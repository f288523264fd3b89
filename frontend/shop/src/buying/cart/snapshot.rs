//! A snapshot of the cart as the customer saw it before the checkout. The checkout buys exactly that, or nothing.

use domain::ItemId;
use public_api::v1::Cart;

/// A fingerprint of the cart that a page showed. The page's form sends it back. The default has no content, and the checkout
/// does not compare it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CartSnapshot {
    /// A short hash of the books and their quantities; `None` if not sent.
    pub lines: Option<String>,
    /// The total in cents; `None` if not sent, or if a price is unknown.
    pub total: Option<u64>,
}

impl CartSnapshot {
    /// Creates the snapshot of these lines: book, quantity, and price of one unit in cents.
    pub fn from_lines(lines: impl Iterator<Item = (ItemId, u64, Option<u32>)>) -> Self {
        let mut lines: Vec<_> = lines.collect();
        lines.sort_unstable();
        let sum = |(_, quantity, cents): &(_, u64, Option<u32>)| Some(u64::from((*cents)?).saturating_mul(*quantity));
        let mut short = blake3::Hasher::new();
        for (item, quantity, _) in &lines {
            short.update(&item.0.to_be_bytes()).update(&quantity.to_be_bytes());
        }
        Self { lines: Some(short.finalize().to_hex()[..16].to_owned()), total: lines.iter().map(sum).sum() }
    }

    /// Returns whether the other snapshot has other books or quantities.
    pub fn has_other_lines(&self, than: &Self) -> bool {
        differs(self.lines.as_ref(), than.lines.as_ref())
    }

    /// Returns whether the other snapshot has another total.
    pub fn has_other_total(&self, than: &Self) -> bool {
        differs(self.total, than.total)
    }
}

/// Returns whether both values are known and differ.
fn differs<T: PartialEq>(one: Option<T>, other: Option<T>) -> bool {
    one.zip(other).is_some_and(|(one, other)| one != other)
}

impl From<&Cart> for CartSnapshot {
    fn from(cart: &Cart) -> Self {
        let price = |line: &public_api::v1::CartLine| {
            line.book.as_ref().map(|book| if line.is_archived { 0 } else { book.price_cents })
        };
        Self::from_lines(cart.lines.iter().map(|line| (line.item, line.quantity, price(line))))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn snapshot_of(lines: &[(u32, u64, Option<u32>)]) -> CartSnapshot {
        CartSnapshot::from_lines(lines.iter().map(|(item, quantity, cents)| (ItemId(*item), *quantity, *cents)))
    }

    #[test]
    fn changed_books_or_a_changed_total_are_detected() {
        let one = snapshot_of(&[(1, 2, Some(1000)), (12, 1, Some(500))]);
        assert_eq!((one.total, one.has_other_lines(&one), one.has_other_total(&one)), (Some(2500), false, false));
        for other in [
            snapshot_of(&[(1, 1, Some(2000)), (12, 1, Some(500))]),
            snapshot_of(&[(11, 2, Some(1000)), (2, 1, Some(500))]),
        ] {
            assert!(one.has_other_lines(&other) && !one.has_other_total(&other), "{other:?}");
        }
        let dearer = snapshot_of(&[(1, 2, Some(1001)), (12, 1, Some(500))]);
        assert!(!one.has_other_lines(&dearer) && one.has_other_total(&dearer));
    }

    #[test]
    fn unknown_values_do_not_differ() {
        let unknown = snapshot_of(&[(1, 2, None), (12, 1, Some(500))]);
        assert_eq!(unknown.total, None);
        let priced = snapshot_of(&[(1, 2, Some(1000)), (12, 1, Some(500))]);
        assert!(!unknown.has_other_total(&priced) && !CartSnapshot::default().has_other_lines(&priced));
    }
}
