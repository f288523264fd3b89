//! Lists the carts that have a book of a category, for operators.

use super::Carts;
use crdt::{Content, Object};
use futures::{StreamExt as _, TryStreamExt as _, stream};
use tier_clients::objects::{Listing, ObjectsError};
use wire::cart::{CATEGORY, Key};

/// Maximum carts that are loaded concurrently.
const MAX_READS: usize = 32;

impl Carts {
    /// Returns a page of the owners of carts with a book of this category, and the key after which the next page starts.
    pub async fn owners_by_category(
        &self,
        category: &str,
        after: Option<&Key>,
    ) -> Result<(Vec<String>, Option<Key>), ObjectsError> {
        let page = self.objects.list(Listing::Category(category), after).await?;
        // The index of a replica that was offline may list carts that no longer match.
        let confirm = |key: Key| async move {
            let mut object = self.objects.certain(&key).await?;
            if let Some(Object::Counters(cart)) = &object {
                object = self.settle_interrupted_checkout(&key, cart).await.or(object);
            }
            Ok::<_, ObjectsError>(
                object.is_some_and(|object| has_category(&object, category)).then(|| key.name().to_owned()),
            )
        };
        let owners: Vec<_> = stream::iter(page.keys).map(confirm).buffered(MAX_READS).try_collect().await?;
        Ok((owners.into_iter().flatten().collect(), page.next))
    }
}

fn has_category(object: &Object, category: &str) -> bool {
    match object.content() {
        Content::Counters { items } => {
            items.values().any(|line| line.fields.get(CATEGORY).is_some_and(|found| found == category))
        }
        Content::Elements { .. } => false,
    }
}
