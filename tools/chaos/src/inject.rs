//! Carries out the planned faults at their times, and records what was done and with which result.

use crate::error::{ChaosError, While as _};
use crate::fault::{Fault, Replica, TimedFault};
use crate::ledger::{Answer, Ask, Entry, Who};
use crate::run_context::RunContext;
use crate::shop::{Shop, files, name};
use crate::wares;
use journal::ActorId;
use serde::{Deserialize, Serialize};
use shifted_clock::ShiftedClock;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};
use tokio::sync::watch;
use tokio::task::block_in_place;
use uuid::Uuid;

/// Time from SIGSTOP until writes that were under way have reached the disk.
const FLUSH_TIME: Duration = Duration::from_millis(30);
/// Maximum time for a second process to refuse.
const REFUSAL_TIMEOUT: Duration = Duration::from_secs(10);
/// Maximum time for a copy to become ready. It first reads the entries that it missed, over links that may be slow.
const READY_TIMEOUT: Duration = Duration::from_secs(6);
/// Timeout of a request to a replica.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(3);
/// Maximum time until a copy that writes is noticed.
const DETECTION_TIMEOUT: Duration = Duration::from_secs(5);
/// Maximum time between two comparisons with a peer, with a margin.
const COMPARISON_INTERVAL: Duration = Duration::from_millis(1_500);
const POLL_INTERVAL: Duration = Duration::from_millis(50);
/// Maximum pause of a replica, in milliseconds, that does not count as an absence: a probe waits for 400 ms.
const MAX_UNNOTICED_PAUSE_MS: u64 = 100;
/// Time limit for a catalog to read everything from the other one. It counts as absent meanwhile.
const RESYNC_TIMEOUT: Duration = Duration::from_mins(10);
/// A fault that was carried out.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct InjectedFault {
    /// The fault, and when it happened.
    #[serde(flatten)]
    pub spell: TimedFault,
    pub result: Outcome,
}

/// The result of a fault.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Outcome {
    /// It was done.
    Done,
    /// It is not possible on this machine, for this reason. The shop was not touched.
    Skipped(String),
    /// It was begun and failed, for this reason.
    Failed(String),
    /// The shop refused the second process, or noticed the copy, with this message.
    Noticed(String),
    /// The shop did not refuse or notice it.
    Unnoticed(String),
}

/// Carries out one fault of the plan and its preparation, and returns what was done. Stops if the run ends before.
pub(crate) async fn does(
    shop: &Shop,
    run_context: &RunContext,
    spell: TimedFault,
    stopping: watch::Receiver<bool>,
) -> Vec<InjectedFault> {
    let is_over = || *stopping.borrow();
    let mut deeds = Vec::new();
    if let Fault::OldData { replica, age_ms } = spell.fault {
        run_context.until(spell.from_ms.saturating_sub(age_ms), &stopping).await;
        if is_over() {
            return deeds;
        }
        let from_ms = run_context.now_ms();
        if let Err(error) = copy_paused_data(shop, replica, &snapshot_directory(shop, replica)).await {
            return vec![InjectedFault { spell, result: Outcome::Skipped(error.to_string()) }];
        }
        // Copying the data of a long run takes a while, during which the replica is paused.
        let pause = TimedFault { fault: Fault::Pause(replica), from_ms, to_ms: run_context.now_ms() };
        if pause.to_ms - pause.from_ms > MAX_UNNOTICED_PAUSE_MS {
            deeds.push(InjectedFault { spell: pause, result: Outcome::Done });
        }
    }
    run_context.until(spell.from_ms, &stopping).await;
    if is_over() {
        return deeds;
    }
    let from_ms = run_context.now_ms();
    let lasts = run_context.until(spell.to_ms, &stopping);
    let result = match &spell.fault {
        Fault::Links { links, trouble } => {
            shop.proxies.trouble(links, Some(*trouble));
            lasts.await;
            shop.proxies.trouble(links, None);
            Ok(Outcome::Done)
        }
        Fault::Kill(replica) => {
            shop.replica(*replica).signal("KILL").await;
            Ok(Outcome::Done)
        }
        Fault::Stop(replica) => {
            shop.replica(*replica).hold_after("TERM").await;
            lasts.await;
            shop.replica(*replica).release(Vec::new());
            wait_until_ready(shop, *replica).await;
            Ok(Outcome::Done)
        }
        Fault::Pause(replica) => {
            shop.replica(*replica).signal("STOP").await;
            lasts.await;
            shop.replica(*replica).signal("CONT").await;
            Ok(Outcome::Done)
        }
        Fault::OldData { replica, .. } => restore_old_data(shop, *replica).await,
        Fault::Twice(replica) => start_second_process(shop, *replica).await,
        Fault::Copied(replica) => start_copy(shop, run_context, *replica).await,
        Fault::FullDisk(replica) => fill_disk(shop, *replica, lasts).await,
        Fault::Clock(replica) => run_with_wrong_clock(shop, *replica, lasts).await,
        Fault::Provider(fault) => {
            shop.provider.inject(*fault);
            lasts.await;
            shop.provider.repair().await;
            Ok(Outcome::Done)
        }
    };
    let result = result.unwrap_or_else(|error: ChaosError| Outcome::Failed(error.to_string()));
    deeds
        .push(InjectedFault { spell: TimedFault { fault: spell.fault, from_ms, to_ms: run_context.now_ms() }, result });
    deeds
}

