//! A place of an import in the shop's queue ([`super::turn`]): requested, renewed during the import, and returned.

use super::Stopped;
use super::catalogs::Catalogs;
use super::importer::with_retries;
use domain::message::ImportError;
use domain::timeouts;
use std::pin::pin;
use std::time::Duration;
use uuid::Uuid;
use wire::calls::{EndTurn, RequestTurn};

/// Time between two requests of a waiting import.
const POLL_INTERVAL: Duration = Duration::from_millis(300);
/// Time between two renewals by the running import.
const RENEW_INTERVAL: Duration = Duration::from_secs(1);

/// A place in the queue. It expires soon after the last request.
pub(crate) struct Ticket {
    id: Uuid,
    catalogs: Catalogs,
}

impl Ticket {
    pub(super) fn new(catalogs: Catalogs) -> Self {
        let router = catalogs.router.with_timeout(timeouts::REQUEST);
        Self { id: Uuid::new_v4(), catalogs: Catalogs { router, ..catalogs } }
    }

    /// Waits for the turn. While other imports come first, `goes_on` decides whether to keep waiting. Returns `false` if it
    /// stopped the wait.
    ///
    /// # Errors
    /// If the keeper of the queue does not answer, or refuses.
    pub(crate) async fn wait_for_turn(&self, mut goes_on: impl FnMut() -> bool) -> Result<bool, Stopped> {
        while !self.ask(false).await? {
            if !goes_on() {
                self.give_back().await;
                return Ok(false);
            }
            tokio::time::sleep(POLL_INTERVAL).await;
        }
        Ok(true)
    }

    /// Runs `work` and keeps the turn until it ends. Stops `work` if another import has got the turn.
    ///
    /// # Errors
    /// The reason why it was stopped, or the error of `work`.
    pub(crate) async fn hold_during<T, E: From<Stopped>>(
        &self,
        work: impl Future<Output = Result<T, E>>,
    ) -> Result<T, E> {
        let mut work = pin!(work);
        let done = loop {
            tokio::select! {
                // A process that was suspended for long has to renew the turn before it continues.
                biased;
                () = tokio::time::sleep(RENEW_INTERVAL) => match self.ask(true).await {
                    Ok(true) => (),
                    Ok(false) => break Err(lost_turn().into()),
                    Err(error) => break Err(error.into()),
                },
                done = &mut work => break done,
            }
        };
        self.give_back().await;
        done
    }

    async fn ask(&self, is_running: bool) -> Result<bool, Stopped> {
        let request = RequestTurn { id: self.id, running: is_running };
        let answer = with_retries(|| self.catalogs.call(&self.catalogs.members[0], &request)).await;
        answer.map_err(|error| Stopped(ImportError::QueueDown(error.to_string()).into()))
    }

    async fn give_back(&self) {
        if let Err(error) = self.catalogs.call(&self.catalogs.members[0], &EndTurn { id: self.id }).await {
            tracing::debug!(%error, "can't release the import lock; it will expire soon");
        }
    }
}

fn lost_turn() -> Stopped {
    Stopped(ImportError::LostTurn.into())
}
