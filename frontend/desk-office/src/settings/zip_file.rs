//! Reads the rows of a table of sales tax by ZIP code. This module does no I/O.

use book_files::{ColumnNames, TableRow};
use domain::address::region_code;
use domain::customer::Country;
use domain::tax::TaxRate;
use pricing::{ZipArea, ZipRates};
use settings::zip_table::MAX_CODES;
use std::collections::{BTreeMap, BTreeSet};
use text::Texts;

/// The code, the combined rate, and the state. The first names are those in Avalara's tables.
pub(super) const COLUMNS: ColumnNames<3> = [
    &["zipcode", "zip", "zip5", "postalcode", "postcode", "postcodezip", "zippostcode"],
    &[
        "estimatedcombinedrate",
        "combinedrate",
        "combinedtaxrate",
        "totalrate",
        "totaltaxrate",
        "salestaxrate",
        "taxrate",
        "rate",
    ],
    &["state", "statecode"],
];
/// No combined rate comes near this many percent.
const MAX_PERCENT: f64 = 20.0;
/// The places whose codes can begin with a zero.
const STATES_WITH_ZERO: [&str; 11] = ["AE", "CT", "MA", "ME", "NH", "NJ", "NY", "PR", "RI", "VI", "VT"];

/// Returns the rates, or the lines and faults of the bad rows.
pub(super) fn read(rows: &[TableRow<3>], texts: Texts) -> Result<ZipRates, Vec<(u64, String)>> {
    let plain_numbers = rows.iter().filter_map(|row| number(&row.cells[1])).filter(|number| *number > 0.0);
    let (fractions, percentages): (Vec<f64>, Vec<f64>) = plain_numbers.partition(|number| is_fraction(*number));
    let has_fractions = fractions.len() > percentages.len();
    let has_states = rows.iter().any(|row| !row.cells[2].is_empty());
    let mut rates: BTreeMap<ZipArea, (TaxRate, u64)> = BTreeMap::new();
    let mut faults = Vec::new();
    let mut codes = 0;
    for row in rows {
        let fault = read_row(row, has_fractions, has_states, texts).and_then(|(areas, rate)| {
            codes += areas.len();
            for area in areas {
                let (first_rate, first_line) = *rates.entry(area).or_insert((rate, row.line));
                if first_rate != rate {
                    return Err(texts.zip_tax().second_rate(format!("{:05}", area.code), first_line));
                }
            }
            Ok(())
        });
        faults.extend(fault.err().map(|fault| (row.line, fault)));
        if codes > MAX_CODES {
            return Err(vec![(row.line, texts.zip_tax().too_many_codes(texts.number(MAX_CODES as u64)))]);
        }
    }
    if faults.is_empty() {
        Ok(ZipRates(rates.into_iter().map(|(area, (rate, _))| (area, rate)).collect()))
    } else {
        Err(faults)
    }
}

/// Returns the table after an upload. Publishers have a file for each state, so the codes of other states stay.
pub(super) fn merge(current: &ZipRates, mut upload: ZipRates) -> ZipRates {
    let states: BTreeSet<_> = upload.0.keys().map(|area| area.state).collect();
    if !states.contains(&None) {
        let codes: BTreeSet<u32> = upload.0.keys().map(|area| area.code).collect();
        let stays = |area: &ZipArea| match area.state {
            Some(_) => !states.contains(&area.state),
            None => !codes.contains(&area.code),
        };
        upload.0.extend(current.0.iter().filter(|(area, _)| stays(area)));
    }
    upload
}

fn read_row(
    row: &TableRow<3>,
    has_fractions: bool,
    has_states: bool,
    texts: Texts,
) -> Result<(Vec<ZipArea>, TaxRate), String> {
    let words = texts.zip_tax();
    let [code_text, rate, state] = &row.cells;
    let state = match state.as_str() {
        "" if has_states => return Err(words.no_state().into()),
        "" => None,
        name => Some(region_code(Country::UNITED_STATES, name).ok_or_else(|| words.invalid_state(name))?),
    };
    let fits_state = |code: &u32| *code >= 10_000 || state.is_none_or(|state| STATES_WITH_ZERO.contains(&state));
    let codes = read_codes(code_text).filter(|codes| codes.iter().all(fits_state));
    let areas = codes.ok_or_else(|| words.invalid_code(code_text))?.into_iter().map(|code| ZipArea { code, state });
    Ok((areas.collect(), read_rate(rate, has_fractions, texts)?))
}

/// Reads a code, or a list of codes, ranges such as `53701-53726` and beginnings such as `537*`.
fn read_codes(text: &str) -> Option<Vec<u32>> {
    if let Some(code) = read_code(text) {
        return Some(vec![code]);
    }
    let text = ["...", "…", "–", " to ", " - "].into_iter().fold(text.to_owned(), |text, sign| text.replace(sign, "-"));
    let whole = |text: &str| read_code(text).filter(|_| text.len() == 5);
    let mut codes = Vec::new();
    for entry in text.split([',', ';', ' ', '\n', '|']).filter(|entry| !entry.is_empty()) {
        let (first, last) = match (entry.strip_suffix('*'), entry.split_once('-')) {
            (Some(start), _) if start.len() >= 2 => (whole(&format!("{start:0<5}"))?, whole(&format!("{start:9<5}"))?),
            (None, Some((first, last))) if last.len() == 5 => (whole(first)?, whole(last)?),
            _ => read_code(entry).filter(|_| entry.len() >= 5).map(|code| (code, code))?,
        };
        if last < first || codes.len() > MAX_CODES {
            return None;
        }
        codes.extend(first..=last);
    }
    Some(codes).filter(|codes| !codes.is_empty())
}

