//! The order replica's client of the catalog tier.
//!
//! Sales don't use round robin. Each book has a *home* catalog, and every order replica starts at the home of the
//! basket's first book. So a repeated purchase normally reaches the catalog that has already sold it, whichever order
//! replica it came through.
//!
//! If the home doesn't respond, we ask the next catalog, which keeps the shop selling. The price is that both catalogs
//! may sell the same order. Each uses its own units, so no copy is sold twice, and `crates/stock/src/fulfil.rs` later
//! decides which sale stays valid.
//!
//! The state machine in [`order_rules::selling`] decides each step, and this module does the calling and waiting. The
//! purchase continues in `catalog/src/seller.rs`.

use config::{Member, ReplicaName};
use domain::sale::{CommittedSale, Purchase, Refused};
use domain::timeouts::Patience;
use domain::{OrderId, Problem, ProblemKind, RecordedSale};
use order_rules::selling::{Selling, SellingStep, Wait};
use order_rules::{Pace, PurchaseRequests, Unanswered};
use peers::fleet::abandon_when;
use peers::stand_in::CatalogRouter;
use peers::{Attempts, BatchLimits, BatchQueue, CallError, Caller, Fleet};
use placement::home::Homes;
use serve::expiry;
use serve::purchase_log::{PurchaseLog, TARGET};
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Instant;
use wire::call::Call;
use wire::calls::{Sell, SellPatiently};
use wire::readiness::CatalogContact;

/// The catalog replicas. Cheap to clone.
#[derive(Clone)]
pub(crate) struct Catalogs {
    fleet: Fleet,
    homes: Homes,
    caller: Caller,
    router: CatalogRouter,
    queues: BTreeMap<ReplicaName, BatchQueue<Purchase, Result<CommittedSale, Refused>>>,
    unanswered: Arc<Unanswered<ReplicaName>>,
    started: Instant,
}

impl Catalogs {
    pub(crate) fn new(caller: Caller, members: Vec<Member>, homes: Homes) -> Self {
        let queue = |member: &Member| {
            (member.name.clone(), BatchQueue::new(caller.clone(), member.clone(), Sell, BatchLimits::default()))
        };
        let queues = members.iter().map(queue).collect();
        let router = CatalogRouter::new(&caller, &members);
        let fleet = Fleet::watch(caller.clone(), members);
        Self { fleet, homes, caller, router, queues, unanswered: Arc::default(), started: Instant::now() }
    }

    pub(crate) fn ready(&self) -> Vec<Member> {
        self.fleet.ready()
    }

    pub(crate) fn contact(&self) -> CatalogContact {
        let contact = |catalog: &Member| {
            if self.fleet.is_slow(&catalog.name) { CatalogContact::Slow } else { CatalogContact::Quick }
        };
        self.fleet.ready().iter().map(contact).min().unwrap_or(CatalogContact::Lost)
    }

    pub(crate) fn caller(&self) -> &Caller {
        &self.caller
    }

    /// Returns the ready catalogs in the order in which to ask them: any with an unanswered request, as they may have
    /// sold the order already, then the basket's home unless it lags, then the rest.
    fn ranked(&self, purchase: &Purchase, requests: &PurchaseRequests<'_, ReplicaName>) -> Vec<Member> {
        let mut members = self.fleet.ready();
        self.homes.rank(&purchase.basket.first().key(), &mut members, |member| member.name.as_str());
        self.fleet.put_lagging_last(&mut members);
        requests.put_first(&mut members, |member| &member.name);
        members
    }

    /// Asks the catalogs to sell a basket. Returns [`Refused::Unsure`] if a catalog may have sold it without our
    /// knowledge.
    pub(crate) async fn sell(&self, purchase: &Purchase, pace: Pace) -> Result<CommittedSale, Refused> {
        let mut requests = self.unanswered.begin(purchase.order, self.started.elapsed());
        // The frontend has sent us this purchase before, but we have no record of it, perhaps because we crashed.
        // Assume that we asked every catalog.
        if purchase.repeated && !requests.has_unanswered() {
            requests.may_have_asked(self.queues.keys().cloned());
        }
        let mut sold = self.sell_anywhere(purchase, pace, &mut requests).await;
        // The book may be sold out because this very order took the last copy. Before we believe the refusal, ask each
        // catalog that left a request unanswered.
        while requests.has_unanswered() && matches!(sold, Err(Refused::Short { .. })) {
            let silent = self.ranked(purchase, &requests).into_iter().find(|catalog| requests.is_silent(&catalog.name));
            let Some(catalog) = silent else { break };
            match self.ask(&catalog, purchase, pace, &[], &mut requests).await {
                Ok(answer @ (Ok(_) | Err(Refused::Short { .. } | Refused::NeedsPatience { .. }))) => sold = answer,
                _ => break,
            }
        }
        sold.map_err(|refused| requests.outcome_of(refused))
    }

