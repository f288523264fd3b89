//! Withdrawals from a purchase, and the copies that the customer still wants after them.

use crate::calendar::Date;
use crate::event::EventKind;
use crate::order::Order;
use crate::sale::SoldLine;
use crate::{ItemId, Quantity};
use serde::{Deserialize, Serialize};

/// A customer's withdrawal from the purchase of books.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(untagged)]
pub enum Withdrawal {
    /// From all copies of these books. Only data of format 2 has this form.
    Lines(Vec<ItemId>),
    /// From some or all copies of each line.
    Copies {
        lines: Vec<WithdrawnLine>,
        /// The day on which the customer sent it, if staff have recorded it from a letter.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        letter_day: Option<Date>,
    },
}

/// A line of a withdrawal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct WithdrawnLine {
    pub item: ItemId,
    /// The copies that the receipt names.
    pub quantity: Quantity,
    /// The copies that the customer keeps. Amounts of copies follow from this, so a repeated event changes nothing.
    pub remaining: u32,
}

impl Withdrawal {
    /// The day on which it was sent, if it is a letter.
    pub const fn letter_day(&self) -> Option<Date> {
        match self {
            Self::Lines(_) => None,
            Self::Copies { letter_day, .. } => *letter_day,
        }
    }

    /// The copies of `order` that it names, with their prices.
    pub fn lines(&self, order: &Order) -> Vec<SoldLine> {
        let named = |line: &SoldLine| match self {
            Self::Lines(items) => items.contains(&line.item).then_some(*line),
            Self::Copies { lines, .. } => {
                let quantity = lines.iter().find(|named| named.item == line.item)?.quantity;
                Some(SoldLine { quantity, ..*line })
            }
        };
        order.lines.iter().filter_map(named).collect()
    }

    fn remaining(&self, item: ItemId) -> Option<u32> {
        match self {
            Self::Lines(items) => items.contains(&item).then_some(0),
            Self::Copies { lines, .. } => lines.iter().find(|line| line.item == item).map(|line| line.remaining),
        }
    }
}

impl Order {
    /// Its withdrawals with their times in Unix milliseconds, except those that staff have recorded by mistake.
    pub fn withdrawals(&self) -> impl Iterator<Item = (u64, &Withdrawal)> {
        let all = self.events.iter().filter_map(|event| match &event.kind {
            EventKind::Withdrawn(withdrawal) => Some((event.at_ms, withdrawal)),
            _ => None,
        });
        all.filter(|(at_ms, _)| !self.has_event(&EventKind::WithdrawalUndone(*at_ms)))
    }

    /// The copies of a book that the withdrawals leave; `None` if none is about it.
    pub fn withdrawal_remainder(&self, item: ItemId) -> Option<u32> {
        self.withdrawals().filter_map(|(_, withdrawal)| withdrawal.remaining(item)).min()
    }

    /// The copies of a book that are neither cancelled, withdrawn nor returned.
    pub fn wanted_units(&self, item: ItemId) -> u32 {
        self.unreturned_units(item).min(self.withdrawal_remainder(item).unwrap_or(u32::MAX))
    }

    /// The withdrawn copies of a book that have no recorded return yet.
    pub fn withdrawn_units(&self, item: ItemId) -> u32 {
        self.unreturned_units(item) - self.wanted_units(item)
    }

    fn unreturned_units(&self, item: ItemId) -> u32 {
        self.open_units(item).saturating_sub(self.returned_units(item))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn withdrawals_of_both_forms_are_written_as_they_were_read() {
        for (json, remaining) in [
            (r#"{"withdrawn":[7]}"#, 0),
            (r#"{"withdrawn":{"lines":[{"item":7,"quantity":1,"remaining":2}]}}"#, 2),
            (r#"{"withdrawn":{"lines":[{"item":7,"quantity":2,"remaining":1}],"letter_day":"2027-01-04"}}"#, 1),
        ] {
            let kind: EventKind = serde_json::from_str(json).expect("an event");
            assert_eq!(serde_json::to_string(&kind).expect("JSON"), json);
            let EventKind::Withdrawn(withdrawal) = kind else { panic!("no withdrawal: {json}") };
            assert_eq!([7, 8].map(|item| withdrawal.remaining(ItemId(item))), [Some(remaining), None]);
        }
    }
}
