//! The currencies that files name beside their prices.

use domain::money::currency_code;

/// Signs and short names in lower case, with the ISO 4217 codes that they can mean.
const NAMES: [(&[&str], &str); 25] = [
    (&["€", "euro", "euros"], "EUR"),
    (&["$"], "USD CAD AUD NZD SGD HKD TWD MXN ARS CLP COP UYU"),
    (&["us$", "$us", "us"], "USD"),
    (&["a$", "au$", "$a"], "AUD"),
    (&["c$", "ca$"], "CAD"),
    (&["nz$"], "NZD"),
    (&["hk$"], "HKD"),
    (&["r$"], "BRL"),
    (&["r"], "ZAR"),
    (&["£"], "GBP EGP"),
    (&["¥", "rmb"], "JPY CNY"),
    (&["₹", "rs"], "INR PKR LKR NPR"),
    (&["₽"], "RUB"),
    (&["₩"], "KRW"),
    (&["₺"], "TRY"),
    (&["₴"], "UAH"),
    (&["₫"], "VND"),
    (&["฿"], "THB"),
    (&["₪"], "ILS"),
    (&["₦"], "NGN"),
    (&["fr", "sfr"], "CHF"),
    (&["kr"], "SEK NOK DKK ISK"),
    (&["kč"], "CZK"),
    (&["zł"], "PLN"),
    (&["lei"], "RON"),
];

/// The codes that a sign or a short name can mean.
fn codes(name: &str) -> Option<&'static str> {
    NAMES.iter().find(|(names, _)| names.contains(&name)).map(|(_, codes)| *codes)
}

fn is_sign(letter: char) -> bool {
    !letter.is_alphabetic() && codes(letter.encode_utf8(&mut [0; 4])).is_some()
}

/// Whether a currency's name in a file can mean `ours`, a sign or a code.
pub(crate) fn may_be(name: &str, ours: &str) -> bool {
    if name == ours {
        return true;
    }
    let meanings = |name: &str| {
        let name = name.replace([' ', '\u{a0}', '.'], "").to_lowercase();
        codes(&name).map_or_else(|| name.replace(is_sign, "").to_uppercase(), String::from)
    };
    let ours = meanings(currency_code(ours).unwrap_or(ours));
    meanings(name).split(' ').any(|code| ours.split(' ').any(|own| own == code))
}

/// Returns what stands before and behind the number of a price.
pub(crate) fn beside(price: &str) -> [&str; 2] {
    let is_digit = |letter: char| letter.is_ascii_digit();
    let Some((first, last)) = price.find(is_digit).zip(price.rfind(is_digit)) else { return ["", ""] };
    let is_padding = |letter: char| letter.is_whitespace() || ".,-–—".contains(letter);
    [&price[..first], &price[last + 1..]].map(|text| text.trim_matches(is_padding))
}

/// Returns the currency in `Price (USD)`, `Preis €` or `US SRP`.
pub(crate) fn in_column_name(name: &str) -> Option<String> {
    let is_code = |word: &&str| {
        let is_known = NAMES.iter().any(|(_, codes)| codes.split(' ').any(|code| code.eq_ignore_ascii_case(word)));
        is_known || *word == "US"
    };
    let code = name.split(|letter: char| !letter.is_alphabetic()).find(is_code).map(String::from);
    code.or_else(|| name.chars().find(|letter| is_sign(*letter)).map(String::from))
}

/// Returns the currency that a number format of Excel shows: `"$"#,##0.00`, `#,##0.00 [$€-407]`, `0.00 "CHF"`.
pub(crate) fn in_number_format(format: &str) -> Option<String> {
    match format.split_once("[$") {
        // A locale may follow the currency, or stand alone.
        Some((_, rest)) => rest.split(['-', ']']).next().filter(|name| !name.is_empty()).map(String::from),
        None => in_column_name(format),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_sign_fits_only_the_currencies_that_use_it() {
        for (price, ours, fits) in [
            ("9,50 €", "€", true),
            ("EUR 9.50", "€", true),
            ("Fr. 12.–", "CHF", true),
            ("$48.00", "CAD", true),
            ("129 kr", "kr", true),
            ("129 SEK", "kr", true),
            ("$48.00", "€", false),
            ("US$ 48", "CAD", false),
            ("48 usd", "£", false),
        ] {
            let mut names = beside(price).into_iter().filter(|name| !name.is_empty());
            assert_eq!(may_be(names.next().expect("a currency"), ours), fits, "{price} {ours}");
        }
    }

    #[test]
    fn names_of_columns_and_number_formats_have_currencies() {
        let names = ["Price (usd)", "Preis €", "US SRP", "RRP"].map(in_column_name);
        assert_eq!(names.each_ref().map(Option::as_deref), [Some("usd"), Some("€"), Some("US"), None]);
        let formats = ["\"$\"#,##0.00", "#,##0.00 [$€-407]", "[$-409]0.00", "General"].map(in_number_format);
        assert_eq!(formats.each_ref().map(Option::as_deref), [Some("$"), Some("€"), None, None]);
    }
}
