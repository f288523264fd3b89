//! What the shop has ordered from its suppliers, and its form in the cart tier. This module does no I/O.
//!
//! Lines name titles, not customers, so the copy of a cancelled order goes to the next one. Each receipt is a field under the key of
//! its delivery: a repeated one counts once, and concurrent ones merge.

use domain::ItemId;
use domain::calendar::{Date, add_days};
use order_rules::waiting::share_out;
use records::{Contents, Edit, Fields, Kind, Record};
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::BTreeMap;
use uuid::Uuid;

/// The key of an entry is its title's id, and the key of the form that has ordered it.
const ENTRY: Kind<Entry> = Kind::fields("");
const CONTENT: &str = "line";
/// Stands in place of a form's key in the key of a wish.
const WISH: &str = "wish";
/// Days for which a delivered line is kept, so that its delivery can be undone or repeated.
const KEPT_DAYS: i32 = 3;

/// Copies of a title that staff have ordered.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SupplierLine {
    pub supplier: String,
    pub copies: u32,
    pub day: Date,
    /// The copies of the wish that it has replaced.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    wish: Option<u32>,
    /// The copies and the day of each delivery.
    #[serde(skip)]
    receipts: BTreeMap<String, (u32, Date)>,
}

impl SupplierLine {
    pub fn open_copies(&self) -> u32 {
        self.copies.saturating_sub(self.receipts.values().map(|(copies, _)| copies).sum())
    }
}

/// Staff want a title from this supplier, with so many copies for the shelf.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Wish {
    pub supplier: String,
    pub copies: u32,
}

enum Entry {
    Line(SupplierLine),
    Wish(Wish),
}

impl Record for Entry {
    fn from_fields(key: &str, fields: &Fields) -> Option<Self> {
        let content = fields.get(CONTENT)?;
        if key.ends_with(WISH) {
            return serde_json::from_str(content).ok().map(Self::Wish);
        }
        let receipts =
            fields.iter().filter_map(|(name, value)| Some((name.clone(), serde_json::from_str(value).ok()?)));
        Some(Self::Line(SupplierLine { receipts: receipts.collect(), ..serde_json::from_str(content).ok()? }))
    }

