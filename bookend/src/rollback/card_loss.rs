//! Finds the gift cards that a rollback loses or changes. Pure.

use super::loss::list;
use domain::balance::{BalanceChange, BalanceEntry, BalanceId};
use domain::gift_card::CodeEnding;
use std::collections::BTreeMap;
use std::fmt;
use stock::Balances;

#[derive(Default)]
pub(super) struct CardLoss {
    /// What the entries after the backup add up to.
    later: Balances,
    /// The changed cards that the backup has.
    earlier_cards: BTreeMap<BalanceId, CodeEnding>,
}

impl CardLoss {
    /// Adds an entry that the backup lacks.
    pub(super) fn add(&mut self, entry: &BalanceEntry) {
        if !matches!(entry.change, BalanceChange::Refuse { .. } | BalanceChange::Reveal) {
            self.later.apply(entry);
        }
    }

    /// Whether a balance has changed that was not opened after the backup. It may also be a limited code.
    pub(super) fn has_earlier_cards(&self) -> bool {
        self.later.balances.values().any(|balance| balance.card().is_none())
    }

    /// Looks at an entry of any time.
    pub(super) fn find_ending(&mut self, entry: &BalanceEntry) {
        if let BalanceChange::Open(card) = entry.change
            && self.later.balances.get(&entry.balance).is_some_and(|balance| balance.card().is_none())
        {
            self.earlier_cards.insert(entry.balance, card.ending);
        }
    }
}

/// Has no lines if no card is affected.
impl fmt::Display for CardLoss {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let amount = |cents: u64| format!("{}.{:02}", cents / 100, cents % 100);
        let usable = self.later.balances.values().filter(|balance| !balance.is_blocked());
        let mut cards: Vec<_> =
            usable.filter_map(|balance| Some((balance.issue?, balance.remaining_cents()))).collect();
        cards.retain(|(_, cents)| *cents > 0);
        cards.sort_unstable();
        if !cards.is_empty() {
            let names = cards.iter().map(|((_, card), cents)| format!("…{} with {}", card.ending, amount(*cents)));
            writeln!(f, "- Gift cards that have money on them: {}", list(names))?;
            writeln!(
                f,
                "  You owe their holders {}. Before you go on, download the list of gift cards under Reports.",
                amount(cards.iter().map(|(_, cents)| cents).sum())
            )?;
        }
        if !self.earlier_cards.is_empty() {
            let names = self.earlier_cards.values().map(|ending| format!("…{ending}"));
            writeln!(f, "- Earlier gift cards that will lose a payment, a refund or a block: {}", list(names))?;
        }
        Ok(())
    }
}
