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
    #[serde(default)]
    pub by: OperatorName,
    /// The lines to reduce; see [`domain::fulfilment::AdvanceOrder`].
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub lines: Vec<Remainder>,
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn step_names_lines_only_to_cancel_them() {
        let step = StepRequest { to: Fulfilment::Packed, by: OperatorName::default(), lines: Vec::new() };
        assert_eq!(json!(step), json!({"to": "packed", "by": ""}));
        let step =
            StepRequest { to: Fulfilment::Cancelled, lines: vec![Remainder::nothing(domain::ItemId(7))], ..step };
        assert_eq!(json!(step), json!({"to": "cancelled", "by": "", "lines": [{"item": 7, "copies": 0}]}));
    }
}
