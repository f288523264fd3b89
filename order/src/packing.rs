//! Fills, releases, packs, ships or cancels an order: passes the step to the catalog that sold it, and stores the result.

use crate::coordinator::Coordinator;
use domain::fulfilment::{AdvanceOrder, Fulfilment, Remainder};
use domain::order::{Order, Receipt};
use domain::sale::RecordedSale;
use domain::waiting::WaitingAction;
use domain::{OperatorName, Problem, ProblemKind};
use order_rules::step_obstacle::{Prohibition, prohibition};
use order_rules::{StoredOrder, waiting};

impl Coordinator {
    /// Advances an order: the catalog that sold it decides. The step is stored here and copied to the peers.
    ///
    /// # Errors
    /// The reason, and whether the step may have been taken all the same.
    pub(crate) async fn advance_order(
        &self,
        stored: StoredOrder,
        to: Fulfilment,
        by: OperatorName,
        lines: Vec<Remainder>,
    ) -> Result<Receipt, Problem> {
        match prohibition(&stored.order, to) {
            // This replica may not have heard of the packing yet. The catalog knows, and refuses an order that is not packed.
            None | Some(Prohibition::NotPacked) => (),
            Some(prohibition) => return Err(prohibition.into()),
        }
        let order = stored.order.id;
        let request = AdvanceOrder { order, from: stored.order.fulfilment(), to, by, lines };
        self.store_step(self.catalogs.advance_order(&request).await?).await
    }

    /// Like [`Self::advance_order`], for a waiting order. The returned order shows how far the action got.
    pub(crate) async fn update_waiting_order(
        &self,
        stored: StoredOrder,
        action: WaitingAction,
        by: OperatorName,
    ) -> Result<Order, Problem> {
        let Some(request) = waiting::request(&stored, action, by) else { return Ok(stored.order) };
        let step = async { self.store_step(self.catalogs.advance_order(&request).await?).await };
        // A release promises copies as a sale does, so evidence has to wait for it too.
        Ok(self.locks.run_locked(request.order, step).await?.order)
    }

    async fn store_step(&self, recorded: RecordedSale) -> Result<Receipt, Problem> {
        // The step is in the catalog's journal, where an order replica will find it.
        let unsure =
            |reason: String| Problem::uncertain(ProblemKind::StepNotStored, format!("{reason}; check the order again"));
        let stored = self.store_order(recorded, false).await.map_err(|error| unsure(error.to_string()))?;
        let stored =
            stored.ok_or_else(|| unsure("the catalog replica that made the change is being retired".into()))?;
        self.wait_for_last_change(&stored).await;
        Ok(self.receipt_after_replication(stored, Vec::new()).await)
    }
}
