//! [`OnOrder`]: stores what the shop has ordered from its suppliers, in the cart tier.

use super::order_book::OrderBook;
use crate::common::derived_key;
use crate::common::shop_object::ShopObject;
use crdt::Lines;
use domain::{IdempotencyKey, ItemId, Problem};
use futures::future::try_join_all;
use settings::SettingsStore;
use std::collections::BTreeMap;
use std::sync::Arc;
use tier_clients::objects::Objects;

/// The objects among which the lines on order are divided. The cart tier allows 1,000 items in each.
const SHARDS: usize = 8;

#[derive(Clone)]
pub struct OnOrder {
    shards: Arc<[ShopObject; SHARDS]>,
    settings: Arc<SettingsStore>,
}

impl OnOrder {
    pub(crate) fn new(objects: &Objects, settings: Arc<SettingsStore>) -> Self {
        let shards = std::array::from_fn(|shard| ShopObject::new(objects.clone(), &format!("on-order-{shard}")));
        Self { shards: Arc::new(shards), settings }
    }

    pub async fn order_book(&self) -> Result<OrderBook, Problem> {
        Ok(OrderBook::from_stored(&self.stored_lines().await?))
    }

    async fn stored_lines(&self) -> Result<Lines, Problem> {
        Ok(try_join_all(self.shards.iter().map(ShopObject::lines)).await?.into_iter().flatten().collect())
    }

    /// Writes the lines that differ. After an error some may be written, and the same change writes the rest.
    pub async fn change(&self, change: impl FnOnce(&mut OrderBook)) -> Result<(), Problem> {
        let today = self.settings.current().today();
        let before = self.stored_lines().await?;
        let mut book = OrderBook::from_stored(&before);
        change(&mut book);
        let after = &book.to_stored(today);
        let mut changed: BTreeMap<usize, Vec<&String>> = BTreeMap::new();
        for id in before.keys().chain(after.keys()).filter(|id| before.get(*id) != after.get(*id)) {
            changed.entry(usize::from(blake3::hash(id.as_bytes()).as_bytes()[0]) % SHARDS).or_default().push(id);
        }
        let writes = changed.into_iter().map(|(shard, ids)| {
            self.shards[shard].change(move |lines| {
                for id in ids {
                    match after.get(id) {
                        Some(line) => lines.insert(id.clone(), line.clone()),
                        None => lines.remove(id),
                    };
                }
            })
        });
        try_join_all(writes).await.map(drop)
    }

    /// Takes the copies of a delivery off those on order. The same key again replaces its numbers.
    pub async fn record_receipt(&self, key: &IdempotencyKey, titles: &BTreeMap<ItemId, u32>) -> Result<(), Problem> {
        let today = self.settings.current().today();
        let delivery = derived_key(key, "receipt").to_string();
        let record = |book: &mut OrderBook| {
            for (item, copies) in titles {
                book.set_receipt(&delivery, *item, *copies, today);
            }
        };
        self.change(record).await
    }

    /// Like [`Self::record_receipt`], for a caller whose copies are in stock whatever happens here.
    pub(crate) async fn record_arrival(&self, key: &IdempotencyKey, titles: &BTreeMap<ItemId, u32>) {
        if !titles.is_empty()
            && let Err(error) = self.record_receipt(key, titles).await
        {
            tracing::warn!(%error, "copies that have arrived are still listed as on order");
        }
    }
}
