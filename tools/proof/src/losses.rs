//! A model of the worst loss of one disk: catalog B is stopped, catalog A trades alone and loses its data, and B retires both.
//!
//! [`crate::explore`] tries every sequence of messages for one book. This model has no messages. It tries every sequence of the
//! shop's trade before, during and after the stop, and compares the catalog with the real shelf and the real card.

use crate::catalog::{Catalog, Fault};
use crate::disk::{Committed, Disk};
use domain::balance::{BalanceChange, BalanceId, BalanceRequest, Card, CardOrigin};
use domain::check::{DoubtfulTitles, Loss, LossKind};
use domain::draw::{BalanceEvent, Draw, DrawKey, DrawKind};
use domain::gift_card::CardCode;
use domain::order::Order;
use domain::sale::{Basket, Purchase, RecordedSale};
use domain::{Buyer, Fulfilment, ItemId, Money, OperatorName, OrderId, Quantity, UnixMs};
use journal::ActorId;
use order_rules::evidence::{balance_entries, lost_sale};
use order_rules::{Ledger, balances, events};
use stateright::Property;
use std::collections::{BTreeMap, BTreeSet};
use std::hash::{DefaultHasher, Hash, Hasher};
use std::sync::Arc;
use stock::command::{Command, NewBook, Reply};
use stock::{Fields, Numbers, Shelf};
use uuid::Uuid;

const A: ActorId = ActorId::from_bits(1);
const B: ActorId = ActorId::from_bits(2);
const NEW_B: ActorId = ActorId::from_bits(3);
/// The book that the shop has from the start. Every book has one copy.
const FIRST: ItemId = ItemId(1);
/// A card that is worth one order.
const CARD: BalanceId = BalanceId(Uuid::from_u128(1));
const PRICE_CENTS: u64 = 100;

