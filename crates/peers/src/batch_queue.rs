//! Sends many small requests to one replica in few calls.
//!
//! Requests queue while earlier calls are running. As soon as a slot is free, all queued ones are sent as one JSON array. A
//! single request is sent at once, and under load the batches grow, so that the receiver commits each with one
//! write. The response is an array of the same length and order. The caller selects the replica and retries.
//!
//! A request that is not urgent can wait a moment for the next call, and so needs no call and no commit of its own.

use crate::caller::{Attempt, CallError, Caller, Request, json_body, parse_response};
use config::Member;
use domain::timeouts::{self, Patience};
use serde::Serialize;
use serde::de::DeserializeOwned;
use serve::expiry;
use serve::request_id::{self, RequestId};
use std::fmt;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;
use tokio::sync::{OwnedSemaphorePermit, Semaphore, mpsc, oneshot};
use tokio::time::{Instant, timeout_at};
use wire::call::{Call, Route};

/// A batch of this size shows that many callers are at work.
const BUSY_BATCH: usize = 4;
/// Time for which the next batch then waits. Those callers return together, and the first would otherwise get a call of its own.
const GATHER_TIME: Duration = Duration::from_millis(2);
/// A call has the earliest deadline of its requests. So those with less time than this get a call of their own.
const SHORT_OF_TIME: Duration = Duration::from_secs(timeouts::PURCHASE.as_secs() / 2);
/// A request with less time than this is not sent at all.
const MIN_TIME_LEFT: Duration = Duration::from_millis(500);

/// The limits of a queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BatchLimits {
    /// Maximum requests per call.
    pub batch: usize,
    /// Maximum concurrent calls, not counting those that are overdue.
    pub in_flight: usize,
    /// Maximum queued requests; one more is [`CallError::Busy`].
    pub queue: usize,
}

impl Default for BatchLimits {
    fn default() -> Self {
        Self { batch: 512, in_flight: 2, queue: 4096 }
    }
}

/// A queue of requests `Q` to one replica, with answers `A`. Clones share it.
pub struct BatchQueue<Q, A> {
    to: Member,
    /// Timeout for the start of a call, and then for the call.
    deadline: Duration,
    queue: mpsc::Sender<QueuedRequest<Q, A>>,
    /// Set by each request, and cleared when a batch leaves.
    is_gathering: Arc<AtomicBool>,
}

/// A queued request, and where its answer goes.
struct QueuedRequest<Q, A> {
    request: Q,
    answer: oneshot::Sender<Result<A, CallError>>,
    /// Set by the call that takes the request, or by the caller when it gives up before that.
    taken: Arc<AtomicBool>,
    request_id: Option<RequestId>,
    /// The deadline of the purchase that the request belongs to.
    expiry: Option<std::time::Instant>,
    /// Until when it waits for other requests; `None` if it is urgent.
    due: Option<Instant>,
}

/// Data for each batch of a queue.
struct CallSettings {
    caller: Caller,
    to: Member,
    route: Route,
    limits: BatchLimits,
}

