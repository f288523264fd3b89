//! The key of the shop's Stripe account: how it is read from a form, and what else it needs. Pure.

use super::{Setting, SettingError, ShopSettings};
use payments::stripe::{KeyMistake, check_key_form, currency_for, is_test_key};
use serve::ShopUrl;
use text::Texts;

/// The currencies that are written `$` at home.
const DOLLARS: [&str; 30] = [
    "ARS", "AUD", "BBD", "BMD", "BND", "BRL", "BSD", "BZD", "CAD", "CLP", "COP", "CVE", "DOP", "FJD", "GYD", "HKD",
    "JMD", "KYD", "LRD", "MXN", "NAD", "NZD", "SBD", "SGD", "SRD", "TTD", "TWD", "USD", "UYU", "XCD",
];
/// The quotation marks that mails, chats and editors put around a key.
const QUOTES: &str = "\"'`´“”„‘’‚«»‹›";

/// Returns a pasted key without blanks, line breaks, quotation marks and invisible characters. No key has any of them.
pub fn from_pasted(text: &str) -> String {
    let is_invisible = |letter: char| matches!(letter, '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{2069}' | '\u{feff}');
    let is_noise =
        |letter: char| letter.is_whitespace() || letter.is_control() || is_invisible(letter) || QUOTES.contains(letter);
    text.replace(is_noise, "")
}

/// Returns why a text is no secret key, and where to find that. The message has no part of the text.
pub fn form_error(key: &str, texts: Texts) -> Option<&'static str> {
    let words = texts.desk_stripe();
    Some(match check_key_form(key).err()? {
        KeyMistake::Publishable => words.publishable(),
        KeyMistake::Malformed if key.starts_with("whsec_") => words.webhook_secret(),
        KeyMistake::Malformed => words.malformed(),
    })
}

/// Whether the shop's currency is a sign such as `$`, which can't be named to Stripe. It is empty until a catalog has answered.
pub fn is_unclear_currency(currency: &str) -> bool {
    !currency.is_empty() && currency_for(currency).is_none()
}

/// Whether an unclear currency can be the one with this code. Only the owner knows what a sign such as `kr` means.
pub fn can_mean(currency: &str, code: &str) -> bool {
    match currency {
        "$" => DOLLARS.contains(&code),
        "¥" => ["CNY", "JPY"].contains(&code),
        other => is_unclear_currency(other),
    }
}

impl ShopSettings {
    /// Returns why customers could not pay with the key.
    pub(super) fn key_mistakes(&self, currency: &str, texts: Texts) -> Vec<SettingError> {
        let Some(key) = self.stripe_key() else { return Vec::new() };
        if let Some(message) = form_error(key, texts) {
            return vec![SettingError { setting: Setting::StripeKey, message: message.into() }];
        }
        let words = texts.desk_stripe();
        let mut errors = Vec::new();
        if is_unclear_currency(currency) {
            errors.push(SettingError { setting: Setting::StripeKey, message: words.needs_currency(currency) });
        }
        // A test can do with the address of a frontend, but an address that is set has to be one.
        let url = self.url();
        if url.parse::<ShopUrl>().is_err() && !(url.is_empty() && is_test_key(key)) {
            errors.push(SettingError { setting: Setting::Url, message: words.needs_url().into() });
        }
        errors
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use Setting::{CollectionPayments, Hours, StripeKey, Url};
    use text::ENGLISH;

    fn settings(values: &[(Setting, &str)]) -> ShopSettings {
        let values = values.iter().map(|(setting, text)| (*setting, (*text).to_owned())).collect();
        ShopSettings::read(values, ENGLISH).expect("they can be read")
    }

    fn refused(values: &[(Setting, &str)], changed: Setting, currency: &str) -> Vec<Setting> {
        settings(values).new_mistakes(&[changed], currency, ENGLISH).iter().map(|error| error.setting).collect()
    }

    #[test]
    fn a_pasted_key_loses_what_came_with_it() {
        for text in
            [" sk_test_aB1\r\n", "\"sk_test_aB1\"", "„sk_test_\n aB1“", "\u{feff}sk_test_\u{200b}a\u{ad}B1\u{a0}"]
        {
            assert_eq!(from_pasted(text), "sk_test_aB1", "{text:?}");
        }
    }

    #[test]
    fn each_wrong_text_has_its_error() {
        let words = ENGLISH.desk_stripe();
        assert_eq!(
            ["pk_live_1", "whsec_1", "sk_live_...1234", "rk_live_1"].map(|key| form_error(key, ENGLISH)),
            [Some(words.publishable()), Some(words.webhook_secret()), Some(words.malformed()), None]
        );
    }

    #[test]
    fn a_live_key_needs_the_address_of_the_shop() {
        let live = (StripeKey, "sk_live_1");
        assert_eq!(refused(&[live], StripeKey, "€"), [Url]);
        assert_eq!(refused(&[live], Url, "€"), [Url]);
        assert_eq!(refused(&[live, (Url, "https://shop.example")], StripeKey, "€"), []);
        assert_eq!(refused(&[(StripeKey, "sk_test_1")], StripeKey, "€"), []);
        assert_eq!(refused(&[(StripeKey, "sk_test_1"), (Url, "shop.example")], StripeKey, "€"), [Url]);
    }

    #[test]
    fn an_unclear_currency_stops_only_a_new_key() {
        let key = [(StripeKey, "sk_test_1")];
        assert_eq!(["$", "¥", "kr"].map(|sign| refused(&key, StripeKey, sign)), [[StripeKey]; 3]);
        assert_eq!(refused(&key, StripeKey, "USD"), []);
        assert_eq!(refused(&key, CollectionPayments, "$"), []);
        assert_eq!(refused(&key, Hours, "$"), []);
    }

    #[test]
    fn only_an_unclear_sign_can_get_a_code() {
        let pairs = [("$", "CAD"), ("$", "EUR"), ("¥", "CNY"), ("kr", "SEK"), ("USD", "CAD"), ("", "EUR")];
        assert_eq!(pairs.map(|(sign, code)| can_mean(sign, code)), [true, false, true, true, false, false]);
    }

    #[test]
    fn the_key_of_the_only_way_to_pay_stays() {
        assert_eq!(refused(&[(CollectionPayments, "online")], StripeKey, "€"), [CollectionPayments]);
        assert_eq!(refused(&[(CollectionPayments, "online invoice")], StripeKey, "€"), []);
    }

    #[test]
    fn debug_output_has_no_secret() {
        let settings = settings(&[(Hours, "9-5"), (StripeKey, "sk_test_1"), (Setting::SmtpPassword, "sesame")]);
        assert_eq!(format!("{settings:?}"), r#"{Hours: "9-5", StripeKey: "(secret)", SmtpPassword: "(secret)"}"#);
    }
}
