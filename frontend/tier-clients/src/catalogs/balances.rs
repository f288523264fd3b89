//! Reads and changes gift cards and limited codes.

use super::stocking::to_problem;
use super::{CatalogAnswer, Catalogs, CatalogsError};
use config::Member;
use domain::balance::history::CardHistory;
use domain::balance::{BalanceId, BalanceRefusal, BalanceRequest, ConfirmedChange};
use domain::{Problem, ProblemKind, timeouts};
use serde::Serialize;
use serde::de::DeserializeOwned;
use wire::balance::{BalanceStates, CardQuery};
use wire::paths;

impl Catalogs {
    pub async fn balances(&self, ids: &[BalanceId]) -> Result<BalanceStates, CatalogsError> {
        self.read_balances(paths::READ_BALANCES, &ids).await
    }

    pub async fn gift_cards(&self, query: CardQuery) -> Result<Vec<CardHistory>, CatalogsError> {
        self.read_balances(paths::READ_GIFT_CARDS, &query).await
    }

    async fn read_balances<T: DeserializeOwned>(
        &self,
        path: &str,
        body: &(impl Serialize + Sync),
    ) -> Result<T, CatalogsError> {
        let ask = |member: Member| async move {
            self.replicas.caller().post(&member, path, body, timeouts::RELAYED_REQUEST).await.map(CatalogAnswer::Answer)
        };
        self.first_answer(ask).await
    }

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
        let mut failure = Problem::definite(ProblemKind::BalancesUnavailable, "a catalog is not responding");
        // Only the first catalog or its stand-in accepts, unless they share a database.
        for member in ready {
            let answer =
                self.replicas.caller().post(&member, paths::CHANGE_BALANCES, request, timeouts::RELAYED_REQUEST).await;
            match answer.map_err(|error| to_problem(&member, error)) {
                Ok(answers) => return Ok(answers),
                Err(problem) if problem.kind == ProblemKind::DecidedElsewhere => (),
                Err(problem) if problem.status < 500 => return Err(problem),
                Err(problem) => failure = Problem { definite: failure.definite && problem.definite, ..problem },
            }
        }
        Err(failure)
    }
}
