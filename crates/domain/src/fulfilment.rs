//! The fulfilment of an order after its sale: packed, shipped or cancelled.
//!
//! The steps are entries in the journal of the catalog that sold the order. As there is one writer, an order can't be shipped
//! and cancelled at once. If disconnected replicas sold an order twice, both may have written steps. Then the latest state
//! applies, in the order of [`Fulfilment`]. So the state of an order only advances, and replicas that know the same steps
//! report the same state.

use crate::sale::{SaleRef, SoldLine};
use crate::waiting::WaitingStep;
use crate::{ItemId, OperatorName, OrderId, range};
use serde::{Deserialize, Serialize};
use strum::{Display, IntoStaticStr, VariantArray};

/// The fulfilment state of an order.
#[derive(
    Clone,
    Copy,
    Debug,
    Default,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Hash,
    Serialize,
    Deserialize,
    Display,
    IntoStaticStr,
    VariantArray,
)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "lowercase")]
#[strum(serialize_all = "kebab-case")]
pub enum Fulfilment {
    /// Sold.
    #[default]
    Placed,
    /// Packed.
    Packed,
    /// Cancelled. Its units are in stock again.
    Cancelled,
    /// Shipped. It overrides every other state, because the books have left the shop, so it comes last.
    Shipped,
}

impl Fulfilment {
    /// The possible next states.
    pub fn next(self) -> &'static [Self] {
        match self {
            Self::Placed => &[Self::Packed, Self::Cancelled],
            Self::Packed => &[Self::Shipped, Self::Cancelled],
            Self::Cancelled | Self::Shipped => &[],
        }
    }

    /// The name as in JSON.
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

impl std::str::FromStr for Fulfilment {
    type Err = crate::NotValid;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let found = Self::VARIANTS.iter().copied().find(|one| one.as_str() == text);
        found.ok_or(crate::NotValid("an order's state must be placed, packed, shipped or cancelled"))
    }
}

/// A fulfilment step in a catalog's journal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct FulfilmentStep {
    /// Its journal entry.
    pub at: SaleRef,
    /// The new state of the order.
    pub to: Fulfilment,
    /// The time in Unix milliseconds, by the writer's clock. It is only shown to people.
    #[serde(deserialize_with = "range::moment")]
    pub at_ms: u64,
    /// The book of which this step cancels copies. The order stays placed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cancelled_line: Option<ItemId>,
    /// The copies of that line that remain ordered.
    #[serde(default, skip_serializing_if = "range::is_zero")]
    pub remaining: u32,
    /// A fill, a release or a shortage. The order stays placed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub waiting: Option<WaitingStep>,
}

/// The copies of a line that remain after a cancellation or a withdrawal.
///
/// Requests and records name these, not the copies that go. Of several remainders the smallest applies, so a repetition
/// changes nothing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Remainder {
    pub item: ItemId,
    pub copies: u32,
}

impl Remainder {
    /// The remainder of a line that goes as a whole.
    pub const fn nothing(item: ItemId) -> Self {
        Self { item, copies: 0 }
    }

    /// The fewest copies that one of `remainders` leaves of a book; `None` if none is about it.
    pub fn smallest(remainders: &[Self], item: ItemId) -> Option<u32> {
        remainders.iter().filter(|remainder| remainder.item == item).map(|remainder| remainder.copies).min()
    }
}

/// Returns what these steps leave of a line; `None` if they cancel all its copies.
pub fn open_line<'a>(line: &SoldLine, steps: impl IntoIterator<Item = &'a FulfilmentStep>) -> Option<SoldLine> {
    let cancellations = steps.into_iter().filter(|step| step.cancelled_line == Some(line.item));
    let units = cancellations.map(|step| step.remaining).fold(line.quantity.units(), u32::min);
    Some(SoldLine { quantity: u64::from(units).try_into().ok()?, ..*line })
}

/// Omits the repetitions of steps. A retirement writes a lost step again, with its original time.
pub fn distinct_steps(steps: &[FulfilmentStep]) -> impl Iterator<Item = &FulfilmentStep> {
    let is_first = |(index, step): &(usize, &FulfilmentStep)| {
        let is_repeated = |earlier: &FulfilmentStep| {
            earlier.at.actor != step.at.actor && FulfilmentStep { at: step.at, ..*earlier } == **step
        };
        !steps[..*index].iter().any(is_repeated)
    };
    steps.iter().enumerate().filter(is_first).map(|(_, step)| step)
}

/// Returns the state of an order with these steps.
pub fn reached(advances: &[FulfilmentStep]) -> Fulfilment {
    advances.iter().map(|advance| advance.to).max().unwrap_or_default()
}

/// A request to advance an order. It is idempotent, because an order has each state only once.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AdvanceOrder {
    pub order: OrderId,
    /// The state of the order as the caller knows it.
    pub from: Fulfilment,
    /// The requested state.
    pub to: Fulfilment,
    #[serde(default)]
    pub by: OperatorName,
    /// The lines to reduce instead of a step to `to`. This is refused once the order is packed.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub lines: Vec<Remainder>,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn shipped_and_cancelled_are_final() {
        for done in [Fulfilment::Shipped, Fulfilment::Cancelled] {
            assert!(done.next().is_empty());
        }
        assert!(!Fulfilment::Placed.next().contains(&Fulfilment::Shipped), "only a packed order can be shipped");
    }

    #[test]
    fn every_step_leads_to_a_later_state() {
        for &from in Fulfilment::VARIANTS {
            assert!(from.next().iter().all(|to| *to > from), "{from}");
        }
    }

    #[test]
    fn a_state_is_read_as_it_was_written() {
        for &one in Fulfilment::VARIANTS {
            assert_eq!(one.as_str().parse(), Ok(one));
            assert_eq!(serde_json::to_string(&one).expect("JSON"), format!("\"{one}\""));
        }
        assert!("Shipped".parse::<Fulfilment>().is_err());
    }
}
