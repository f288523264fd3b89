//! Calls catalogs while one of them is stopping, stopped or coming back.
//!
//! Some work belongs to one catalog. For example, only the home of a book records a delivery, because it notices a
//! repetition. While that catalog is stopped, its stand-in does the work, and for a moment at each change neither does. The calls
//! here follow the work. While all catalogs run, they cost nothing more than a plain call.
//!
//! Catalogs that share a database hand nothing over. The first one that is ready takes the work of any that is not.

use crate::attempts::Attempts;
use crate::caller::{CallError, Caller, Request, parse_response};
use crate::fleet::{Fleet, Seen, State};
use config::{Member, ReplicaName};
use domain::handover::HandoverStatus;
use domain::{Problem, ProblemKind};
use futures::future::{BoxFuture, join_all};
use parking_lot::Mutex;
use std::sync::Arc;
use std::time::{Duration, Instant};
use wire::call::{Call, Effect};

/// Time after a handover in which callers may still go to the wrong catalog, and retry.
pub const SETTLING_TIME: Duration = Duration::from_secs(3);
/// How long a probe shows that a catalog with a shared database is away. No other catalog would report its return.
const PROBE_LIFETIME: Duration = Duration::from_secs(1);
/// Pause before a retry.
const PAUSE: Duration = Duration::from_millis(30);

/// Returns the catalog that stands in for `name`, according to the last probes.
pub fn stand_in_for<'a>(view: &'a [Seen], name: &str) -> Option<&'a Member> {
    let stands_in = |seen: &&Seen| seen.state == State::Ready && HandoverStatus::from_json(&seen.detail).covers(name);
    view.iter().find(stands_in).map(|seen| &seen.member)
}

/// Returns the catalog that shares its database with `home`, if `home` is not ready.
fn substitute_for<'a>(view: &'a [Seen], home: &Member) -> Option<&'a Member> {
    let is_away = view.iter().any(|seen| seen.member == *home && !matches!(seen.state, State::Ready | State::Unknown));
    let shares_data = |seen: &&Seen| seen.state == State::Ready && HandoverStatus::from_json(&seen.detail).shares_data;
    is_away.then(|| view.iter().find(shares_data)).flatten().map(|seen| &seen.member)
}

/// The catalog to which a request goes.
struct Target {
    member: Member,
    /// The stopped catalog that the request was meant for.
    home: Option<ReplicaName>,
}

impl Target {
    fn new(home: &Member, view: &[Seen]) -> Self {
        match stand_in_for(view, home.name.as_str()).or_else(|| substitute_for(view, home)) {
            Some(stand_in) => Self { member: stand_in.clone(), home: Some(home.name.clone()) },
            None => Self { member: home.clone(), home: None },
        }
    }
}

/// All catalogs of a shop. Cheap to clone.
#[derive(Clone, Debug)]
pub struct CatalogRouter {
    caller: Caller,
    catalogs: Arc<[Member]>,
    /// The latest probes, with their time.
    last_view: Arc<Mutex<(Vec<Seen>, Instant)>>,
    /// How long a call waits for a catalog that has its journal back, but has yet to read that.
    return_time: Duration,
}

impl CatalogRouter {
    pub fn new(caller: &Caller, catalogs: &[Member]) -> Self {
        let last_view = Arc::new(Mutex::new((Vec::new(), Instant::now())));
        Self { caller: caller.clone(), catalogs: catalogs.into(), last_view, return_time: SETTLING_TIME }
    }

    /// Returns a router for long work. A catalog that returns in the middle of it has much to read before it takes its share.
    #[must_use]
    pub fn waiting_for_returns(self, return_time: Duration) -> Self {
        Self { return_time, ..self }
    }

    /// Records probes that were made elsewhere.
    pub fn remember(&self, view: Vec<Seen>) {
        *self.last_view.lock() = (view, Instant::now());
    }

    /// Returns a router whose calls have this timeout, instead of that of their routes.
    #[must_use]
    pub fn with_timeout(&self, timeout: Duration) -> Self {
        Self { caller: self.caller.with_timeout(timeout), ..self.clone() }
    }

