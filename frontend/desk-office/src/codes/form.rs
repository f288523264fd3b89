//! The fields of a discount code: reads them, and shows them.

use crate::book_price::format_price;
use crate::days_form::{day_fields, day_text, read_days};
use crate::scope_form::{read_scope, scope_choices, scope_value};
use desk_frame::access::Desk;
use desk_frame::price::{amount_question, parse_percent, parse_price};
use domain::Money;
use domain::calendar::Date;
use domain::money::AmountKind;
use pricing::{Benefit, DiscountCode};
use serde::Deserialize;
use std::num::NonZeroU32;
use text::Texts;
use web::field::{Choice, Control, Field};
use web::form_error::Error;

const PERCENT: &str = "percent";
const AMOUNT: &str = "amount";
const FREE_DELIVERY: &str = "free-delivery";

#[derive(Default, Deserialize)]
#[serde(default)]
pub(crate) struct CodeForm {
    /// The name of the code that is edited; empty for a new one.
    pub(super) former: String,
    /// The code as the form first showed it, as JSON; empty for a new one.
    pub(super) shown: String,
    pub(super) name: String,
    benefit: String,
    value: String,
    scope: String,
    minimum: String,
    first_day: String,
    last_day: String,
    max_uses: String,
    /// The [`Self::terms`] that are stored, or about which the page has asked.
    pub(super) confirmed: String,
}

impl CodeForm {
    pub(super) fn from_code(texts: Texts, currency: &str, code: &DiscountCode) -> Self {
        let (benefit, value) = match code.benefit {
            Benefit::Percent(percent) => (PERCENT, percent.to_string()),
            Benefit::Amount(amount) => (AMOUNT, format_price(texts, currency, amount)),
            Benefit::FreeDelivery => (FREE_DELIVERY, String::new()),
        };
        let form = Self {
            former: code.name.to_string(),
            shown: serde_json::json!(code).to_string(),
            name: code.name.to_string(),
            benefit: benefit.into(),
            value,
            scope: scope_value(&code.scope),
            minimum: if code.minimum.is_zero() { String::new() } else { format_price(texts, currency, code.minimum) },
            first_day: day_text(code.days.first),
            last_day: day_text(code.days.last),
            max_uses: code.max_uses.map_or_default(|uses| uses.to_string()),
            confirmed: String::new(),
        };
        Self { confirmed: form.terms(), ..form }
    }

    fn terms(&self) -> String {
        [&self.benefit, &self.value, &self.minimum, &self.max_uses].map(String::as_str).join("/")
    }

    /// Asks once about amounts that look like slips, and about a code with which anyone can get books for next to nothing.
    pub(super) fn confirm(
        &mut self,
        code: DiscountCode,
        texts: Texts,
        currency: &str,
    ) -> Result<DiscountCode, Vec<Error>> {
        let about = |field, kind, amount| Some(Error::in_field(field, amount_question(texts, currency, kind, amount)?));
        let (about_value, is_over_half) = match code.benefit {
            Benefit::Percent(percent) => (None, percent > 50),
            Benefit::Amount(amount) => {
                (about("value", AmountKind::Discount, amount), amount.times(2) > code.minimum.times(1))
            }
            Benefit::FreeDelivery => (None, false),
        };
        let about_uses = (is_over_half && code.max_uses.is_none())
            .then(|| Error::in_field("max_uses", texts.desk_discounts().unlimited_code()));
        let about_minimum = about("minimum", AmountKind::MinimumSpend, code.minimum);
        let questions: Vec<Error> = [about_value, about_minimum, about_uses].into_iter().flatten().collect();
        if questions.is_empty() || self.confirmed == self.terms() {
            return Ok(code);
        }
        self.confirmed = self.terms();
        Err(questions)
    }

    /// Returns the form that adds the code again, and so replaces no other one of its name.
    pub(super) fn into_new(self) -> Self {
        Self { former: String::new(), ..self }
    }

