//! `cart map`: shows the objects of each replica, and what a change of layout would move.

use super::change::Change;
use super::replicas::CartReplicas;
use anstream::println;
use placement::{Balance, Load, Moves, balance, movement};
use serve::command_line::{Fatal, ReplicaConfig};
use std::collections::BTreeMap;
use wire::cart::{BucketCounts, COPIES, Layout, LayoutChangeError};

pub(super) async fn map(configs: &[ReplicaConfig], change: &Change) -> Result<(), Fatal> {
    let replicas = CartReplicas::from_configs(configs)?;
    let (layouts, _) = replicas.layouts().await?;
    let counts = replicas.bucket_counts().await;
    print_layout(layouts.now(), &counts)?;
    if let Some(next) = layouts.next() {
        println!();
        print_layout(next, &counts)?;
        print_moves(&moves(layouts.now(), next)?, "are moving");
        let lacking: Vec<&str> = layouts.lacking().map(String::as_str).collect();
        println!("Not finished yet: {}.", lacking.join(", "));
    }
    if !change.is_empty() {
        let request = change.to_request(&layouts, &replicas.members)?;
        let planned = layouts.change(request).map_err(invalid_layout)?;
        println!();
        print_layout(planned.latest(), &[])?;
        print_moves(&moves(layouts.now(), planned.latest())?, "would move");
    }
    Ok(())
}

/// Converts the error of an invalid layout.
pub(super) fn invalid_layout(error: impl Into<LayoutChangeError>) -> Fatal {
    Fatal::Usage(error.into().to_string())
}

/// Computes the copies that move when `after` replaces `before`.
pub(super) fn moves(before: &Layout, after: &Layout) -> Result<Moves, Fatal> {
    Ok(movement(&before.placement().map_err(invalid_layout)?, &after.placement().map_err(invalid_layout)?, COPIES))
}

pub(super) fn print_moves(Moves { copies, moved, share, least_share }: &Moves, verb: &str) {
    let (share, least) = (100.0 * share, 100.0 * least_share);
    println!("{moved} of {copies} bucket copies {verb}: {share:.1} % (the theoretical minimum is {least:.1} %).");
}

/// Prints a layout, one line for each holder.
fn print_layout(layout: &Layout, counts: &[(&str, Option<BucketCounts>)]) -> Result<(), Fatal> {
    let placement = layout.placement().map_err(invalid_layout)?;
    let Balance { loads, largest_over_fair, .. } = balance(&placement, COPIES);
    let counts: BTreeMap<&str, &Option<BucketCounts>> = counts.iter().map(|(name, buckets)| (*name, buckets)).collect();
    println!("Layout {}, by {}; at most {COPIES} copies of each bucket.", layout.version, layout.by);
    println!("{:<10} {:<16} {:>8} {:>8} {:>8} {:>9}", "replica", "host", "weight", "buckets", "fair", "objects");
    for (member, Load { member: name, copies, fair }) in placement.members().iter().zip(loads) {
        let objects = match counts.get(name.as_str()) {
            Some(Some(buckets)) => buckets.values().sum::<u64>().to_string(),
            Some(None) => "no answer".to_owned(),
            None => "-".to_owned(),
        };
        println!(
            "{name:<10} {:<16} {:>8} {copies:>8} {fair:>8.1} {objects:>9}",
            member.host,
            member.weight.to_string()
        );
    }
    println!("The fullest replica holds {largest_over_fair:.2} times its fair share.");
    Ok(())
}