    /// Records that a catalog sold `order`, but this replica could not store the sale.
    pub(crate) fn not_stored(&self, order: OrderId) {
        self.unanswered.not_stored(order, self.queues.keys().cloned(), self.started.elapsed());
    }

    async fn sell_anywhere(
        &self,
        purchase: &Purchase,
        pace: Pace,
        requests: &mut PurchaseRequests<'_, ReplicaName>,
    ) -> Result<CommittedSale, Refused> {
        let began = Instant::now();
        let (mut selling, mut step) = Selling::begin(pace, self.ranked(purchase, requests));
        loop {
            step = match step {
                SellingStep::Ask(_) if expiry::has_passed() => selling.give_up(),
                SellingStep::Ask(catalog) => {
                    let alternatives: Vec<_> = selling.alternatives().collect();
                    match self.ask(&catalog, purchase, pace, &alternatives, requests).await {
                        Ok(answer) => selling.answered(answer, began.elapsed()),
                        Err(error) => {
                            self.report_failure(&catalog, &error);
                            selling.unanswered(error.definite(), error.to_string(), began.elapsed())
                        }
                    }
                }
                SellingStep::Wait(wait) => match self.wait(&wait).await {
                    Some(came) => selling.waited(came, self.ranked(purchase, requests), began.elapsed()),
                    None => selling.give_up(),
                },
                SellingStep::Done(sold) => return sold,
            };
        }
    }

    fn report_failure(&self, catalog: &Member, error: &CallError) {
        // Report an outage only once. Another report would invalidate the probe in progress, and delay the catalog's return.
        if !self.fleet.is_down(&catalog.name) {
            self.fleet.failed(&catalog.name, error);
        }
        tracing::info!(catalog = %catalog.name, %error, "a catalog replica did not respond; trying the next one");
    }

    /// Advances an order: asks one catalog after the other, until one decides.
    ///
    /// # Errors
    /// The refusal of the deciding catalog, or that it does not answer.
    pub(crate) async fn advance_order(
        &self,
        request: &impl Call<Response = RecordedSale>,
    ) -> Result<RecordedSale, Problem> {
        self.router.retry(|| self.ask_each_to_advance(request)).await
    }

    async fn ask_each_to_advance<C: Call<Response = RecordedSale>>(
        &self,
        request: &C,
    ) -> Result<RecordedSale, Problem> {
        let mut attempts = Attempts::new(C::ROUTE.effect);
        let mut last_error = Problem::definite(
            ProblemKind::SellerUnavailable,
            "no catalog replica is responding; try again in a moment",
        );
        let mut fault = None;
        for catalog in self.fleet.ready() {
            match self.caller.call(&catalog, request).await {
                Ok(recorded) => return Ok(recorded),
                Err(CallError::Refused { problem, .. }) if problem.kind == ProblemKind::DecidedElsewhere => {
                    let detail = format!("{}; it is not responding, so try again when it is up", problem.detail);
                    last_error = Problem::definite(ProblemKind::DecidedElsewhere, detail).with_status(503);
                }
                // This catalog has not yet received the sale or its release. Try the next one.
                Err(CallError::Refused { problem, .. }) if problem.status == 404 => (),
                // This catalog has a fault, such as a full disk. That doesn't matter if another catalog sold the order.
                Err(CallError::Refused { problem, .. }) if problem.status >= 500 => {
                    fault = Some(attempts.record(*problem));
                }
                Err(CallError::Refused { problem, .. }) => return Err(attempts.record(*problem)),
                Err(error) => {
                    self.fleet.failed(&catalog.name, &error);
                    tracing::warn!(catalog = %catalog.name, %error, "a catalog replica did not respond to an order update");
                    let detail = format!("{} did not respond; check the order again in a moment", catalog.name);
                    let problem = Problem::uncertain(ProblemKind::NoAnswer, detail);
                    last_error = attempts.record(Problem { definite: error.definite(), ..problem });
                }
            }
        }
        // A catalog that did not answer may have taken the step, which matters more than the fault of another.
        Err(attempts.record(fault.filter(|_| last_error.definite).unwrap_or(last_error)))
    }

    /// Sends the purchase to one catalog. The outer error is a failed call, and the inner error is the catalog's
    /// refusal. A slow catalog is only given up if one of the `alternatives` is ready.
    async fn ask(
        &self,
        catalog: &Member,
        purchase: &Purchase,
        pace: Pace,
        alternatives: &[&Member],
        requests: &mut PurchaseRequests<'_, ReplicaName>,
    ) -> Result<Result<CommittedSale, Refused>, CallError> {
        requests.record_request(catalog.name.clone());
        PurchaseLog::new(&purchase.request_id)
            .write(|| tracing::debug!(target: TARGET, to = %catalog.name, "asks a catalog to sell"));
        let purchase = Purchase { repeated: false, ..purchase.clone() };
        let has_better_choice = || alternatives.iter().any(|other| self.fleet.is_ready(&other.name));
        let give_up = |patience| self.fleet.until_dispensable(&catalog.name, Some(patience), has_better_choice);
        let answer = if let (Pace::Quick, Some(queue)) = (pace, self.queues.get(&catalog.name)) {
            queue.ask_until(purchase, give_up(Patience::Request)).await
        } else {
            let call = self.caller.call(catalog, &SellPatiently(purchase));
            abandon_when(catalog, give_up(Patience::PatientSale), call).await
        };
        match &answer {
            Ok(answer) => requests.answered(answer),
            Err(error) => requests.unanswered(error.definite()),
        }
        answer
    }

