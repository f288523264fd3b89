//! The first and the last day of a sale or a discount code, as a form has them. This module does no I/O.

use domain::calendar::{Date, parse_day};
use domain::promotion::Days;
use text::Texts;
use web::field::{Control, Field};
use web::form_error::Error;

const FIRST: &str = "first_day";
const LAST: &str = "last_day";

pub(crate) fn day_text(day: Option<Date>) -> String {
    day.map_or_default(|day| day.to_string())
}

/// Reads both days. The last one must not be before `earliest`.
pub(crate) fn read_days(texts: Texts, [first, last]: [&str; 2], earliest: Date) -> Result<Days, Error> {
    let day = |name, text: &str| {
        let invalid = || Error::in_field(name, texts.desk_supply().no_day());
        (!text.trim().is_empty()).then(|| parse_day(text).ok_or_else(invalid)).transpose()
    };
    let days = Days { first: day(FIRST, first)?, last: day(LAST, last)? };
    match days.last {
        Some(last) if days.first.is_some_and(|first| last < first) => {
            Err(Error::in_field(LAST, texts.desk_discounts().last_day_is_early()))
        }
        Some(last) if last < earliest => Err(Error::in_field(LAST, texts.desk_discounts().last_day_is_past())),
        Some(_) | None => Ok(days),
    }
}

pub(crate) fn day_fields(texts: Texts, [first, last]: [&str; 2]) -> [Field; 2] {
    let words = texts.desk_discounts();
    let field = |name, label, hint: &str, value: &str| Field {
        hint: hint.into(),
        value: value.into(),
        is_optional: true,
        ..Field::new(name, label).with_class("half").with_control(Control::Day)
    };
    [
        field(FIRST, words.first_day(), words.first_day_hint(), first),
        field(LAST, words.last_day(), words.last_day_hint(), last),
    ]
}
