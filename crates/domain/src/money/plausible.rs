//! Decides which typed amounts look like a slip, such as 525 for 5.25. The desk asks once before it saves one.

use super::{Money, currency_code};

/// What an amount is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AmountKind {
    BookPrice,
    Postage,
    /// The total from which a delivery is cheaper, or a code applies.
    MinimumSpend,
    GiftCard,
    /// What a discount code takes off.
    Discount,
}

impl AmountKind {
    /// Whether an amount is more likely a slip than meant. `currency` is a sign or a code.
    pub fn is_implausible(self, amount: Money, currency: &str) -> bool {
        let (lowest_cents, highest_euros) = match self {
            Self::BookPrice => (1, 150),
            Self::Postage | Self::Discount => (0, 50),
            Self::MinimumSpend | Self::GiftCard => (0, 500),
        };
        !(lowest_cents..=highest_euros * 100 * units_per_euro(currency)).contains(&u64::from(amount.cents()))
    }
}

/// The order of magnitude of a currency. A wrong one costs no more than a needless or a missing question.
fn units_per_euro(currency: &str) -> u64 {
    match currency_code(currency).unwrap_or(currency) {
        "AED" | "BRL" | "ILS" | "MYR" | "PEN" | "PLN" | "QAR" | "RON" | "SAR" | "zł" => 4,
        "CNY" | "DKK" | "HKD" | "MAD" | "NOK" | "SEK" | "kr" => 10,
        "CZK" | "MXN" | "THB" | "TWD" | "ZAR" | "Kč" => 25,
        "BDT" | "EGP" | "INR" | "PHP" | "RSD" | "RUB" | "TRY" | "UAH" | "UYU" | "₹" => 75,
        "HUF" | "ISK" | "JPY" | "KES" | "KZT" | "LKR" | "PKR" | "XAF" | "XOF" | "XPF" => 200,
        "ARS" | "CLP" | "COP" | "KRW" | "NGN" | "PYG" | "RWF" | "UGX" => 2_000,
        "IDR" | "VND" => 20_000,
        _ => 1,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_plausible_depends_on_the_currency() {
        let is_implausible = |currency| AmountKind::Postage.is_implausible(Money(52_500), currency);
        assert_eq!(["€", "CHF", "¥", "HUF"].map(is_implausible), [true, true, false, false]);
    }
}
