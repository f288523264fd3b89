//! Runs a plan from the start of the shop to the outcome.

use crate::cards::{CardHolders, HOLDERS};
use crate::clerk::CLERK;
use crate::closing::{Agreement, FinalState};
use crate::customer::{CUSTOMERS, shops};
use crate::error::{ChaosError, While as _};
use crate::fault::{Replica, TimedFault};
use crate::inject::{InjectedFault, does};
use crate::judge::machine::MachineRecord;
use crate::judge::{self, Case, Verdict, judge};
use crate::ledger::{Answer, Ask, Entry, Ledger};
use crate::lists::{ListAnswer, ListEntry, writer};
use crate::machine::{self, MachineShop};
use crate::operator::{Retirement, Retirer, restocks};
use crate::outcome::{ListTally, Outcome, Tally, absences, timeline};
use crate::payments::payer::Payers;
use crate::payments::{PaymentTally, PaymentView};
use crate::run_context::RunContext;
use crate::service::Service;
use crate::shop::Shop;
use crate::waiting::Waiters;
use crate::watch::{Looks, Progress, detect_stalls, says, tells, watches};
use crate::{schedule, wares};
use futures::stream::StreamExt as _;
use load_client::outcome::Check;
use parking_lot::Mutex;
use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::sync::Arc;
use std::time::{Duration, Instant};
use tokio::sync::{mpsc, watch};
use tokio::task::JoinSet;
use uuid::Uuid;

/// Maximum time for a new shop to become ready and share its stock.
const OPENING_TIMEOUT: Duration = Duration::from_secs(40);
const POLL_INTERVAL: Duration = Duration::from_millis(100);
/// Maximum faults that are active or wait for their time: far more than ever overlap.
const MAX_PENDING_FAULTS: usize = 64;
/// Time limit for the last retirement, after all faults have ended.
const RETIREMENT_TIMEOUT: Duration = Duration::from_mins(10);

/// The parameters of a run.
#[derive(Clone, Debug)]
pub struct Plan {
    /// The seed of all random choices.
    pub seed: u64,
    /// How long customers use the shop.
    pub length: Duration,
    /// The directory of the shop's programs.
    pub programs: PathBuf,
    /// The directory for the ledgers and the logs.
    pub report: PathBuf,
}

/// Starts a shop, runs customers and faults against it, and checks its promises. `interrupted` ends the run early.
///
/// # Errors
/// When the shop can't be started, or a file can't be written. Later errors are part of the outcome.
pub async fn run(
    plan: &Plan,
    progress: Progress,
    interrupted: impl Future<Output = ()>,
) -> Result<Outcome, ChaosError> {
    let logs = plan.report.join("logs");
    drop(std::fs::remove_dir_all(&logs));
    std::fs::create_dir_all(&logs).during(format!("creating {}", logs.display()))?;
    let ledger = Arc::new(Ledger::open(&plan.report.join("ledger.jsonl")).during("opening the ledger")?);
    let lists = Arc::new(Ledger::open(&plan.report.join("lists.jsonl")).during("opening the ledger of lists")?);
    let length_ms = u64::try_from(plan.length.as_millis()).unwrap_or(u64::MAX);
    let spells = schedule::plan(plan.seed, length_ms);
    says(progress, &format!("seed {}: {} faults in {} s", plan.seed, spells.len(), plan.length.as_secs()));
    // The customer of `service` and the clerk come after the others.
    let stock = wares::stock(CLERK + 1);
    let machine_shop = MachineShop::open(plan).await?;
    let shop = Shop::open(&plan.programs, &logs, &stock, plan.length).await?;
    wait_until_open(&shop).await?;
    let began_ms = load_client::now_ms();
    let mut retirer = Retirer::new(&shop).await?;
    let (end, ended) = watch::channel(false);
    // A task of its own, because the checks below keep this one busy.
    let machine = tokio::spawn(machine::run(machine_shop, plan.seed, move || *ended.borrow()));
    let recording = acts(&shop, plan, progress, (ledger, lists), &spells, &mut retirer, interrupted).await?;
    end.send_replace(true);
    says(progress, "all faults and customers have ended; checking the replicas");
    let mut outcome = evaluate(&shop, plan, recording, retirer, stock, began_ms).await;
    shop.close().await;
    let record = machine.await.during("running the second shop")?;
    let record =
        record.unwrap_or_else(|error| MachineRecord { failures: vec![error.to_string()], ..MachineRecord::default() });
    outcome.verdict.checks.extend(judge::machine::judge(&record));
    Ok(outcome)
}

