//! The result of a sale after a request that got no answer.

use crate::sale::Refused;

/// Whether a replica that did not answer may have sold.
///
/// Until a replica reports the sale, no refusal is certain.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Uncertainty(Option<String>);

impl Uncertainty {
    /// Records that a replica may have sold, with the reason for the doubt. A later reason replaces it.
    pub fn note(&mut self, reason: String) {
        self.0 = Some(reason);
    }

    /// Whether a replica may have sold without answering.
    pub fn may_have_sold(&self) -> bool {
        self.0.is_some()
    }

    /// Turns a refusal into [`Refused::Unsure`] if a replica may have sold.
    pub fn apply_to<T>(&self, sold: Result<T, Refused>) -> Result<T, Refused> {
        match (sold, &self.0) {
            // A reported sale is certain, and `OtherBasket` is true in any case. `NeedsPatience` is repeated, and its caller has to
            // know of the doubt.
            (sold @ (Ok(_) | Err(Refused::OtherBasket { .. })), _) | (sold, None) => sold,
            (Err(Refused::NeedsPatience { item, .. }), _) => Err(Refused::NeedsPatience { item, unsure: true }),
            (Err(_), Some(reason)) => Err(Refused::Unsure { reason: reason.clone() }),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{ItemId, Quantity};

    #[test]
    fn after_a_missing_answer_only_a_reported_sale_is_certain() {
        let mut doubt = Uncertainty::default();
        let sold_out = || Err(Refused::short(ItemId(1), Quantity::ONE, Some(0)));
        assert_eq!(doubt.apply_to::<()>(sold_out()), sold_out());
        doubt.note("catalogA broke off".into());
        assert_eq!(doubt.apply_to(Ok(7)), Ok(7));
        let unsure = Err(Refused::Unsure { reason: "catalogA broke off".into() });
        assert_eq!(doubt.apply_to::<()>(sold_out()), unsure);
    }
}
