//! Retires catalogs, like `catalog retire`. Each call asks the catalog that takes over to work for up to two seconds.

use super::Catalogs;
use config::Member;
use domain::{OperatorName, Problem, ProblemKind};
use peers::CallError;
use std::collections::BTreeSet;
use wire::retirement::{Done, RetirementRequest, taker};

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
        let request = RetirementRequest { dry_run, ..RetirementRequest::new(replicas, by.clone()) };
        match self.replicas.caller().call(at, &request).await {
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
}
