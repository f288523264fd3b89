//! Compares all tables with the journals, by applying all entries again.
//!
//! Repairs nothing: the journals are authoritative. To repair a replica with different tables, restart it with an empty data
//! directory.

use super::{balances, books, changes, covers, doubts, whole};
use domain::sale::SaleRef;
use domain::{ItemId, OrderId};
use journal::{ActorId, Entry};
use replica::ChainCheck;
use sql::Data;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Debug;
use stock::{Numbers, Op, Shelf};

/// Books per query.
const PAGE_SIZE: u32 = 1000;

#[derive(Debug)]
pub(crate) struct CheckReport {
    /// The differences between the tables and the journals.
    pub(crate) differences: Vec<String>,
    /// The number of entries in all journals.
    pub(crate) entries: u64,
    /// The number of books in the tables.
    pub(crate) books: usize,
    /// The number of covers whose bytes this replica does not have.
    pub(crate) covers_missing: u64,
}

/// Compares the tables with the journals.
pub(crate) fn check(data: &dyn Data) -> sql::Result<CheckReport> {
    let mut fold = Fold::default();
    fold.read(data)?;
    fold.compare(data)?;
    let Fold { differences, chain, books, covers_missing, .. } = fold;
    Ok(CheckReport { differences, entries: chain.entries(), books, covers_missing })
}

/// The state after all entries, and the differences.
struct Fold {
    shelf: Shelf,
    chain: ChainCheck,
    /// The adjustments by reference. Several actors may have made the same one if they could not reach each other.
    references: BTreeMap<String, BTreeSet<(ItemId, i64)>>,
    incarnations: BTreeSet<(ActorId, String)>,
    books: usize,
    /// The number of covers whose bytes this replica does not have.
    covers_missing: u64,
    differences: Vec<String>,
}

impl Default for Fold {
    fn default() -> Self {
        let no_actor = ActorId::from_bits(0);
        Self {
            shelf: Shelf::new(no_actor, Numbers::new('A', 0, false)),
            chain: ChainCheck::default(),
            references: BTreeMap::new(),
            incarnations: BTreeSet::new(),
            books: 0,
            covers_missing: 0,
            differences: Vec::new(),
        }
    }
}

impl Fold {
    fn read(&mut self, from: &dyn Data) -> sql::Result<()> {
        replica::entries(from, |entry| {
            self.entry(&entry);
            Ok(())
        })
    }

    fn entry(&mut self, entry: &Entry) {
        self.differences.extend(self.chain.broken(entry));
        let (actor, seq) = (entry.actor, entry.head.seq);
        let op = match entry.body.read::<Op>() {
            Ok(op) => op,
            Err(error) => {
                self.differences.push(format!("journal of {actor}: entry {seq} can't be read: {error}"));
                return;
            }
        };
        self.chain.retires(&op);
        match &op {
            Op::Open { replica } => drop(self.incarnations.insert((actor, replica.clone()))),
            Op::Mint { item, n, reference, .. } => {
                self.adjusted(reference, *item, i64::try_from(*n).unwrap_or(i64::MAX));
            }
            Op::Burn { item, n, reference, .. } => {
                self.adjusted(reference, *item, -i64::try_from(*n).unwrap_or(i64::MAX));
            }
            _ => (),
        }
        self.shelf.apply(actor, seq, op);
    }

    fn adjusted(&mut self, name: &str, item: ItemId, delta: i64) {
        self.references.entry(name.to_owned()).or_default().insert((item, delta));
    }

    fn compare(&mut self, with: &dyn Data) -> sql::Result<()> {
        self.differences.extend(self.chain.differences(with)?);
        self.compare_books(with)?;
        self.compare_sales(with)?;
        self.compare_covers(with)?;
        self.differences.extend(balances::differences(with, &self.shelf)?);
        self.differences.extend(doubts::differences(with, &self.shelf)?);
        let stored = whole::every_reference(with)?;
        for name in stored.keys().chain(self.references.keys()).collect::<BTreeSet<_>>() {
            let (table, journal) = (stored.get(name), self.references.get(name));
            let agrees = table.zip(journal).is_some_and(|(done, all)| all.contains(&(done.item, done.delta)));
            if !agrees {
                self.differences.push(differs(&format!("adjustment {name}"), table, journal));
            }
        }
        let expected: BTreeSet<_> = self.shelf.new_changes().iter().copied().collect();
        for row in changes::every_change(with)?.symmetric_difference(&expected) {
            let stock::ChangeRow { place, .. } = row;
            let what = format!("change {} of {}", place.seq, place.actor);
            self.differences.push(format!("{what} differs between the table and the journals"));
        }
        for (actor, replica) in whole::every_incarnation(with)?.symmetric_difference(&self.incarnations) {
            self.differences
                .push(format!("incarnation {actor} of {replica} is missing from either the table or the journals"));
        }
        Ok(())
    }

