//! Taking over the units of an actor that will never write again: its disk is lost, or its replica was removed.
//!
//! Only an operator can know that. If the actor is alive after all, it may sell units that were taken over, until it reads of
//! its retirement. The excess is limited to those units, and every replica reports entries after the end ([`journal::Held`]).

use crate::{Op, Shelf};
use domain::ItemId;
use domain::sale::{RecordedSale, Sale};
use journal::ActorId;
use std::collections::BTreeSet;

/// The start of the reference of units that an adopted sale needed, because their delivery is in no journal.
pub const LOST_DELIVERY_PREFIX: &str = "lost-delivery-";

/// Why units can't be taken over: this replica lacks entries about them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ConservationError {
    /// Its known entries sell or give more units than it had.
    #[error(
        "item {item}: it is known to have sold or given {short} units more than it is known to have had; a transfer to it is not known here"
    )]
    Overdrawn {
        item: ItemId,
        /// The number of missing units.
        short: u64,
    },
    /// An order contains a sale that needs more units than are left.
    #[error("item {item}: a confirmed order needs {required} units, but only {held} are left to take over")]
    Oversold {
        item: ItemId,
        /// The number of units in that sale.
        required: u64,
        /// The number of units that the retired actors and this replica have left.
        held: u64,
    },
}

impl Shelf {
    /// Takes over all units of `item` that `from` has left; `None` if there are none.
    pub fn inherit(&self, item: ItemId, from: ActorId) -> Result<Option<Op>, ConservationError> {
        let Some(book) = self.book(item) else { return Ok(None) };
        let rights = book.accounts.get(&from).map_or(0, crate::Account::rights);
        if rights < 0 {
            let short = u64::try_from(-rights).unwrap_or(u64::MAX);
            return Err(ConservationError::Overdrawn { item, short });
        }
        let units = u64::try_from(rights).unwrap_or(u64::MAX);
        let cum = book.given(from, self.me).saturating_add(units);
        Ok((units > 0 && from != self.me).then_some(Op::Inherit { item, from, cum }))
    }

    /// Adopts a sale that is in an order but in no journal, because its actor lost its last entries. The order keeps its id,
    /// number and price, and its cancelled copies are for sale again. Does nothing if the order is sold already, as far as known here.
    ///
    /// The units come from the retired actors `from`, first from the one that sold, and then from this replica. They are taken
    /// over together with the sale: units that were taken over before could have been sold in between.
    ///
    /// For the books in `lost_deliveries`, units that are still missing are added. The sale uses them at once, so no further unit
    /// can be sold.
    ///
    /// # Errors
    /// [`ConservationError::Oversold`] if units of another book are missing.
    pub fn adopt(
        &self,
        placed: &RecordedSale,
        from: &[ActorId],
        lost_deliveries: &BTreeSet<ItemId>,
    ) -> Result<Vec<Op>, ConservationError> {
        let Sale { order, lines, .. } = &placed.sale;
        if self.sale_for_replay(*order).is_some() {
            return Ok(Vec::new());
        }
        let mut ops = Vec::new();
        for line in lines {
            let (item, required) = (line.item, u64::from(line.quantity.units()));
            let mut missing = required;
            let sold_it = |actor: &&ActorId| **actor == placed.at.actor;
            let others = from.iter().filter(|actor| !sold_it(actor) && **actor != self.me);
            for actor in from.iter().filter(sold_it).take(1).chain(others) {
                let Some(book) = self.book(item) else { break };
                let units = book.units_of(*actor).min(missing);
                if units > 0 {
                    ops.push(Op::Inherit {
                        item,
                        from: *actor,
                        cum: book.given(*actor, self.me).saturating_add(units),
                    });
                    missing -= units;
                }
            }
            let own = self.book(item).map_or(0, |book| book.units_of(self.me));
            if own < missing {
                if !lost_deliveries.contains(&item) {
                    return Err(ConservationError::Oversold { item, required, held: required - missing + own });
                }
                let reference = format!("{LOST_DELIVERY_PREFIX}{order}-{item}");
                ops.push(Op::Mint { item, n: missing - own, reference, provenance: None });
            }
        }
        ops.push(Op::Sell(placed.sale.clone()));
        // Only the seller's own cancellations: it may have packed copies that were cancelled at another catalog.
        for step in placed.advances.iter().filter(|step| step.at.actor == placed.at.actor) {
            let (remaining, at_ms) = (step.remaining, step.at_ms);
            ops.extend(step.cancelled_line.map(|item| Op::CancelLine { order: *order, item, remaining, at_ms }));
        }
        Ok(ops)
    }
}
