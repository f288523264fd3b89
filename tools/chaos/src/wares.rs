//! The titles of the shop, and what customers buy: scarce titles that many want, a long tail, and titles that only one
//! customer buys.
//!
//! For a title with a single buyer, the correct count is known exactly: the opening stock less this customer's purchases.

use rand::RngExt as _;
use rand::rngs::StdRng;
use rand::seq::IndexedRandom as _;
use std::collections::BTreeMap;
use std::ops::RangeInclusive;

/// Titles that only one customer buys, for each customer.
const OWN_TITLES: u32 = 2;
/// Units of each such title: more than a customer buys in a day, even while most of them belong to lost actors.
const OWN_UNITS: u64 = 50_000_000;
/// The first id of these titles.
const FIRST_OWN: u32 = 1_001;
/// Scarce titles that many customers buy.
const SCARCE: RangeInclusive<u32> = 1..=4;
/// Units of each scarce title in the opening stock and in each delivery.
const SCARCE_UNITS: u64 = 25;
/// The title that a copy of a replica sells or changes, and that no customer buys.
pub(crate) const OF_COPIES: u32 = 5;
/// Titles that only customers who pay online buy. They never sell out.
pub(crate) const PAID_ONLINE: RangeInclusive<u32> = 11..=18;
/// Titles without copies, for which customers wait.
pub(crate) const AWAITED: RangeInclusive<u32> = 21..=25;
/// The one of them whose first day of sale comes in no run.
pub(crate) const PREORDERED: u32 = 25;
/// The title that only the holders of gift cards buy. It never sells out.
pub(crate) const WITH_CARDS: u32 = 26;
pub(crate) const SUPPLIER: &str = "Wholesale";
/// The price of every title that customers buy.
pub(crate) const PRICE_CENTS: u64 = 1_250;
/// Titles with a few units at a time.
const TAIL: RangeInclusive<u32> = 101..=400;
const TAIL_UNITS: u64 = 3;
/// Those among them that have a single copy, which only one catalog can hold.
const SINGLE_COPIES: RangeInclusive<u32> = 201..=400;

/// Returns the opening stock for a number of customers.
pub(crate) fn stock(customers: u32) -> BTreeMap<u32, u64> {
    let hot = SCARCE.map(|item| (item, SCARCE_UNITS));
    let tail = TAIL.map(|item| (item, delivery(item)));
    let own = (0..customers).flat_map(own).chain(PAID_ONLINE).chain([WITH_CARDS]).map(|item| (item, OWN_UNITS));
    hot.chain(tail).chain(AWAITED.map(|item| (item, 0))).chain(own).chain([(OF_COPIES, OWN_UNITS)]).collect()
}

/// Whether the orders of a title are not in the ledger, and have checks of their own.
pub(crate) fn is_judged_apart(item: u32) -> bool {
    AWAITED.contains(&item) || item == WITH_CARDS
}

/// Returns the titles that only this customer buys.
pub(crate) fn own(customer: u32) -> impl Iterator<Item = u32> {
    (0..OWN_TITLES).map(move |nth| FIRST_OWN + customer * OWN_TITLES + nth)
}

/// Returns the only customer who buys this title, if it has one.
pub(crate) fn owner(item: u32) -> Option<u32> {
    item.checked_sub(FIRST_OWN).map(|index| index / OWN_TITLES)
}

/// Whether more units of a title are delivered when it is sold out.
pub(crate) fn is_delivered(item: u32) -> bool {
    SCARCE.contains(&item) || TAIL.contains(&item)
}

/// Returns the units in one delivery of a title.
pub(crate) fn delivery(item: u32) -> u64 {
    if SCARCE.contains(&item) {
        SCARCE_UNITS
    } else if SINGLE_COPIES.contains(&item) {
        1
    } else {
        TAIL_UNITS
    }
}

/// Whether this customer buys only its own titles and stays with one frontend. Such a customer can buy as long as any
/// purchase is possible.
pub(crate) fn is_a_regular(customer: u32) -> bool {
    customer % 4 < 2
}

/// Returns the next title and quantity that this customer buys.
pub(crate) fn wish(customer: u32, random: &mut StdRng) -> (u32, u32) {
    match random.random_range(0..10) {
        6..8 if !is_a_regular(customer) => (random.random_range(SCARCE), random.random_range(1..=2)),
        8.. if !is_a_regular(customer) => (random.random_range(TAIL), 1),
        _ => {
            let own: Vec<u32> = own(customer).collect();
            (own.choose(random).copied().unwrap_or(FIRST_OWN), 1)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use rand::SeedableRng as _;

    #[test]
    fn customers_choose_titles_in_stock_and_never_those_of_another_customer() {
        let (stock, mut random) = (stock(5), StdRng::seed_from_u64(1));
        for _ in 0..500 {
            let (item, quantity) = wish(3, &mut random);
            assert!(stock.contains_key(&item), "{item}");
            assert!(owner(item).is_none_or(|owner| owner == 3) && quantity > 0, "{item}");
        }
    }
}
