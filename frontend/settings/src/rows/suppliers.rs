//! The suppliers as rows, and as the lines of their setting.

use super::{CellErrors, Column, Row, Table};
use domain::supplier::Supplier;
use std::collections::BTreeMap;
use text::Texts;

const MAX_WORKING_DAYS: u8 = 250;

/// Reads the setting's text. The error is that of the first wrong field.
pub(crate) fn read(text: &str, texts: Texts) -> Result<Vec<Supplier>, String> {
    let rows = to_rows(text);
    let mut errors = CellErrors::default();
    let suppliers = parse(&rows.iter().enumerate().collect::<Vec<_>>(), texts, &mut errors);
    errors.0.into_iter().next().map_or(Ok(suppliers), |error| Err(error.message))
}

pub(super) fn to_rows(text: &str) -> Vec<Row> {
    let columns = Table::Suppliers.columns();
    let row = |line: &str| {
        columns
            .iter()
            .zip(line.splitn(columns.len(), ';'))
            .fold(Row::default(), |row, (column, cell)| row.with(*column, cell))
    };
    let with_origin = |row: Row| row.clone().with(Column::Origin, row.get(Column::Name));
    text.lines().map(row).filter(|row| !row.is_blank()).map(with_origin).collect()
}

/// Returns the [`Column::Origin`] of each row by its name.
pub fn supplier_origins(rows: &[Row]) -> BTreeMap<String, String> {
    rows.iter().map(|row| (row.get(Column::Name).to_owned(), row.get(Column::Origin).to_owned())).collect()
}

pub(super) fn to_lines(rows: &[(usize, &Row)], texts: Texts, errors: &mut CellErrors) -> Vec<String> {
    for (index, _) in rows.iter().filter(|(_, row)| is_wrong_email(row.get(Column::Email))) {
        errors.add(*index, Column::Email, texts.desk_supply().invalid_email());
    }
    let line = |one: &Supplier| format!("{}; {}; {}; {}", one.name, one.email, one.cut_off_text(), one.working_days);
    parse(rows, texts, errors).iter().map(line).collect()
}

/// Whether an address must not be saved. [`read`] accepts it, because the mail library may have been less strict when it was stored.
pub(crate) fn is_wrong_email(email: &str) -> bool {
    !email.is_empty() && (!mail::is_address(email) || email.contains(';'))
}

fn parse(rows: &[(usize, &Row)], texts: Texts, errors: &mut CellErrors) -> Vec<Supplier> {
    let words = texts.desk_supply();
    let mut suppliers: Vec<Supplier> = Vec::new();
    for &(index, row) in rows {
        let name = row.get(Column::Name);
        if !(1..=Supplier::MAX_NAME).contains(&name.chars().count())
            || name.contains(|letter: char| letter == ';' || letter.is_control())
            || suppliers.iter().any(|other| other.is_named(name))
        {
            errors.add(index, Column::Name, words.invalid_name());
        }
        let cut_off = Some(row.get(Column::CutOff)).filter(|text| !text.is_empty());
        let cut_off =
            cut_off.and_then(|text| errors.require(parse_time(text), index, Column::CutOff, words.invalid_cut_off()));
        let days = crate::typed::number(row.get(Column::WorkingDays)).filter(|days| *days <= MAX_WORKING_DAYS);
        let working_days = errors.require(days, index, Column::WorkingDays, words.invalid_days()).unwrap_or_default();
        suppliers.push(Supplier {
            name: name.into(),
            email: row.get(Column::Email).into(),
            cut_off,
            working_days,
            former_names: Vec::new(),
        });
    }
    suppliers
}

/// Reads `17:00`, `17.30 Uhr` or `5 pm`.
fn parse_time(text: &str) -> Option<(i8, i8)> {
    let text = text.to_lowercase();
    let (digits, unit) = text.split_at(text.find(char::is_alphabetic).unwrap_or(text.len()));
    let (hour, minute) = digits.trim().split_once([':', '.']).unwrap_or((digits.trim(), "0"));
    let hour: i8 = hour.parse().ok().filter(|hour| (0..24).contains(hour))?;
    let hour = match unit.replace('.', "").as_str() {
        "" | "h" | "uhr" => hour,
        "am" => hour % 12,
        "pm" => hour % 12 + 12,
        _ => return None,
    };
    Some((hour, minute.parse().ok().filter(|minute| (0..60).contains(minute))?))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_cut_off_is_read_as_people_type_it() {
        let times = ["17", "17.30 Uhr", "5 p.m.", "12 pm", "24:00", "soon"].map(parse_time);
        assert_eq!(times, [Some((17, 0)), Some((17, 30)), Some((17, 0)), Some((12, 0)), None, None]);
    }
}
