//! Stripe's API keys: their form, and how they are kept out of texts.

use crate::Failure;
use std::fmt;

const SECRET_PREFIXES: [&str; 4] = ["sk_test_", "sk_live_", "rk_test_", "rk_live_"];
/// More than twice the length of a key today.
const MAX_KEY_BYTES: usize = 255;

/// Why a text can't be the shop's key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum KeyMistake {
    /// It is the publishable key, which Stripe shows beside the secret one.
    Publishable,
    /// It is no key of an account at Stripe.
    Malformed,
}

/// Whether this secret or restricted key is one of Stripe's test mode.
pub fn is_test_key(key: &str) -> bool {
    key.starts_with("sk_test_") || key.starts_with("rk_test_")
}

/// Checks that a text has the form of a secret or restricted key. Only Stripe knows whether it works.
///
/// # Errors
/// What the text is instead.
pub fn check_key_form(key: &str) -> Result<(), KeyMistake> {
    let is_secret = |rest: &str| !rest.is_empty() && rest.chars().all(is_key_character);
    if key.starts_with("pk_") {
        Err(KeyMistake::Publishable)
    } else if key.len() <= MAX_KEY_BYTES && SECRET_PREFIXES.iter().filter_map(|it| key.strip_prefix(it)).any(is_secret)
    {
        Ok(())
    } else {
        Err(KeyMistake::Malformed)
    }
}

fn is_key_character(character: char) -> bool {
    character.is_ascii_alphanumeric() || character == '_'
}

/// A key that may be sent.
#[derive(Clone)]
pub(super) struct Key(String);

impl Key {
    pub(super) fn new(key: &str, is_override: bool) -> Result<Self, Failure> {
        let reason = match check_key_form(key) {
            Err(KeyMistake::Publishable) => "it is a publishable key; use a secret or restricted one",
            Err(KeyMistake::Malformed) => "it is not a Stripe secret or restricted key",
            Ok(()) if is_override && !is_test_key(key) => {
                "a live key can't be used with STRIPE_API_URL; unset that variable"
            }
            Ok(()) => return Ok(Self(key.to_owned())),
        };
        Err(Failure::BadKey(reason.into()))
    }

    pub(super) fn is_restricted(&self) -> bool {
        self.0.starts_with("rk_")
    }

    pub(super) fn secret(&self) -> &str {
        &self.0
    }
}

impl fmt::Debug for Key {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        to.write_str("Key(…)")
    }
}

/// Removes keys from a text. Stripe's errors quote the start and the end of a key, with stars between them.
pub(super) fn without_keys(mut text: &str) -> String {
    let mut result = String::new();
    while let Some(start) = SECRET_PREFIXES.iter().filter_map(|prefix| text.find(prefix)).min() {
        result.push_str(&text[..start]);
        result.push_str("[key]");
        text = text[start..].trim_start_matches(|character| is_key_character(character) || character == '*');
    }
    result + text
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::assert_matches;

    #[test]
    fn only_secret_and_restricted_keys_have_the_right_form() {
        for key in ["sk_test_a1", "sk_live_a1", "rk_test_a1", "rk_live_a1"] {
            assert_eq!(check_key_form(key), Ok(()), "{key}");
        }
        assert_eq!(check_key_form("pk_live_a1"), Err(KeyMistake::Publishable));
        let overlong = format!("sk_test_{}", "a".repeat(MAX_KEY_BYTES));
        for key in ["", "sk_test_", "whsec_a1", "sk_org_a1", "sk_test_a 1", "sk_test_a1\n", "sk_test_...a1", &overlong]
        {
            assert_eq!(check_key_form(key), Err(KeyMistake::Malformed), "{key}");
        }
    }

    #[test]
    fn live_key_is_not_for_an_override() {
        assert_matches!(Key::new("sk_live_a1", true), Err(Failure::BadKey(_)));
        assert_matches!(Key::new("rk_live_a1", true), Err(Failure::BadKey(_)));
        assert!(Key::new("sk_live_a1", false).is_ok());
        assert!(Key::new("sk_test_a1", true).is_ok());
    }

    #[test]
    fn whole_and_masked_keys_are_removed() {
        let text = "Key 'rk_live_****ab12' lacks 'rak_charge_write', unlike sk_test_a1.";
        assert_eq!(without_keys(text), "Key '[key]' lacks 'rak_charge_write', unlike [key].");
    }
}