#[derive(Clone, Debug)]
pub struct Model {
    pub orders: usize,
    /// How many books staff add.
    pub new_books: u32,
    pub fault: Fault,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Action {
    Sell(ItemId),
    Advance(usize, Fulfilment),
    PayByCard(usize),
    AddBook,
    Stop,
    LoseDiskAndRetire,
    EndCheck,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Phase {
    Together,
    Alone,
    Recovered,
}

#[derive(Clone)]
pub struct World {
    phase: Phase,
    /// The catalog that trades, and the one that reads its journal until the stop.
    trading: Arc<Disk<Catalog>>,
    reading: Arc<Disk<Catalog>>,
    /// What the order tier has, which loses nothing.
    orders: Vec<(RecordedSale, bool)>,
    added_books: u32,
    /// Whether a new book has got an id that an order names.
    has_reused_id: bool,
}

impl Hash for World {
    fn hash<H: Hasher>(&self, to: &mut H) {
        for disk in [&self.trading, &self.reading] {
            disk.held.heads.values().for_each(|head| head.hash.hash(to));
        }
        for (sale, is_paid) in &self.orders {
            (sale.sale.lines[0].item, sale.advances.iter().map(|step| step.to).max(), is_paid).hash(to);
        }
        (self.phase, self.added_books, self.has_reused_id).hash(to);
    }
}

impl PartialEq for World {
    fn eq(&self, other: &Self) -> bool {
        let [one, other] = [self, other].map(|world| {
            let mut hasher = DefaultHasher::new();
            world.hash(&mut hasher);
            hasher.finish()
        });
        one == other
    }
}

fn draw() -> Draw {
    let kind = DrawKind::Card { ending: CardCode::from_bits(1).ending(), cents: PRICE_CENTS };
    Draw { kind, key: DrawKey { balance: CARD, form: 0 } }
}

fn order((sale, is_paid): &(RecordedSale, bool)) -> Order {
    let order = order_rules::ledger::order(sale.clone(), true);
    if *is_paid { events::with_event(&order, BalanceEvent::Drawn(draw()).into()) } else { order }
}

fn new_book(id: ItemId) -> Command {
    let fields = Fields { title: Some("Momo".into()), cost: Money::from_cents(PRICE_CENTS).ok(), ..Fields::default() };
    Command::Shelve(vec![NewBook::counted(id, fields, 1)])
}

impl Model {
    fn commit(disk: &mut Arc<Disk<Catalog>>, runs: &[journal::Run], commands: Vec<Command>) -> Option<Reply> {
        let catalog =
            Catalog { name: if disk.identity == Some(A) { "catalogA" } else { "catalogB" }, fault: Fault::None };
        match Arc::make_mut(disk).commit(&catalog, 0, runs, commands).expect("no stock is negative") {
            Committed::Done { mut replies, .. } => replies.pop(),
            Committed::Ended(_) => None,
        }
    }

    fn read(from: &Disk<Catalog>, to: &mut Arc<Disk<Catalog>>) {
        let run = |actor: &ActorId| from.run_after(*actor, to.held.head(*actor).seq, usize::MAX);
        let runs: Vec<_> = from.held.heads.keys().filter_map(run).collect();
        Self::commit(to, &runs, Vec::new());
    }

    fn execute(world: &mut World, command: Command) -> Option<Reply> {
        let reply = Self::commit(&mut world.trading, &[], vec![command]);
        if world.phase == Phase::Together {
            Self::read(&world.trading, &mut world.reading);
        }
        reply
    }

    fn take(&self, world: &mut World, action: Action) -> Option<()> {
        match action {
            Action::Sell(item) => {
                let id = OrderId(Uuid::from_u128(world.orders.len() as u128 + 1));
                let purchase = Purchase::new(id, Buyer::default(), Basket::single(item, Quantity::ONE));
                let sold = Self::execute(world, Command::Sell(purchase))?.sold().ok()?;
                world.orders.push((RecordedSale::new(sold.sale, sold.at), false));
            }
            Action::Advance(index, to) => {
                let order = order(&world.orders[index]);
                let command = Command::Advance { order: order.id, from: order.fulfilment(), to, instead_of: Some(A) };
                let steps = Self::execute(world, command)?.advanced().ok()?.advances;
                world.orders[index].0.advances.extend(steps);
            }
            Action::PayByCard(index) => {
                let request = balances::take_request(&order(&world.orders[index]), draw());
                let written = Self::execute(world, Command::ChangeBalances(request))?.balances().pop()?.ok()?;
                world.orders[index].1 = matches!(written?, BalanceChange::Take { .. }).then_some(true)?;
            }
            Action::AddBook => {
                let ids = world.trading.fold.books.values().filter(|book| book.exists()).map(|book| book.state.id.0);
                let id = ItemId(ids.max()? + 1);
                world.has_reused_id |= world.orders.iter().any(|(sale, _)| sale.sale.lines[0].item == id);
                world.added_books += 1;
                Self::execute(world, new_book(id));
            }
            Action::Stop => {
                Self::commit(&mut world.reading, &[], vec![Command::HandOver { journal: B, to: A }]);
                Self::read(&world.reading, &mut world.trading);
                world.phase = Phase::Alone;
            }
            Action::LoseDiskAndRetire => self.retire(world),
            Action::EndCheck => {
                let orders = world.orders.iter().map(order).filter(|_| self.fault != Fault::NoRebooking);
                let entries = orders.flat_map(|order| balance_entries(&order, |_| None)).collect();
                Self::execute(world, Command::Rebook(entries));
                Self::execute(world, Command::EndCheck(world.trading.fold.check.open_id()?));
            }
        }
        Some(())
    }

    /// Does what `catalog/src/retirement.rs` does.
    fn retire(&self, world: &mut World) {
        world.phase = Phase::Recovered;
        world.trading = world.reading.clone();
        Arc::make_mut(&mut world.trading).become_actor(NEW_B);
        let held = world.trading.held.clone();
        let mut sales: Vec<RecordedSale> = Vec::new();
        for (recorded, _) in &world.orders {
            let mut ledger = Ledger::default();
            ledger.apply(A, 1, order_rules::Op::Place { recorded: recorded.clone(), confirmed: true });
            sales.extend(ledger.orders.values().filter_map(|stored| lost_sale(stored, A, held.head(A).seq)));
        }
        if self.fault == Fault::NoAdoptedSteps {
            for sale in &mut sales {
                sale.advances.clear();
            }
        }
        let is_unknown = |item: &ItemId| !world.trading.fold.books.contains_key(item);
        let lost_books: BTreeSet<ItemId> =
            sales.iter().map(|sale| sale.sale.lines[0].item).filter(is_unknown).collect();
        let loss = Loss::new(LossKind::LastDisk, String::new(), UnixMs(0));
        let mut commands =
            vec![Command::BeginCheck(Loss { titles: DoubtfulTitles::All, has_lost_cards: true, ..loss })];
        commands.extend([A, B].map(|actor| Command::Retire { actor, end: held.head(actor) }));
        let lost_deliveries =
            if self.fault == Fault::NoAdoptedSteps { &lost_books | &[FIRST].into() } else { lost_books.clone() };
        commands.push(Command::Adopt { from: vec![A, B], sales, lost_deliveries });
        for command in commands {
            Self::execute(world, command);
        }
        let items = world.trading.fold.books.keys().copied().collect();
        Self::execute(world, Command::Inherit { from: A, items });
        for book in Arc::make_mut(&mut world.trading).fold.books.values_mut() {
            if self.fault == Fault::NoLostBooks && lost_books.contains(&book.state.id) {
                book.state.title = domain::ItemState::unknown(book.state.id).title;
            }
        }
    }
}

impl World {
    fn orders_of(&self, item: ItemId) -> impl Iterator<Item = Fulfilment> {
        self.orders.iter().filter(move |(sale, _)| sale.sale.lines[0].item == item).map(|one| order(one).fulfilment())
    }

    /// Whether a count of the first book would find what the catalog expects: the copies for sale, and those of unpacked orders.
    fn agrees_with_shelf(&self) -> bool {
        let shop = &self.trading.fold;
        let mut loaded = Shelf::new(NEW_B, Numbers::new('B', 0, false));
        shop.sales.values().flatten().for_each(|sale| loaded.load_sale(sale.clone()));
        for (order, steps) in &shop.advances {
            for step in steps {
                loaded.load_advance(*order, *step);
            }
        }
        let lines = shop.sales.keys().flat_map(|order| loaded.unpacked_lines(*order));
        let reserved: u64 = lines.filter(|line| line.item == FIRST).map(|line| u64::from(line.copies)).sum();
        let count = |states: &[Fulfilment]| self.orders_of(FIRST).filter(|state| states.contains(state)).count() as u64;
        let (unpacked, gone) = (count(&[Fulfilment::Placed]), count(&[Fulfilment::Packed, Fulfilment::Shipped]));
        reserved == unpacked && shop.books[&FIRST].total() + unpacked + gone == 1
    }
}

impl stateright::Model for Model {
    type State = World;
    type Action = Action;

    fn init_states(&self) -> Vec<World> {
        let disk = |actor| {
            let mut disk = Arc::new(Disk { identity: Some(actor), ..Disk::default() });
            Self::commit(&mut disk, &[], Vec::new());
            disk
        };
        let (trading, reading) = (disk(A), disk(B));
        let mut world = World {
            phase: Phase::Together,
            trading,
            reading,
            orders: Vec::new(),
            added_books: 0,
            has_reused_id: false,
        };
        let ending = CardCode::from_bits(1).ending();
        let card = Card {
            cents: PRICE_CENTS,
            ending,
            origin: CardOrigin::Sold,
            order: None,
            first_order: None,
            expires_ms: None,
            form: None,
        };
        let issue = BalanceRequest::new(vec![(CARD, BalanceChange::Open(card))], OperatorName::default());
        Self::execute(&mut world, new_book(FIRST));
        Self::execute(&mut world, Command::ChangeBalances(issue));
        vec![world]
    }

    fn actions(&self, world: &World, actions: &mut Vec<Action>) {
        let shop = &world.trading.fold;
        if world.orders.len() < self.orders {
            actions.extend(shop.books.keys().copied().map(Action::Sell));
        }
        for (index, one) in world.orders.iter().enumerate() {
            let state = order(one).fulfilment();
            actions.extend(state.next().iter().map(|to| Action::Advance(index, *to)));
            if state == Fulfilment::Placed && !one.1 && !shop.check.freezes_cards() {
                actions.push(Action::PayByCard(index));
            }
        }
        actions
            .extend((world.added_books < self.new_books && world.phase != Phase::Together).then_some(Action::AddBook));
        actions.extend(match world.phase {
            Phase::Together => Some(Action::Stop),
            Phase::Alone => Some(Action::LoseDiskAndRetire),
            Phase::Recovered => shop.check.open_id().map(|_| Action::EndCheck),
        });
    }

    fn next_state(&self, before: &World, action: Action) -> Option<World> {
        let mut world = before.clone();
        self.take(&mut world, action)?;
        Some(world)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        vec![
            Property::always("the stock agrees with the shelf", |_, world: &World| world.agrees_with_shelf()),
            Property::always("an id names one book", |_, world: &World| !world.has_reused_id),
            Property::always("a copy is sold once", |_, world: &World| {
                let mut sold: BTreeMap<ItemId, usize> = BTreeMap::new();
                for one in world.orders.iter().filter(|one| order(one).fulfilment() != Fulfilment::Cancelled) {
                    *sold.entry(one.0.sale.lines[0].item).or_default() += 1;
                }
                sold.values().all(|orders| *orders == 1)
            }),
            Property::always("the card pays once", |_, world: &World| {
                world.orders.iter().filter(|(_, is_paid)| *is_paid).count() <= 1
            }),
            Property::sometimes("a copy was sold after the check", |_, world: &World| {
                world.orders.iter().any(|(sale, _)| sale.at.actor == NEW_B && sale.sale.lines[0].item == FIRST)
            }),
        ]
    }
}
