//! Generates the load: a closed loop, in which each customer sends the next request after the answer, or an open loop, in
//! which customers arrive at a constant rate.
//!
//! In an open loop, latency counts from the planned arrival. So if the shop hangs for a second, all arrivals of that second
//! count as slow, and not only the one request that waited (Gil Tene's "coordinated omission").

use crate::ledger::Ledger;
use crate::outcome::Load;
use crate::question::{Answer, Failed, Purchase, Question, ShopReply};
use crate::recorder::{Done, Recorder};
use crate::script::{Crowd, Customer};
use crate::shop::{Connection, REQUEST_TIMEOUT, Shop};
use crate::title_picker::TitlePicker;
use parking_lot::{Mutex, MutexGuard};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};
use tokio::sync::{Semaphore, mpsc, watch};
use tokio::task::JoinSet;

/// Maximum concurrent requests of an open loop. Further arrivals wait, and their latency includes this time.
const MAX_CONCURRENT_REQUESTS: usize = 4096;

/// The data that all customers of a run share.
pub(crate) struct RunContext {
    pub(crate) shop: Arc<Shop>,
    pub(crate) title_picker: TitlePicker,
    pub(crate) crowd: Crowd,
    /// Beginning and end of the measurement.
    pub(crate) starts: Instant,
    pub(crate) ends: Instant,
    recorder: Mutex<Recorder>,
    ledger: Mutex<Ledger>,
    customers: AtomicU64,
    stopped: watch::Sender<bool>,
}

/// A customer with its connection.
pub(crate) struct Visitor {
    pub(crate) customer: Customer,
    pub(crate) connection: Connection,
}

impl RunContext {
    pub(crate) fn new(
        shop: Arc<Shop>,
        title_picker: TitlePicker,
        crowd: Crowd,
        warm_up: Duration,
        span: Duration,
    ) -> Self {
        let starts = Instant::now() + warm_up;
        Self {
            shop,
            title_picker,
            crowd,
            starts,
            ends: starts + span,
            recorder: Mutex::new(Recorder::new(span)),
            ledger: Mutex::default(),
            customers: AtomicU64::new(0),
            stopped: watch::Sender::new(false),
        }
    }

