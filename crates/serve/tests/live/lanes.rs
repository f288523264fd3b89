//! Tests [`BatchQueue`]: each request gets its own answer or an error, in few calls.

use crate::stage::{Running, WAIT_TIMEOUT, caller, free_port, member, secrets, start};
use actix_web::web::{self, Data, ServiceConfig};
use domain::{Problem, ProblemKind};
use futures::future::join_all;
use parking_lot::Mutex;
use peers::{BatchLimits, BatchQueue, CallError};
use serve::{Refusal, request_id};
use std::assert_matches;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::Semaphore;
use tokio::time::timeout;

wire::calls! {
    struct Square(Vec<u64>) -> Vec<u64> = change("/internal/square");
}

/// A replica that squares numbers. The test controls when it handles a batch.
#[derive(Clone)]
struct Squarer {
    /// One permit allows one batch.
    open: Arc<Semaphore>,
    /// One permit for each batch that has arrived.
    arrived: Arc<Semaphore>,
    batches: Arc<Mutex<Vec<Vec<u64>>>>,
    ids: Arc<Mutex<Vec<String>>>,
}

impl Squarer {
    fn new(open: usize) -> Self {
        let (open, arrived) = (Arc::new(Semaphore::new(open)), Arc::new(Semaphore::new(0)));
        Self { open, arrived, batches: Arc::default(), ids: Arc::default() }
    }

    fn start(&self) -> (Running, BatchQueue<u64, u64>) {
        self.start_with(BatchLimits::default(), WAIT_TIMEOUT)
    }

    fn start_with(&self, limits: BatchLimits, timeout: Duration) -> (Running, BatchQueue<u64, u64>) {
        let secrets = secrets();
        let squarer = Data::new(self.clone());
        let running = start(member("catalogA", 0), &secrets, move |config: &mut ServiceConfig| {
            config.app_data(squarer.clone()).route("/internal/square", web::post().to(square));
        });
        let batch_queue =
            BatchQueue::new(caller(&secrets).with_timeout(timeout), running.member.clone(), Square, limits);
        (running, batch_queue)
    }

    async fn batch_arrives(&self) {
        timeout(WAIT_TIMEOUT, self.arrived.acquire()).await.unwrap().unwrap().forget();
    }

    fn batches(&self) -> Vec<Vec<u64>> {
        self.batches.lock().clone()
    }
}

async fn square(squarer: Data<Squarer>, batch: web::Json<Vec<u64>>) -> Result<web::Json<Vec<u64>>, Refusal> {
    squarer.batches.lock().push(batch.clone());
    squarer.ids.lock().push(request_id::current().unwrap().to_string());
    squarer.arrived.add_permits(1);
    squarer.open.acquire().await.unwrap().forget();
    if batch.contains(&13) {
        return Err(Problem::definite(ProblemKind::Refused, "no squares today").with_status(503).into());
    }
    let answers = batch.iter().map(|number| number * number);
    // Simulates a replica that returns too few answers.
    Ok(web::Json(answers.skip(usize::from(batch.contains(&99))).collect()))
}

