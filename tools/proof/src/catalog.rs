//! A catalog replica in memory: runs the product's batches on maps instead of database tables.

use crate::disk::Tables;
use domain::balance::{BalanceChange, BalanceId};
use domain::check::{Check, TitleDoubt};
use domain::customer::{CustomerId, Handover, Payment, Terms};
use domain::follow_up::FollowUp;
use domain::order::Purchase;
use domain::waiting::{AwaitedLine, Expectation};
use domain::{FulfilmentStep, ItemId, Money, OrderId};
use journal::{ActorId, Arrived};
use std::collections::{BTreeMap, BTreeSet};
use std::convert::Infallible;
use std::sync::Arc;
use stock::command::Command;
use stock::{Balances, Batch, Book, KnownSale, Numbers, Op, Reference, Rows};

/// The tables of a catalog replica, with an optional fault.
#[derive(Clone, Debug)]
pub struct Catalog {
    pub name: &'static str,
    /// The fault that is injected.
    pub fault: Fault,
}

/// A protocol rule that is left out on purpose. The checks must then fail.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// All rules are in place.
    None,
    /// An actor does not take back its sale of an order that a smaller actor also sold.
    NoVoid,
    /// An actor may give units to itself, and counts them only as received.
    SelfGive,
    /// Units count as soon as the giver promises them, before its journal entry has been read.
    CreditBeforeLog,
    /// A new incarnation may sell the units of its predecessors.
    RightsByName,
    /// A replica trusts its data regardless of the witness.
    NoFence,
    /// A replica that starts shows entries that its witness does not cover.
    NoWitnessAtStart,
    /// Order replicas give evidence while answers from catalogs are still under way to them.
    NoBarrier,
    /// A retirement does not ask the order tier for the last sales.
    NoEvidence,
    /// A frontend may show a session an older state than the session has seen.
    NoMemory,
    /// A frontend reports a certain refusal while an earlier request for the same order is unanswered.
    HastyRefusal,
    /// An order replica answers the customer before it stores the order, and never looks for missed sales.
    TellBeforeKeeping,
    /// An order counts as complete as soon as it shows all fills.
    NoRelease,
    /// Of two sales, that of the smaller actor stays even if only the other one is released.
    NoRankByRelease,
    /// A retirement adopts lost sales, but no lost releases.
    NoAdoptedRelease,
    /// A catalog that has handed its journal over writes it again without getting it back.
    NoWaitForReturn,
    /// A replica accepts an entry without the entries of other journals that it depends on.
    NoPrerequisites,
    /// The next writer of a journal does not look for second sales.
    NoSettling,
    /// A witness does not cover the entries that a stand-in writes for another catalog.
    NoWitnessOfStandIn,
    /// A replica without a witness ignores handovers when it asks the others.
    NoHandoverInSighting,
    /// A lost stand-in is retired without the catalog for which it stood in.
    NoJointRetirement,
    /// A retirement adopts lost sales, but not their packing, shipping or cancellation.
    NoAdoptedSteps,
    /// A retirement adopts the sale of a lost book without the book.
    NoLostBooks,
    /// A check ends without booking again what gift cards have paid for orders.
    NoRebooking,
}

/// The state computed from the catalogs' journals.
#[derive(Clone, Debug, Default)]
pub struct Shop {
    pub books: BTreeMap<ItemId, Book>,
    /// The sales of each order.
    pub sales: BTreeMap<OrderId, Vec<KnownSale>>,
    /// The fulfilment steps of each order.
    pub advances: BTreeMap<OrderId, Vec<FulfilmentStep>>,
    /// The adjustments by reference.
    pub references: BTreeMap<String, Reference>,
    /// The replica name of each actor.
    pub incarnations: BTreeMap<ActorId, String>,
    pub balances: Balances,
    pub check: Arc<Check>,
    pub doubts: BTreeMap<ItemId, TitleDoubt>,
    /// The highest order number in use.
    pub highest: u64,
    /// Units that other actors promised and whose entries have not been read. Only faults count them.
    pub promised: u64,
}

impl Shop {
    /// The actors with a sale of an order; first the one whose sale has to stay.
    pub(crate) fn live_sellers(&self, order: OrderId) -> Vec<ActorId> {
        let releases = || self.advances.get(&order).into_iter().flatten().filter_map(FulfilmentStep::release);
        let mut live: Vec<_> = self.sales.get(&order).into_iter().flatten().filter(|sale| sale.live).collect();
        live.sort_by_key(|sale| (releases().all(|release| release.sale != sale.at), sale.at));
        live.iter().map(|sale| sale.at.actor).collect()
    }
}

impl Tables for Catalog {
    type Machine = Batch;
    type Fold = Shop;

    fn load(&self, shop: &Shop, me: ActorId, now_ms: u64, commands: &[Command], arrived: &[Arrived<Op>]) -> Batch {
        let sold = shop.sales.values().flatten().any(|sale| sale.at.actor == me);
        let before = |(actor, name): (&ActorId, &String)| *actor != me && name == self.name;
        let reborn = !sold && shop.incarnations.iter().any(before);
        let letter = self.name.chars().next_back().unwrap_or('A');
        let numbers = Numbers::new(letter, shop.highest, reborn);
        let seen = Seen { shop, catalog: self, me, reading: !arrived.is_empty() };
        Batch::load(&seen, me, numbers, now_ms, commands, arrived).unwrap_or_else(|never| match never {})
    }