    pub(super) fn pairs(&self) -> [(&'static str, &str); 11] {
        [
            ("former", &self.former),
            ("shown", &self.shown),
            ("name", &self.name),
            ("benefit", &self.benefit),
            ("value", &self.value),
            ("scope", &self.scope),
            ("minimum", &self.minimum),
            ("first_day", &self.first_day),
            ("last_day", &self.last_day),
            ("max_uses", &self.max_uses),
            ("confirmed", &self.confirmed),
        ]
    }

    /// The last day must not be before `earliest`.
    pub(super) fn read(&self, texts: Texts, currency: &str, earliest: Date) -> Result<DiscountCode, Vec<Error>> {
        let name = self.name.parse().map_err(|_| Error::in_field("name", texts.desk_discounts().invalid_code()));
        let benefit = self.read_benefit(texts, currency);
        let scope = read_scope(&self.scope).ok_or_else(|| Error::in_field("scope", texts.desk_books().required()));
        let minimum = match self.minimum.trim() {
            "" => Ok(Money::default()),
            text => parse_price(texts, currency, text).map_err(|message| Error::in_field("minimum", message)),
        };
        let days = read_days(texts, [&self.first_day, &self.last_day], earliest);
        let max_uses = Some(self.max_uses.trim()).filter(|text| !text.is_empty()).map(str::parse::<NonZeroU32>);
        let max_uses =
            max_uses.transpose().map_err(|_| Error::in_field("max_uses", texts.desk_discounts().invalid_uses()));
        match (name, benefit, scope, minimum, days, max_uses) {
            (Ok(name), Ok(benefit), Ok(scope), Ok(minimum), Ok(days), Ok(max_uses)) => Ok(DiscountCode {
                name,
                benefit,
                scope,
                minimum,
                days,
                max_uses: max_uses.map(u32::from),
                balance: None,
            }),
            (name, benefit, scope, minimum, days, max_uses) => {
                let errors = [name.err(), benefit.err(), scope.err(), minimum.err(), days.err(), max_uses.err()];
                Err(errors.into_iter().flatten().collect())
            }
        }
    }

    fn read_benefit(&self, texts: Texts, currency: &str) -> Result<Benefit, Error> {
        let words = texts.desk_discounts();
        let benefit = match self.benefit.as_str() {
            PERCENT => parse_percent(&self.value, 100).map(Benefit::Percent).ok_or_else(|| words.invalid_percent(100)),
            AMOUNT => {
                let amount = parse_price(texts, currency, &self.value).ok().filter(|amount| !amount.is_zero());
                amount.map(Benefit::Amount).ok_or_else(|| words.invalid_amount().into())
            }
            FREE_DELIVERY if self.value.trim().is_empty() => Ok(Benefit::FreeDelivery),
            FREE_DELIVERY => Err(words.needless_value().into()),
            _ => return Err(Error::in_field("benefit", texts.desk_books().required())),
        };
        benefit.map_err(|message| Error::in_field("value", message))
    }

    pub(super) async fn fields(&self, desk: &Desk) -> Vec<Field> {
        let words = desk.texts.desk_discounts();
        let field = |name, label, hint: &str, value: &str| Field {
            hint: hint.into(),
            value: value.into(),
            max: 60,
            ..Field::new(name, label).with_class("half")
        };
        let benefits =
            [(PERCENT, words.by_percent()), (AMOUNT, words.by_amount()), (FREE_DELIVERY, words.free_delivery())];
        let benefits = benefits.map(|(value, label)| Choice::new(value, label));
        let decimal = || Control::Keyboard("decimal");
        let mut fields = vec![
            Field { is_required: true, ..field("name", words.code(), words.code_hint(), &self.name).with_class("") },
            field("benefit", words.benefit(), words.benefit_hint(), "")
                .with_control(Control::from_choices(benefits.into(), &self.benefit)),
            field("value", words.value(), words.value_hint(), &self.value).with_control(decimal()),
            field("scope", words.scope(), words.scope_hint(), "")
                .with_control(Control::Choice(scope_choices(desk, &self.scope).await)),
            Field { is_optional: true, ..field("minimum", words.minimum(), "", &self.minimum).with_control(decimal()) },
        ];
        fields.extend(day_fields(desk.texts, [&self.first_day, &self.last_day]));
        let uses = field("max_uses", words.max_uses(), words.max_uses_hint(), &self.max_uses);
        fields.push(Field { is_optional: true, ..uses.with_control(Control::Keyboard("numeric")) });
        fields
    }
}