#[tokio::test(flavor = "multi_thread")]
async fn each_request_gets_its_own_answer_and_requests_are_sent_in_batches() {
    let squarer = Squarer::new(usize::MAX >> 4);
    let (running, batch_queue) = squarer.start();
    let asking = (1_000..3_000_u64).map(|number| {
        let batch_queue = batch_queue.clone();
        tokio::spawn(async move { (number, batch_queue.ask(number).await) })
    });
    for answer in join_all(asking).await {
        let (number, square) = answer.unwrap();
        assert_eq!(square, Ok(number * number));
    }
    let batches = squarer.batches();
    let mut seen: Vec<u64> = batches.iter().flatten().copied().collect();
    seen.sort_unstable();
    assert_eq!(seen, (1_000..3_000).collect::<Vec<_>>(), "each request is sent once");
    assert!(batches.len() < 1_000, "{} calls for 2000 questions", batches.len());
    assert!(batches.iter().all(|batch| batch.len() <= 512));
    running.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_request_that_can_wait_joins_the_next_call_or_leaves_when_it_is_due() {
    let squarer = Squarer::new(2);
    let (running, batch_queue) = squarer.start();
    let urgent = async {
        tokio::time::sleep(Duration::from_millis(20)).await;
        batch_queue.ask(3).await
    };
    let answers =
        timeout(WAIT_TIMEOUT, async { tokio::join!(batch_queue.ask_within(2, Duration::from_hours(1)), urgent) });
    assert_eq!(answers.await.unwrap(), (Ok(4), Ok(9)));
    assert_eq!(batch_queue.ask_within(4, Duration::from_millis(5)).await, Ok(16));
    assert_eq!(squarer.batches(), [vec![2, 3], vec![4]]);
    running.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn requests_that_wait_for_a_slot_are_sent_as_one_batch_in_order() {
    let squarer = Squarer::new(0);
    let (running, batch_queue) = squarer.start();
    let mut calls = Vec::new();
    // Two single requests are sent at once, in separate calls, and take both slots.
    for number in [1, 2] {
        calls.push(tokio::spawn({
            let batch_queue = batch_queue.clone();
            async move { batch_queue.ask(number).await }
        }));
        squarer.batch_arrives().await;
    }
    // The requests enter the queue in the order in which they are first polled.
    let rest = join_all((3..=7).map(|number| batch_queue.ask(number)));
    let mut rest = Box::pin(rest);
    assert!(futures::poll!(&mut rest).is_pending());
    squarer.open.add_permits(3);
    assert_eq!(timeout(WAIT_TIMEOUT, rest).await.unwrap(), [9, 16, 25, 36, 49].map(Ok));
    for (call, square) in calls.into_iter().zip([1, 4]) {
        assert_eq!(call.await.unwrap(), Ok(square));
    }
    assert_eq!(squarer.batches(), [vec![1], vec![2], vec![3, 4, 5, 6, 7]]);
    running.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_request_is_busy_at_once_if_the_queue_is_full() {
    let squarer = Squarer::new(0);
    let (running, batch_queue) = squarer.start_with(BatchLimits { batch: 8, in_flight: 1, queue: 3 }, WAIT_TIMEOUT);
    let first = tokio::spawn({
        let batch_queue = batch_queue.clone();
        async move { batch_queue.ask(1).await }
    });
    squarer.batch_arrives().await;
    let mut queued = Box::pin(join_all((2..=4).map(|number| batch_queue.ask(number))));
    assert!(futures::poll!(&mut queued).is_pending());
    let busy = batch_queue.ask(5).await.unwrap_err();
    assert_eq!(busy, CallError::Busy { to: running.member.name.clone() });
    squarer.open.add_permits(2);
    assert_eq!(timeout(WAIT_TIMEOUT, queued).await.unwrap(), [4, 9, 16].map(Ok));
    assert_eq!(first.await.unwrap(), Ok(1));
    running.stop().await;
}

// On one thread, all three requests are queued before the first call starts. Otherwise each might get a call of its own, and the
// third would find no free slot.
#[tokio::test]
async fn a_timeout_of_a_call_is_returned_to_all_its_callers() {
    let squarer = Squarer::new(0);
    let deadline = Duration::from_millis(100);
    let (running, batch_queue) = squarer.start_with(BatchLimits::default(), deadline);
    for answer in timeout(WAIT_TIMEOUT, join_all((1..=3).map(|number| batch_queue.ask(number)))).await.unwrap() {
        assert_eq!(answer, Err(CallError::TimedOut { to: running.member.name.clone(), after_ms: 100 }));
    }
    squarer.open.add_permits(3);
    running.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_queued_request_is_not_sent_if_its_future_was_dropped() {
    let squarer = Squarer::new(0);
    let (running, batch_queue) = squarer.start_with(BatchLimits { batch: 8, in_flight: 1, queue: 8 }, WAIT_TIMEOUT);
    let mut first = Box::pin(batch_queue.ask(1));
    assert!(futures::poll!(&mut first).is_pending());
    squarer.batch_arrives().await;
    let mut gone = Box::pin(batch_queue.ask(2));
    assert!(futures::poll!(&mut gone).is_pending());
    let mut third = Box::pin(batch_queue.ask(3));
    assert!(futures::poll!(&mut third).is_pending());
    drop(gone);
    squarer.open.add_permits(2);
    assert_eq!(timeout(WAIT_TIMEOUT, futures::future::join(first, third)).await.unwrap(), (Ok(1), Ok(9)));
    assert_eq!(squarer.batches(), [[1], [3]]);
    running.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn an_error_of_a_call_is_returned_to_all_its_callers_and_the_queue_continues() {
    let squarer = Squarer::new(0);
    let (running, batch_queue) =
        squarer.start_with(BatchLimits { in_flight: 1, ..BatchLimits::default() }, WAIT_TIMEOUT);
    // Requests that arrive while the slot is taken are one batch.
    let mut first = Box::pin(batch_queue.ask(1));
    assert!(futures::poll!(&mut first).is_pending());
    squarer.batch_arrives().await;
    let mut unlucky = Box::pin(join_all([12, 13, 14].map(|number| batch_queue.ask(number))));
    assert!(futures::poll!(&mut unlucky).is_pending());
    squarer.open.add_permits(1);
    squarer.batch_arrives().await;
    let mut short = Box::pin(join_all([98, 99, 100].map(|number| batch_queue.ask(number))));
    assert!(futures::poll!(&mut short).is_pending());
    squarer.open.add_permits(3);

    for answer in unlucky.await {
        assert_matches!(&answer, Err(CallError::Refused { problem, .. }) if problem.kind == ProblemKind::Refused,
            "{answer:?}");
    }
    for answer in short.await {
        assert_matches!(&answer, Err(CallError::Malformed { reason, .. }) if reason == "2 answers to 3 requests");
    }
    assert_eq!((first.await, batch_queue.ask(5).await), (Ok(1), Ok(25)));
    running.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn all_callers_learn_that_the_replica_is_unreachable() {
    let absent = member("catalogB", free_port().await);
    let batch_queue: BatchQueue<u64, u64> = BatchQueue::new(caller(&secrets()), absent, Square, BatchLimits::default());
    for answer in join_all((0..20).map(|number| batch_queue.ask(number))).await {
        let error = answer.unwrap_err();
        assert_matches!(error, CallError::Unreachable { .. });
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_single_request_keeps_its_request_id() {
    let squarer = Squarer::new(1);
    let (running, batch_queue) = squarer.start();
    assert_eq!(request_id::with_request_id("trip-1".parse().unwrap(), batch_queue.ask(3)).await, Ok(9));
    assert_eq!(*squarer.ids.lock(), ["trip-1"]);
    running.stop().await;
}
