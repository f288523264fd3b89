//! Durability: every confirmed order is on every order replica, with the same id, title and units, and can be found by the
//! number that the buyer was given.

use super::{Case, Verdict};
use std::collections::BTreeMap;
use uuid::Uuid;

const PRESENT: &str = "every order replica has every confirmed order, with its title and units";
const NUMBERS: &str = "every order replica finds each order by the number that the customer got";
const TABLES: &str = "the tables of every replica match its journals";

pub(super) fn judge(case: &Case, verdict: &mut Verdict) {
    let confirmed: Vec<_> = case.purchases().into_values().filter(|purchase| !purchase.confirmed.is_empty()).collect();
    let (mut missing, mut astray, mut aliases) = (Vec::new(), Vec::new(), 0);
    for view in &case.closing.orders {
        let (at, rows) = (view.replica, view.rows.iter().map(|row| (row.uuid, row)).collect::<BTreeMap<Uuid, _>>());
        for (purchase, (uuid, number)) in confirmed
            .iter()
            .flat_map(|purchase| purchase.confirmed.iter().map(move |confirmation| (purchase, *confirmation)))
        {
            let Some(row) = rows.get(&uuid) else {
                missing.push(format!("{at} lacks order {uuid}, confirmed with number {number}"));
                continue;
            };
            let (bought, listed) = ((purchase.item, purchase.quantity), (row.item, row.quantity));
            if bought != listed {
                let units = |(item, units)| format!("{units} units of title {item}");
                missing.push(format!(
                    "{at}: order {uuid} has {}, but the customer bought {}",
                    units(listed),
                    units(bought)
                ));
            } else if row.number != number && view.aliases.get(&number) == Some(&uuid) {
                aliases += 1;
            } else if row.number != number {
                let listed = row.number;
                astray.push(format!("{at}: order {uuid} was confirmed with number {number}, but is listed as {listed} and not found by the first"));
            }
        }
    }
    let looked = format!("{} orders at {} order replicas", confirmed.len(), case.closing.orders.len());
    verdict.check(PRESENT, &missing, looked.clone());
    verdict.check(NUMBERS, &astray, looked);
    verdict.count("numbers that find an order which is listed with another number", aliases);
    let refused: Vec<String> = case
        .closing
        .checks
        .iter()
        .filter(|(_, passed, _)| !passed)
        .map(|(replica, _, says)| format!("{replica}: {says}"))
        .collect();
    let looked = format!("{} replicas compared", case.closing.checks.len());
    verdict.check(TABLES, &refused, looked);
}

#[cfg(test)]
mod tests {
    use super::{NUMBERS, PRESENT, TABLES};
    use crate::judge::testing::Story;

    #[test]
    fn a_shop_that_keeps_its_orders_is_believed() {
        let case = Story::new(10, |story| story.sells(1, 3)).case();
        crate::judge::testing::holds(&case);
    }

    #[test]
    fn an_order_that_one_replica_lost_is_found_out() {
        let mut case = Story::new(10, |story| story.sells(1, 3)).case();
        case.closing.orders[1].rows.pop_first();
        crate::judge::testing::breaks(&case, PRESENT, "orderB lacks order");
    }

    #[test]
    fn an_order_with_other_units_is_found_out() {
        let mut case = Story::new(10, |story| story.sells(1, 3)).case();
        let mut row = case.closing.orders[0].rows.pop_first().expect("a row");
        row.quantity += 1;
        case.closing.orders[0].rows.insert(row);
        crate::judge::testing::breaks(
            &case,
            PRESENT,
            "has 2 units of title 1, but the customer bought 1 units of title 1",
        );
    }

    #[test]
    fn a_number_that_leads_nowhere_is_found_out_and_an_alias_is_not() {
        let mut case = Story::new(10, |story| story.sells(1, 3)).case();
        let row = case.closing.orders[0].rows.pop_first().expect("a row");
        case.closing.orders[0].rows.insert(crate::closing::OrderRow { number: 999, ..row });
        crate::judge::testing::breaks(&case, NUMBERS, "is listed as 999");
        case.closing.orders[0].aliases.insert(row.number, row.uuid);
        crate::judge::testing::holds(&case);
    }

    #[test]
    fn a_replica_whose_own_check_fails_is_found_out() {
        let mut case = Story::new(10, |story| story.sells(1, 1)).case();
        case.closing.checks[0].1 = false;
        crate::judge::testing::breaks(&case, TABLES, "catalogA");
    }
}