/// Returns the directory for the copy of a replica's data.
fn snapshot_directory(shop: &Shop, replica: Replica) -> PathBuf {
    shop.directory().join("copies").join(replica.as_str())
}

/// Copies a replica's data while the process is stopped, like a snapshot of its disk.
async fn copy_paused_data(shop: &Shop, replica: Replica, to: &Path) -> Result<(), ChaosError> {
    shop.replica(replica).signal("STOP").await;
    tokio::time::sleep(FLUSH_TIME).await;
    let done = block_in_place(|| files::copy(&shop.data_of(replica), to));
    shop.replica(replica).signal("CONT").await;
    done.during(format!("copying the data of {replica}"))
}

async fn restore_old_data(shop: &Shop, replica: Replica) -> Result<Outcome, ChaosError> {
    shop.replica(replica).hold().await;
    let done = block_in_place(|| files::copy(&snapshot_directory(shop, replica), &shop.data_of(replica)));
    shop.replica(replica).release(Vec::new());
    done.during(format!("restoring old data of {replica}"))?;
    Ok(Outcome::Done)
}

/// Starts a second process on the same data, at another port, so that only the data can be the reason to refuse.
async fn start_second_process(shop: &Shop, replica: Replica) -> Result<Outcome, ChaosError> {
    if !shop.replica(replica).is_running() {
        return Ok(Outcome::Skipped(format!("{replica} was not running")));
    }
    let mut start = shop.start_of(replica);
    start.config = config_with_spare_port(shop, replica)?;
    let log = shop.directory().join(format!("{replica}-twice.log"));
    start.log = log.clone();
    drop(std::fs::remove_file(&log));
    let mut second = start.command(replica, &[])?.spawn().during("starting a second process")?;
    let Ok(ended) = tokio::time::timeout(REFUSAL_TIMEOUT, second.wait()).await else {
        drop(second.kill().await);
        return Ok(Outcome::Unnoticed(format!("a second {replica} runs on the same data")));
    };
    let code = ended.during("waiting for a second process")?.code();
    let log_text = std::fs::read_to_string(&log).unwrap_or_default();
    let words = format!("exit status {code:?}: {}", log_text.lines().last().unwrap_or_default());
    let refused = code == Some(2) && log_text.contains("is in use by another process");
    Ok(if refused { Outcome::Noticed(words) } else { Outcome::Unnoticed(words) })
}

/// Writes an `env.cfg` like that of `replica`, but with another port for the replica itself.
fn config_with_spare_port(shop: &Shop, replica: Replica) -> Result<PathBuf, ChaosError> {
    let (usual, path) = (shop.start_of(replica).config, shop.directory().join(format!("{replica}-elsewhere.cfg")));
    let text = std::fs::read_to_string(usual).during("reading an env.cfg")?;
    let line = |line: &str| match line.strip_prefix(&format!("{replica}_port=")) {
        Some(_) => format!("{replica}_port={}\n", shop.spare_port()),
        None => format!("{line}\n"),
    };
    std::fs::write(&path, text.lines().map(line).collect::<String>()).during("writing an env.cfg")?;
    Ok(path)
}

