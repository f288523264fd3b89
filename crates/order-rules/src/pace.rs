//! The two ways to ask for a sale.

/// How a sale is asked for, at an order replica and at a catalog.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pace {
    /// In a batch, which is answered from one commit. A sale that needs other replicas is refused with
    /// [`Refused::NeedsPatience`](domain::sale::Refused::NeedsPatience).
    Quick,
    /// In a request of its own, which may fetch units and wait for the replica that holds them.
    Patient,
}
