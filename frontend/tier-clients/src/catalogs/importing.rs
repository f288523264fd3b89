//! Uploads files of books to a catalog, which imports them. The frontend forwards the parts and stores nothing. The address of
//! an import's page names the catalog that has the file.

use super::{Catalogs, CatalogsError};
use bytes::{Bytes, BytesMut};
use config::Member;
use domain::{OperatorName, Problem, ProblemKind, timeouts};
use serde::de::DeserializeOwned;
use serve::CallError;
use uuid::Uuid;
use wire::import::{BadRow, ImportOptions, PART_BYTES, Status, Tag};
use wire::paths;

/// A file that is being uploaded to a catalog.
pub struct Sending<'a> {
    catalogs: &'a Catalogs,
    to: Member,
    id: Uuid,
    /// Number of bytes that the catalog has.
    sent: u64,
    /// Received bytes that do not yet fill a part.
    rest: BytesMut,
}

impl Catalogs {
    /// Starts an upload to a ready catalog.
    ///
    /// # Errors
    /// The catalog's refusal, or 503.
    pub async fn begin_upload(&self, options: &ImportOptions) -> Result<Sending<'_>, Problem> {
        let mut answer = Err(Problem::from(CatalogsError("none is ready".into())));
        for to in self.ready_in_turn() {
            match self.replicas.caller().post(&to, paths::IMPORTS, options, timeouts::REQUEST).await {
                Ok(id) => return Ok(Sending { catalogs: self, to, id, sent: 0, rest: BytesMut::new() }),
                Err(CallError::Refused { problem, .. }) if problem.status == 422 => return Err(*problem),
                Err(error) => answer = Err(to_problem(error)),
            }
        }
        answer
    }

    /// Returns the progress of an import.
    ///
    /// # Errors
    /// 404 if there is no such import or no such catalog; 503 if the catalog does not answer.
    pub async fn import(&self, catalog: &str, id: Uuid) -> Result<Status, Problem> {
        self.ask_of_import(catalog, &paths::import_status(id)).await
    }

    /// Returns at most `most` invalid rows of an import, with the reason for each.
    pub async fn bad_rows(&self, catalog: &str, id: Uuid, most: usize) -> Result<Vec<BadRow>, Problem> {
        self.ask_of_import(catalog, &format!("{}?limit={most}", paths::import_bad_rows(id))).await
    }

    /// Checks or imports an uploaded file again, with other options.
    ///
    /// # Errors
    /// As [`Self::import`], or the catalog's refusal.
    pub async fn import_again(&self, catalog: &str, id: Uuid, options: &ImportOptions) -> Result<(), Problem> {
        let member = self.named(catalog)?;
        let path = paths::repeat_import(id);
        self.replicas.caller().post(member, &path, options, timeouts::REQUEST).await.map_err(to_problem)
    }

    pub async fn undo_import(&self, catalog: &str, id: Uuid, by: &OperatorName) -> Result<(), Problem> {
        let member = self.named(catalog)?;
        self.replicas.caller().post(member, &paths::undo_import(id), by, timeouts::REQUEST).await.map_err(to_problem)
    }

    pub async fn import_tags(&self, catalog: &str, id: Uuid) -> Result<Vec<Tag>, Problem> {
        self.ask_of_import(catalog, &paths::import_tags(id)).await
    }

    /// Claims the missing covers of an import. Returns whether the caller has to start the command that fetches them.
    pub async fn begin_covers(&self, catalog: &str, id: Uuid) -> Result<bool, Problem> {
        let member = self.named(catalog)?;
        self.replicas.caller().post(member, &paths::begin_covers(id), &(), timeouts::REQUEST).await.map_err(to_problem)
    }

    /// Stops an import, or the fetching of its covers.
    pub async fn cancel_import(&self, catalog: &str, id: Uuid) -> Result<(), Problem> {
        let member = self.named(catalog)?;
        let path = paths::cancel_import(id);
        self.replicas.caller().post(member, &path, &(), timeouts::REQUEST).await.map_err(to_problem)
    }

    /// Returns the imports that the ready catalogs remember, each with the catalog's name, newest first.
    pub async fn imports(&self) -> Vec<(String, Status)> {
        let ready = self.fleet().ready();
        let calls = ready.iter().map(|member| async move {
            let all: Result<Vec<Status>, _> =
                self.replicas.caller().get(member, paths::IMPORTS, timeouts::REQUEST).await;
            all.unwrap_or_default().into_iter().map(|status| (member.name.to_string(), status)).collect::<Vec<_>>()
        });
        let mut all: Vec<_> = futures::future::join_all(calls).await.into_iter().flatten().collect();
        all.sort_by_key(|(_, status)| std::cmp::Reverse(status.began_ms));
        all
    }

    async fn ask_of_import<T: DeserializeOwned>(&self, catalog: &str, path: &str) -> Result<T, Problem> {
        let member = self.named(catalog)?;
        self.replicas.caller().get(member, path, timeouts::REQUEST).await.map_err(to_problem)
    }

    /// Returns the catalog with this name.
    ///
    /// # Errors
    /// 404 if there is none.
    pub fn named(&self, catalog: &str) -> Result<&Member, Problem> {
        let member = self.fleet().members().iter().find(|member| member.name.as_str() == catalog);
        member.ok_or_else(|| Problem::definite(ProblemKind::NoSuchImport, "There is no such catalog in this shop."))
    }
}

