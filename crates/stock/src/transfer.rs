//! Transferring units to another actor.
//!
//! The asker requests a total: "you should have given me at least this many". It gets units only by the entry in the giver's
//! journal. So a repeated request gives nothing twice.

use crate::{Op, Shelf};
use domain::{ItemId, range};
use journal::ActorId;
use serde::{Deserialize, Serialize};

/// The purpose of the request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum TransferMode {
    /// For a sale of this book only. The giver adds more if it has many, and gives none if the sale should come to it.
    Sale,
    /// For a sale of several books, or a removal: exactly the missing units, down to the last one.
    Gather,
    /// To rebalance the stock: at most what the giver has above its own share.
    Balance {
        /// The number of units that the giver keeps.
        keep: u64,
    },
}

/// A request for units.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct TransferRequest {
    pub item: ItemId,
    /// The asking actor.
    pub to: ActorId,
    /// The total of units that the giver should have given to `to`.
    pub at_least: u64,
    pub mode: TransferMode,
}

/// The giver's decision.
#[derive(Clone, Debug, PartialEq, Eq)]
#[expect(clippy::large_enum_variant, reason = "the caller matches on it at once and never stores it")]
pub enum Granted {
    /// Given. This entry has to be written next.
    Now(Op),
    /// The total was reached before. The entry is in the journal.
    Before,
    /// It would keep fewer units than it gives: forward the sale to it.
    SendTheSale,
    /// It does not have that many.
    Few,
}

impl Shelf {
    /// Decides on a request, as its [`TransferMode`] says. For a sale, a giver with more than four times the needed units
    /// gives half of its own, and one with less than twice as many asks for the sale itself.
    pub fn grant(&self, request: &TransferRequest) -> Granted {
        let book = self.book(request.item);
        let given = book.map_or(0, |book| book.given(self.me, request.to));
        // Other replicas refuse a total beyond the range.
        let held = book.map_or(0, |book| book.units_of(self.me)).min(range::MAX.saturating_sub(given));
        if request.at_least <= given {
            return Granted::Before;
        }
        let need = request.at_least - given;
        let units = match request.mode {
            _ if request.to == self.me => return Granted::Few,
            TransferMode::Balance { keep } => need.min(held.saturating_sub(keep)),
            _ if held < need => return Granted::Few,
            TransferMode::Sale if held < 2 * need => return Granted::SendTheSale,
            TransferMode::Sale if held > 4 * need => need.max(held / 2),
            TransferMode::Sale | TransferMode::Gather => need,
        };
        if units == 0 {
            return Granted::Few;
        }
        Granted::Now(Op::Give { item: request.item, to: request.to, cum: given + units })
    }
}
