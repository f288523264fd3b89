//! What it takes to undo a change of promotions, as a text for an address. This module does no I/O.

use domain::promotion::Promotion;
use domain::promotion::SaleLimit;
use domain::{ItemId, ItemState, Money, NotValid};
use std::collections::BTreeMap;
use std::{fmt, str::FromStr};
use wire::promotion::PromotionChange;

/// The former sales of the books that a form has changed.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Undo {
    /// The latest stamp of the changes. A promotion with a later one has been changed again, and stays.
    stamp_ms: u64,
    changes: Vec<PromotionChange>,
}

impl Undo {
    /// `None` if nothing has changed.
    pub(super) fn new(before: &[ItemState], after: &[ItemState]) -> Option<Self> {
        let before: BTreeMap<ItemId, &ItemState> = before.iter().map(|book| (book.id, book)).collect();
        let changed =
            after.iter().filter_map(|now| Some((*before.get(&now.id)?, now))).filter(|(was, now)| was.sale != now.sale);
        let change = |(was, now): (&ItemState, &ItemState)| PromotionChange {
            item: was.id,
            promotion: was.sale.value,
            unfixed_price: (was.unfixed_price.value != now.unfixed_price.value).then_some(false),
        };
        Some(Self {
            stamp_ms: changed.clone().map(|(_, now)| now.sale.stamp.0).max()?,
            changes: changed.map(change).collect(),
        })
    }

    /// Returns the changes for those books whose promotions are still as the form has left them.
    pub(super) fn changes(mut self, books: &[ItemState], limit: Option<SaleLimit>) -> Vec<PromotionChange> {
        let is_as_left = |item| books.iter().any(|book| book.id == item && book.sale.stamp.0 <= self.stamp_ms);
        self.changes.retain(|change| is_as_left(change.item));
        self.changes
            .iter_mut()
            .filter_map(|change| change.promotion.as_mut())
            .for_each(|promotion| promotion.limit = limit);
        self.changes
    }
}

/// Writes the stamp, and for each book its id, whether its price was fixed, and the numbers of its promotion: `1799_12.f_13..800...`.
impl fmt::Display for Undo {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(to, "{}", self.stamp_ms)?;
        for PromotionChange { item, promotion, unfixed_price } in &self.changes {
            write!(to, "_{item}.{}", if unfixed_price.is_some() { "f" } else { "" })?;
            let Some(promotion) = promotion else { continue };
            let cents = |price: Money| u64::from(price.cents());
            for number in
                [Some(cents(promotion.price)), promotion.from_ms, promotion.until_ms, promotion.prior.map(cents)]
            {
                write!(to, ".{}", number.map_or_default(|number| number.to_string()))?;
            }
        }
        Ok(())
    }
}

impl FromStr for Undo {
    type Err = NotValid;

    fn from_str(text: &str) -> Result<Self, NotValid> {
        let mut parts = text.split('_');
        let stamp_ms = parts.next().and_then(|stamp| stamp.parse().ok());
        let undo = stamp_ms.zip(parts.map(read_change).collect()).map(|(stamp_ms, changes)| Self { stamp_ms, changes });
        undo.ok_or(NotValid("this is not a list of former sales"))
    }
}

fn read_change(text: &str) -> Option<PromotionChange> {
    let money = |text: &str| Money::from_cents(text.parse().ok()?).ok();
    let parts: Vec<&str> = text.split('.').collect();
    let promotion = match parts.get(2..)? {
        [] => None,
        [price, from, until, prior] => Some(Promotion {
            limit: None,
            price: money(price)?,
            from_ms: from.parse().ok(),
            until_ms: until.parse().ok(),
            prior: money(prior),
        }),
        _ => return None,
    };
    Some(PromotionChange { item: parts[0].parse().ok()?, promotion, unfixed_price: (parts[1] == "f").then_some(false) })
}
