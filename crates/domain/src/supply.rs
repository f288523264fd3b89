//! Decides whether customers can order copies that the shop does not have, and when they can expect them.

use crate::calendar::{Date, ZonedDateTime};
use crate::supplier::Supplier;
use crate::waiting::Expectation;
use crate::{ItemState, Published};

/// The `supply` of a book that can't be had any more.
pub const NO_SUPPLIER: &str = "none";

/// What a supplier says about a book, the best answer first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Availability {
    Available,
    /// No list has the book. A list never says this itself.
    NotKnown,
    Expected(Date),
    NoDate,
    Discontinued,
}

/// Where a book comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Source<'a> {
    /// `None` if staff have given the book up.
    pub supplier: Option<&'a Supplier>,
    pub availability: Availability,
}

impl<'a> Source<'a> {
    /// The supplier that staff have entered, or else the first of those whose lists have the best answer.
    pub fn new(
        book: &ItemState,
        suppliers: &'a [Supplier],
        listed: impl Fn(&Supplier) -> Option<Availability>,
        today: Date,
    ) -> Option<Self> {
        let name = &book.supply.value;
        if name.eq_ignore_ascii_case(NO_SUPPLIER) {
            return Some(Self { supplier: None, availability: Availability::Discontinued });
        }
        let (supplier, availability) = match suppliers.iter().find(|supplier| supplier.is_named(name)) {
            Some(supplier) => (supplier, listed(supplier).unwrap_or_else(|| book.assumed_availability(today))),
            None => suppliers
                .iter()
                .filter_map(|supplier| Some((supplier, listed(supplier)?)))
                .min_by_key(|(_, answer)| *answer)?,
        };
        let entered_day = book.expected.value.filter(|day| today <= day.last_of_month());
        Some(Self { supplier: Some(supplier), availability: entered_day.map_or(availability, Availability::Expected) })
    }
}

/// The days after its import on which a supplier's list still counts.
pub const LIST_DAYS: i32 = 7;

impl ItemState {
    /// The availability of a book that is in no list.
    pub fn assumed_availability(&self, today: Date) -> Availability {
        self.future_publication(today).map_or(Availability::NotKnown, Availability::Expected)
    }

    pub fn future_publication(&self, today: Date) -> Option<Date> {
        self.published.value.and_then(Published::first_day).filter(|day| today < *day)
    }
}

/// Whether more copies of a book can be ordered.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Supply {
    Orderable(Expectation),
    Unobtainable,
    Unknown,
}

impl Supply {
    pub fn new(book: &ItemState, source: Option<Source<'_>>, now: &ZonedDateTime) -> Self {
        if !book.can_be_reordered() {
            return Self::Unknown;
        }
        let supplier = source.and_then(|source| source.supplier);
        let delivery_day = supplier.map(|supplier| supplier.delivery_day(now));
        Self::Orderable(match (source.map(|source| source.availability), book.embargo(now.date())) {
            (Some(Availability::Discontinued), _) => return Self::Unobtainable,
            (Some(Availability::Expected(later)), Some(day)) if day.last_of_month() < later => {
                Expectation::Month(later)
            }
            (_, Some(day)) => Expectation::OnSale(day),
            (None, None) => return Self::Unknown,
            (Some(Availability::Available), None) => delivery_day.map_or(Expectation::NoDate, Expectation::By),
            (Some(Availability::NotKnown), None) => supplier.map_or(Expectation::NoDate, |supplier| {
                Expectation::Usually(supplier.working_days, supplier.delivery_day(now))
            }),
            (Some(Availability::Expected(day)), None) if now.date() <= day.last_of_month() => {
                Expectation::Month(day.max(delivery_day.unwrap_or(day)))
            }
            (Some(Availability::Expected(_) | Availability::NoDate), None) => Expectation::NoDate,
        })
    }

    pub const fn expectation(self) -> Option<Expectation> {
        match self {
            Self::Orderable(expectation) => Some(expectation),
            Self::Unobtainable | Self::Unknown => None,
        }
    }
}