    /// Sends a message to `home` or to its stand-in, and returns the catalog that answered.
    ///
    /// # Errors
    /// The last error. It is uncertain if any attempt may have had an effect.
    pub async fn call<C: Call>(&self, home: &Member, message: &C) -> Result<(Member, C::Response), CallError> {
        let (member, body) = self.follow(home, Request::new(home, message)?).await?;
        let response = parse_response(&member, body)?;
        Ok((member, response))
    }

    fn follow<'a>(
        &'a self,
        home: &'a Member,
        mut request: Request,
    ) -> BoxFuture<'a, Result<(Member, Vec<u8>), CallError>> {
        Box::pin(async move {
            let mut target = self.first_target(home).await;
            let mut attempts = Attempts::new(request.route.effect);
            let mut first_failure = None;
            loop {
                request.home.clone_from(&target.home);
                let error = match self.caller.send(&target.member, &request).await {
                    Ok(response) => return Ok((target.member, response)),
                    Err(error) if may_have_moved(&error) && may_repeat(request.route.effect, &error) => {
                        attempts.record(error)
                    }
                    Err(error) => return Err(attempts.record(error)),
                };
                let waited = first_failure.get_or_insert_with(Instant::now).elapsed();
                let view = self.look().await;
                let next = Target::new(home, &view);
                let has_moved = next.member != target.member;
                let is_settling = waited < SETTLING_TIME && (has_moved || is_handing_over(&view));
                if !(is_settling || waited < self.return_time && is_returning(home, &view, &error)) {
                    return Err(error);
                }
                if !has_moved {
                    tokio::time::sleep(PAUSE).await;
                }
                target = next;
            }
        })
    }

    /// Repeats an attempt that asks all ready catalogs, if it has failed while the work was passing from one to another.
    ///
    /// # Errors
    /// The last problem. It is uncertain if any attempt may have had an effect.
    pub async fn retry<T, F: Future<Output = Result<T, Problem>>>(
        &self,
        attempt: impl Fn() -> F,
    ) -> Result<T, Problem> {
        let mut attempts = Attempts::new(Effect::Change);
        let mut first_failure = None;
        loop {
            let problem = match attempt().await.map_err(|problem| attempts.record(problem)) {
                Err(problem) if problem.status == 503 || problem.kind == ProblemKind::DecidedElsewhere => problem,
                result => return result,
            };
            let is_in_time = first_failure.get_or_insert_with(Instant::now).elapsed() < SETTLING_TIME;
            if !(is_in_time && is_handing_over(&self.look().await)) {
                return Err(problem);
            }
            tokio::time::sleep(PAUSE).await;
        }
    }

    /// Asks the last known stand-in whether it still is one. The home's machine may be off, which would take a timeout to find
    /// out. Or the home may be back and still catching up, and would answer from old data.
    async fn first_target(&self, home: &Member) -> Target {
        let (stand_in, substitute, age) = {
            let (view, time) = &*self.last_view.lock();
            (stand_in_for(view, home.name.as_str()).cloned(), substitute_for(view, home).cloned(), time.elapsed())
        };
        match substitute {
            Some(member) if age < PROBE_LIFETIME => return Target { member, home: Some(home.name.clone()) },
            Some(_) => return Target::new(home, &self.look().await),
            None => (),
        }
        let Some(stand_in) = stand_in else { return Target::new(home, &[]) };
        let seen = Fleet::look_at(&self.caller, &stand_in).await;
        let target = Target::new(home, std::slice::from_ref(&seen));
        if let Some(last) = self.last_view.lock().0.iter_mut().find(|last| last.member == stand_in) {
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

/// Whether `home` runs, and has only refused because it does not have its work back yet.
fn is_returning(home: &Member, view: &[Seen], error: &CallError) -> bool {
    let runs = view.iter().any(|seen| seen.member == *home && matches!(seen.state, State::Ready | State::NotReady(_)));
    runs && matches!(error, CallError::Refused { problem, .. } if problem.kind == ProblemKind::HandedOver)
}

fn may_repeat(effect: Effect, error: &CallError) -> bool {
    match effect {
        Effect::Read | Effect::Change => true,
        Effect::ChangeOnce => error.definite(),
    }
}

/// Whether a catalog that has handed its work over would fail like this.
fn may_have_moved(error: &CallError) -> bool {
    error.shows_it_is_down() || matches!(error, CallError::Refused { problem, .. } if problem.status == 503)
}