/// Reads five digits or ZIP+4, also after a spreadsheet has dropped the zeros in front.
fn read_code(text: &str) -> Option<u32> {
    let mut parts = text.split(['-', ' ']).filter(|part| !part.is_empty());
    let digits = parts.next()?;
    // A range or a list must not count as its first code.
    if parts.next().is_some_and(|plus_four| plus_four.len() != 4) || parts.next().is_some() {
        return None;
    }
    let number: u32 = digits.parse().ok().filter(|_| digits.bytes().all(|byte| byte.is_ascii_digit()))?;
    match digits.len() {
        3..=5 => Some(number),
        8 | 9 => Some(number / 10_000),
        _ => None,
    }
}

/// A number without a percent sign is read like most others in its file: 0.055 and 5.5 are both 5.5 %.
fn read_rate(text: &str, has_fractions: bool, texts: Texts) -> Result<TaxRate, String> {
    let invalid = || texts.zip_tax().invalid_rate(text, MAX_PERCENT);
    let percent = match (text.strip_suffix('%'), number(text)) {
        (Some(percent), _) => number(percent).ok_or_else(invalid)?,
        (None, None) => return Err(invalid()),
        (None, Some(number)) if number > MAX_PERCENT => return Err(invalid()),
        (None, Some(number)) if number > 0.0 && is_fraction(number) != has_fractions => {
            return Err(texts.zip_tax().other_notation(text));
        }
        (None, Some(number)) => number * if has_fractions { 100.0 } else { 1.0 },
    };
    // The small addition rounds a half up, wherever binary fractions have put it.
    format!("{:.3}", percent + 1e-9).parse().ok().filter(|_| percent <= MAX_PERCENT).ok_or_else(invalid)
}

fn number(text: &str) -> Option<f64> {
    text.trim().replace(',', ".").parse().ok().filter(|number| *number >= 0.0)
}

fn is_fraction(number: f64) -> bool {
    number <= MAX_PERCENT / 100.0
}

#[cfg(test)]
mod tests {
    use super::*;
    use book_files::plain_table::{PlainTable, RowFilter};
    use text::ENGLISH;

    fn table(file: &str) -> Result<ZipRates, Vec<(u64, String)>> {
        let table = PlainTable::with_columns(file.as_bytes(), None, COLUMNS, 20).expect("a table");
        read(&table.rows(table.places(COLUMNS), &RowFilter::default()), ENGLISH)
    }

    fn stored(file: &str) -> String {
        let rates = table(file).expect("rates");
        assert_eq!(ZipRates::from_stored(&rates.to_string()).as_ref(), Some(&rates));
        rates.to_string()
    }

    #[test]
    fn rates_and_codes_are_read_as_spreadsheets_save_them() {
        let fractions = "State,ZipCode,StateRate,EstimatedCombinedRate\nMA,2134,0.0625,0.0625\nNM,87102,0.05,0.076875\nOR,97201,0,0\n";
        assert_eq!(stored(fractions), "MA 6.25 02134\nNM 7.688 87102\nOR 0 97201\n");
        assert_eq!(
            stored("Zip;Rate\n501;8,625\n53703-1234;5,5 %\n532021234;7,9"),
            "- 5.5 53703\n- 7.9 53202\n- 8.625 00501\n"
        );
    }

    #[test]
    fn each_bad_row_is_named() {
        let file = "zip,rate,state\n53703,5.5,WI\n53704,5.5,WI\n5370,5.5,WI\n53705,0.055,WI\n53706,55,WI\n53707,,WI\n53708,5,XX\n53703,5,WI";
        let words = ENGLISH.zip_tax();
        let expected = vec![
            (4, words.invalid_code("5370")),
            (5, words.other_notation("0.055")),
            (6, words.invalid_rate("55", 20)),
            (7, words.invalid_rate("", 20)),
            (8, words.invalid_state("XX")),
            (9, words.second_rate("53703", 2)),
        ];
        assert_eq!(table(file), Err(expected));
    }

    #[test]
    fn a_cell_can_have_lists_and_ranges() {
        let count = |text| read_codes(text).map(|codes| codes.len());
        let good = ["53701-53726", "53202 53203", "53202-1234; 53203", "537*", "53701...53703"];
        assert_eq!(good.map(count), [26, 2, 2, 100, 3].map(Some));
        assert_eq!(["53726-53701", "53701-26", "*", "53202 532"].map(count), [None; 4]);
    }

    #[test]
    fn a_file_replaces_only_its_own_states() {
        let current = table("zip,rate,state\n53703,5.5,WI\n53202,5.5,WI\n60601,10.25,IL").expect("rates");
        let after = |file| merge(&current, table(file).expect("rates")).to_string();
        assert_eq!(after("zip,rate,state\n53202,7.9,WI"), "IL 10.25 60601\nWI 7.9 53202\n");
        assert_eq!(after("zip,rate\n53202,7.9"), "- 7.9 53202\n");
        let without_states = table("zip,rate\n53202,5.5\n60601,10.25").expect("rates");
        let upload = table("zip,rate,state\n53202,7.9,WI").expect("rates");
        assert_eq!(merge(&without_states, upload).to_string(), "- 10.25 60601\nWI 7.9 53202\n");
    }
}
