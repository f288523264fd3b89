//! The sales of a period by title and by discount. With the deliveries, they add up to the sales of its days.

use domain::ItemId;
use domain::billing::divide;
use domain::discount::DiscountName;
use domain::order::Order;
use domain::sale::SoldLine;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// What remains sold after cancellations, returns and credits.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Sales {
    pub copies: u64,
    pub net_cents: u64,
    pub tax_cents: u64,
    /// What sale prices and discounts have taken off. Like the shop's prices, it is with or without tax.
    pub discount_cents: u64,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ByChannel {
    /// Orders that staff have taken count here too.
    pub web: Sales,
    pub counter: Sales,
}

/// The orders with one code, or with one reason of staff.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DiscountTotal {
    pub name: DiscountName,
    pub orders: u64,
    /// Their value with tax and delivery.
    pub sales_cents: u64,
    /// What was taken off their goods and deliveries.
    pub discount_cents: u64,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SalesByTitle {
    pub titles: BTreeMap<ItemId, ByChannel>,
    pub deliveries: Sales,
    /// Sorted by name.
    pub discounts: Vec<DiscountTotal>,
}

impl SalesByTitle {
    pub(super) fn add(&mut self, order: &Order) {
        let lines = order.payable().lines;
        let amounts = order.payable_amounts();
        let taxes = order.taxes();
        // Tax is rounded once for each rate, so the amounts of a rate are divided among its lines and its share of the delivery.
        for rate in &amounts.rates {
            let lines: Vec<&SoldLine> = lines.iter().filter(|line| taxes.tax(line.item) == rate.tax).collect();
            let prices =
                lines.iter().map(|line| line.cost.times(line.quantity.units()) - order.line_credit_cents(line));
            let prices: Vec<u64> = prices.chain([rate.delivery.unsigned_abs()]).collect();
            let tax_shares = divide(rate.tax_cents.unsigned_abs(), &prices, taxes.unit());
            for (place, (price, tax_cents)) in prices.into_iter().zip(tax_shares).enumerate() {
                let sales = match lines.get(place) {
                    Some(line) => self.add_copies(order, line),
                    None => &mut self.deliveries,
                };
                sales.net_cents += if amounts.is_tax_added { price } else { price.saturating_sub(tax_cents) };
                sales.tax_cents += tax_cents;
            }
        }
        if let Some(discount) = order.discount() {
            let saved_cents = order.saved_cents(&lines);
            self.deliveries.discount_cents += saved_cents - domain::discount::discount_cents(&lines);
            let total = self.total_of(&discount.name);
            total.orders += u64::from(!lines.is_empty());
            total.sales_cents += amounts.total_cents();
            total.discount_cents += saved_cents;
        }
    }

    fn add_copies(&mut self, order: &Order, line: &SoldLine) -> &mut Sales {
        let title = self.titles.entry(line.item).or_default();
        let sales = if order.is_counter_sale() { &mut title.counter } else { &mut title.web };
        sales.copies += u64::from(line.quantity);
        sales.discount_cents += line.reduction_cents();
        sales
    }

    fn total_of(&mut self, name: &DiscountName) -> &mut DiscountTotal {
        let place = self.discounts.binary_search_by(|total| total.name.cmp(name)).unwrap_or_else(|place| {
            let total = DiscountTotal { name: name.clone(), orders: 0, sales_cents: 0, discount_cents: 0 };
            self.discounts.insert(place, total);
            place
        });
        &mut self.discounts[place]
    }
}
