//! Delivered copies of unknown books, which wait until an administrator has entered them.
//!
//! They are the items of one object in the cart tier. Each keeps the key of its delivery and is received with it, so neither
//! a repeated form nor two people can book it twice.

use crate::common::derived_key;
use crate::common::shop_object::ShopObject;
use crdt::Line;
use domain::{IdempotencyKey, ItemId, ItemState, OperatorName, Problem};
use tier_clients::objects::Objects;

const BY: &str = "by";
const LAST_BOOKED: &str = "last_booked";
/// A field, because the counts of two concurrent repetitions would add up.
const COPIES: &str = "copies";

pub struct WaitingCopies {
    pub delivery: IdempotencyKey,
    pub code: String,
    pub copies: u32,
    pub by: OperatorName,
    /// The highest id among the other books of the delivery. Books that are entered later have higher ones.
    pub last_booked: ItemId,
}

impl WaitingCopies {
    pub fn id(&self) -> String {
        format!("{} {}", self.code, self.delivery)
    }

    /// The key with which a book gets these copies. A delivery may have one book under two codes, and its key books only one of them.
    pub fn key_for(&self, book: &ItemState) -> IdempotencyKey {
        let is_main_code = book.isbn.value == self.code.parse().ok();
        if book.id > self.last_booked && is_main_code {
            self.delivery.clone()
        } else {
            derived_key(&self.delivery, &self.code)
        }
    }

    fn from_line(id: &str, line: &Line) -> Option<Self> {
        let (code, delivery) = id.split_once(' ')?;
        Some(Self {
            delivery: delivery.parse().ok()?,
            code: code.into(),
            copies: line.fields.get(COPIES)?.parse().ok()?,
            last_booked: line.fields.get(LAST_BOOKED)?.parse().ok()?,
            by: line.fields.get(BY)?.parse().ok()?,
        })
    }
}

pub struct UnrecognisedBooks {
    object: ShopObject,
}

impl UnrecognisedBooks {
    pub(crate) fn new(objects: &Objects) -> Self {
        Self { object: ShopObject::new(objects.clone(), "set-aside") }
    }

    /// Whether the shop has cart replicas to store them.
    pub fn is_possible(&self) -> bool {
        self.object.is_possible()
    }

    pub async fn list(&self) -> Result<Vec<WaitingCopies>, Problem> {
        Ok(self.object.lines().await?.iter().filter_map(|(id, line)| WaitingCopies::from_line(id, line)).collect())
    }

    pub async fn add(&self, entries: &[WaitingCopies]) -> Result<(), Problem> {
        let line = |entry: &WaitingCopies| Line {
            fields: [
                (COPIES.into(), entry.copies.to_string()),
                (LAST_BOOKED.into(), entry.last_booked.to_string()),
                (BY.into(), entry.by.to_string()),
            ]
            .into(),
            ..Line::from_count(1)
        };
        self.object
            .change(|lines| {
                for entry in entries {
                    lines.entry(entry.id()).or_insert_with(|| line(entry));
                }
            })
            .await
    }

    pub async fn remove(&self, id: &str) -> Result<(), Problem> {
        self.object.change(|lines| drop(lines.remove(id))).await
    }
}