impl<Q, A> BatchQueue<Q, A>
where
    Q: Serialize + Send + Sync + 'static,
    A: DeserializeOwned + Send + 'static,
{
    /// A queue to `to`, for the call whose `message` is made of a batch. Its task ends with the last clone.
    ///
    /// A limit of 0 counts as 1.
    ///
    /// # Panics
    /// Outside a tokio runtime.
    pub fn new<C: Call<Response = Vec<A>>>(
        caller: Caller,
        to: Member,
        _message: fn(Vec<Q>) -> C,
        limits: BatchLimits,
    ) -> Self {
        let deadline = caller.timeout(&C::ROUTE);
        let (queue, waiting) = mpsc::channel(limits.queue.max(1));
        let settings = Arc::new(CallSettings { caller, to: to.clone(), route: C::ROUTE, limits });
        let is_gathering = Arc::default();
        task::spawn(dispatch(settings, waiting, Arc::clone(&is_gathering)));
        Self { to, deadline, queue, is_gathering }
    }

    /// Whether requests wait for their call, so that another one would join their batch. It is a hint, and may be a moment old.
    pub fn is_gathering(&self) -> bool {
        self.is_gathering.load(Ordering::Relaxed)
    }

    /// Sends a request and waits for the answer: at most twice the timeout, once in the queue and once for the call.
    ///
    /// If the future is dropped, a queued request is not sent.
    ///
    /// # Errors
    /// [`CallError::Busy`] if the queue is full, or no call started in time: then it was not sent. Otherwise the error of the
    /// call.
    pub async fn ask(&self, request: Q) -> Result<A, CallError> {
        self.ask_within(request, Duration::ZERO).await
    }

    /// Like [`Self::ask`], but joins the next call that starts within `delay`, and only then makes one.
    pub async fn ask_within(&self, request: Q, delay: Duration) -> Result<A, CallError> {
        self.enqueue(request, delay, &Arc::default()).await
    }

    /// Like [`Self::ask`], but stops waiting when `give_up` ends. That error is definite only if the request was still queued.
    pub async fn ask_until(&self, request: Q, give_up: impl Future<Output = ()>) -> Result<A, CallError> {
        let began = Instant::now();
        let taken = Arc::new(AtomicBool::new(false));
        tokio::select! {
            biased;
            answer = self.enqueue(request, Duration::ZERO, &taken) => answer,
            () = give_up => {
                let is_sent = taken.swap(true, Ordering::AcqRel);
                Err(if is_sent { CallError::timed_out(&self.to, began.elapsed()) } else { self.busy() })
            }
        }
    }

    async fn enqueue(&self, request: Q, delay: Duration, taken: &Arc<AtomicBool>) -> Result<A, CallError> {
        let due = (!delay.is_zero()).then(|| Instant::now() + delay);
        let (answer, mut answered) = oneshot::channel();
        let (request_id, expiry) = (request_id::current(), expiry::deadline());
        let queued = QueuedRequest { request, answer, taken: Arc::clone(taken), request_id, expiry, due };
        self.is_gathering.store(true, Ordering::Relaxed);
        // The queue is full or closed. Nothing was sent.
        self.queue.try_send(queued).map_err(|_| self.busy())?;

        let outcome = match tokio::time::timeout(delay + self.deadline, &mut answered).await {
            Ok(outcome) => outcome,
            Err(_) if taken.swap(true, Ordering::AcqRel) => answered.await,
            Err(_) => return Err(self.busy()),
        };
        let gone = || CallError::Broken { to: self.to.name.clone(), reason: "the process is stopping".into() };
        outcome.unwrap_or_else(|_| Err(gone()))
    }

    fn busy(&self) -> CallError {
        CallError::Busy { to: self.to.name.clone() }
    }
}

/// Waits for a free slot, then sends all queued requests.
async fn dispatch<Q, A>(
    settings: Arc<CallSettings>,
    mut waiting: mpsc::Receiver<QueuedRequest<Q, A>>,
    is_gathering: Arc<AtomicBool>,
) where
    Q: Serialize + Send + Sync + 'static,
    A: DeserializeOwned + Send + 'static,
{
    let slots = Arc::new(Semaphore::new(settings.limits.in_flight.max(1)));
    let mut last_size = 0;
    loop {
        // The slot comes first, so that requests which arrive meanwhile are included.
        let Ok(slot) = Arc::clone(&slots).acquire_owned().await else { return };
        let mut batch = next_batch(&mut waiting, settings.limits.batch.max(1)).await;
        if batch.is_empty() {
            return;
        }
        if last_size >= BUSY_BATCH && batch.len() < settings.limits.batch {
            tokio::time::sleep(GATHER_TIME).await;
            batch.extend(std::iter::from_fn(|| waiting.try_recv().ok()).take(settings.limits.batch - batch.len()));
        }
        is_gathering.store(false, Ordering::Relaxed);
        last_size = batch.len();
        for late in batch.extract_if(.., |queued| queued.ends_within(MIN_TIME_LEFT)) {
            late.reply(Err(CallError::Busy { to: settings.to.name.clone() }));
        }
        batch.retain(|queued| !queued.answer.is_closed() && !queued.taken.swap(true, Ordering::AcqRel));
        let hurried: Vec<_> = batch.extract_if(.., |queued| queued.ends_within(SHORT_OF_TIME)).collect();
        let slot = Arc::new(slot);
        for batch in [batch, hurried].into_iter().filter(|batch| !batch.is_empty()) {
            tokio::spawn(send_batch(Arc::clone(&settings), batch, Arc::clone(&slot)));
        }
    }
}

