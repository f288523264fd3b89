//! The operator of the shop: delivers units of titles that are sold out, and retires the actors of catalogs that lost data.
//!
//! The operator uses `catalog retire` as `docs/server/troubleshooting.md` says, and only while the plan has no faults at the catalogs: a
//! catalog that is merely unreachable must not be retired.

use crate::customer::{FINISHES, INSISTS, PAUSES_MS};
use crate::error::ChaosError;
use crate::fault::Replica;
use crate::ledger::{Answer, Who};
use crate::run_context::{Asker, RunContext};
use crate::shop::Shop;
use crate::wares;
use journal::ActorId;
use rand::rngs::StdRng;
use rand::{RngExt as _, SeedableRng as _};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::time::{Duration, Instant};
use tokio::sync::{mpsc, watch};
use uuid::Uuid;

/// Timeout of a request for a catalog's status.
const STATUS_TIMEOUT: Duration = Duration::from_secs(1);

/// Minimum remaining quiet time in which a retirement is started: asking all replicas takes a while.
const MIN_QUIET_TIME: Duration = Duration::from_secs(3);

/// One run of `catalog retire`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Retirement {
    /// The catalogs whose former actors were retired.
    pub replicas: BTreeSet<Replica>,
    /// When the command was started, in milliseconds since the run began.
    pub from_ms: u64,
    /// When it ended.
    pub to_ms: u64,
    /// Whether the command succeeded.
    pub done: bool,
    pub says: String,
}

/// Retires the lost actors of catalogs, and records each run of the command.
pub(crate) struct Retirer<'a> {
    shop: &'a Shop,
    /// The actor of each catalog when its former ones were last retired.
    settled: BTreeMap<Replica, ActorId>,
    record: Vec<Retirement>,
}

impl<'a> Retirer<'a> {
    /// Records the current actors of the catalogs, which must all be ready.
    pub(crate) async fn new(shop: &'a Shop) -> Result<Self, ChaosError> {
        let settled = identities(shop)
            .await
            .ok_or_else(|| ChaosError::new("a catalog is not ready or does not report its identity"))?;
        Ok(Self { shop, settled, record: Vec::new() })
    }

    /// Retires lost actors in each of these quiet times, until the run is `over`.
    pub(crate) async fn works(&mut self, run_context: &RunContext, quiet: &[Range<u64>], over: &watch::Receiver<bool>) {
        for time in quiet {
            run_context.until(time.start, over).await;
            if *over.borrow() {
                return;
            }
            let left = Duration::from_millis(time.end.saturating_sub(run_context.now_ms()));
            if left > MIN_QUIET_TIME {
                self.retires(run_context, left).await;
            }
        }
    }

    /// Retires the former actors of all catalogs that have a new one. The command is aborted after the time `within`; the
    /// next run continues its work.
    pub(crate) async fn retires(&mut self, run_context: &RunContext, within: Duration) {
        let Some(now) = identities(self.shop).await else { return };
        let lost = now.iter().filter(|(catalog, actor)| self.settled.get(catalog) != Some(actor));
        let replicas: BTreeSet<Replica> = lost.map(|(catalog, _)| *catalog).collect();
        if replicas.is_empty() {
            // A journal with two histories begins a check by itself.
            drop(tokio::time::timeout(within, self.shop.operate("checked", &[])).await);
            return;
        }
        let from_ms = run_context.now_ms();
        let names = replicas.iter().map(|replica| replica.as_str());
        let arguments: Vec<&str> = ["retire", "--by", "operator"].into_iter().chain(names).collect();
        // Nobody counts here, so that the judge sees what the retirement alone has recovered.
        let retire_and_finish = async {
            let output = self.shop.operate("catalog", &arguments).await?;
            let finished = self.shop.operate("checked", &[]).await?;
            Ok::<_, ChaosError>(if output.status.success() && !finished.status.success() { finished } else { output })
        };
        let ended = tokio::time::timeout(within, retire_and_finish).await;
        let (done, says) = match ended {
            Ok(Ok(output)) => (output.status.success(), output_text(&output)),
            Ok(Err(error)) => (false, error.to_string()),
            Err(_) => (false, format!("aborted after {} ms", within.as_millis())),
        };
        if done {
            self.settled.extend(now);
        }
        self.record.push(Retirement { replicas, from_ms, to_ms: run_context.now_ms(), done, says });
    }

    /// Returns all runs of the command.
    pub(crate) fn record(self) -> Vec<Retirement> {
        self.record
    }
}

/// Returns the actor of each catalog, if all of them are ready.
async fn identities(shop: &Shop) -> Option<BTreeMap<Replica, ActorId>> {
    let reports = futures::future::join_all(Replica::CATALOGS.map(|at| shop.report(at, STATUS_TIMEOUT))).await;
    let identity = |(at, report): (Replica, Option<crate::closing::Report>)| {
        report.filter(|report| report.ready).and_then(|report| Some((at, report.actor?)))
    };
    Replica::CATALOGS.into_iter().zip(reports).map(identity).collect()
}

/// Returns the output of a command in one line.
fn output_text(output: &std::process::Output) -> String {
    let text = [&output.stdout, &output.stderr].map(|printed| String::from_utf8_lossy(printed).into_owned()).concat();
    text.lines().map(str::trim).filter(|line| !line.is_empty()).collect::<Vec<_>>().join("; ")
}

/// Delivers units of titles that customers found sold out, one title after the other, until the shop closes.
pub(crate) async fn restocks(
    run_context: RunContext,
    mut sold_out: mpsc::UnboundedReceiver<u32>,
    seed: u64,
) -> Result<(), ChaosError> {
    let mut asker = Asker::new(run_context.clone(), Who::Operator)?;
    let mut random = StdRng::seed_from_u64(!seed);
    let mut closing = run_context.closing.clone();
    let (mut to_restock, mut last) = (BTreeSet::new(), 0);
    loop {
        if to_restock.is_empty() {
            tokio::select! {
                _ = closing.wait_for(|closing| *closing) => {}
                item = sold_out.recv() => to_restock.extend(item),
            }
        }
        to_restock.extend(std::iter::from_fn(|| sold_out.try_recv().ok()));
        // Titles take turns, so that none waits behind one that is always sold out.
        let next = to_restock.range(last + 1..).next().or_else(|| to_restock.first()).copied();
        let Some(item) = next.filter(|_| !run_context.is_closing()) else { return Ok(()) };
        delivers(&run_context, &mut asker, &mut random, item).await;
        last = item;
        // This delivery also settles reports that were sent before it.
        to_restock.extend(std::iter::from_fn(|| sold_out.try_recv().ok()));
        to_restock.remove(&item);
        // The pause keeps units scarce, so that customers also find titles sold out.
        tokio::time::sleep(Duration::from_millis(random.random_range(PAUSES_MS))).await;
    }
}

/// Makes one delivery, and repeats the request until a catalog gives a definite answer.
async fn delivers(run_context: &RunContext, asker: &mut Asker, random: &mut StdRng, item: u32) {
    let (key, mut at) = (Uuid::from_u128(random.random()), Replica::CATALOGS[usize::from(random.random_bool(0.5))]);
    let mut until = Instant::now() + INSISTS;
    while Instant::now() < until {
        let answer = asker.delivers(at, item, wares::delivery(item), key).await;
        if matches!(answer, Answer::Delivered | Answer::No { .. }) {
            return;
        }
        if run_context.is_closing() {
            until = until.min(Instant::now() + FINISHES);
        }
        at = at.peer();
        // The same pause as that of a customer.
        tokio::time::sleep(Duration::from_millis(random.random_range(PAUSES_MS))).await;
    }
}