/// Starts a copy of the whole data directory at another port and lets it write one entry as the same actor. One of the two
/// must notice and stop. If it is the original, it is restarted when the copy is gone.
async fn start_copy(shop: &Shop, run_context: &RunContext, replica: Replica) -> Result<Outcome, ChaosError> {
    let Some(before) = shop.report(replica, REQUEST_TIMEOUT).await.and_then(|report| report.actor) else {
        return Ok(Outcome::Skipped(format!("{replica} was not running")));
    };
    let place = shop.directory().join("copied");
    drop(std::fs::remove_dir_all(&place));
    shop.replica(replica).signal("STOP").await;
    tokio::time::sleep(FLUSH_TIME).await;
    let done = block_in_place(|| copy_everything(shop, replica, &place));
    shop.replica(replica).signal("CONT").await;
    done?;
    let mut start = shop.start_of(replica);
    start.config = config_with_spare_port(shop, replica)?;
    start.data = place;
    start.log = start.log.with_file_name(format!("{replica}-copied.log"));
    let mut copy = start.command(replica, &[])?.spawn().during("starting the copy")?;
    let wrote = write_at_copy(shop, run_context, replica).await;
    let noticed = if wrote.is_ok() { noticed(shop, replica, before).await } else { None };
    drop(copy.kill().await);
    if noticed.as_ref().is_none_or(|(stopped, _)| *stopped == Stopped::Original) {
        restart_frozen(shop, replica).await?;
    }
    wrote?;
    Ok(match noticed {
        Some((Stopped::Original, ms)) => {
            Outcome::Noticed(format!("the original was frozen {ms} ms after the copy wrote"))
        }
        Some((Stopped::Copy, ms)) => Outcome::Noticed(format!("only the copy was frozen, within {ms} ms")),
        None => Outcome::Unnoticed(format!("{replica} and its copy both wrote for {} s", DETECTION_TIMEOUT.as_secs())),
    })
}

/// Restarts a replica whose journal is frozen, so that it comes back as a new actor.
///
/// The data of a catalog is removed first, as `docs/server/troubleshooting.md` says: otherwise its history differs from that of the
/// other catalog, and its former units can't be retired.
async fn restart_frozen(shop: &Shop, replica: Replica) -> Result<(), ChaosError> {
    shop.replica(replica).hold().await;
    let is_catalog = Replica::CATALOGS.contains(&replica);
    let removed = if is_catalog { std::fs::remove_dir_all(shop.data_of(replica)) } else { Ok(()) };
    shop.replica(replica).release(Vec::new());
    removed.during(format!("removing the data of {replica}"))?;
    if is_catalog {
        wait_until_ready(shop, replica).await;
    }
    Ok(())
}