/// Waits until all replicas are ready and both catalogs have units.
async fn wait_until_open(shop: &Shop) -> Result<(), ChaosError> {
    let began = Instant::now();
    loop {
        let reports =
            futures::future::join_all(Replica::ALL.map(|replica| shop.report(replica, POLL_INTERVAL * 10))).await;
        let is_ready = |(replica, report): (Replica, Option<_>)| {
            report.is_some_and(|report: crate::closing::Report| {
                report.ready && (report.units_held > 0 || !Replica::CATALOGS.contains(&replica))
            })
        };
        let missing: Vec<_> = Replica::ALL.into_iter().zip(reports).filter(|one| !is_ready(one.clone())).collect();
        if missing.is_empty() {
            return Ok(());
        }
        if began.elapsed() > OPENING_TIMEOUT {
            let names: Vec<&str> = missing.iter().map(|(replica, _)| replica.as_str()).collect();
            return Err(ChaosError::new(format!("the shop did not open: not ready: {}", names.join(", "))));
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}

/// Everything that was recorded while customers used the shop.
struct Recording {
    run_context: RunContext,
    service: Arc<Service>,
    payers: Arc<Payers>,
    waiters: Arc<Waiters>,
    holders: Arc<CardHolders>,
    entries: Vec<Entry>,
    lists: Vec<ListEntry>,
    deeds: Vec<InjectedFault>,
    looks: Vec<(u64, BTreeSet<Replica>)>,
    stalled: BTreeSet<usize>,
    lasted_ms: u64,
    repaired_ms: u64,
}

async fn acts(
    shop: &Shop,
    plan: &Plan,
    progress: Progress,
    ledgers: (Arc<Ledger<Entry>>, Arc<Ledger<ListEntry>>),
    spells: &[TimedFault],
    retirer: &mut Retirer<'_>,
    interrupted: impl Future<Output = ()>,
) -> Result<Recording, ChaosError> {
    let ((close, closing), (sold_out, empty)) = (watch::channel(false), mpsc::unbounded_channel());
    let service = Arc::new(Service::open(shop).await?);
    let run_context = RunContext::new(shop, ledgers, closing, sold_out);
    let payments = Ledger::open(&plan.report.join("payments.jsonl")).during("opening the ledger of payments")?;
    let payers = Arc::new(Payers::new(shop, run_context.clone(), service.clone(), payments)?);
    let (looks, stalled, deeds) = (Looks::default(), Mutex::default(), Mutex::new(Vec::new()));
    let (break_off, over) = watch::channel(false);
    let mut people = JoinSet::new();
    for number in 0..CUSTOMERS {
        people.spawn(shops(run_context.clone(), number, plan.seed, None));
    }
    people.spawn(shops(run_context.clone(), CLERK, plan.seed, Some(service.clerk(shop))));
    people.spawn(service.clone().handle_orders(run_context.clone(), plan.seed));
    people.spawn(payers.clone().run(plan.seed));
    let waiters = Waiters::new(run_context.clone(), service.clone());
    people.spawn(waiters.clone().order(plan.seed));
    people.spawn(waiters.clone().receive(plan.seed));
    let holders = Arc::new(CardHolders::open(shop, run_context.clone(), service.clone()).await?);
    for holder in 0..HOLDERS {
        people.spawn(holders.clone().spend(holder, plan.seed));
    }
    people.spawn(restocks(run_context.clone(), empty, plan.seed));
    for writer in writer::all(&run_context, plan.seed) {
        people.spawn(writer);
    }
    let faults = async {
        let doing = futures::stream::iter(spells).map(|spell| does(shop, &run_context, spell.clone(), over.clone()));
        let mut doing = doing.buffer_unordered(MAX_PENDING_FAULTS);
        while let Some(done) = doing.next().await {
            deeds.lock().extend(done);
        }
    };
    let quiet = schedule::quiet_for_catalogs(spells, u64::try_from(plan.length.as_millis()).unwrap_or(u64::MAX));
    let acts = async {
        let ends = async {
            tokio::select! {
                () = interrupted => {}
                () = tokio::time::sleep_until((run_context.began + plan.length).into()) => {}
            }
            let lasted_ms = run_context.now_ms();
            break_off.send_replace(true);
            lasted_ms
        };
        let (lasted_ms, (), ()) = tokio::join!(ends, faults, retirer.works(&run_context, &quiet, &over));
        shop.proxies.repair();
        close.send_replace(true);
        while let Some(done) = people.join_next().await {
            done.during("running a customer")??;
        }
        Ok::<_, ChaosError>(lasted_ms)
    };
    let lasted_ms = tokio::select! {
        lasted_ms = acts => lasted_ms?,
        () = watches(shop, &run_context, &looks) => unreachable!("this task never ends"),
        () = detect_stalls(&run_context, shop.directory(), &stalled) => unreachable!("this task never ends"),
        () = tells(progress, &run_context, spells, &looks) => unreachable!("this task never ends"),
    };
    let mut deeds = deeds.into_inner();
    deeds.sort_by_key(|deed: &InjectedFault| deed.spell.from_ms);
    let (entries, lists, repaired_ms) = (run_context.ledger.close(), run_context.lists.close(), run_context.now_ms());
    let looks = looks.into_inner();
    let stalled = stalled.into_inner();
    Ok(Recording {
        run_context,
        service,
        payers,
        waiters,
        holders,
        entries,
        lists,
        deeds,
        looks,
        stalled,
        lasted_ms,
        repaired_ms,
    })
}

async fn evaluate(
    shop: &Shop,
    plan: &Plan,
    recording: Recording,
    mut retirer: Retirer<'_>,
    stock: BTreeMap<u32, u64>,
    began_ms: u64,
) -> Outcome {
    let Recording {
        run_context,
        service,
        payers,
        waiters,
        holders,
        entries,
        lists,
        deeds,
        looks,
        stalled,
        lasted_ms,
        repaired_ms,
    } = recording;
    let agreement = shop.agreement(repaired_ms, || run_context.now_ms()).await;
    retirer.retires(&run_context, RETIREMENT_TIMEOUT).await;
    // The orders of a lost actor can lapse only after its retirement.
    let (before_deadline, waiting, cards) =
        tokio::join!(payers.settle(shop), waiters.settle(shop), holders.settle(shop));
    // All replicas must know the last retirement and the last lapse before their data is read.
    shop.agreement(repaired_ms, || run_context.now_ms()).await;
    let retirements = retirer.record();
    let service = async { service.view(shop, waiting?, cards?).await }.await;
    let payments = payers.view(shop, before_deadline).await;
    let of_payments = report_payments(plan, &payments);
    let closing = match service {
        Ok(service) => {
            let confirmed = confirmed_numbers(&entries);
            shop.closing(stock, agreement.clone(), &confirmed, &known_lists(&lists), service, payments).await
        }
        Err(error) => Err(error),
    };
    let seconds = usize::try_from(lasted_ms / 1000).unwrap_or(0);
    let mut tally = Tally::default();
    for entry in &entries {
        tally.add(entry);
    }
    let mut of_lists = ListTally::default();
    for entry in &lists {
        of_lists.add(entry);
    }
    let timeline = timeline(&entries, seconds);
    let mut verdict = match closing {
        Ok(closing) => verdict(shop, closing, (entries, lists), (&deeds, &retirements), seconds, stalled),
        Err(error) => unreadable(&error, &agreement),
    };
    let refused = Replica::ALL.into_iter().filter_map(|at| Some(format!("{at}: {}", shop.replica(at).refused()?)));
    let refused: Vec<String> = refused.collect();
    let starts: u32 = Replica::ALL.into_iter().map(|at| shop.replica(at).starts()).sum();
    let detail = if refused.is_empty() { format!("{starts} starts") } else { refused.join("; ") };
    let says = "every replica restarts after every fault".to_owned();
    verdict.checks.push(Check { says, held: refused.is_empty(), detail });
    #[expect(clippy::cast_precision_loss, reason = "a run is far shorter than 2^52 milliseconds")]
    let seconds = lasted_ms as f64 / 1000.0;
    let broken_off = Duration::from_millis(lasted_ms) < plan.length;
    let absences = absences(&looks);
    let planned_s = plan.length.as_secs_f64();
    Outcome {
        seed: plan.seed,
        began_ms,
        planned_s,
        seconds,
        broken_off,
        timeline,
        deeds,
        retirements,
        absences,
        tally,
        lists: of_lists,
        payments: of_payments,
        agreement,
        verdict,
    }
}

/// Writes the online orders and the provider's sessions to the report, and returns their numbers.
fn report_payments(plan: &Plan, payments: &PaymentView) -> PaymentTally {
    let json = serde_json::to_vec(&payments.at_rest).expect("a snapshot has a JSON form");
    // A failed write is ignored: the file is only for people.
    drop(std::fs::write(plan.report.join("payments.json"), json));
    payments.tally()
}

fn verdict(
    shop: &Shop,
    closing: FinalState,
    (entries, lists): (Vec<Entry>, Vec<ListEntry>),
    (deeds, retirements): (&[InjectedFault], &[Retirement]),
    seconds: usize,
    stalled: BTreeSet<usize>,
) -> Verdict {
    let namespace = domain::ids::shop_namespace(shop.secrets.names.expose());
    let stalled = stalled.into_iter().filter(|second| *second < seconds).collect();
    let (deeds, retirements) = (deeds.to_vec(), retirements.to_vec());
    judge(&Case { entries, lists, deeds, retirements, closing, namespace, seconds, stalled })
}

/// Returns the verdict on a shop whose data can't be read: it broke a promise.
fn unreadable(error: &ChaosError, agreement: &Agreement) -> Verdict {
    let says = "the data of all replicas can be read after the last fault".to_owned();
    let detail = format!("{error} {}", agreement.differs);
    Verdict { checks: vec![Check { says, held: false, detail }], counts: Vec::new() }
}

/// Returns the order numbers that buyers were given, with the ids of the orders.
fn confirmed_numbers(entries: &[Entry]) -> BTreeMap<u64, Uuid> {
    let confirmed_numbers = entries.iter().filter_map(|entry| match (&entry.ask, &entry.answer) {
        (Ask::Buy { .. }, Answer::Bought { uuid, number, .. }) => Some((*number, *uuid)),
        _ => None,
    });
    confirmed_numbers.collect()
}

/// Returns the ids of all lists that were mentioned in an answer.
fn known_lists(lists: &[ListEntry]) -> BTreeSet<Uuid> {
    let known_lists = lists.iter().filter_map(|entry| match entry.answer {
        ListAnswer::Stored { list, .. } => Some(list),
        _ => None,
    });
    known_lists.collect()
}
