//! Retires catalogs, like `catalog retire`. Each call asks the catalog that takes over to work for up to two seconds.

use super::{CatalogAnswer, Catalogs};
use config::Member;
use domain::{OperatorName, Problem, ProblemKind};
use serve::CallError;
use std::collections::BTreeSet;
use std::time::Duration;
use wire::paths;
use wire::retirement::{Done, RetirementRequest, Stranded, taker};

/// Timeout of one call: the catalog asks all others first, and then works for two seconds.
const REQUEST_TIMEOUT: Duration = Duration::from_mins(1);
/// Timeout for listing stranded units: the catalog asks the others for their actors.
const STRANDED_TIMEOUT: Duration = Duration::from_secs(10);

impl Catalogs {
    /// Retires the catalog `name` for up to two seconds, or only reports what would be done. Returns the name of the catalog
    /// that takes over, and the result. The caller repeats the call until nothing is unfinished.
    ///
    /// # Errors
    /// That catalog's refusal, or `taker-away` if it does not answer.
    pub async fn retire(&self, name: &str, dry_run: bool, by: &OperatorName) -> Result<(String, Done), Problem> {
        let replicas = BTreeSet::from([name.to_owned()]);
        let names = self.fleet().members().iter().map(|member| member.name.as_str());
        let at = taker(names, &replicas).and_then(|taker| self.member(taker));
        let at = at.ok_or_else(|| Problem::definite(ProblemKind::CatalogUnavailable, "This shop has no catalogs."))?;
        let request = RetirementRequest {
            replicas,
            dry_run,
            although_it_answers: false,
            by: by.clone(),
            actors: BTreeSet::new(),
        };
        let done: Result<Done, _> = self.replicas.caller().post(at, paths::RETIRE, &request, REQUEST_TIMEOUT).await;
        match done {
            Ok(done) => Ok((at.name.to_string(), done)),
            Err(CallError::Refused { problem, .. }) => Err(*problem),
            Err(error) => {
                let detail = format!("{} handles retirements but is not responding: {error}", at.name);
                Err(Problem { definite: error.definite(), ..Problem::uncertain(ProblemKind::TakerUnavailable, detail) })
            }
        }
    }

    fn member(&self, name: &str) -> Option<&Member> {
        self.fleet().members().iter().find(|member| member.name.as_str() == name)
    }

    /// Returns the units of actors that may never write again: those of replicas that do not answer, and former actors of
    /// replicas that lost their data.
    ///
    /// # Errors
    /// 503 if no catalog answers.
    pub async fn stranded(&self) -> Result<Vec<Stranded>, Problem> {
        let ask = |member: Member| async move {
            self.replicas.caller().get(&member, paths::STRANDED, STRANDED_TIMEOUT).await.map(CatalogAnswer::Answer)
        };
        Ok(self.first_answer(ask).await?)
    }
}
