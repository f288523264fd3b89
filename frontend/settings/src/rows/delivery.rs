//! The delivery rates as rows. Rows with the same country and name are the prices of one rate.

use super::{CellErrors, Column, ONLY_BOOKS, Row};
use crate::delivery::{days_text, line, read_codes, read_days, read_name, read_rates};
use crate::typed;
use domain::Money;
use domain::billing::Tariff;
use pricing::DeliveryRate;
use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use text::Texts;
use text::typed_amounts::parse_amount;

pub(super) fn to_rows(text: &str, currency: &str, texts: Texts) -> Option<Vec<Row>> {
    let amount = |amount: Money| texts.typed_amount(amount.cents().into(), currency);
    let mut rows = Vec::new();
    for rate in read_rates(text, texts).ok()?.all() {
        let named = Row::default().with(Column::Country, rate.country.as_str()).with(Column::RateName, &rate.name);
        let row = |price| named.clone().with(Column::Price, &amount(price));
        // Of two prices from the same total, the last one applies.
        let mut steps: BTreeMap<Money, Money> = rate.tariff.steps.iter().copied().collect();
        let free_from = steps.last_entry().filter(|last| last.get().is_zero()).map(|last| last.remove_entry().0);
        rows.push(
            row(rate.tariff.price)
                .with(Column::FreeFrom, &free_from.map_or_default(amount))
                .with(Column::Days, &rate.days.map_or_default(days_text))
                .with(Column::Goods, if rate.is_only_for_books { ONLY_BOOKS } else { "" })
                .with(Column::PostalCodes, &rate.postal_codes.join(", ")),
        );
        rows.extend(steps.into_iter().map(|(minimum, price)| row(price).with(Column::Minimum, &amount(minimum))));
    }
    Some(rows)
}

/// A rate whose rows are being read.
struct Prices {
    /// The rate without its prices.
    rate: DeliveryRate,
    first_row: usize,
    /// The prices by the least total of the goods; `None` is any order.
    by_minimum: BTreeMap<Option<Money>, Money>,
}

pub(super) fn to_lines(rows: &[(usize, &Row)], currency: &str, texts: Texts, errors: &mut CellErrors) -> Vec<String> {
    let words = texts.setup();
    let no_amount = words.no_amount(texts.typed_amount(1200, currency));
    let mut rates: Vec<Prices> = Vec::new();
    for &(index, row) in rows {
        let rate = read_details(index, row, texts, errors);
        let mut amount = |column| {
            let text = row.get(column);
            if text.is_empty() && column != Column::Price {
                return Some(None);
            }
            let amount = parse_amount(text, currency).or_else(|| typed::is_free(text).then(Money::default));
            errors.require(amount, index, column, &no_amount).map(Some)
        };
        let amounts = (amount(Column::Price), amount(Column::Minimum), amount(Column::FreeFrom));
        let (Some(rate), (Some(Some(price)), Some(minimum), Some(free_from))) = (rate, amounts) else { continue };
        let is_same = |prices: &Prices| prices.rate.country == rate.country && prices.rate.is_named(&rate.name);
        let position = rates.iter().position(is_same).unwrap_or_else(|| {
            rates.push(Prices { rate: rate.clone(), first_row: index, by_minimum: BTreeMap::new() });
            rates.len() - 1
        });
        if let Some(column) = add_details(&mut rates[position].rate, rate) {
            errors.add(index, column, texts.rates().other_details());
        }
        let free = free_from.map(|total| (Column::FreeFrom, Some(total), Money::default()));
        for (column, minimum, price) in std::iter::once((Column::Minimum, minimum, price)).chain(free) {
            match rates[position].by_minimum.entry(minimum) {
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
        for prices in &rates {
            let is_one_of_several = rates.iter().filter(|other| other.rate.country == prices.rate.country).count() > 1;
            if is_one_of_several && prices.rate.name.is_empty() {
                errors.add(prices.first_row, Column::RateName, texts.rates().needs_name());
            } else if !prices.by_minimum.contains_key(&None) {
                errors.add(prices.first_row, Column::Minimum, words.no_base_price());
            }
        }
    }
    rates.into_iter().map(|prices| line(&with_prices(prices))).collect()
}

/// Reads the fields of a row that are no amounts.
fn read_details(index: usize, row: &Row, texts: Texts, errors: &mut CellErrors) -> Option<DeliveryRate> {
    let country = typed::country(row.get(Column::Country), texts).ok();
    let country = errors.require(country, index, Column::Country, texts.setup().choose_country())?;
    let name = errors.check(read_name(row.get(Column::RateName), texts), index, Column::RateName);
    let days = Some(row.get(Column::Days)).filter(|text| !text.is_empty()).map(|text| read_days(text, texts));
    let days = errors.check(days.transpose(), index, Column::Days);
    let codes = errors.check(read_codes(country, row.get(Column::PostalCodes), texts), index, Column::PostalCodes);
    Some(DeliveryRate {
        name: name?,
        days: days?,
        is_only_for_books: row.get(Column::Goods) == ONLY_BOOKS,
        postal_codes: codes?,
        ..DeliveryRate::new(country, Tariff::default())
    })
}

/// Adds what a further row says about a rate. Returns a column in which it contradicts the earlier rows.
fn add_details(rate: &mut DeliveryRate, row: DeliveryRate) -> Option<Column> {
    rate.is_only_for_books |= row.is_only_for_books;
    if row.days.is_some_and(|days| *rate.days.get_or_insert(days) != days) {
        return Some(Column::Days);
    }
    if rate.postal_codes.is_empty() {
        rate.postal_codes = row.postal_codes;
        return None;
    }
    (!row.postal_codes.is_empty() && row.postal_codes != rate.postal_codes).then_some(Column::PostalCodes)
}

fn with_prices(Prices { rate, by_minimum, .. }: Prices) -> DeliveryRate {
    let price = by_minimum.get(&None).copied().unwrap_or_default();
    let steps = by_minimum.into_iter().filter_map(|(minimum, price)| Some((minimum?, price))).collect();
    DeliveryRate { tariff: Tariff { price, steps }, ..rate }
}
