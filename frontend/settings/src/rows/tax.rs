//! The tax rates as rows.

use super::{CellError, CellErrors, Column, Row};
use super::{ORIGIN, UNTAXED_DELIVERY};
use crate::tax_rates::line::{rate_as_fraction, read_line};
use crate::typed;
use domain::calendar::parse_day;
use domain::customer::Country;
use domain::tax::{Exemption, TaxClass, TaxRate};
use pricing::{Destination, RateLine, Start};
use std::collections::BTreeSet;
use text::Texts;

/// The value of [`Column::Class`] for the class that [`Column::NewClass`] names. No class can have this name.
pub const NEW_CLASS: &str = "+";

pub(super) fn to_rows(text: &str, texts: Texts) -> Option<Vec<Row>> {
    typed::lines(text).map(|line| read_line(line, texts).ok().map(|line| to_row(&line, texts))).collect()
}

fn to_row(line: &RateLine, texts: Texts) -> Row {
    let mut rate = line.tax.rate.to_string().replace('.', texts.formats().decimal_separator());
    // The sign says that a rate below 1 is meant.
    if (1..1000).contains(&line.tax.rate.thousandths()) && rate_as_fraction(line).is_none() {
        rate.push_str(" %");
    }
    let start = match line.start {
        Start::Always => String::new(),
        Start::Unclear => line.text.split(' ').skip_while(|word| !typed::is_from(word)).skip(1).take(1).collect(),
        Start::Day(day) => day.to_string(),
    };
    Row::default()
        .with(Column::Place, &line.place.to_string())
        .with(Column::Class, if line.class.is_books() { "" } else { line.class.as_str() })
        .with(Column::Rate, &rate)
        .with(Column::Reason, line.tax.exemption.map_or("", Exemption::as_str))
        .with(Column::Start, &start)
        .with(Column::TaxedAddress, if line.is_by_origin { ORIGIN } else { "" })
        .with(Column::DeliveryTax, if line.is_delivery_untaxed { UNTAXED_DELIVERY } else { "" })
}

pub(super) fn to_lines(rows: &[(usize, &Row)], texts: Texts, errors: &mut CellErrors) -> Vec<String> {
    let mut seen = BTreeSet::new();
    let mut lines = Vec::new();
    for &(index, row) in rows {
        let Some(line) = read_row(index, row, texts, errors) else { continue };
        if let Some(percent) = rate_as_fraction(&line) {
            errors.add(index, Column::Rate, &texts.setup().rate_as_fraction(percent, line.tax.rate));
        }
        if !seen.insert((line.place.to_string(), line.class.clone(), line.start)) {
            errors.add(index, Column::Class, texts.setup().second_rate());
        }
        if lines.iter().any(|other| line.contradicts(other)) {
            errors.add(index, Column::TaxedAddress, texts.rates().other_choices());
        }
        lines.push(line);
    }
    lines.into_iter().map(|line| line.text).collect()
}

/// Returns the question about a row that begins to tax the whole United States. `shown` is the text that the page showed.
pub fn nationwide_rate(shown: &str, rows: &[Row], texts: Texts) -> Option<CellError> {
    let is_nationwide = |row: &Row| {
        let line = read_row(0, row, texts, &mut CellErrors::default());
        line.is_some_and(|line| {
            line.place == Destination::new(Country::UNITED_STATES, None) && line.tax.rate != TaxRate::ZERO
        })
    };
    if to_rows(shown, texts).unwrap_or_default().iter().any(is_nationwide) {
        return None;
    }
    let row = rows.iter().position(is_nationwide)?;
    Some(CellError { row, column: Column::Place, message: texts.rates().nationwide().into() })
}

fn read_row(index: usize, row: &Row, texts: Texts, errors: &mut CellErrors) -> Option<RateLine> {
    let words = texts.setup();
    let place = errors.require(read_place(row.get(Column::Place), texts), index, Column::Place, words.choose_country());
    let (class_column, class) = match row.get(Column::Class) {
        "" => (Column::Class, Some(TaxClass::BOOKS)),
        NEW_CLASS => (Column::NewClass, row.get(Column::NewClass).parse().ok()),
        name => (Column::Class, name.parse().ok()),
    };
    let class = errors.require(class, index, class_column, words.no_class());
    let percent = row.get(Column::Rate);
    let rate = percent.trim_end_matches('%').trim().replace(',', ".").parse::<TaxRate>().ok();
    let rate = errors.require(rate, index, Column::Rate, words.no_percentage());
    let reason = match row.get(Column::Reason) {
        "" => Some(""),
        _ if rate.is_some_and(|rate| rate != TaxRate::ZERO) => None,
        name => name.parse().ok().map(Exemption::as_str),
    };
    let reason = errors.require(reason, index, Column::Reason, words.reason_needs_zero());
    let start = match row.get(Column::Start) {
        "" => Some(String::new()),
        day => parse_day(day).map(|day| format!("from {day}")),
    };
    let start = errors.require(start, index, Column::Start, words.no_day());

    let (place, class, rate, reason, start) = (place?, class?, rate?, reason?, start?);
    let rate = format!("{rate}{}", if percent.ends_with('%') { "%" } else { "" });
    let class_name = if class.is_books() { "" } else { class.as_str() };
    // The page hides these choices for other places.
    let is_state = place.country == Country::UNITED_STATES && place.region.is_some();
    let rule = |column, word| if is_state && row.get(column) == word { word } else { "" };
    let (origin, delivery) = (rule(Column::TaxedAddress, ORIGIN), rule(Column::DeliveryTax, UNTAXED_DELIVERY));
    let text = typed::lines(&format!("{place} {class_name} {rate} {reason} {start} {origin} {delivery}")).next()?;
    // A class that is named like a state would be read as that state.
    let line = read_line(text, texts).ok().filter(|line| line.place == place && line.class == class);
    errors.require(line, index, class_column, words.no_class())
}

fn read_place(text: &str, texts: Texts) -> Option<Destination> {
    let (country, region) = text.split_once('-').map_or((text, None), |(country, region)| (country, Some(region)));
    let country = typed::country(country, texts).ok()?;
    let region = region.map(|region| typed::region(country, region, texts)).transpose().ok()?;
    Some(Destination::new(country, region.as_deref()))
}
