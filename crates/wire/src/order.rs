//! The request that changes the fulfilment of an order at an order replica.

use domain::fulfilment::Remainder;
use domain::{Fulfilment, OperatorName};
use serde::{Deserialize, Serialize};

/// A request to advance an order, or to cancel some of its copies.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct StepRequest {
    /// The requested state.
    pub to: Fulfilment,
    pub by: OperatorName,
    /// The lines to reduce; see [`domain::fulfilment::AdvanceOrder`].
    pub lines: Vec<Remainder>,
}
