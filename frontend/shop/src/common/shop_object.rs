//! A list that belongs to the whole shop, as the items of one object in the cart tier.

use crdt::{Lines, Object};
use domain::Problem;
use tier_clients::objects::{Author, Objects, ObjectsError, counters, empty_map};
use wire::cart::Key;

#[derive(Clone)]
pub(crate) struct ShopObject {
    objects: Objects,
    key: Key,
}

impl ShopObject {
    pub(crate) fn new(objects: Objects, name: &str) -> Self {
        Self { objects, key: Key::from_parts("shop", name).expect("a valid key") }
    }

    /// Whether the shop has cart replicas to store it.
    pub(crate) fn is_possible(&self) -> bool {
        !self.objects.is_none()
    }

    pub(crate) async fn lines(&self) -> Result<Lines, Problem> {
        let object = if self.is_possible() { self.objects.read(&self.key).await? } else { None };
        let Some(Object::Counters(map)) = object else { return Ok(Lines::new()) };
        Ok(map.lines())
    }

    pub(crate) async fn change(&self, change: impl FnOnce(&mut Lines)) -> Result<(), Problem> {
        let edit = |object: &mut Object, Author { actor, stamp }: Author| {
            let map = counters(object)?;
            let mut lines = map.lines();
            change(&mut lines);
            map.put(actor, &map.context(), &lines, stamp).map(drop).map_err(|_| ObjectsError::Unreachable)
        };
        self.objects.change(&self.key, empty_map, edit).await?;
        Ok(())
    }
}
