//! The totals of the discounts of a period.

use order_rules::report::SalesByTitle;
use text::Texts;

/// The discounts of a period, as text.
pub(super) struct Discounts {
    /// What all of them have taken off.
    pub(super) total: String,
    pub(super) rows: Vec<DiscountRow>,
    /// What sale prices have taken off, if anything.
    pub(super) of_sales: Option<String>,
}

pub(super) struct DiscountRow {
    pub(super) name: String,
    pub(super) orders: String,
    pub(super) sales: String,
    pub(super) discount: String,
}

impl Discounts {
    /// `None` for a period without any.
    pub(super) fn new(texts: Texts, currency: &str, report: &SalesByTitle) -> Option<Self> {
        let titles = report.titles.values().flat_map(|title| [title.web, title.counter]);
        let all_cents: u64 = titles.chain([report.deliveries]).map(|sales| sales.discount_cents).sum();
        let sale_cents = all_cents.saturating_sub(report.discounts.iter().map(|total| total.discount_cents).sum());
        let rows = report.discounts.iter().map(|total| DiscountRow {
            name: texts.discount_name(&total.name),
            orders: texts.desk_reports().orders(total.orders),
            sales: texts.money(total.sales_cents, currency),
            discount: texts.money(total.discount_cents, currency),
        });
        let of_sales = (sale_cents > 0).then(|| texts.money(sale_cents, currency));
        (of_sales.is_some() || !report.discounts.is_empty()).then(|| Self {
            total: texts.money(all_cents, currency),
            rows: rows.collect(),
            of_sales,
        })
    }
}
