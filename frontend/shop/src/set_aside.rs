//! Delivered copies of unknown books, which wait until an administrator has entered them.
//!
//! They are the items of one object in the cart tier. Each keeps the key of its delivery and is received with it, so neither
//! a repeated form nor two people can book it twice.

use crdt::{Line, Lines, Object};
use domain::{IdempotencyKey, OperatorName, Problem};
use tier_clients::objects::{Author, Objects, ObjectsError, counters, empty_map};
use wire::cart::Key;

const BY: &str = "by";
/// A field, because the counts of two concurrent repetitions would add up.
const COPIES: &str = "copies";

pub struct WaitingCopies {
    pub delivery: IdempotencyKey,
    pub code: String,
    pub copies: u32,
    pub by: OperatorName,
}

impl WaitingCopies {
    pub fn id(&self) -> String {
        format!("{} {}", self.code, self.delivery)
    }

    fn from_line(id: &str, line: &Line) -> Option<Self> {
        let (code, delivery) = id.split_once(' ')?;
        Some(Self {
            delivery: delivery.parse().ok()?,
            code: code.into(),
            copies: line.fields.get(COPIES)?.parse().ok()?,
            by: line.fields.get(BY)?.parse().ok()?,
        })
    }
}

pub struct SetAside {
    objects: Objects,
}

fn key() -> Key {
    Key::from_parts("shop", "set-aside").expect("a valid key")
}

impl SetAside {
    pub(crate) const fn new(objects: Objects) -> Self {
        Self { objects }
    }

    /// Whether the shop has cart replicas to store them.
    pub fn is_possible(&self) -> bool {
        !self.objects.is_none()
    }

    pub async fn list(&self) -> Result<Vec<WaitingCopies>, Problem> {
        let object = if self.is_possible() { self.objects.read(&key()).await? } else { None };
        let Some(Object::Counters(map)) = object else { return Ok(Vec::new()) };
        Ok(map.lines().iter().filter_map(|(id, line)| WaitingCopies::from_line(id, line)).collect())
    }

    pub async fn add(&self, entries: &[WaitingCopies]) -> Result<(), Problem> {
        let line = |entry: &WaitingCopies| Line {
            fields: [(COPIES.into(), entry.copies.to_string()), (BY.into(), entry.by.to_string())].into(),
            ..Line::from_count(1)
        };
        self.change(|lines| lines.extend(entries.iter().map(|entry| (entry.id(), line(entry))))).await
    }

    pub async fn remove(&self, id: &str) -> Result<(), Problem> {
        self.change(|lines| drop(lines.remove(id))).await
    }

    async fn change(&self, change: impl FnOnce(&mut Lines)) -> Result<(), Problem> {
        let edit = |object: &mut Object, Author { actor, stamp }: Author| {
            let map = counters(object)?;
            let mut lines = map.lines();
            change(&mut lines);
            map.put(actor, &map.context(), &lines, stamp).map(drop).map_err(|_| ObjectsError::Unreachable)
        };
        self.objects.change(&key(), empty_map, edit).await?;
        Ok(())
    }
}