impl Sending<'_> {
    /// Returns the catalog's name and the import's id.
    pub fn place(&self) -> (&str, Uuid) {
        (self.to.name.as_str(), self.id)
    }

    /// Adds bytes of the file, and sends each part as soon as it is full.
    ///
    /// # Errors
    /// The catalog's refusal, or 503. Nothing is imported then.
    pub async fn send(&mut self, bytes: &[u8]) -> Result<(), Problem> {
        self.rest.extend_from_slice(bytes);
        while self.rest.len() >= PART_BYTES {
            let part = self.rest.split_to(PART_BYTES).freeze();
            self.put(part).await?;
        }
        Ok(())
    }

    /// Ends the upload; the catalog then checks and imports the file. Also succeeds if it is unknown whether the import has
    /// begun: its page shows that.
    pub async fn end(&mut self) -> Result<(), Problem> {
        let rest = self.rest.split().freeze();
        if !rest.is_empty() {
            self.put(rest).await?;
        }
        let path = paths::begin_import(self.id);
        begin_import(async || self.catalogs.replicas.caller().post(&self.to, &path, &(), timeouts::REQUEST).await).await
    }

    /// Cancels the upload.
    pub async fn give_up(self) {
        let (catalog, id) = self.place();
        if let Err(problem) = self.catalogs.cancel_import(catalog, id).await {
            tracing::debug!(catalog, %id, %problem, "a broken upload could not be cancelled; its catalog will end it later");
        }
    }

    async fn put(&mut self, part: Bytes) -> Result<(), Problem> {
        let path = format!("{}?from={}", paths::import_parts(self.id), self.sent);
        let size = part.len() as u64;
        let caller = self.catalogs.replicas.caller();
        let mut put: Result<(), CallError> = caller.put_bytes(&self.to, &path, part.clone(), timeouts::REQUEST).await;
        if put.as_ref().is_err_and(CallError::worth_another_replica) {
            // Sending the same bytes at the same offset again is safe.
            put = caller.put_bytes(&self.to, &path, part, timeouts::REQUEST).await;
        }
        put.map_err(to_problem)?;
        self.sent += size;
        Ok(())
    }
}

/// Begins the import, and retries once if the answer was lost. Fails only if the import has certainly not begun, because the
/// operator then uploads the file again.
async fn begin_import(ask: impl AsyncFn() -> Result<(), CallError>) -> Result<(), Problem> {
    let (mut may_have_begun, mut answer) = (false, Ok(()));
    for _ in 0..2 {
        match ask().await {
            Ok(()) => return Ok(()),
            Err(CallError::Refused { problem, .. }) if problem.kind == ProblemKind::ImportBegun => return Ok(()),
            Err(CallError::Refused { problem, .. }) if problem.status < 500 => return Err(*problem),
            Err(error) => {
                may_have_begun |= !error.definite();
                answer = Err(to_problem(error));
            }
        }
    }
    if may_have_begun { Ok(()) } else { answer }
}

/// Returns the catalog's own refusal, or an error that it does not answer.
fn to_problem(error: CallError) -> Problem {
    match error {
        CallError::Refused { problem, .. } => *problem,
        error => {
            let message = "The catalog that has this file is not responding. If it was restarted, the import has ended: send the file again.";
            Problem { definite: error.definite(), ..Problem::uncertain(ProblemKind::ImportUnavailable, message) }
                .because(error.to_string())
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::cell::RefCell;

    #[tokio::test]
    async fn an_import_fails_only_if_it_has_certainly_not_begun() {
        let to = || "catalogA".parse().expect("a name");
        let lost = || Err(CallError::TimedOut { to: to(), after_ms: 1 });
        let away = || Err(CallError::Unreachable { to: to(), reason: "why".into() });
        let refused = |status, kind| {
            Err(CallError::Refused { to: to(), problem: Box::new(Problem::definite(kind, "why").with_status(status)) })
        };
        for (answers, expected) in [
            ([Ok(()), refused(500, ProblemKind::Internal)], Ok(())),
            ([lost(), Ok(())], Ok(())),
            ([lost(), refused(409, ProblemKind::ImportBegun)], Ok(())),
            ([lost(), lost()], Ok(())),
            ([lost(), away()], Ok(())),
            ([away(), lost()], Ok(())),
            ([away(), Ok(())], Ok(())),
            ([away(), away()], Err(ProblemKind::ImportUnavailable)),
            ([lost(), refused(404, ProblemKind::NoSuchImport)], Err(ProblemKind::NoSuchImport)),
        ] {
            let case = format!("{answers:?}");
            let answers = RefCell::new(answers.into_iter());
            let answer = begin_import(async || answers.borrow_mut().next().expect("it is asked twice at most")).await;
            assert_eq!(answer.map_err(|problem| problem.kind), expected, "{case}");
        }
    }
}
