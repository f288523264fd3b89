//! Orders that wait for books which are not in the shop yet.
//!
//! An *awaited* line takes no units at the sale. The selling catalog *fills* it later, and *releases* the order when it holds all
//! copies. Only the release is a promise: a fill can be lost with a disk, or with a second sale of the order.

use crate::calendar::Date;
use crate::customer::Terms;
use crate::order::Order;
use crate::sale::{Sale, SaleRef, SoldLine};
use crate::{Fulfilment, FulfilmentStep, ItemId, OperatorName, OrderId, RecordedSale, range};
use serde::{Deserialize, Serialize};
use uuid::Uuid;

/// When a book should be in the shop.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Expectation {
    By(Date),
    /// In the month of this day.
    Month(Date),
    /// The book must not be sold before this day.
    OnSale(Date),
    NoDate,
}

impl Expectation {
    /// The last day that it includes.
    pub fn last_day(self) -> Option<Date> {
        match self {
            Self::By(day) | Self::OnSale(day) => Some(day),
            Self::Month(day) => Some(day.last_of_month()),
            Self::NoDate => None,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct AwaitedLine {
    pub item: ItemId,
    pub expectation: Expectation,
}

/// Copies that a sale has put aside for an awaited line.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Fill {
    pub sale: SaleRef,
    pub item: ItemId,
    /// The units that this entry takes from its writer; 0 if it only corrects what the order shows.
    pub units: u32,
    /// The copies that the sale holds afterwards.
    pub total: u32,
    /// Higher than that of every fill of the line that the writer has heard of.
    pub revision: u32,
    /// The delivery that brought the units.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub delivery: Option<Uuid>,
}

/// The confirmation that a sale holds all open copies of its order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Release {
    pub sale: SaleRef,
    /// The amount that a payment page asks for.
    #[serde(deserialize_with = "range::count")]
    pub cents: u64,
    /// The deadline of a payment in advance or online, in Unix milliseconds.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "range::count_if_any")]
    pub pay_by_ms: Option<u64>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum WaitingStep {
    Fill(Fill),
    Release(Release),
}

/// What a frontend wants for a waiting order. A repetition changes nothing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum WaitingAction {
    /// Take free copies until the line has `total`, as far as there are any.
    Fill { item: ItemId, total: u32 },
    /// Add delivered copies to the stock, once for each `delivery`, and put aside those that the line lacks.
    Receive { item: ItemId, copies: u32, delivery: Uuid },
    /// Cancel all but the `remaining` copies of a line, also after the release, and take them out of the stock.
    WriteOff { item: ItemId, remaining: u32 },
    /// Release the order, if it is complete and its books may be sold on this day.
    Release {
        day: Date,
        #[serde(deserialize_with = "range::count_if_any")]
        pay_by_ms: Option<u64>,
    },
}

/// A [`WaitingAction`] with what the order replica knows, for the selling catalog.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct WaitingRequest {
    pub order: OrderId,
    pub action: WaitingAction,
    pub by: OperatorName,
    /// The order's steps. Some may be in no catalog's journal.
    pub steps: Vec<FulfilmentStep>,
    /// The order's sale; `None` if it has several.
    pub only_sale: Option<SaleRef>,
    /// The order's total.
    #[serde(deserialize_with = "range::count")]
    pub cents: u64,
}

impl FulfilmentStep {
    pub const fn fill(&self) -> Option<Fill> {
        match self.waiting {
            Some(WaitingStep::Fill(fill)) => Some(fill),
            Some(WaitingStep::Release(_)) | None => None,
        }
    }

    pub const fn release(&self) -> Option<Release> {
        match self.waiting {
            Some(WaitingStep::Release(release)) => Some(release),
            Some(WaitingStep::Fill(_)) | None => None,
        }
    }
}

/// Returns the fill that an order with these steps shows for a line.
pub fn newest_fill<'a>(steps: impl IntoIterator<Item = &'a FulfilmentStep>, item: ItemId) -> Option<Fill> {
    let fills = steps.into_iter().filter_map(FulfilmentStep::fill).filter(|fill| fill.item == item);
    fills.max_by_key(|fill| (fill.revision, *fill))
}

impl Terms {
    pub fn awaits(&self, item: ItemId) -> bool {
        self.awaited.iter().any(|line| line.item == item)
    }
}

impl Sale {
    pub fn has_awaited_lines(&self) -> bool {
        self.terms.as_ref().is_some_and(|terms| !terms.awaited.is_empty())
    }

    pub fn awaits(&self, item: ItemId) -> bool {
        self.terms.as_ref().is_some_and(|terms| terms.awaits(item))
    }

    /// The lines whose units the sale itself takes.
    pub fn stocked_lines(&self) -> impl Iterator<Item = &SoldLine> {
        self.lines.iter().filter(|line| !self.awaits(line.item))
    }
}

impl RecordedSale {
    /// Whether the customer has been promised all copies.
    pub fn is_promise(&self) -> bool {
        !self.sale.has_awaited_lines() || self.advances.iter().any(|step| step.release().is_some())
    }
}

impl Order {
    /// The lines that took no units at the sale, also filled and cancelled ones.
    pub fn awaited_lines(&self) -> &[AwaitedLine] {
        self.terms.as_ref().map_or(&[], |terms| &terms.awaited)
    }

    /// The first release, with its time in Unix milliseconds.
    pub fn release(&self) -> Option<(u64, Release)> {
        let releases = self.advances.iter().filter_map(|step| Some((step.at_ms, step.release()?)));
        releases.min().filter(|_| !self.awaited_lines().is_empty())
    }

    /// The end of the time for a payment in advance or online, in Unix milliseconds. A waiting order has none.
    pub fn pay_by_ms(&self) -> Option<u64> {
        if self.awaited_lines().is_empty() { self.terms.as_ref()?.pay_by_ms } else { self.release()?.1.pay_by_ms }
    }

    /// Whether the order waits for books, or was cancelled while it did.
    pub fn lacks_release(&self) -> bool {
        !self.awaited_lines().is_empty() && self.release().is_none()
    }

    pub fn is_waiting(&self) -> bool {
        self.lacks_release() && self.fulfilment() == Fulfilment::Placed
    }

    /// The time from which the shop has had all its books, in Unix milliseconds.
    pub fn complete_ms(&self) -> u64 {
        self.release().map_or(self.created_ms, |(at_ms, _)| at_ms)
    }

    /// The open copies of a book that the shop holds for this order.
    pub fn held_units(&self, item: ItemId) -> u32 {
        let open = self.open_units(item);
        if self.lacks_release() && self.awaited_lines().iter().any(|line| line.item == item) {
            newest_fill(&self.advances, item).map_or(0, |fill| fill.total.min(open))
        } else {
            open
        }
    }

    /// The copies of a book that the shop still has to get for this order.
    pub fn missing_units(&self, item: ItemId) -> u32 {
        let remainders = self.reductions().filter(|line| line.item == item).map(|line| line.remaining);
        let wanted = remainders.fold(self.wanted_units(item), u32::min);
        if self.is_waiting() && !self.is_undeliverable() { wanted.saturating_sub(self.held_units(item)) } else { 0 }
    }

    /// When a book is expected; `None` unless it is an open awaited line of a waiting order.
    pub fn expectation(&self, item: ItemId) -> Option<Expectation> {
        let dates = self.awaited_lines().iter().copied().chain(self.postponements().map(|(_, line)| line));
        let line = dates.filter(|line| line.item == item).last()?;
        (self.is_waiting() && self.open_units(item) > 0).then_some(line.expectation)
    }
}
