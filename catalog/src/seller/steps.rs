//! Executes the steps of orders. The catalog that sold an order decides. For a retired one it is the order's home, after it has read
//! all journals, because a replica that can't be asked may have decided before.

use super::{Seller, TRIES};
use domain::fulfilment::AdvanceOrder;
use domain::sale::RecordedSale;
use domain::shortage::present_units;
use domain::waiting::{WaitingAction, WaitingRequest, newest_fill};
use domain::{Cause, ChangeKind, OrderId, Problem, ProblemKind};
use journal::ActorId;
use stock::AdvanceError;
use stock::command::{Command, Reply};
use wire::paths;

impl Seller {
    /// Packs, ships or cancels an order. After an error, nothing has changed.
    pub(crate) async fn advance_order(&self, request: AdvanceOrder) -> Result<RecordedSale, Problem> {
        let AdvanceOrder { order, from, to, by, lines } = request;
        let command = |instead_of, _| {
            if lines.is_empty() {
                Command::Advance { order, from, to, instead_of }
            } else {
                Command::CancelLines { order, from, lines: lines.clone(), instead_of }
            }
        };
        self.decide(order, Cause { by, way: ChangeKind::Order }, command).await
    }

    /// Fills or releases a waiting order. Fetches free copies from the peers that answer.
    pub(crate) async fn update_waiting_order(&self, request: WaitingRequest) -> Result<RecordedSale, Problem> {
        let cause = Cause { by: request.by.clone(), way: ChangeKind::Edit };
        let command = |instead_of, has_all_journals| Command::UpdateWaiting {
            request: request.clone(),
            instead_of,
            has_all_journals,
        };
        let mut recorded = self.decide(request.order, cause.clone(), command).await?;
        let WaitingAction::Fill { item, total } = request.action else { return Ok(recorded) };
        // The home of a book asks for its last copy back at once, and may get it before the fill. It then pauses.
        for _ in 0..TRIES {
            let filled = newest_fill(&recorded.advances, item).map_or(0, |fill| fill.total);
            // A line from the shelf has no fills, and lacks only the copies that a count did not find.
            let booked = if recorded.sale.awaits(item) { filled } else { total };
            let missing = total.saturating_sub(present_units(&recorded.advances, item, booked));
            if missing == 0 {
                break;
            }
            let lack = self.lack(item, 0, missing.into()).await?;
            let is_last_try = lack.holders.is_empty() || !self.gather(vec![lack]).await.is_empty();
            recorded = self.decide(request.order, cause.clone(), command).await?;
            if is_last_try {
                break;
            }
        }
        Ok(recorded)
    }

    /// Like [`Self::update_waiting_order`], at whichever catalog decides about the order. This one has its entries afterwards.
    pub(crate) async fn update_at_seller(&self, request: WaitingRequest) -> Result<(), Problem> {
        let refusal = match self.update_waiting_order(request.clone()).await {
            Err(problem) if problem.kind == ProblemKind::DecidedElsewhere => problem,
            result => return result.map(drop),
        };
        for peer in self.peers.fleet.members() {
            if self.peers.post::<_, RecordedSale>(peer, paths::WAITING_SALE, &request).await.is_ok() {
                // If this fails, the entries come with the next push.
                drop(self.peers.links.catch_up_with(peer).await);
                return Ok(());
            }
        }
        Err(refusal)
    }

    /// `command` gets the retired actor for which this replica decides, and whether all journals were read.
    async fn decide(
        &self,
        order: OrderId,
        cause: Cause,
        command: impl Fn(Option<ActorId>, bool) -> Command,
    ) -> Result<RecordedSale, Problem> {
        let execute = async |command: Command| {
            let reply = self.peers.replica.execute(command.caused(cause.clone())).await;
            reply.map(Reply::advanced).map_err(|error| error.problem())
        };
        let (instead_of, sold_by) = match execute(command(None, false)).await? {
            Err(AdvanceError::DecidedBy(seller)) => {
                self.check_stand_in(order, seller).await?;
                (Some(seller), "a retired replica")
            }
            Err(AdvanceError::SeveralSales) => (None, "several replicas"),
            result => return result.map_err(|error| problem(&error)),
        };
        for peer in self.peers.fleet.members() {
            if self.peers.links.catch_up_with(peer).await.is_err() {
                let detail = format!(
                    "the order was sold by {sold_by}, and {} may have changed it but is not responding; try again \
                     when it is up",
                    peer.name
                );
                return Err(Problem::definite(503, ProblemKind::PeerUnavailable, detail));
            }
        }
        execute(command(instead_of, true)).await?.map_err(|error| problem(&error))
    }

    async fn check_stand_in(&self, order: OrderId, seller: ActorId) -> Result<(), Problem> {
        if !self.peers.replica.published().held.retired.contains_key(&seller) {
            return Err(elsewhere(&self.peers.name_of(seller).await));
        }
        let home = self.peers.home_of_key(order.0.as_bytes());
        if home.name == self.peers.me.name { Ok(()) } else { Err(elsewhere(home.name.as_str())) }
    }
}

fn problem(error: &AdvanceError) -> Problem {
    let detail = error.to_string();
    match error {
        AdvanceError::DecidedBy(_) | AdvanceError::SeveralSales => elsewhere("another replica"),
        AdvanceError::Unknown | AdvanceError::NotReleased => Problem::definite(404, ProblemKind::NoSuchOrder, detail),
        AdvanceError::NoSuchStep { .. } => Problem::definite(409, ProblemKind::StepNotAllowed, detail).at("to"),
        AdvanceError::OtherDelivery => Problem::definite(422, ProblemKind::KeyReused, detail),
    }
}

/// Returns the error for an order that another replica decides. It omits the order's id, because the id gives access to the
/// order and the desk shows refusals.
fn elsewhere(who: &str) -> Problem {
    let detail = format!("only {who}, which sold the order, can change its state");
    Problem::definite(421, ProblemKind::DecidedElsewhere, detail)
}
