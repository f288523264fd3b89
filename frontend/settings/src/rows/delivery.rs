//! The prices of deliveries as rows.

use super::{CellErrors, Column, Row};
use crate::delivery::read_costs;
use crate::typed;
use domain::Money;
use domain::customer::Country;
use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use text::Texts;
use text::typed_amounts::parse_amount;

pub(super) fn to_rows(text: &str, currency: &str, texts: Texts) -> Option<Vec<Row>> {
    let amount = |amount: Money| texts.typed_amount(amount.cents().into(), currency);
    let mut rows = Vec::new();
    for cost in read_costs(text, texts).ok()?.all() {
        let row =
            |price| Row::default().with(Column::Country, cost.country.as_str()).with(Column::Price, &amount(price));
        // Of two prices from the same total, the last one applies.
        let mut steps: BTreeMap<Money, Money> = cost.tariff.steps.iter().copied().collect();
        let free_from = steps.last_entry().filter(|last| last.get().is_zero()).map(|last| last.remove_entry().0);
        rows.push(row(cost.tariff.price).with(Column::FreeFrom, &free_from.map(amount).unwrap_or_default()));
        rows.extend(steps.into_iter().map(|(minimum, price)| row(price).with(Column::Minimum, &amount(minimum))));
    }
    Some(rows)
}

/// The prices of a country.
struct Prices {
    country: Country,
    first_row: usize,
    /// The prices by the least total of the goods; `None` is any order.
    by_minimum: BTreeMap<Option<Money>, Money>,
}

pub(super) fn to_lines(rows: &[(usize, &Row)], currency: &str, texts: Texts, errors: &mut CellErrors) -> Vec<String> {
    let words = texts.setup();
    let no_amount = words.no_amount(texts.typed_amount(1200, currency));
    let mut countries: Vec<Prices> = Vec::new();
    for &(index, row) in rows {
        let country = typed::country(row.get(Column::Country), texts).ok();
        let country = errors.require(country, index, Column::Country, words.choose_country());
        let mut amount = |column| {
            let text = row.get(column);
            if text.is_empty() && column != Column::Price {
                return Some(None);
            }
            let amount = parse_amount(text, currency).or_else(|| typed::amount(text));
            errors.require(amount, index, column, &no_amount).map(Some)
        };
        let amounts = (amount(Column::Price), amount(Column::Minimum), amount(Column::FreeFrom));
        let (Some(country), (Some(Some(price)), Some(minimum), Some(free_from))) = (country, amounts) else { continue };
        let position = countries.iter().position(|prices| prices.country == country).unwrap_or_else(|| {
            countries.push(Prices { country, first_row: index, by_minimum: BTreeMap::new() });
            countries.len() - 1
        });
        let free = free_from.map(|total| (Column::FreeFrom, Some(total), Money::default()));
        for (column, minimum, price) in std::iter::once((Column::Minimum, minimum, price)).chain(free) {
            match countries[position].by_minimum.entry(minimum) {
                Entry::Vacant(entry) => {
                    entry.insert(price);
                }
                Entry::Occupied(entry) if *entry.get() == price && column == Column::FreeFrom => (),
                Entry::Occupied(_) => errors.add(index, column, words.second_price()),
            }
        }
    }
    // A row with an error may be the one for any order.
    if errors.0.is_empty() {
        for prices in countries.iter().filter(|prices| !prices.by_minimum.contains_key(&None)) {
            errors.add(prices.first_row, Column::Minimum, words.no_base_price());
        }
    }
    countries.iter().map(line).collect()
}

fn line(prices: &Prices) -> String {
    let part = |(minimum, price): (&Option<Money>, &Money)| match minimum {
        Some(minimum) => format!("{price} from {minimum}"),
        None => price.to_string(),
    };
    format!("{} {}", prices.country, prices.by_minimum.iter().map(part).collect::<Vec<_>>().join("; "))
}
