//! Changes gift cards and limited codes.

use super::Catalogs;
use super::stocking::to_problem;
use domain::balance::{BalanceRefusal, BalanceRequest, ConfirmedChange};
use domain::{Problem, ProblemKind};
use peers::Attempts;
use wire::call::Call as _;

impl Catalogs {
    /// Sends changes to the catalog that decides about balances, and returns the answer to each.
    ///
    /// # Errors
    /// 503 if a catalog is down. The problem says whether the changes may have been made. A retry is safe.
    pub async fn change_balances(
        &self,
        request: &BalanceRequest,
    ) -> Result<Vec<Result<ConfirmedChange, BalanceRefusal>>, Problem> {
        self.router.retry(|| self.ask_each_to_change(request)).await
    }

    async fn ask_each_to_change(
        &self,
        request: &BalanceRequest,
    ) -> Result<Vec<Result<ConfirmedChange, BalanceRefusal>>, Problem> {
        let mut ready = self.fleet().ready();
        ready.sort_by(|one, other| one.name.cmp(&other.name));
        let mut attempts = Attempts::new(BalanceRequest::ROUTE.effect);
        let mut failure = Problem::definite(ProblemKind::BalancesUnavailable, "a catalog is not responding");
        // Only the first catalog or its stand-in accepts, unless they share a database.
        for member in ready {
            let answer = self.replicas.caller().call(&member, request).await;
            match answer.map_err(|error| attempts.record(to_problem(&member, error))) {
                Ok(answers) => return Ok(answers),
                Err(problem) if problem.kind == ProblemKind::DecidedElsewhere => (),
                Err(problem) if problem.status < 500 => return Err(problem),
                Err(problem) => failure = problem,
            }
        }
        Err(failure)
    }
}
