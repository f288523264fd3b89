//! The amounts of data that the parts work with.

/// The amounts of data of a run.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Sizes {
    /// Entries that a stopped replica misses before it is started again.
    pub(crate) missed_entries: u64,
    /// Titles of a large shop.
    pub(crate) titles: u64,
    /// Months of an old shop before this one.
    pub(crate) earlier_months: u32,
    /// Orders of each of these months.
    pub(crate) orders_of_earlier_month: u32,
    /// Orders of this month, in the old shop and in the new one.
    pub(crate) orders_of_this_month: u32,
    /// Purchases whose calls and commits are counted.
    pub(crate) counted_purchases: u32,
    /// Purchases of a single client in a round.
    pub(crate) timed_purchases: u32,
    /// Orders whose disk space is measured.
    pub(crate) shipped_orders: u32,
}

impl Sizes {
    /// The sizes of the published figures.
    pub(crate) const FULL: Self = Self {
        missed_entries: 50_000,
        titles: 1_000_000,
        earlier_months: 10,
        orders_of_earlier_month: 20_000,
        orders_of_this_month: 2_000,
        counted_purchases: 300,
        timed_purchases: 150,
        shipped_orders: 500,
    };

    /// The sizes for `--quick`.
    pub(crate) const QUICK: Self = Self {
        missed_entries: 2_000,
        titles: 5_000,
        earlier_months: 2,
        orders_of_earlier_month: 100,
        orders_of_this_month: 200,
        counted_purchases: 50,
        timed_purchases: 20,
        shipped_orders: 50,
    };
}