    fn save(&self, shop: &mut Shop, me: ActorId, batch: &Batch) -> Result<(), String> {
        let books = batch.shelf();
        if self.fault == Fault::None {
            books.check().map_err(|overdrawn| overdrawn.to_string())?;
        }
        for book in books.changed_books() {
            let mut book = Book::loaded(book.state.clone(), book.accounts.clone(), book.gives.clone());
            Seen { shop, catalog: self, me, reading: false }.undo(&mut book);
            shop.books.insert(book.state.id, book);
        }
        for sale in books.new_sales() {
            shop.sales.entry(sale.sale.order).or_default().push(sale.clone());
        }
        for sale in shop.sales.values_mut().flatten().filter(|sale| books.new_voids().contains(&sale.at)) {
            sale.live = false;
        }
        for (order, at) in books.new_advances() {
            let step = books.advances(*order).into_iter().find(|step| step.at == *at);
            shop.advances.entry(*order).or_default().extend(step);
        }
        shop.references.extend(books.new_references().map(|(name, done)| (name.clone(), *done)));
        shop.balances.balances.extend(&books.balances().balances);
        shop.balances.draws.extend(&books.balances().draws);
        shop.check = Arc::clone(books.losses());
        for (item, TitleDoubt { raised, confirmed }) in books.changed_doubts() {
            let stored = shop.doubts.entry(item).or_default();
            *stored = TitleDoubt { raised: stored.raised.max(raised), confirmed: stored.confirmed.max(confirmed) };
        }
        shop.incarnations.extend(batch.opened().iter().cloned());
        shop.highest = shop.highest.max(books.highest_number());
        Ok(())
    }

    fn opening(&self) -> Op {
        Op::Open { replica: self.name.to_owned() }
    }
}

/// The tables as a batch reads them, changed by the fault.
struct Seen<'a> {
    shop: &'a Shop,
    catalog: &'a Catalog,
    me: ActorId,
    /// Whether the batch applies entries of other actors.
    reading: bool,
}

impl Seen<'_> {
    /// Returns the units that the fault adds to those in the journals.
    fn credit(&self, book: &Book) -> u64 {
        match self.catalog.fault {
            Fault::SelfGive | Fault::CreditBeforeLog => self.shop.promised,
            Fault::RightsByName => {
                let before = self.shop.incarnations.iter();
                let before = before.filter(|(actor, name)| **actor != self.me && *name == self.catalog.name);
                before.map(|(actor, _)| book.units_of(*actor)).sum()
            }
            _ => 0,
        }
    }

    fn undo(&self, book: &mut Book) {
        let credit = self.shop.books.get(&book.state.id).map_or(0, |before| self.credit(before));
        if let Some(account) = book.accounts.get_mut(&self.me) {
            account.got -= credit;
        }
    }
}

impl Rows for Seen<'_> {
    type Error = Infallible;

    fn sales(&self, orders: &BTreeSet<OrderId>) -> Result<Vec<KnownSale>, Infallible> {
        let stored = orders.iter().filter_map(|order| self.shop.sales.get(order)).flatten();
        let hidden = self.catalog.fault == Fault::NoVoid && self.reading;
        let seen =
            |sale: &KnownSale| KnownSale { live: sale.live && !(hidden && sale.at.actor == self.me), ..sale.clone() };
        Ok(stored.map(seen).collect())
    }

    fn advances(&self, orders: &BTreeSet<OrderId>) -> Result<Vec<(OrderId, FulfilmentStep)>, Infallible> {
        let stored = orders
            .iter()
            .flat_map(|order| self.shop.advances.get(order).into_iter().flatten().map(|step| (*order, *step)));
        let hides_releases = self.catalog.fault == Fault::NoRankByRelease && self.reading;
        Ok(stored.filter(|(_, step)| !hides_releases || step.release().is_none()).collect())
    }

    fn books(&self, items: &BTreeSet<ItemId>) -> Result<Vec<Book>, Infallible> {
        let stored = items.iter().filter_map(|item| self.shop.books.get(item));
        let seen = |book: &Book| {
            let mut seen = book.clone();
            let credit = self.credit(book);
            if credit > 0 {
                seen.accounts.entry(self.me).or_default().got += credit;
            }
            seen
        };
        Ok(stored.map(seen).collect())
    }

    fn references(&self, names: &BTreeSet<String>) -> Result<Vec<(String, Reference)>, Infallible> {
        let stored = names.iter().filter_map(|name| Some((name.clone(), *self.shop.references.get(name)?)));
        Ok(stored.collect())
    }

    fn balances(&self, _: &[(BalanceId, BalanceChange)]) -> Result<Balances, Infallible> {
        Ok(self.shop.balances.clone())
    }

    fn losses(&self) -> Arc<Check> {
        Arc::clone(&self.shop.check)
    }

    fn doubts(&self, _: &BTreeSet<ItemId>) -> Result<BTreeMap<ItemId, TitleDoubt>, Infallible> {
        Ok(self.shop.doubts.clone())
    }
}

/// Returns the purchase of a customer who waits for its first line.
pub(crate) fn awaiting(purchase: Purchase) -> Purchase {
    let awaited = vec![AwaitedLine { item: purchase.basket.first(), expectation: Expectation::NoDate }];
    let terms = Terms { awaited, ..collection_terms(purchase.order) };
    Purchase { terms: Some(Box::new(terms)), ..purchase }
}

/// Returns the terms of an order that its customer collects, and pays for then.
pub(crate) fn collection_terms(order: OrderId) -> Terms {
    Terms {
        customer: CustomerId(order.0),
        handover: Handover::Collection,
        payment: Payment::OnReceipt,
        pay_by_ms: None,
        follow_up: FollowUp::default(),
        delivery: Money::default(),
        tariff: None,
        language: String::new(),
        books: Vec::new(),
        no_mail: true,
        is_gift: false,
        awaited: Vec::new(),
        origin: None,
        later: None,
        rate: None,
        payment_link_ms: None,
        return_days: None,
        discount: None,
        limited: Vec::new(),
        draws: Vec::new(),
        buys_gift_card: false,
    }
}
