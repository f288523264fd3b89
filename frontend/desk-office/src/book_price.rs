//! The price and the tax class of a book, as the desk's forms show and read them.

pub(super) use desk_frame::setup::tax_class_name;
use domain::Money;
use domain::money::has_decimals;
use domain::tax::TaxClass;
use settings::ShopSettings;
use text::Texts;

/// Returns a price as the content of a field: `12.50`, or `1250` in a currency without decimals.
pub(super) fn format_price(texts: Texts, currency: &str, price: Money) -> String {
    match (price.cents() / 100, price.cents() % 100) {
        (whole, 0) if !has_decimals(currency) => whole.to_string(),
        (whole, cents) => format!("{whole}{}{cents:02}", texts.formats().decimal_separator()),
    }
}

/// Returns the warning about a class that has no rate at the shop's place.
pub(crate) fn missing_rate(settings: &ShopSettings, texts: Texts, class: &TaxClass) -> Option<String> {
    let lacks_rate = settings.pricing.lacks_rate(class, settings.today());
    lacks_rate.then(|| texts.rates().class_without_rate(tax_class_name(texts, class)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use desk_frame::price::parse_price;
    use text::ENGLISH;

    #[test]
    fn a_stored_price_in_yen_shows_its_decimals_and_a_new_one_has_none() {
        let price = |text: &str| text.parse::<Money>().expect("a price");
        assert_eq!(format_price(ENGLISH, "JPY", price("1234")), "1234");
        assert_eq!(format_price(ENGLISH, "JPY", price("1234.56")), "1234.56");
        assert_eq!(format_price(ENGLISH, "€", price("12")), "12.00");
        assert_eq!(parse_price(ENGLISH, "JPY", "1234"), Ok(price("1234")));
        assert_eq!(parse_price(ENGLISH, "JPY", "1234.56"), Err(ENGLISH.desk_books().whole_price()));
    }
}
