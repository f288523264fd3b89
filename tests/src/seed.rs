//! Opening stock as CSV files for `catalog init` and `catalog import`.

use std::collections::BTreeMap;

/// The columns in order.
pub const HEADER: &str = "id,title,authors,year,language,topic,price,units";

/// The opening stock of a new shop.
pub const SAMPLES: &str = include_str!("../../catalog/seed/books.csv");

/// Returns the first 40 sample books. A shop starts with about a quarter less work than with all of them.
pub fn few_samples() -> String {
    first_samples(40)
}

/// Returns an opening stock of one sample book.
pub fn one_sample() -> String {
    first_samples(1)
}

fn first_samples(count: usize) -> String {
    SAMPLES.lines().take(1 + count).flat_map(|line| [line, "\n"]).collect()
}

/// Returns a CSV file of invented books, with these ids and units.
pub fn books(stock: impl IntoIterator<Item = (u32, u64)>) -> String {
    let rows = stock
        .into_iter()
        .map(|(id, units)| format!("{id},Title {id},Author {id},1900,en,topic {},12.50,{units}\n", id % 10));
    format!("{HEADER}\n{}", rows.collect::<String>())
}

/// Returns the units of each book in a CSV file.
///
/// # Panics
/// If a row has no id or no units.
pub fn units(csv: &str) -> BTreeMap<u32, u64> {
    let number = |field: Option<&str>| field.and_then(|text| text.trim().parse::<u64>().ok());
    let rows = csv.lines().skip(1).filter(|line| !line.is_empty());
    rows.map(|row| {
        let id = number(row.split(',').next()).and_then(|id| u32::try_from(id).ok());
        let units = number(row.rsplit(',').next());
        id.zip(units).unwrap_or_else(|| panic!("not a row of a book: {row}"))
    })
    .collect()
}

/// Returns the units of each book in [`few_samples`].
pub fn opening_units() -> BTreeMap<u32, u64> {
    units(&few_samples())
}
