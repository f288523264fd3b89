//! `cart layout`: changes the layout of the tier, and waits until the previous one is dropped.

use super::change::Change;
use super::map::{invalid_layout, map, moves, print_moves};
use super::replicas::CartReplicas;
use anstream::{eprintln, println};
use serve::command_line::{Fatal, ReplicaConfig};
use std::collections::BTreeSet;
use std::time::{Duration, Instant};
use wire::calls::ChangeLayout;
use wire::cart::{BucketCounts, Places};

/// Time between two polls of the change's progress.
const POLL_INTERVAL: Duration = Duration::from_millis(250);
/// Time between two progress messages.
const REPORT_INTERVAL: Duration = Duration::from_secs(2);

pub(super) async fn layout(configs: &[ReplicaConfig], change: &Change, dry_run: bool) -> Result<(), Fatal> {
    if change.is_empty() || dry_run {
        return map(configs, change).await;
    }
    let replicas = CartReplicas::from_configs(configs)?;
    let (layouts, source) = replicas.layouts().await?;
    let request = change.to_request(&layouts, &replicas.members)?;
    let planned = layouts.change(request.clone()).map_err(invalid_layout)?;
    if let Some(next) = layouts.next() {
        eprintln!("Layout {} is not complete yet, and this one replaces it.", next.version);
    }
    print_moves(&moves(layouts.now(), planned.latest())?, "will move");
    let before = replicas.bucket_counts().await;
    let report = replicas.caller.call(source, &ChangeLayout(request)).await;
    let version = report.map_err(|error| Fatal::Failed(error.to_string()))?.layouts.latest().version;
    wait_until_settled(&replicas, version).await?;
    let places = Places::under(&replicas.layouts().await?.0).map_err(invalid_layout)?;
    let (moved, copies) = count_moved(&places, &before, &replicas.bucket_counts().await);
    #[expect(clippy::cast_precision_loss, reason = "a figure for people")]
    let share = 100.0 * moved as f64 / copies.max(1) as f64;
    println!("Layout {version} is complete. {moved} of {copies} object copies were moved: {share:.1} %.");
    Ok(())
}

/// Takes replicas that are lost for good out of the layout, as far as they are in it. `configs` are those of the others.
///
/// # Errors
/// If no replica responds. It is safe to try again.
pub async fn give_up(configs: &[ReplicaConfig], lost: &BTreeSet<String>) -> Result<(), Fatal> {
    let (layouts, _) = CartReplicas::from_configs(configs)?.layouts().await?;
    let holds =
        |name: &&String| layouts.now().holders.contains_key(*name) || layouts.latest().holders.contains_key(*name);
    let change = Change::without_lost(lost.iter().filter(holds).cloned().collect());
    if change.is_empty() { Ok(()) } else { layout(configs, &change, false).await }
}

/// Waits until this layout is the only active one.
async fn wait_until_settled(replicas: &CartReplicas<'_>, version: u32) -> Result<(), Fatal> {
    let mut last_report = Instant::now();
    loop {
        tokio::time::sleep(POLL_INTERVAL).await;
        let (layouts, _) = replicas.layouts().await?;
        if layouts.latest().version > version {
            let epoch = layouts.epoch();
            return Err(Fatal::Failed(format!("another change replaced this one: the layout is now {epoch}")));
        }
        if layouts.now().version == version {
            return Ok(());
        }
        if last_report.elapsed() > REPORT_INTERVAL {
            last_report = Instant::now();
            let lacking: Vec<&str> = layouts.lacking().map(String::as_str).collect();
            eprintln!("still waiting for {}", lacking.join(", "));
        }
    }
}

/// Returns how many copies of objects are in buckets that were empty at their holder before, and how many copies all holders
/// have. Copies that still wait for transfer to their holders and replicas that did not answer are not counted.
fn count_moved(
    places: &Places,
    before: &[(&str, Option<BucketCounts>)],
    after: &[(&str, Option<BucketCounts>)],
) -> (u64, u64) {
    let (mut moved, mut copies) = (0, 0);
    for ((_, before), (name, after)) in before.iter().zip(after) {
        let (Some(before), Some(after)) = (before, after) else { continue };
        for (bucket, objects) in after.iter().filter(|(bucket, _)| places.holds(**bucket, name)) {
            copies += objects;
            moved += if before.contains_key(bucket) { 0 } else { *objects };
        }
    }
    (moved, copies)
}
