//! The orders of the order replicas, read in pages: a long run has hundreds of thousands.

use super::SHOWN;
use crate::error::{ChaosError, While as _};
use crate::fault::Replica;
use crate::shop::Shop;
use journal::{ActorId, Head, Held};
use serde::Deserialize;
use std::collections::{BTreeMap, BTreeSet};
use uuid::Uuid;

/// Orders per request.
const PAGE_SIZE: usize = 1_000;

/// One line of an order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
pub struct OrderRow {
    pub uuid: Uuid,
    #[serde(rename = "id")]
    pub number: u64,
    #[serde(rename = "item_id")]
    pub item: u32,
    /// The number of units.
    pub quantity: u64,
}

#[derive(Deserialize)]
struct Page {
    order: Vec<OrderRow>,
}

impl Shop {
    /// Returns all orders that this replica lists.
    pub(crate) async fn orders(&self, replica: Replica) -> Result<BTreeSet<OrderRow>, ChaosError> {
        let (mut rows, mut after) = (BTreeSet::new(), Some(0));
        while let Some(number) = after {
            let page = self.page(replica, number).await?;
            after = page.last().map(|row| row.number);
            rows.extend(page);
        }
        Ok(rows)
    }

    /// Returns how the orders of the two order replicas differ, if they do.
    pub(super) async fn orders_differ(&self) -> Result<Option<String>, ChaosError> {
        let [one, two] = Replica::ORDERS;
        let mut after = Some(0);
        while let Some(number) = after {
            let (ours, theirs) = futures::try_join!(self.page(one, number), self.page(two, number))?;
            if ours != theirs {
                let rows = |rows: Vec<OrderRow>| rows.into_iter().map(|row| format!("{row:?}")).collect();
                let difference = super::difference(one, two, &rows(ours), &rows(theirs));
                return Ok(Some(difference.unwrap_or_else(|| format!("{one} and {two} list orders differently"))));
            }
            after = ours.last().map(|row| row.number);
        }
        Ok(None)
    }

    async fn page(&self, replica: Replica, after: u64) -> Result<Vec<OrderRow>, ChaosError> {
        let text = self.get(replica, &format!("/orders?limit={PAGE_SIZE}&after={after}")).await?;
        let page: Page = serde_json::from_str(&text).during(format!("reading the orders of {replica}"))?;
        Ok(page.order)
    }

    /// Returns how the journals of the two order replicas differ, if they do.
    ///
    /// This is fast for any number of orders, because a journal's head has a hash of all its entries. Frozen journals are
    /// left out: each replica keeps the entries of these that it read first.
    pub(super) async fn order_journals_differ(&self) -> Result<Option<String>, ChaosError> {
        let [one, two] = Replica::ORDERS;
        let (ours, theirs) = futures::try_join!(self.held(one), self.held(two))?;
        let frozen: BTreeSet<ActorId> = ours.frozen.keys().chain(theirs.frozen.keys()).copied().collect();
        let heads = |held: Held| -> BTreeMap<ActorId, Head> {
            held.heads.into_iter().filter(|(actor, _)| !frozen.contains(actor)).collect()
        };
        let (ours, theirs) = (heads(ours), heads(theirs));
        let actors: BTreeSet<ActorId> = ours.keys().chain(theirs.keys()).copied().collect();
        let unlike = actors.into_iter().filter(|actor| ours.get(actor) != theirs.get(actor));
        let seq = |heads: &BTreeMap<ActorId, Head>, actor| heads.get(&actor).map_or(0, |head: &Head| head.seq);
        let words = unlike.map(|actor| {
            format!("journal {actor} ends at {} at {one} and at {} at {two}", seq(&ours, actor), seq(&theirs, actor))
        });
        let words: Vec<String> = words.take(SHOWN).collect();
        Ok((!words.is_empty()).then(|| words.join(", ")))
    }

    async fn held(&self, replica: Replica) -> Result<Held, ChaosError> {
        let text = self.get(replica, "/internal/journal/heads").await?;
        serde_json::from_str(&text).during(format!("reading the journal heads of {replica}"))
    }
}
