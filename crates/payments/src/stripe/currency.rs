//! Converts between the shop's hundredths and Stripe's amounts: <https://docs.stripe.com/currencies>.

use domain::money;

/// The currencies whose amounts Stripe counts in whole units. This differs from ISO 4217 for ISK, MGA and UGX.
const ZERO_DECIMAL: [&str; 15] =
    ["bif", "clp", "djf", "gnf", "jpy", "kmf", "krw", "mga", "pyg", "rwf", "vnd", "vuv", "xaf", "xof", "xpf"];
/// The currencies whose amounts Stripe counts in hundredths, although it takes only whole units.
const WHOLE_IN_HUNDREDTHS: [&str; 2] = ["isk", "ugx"];

/// Returns the code of ISO 4217 for a shop's currency; `None` if its sign could mean several, as `$` does.
pub fn currency_for(shop_currency: &str) -> Option<&str> {
    let is_usable = !matches!(shop_currency, "$" | "¥") && money::shop_currency(shop_currency).is_ok();
    money::currency_code(shop_currency).filter(|_| is_usable)
}

/// Returns the smallest payment in a currency of ISO 4217, in hundredths. An account that is paid out in another currency has
/// the minimum of that one.
pub fn minimum_cents(currency: &str) -> u64 {
    match currency {
        "GBP" => 30,
        "AED" | "MYR" | "PLN" | "RON" => 200,
        "DKK" => 250,
        "NOK" | "SEK" => 300,
        "HKD" => 400,
        "MXN" | "THB" => 1_000,
        "CZK" => 1_500,
        "JPY" | "KRW" => 5_000,
        "HUF" => 17_500,
        _ => 50,
    }
}

/// A currency as Stripe names it.
#[derive(Debug)]
pub(super) struct Currency(String);

impl Currency {
    pub(super) fn new(code: &str) -> Self {
        Self(code.to_ascii_lowercase())
    }

    pub(super) fn code(&self) -> &str {
        &self.0
    }

    /// Returns Stripe's amount; `None` for a fraction that Stripe can't take.
    pub(super) fn amount(&self, cents: u64) -> Option<u64> {
        let is_whole = cents.is_multiple_of(100);
        if ZERO_DECIMAL.contains(&self.code()) {
            is_whole.then_some(cents / 100)
        } else if WHOLE_IN_HUNDREDTHS.contains(&self.code()) {
            is_whole.then_some(cents)
        } else {
            Some(cents)
        }
    }

    /// Returns the hundredths of Stripe's amount; `None` if they overflow.
    pub(super) fn cents(&self, amount: u64) -> Option<u64> {
        if ZERO_DECIMAL.contains(&self.code()) { amount.checked_mul(100) } else { Some(amount) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_code_or_an_unambiguous_sign_names_a_currency() {
        for (currency, code) in [("€", "EUR"), ("£", "GBP"), ("₩", "KRW"), ("USD", "USD"), ("JPY", "JPY")] {
            assert_eq!(currency_for(currency), Some(code));
        }
        for currency in ["$", "¥", "kr", "Fr.", "", "KWD"] {
            assert_eq!(currency_for(currency), None, "{currency}");
        }
    }

    #[test]
    fn amounts_are_in_stripes_unit() {
        let cases = [("EUR", 50_000), ("HUF", 50_000), ("ISK", 50_000), ("UGX", 50_000), ("JPY", 500), ("MGA", 500)];
        for (code, amount) in cases {
            assert_eq!(Currency::new(code).amount(50_000), Some(amount), "{code}");
            assert_eq!(Currency::new(code).cents(amount), Some(50_000), "{code}");
        }
    }

    #[test]
    fn fractions_are_not_rounded() {
        for code in ["JPY", "MGA", "ISK", "UGX"] {
            assert_eq!(Currency::new(code).amount(1050), None, "{code}");
        }
        assert_eq!(Currency::new("TWD").amount(1050), Some(1050));
    }
}
