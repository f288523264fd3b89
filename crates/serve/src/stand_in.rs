//! Calls catalogs while one of them is stopping, stopped or coming back.
//!
//! Some work belongs to one catalog. For example, only the home of a book records a delivery, because it notices a
//! repetition. While that catalog is stopped, its stand-in does the work, and for a moment at each change neither does. The calls
//! here follow the work. While all catalogs run, they cost nothing more than a plain call.

use crate::{CallError, Caller, Fleet, Seen, State};
use config::{Member, ReplicaName};
use domain::handover::HandoverStatus;
use domain::{Problem, ProblemKind};
use futures::future::join_all;
use parking_lot::Mutex;
use std::sync::Arc;
use std::time::{Duration, Instant};

/// Time after a handover in which callers may still go to the wrong catalog, and retry.
pub const SETTLING_TIME: Duration = Duration::from_secs(3);
/// Pause before a retry.
const PAUSE: Duration = Duration::from_millis(30);

/// Returns the catalog that stands in for `name`, according to the last probes.
pub fn stand_in_for<'a>(view: &'a [Seen], name: &str) -> Option<&'a Member> {
    let stands_in = |seen: &&Seen| seen.state == State::Ready && HandoverStatus::from_json(&seen.detail).covers(name);
    view.iter().find(stands_in).map(|seen| &seen.member)
}

/// The catalog to which a request goes.
#[derive(Clone, Debug)]
pub struct Target {
    pub member: Member,
    /// The stopped catalog that the request was meant for.
    home: Option<ReplicaName>,
}

impl Target {
    fn new(home: &Member, view: &[Seen]) -> Self {
        match stand_in_for(view, home.name.as_str()) {
            Some(stand_in) => Self { member: stand_in.clone(), home: Some(home.name.clone()) },
            None => Self { member: home.clone(), home: None },
        }
    }

    /// Adds the home's name to a path, so that a stand-in refuses the request once the home is back.
    pub fn path(&self, path: &str) -> String {
        let separator = if path.contains('?') { '&' } else { '?' };
        self.home.as_ref().map_or_else(|| path.to_owned(), |home| format!("{path}{separator}for={home}"))
    }
}

/// All catalogs of a shop. Cheap to clone.
#[derive(Clone, Debug)]
pub struct CatalogRouter {
    caller: Caller,
    catalogs: Arc<[Member]>,
    /// The latest probes, which may be old.
    last_view: Arc<Mutex<Vec<Seen>>>,
}

impl CatalogRouter {
    pub fn new(caller: &Caller, catalogs: &[Member]) -> Self {
        Self { caller: caller.clone(), catalogs: catalogs.into(), last_view: Arc::default() }
    }

    /// Records probes that were made elsewhere.
    pub fn remember(&self, view: Vec<Seen>) {
        *self.last_view.lock() = view;
    }

    /// Sends a request to `home` or to its stand-in, and returns the catalog that answered. The request has to be safe to repeat.
    ///
    /// # Errors
    /// The last error; or an earlier one, if that attempt may have had an effect.
    pub async fn call<T, F: Future<Output = Result<T, CallError>>>(
        &self,
        home: &Member,
        send: impl Fn(Target) -> F,
    ) -> Result<(Member, T), CallError> {
        self.follow(home, send, may_have_moved).await
    }

    /// Like [`Self::call`], for a request that must not take effect twice.
    ///
    /// # Errors
    /// The last error.
    pub async fn call_once<T, F: Future<Output = Result<T, CallError>>>(
        &self,
        home: &Member,
        send: impl Fn(Target) -> F,
    ) -> Result<(Member, T), CallError> {
        self.follow(home, send, |error| error.definite() && may_have_moved(error)).await
    }

    async fn follow<T, F: Future<Output = Result<T, CallError>>>(
        &self,
        home: &Member,
        send: impl Fn(Target) -> F,
        may_repeat: fn(&CallError) -> bool,
    ) -> Result<(Member, T), CallError> {
        let mut target = self.first_target(home).await;
        let mut doubt = None;
        let mut first_failure = None;
        loop {
            let error = match send(target.clone()).await {
                Ok(response) => return Ok((target.member, response)),
                Err(error) if may_repeat(&error) => error,
                Err(error) => return Err(doubt.filter(|_| error.worth_another_replica()).unwrap_or(error)),
            };
            let is_in_time = first_failure.get_or_insert_with(Instant::now).elapsed() < SETTLING_TIME;
            let view = self.look().await;
            let next = Target::new(home, &view);
            let has_moved = next.member != target.member;
            if !(is_in_time && (has_moved || is_handing_over(&view))) {
                return Err(doubt.unwrap_or(error));
            }
            if !has_moved {
                tokio::time::sleep(PAUSE).await;
            }
            doubt = doubt.or(Some(error).filter(|error| !error.definite()));
            target = next;
        }
    }

    /// Repeats an attempt that asks all ready catalogs, if it has failed while the work was passing from one to another.
    ///
    /// # Errors
    /// The last problem. It is uncertain if any attempt may have had an effect.
    pub async fn retry<T, F: Future<Output = Result<T, Problem>>>(
        &self,
        attempt: impl Fn() -> F,
    ) -> Result<T, Problem> {
        let mut definite = true;
        let mut first_failure = None;
        loop {
            let problem = match attempt().await {
                Err(problem) if problem.status == 503 || problem.kind == ProblemKind::DecidedElsewhere => problem,
                result => return result,
            };
            definite &= problem.definite;
            let is_in_time = first_failure.get_or_insert_with(Instant::now).elapsed() < SETTLING_TIME;
            if !(is_in_time && is_handing_over(&self.look().await)) {
                return Err(Problem { definite, ..problem });
            }
            tokio::time::sleep(PAUSE).await;
        }
    }

    /// Asks the last known stand-in whether it still is one. The home's machine may be off, which would take a timeout to find
    /// out. Or the home may be back and still catching up, and would answer from old data.
    async fn first_target(&self, home: &Member) -> Target {
        let stand_in = stand_in_for(&self.last_view.lock(), home.name.as_str()).cloned();
        let Some(stand_in) = stand_in else { return Target::new(home, &[]) };
        let seen = Fleet::look_at(&self.caller, &stand_in).await;
        let target = Target::new(home, std::slice::from_ref(&seen));
        if let Some(last) = self.last_view.lock().iter_mut().find(|last| last.member == stand_in) {
            *last = seen;
        }
        target
    }

    /// Probes all catalogs now. The regular probes may not have noticed a handover yet.
    async fn look(&self) -> Vec<Seen> {
        let view = join_all(self.catalogs.iter().map(|member| Fleet::look_at(&self.caller, member))).await;
        self.remember(view.clone());
        view
    }
}

fn is_handing_over(view: &[Seen]) -> bool {
    view.iter().any(|seen| HandoverStatus::from_json(&seen.detail).is_handing_over)
}

/// Whether a catalog that has handed its work over would fail like this.
fn may_have_moved(error: &CallError) -> bool {
    error.shows_it_is_down() || matches!(error, CallError::Refused { problem, .. } if problem.status == 503)
}
