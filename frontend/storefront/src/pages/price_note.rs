//! The sentence beside prices that says whether they include tax, with the link to the costs of a delivery.

use askama::Template;
use domain::tax::TaxClass;
use pricing::{Contents, TaxInPrices};
use shop::Shop;
use text::Texts;

/// What a customer has to know about prices before the checkout. It says only what holds in this shop.
#[derive(Template)]
#[template(path = "parts/price_note.html")]
pub(super) struct PriceNote {
    texts: Texts,
    /// The sentence about tax; empty if none is charged.
    tax: &'static str,
    delivers: bool,
    /// The time of a delivery in the shop's country.
    time: Option<String>,
    has_guarantee: bool,
}

impl PriceNote {
    /// Creates the note for articles of these classes.
    pub(super) fn new(shop: &Shop, texts: Texts, classes: &[TaxClass]) -> Self {
        let settings = shop.settings.current();
        let tax = tax_sentence(settings.pricing.tax_in_prices(classes, settings.today(), &shop.currency), texts);
        let rate = settings.country().and_then(|home| settings.delivery().usual(home, Contents::from_classes(classes)));
        Self {
            texts,
            tax,
            time: rate.and_then(|rate| settings.delivery_time(rate.country, rate.days, texts)),
            has_guarantee: settings.guarantee_notice(texts.language).is_some(),
            delivers: !settings.delivery().all().is_empty(),
        }
    }
}

/// Returns the sentence about tax; empty if none is charged.
pub(super) const fn tax_sentence(tax: TaxInPrices, texts: Texts) -> &'static str {
    match tax {
        TaxInPrices::NotCharged => "",
        TaxInPrices::Included => texts.checkout().tax_included(),
        TaxInPrices::Added => texts.checkout().tax_added(),
    }
}

/// Returns the price of a handover in words.
pub(super) fn price_or_free(texts: Texts, cents: u64, currency: &str) -> String {
    if cents == 0 { texts.checkout().free().into() } else { texts.money(cents, currency) }
}
