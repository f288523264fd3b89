//! `cart layout`: changes the layout of the tier, and waits until the previous one is dropped.

use super::change::Change;
use super::look::{CartReplicas, DEADLINE};
use super::map::{bad, map, moves, print_moves};
use serve::command_line::{Fatal, Place};
use std::time::{Duration, Instant};
use wire::cart::{BucketCounts, LayoutReport, Places};

/// Time between two polls of the change's progress.
const POLL_INTERVAL: Duration = Duration::from_millis(250);
/// Time between two progress messages.
const REPORT_INTERVAL: Duration = Duration::from_secs(2);

pub(super) async fn layout(places: &[Place], change: &Change, dry_run: bool) -> Result<(), Fatal> {
    if change.is_none() || dry_run {
        return map(places, change).await;
    }
    let everyone = CartReplicas::of(places)?;
    let (layouts, knows) = everyone.layouts().await?;
    let wanted = change.of(&layouts, &everyone.members)?;
    let would = layouts.change(wanted.clone()).map_err(bad)?;
    if let Some(next) = layouts.next() {
        eprintln!("Layout {} is not complete yet, and this one replaces it.", next.version);
    }
    print_moves(&moves(layouts.now(), would.latest())?, "will move");
    let before = everyone.held().await;
    let stands: Result<LayoutReport, _> = everyone.caller.put(knows, "/layout", &wanted, DEADLINE).await;
    let version = stands.map_err(|error| Fatal::Failed(error.to_string()))?.layouts.latest().version;
    until_settled(&everyone, version).await?;
    let places = Places::under(&everyone.layouts().await?.0).map_err(bad)?;
    let (moved, copies) = count_moved(&places, &before, &everyone.held().await);
    #[expect(clippy::cast_precision_loss, reason = "a figure for people")]
    let share = 100.0 * moved as f64 / copies.max(1) as f64;
    println!("Layout {version} is complete. {moved} of {copies} copies of objects were moved: {share:.1} %.");
    Ok(())
}

/// Waits until this layout is the only active one.
async fn until_settled(everyone: &CartReplicas<'_>, version: u32) -> Result<(), Fatal> {
    let mut told = Instant::now();
    loop {
        tokio::time::sleep(POLL_INTERVAL).await;
        let (layouts, _) = everyone.layouts().await?;
        if layouts.latest().version > version {
            let epoch = layouts.epoch();
            return Err(Fatal::Failed(format!("another change replaced this one: the layout is {epoch} now")));
        }
        if layouts.now().version == version {
            return Ok(());
        }
        if told.elapsed() > REPORT_INTERVAL {
            told = Instant::now();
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