impl<Q, A> QueuedRequest<Q, A> {
    fn ends_within(&self, time: Duration) -> bool {
        self.expiry.is_some_and(|expiry| expiry < std::time::Instant::now() + time)
    }

    fn reply(self, answer: Result<A, CallError>) {
        // This fails only if the caller has dropped its future.
        let _ = self.answer.send(answer);
    }
}

/// Collects requests until one is due, or the batch is full. It is empty if the queue is closed.
async fn next_batch<Q, A>(waiting: &mut mpsc::Receiver<QueuedRequest<Q, A>>, limit: usize) -> Vec<QueuedRequest<Q, A>> {
    let mut batch = Vec::new();
    waiting.recv_many(&mut batch, limit).await;
    while batch.len() < limit
        && let Some(due) = batch.iter().map(|queued| queued.due).min().flatten()
    {
        let room = limit - batch.len();
        if !matches!(timeout_at(due, waiting.recv_many(&mut batch, room)).await, Ok(1..)) {
            break;
        }
    }
    batch
}

async fn send_batch<Q, A>(
    settings: Arc<CallSettings>,
    mut batch: Vec<QueuedRequest<Q, A>>,
    slot: Arc<OwnedSemaphorePermit>,
) where
    Q: Serialize + Sync,
    A: DeserializeOwned + Send,
{
    let mut outcome = {
        let mut call = std::pin::pin!(settings.call(&batch, Attempt::First));
        let patience = Patience::Request.with_round_trip(settings.caller.round_trip());
        let early = tokio::time::timeout(patience, &mut call).await;
        // Release the slot before the callers get their answers, so that their next requests can start at once. A call that hangs
        // releases it too: its connection may be the only one that does.
        drop(slot);
        match early {
            Ok(outcome) => outcome,
            Err(_) => call.await,
        }
    };
    if outcome.as_ref().is_err_and(CallError::has_expired) {
        batch.retain(|queued| !queued.answer.is_closed());
        if !batch.is_empty() {
            outcome = settings.call(&batch, Attempt::Second).await;
        }
    }
    match outcome {
        Ok(replies) => batch.into_iter().zip(replies).for_each(|(queued, reply)| queued.reply(Ok(reply))),
        Err(error) => batch.into_iter().for_each(|queued| queued.reply(Err(error.clone()))),
    }
}

impl CallSettings {
    async fn call<Q: Serialize + Sync, A: DeserializeOwned + Send>(
        &self,
        batch: &[QueuedRequest<Q, A>],
        attempt: Attempt,
    ) -> Result<Vec<A>, CallError> {
        let queued = batch.len();
        metrics::histogram!("lane_batch_size", "to" => self.to.name.to_string(), "path" => self.route.path)
            .record(u32::try_from(queued).unwrap_or(u32::MAX));
        let requests: Vec<&Q> = batch.iter().map(|queued| &queued.request).collect();
        let body = json_body(&self.to, &requests)?;
        let request = Request { route: self.route, address: self.route.path.to_owned(), body, home: None };
        let call = self.caller.attempt(&self.to, &request, self.caller.timeout(&self.route), attempt);
        let call = request_id::with_request_id(batch_id(batch), call);
        let body = match batch.iter().filter_map(|queued| queued.expiry).min() {
            Some(deadline) => expiry::with_deadline(deadline, call).await?,
            None => call.await?,
        };
        let answers: Vec<A> = parse_response(&self.to, body)?;
        if answers.len() == queued {
            return Ok(answers);
        }
        Err(CallError::malformed(&self.to, &format!("{} answers to {queued} requests", answers.len())))
    }
}