    pub(crate) fn recorder(&self) -> MutexGuard<'_, Recorder> {
        self.recorder.lock()
    }

    pub(crate) fn ledger(&self) -> MutexGuard<'_, Ledger> {
        self.ledger.lock()
    }

    /// Ends the run early.
    pub(crate) fn stop(&self) {
        self.stopped.send_replace(true);
    }

    /// Whether the run has ended, so that no more requests are sent.
    pub(crate) fn is_over(&self) -> bool {
        self.is_stopped() || Instant::now() >= self.ends
    }

    fn is_stopped(&self) -> bool {
        *self.stopped.borrow()
    }

    /// Waits until `moment`, or until the run is ended early.
    pub(crate) async fn until(&self, moment: Instant) {
        let mut stopped = self.stopped.subscribe();
        let stop = stopped.wait_for(|stopped| *stopped);
        // Both cases end the wait.
        drop(tokio::time::timeout_at(moment.into(), stop).await);
    }

    /// Creates a customer with its own connection.
    pub(crate) fn visitor(&self) -> Visitor {
        let number = self.customers.fetch_add(1, Ordering::Relaxed);
        Visitor { customer: self.crowd.customer(number), connection: Connection::new(&self.shop) }
    }

    /// Sends a request. A filled cart is bought at once, and the answer is that of its checkout.
    pub(crate) async fn ask(&self, connection: &mut Connection, question: &Question) -> Answer {
        let answer = self.ask_once(connection, question).await;
        let (Question::FillCart(purchase), Ok(ShopReply::Read)) = (question, &answer.reply) else { return answer };
        if answer.cookie.is_none() {
            return Failed { reason: "a new cart came without a cookie".to_owned(), definite: true }.into();
        }
        self.ask_once(connection, &Question::Buy(Purchase { cart: answer.cookie, ..*purchase })).await
    }

    /// Sends a request, and records it if it is a purchase.
    async fn ask_once(&self, connection: &mut Connection, question: &Question) -> Answer {
        let answer = connection.ask(question).await;
        if let Question::Buy(purchase) = question {
            self.ledger().note(purchase.clone(), &answer.reply);
        }
        answer
    }

    /// Counts an answer that has just arrived, to a request that was due at `due`.
    pub(crate) fn count(&self, name: &'static str, due: Instant, answer: &Answer) {
        let now = Instant::now();
        let failed = answer.reply.as_ref().err().map(|failed| failed.reason.as_str());
        let at = now.saturating_duration_since(self.starts);
        self.recorder().note(Done { name, at, took: now.saturating_duration_since(due), failed });
    }

    /// Generates the load until the run is over.
    pub(crate) async fn fills(self: &Arc<Self>, load: Load) {
        match load {
            Load::Clients(clients) => self.closed_loop(clients).await,
            Load::Rate(rate) => self.open_loop(rate).await,
        }
    }

    async fn closed_loop(self: &Arc<Self>, clients: u32) {
        let mut customers = JoinSet::new();
        for _ in 0..clients {
            let (run_context, mut visitor) = (Arc::clone(self), self.visitor());
            customers.spawn(async move {
                while !run_context.is_over() {
                    let (question, due) = (visitor.customer.next(&run_context.title_picker), Instant::now());
                    let answer = run_context.ask(&mut visitor.connection, &question).await;
                    // Every request that began before the end counts, but only answers before the end count for the rate.
                    if Instant::now() >= run_context.starts {
                        run_context.count(question.kind(), due, &answer);
                    }
                    if answer.reply.is_err() {
                        // Limits the request rate while the shop refuses requests at once.
                        tokio::time::sleep(Duration::from_millis(10)).await;
                    }
                }
            });
        }
        customers.join_all().await;
    }

    async fn open_loop(self: &Arc<Self>, rate: u32) {
        let mut arrivals = self.arrivals(rate);
        let idle: Arc<Mutex<Vec<Visitor>>> = Arc::default();
        let slots = Arc::new(Semaphore::new(MAX_CONCURRENT_REQUESTS));
        let mut under_way = JoinSet::new();
        while let Some(due) = arrivals.recv().await {
            if self.is_stopped() {
                break;
            }
            if Instant::now() > self.ends + REQUEST_TIMEOUT {
                // Gives up on the arrivals that are left when the shop is this far behind.
                self.count_given_up(due);
                continue;
            }
            let Ok(slot) = Arc::clone(&slots).acquire_owned().await else { break };
            let (run_context, idle) = (Arc::clone(self), Arc::clone(&idle));
            let visitor = idle.lock().pop();
            let mut visitor = visitor.unwrap_or_else(|| self.visitor());
            under_way.spawn(async move {
                let question = visitor.customer.next(&run_context.title_picker);
                let answer = run_context.ask(&mut visitor.connection, &question).await;
                // Every arrival that was planned within the measurement counts, however late its answer is.
                if due >= run_context.starts {
                    run_context.count(question.kind(), due, &answer);
                }
                idle.lock().push(visitor);
                drop(slot);
            });
            while under_way.try_join_next().is_some() {}
        }
        under_way.join_all().await;
    }

    /// Counts an arrival that was given up without a request.
    fn count_given_up(&self, due: Instant) {
        if due >= self.starts {
            let reason = "not sent: too many requests were waiting".to_owned();
            let answer = Answer::from(Failed { reason, definite: true });
            self.count("not sent", due, &answer);
        }
    }

    /// Returns the planned arrivals, each when it is due. A separate thread sleeps more precisely than the runtime's timer.
    fn arrivals(self: &Arc<Self>, rate: u32) -> mpsc::UnboundedReceiver<Instant> {
        let (sender, receiver) = mpsc::unbounded_channel();
        let run_context = Arc::clone(self);
        let begin = Instant::now();
        std::thread::spawn(move || {
            for number in 0_u64.. {
                let due = begin + Duration::from_nanos(number.saturating_mul(1_000_000_000) / u64::from(rate.max(1)));
                std::thread::sleep(due.saturating_duration_since(Instant::now()));
                if due >= run_context.ends || run_context.is_over() || sender.send(due).is_err() {
                    return;
                }
            }
        });
        receiver
    }
}