async fn wait_until_ready(shop: &Shop, replica: Replica) {
    let began = Instant::now();
    while began.elapsed() < RESYNC_TIMEOUT {
        if shop.report(replica, REQUEST_TIMEOUT).await.is_some_and(|report| report.ready) {
            break;
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}

/// Which of two processes that write as the same actor was frozen.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Stopped {
    /// The peer read an entry of each process, and froze the actor.
    Original,
    /// The peer had already read the original's entries, and the copy learnt of them there.
    Copy,
}

/// Waits until one of the two processes is frozen. Returns which one, and after how many milliseconds.
async fn noticed(shop: &Shop, replica: Replica, before: ActorId) -> Option<(Stopped, u128)> {
    let (original, copy) = (shop.url(replica), format!("http://127.0.0.1:{}", shop.spare_port()));
    let is_frozen = async |url: &str| {
        let report = shop.report_at(url, REQUEST_TIMEOUT).await;
        report.is_some_and(|report| report.frozen.contains(&before))
    };
    let began = Instant::now();
    let mut copy_is = false;
    while began.elapsed() < DETECTION_TIMEOUT {
        if is_frozen(&original).await {
            return Some((Stopped::Original, began.elapsed().as_millis()));
        }
        if copy_is {
            return Some((Stopped::Copy, began.elapsed().as_millis()));
        }
        copy_is = is_frozen(&copy).await;
        if copy_is {
            // If both are frozen, the original learns of it at its next comparison with its peer.
            tokio::time::sleep(COMPARISON_INTERVAL).await;
        } else {
            tokio::time::sleep(POLL_INTERVAL).await;
        }
    }
    None
}

fn copy_everything(shop: &Shop, replica: Replica, to: &Path) -> Result<(), ChaosError> {
    let (from, there) = (shop.paths(), config::Paths::new(to));
    files::copy(&shop.data_of(replica), &there.replica_dir(&name(replica))).during("copying the data")?;
    let witness = there.witness(&name(replica));
    std::fs::create_dir_all(witness.parent().unwrap_or(to)).during("making a directory")?;
    std::fs::copy(from.witness(&name(replica)), witness).during("copying the witness")?;
    for secret in config::SECRET_FILES.into_iter().filter(|secret| from.root().join(secret).exists()) {
        std::fs::copy(from.root().join(secret), to.join(secret)).during("copying the secrets")?;
    }
    Ok(())
}

/// Lets the copy write one entry, unless it is frozen before.
///
/// At a catalog the entry is a price, because units that the copy sold would also be the original's. At an order replica it
/// is an order, because order replicas sell nothing themselves.
async fn write_at_copy(shop: &Shop, run_context: &RunContext, replica: Replica) -> Result<(), ChaosError> {
    let url = format!("http://127.0.0.1:{}", shop.spare_port());
    let began = Instant::now();
    loop {
        match shop.report_at(&url, REQUEST_TIMEOUT).await {
            Some(report) if report.ready => break,
            // It read entries of its own actor that it did not write, and stopped before it wrote any.
            Some(report) if report.actor.is_some_and(|me| report.frozen.contains(&me)) => return Ok(()),
            _ => {}
        }
        if began.elapsed() > READY_TIMEOUT {
            return Err(ChaosError::new("the copy was not ready in time"));
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
    let token = shop.secrets.token.expose();
    if Replica::CATALOGS.contains(&replica) {
        let price = serde_json::json!({"cost": 13});
        let request = shop.http.put(format!("{url}/item/{}", wares::OF_COPIES)).bearer_auth(token).json(&price);
        let answer = request.timeout(REQUEST_TIMEOUT).send().await.and_then(reqwest::Response::error_for_status);
        return answer.map(drop).during("changing a price at the copy");
    }
    let (item, key, at_ms) = (wares::OF_COPIES, Uuid::new_v4(), run_context.now_ms());
    let request = shop.http.post(format!("{url}/buy/{item}")).header("Idempotency-Key", key.to_string());
    let answer = request.bearer_auth(token).timeout(REQUEST_TIMEOUT).send().await;
    let says = "the purchase at the copy may have succeeded".to_owned();
    let (ask, answer_is) = (Ask::Buy { item, quantity: 1, key }, Answer::Silence { says });
    run_context.ledger.write(Entry { who: Who::Operator, of: replica, at_ms, took_ms: 0, ask, answer: answer_is });
    answer.and_then(reqwest::Response::error_for_status).map(drop).during("buying at the copy")
}

/// Fills the replica's own small disk if it has one. Otherwise its database may not grow any more.
async fn fill_disk(shop: &Shop, replica: Replica, lasts: impl Future<Output = ()>) -> Result<Outcome, ChaosError> {
    if let Some(disk) = shop.disk_of(replica) {
        disk.fill().await.during("filling a disk")?;
        lasts.await;
        disk.free().await.during("freeing a disk")?;
        return Ok(Outcome::Done);
    }
    shop.replica(replica).hold().await;
    #[expect(clippy::cast_precision_loss, reason = "a database of a run is far below 2^52 bytes")]
    let mib = files::size(&shop.data_of(replica)) as f64 / 1_048_576.0;
    shop.replica(replica).release(vec![("MOST_DATA_MIB".to_owned(), format!("{mib:.6}"))]);
    lasts.await;
    shop.replica(replica).hold().await;
    shop.replica(replica).release(Vec::new());
    Ok(Outcome::Done)
}

async fn run_with_wrong_clock(
    shop: &Shop,
    replica: Replica,
    lasts: impl Future<Output = ()>,
) -> Result<Outcome, ChaosError> {
    let Ok(clock) = block_in_place(|| ShiftedClock::new(3600)) else {
        return Ok(Outcome::Skipped("there is no C compiler".to_owned()));
    };
    shop.replica(replica).hold().await;
    shop.replica(replica)
        .release(clock.variables().map(|(name, value)| (name.to_owned(), value.display().to_string())).into());
    lasts.await;
    shop.replica(replica).hold().await;
    shop.replica(replica).release(Vec::new());
    Ok(Outcome::Done)
}