/// Returns the request id of a batch. A single request keeps its id. A larger batch gets a new id, and the log lists the ids of
/// its requests.
fn batch_id<Q, A>(batch: &[QueuedRequest<Q, A>]) -> RequestId {
    if let [QueuedRequest { request_id: Some(only), .. }] = batch {
        return only.clone();
    }
    let id = RequestId::fresh();
    if tracing::enabled!(tracing::Level::DEBUG) {
        let carries: Vec<&str> =
            batch.iter().filter_map(|queued| queued.request_id.as_ref()).map(RequestId::as_str).collect();
        tracing::debug!(batch = %id, carries = carries.join(" "), "batch");
    }
    id
}

impl<Q, A> Clone for BatchQueue<Q, A> {
    fn clone(&self) -> Self {
        Self {
            to: self.to.clone(),
            deadline: self.deadline,
            queue: self.queue.clone(),
            is_gathering: Arc::clone(&self.is_gathering),
        }
    }
}

impl<Q, A> fmt::Debug for BatchQueue<Q, A> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("BatchQueue").field("to", &self.to.name).field("queue", &self.queue).finish_non_exhaustive()
    }
}

#[cfg(test)]
mod tests {
    use super::{BatchQueue, QueuedRequest};
    use crate::caller::CallError;
    use config::{Member, ReplicaName};
    use std::assert_matches;
    use std::net::Ipv4Addr;
    use std::sync::atomic::Ordering;
    use std::time::Duration;
    use tokio::sync::mpsc;
    use tokio::time::timeout;

    const DEADLINE: Duration = Duration::from_millis(20);

    /// A queue without its dispatcher: the test receives the requests itself.
    fn test_queue() -> (BatchQueue<u32, u32>, mpsc::Receiver<QueuedRequest<u32, u32>>) {
        let name: ReplicaName = "catalogA".parse().expect("a name");
        let (tier, letter) = (name.tier(), name.letter());
        let to = Member { name, tier, letter, host: Ipv4Addr::LOCALHOST.into(), port: 1 };
        let (queue, waiting) = mpsc::channel(4);
        (BatchQueue { to, deadline: DEADLINE, queue, is_gathering: std::sync::Arc::default() }, waiting)
    }

    #[tokio::test]
    async fn a_request_that_is_not_sent_in_time_is_busy_and_is_never_sent() {
        let (test_queue, mut waiting) = test_queue();
        let outcome = test_queue.ask(7).await;
        assert_matches!(outcome, Err(CallError::Busy { .. }));
        let queued = waiting.recv().await.expect("it is still in the queue");
        assert!(queued.taken.load(Ordering::Acquire), "and its asker has taken it back");
    }

    #[tokio::test]
    async fn a_request_that_was_sent_is_waited_for_until_its_call_ends() {
        let (test_queue, mut waiting) = test_queue();
        let mut asking = Box::pin(test_queue.ask(7));
        assert!(futures::poll!(&mut asking).is_pending());
        let queued = waiting.recv().await.expect("it is in the queue");
        queued.taken.store(true, Ordering::Release);
        assert!(timeout(DEADLINE * 5, &mut asking).await.is_err(), "no answer yet, and no verdict either");
        queued.answer.send(Ok(49)).expect("the asker still waits");
        assert_eq!(asking.await, Ok(49));
    }

    #[tokio::test]
    async fn giving_up_is_definite_only_for_a_request_that_was_not_sent() {
        let (mut test_queue, mut waiting) = test_queue();
        test_queue.deadline = Duration::from_mins(1);
        let outcome = test_queue.ask_until(7, async {}).await;
        assert_matches!(outcome, Err(CallError::Busy { .. }));
        let queued = waiting.recv().await.expect("it is still in the queue");
        assert!(queued.taken.load(Ordering::Acquire), "and will not be sent");

        let send = async { waiting.recv().await.expect("it is in the queue").taken.store(true, Ordering::Release) };
        let outcome = test_queue.ask_until(8, send).await;
        assert_matches!(outcome, Err(CallError::TimedOut { .. }));
    }

    #[tokio::test]
    async fn a_call_that_ends_without_an_answer_may_have_been_executed() {
        let (test_queue, mut waiting) = test_queue();
        let mut asking = Box::pin(test_queue.ask(7));
        assert!(futures::poll!(&mut asking).is_pending());
        drop(waiting.recv().await);
        let outcome = asking.await;
        assert_matches!(&outcome, Err(error @ CallError::Broken { .. }) if !error.definite());
    }
}
