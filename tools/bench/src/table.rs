//! Formats the figures of a part as a Markdown table.

use crate::figures::{Figure, Unit};
use crate::stats::median;
use std::fmt::Write;

pub(crate) fn table(figures: &[Figure]) -> String {
    let mut text = String::from("| | ratio | range | shop | reference |\n|---|--:|:-:|--:|---|\n");
    for figure in figures {
        writeln!(text, "{}", row(figure)).expect("writing to a String can't fail");
    }
    text
}

fn row(figure: &Figure) -> String {
    let shop = format_value(figure.unit, median(&figure.shop));
    let values = figure.ratios_or_values();
    let range = |unit| {
        let least = values.iter().copied().reduce(f64::min);
        let most = values.iter().copied().reduce(f64::max);
        if values.len() < 2 {
            String::new()
        } else {
            format!("{} to {}", format_value(unit, least), format_value(unit, most))
        }
    };
    let (ratio, range, beside) = match &figure.reference {
        Some(reference) => {
            let value = format_value(figure.unit, median(&reference.values));
            let ratio = format_value(Unit::Share, median(&values));
            (ratio, range(Unit::Share), format!("{}: {value}", reference.name))
        }
        None => (String::new(), range(figure.unit), String::new()),
    };
    format!("| {} | {ratio} | {range} | {shop} | {beside} |", figure.what)
}

fn format_value(unit: Unit, value: Option<f64>) -> String {
    let Some(value) = value else { return "–".to_owned() };
    match unit {
        Unit::PerSecond => format!("{}/s", thousands(value)),
        Unit::Milliseconds if value < 10.0 => format!("{value:.2} ms"),
        Unit::Milliseconds => format!("{value:.0} ms"),
        Unit::Seconds => format!("{value:.1} s"),
        Unit::Mebibytes if value < 10.0 => format!("{value:.1} MiB"),
        Unit::Mebibytes => format!("{value:.0} MiB"),
        Unit::Count => thousands(value),
        Unit::Mean => format!("{value:.1}"),
        Unit::Share if value < 10.0 => format!("{value:.2}"),
        Unit::Share => format!("{value:.0}"),
    }
}

/// Formats a whole number with thousands separators.
fn thousands(value: f64) -> String {
    let digits = format!("{value:.0}");
    let mut text = String::new();
    for (index, digit) in digits.chars().enumerate() {
        if index > 0 && (digits.len() - index).is_multiple_of(3) {
            text.push(',');
        }
        text.push(digit);
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_row_shows_the_ratio_its_range_and_both_medians() {
        let figure =
            Figure::beside("lookup", Unit::PerSecond, vec![19_000.0, 9_900.0], "bare", vec![20_000.0, 9_000.0]);
        let row = row(&figure);
        assert_eq!(row, "| lookup | 1.02 | 0.95 to 1.10 | 14,450/s | bare: 14,500/s |");
    }

    #[test]
    fn numbers_read_well_whatever_their_size() {
        assert_eq!(thousands(1_234_567.0), "1,234,567");
        assert_eq!(thousands(999.6), "1,000");
        assert_eq!(format_value(Unit::Milliseconds, Some(3.456)), "3.46 ms");
        assert_eq!(format_value(Unit::Milliseconds, Some(34.56)), "35 ms");
        assert_eq!(format_value(Unit::Count, None), "–");
    }
}