    fn compare_books(&mut self, with: &dyn Data) -> sql::Result<()> {
        let (mut after, mut accounts, mut gives) = (None, 0, 0);
        loop {
            let page = whole::items(with, after, PAGE_SIZE)?;
            let Some((last, _)) = page.last() else { break };
            after = Some(*last);
            for (item, _) in page.iter().filter(|(_, found)| !found) {
                self.differences.push(format!("item {item}: its topic, words or ISBN do not match its state"));
            }
            let ids: Vec<ItemId> = page.into_iter().map(|(item, _)| item).collect();
            for book in books::books(with, &ids)? {
                accounts += book.accounts.len();
                gives += book.gives.len();
                self.compare_book(&book);
            }
        }
        if whole::orphaned_isbn_rows(with)? > 0 {
            self.differences.push("the ISBN table lists books that do not exist".into());
        }
        for topic in whole::miscounted_topics(with)? {
            self.differences.push(format!("topic {topic} has the wrong count in the topic table"));
        }
        let rows = whole::rows_of_stock(with)?;
        if rows != (accounts, gives) {
            let (stock, give) = rows;
            let found = format!("{stock} accounts and {give} transfers, but the books have {accounts} and {gives}");
            self.differences.push(format!("the tables have {found}"));
        }
        let folded = self.shelf.changed_books().count();
        if folded != self.books {
            self.differences.push(format!("the journals have {folded} books, but the tables have {}", self.books));
        }
        Ok(())
    }

    fn compare_book(&mut self, stored: &stock::Book) {
        self.books += 1;
        let item = stored.state.id;
        let Some(folded) = self.shelf.book(item) else {
            self.differences.push(format!("item {item} is not in any journal"));
            return;
        };
        if folded.state != stored.state {
            self.differences.push(differs(&format!("item {item}"), Some(&stored.state), Some(&folded.state)));
        }
        if folded.accounts != stored.accounts {
            let found = differs(&format!("accounts of item {item}"), Some(&stored.accounts), Some(&folded.accounts));
            self.differences.push(found);
        }
        if folded.gives != stored.gives {
            self.differences.push(differs(
                &format!("transfers of item {item}"),
                Some(&stored.gives),
                Some(&folded.gives),
            ));
        }
    }

    /// Missing bytes are no difference: the replica fetches them from its peers.
    fn compare_covers(&mut self, with: &dyn Data) -> sql::Result<()> {
        for book in self.shelf.changed_books() {
            let Some(cover) = book.state.cover.value else { continue };
            if !covers::is_named(with, cover.hash)? {
                self.differences.push(format!("item {}: its cover {} is not in the table", book.state.id, cover.hash));
            }
        }
        let damaged = covers::damaged_covers(with)?;
        self.differences
            .extend(damaged.into_iter().map(|hash| format!("cover {hash}: its bytes do not match the hash")));
        self.covers_missing = covers::number_of_missing_covers(with)?;
        Ok(())
    }

    fn compare_sales(&mut self, with: &dyn Data) -> sql::Result<()> {
        let mut sold: BTreeMap<SaleRef, (OrderId, bool)> = BTreeMap::new();
        let mut numbers: BTreeMap<u64, BTreeSet<OrderId>> = BTreeMap::new();
        for stored in self.shelf.new_sales() {
            sold.insert(stored.at, (stored.sale.order, stored.live));
            numbers.entry(stored.sale.number.0).or_default().insert(stored.sale.order);
        }
        let stored = whole::every_sale(with)?;
        for at in stored.keys().chain(sold.keys()).collect::<BTreeSet<_>>() {
            let (table, journal) = (stored.get(at), sold.get(at));
            if table != journal {
                self.differences.push(differs(&format!("sale {} of {}", at.seq, at.actor), table, journal));
            }
        }
        let advances: BTreeSet<_> = self.shelf.new_advances().iter().copied().collect();
        for (order, at) in whole::every_advance(with)?.symmetric_difference(&advances) {
            let found = format!(
                "step {} of {} of order {order} is missing from either the table or the journals",
                at.seq, at.actor
            );
            self.differences.push(found);
        }
        for (number, orders) in numbers.iter().filter(|(_, orders)| orders.len() > 1) {
            self.differences.push(format!("order number {number} belongs to {} orders: {orders:?}", orders.len()));
        }
        let (table, journal) = (whole::highest(with)?, self.shelf.highest_number());
        if table != journal {
            self.differences.push(differs("highest order number", Some(&table), Some(&journal)));
        }
        Ok(())
    }
}

fn differs<A: Debug, B: Debug>(what: &str, table: Option<&A>, journal: Option<&B>) -> String {
    let describe = |side: Option<String>| side.unwrap_or_else(|| "nothing".into());
    let (table, journal) = (table.map(|a| format!("{a:?}")), journal.map(|b| format!("{b:?}")));
    format!("{what}: the table says {}, the journals say {}", describe(table), describe(journal))
}
