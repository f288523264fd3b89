//! The data of the cart replicas: whether it is identical, and the items of each list.

use super::REQUEST_TIMEOUT;
use crate::error::{ChaosError, While as _};
use crate::fault::Replica;
use crate::shop::Shop;
use crdt::{Content, Object};
use std::collections::{BTreeMap, BTreeSet};
use uuid::Uuid;
use wire::call::Call as _;
use wire::calls::{CompareBuckets, ReadObjects};
use wire::cart::{BucketDigests, Digest, Key, ReadReply, ReadRequest};

const LISTS_PER_REQUEST: usize = 500;

/// The state of one cart replica.
#[derive(Clone, Debug)]
pub struct CartView {
    pub replica: Replica,
    /// The items of each list that it stores.
    pub lists: BTreeMap<Uuid, BTreeSet<String>>,
}

impl Shop {
    /// Returns how the cart replicas differ, if they do. Compares the digests of all data, so no list ids are needed.
    pub(super) async fn carts_differ(&self) -> Result<Option<String>, ChaosError> {
        let mut digests = Vec::new();
        for replica in Replica::CARTS {
            // No replica has this root digest, so the answer has the digests of all buckets.
            let path = CompareBuckets { with: replica.peer().to_string(), root: Digest([0; 32]) }.address();
            let text = self.get(replica, &path).await?;
            let buckets: BucketDigests =
                serde_json::from_str(&text).during(format!("reading the digests of {replica}"))?;
            digests.push((replica, buckets));
        }
        let Some(((first, ours), others)) = digests.split_first() else { return Ok(None) };
        let differs = others.iter().find_map(|(other, theirs)| {
            let buckets: BTreeSet<&u16> = ours.keys().chain(theirs.keys()).collect();
            let unlike = buckets.into_iter().filter(|bucket| ours.get(*bucket) != theirs.get(*bucket)).count();
            (unlike > 0).then(|| format!("{unlike} buckets differ between {first} and {other}"))
        });
        Ok(differs)
    }

    /// Returns the items of these lists at each cart replica.
    pub(super) async fn carts(&self, lists: &BTreeSet<Uuid>) -> Result<Vec<CartView>, ChaosError> {
        let mut views = Vec::new();
        for replica in Replica::CARTS {
            let mut view = CartView { replica, lists: BTreeMap::new() };
            for portion in lists.iter().copied().collect::<Vec<_>>().chunks(LISTS_PER_REQUEST) {
                let objects = self.objects(replica, portion).await?;
                let there = portion.iter().zip(objects).filter_map(|(list, object)| Some((*list, object?)));
                view.lists.extend(there.map(|(list, object)| (list, items(&object))));
            }
            views.push(view);
        }
        Ok(views)
    }

    async fn objects(&self, replica: Replica, lists: &[Uuid]) -> Result<Vec<Option<Object>>, ChaosError> {
        let doing = || format!("asking {replica} for its lists");
        let key = |list| Key::from_parts("list", list).map_err(|error| ChaosError::new(error.to_string()));
        let ask = |list| Ok(ReadRequest { key: key(list)?, epoch: None });
        let asks: Vec<ReadRequest> = lists.iter().map(ask).collect::<Result<_, ChaosError>>()?;
        let request = self.http.post(format!("{}{}", self.url(replica), ReadObjects::ROUTE.path)).json(&asks);
        let answer = self.with_replica_credentials(request).timeout(REQUEST_TIMEOUT).send().await.during(doing())?;
        let had: Vec<ReadReply> = answer.error_for_status().during(doing())?.json().await.during(doing())?;
        let copy = |had| match had {
            ReadReply::Copy { object, .. } => Ok(object),
            ReadReply::Behind(_) => Err(ChaosError::new(format!("{replica} answered as to a gateway"))),
        };
        let objects: Vec<Option<Object>> = had.into_iter().map(copy).collect::<Result<_, _>>()?;
        if objects.len() == lists.len() {
            return Ok(objects);
        }
        Err(ChaosError::new(format!("{replica} returned {} lists, requested were {}", objects.len(), lists.len())))
    }
}

fn items(object: &Object) -> BTreeSet<String> {
    match object.content() {
        Content::Counters { items } => items.into_keys().collect(),
        Content::Elements { elements } => elements,
    }
}
