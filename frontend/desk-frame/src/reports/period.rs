//! The period of a report, as it is chosen on the page.

use domain::calendar::{Date, add_days, parse_day};
use order_rules::report::Period;
use serde::Deserialize;
use settings::ShopSettings;
use text::Texts;

/// Days of a report without dates.
const DEFAULT_DAYS: i32 = 30;

/// The query of the page and of its files.
#[derive(Deserialize)]
pub struct ReportQuery {
    pub from: Option<String>,
    pub to: Option<String>,
    /// `2027-01`, in place of both days.
    month: Option<String>,
}

impl ReportQuery {
    /// Returns the period; `None` if a day is invalid or the last comes before the first.
    pub fn period(&self, settings: &ShopSettings) -> Option<Period> {
        let default = last_days(settings, DEFAULT_DAYS);
        if let Some(month) = &self.month {
            let first = parse_day(&format!("{month}-01"))?;
            return Some(Period { first, last: first.last_of_month(), ..default });
        }
        let first = self.from.as_deref().map_or(Some(default.first), parse_day)?;
        let last = self.to.as_deref().map_or(Some(default.last), parse_day)?;
        (first <= last).then_some(Period { first, last, ..default })
    }
}

/// Returns the period of so many days that ends today.
pub fn last_days(settings: &ShopSettings, days: i32) -> Period {
    let last = settings.today();
    Period { first: add_days(last, 1 - days), last, zone: settings.zone().clone() }
}

/// Returns the usual periods: name, first day and last day.
pub fn presets(texts: Texts, today: Date) -> [(String, Date, Date); 7] {
    let words = texts.desk_reports();
    let last_month = add_days(today.first_of_month(), -1);
    let last_year = add_days(today.first_of_year(), -1);
    [
        (texts.desk().today().into(), today, today),
        (words.days(7), add_days(today, -6), today),
        (words.days(DEFAULT_DAYS), add_days(today, 1 - DEFAULT_DAYS), today),
        (words.this_month().into(), today.first_of_month(), today),
        (words.last_month().into(), last_month.first_of_month(), last_month),
        (words.this_year().into(), today.first_of_year(), today),
        (words.last_year().into(), last_year.first_of_year(), last_year),
    ]
}

/// Returns the name of a period that is one whole month.
pub fn month_name(texts: Texts, period: &Period) -> Option<String> {
    let is_month = period.first == period.first.first_of_month() && period.last == period.first.last_of_month();
    period.first.strftime("%Y-%m").to_string().parse().ok().filter(|_| is_month).map(|month| texts.date(month))
}

pub fn days_name(texts: Texts, period: &Period) -> String {
    let [first, last] = [period.first, period.last].map(|day| texts.day(day));
    if first == last { first } else { format!("{first} – {last}") }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn last_month_and_last_year_are_whole() {
        let presets = presets(text::ENGLISH, parse_day("2028-03-31").expect("a day"));
        let days = |index: usize| format!("{} {}", presets[index].1, presets[index].2);
        assert_eq!([days(4), days(6)], ["2028-02-01 2028-02-29", "2027-01-01 2027-12-31"]);
    }
}