    fn to_fields(&self) -> Fields {
        match self {
            Self::Wish(wish) => [(CONTENT.into(), json!(wish).to_string())].into(),
            Self::Line(line) => {
                let receipts =
                    line.receipts.iter().map(|(delivery, receipt)| (delivery.clone(), json!(receipt).to_string()));
                receipts.chain([(CONTENT.into(), json!(line).to_string())]).collect()
            }
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct OrderBook {
    /// The lines of each title, by the key of the form that has ordered them.
    lines: BTreeMap<ItemId, BTreeMap<String, SupplierLine>>,
    pub wishes: BTreeMap<ItemId, Wish>,
}

impl OrderBook {
    /// Maximum open lines. It leaves room for wishes and delivered lines.
    pub const MAX_LINES: usize = 3_000;

    pub(super) fn from_table(table: &Contents) -> Self {
        let mut book = Self::default();
        for (key, entry) in table.all(&ENTRY) {
            let Some((Ok(item), form)) = key.split_once(' ').map(|(item, form)| (item.parse(), form)) else { continue };
            match entry {
                Entry::Line(line) => drop(book.lines.entry(item).or_default().insert(form.into(), line)),
                Entry::Wish(wish) => drop(book.wishes.insert(item, wish)),
            }
        }
        book
    }

    pub(super) fn write(&self, edit: &mut Edit, today: Date) {
        let is_kept = |line: &SupplierLine| {
            line.open_copies() > 0 || line.receipts.values().any(|(_, day)| today <= add_days(*day, KEPT_DAYS))
        };
        let lines = self.lines().filter(|(.., line)| is_kept(line));
        let lines: Vec<_> = lines.map(|(item, form, line)| (format!("{item} {form}"), line)).collect();
        for (key, line) in &lines {
            // Field by field, so that no other receipt is written again.
            edit.update(&ENTRY, key, |entry| *entry = Entry::Line((*line).clone()));
        }
        let lines = lines.into_iter().map(|(key, line)| (key, Entry::Line(line.clone())));
        let wishes = self.wishes.iter().map(|(item, wish)| (format!("{item} {WISH}"), Entry::Wish(wish.clone())));
        edit.put_all(&ENTRY, &lines.chain(wishes).collect());
    }

    fn lines(&self) -> impl Iterator<Item = (ItemId, &str, &SupplierLine)> {
        self.lines.iter().flat_map(|(item, lines)| lines.iter().map(|(key, line)| (*item, key.as_str(), line)))
    }

    /// The lines of which copies have yet to come, with their titles and keys.
    pub fn open_lines(&self) -> impl Iterator<Item = (ItemId, &str, &SupplierLine)> {
        self.lines().filter(|(.., line)| line.open_copies() > 0)
    }

    pub fn on_order(&self, item: ItemId) -> u64 {
        self.lines.get(&item).into_iter().flat_map(BTreeMap::values).map(|line| u64::from(line.open_copies())).sum()
    }

    /// Records an order. The same key again corrects the numbers, and adds nothing twice.
    pub fn mark_ordered(&mut self, key: Uuid, supplier: &str, titles: &BTreeMap<ItemId, u32>, day: Date) {
        for (&item, &copies) in titles {
            let wish = self.wishes.remove(&item).map(|wish| wish.copies);
            let new = SupplierLine { supplier: supplier.into(), copies, day, wish, receipts: BTreeMap::new() };
            self.lines.entry(item).or_default().entry(key.to_string()).or_insert(new).copies = copies;
        }
    }

    pub fn undo_order(&mut self, key: Uuid) {
        for (item, lines) in &mut self.lines {
            if let Some(SupplierLine { supplier, wish: Some(copies), .. }) = lines.remove(&key.to_string()) {
                self.wishes.insert(*item, Wish { supplier, copies });
            }
        }
    }

    pub fn remove_line(&mut self, item: ItemId, key: &str) {
        if let Some(lines) = self.lines.get_mut(&item) {
            lines.remove(key);
        }
    }

    pub fn remove_title(&mut self, item: ItemId) {
        self.lines.remove(&item);
        self.wishes.remove(&item);
    }

    /// Sets the copies of a title that a delivery has brought. The oldest line gets them first.
    pub(super) fn set_receipt(&mut self, delivery: &str, item: ItemId, copies: u32, day: Date) {
        let mut lines: Vec<_> = self.lines.get_mut(&item).into_iter().flat_map(BTreeMap::values_mut).collect();
        lines.sort_by_key(|line| (line.receipts.get(delivery).is_none_or(|(copies, _)| *copies == 0), line.day));
        let needs = lines.into_iter().map(|line| {
            // A field that is only removed would come back with the next receipt at an outdated frontend.
            line.receipts.entry(delivery.into()).and_modify(|(copies, _)| *copies = 0);
            let open = line.open_copies();
            (line, open)
        });
        for (line, share) in share_out(copies.into(), needs) {
            line.receipts.insert(delivery.into(), (share, day));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_receipt_counts_once_and_can_be_undone() {
        let (item, day) = (ItemId(1), Date::new(2027, 1, 12).expect("a day"));
        let (mut book, mut table) = (OrderBook::default(), Contents::default());
        for key in [1, 1, 2] {
            book.mark_ordered(Uuid::from_u128(key), "A", &[(item, 2)].into(), day);
        }
        for (delivery, copies, open) in [("a", 3, 1), ("a", 3, 1), ("a", 0, 4), ("b", 9, 0), ("b", 3, 1)] {
            book.set_receipt(delivery, item, copies, day);
            table.edit_as(1, |edit| book.write(edit, day)).expect("room");
            book = OrderBook::from_table(&table);
            assert_eq!(book.on_order(item), open);
        }
        // One frontend undoes a delivery, while another books one on the same lines.
        let mut outdated = table.clone();
        for (process, table, delivery, copies) in [(2, &mut table, "b", 0), (3, &mut outdated, "c", 1)] {
            let mut book = book.clone();
            book.set_receipt(delivery, item, copies, day);
            table.edit_as(process, |edit| book.write(edit, day)).expect("room");
        }
        table.merge(&outdated);
        assert_eq!(OrderBook::from_table(&table).on_order(item), 3);
        book.set_receipt("d", item, 1, day);
        table.edit_as(4, |edit| book.write(edit, add_days(day, KEPT_DAYS + 1))).expect("room");
        assert!(table.is_empty());
    }
}
