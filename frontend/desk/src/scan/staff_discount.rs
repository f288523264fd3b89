//! The discount that staff give on an order that they take, with its reason. This module does no I/O.

use desk_frame::price::{parse_percent, parse_price};
use domain::billing::goods_cents;
use domain::discount::{DiscountReason, discount_cents};
use domain::money::has_decimals;
use domain::sale::SoldLine;
use pricing::{Benefit, Discount, DiscountRules, Inapplicable, QuoteLine};
use settings::ShopSettings;
use strum::IntoEnumIterator as _;
use text::Texts;
use web::field::{Choice, Control, Field};
use web::form_error::Error;
use web::form_fields::Fields;

const DISCOUNT: &str = "discount";
const REASON: &str = "discount_reason";
const SELLERS_PERCENT: u64 = 50;

/// The two fields, as they are typed.
#[derive(Clone, Copy)]
pub(super) struct DiscountForm<'a> {
    pub(super) discount: &'a str,
    pub(super) reason: &'a str,
}

impl DiscountForm<'_> {
    fn typed(&self) -> &str {
        self.discount.trim().trim_start_matches('-')
    }

    fn chosen_reason(self) -> Option<DiscountReason> {
        self.reason.parse().ok()
    }

    /// Returns the cap of the chosen reason if the typed percentage is above it.
    pub(super) fn exceeded_cap(self, settings: &ShopSettings) -> Option<u8> {
        let typed = parse_percent(self.typed(), 100)?;
        settings.reason_cap(self.chosen_reason()?).0.filter(|cap| typed > *cap)
    }

    /// Returns the discount; `None` if none is typed.
    pub(super) fn read(self, texts: Texts, currency: &str, settings: &ShopSettings) -> Result<Option<Discount>, Error> {
        let words = texts.desk_discounts();
        let text = self.typed();
        let benefit = if text.is_empty() {
            return Ok(None);
        } else if text.ends_with('%') {
            parse_percent(text, 100).map(Benefit::Percent)
        } else if parse_percent(text, 100).is_some() || has_decimals(currency) && text.parse::<u32>().is_ok() {
            return Err(Error::in_field(DISCOUNT, words.unclear_discount(text)));
        } else {
            parse_price(texts, currency, text).ok().filter(|amount| !amount.is_zero()).map(Benefit::Amount)
        };
        let benefit = benefit.ok_or_else(|| Error::in_field(DISCOUNT, words.invalid_discount()))?;
        let reason = self.chosen_reason().ok_or_else(|| Error::in_field(REASON, words.choose_reason()))?;
        let rules = DiscountRules { cap: settings.reason_cap(reason), ..settings.discount_rules(currency) };
        Ok(Some(Discount::by_staff(reason, benefit, rules)))
    }

    pub(super) fn fields(self, texts: Texts, settings: &ShopSettings, errors: &[Error]) -> Fields {
        let words = texts.desk_discounts();
        let label = |reason| match settings.reason_cap(reason).0 {
            Some(percent @ 1..) => words.capped_reason(texts.discount_reason(reason), percent),
            Some(0) | None => texts.discount_reason(reason).to_owned(),
        };
        let reasons = DiscountReason::iter().map(|reason| Choice::new(reason.as_str(), label(reason)));
        let reasons = std::iter::once(Choice::new("", "–")).chain(reasons).collect();
        let discount = Field {
            value: self.discount.into(),
            hint: words.staff_discount_hint().into(),
            is_optional: true,
            max: 20,
            ..Field::new(DISCOUNT, words.staff_discount())
        };
        let reason = Field::new(REASON, words.reason()).with_control(Control::from_choices(reasons, self.reason));
        // One reason stands for both kinds of libraries, which German law treats differently.
        let is_german = settings.country().is_some_and(|country| country.as_str() == "DE");
        let reason = Field { hint: if is_german { words.library_cap_hint().into() } else { String::new() }, ..reason };
        Fields::new(texts, vec![discount.with_class("half"), reason.with_class("half")], errors).without_autocomplete()
    }
}

/// Fails if a seller gives more than their share of a price. They may not change prices, so they may not give books away either.
pub(super) fn check_for_seller(lines: &[QuoteLine], texts: Texts) -> Result<(), Error> {
    let discounted: Vec<SoldLine> = lines.iter().map(|one| one.line).filter(SoldLine::is_discounted).collect();
    let discount = discount_cents(&discounted);
    let percent = (discount * 100).checked_div(discount + goods_cents(&discounted)).unwrap_or(0);
    if percent <= SELLERS_PERCENT {
        return Ok(());
    }
    Err(Error::in_field(DISCOUNT, texts.desk_discounts().needs_administrator(SELLERS_PERCENT)))
}

/// Says why a discount takes nothing off. One by staff is for everything, and has no minimum.
pub(super) fn explain(reason: Inapplicable, texts: Texts) -> Error {
    let words = texts.desk_discounts();
    Error::in_field(
        DISCOUNT,
        if reason == Inapplicable::FixedPrices { words.needs_exception() } else { words.all_on_sale() },
    )
}
