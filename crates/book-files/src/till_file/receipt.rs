//! Finds what each copy on a receipt has cost. A discount on the whole receipt is spread over its articles, by their amounts.

use super::row::{ReceiptDiscount, TillRow};
use domain::Money;
use domain::money::smallest_coin;

/// Returns the articles of one receipt with their prices.
pub(super) fn price(rows: Vec<TillRow>, discount: ReceiptDiscount, currency: &str) -> impl Iterator<Item = TillRow> {
    let unit = smallest_coin(currency);
    // A discount goes against its articles: it is negative on a sale, and positive on a return. Otherwise it is a book's title.
    let has_articles =
        [false, true].map(|is_return| rows.iter().any(|row| !row.names_discount() && row.line.is_return == is_return));
    let is_discount = |row: &TillRow| row.names_discount() && has_articles[usize::from(!row.line.is_return)];
    let (discounts, mut articles): (Vec<TillRow>, Vec<TillRow>) = rows.into_iter().partition(is_discount);
    for is_return in [false, true] {
        let is_reduced = |row: &&mut TillRow| row.line.is_return == is_return && !row.is_tip();
        let mut reduced: Vec<&mut TillRow> = articles.iter_mut().filter(is_reduced).collect();
        let as_rows: u64 = discounts.iter().filter(|row| row.line.is_return != is_return).map(|row| row.cents).sum();
        let as_column = if is_return { 0 } else { unspread_cents(discount, &reduced) };
        spread(as_rows + as_column, &mut reduced, unit);
    }
    articles.into_iter().map(move |mut row| {
        let (cents, copies) = ((row.cents + unit / 2) / unit * unit, u64::from(row.line.copies));
        let each = cents / unit / copies * unit;
        row.line.price = Money::from_cents(each).unwrap_or_default();
        row.line.rest_cents = (cents - each * copies).try_into().unwrap_or(0);
        row
    })
}

/// The part of a receipt's discount that its lines don't have yet. A discount on the postage leaves the subtotal alone.
fn unspread_cents(discount: ReceiptDiscount, rows: &[&mut TillRow]) -> u64 {
    let rest = discount.cents.saturating_sub(rows.iter().map(|row| row.discount_cents).sum());
    let sum: u64 = rows.iter().map(|row| row.cents).sum();
    discount.subtotal_cents.map_or(rest, |subtotal| rest.min(sum.saturating_sub(subtotal)))
}

/// Each row takes its share of what the earlier ones have left, so no cent is lost to rounding.
fn spread(mut cents: u64, rows: &mut [&mut TillRow], unit: u64) {
    let mut sum: u64 = rows.iter().map(|row| row.cents).sum();
    for row in rows.iter_mut().filter(|row| row.cents > 0) {
        let exact = u128::from(cents) * u128::from(row.cents) / u128::from(sum);
        let share = (u64::try_from(exact).unwrap_or(cents) / unit * unit).min(row.cents);
        sum -= row.cents;
        cents -= share;
        row.cents -= share;
    }
}
