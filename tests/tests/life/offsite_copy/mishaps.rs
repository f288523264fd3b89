//! Orders, snapshots, restores of both kinds, new keys and a damaged bucket, in a random order. No order that was reported as
//! copied may be hidden, and only a shop from an old snapshot may be told that it has lost changes.
//!
//! `MISHAP_SEED` chooses another order.

use super::{copy_folder, go_back_to, job, keys, named_states, sends, write, write_recovery_file};
use backup::KeyPair;
use minio::Minio;
use offsite::Cause;
use offsite::job::Job;
use rand::rngs::SmallRng;
use rand::seq::{IndexedRandom as _, SliceRandom as _};
use rand::{RngExt as _, SeedableRng as _};
use std::assert_matches;
use std::collections::BTreeSet;
use std::fs;
use tests::commands::{back_up, beside, finish_checking, output_text, restore, succeeds};
use tests::{Cluster, assert_has};

#[derive(Clone, Copy, Debug)]
enum Mishap {
    Crash,
    OtherSender,
    OldSnapshot,
    OldBackup,
    LostServer,
    NewKey,
    DamagedBucket,
}

struct World {
    minio: Minio,
    shop: Cluster,
    random: SmallRng,
    snapshots: Vec<String>,
    backups: Vec<String>,
    /// The private keys of the earlier recovery files.
    old_keys: Vec<String>,
    copied: BTreeSet<String>,
}

impl World {
    async fn orders(&self) -> BTreeSet<String> {
        self.shop.orders("orderA").await.expect("orders").iter().map(|order| order.uuid.to_string()).collect()
    }

    /// Does the jobs of a frontend that has started.
    async fn resume(&self) -> Result<(), Cause> {
        if job(&self.minio, &self.shop, Job::Resume).await?.needs_base {
            sends(&self.minio, &self.shop, Job::Base).await;
        }
        Ok(())
    }

    /// Saves the closed shop in both ways, and then sells and copies one more order.
    async fn trade(&mut self) {
        assert_eq!(self.resume().await, Ok(()), "a healthy shop goes on");
        let snapshot = beside(&self.shop, &format!("snapshot-{}", self.snapshots.len()));
        copy_folder(self.shop.paths().root(), &snapshot);
        self.snapshots.push(snapshot);
        self.backups.push(back_up(&self.shop).await);
        self.shop.opens().await;
        finish_checking(&self.shop).await;
        self.shop.customer().buys(1, 1).await.expect("bought");
        let orders = self.orders().await;
        sends(&self.minio, &self.shop, if self.random.random_bool(0.2) { Job::Base } else { Job::Increment }).await;
        self.copied.extend(orders);
        self.shop.kill_all().await;
    }

    fn recovery_file(&self) -> String {
        let path = write_recovery_file(&self.minio, &self.shop);
        fs::write(&path, fs::read_to_string(&path).expect("read") + &self.old_keys.join("\n")).expect("written");
        path
    }

    async fn suffer(&mut self, mishap: Mishap) {
        let file = self.recovery_file();
        let Self { minio, shop, random, snapshots, backups, old_keys, .. } = self;
        match mishap {
            Mishap::Crash => copy_folder(format!("{}/offsite", snapshots[snapshots.len() - 1]), shop.paths().root()),
            Mishap::OtherSender => fs::remove_dir_all(shop.paths().offsite()).expect("removed"),
            Mishap::OldBackup => drop(restore(shop, &[backups.choose(random).expect("a backup")]).await),
            Mishap::LostServer => drop(restore(shop, &[&file]).await),
            Mishap::NewKey => old_keys.push(std::mem::replace(&mut minio.keys, KeyPair::generate()).private),
            Mishap::DamagedBucket => {
                // Only the present chain: the shop can't send again what it no longer has.
                let keys = keys(minio, shop).await;
                let base = keys.iter().rposition(|key| key.ends_with(".bookend.age")).expect("a base");
                let key = keys[base..].choose(random).expect("a file");
                if random.random() {
                    minio.client().delete(key).await.expect("deleted");
                } else {
                    write(minio, key, b"damaged").await;
                }
            }
            Mishap::OldSnapshot => {
                go_back_to(shop, snapshots[snapshots.len().saturating_sub(3)..].choose(random).expect("a snapshot"));
                let refusal = job(minio, shop, Job::Resume).await;
                assert_matches!(refusal, Err(Cause::LostChanges | Cause::Outdated));
                if random.random_bool(0.7) {
                    succeeds(shop, &["store", "accept-loss"]).await;
                } else {
                    restore(shop, &[&file]).await;
                }
            }
        }
    }

    /// Restores a state, and removes its orders from `hidden`.
    async fn reveal(&self, arguments: &[&str], hidden: &mut BTreeSet<String>) -> String {
        drop(fs::remove_dir_all(self.shop.paths().root()));
        let result = self.shop.bookend(&[&["restore"], arguments].concat()).await;
        let output = output_text(&result);
        if !result.status.success() {
            // A damaged base shows only when it is downloaded. Its orders stay hidden, unless another state has them.
            assert_has(&output, &["is damaged"]);
            return output;
        }
        self.shop.opens().await;
        *hidden = &*hidden - &self.orders().await;
        self.shop.kill_all().await;
        output
    }

    async fn assert_nothing_is_hidden(&self, arguments: &[&str]) {
        let file = self.recovery_file();
        let mut hidden = self.copied.clone();
        let output = self.reveal(arguments, &mut hidden).await;
        for state in named_states(&output) {
            if let [_, "--state", id] = state[..]
                && !hidden.is_empty()
            {
                self.reveal(&[&file, "--state", id], &mut hidden).await;
            }
        }
        assert_eq!(hidden, BTreeSet::new(), "{output}");
    }
}

#[tokio::test]
async fn every_copied_order_is_restored_or_named_with_minio() {
    assert_orders_outlast_mishaps(1).await;
}

#[tokio::test]
async fn every_copied_order_is_restored_or_named_at_full_bounds_with_minio() {
    assert_orders_outlast_mishaps(2).await;
}

/// Each mishap happens this many times, in a random order.
async fn assert_orders_outlast_mishaps(times: usize) {
    use Mishap::{Crash, DamagedBucket, LostServer, NewKey, OldBackup, OldSnapshot, OtherSender};
    let seed = std::env::var("MISHAP_SEED").map_or(1, |seed| seed.parse().expect("a number"));
    let mut random = SmallRng::seed_from_u64(seed);
    let mut mishaps = [Crash, OtherSender, OldSnapshot, OldBackup, LostServer, NewKey, DamagedBucket].repeat(times);
    mishaps.shuffle(&mut random);
    let minio = Minio::start().await.expect("it starts");
    let shop = Cluster::builder()
        .carts(0)
        .in_files()
        .stock("id,title,topic,price,units\n1,Emma,novels,10.70,99\n")
        .start()
        .await;
    shop.kill_all().await;
    let mut world =
        World { minio, shop, random, snapshots: vec![], backups: vec![], old_keys: vec![], copied: BTreeSet::new() };
    world.trade().await;
    for mishap in &mishaps {
        println!("{mishap:?}");
        world.suffer(*mishap).await;
        world.trade().await;
    }
    assert_eq!(world.copied.len(), mishaps.len() + 1);
    let file = world.recovery_file();
    world.assert_nothing_is_hidden(&[&file]).await;
    let backup = world.backups.choose(&mut world.random).expect("a backup");
    world.assert_nothing_is_hidden(&[backup, "--identity", &file]).await;
}
