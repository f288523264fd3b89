//! Formats the figures of a part as a Markdown table, and places it between two marks of a page.
//!
//! The text outside of the marks is not changed.

use crate::error::BenchError;
use crate::figures::{Figure, Part, Unit};
use crate::stats::median;
use std::collections::BTreeMap;
use std::fmt::Write;

const END: &str = "<!-- end -->";

/// Returns the table without the marks.
pub(crate) fn table(part: &Part) -> String {
    let mut text = String::from("| | ratio | range | shop | reference |\n|---|--:|:-:|--:|---|\n");
    for figure in &part.figures {
        writeln!(text, "{}", row(figure)).expect("writing to a String can't fail");
    }
    text
}

/// Says how and on which machine the parts were measured: in one sentence if they agree, else in one for each group.
pub(crate) fn conditions<'a>(parts: impl IntoIterator<Item = &'a Part>) -> String {
    let mut groups: BTreeMap<String, Vec<&str>> = BTreeMap::new();
    for Part { name, rounds, seconds, machine, .. } in parts {
        let medians = if *rounds == 1 { "One round".to_owned() } else { format!("Medians of {rounds} rounds") };
        groups.entry(format!("{medians}, {seconds} s a measurement, on {machine}")).or_default().push(name);
    }
    let is_uniform = groups.len() == 1;
    let sentences = groups.iter().map(|(conditions, names)| {
        if is_uniform { format!("{conditions}.") } else { format!("- {conditions}: {}.", names.join(", ")) }
    });
    sentences.collect::<Vec<_>>().join("\n")
}

fn begin_mark(name: &str) -> String {
    format!("<!-- figures: {name} -->")
}

/// Returns `page` with an empty section for `name` at its end, unless it has a mark for that name.
pub(crate) fn with_marks(page: String, name: &str) -> String {
    let begin = begin_mark(name);
    if page.contains(&begin) { page } else { format!("{page}\n## {name}\n\n{begin}\n{END}\n") }
}

/// Returns `page` with the table of `name` between its marks.
pub(crate) fn placed(page: &str, name: &str, table: &str) -> Result<String, BenchError> {
    let begin = begin_mark(name);
    let missing = || BenchError::new(format!("the page has no `{begin}` … `{END}`: put them where the table belongs"));
    let (before, rest) = page.split_once(&begin).ok_or_else(missing)?;
    let (inside, after) = rest.split_once(END).ok_or_else(missing)?;
    if inside.contains("<!-- figures: ") {
        return Err(missing());
    }
    Ok(format!("{before}{begin}\n\n{}\n\n{END}{after}", table.trim_end()))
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

    const PAGE: &str = "Before.\n\n<!-- figures: reads -->\nold\n<!-- end -->\n\nBetween.\n\n<!-- figures: sale -->\n<!-- end -->\nAfter.\n";

    #[test]
    fn only_the_table_of_that_name_is_replaced() {
        let page = placed(PAGE, "sale", "| new |\n").expect("there is a place");
        let expected = PAGE.replace("sale -->\n<!-- end", "sale -->\n\n| new |\n\n<!-- end");
        assert_eq!(page, expected);
        assert_eq!(placed(&page, "sale", "| new |\n").expect("again"), page, "writing it twice changes nothing");
    }

    #[test]
    fn a_page_without_the_place_or_with_an_open_one_is_left_alone() {
        assert!(placed(PAGE, "cache", "x").expect_err("no place").to_string().contains("figures: cache"));
        let open = PAGE.replacen("<!-- end -->", "", 1);
        assert!(placed(&open, "reads", "x").is_err(), "the next table's end is not this one's");
    }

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