    /// Waits for a catalog, and returns whether it became ready. Returns `None` if the units belong to an actor that no
    /// replica runs any more, so that waiting can't help.
    async fn wait(&self, wait: &Wait) -> Option<bool> {
        let came = match &wait.holder {
            Some(holder) => {
                let holder: ReplicaName = holder.parse().ok()?;
                self.fleet.until_ready(&holder, wait.time_for_restart(self.fleet.downtime(&holder))).await
            }
            None => self.fleet.until_any_ready(wait.most).await || self.fleet.has_slow_member(),
        };
        if came {
            tokio::time::sleep(wait.pause).await;
        }
        Some(came)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use config::Secrets;
    use domain::fulfilment::{AdvanceOrder, Fulfilment};
    use domain::sale::Basket;
    use domain::{Buyer, ItemId, OperatorName, Quantity};
    use serve::version::{self, VERSION};
    use std::assert_matches;
    use std::io::{self, Read as _, Write as _};
    use std::net::{Shutdown, TcpListener};
    use std::time::Duration;

    /// A catalog that accepts connections, but never answers.
    fn hanging_catalog(name: &str) -> (Member, TcpListener) {
        let listener = TcpListener::bind("127.0.0.1:0").expect("a free port");
        let address = listener.local_addr().expect("its address");
        let name: ReplicaName = name.parse().expect("a name");
        (
            Member { tier: name.tier(), letter: name.letter(), name, host: address.ip().into(), port: address.port() },
            listener,
        )
    }

    /// A catalog that sends this response to every request, and closes the connection.
    fn fake_catalog(name: &str, response: String) -> Member {
        let (member, listener) = hanging_catalog(name);
        std::thread::spawn(move || {
            for mut stream in listener.incoming().flatten() {
                drop(stream.read(&mut [0; 4096]));
                drop(stream.write_all(response.as_bytes()));
                drop(stream.shutdown(Shutdown::Write));
                drop(io::copy(&mut stream, &mut io::sink()));
            }
        });
        member
    }

    fn client(members: Vec<Member>) -> Catalogs {
        let directory = tempfile::tempdir().expect("a directory");
        let secrets = Secrets::open(directory.path()).expect("new secrets");
        Catalogs::new(Caller::new(&secrets, &"orderA".parse().expect("a name")), members, Homes::Spread)
    }

    #[tokio::test]
    async fn a_refusal_after_a_lost_response_is_not_definite() {
        for kind in [ProblemKind::DecidedElsewhere, ProblemKind::StepNotAllowed] {
            let refusal = Problem::definite(kind.clone(), "no");
            let body = serde_json::to_string(&refusal).expect("JSON");
            let response = format!("HTTP/1.1 {} No\r\n{}: {VERSION}\r\n\r\n{body}", refusal.status, version::HEADER);
            // No probe has ended when the step is sent, so both catalogs are asked.
            let catalogs = client(vec![fake_catalog("catalogA", String::new()), fake_catalog("catalogB", response)]);
            let cancellation = AdvanceOrder {
                order: OrderId(uuid::Uuid::from_u128(1)),
                from: Fulfilment::Placed,
                to: Fulfilment::Cancelled,
                by: OperatorName::default(),
                lines: Vec::new(),
            };
            let problem = catalogs.advance_order(&cancellation).await.expect_err("no catalog has confirmed it");
            assert_eq!((problem.kind, problem.definite), (kind, false));
        }
    }

    #[tokio::test]
    async fn a_sale_waits_for_hanging_catalogs_until_its_deadline() {
        let (members, _listeners): (Vec<_>, Vec<_>) = ["catalogA", "catalogB"].into_iter().map(hanging_catalog).unzip();
        let catalogs = client(members);
        let basket = Basket::single(ItemId(1), Quantity::ONE);
        let purchase = Purchase::new(OrderId(uuid::Uuid::from_u128(1)), Buyer::default(), basket);
        let deadline = Instant::now() + Duration::from_millis(2500);
        let sold = expiry::with_deadline(deadline, catalogs.sell(&purchase, Pace::Quick)).await;
        assert_matches!(sold, Err(Refused::Unsure { .. }));
        assert!(Instant::now() >= deadline, "a busy catalog gets its time");
    }
}
