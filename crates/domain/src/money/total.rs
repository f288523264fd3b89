//! [`Total`]: a sum of prices.

use derive_more::{Add, Display, FromStr, Sum};

/// A sum of [`Money`](super::Money), such as the total of an order. It can exceed the highest price. Its text is the number of cents.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Display, FromStr, Add, Sum)]
pub struct Total(u64);

impl Total {
    pub const ZERO: Self = Self(0);

    pub const fn from_cents(cents: u64) -> Self {
        Self(cents)
    }

    pub const fn cents(self) -> u64 {
        self.0
    }

    /// Returns this sum less the other one, or zero.
    #[must_use]
    pub const fn less(self, other: Self) -> Self {
        Self(self.0.saturating_sub(other.0))
    }
}
