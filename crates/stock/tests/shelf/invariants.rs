//! Property tests of the invariants of the stock protocol, over random histories of two and three replicas.
//!
//! Replicas sell, adjust, archive, request units from each other, and read each other's journals late, in part, or not at all.
//! After every step, the invariants are computed from the union of the journals, not from the state of any replica.

use domain::fulfilment::Remainder;
use domain::sale::{Basket, Line, Purchase, Refused, Sale};
use domain::{Buyer, Fulfilment, ItemId, Money, OrderId, Shortfall};
use journal::ActorId;
use proptest::prelude::*;
use std::collections::{BTreeMap, BTreeSet};
use stock::{Adjusted, Granted, Numbers, Op, Shelf, Sold, TransferMode, TransferRequest};
use strum::VariantArray as _;
use uuid::Uuid;

#[derive(Clone, Debug)]
enum StockStep {
    Sell { at: usize, order: u8, lines: Vec<(u8, u64)> },
    Transfer { from: usize, to: usize, item: u8, need: u64, gather: bool },
    Adjust { at: usize, item: u8, delta: i64, reference: u8 },
    Advance { at: usize, order: u8, to: usize },
    CancelLine { at: usize, order: u8, item: u8, remaining: u32 },
    Describe { at: usize, item: u8, archived: bool, place: u8, clock_ms: u64 },
    Read { from: usize, to: usize, most: usize },
}

fn steps() -> impl Strategy<Value = Vec<StockStep>> {
    let step = prop_oneof![
        4 => (0_usize..3, 0_u8..12, prop::collection::btree_map(0_u8..3, 1_u64..4, 1..3))
            .prop_map(|(at, order, lines)| StockStep::Sell { at, order, lines: lines.into_iter().collect() }),
        2 => (0_usize..3, 0_usize..3, 0_u8..3, 1_u64..4, any::<bool>())
            .prop_map(|(from, to, item, need, gather)| StockStep::Transfer { from, to, item, need, gather }),
        1 => (0_usize..3, 0_u8..3, -3_i64..4, 0_u8..6)
            .prop_map(|(at, item, delta, reference)| StockStep::Adjust { at, item, delta, reference }),
        2 => (0_usize..3, 0_u8..12, 1_usize..4).prop_map(|(at, order, to)| StockStep::Advance { at, order, to }),
        5 => (0_usize..3, 0_u8..12, 0_u8..3, 0_u32..3)
            .prop_map(|(at, order, item, remaining)| StockStep::CancelLine { at, order, item, remaining }),
        1 => (0_usize..3, 0_u8..3, prop::bool::weighted(0.3), 0_u8..3, 0_u64..5)
            .prop_map(|(at, item, archived, place, clock_ms)| StockStep::Describe { at, item, archived, place, clock_ms }),
        4 => (0_usize..3, 0_usize..3, 1_usize..6).prop_map(|(from, to, most)| StockStep::Read { from, to, most }),
    ];
    prop::collection::vec(step, 1..120)
}

struct Replica {
    shelf: Shelf,
    /// This replica's copy of every journal, its own included.
    held: BTreeMap<ActorId, Vec<Op>>,
    confirmed: BTreeMap<OrderId, u64>,
}

impl Replica {
    fn new(index: usize) -> Self {
        let letter = char::from(b'A' + u8::try_from(index).expect("few replicas"));
        let me = ActorId::from_bits(10 + index as u128);
        Self {
            shelf: Shelf::new(me, Numbers::new(letter, 0, false)),
            held: BTreeMap::new(),
            confirmed: BTreeMap::new(),
        }
    }

    fn write(&mut self, op: Op) {
        let me = self.shelf.me();
        self.take(me, op);
    }

    fn take(&mut self, actor: ActorId, op: Op) {
        let order = op.order();
        let journal = self.held.entry(actor).or_default();
        journal.push(op.clone());
        let seq = journal.len() as u64;
        self.shelf.apply(actor, seq, op);
        for void in self.shelf.voids(order) {
            self.write(void);
        }
        self.shelf.check().expect("own units are never below zero");
    }

    fn sell(&mut self, order: u8, lines: &[(u8, u64)]) {
        let lines = lines
            .iter()
            .map(|(item, n)| Line { item: ItemId((*item).into()), quantity: (*n).try_into().expect("1 to 3") });
        let purchase = Purchase::new(
            OrderId(Uuid::from_u128(order.into())),
            Buyer::default(),
            Basket::try_from(lines.collect::<Vec<_>>()).expect("a basket"),
        );
        match self.shelf.sell(&purchase, 0) {
            Sold::Now(op) => {
                let books = self.shelf.states(&purchase.basket);
                assert!(
                    books.iter().all(|book| !book.is_archived()),
                    "no replica sells a book that it knows as archived"
                );
                self.write(op);
                self.confirmed.insert(purchase.order, 1);
            }
            Sold::Before(_) => {
                self.confirmed.insert(purchase.order, 1);
            }
            Sold::NeedsUnits(missing) => {
                assert!(!missing.is_empty(), "something is missing here");
                assert_eq!(self.short_everywhere(&purchase.basket), [], "others hold what is missing");
            }
            Sold::Refused(Refused::Short { lines }) => {
                assert!(!lines.is_empty(), "something falls short");
                assert_eq!(self.short_everywhere(&purchase.basket), lines, "every line that falls short, and no other");
            }
            Sold::Refused(_) => (),
        }
    }

    /// Returns the lines for which all replicas together have too few units, as far as this replica knows.
    fn short_everywhere(&self, basket: &Basket) -> Vec<Shortfall> {
        let short = |line: &Line| {
            let book = self.shelf.book(line.item).expect("the opening stock is known");
            if book.state.is_archived() {
                return Some(Shortfall { item: line.item, requested: line.quantity, left: None, on_sale: None });
            }
            let left: u64 = (10..13).map(|actor| book.units_of(ActorId::from_bits(actor))).sum();
            let shortfall = Shortfall { item: line.item, requested: line.quantity, left: Some(left), on_sale: None };
            (left < line.quantity.units().into()).then_some(shortfall)
        };
        basket.lines().iter().filter_map(short).collect()
    }
}

struct Shop(Vec<Replica>);

impl Shop {
    fn open(replicas: usize) -> Self {
        let mut shop = Self((0..replicas).map(Replica::new).collect());
        for item in 0..3 {
            let fields = stock::Fields {
                title: Some(format!("Book {item}")),
                topic: Some("tests".into()),
                cost: Some(Money::from_cents(100).expect("a price")),
                ..stock::Fields::default()
            };
            shop.0[0].write(Op::Set { item: ItemId(item), hlc: 1, fields, provenance: None });
            shop.0[0].write(Op::Mint {
                item: ItemId(item),
                n: 6,
                reference: format!("opening-{item}"),
                provenance: None,
            });
        }
        for to in 1..replicas {
            shop.read(0, to, usize::MAX);
        }
        shop
    }

    /// `to` reads at most `most` entries of each journal that `from` holds.
    fn read(&mut self, from: usize, to: usize, most: usize) {
        let journals = self.0[from].held.clone();
        for (actor, ops) in journals {
            let held_count = self.0[to].held.get(&actor).map_or(0, Vec::len);
            if actor != self.0[to].shelf.me() {
                for op in ops.into_iter().skip(held_count).take(most) {
                    self.0[to].take(actor, op);
                }
            }
        }
    }

    fn play(&mut self, step: &StockStep) {
        let replicas = self.0.len();
        match step {
            StockStep::Sell { at, order, lines } => self.0[at % replicas].sell(*order, lines),
            StockStep::Transfer { from, to, item, need, gather } => {
                let (from, to, item) = (from % replicas, to % replicas, ItemId((*item).into()));
                let (giver, taker) = (self.0[from].shelf.me(), self.0[to].shelf.me());
                let before = self.0[to].shelf.book(item).map_or(0, |book| book.given(giver, taker));
                let mode = if *gather { TransferMode::Gather } else { TransferMode::Sale };
                if let Granted::Now(op) =
                    self.0[from].shelf.grant(&TransferRequest { item, to: taker, at_least: before + need, mode })
                {
                    self.0[from].write(op);
                }
            }
            StockStep::Adjust { at, item, delta, reference } => {
                let replica = &mut self.0[at % replicas];
                // References are unique per replica here. In production, equal references go to the same replica.
                let reference = format!("{at}-{reference}");
                if let Ok(Adjusted::Now(ops)) = replica.shelf.adjust(ItemId((*item).into()), *delta, &reference) {
                    for op in ops {
                        replica.write(op);
                    }
                }
            }
            StockStep::Advance { at, order, to } => {
                let (replica, to) = (&mut self.0[at % replicas], Fulfilment::VARIANTS[*to]);
                let order = OrderId(Uuid::from_u128((*order).into()));
                if let Ok(ops) = replica.shelf.advance(order, (Fulfilment::Placed, to), None, 0) {
                    for op in ops {
                        replica.write(op);
                    }
                }
            }
            StockStep::CancelLine { at, order, item, remaining } => {
                let (replica, order) = (&mut self.0[at % replicas], OrderId(Uuid::from_u128((*order).into())));
                let lines = [Remainder { item: ItemId((*item).into()), copies: *remaining }];
                let cancel = |shelf: &Shelf| shelf.cancel_lines(order, (Fulfilment::Placed, &lines), None, 0);
                if let Ok(ops) = cancel(&replica.shelf) {
                    for op in ops {
                        replica.write(op);
                    }
                    assert_eq!(cancel(&replica.shelf), Ok(Vec::new()), "a repetition changes nothing");
                }
            }
            StockStep::Describe { at, item, archived, place, clock_ms } => {
                let (replica, item) = (&mut self.0[at % replicas], ItemId((*item).into()));
                let place = format!("Shelf {place}");
                let fields =
                    stock::Fields { archived: Some(*archived), shelf: Some(place.clone()), ..stock::Fields::default() };
                if let Ok(Adjusted::Now(ops)) = replica.shelf.set(item, &fields, *clock_ms) {
                    for op in ops {
                        replica.write(op);
                    }
                }
                let book = &replica.shelf.book(item).expect("the opening stock is known").state;
                assert_eq!((book.is_archived(), book.shelf()), (*archived, place.as_str()), "whatever the clock says");
            }
            StockStep::Read { from, to, most } => self.read(from % replicas, to % replicas, *most),
        }
    }

    /// Returns every journal, as its writer holds it.
    fn union(&self) -> BTreeMap<ActorId, Vec<Op>> {
        self.0.iter().map(|r| (r.shelf.me(), r.held.get(&r.shelf.me()).cloned().unwrap_or_default())).collect()
    }

    /// Returns the sales of each order whose books leave the shop. These are all shipped sales, because two disconnected
    /// replicas may both have shipped. If there is none, it is the sale of the smallest actor, unless the order was cancelled.
    fn leaving(&self) -> BTreeMap<OrderId, Vec<Sale>> {
        let (mut sales, mut shipped, mut cancelled) = (BTreeMap::new(), BTreeSet::new(), BTreeSet::new());
        for (actor, op) in self.union().into_iter().flat_map(|(actor, ops)| ops.into_iter().map(move |op| (actor, op)))
        {
            match op {
                Op::Sell(sale) => drop(sales.entry(sale.order).or_insert_with(BTreeMap::new).insert(actor, sale)),
                Op::CancelLine { order, item, remaining, .. } => {
                    let own = sales.get_mut(&order).and_then(|sales| sales.get_mut(&actor)).expect("its own sale");
                    let index = own.lines.iter().position(|line| line.item == item).expect("an open line");
                    assert!(remaining < own.lines[index].quantity.units(), "an entry cancels at least one copy");
                    match u64::from(remaining).try_into() {
                        Ok(quantity) => own.lines[index].quantity = quantity,
                        Err(_) => own.lines.retain(|line| line.item != item),
                    }
                }
                Op::Advance { order, to: Fulfilment::Shipped, .. } => drop(shipped.insert((order, actor))),
                Op::Advance { order, to: Fulfilment::Cancelled, .. } => drop(cancelled.insert(order)),
                _ => (),
            }
        }
        let of_order = |(order, sales): (OrderId, BTreeMap<ActorId, Sale>)| {
            let gone = sales.iter().filter(|(actor, _)| shipped.contains(&(order, **actor)));
            let gone: Vec<Sale> = gone.map(|(_, sale)| sale.clone()).collect();
            let will = sales.into_values().take(usize::from(gone.is_empty() && !cancelled.contains(&order)));
            (order, will.chain(gone).collect())
        };
        sales.into_iter().map(of_order).collect()
    }

    /// Returns the expected stock of each book: the added units, minus those that were removed or are in a valid sale.
    fn left(&self) -> BTreeMap<ItemId, i128> {
        let mut left: BTreeMap<ItemId, i128> = BTreeMap::new();
        for op in self.union().into_values().flatten() {
            match op {
                Op::Mint { item, n, .. } => *left.entry(item).or_default() += i128::from(n),
                Op::Burn { item, n, .. } => *left.entry(item).or_default() -= i128::from(n),
                _ => (),
            }
        }
        for line in self.leaving().into_values().flatten().flat_map(|sale| sale.lines) {
            *left.entry(line.item).or_default() -= i128::from(line.quantity.units());
        }
        left
    }

    fn assert_not_oversold(&self) {
        for (item, left) in self.left() {
            assert!(left >= 0, "item {item} is oversold by {}", -left);
        }
        let sold = self.leaving();
        for confirmed in self.0.iter().flat_map(|replica| replica.confirmed.keys()) {
            assert!(sold.contains_key(confirmed), "a confirmed order is in no journal");
        }
    }

    fn settle(&mut self) {
        // Reading a journal can write `Void` entries, which the other replicas have to read in turn.
        for _ in 0..4 {
            for from in 0..self.0.len() {
                for to in 0..self.0.len() {
                    self.read(from, to, usize::MAX);
                }
            }
        }
    }

    fn assert_converged(&self) {
        for replica in &self.0[1..] {
            assert_eq!(replica.held, self.0[0].held);
            for item in (0..3).map(ItemId) {
                let (ours, theirs) = (replica.shelf.book(item), self.0[0].shelf.book(item));
                assert_eq!(ours.map(|book| &book.state), theirs.map(|book| &book.state));
                assert_eq!(ours.map(|book| &book.accounts), theirs.map(|book| &book.accounts));
            }
        }
        let mut numbers = BTreeSet::new();
        for op in self.union().into_values().flatten() {
            if let Op::Sell(sale) = op {
                assert!(numbers.insert(sale.number), "number {} was drawn twice", sale.number);
            }
        }
        for (order, leaving) in self.leaving() {
            let live = self.live(order);
            assert_eq!(live, leaving.len(), "as many live sales as leave, once all replicas have read all journals");
        }
        for (item, left) in self.left() {
            let total = self.0[0].shelf.book(item).map_or(0, stock::Book::total);
            assert_eq!(i128::from(total), left, "item {item}: all unsold units are in stock");
        }
    }

    fn live(&self, order: OrderId) -> usize {
        let count = |op: &Op| match op {
            Op::Sell(sale) if sale.order == order => 1,
            Op::Void { order: of } | Op::Advance { order: of, to: Fulfilment::Cancelled, .. } if *of == order => -1,
            _ => 0,
        };
        self.union().values().flatten().map(count).sum::<i32>().try_into().expect("no sale is cancelled twice")
    }
}

fn check_invariants(replicas: usize, steps: &[StockStep]) {
    let mut shop = Shop::open(replicas);
    for step in steps {
        shop.play(step);
        shop.assert_not_oversold();
    }
    shop.settle();
    shop.assert_not_oversold();
    shop.assert_converged();
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 400, ..ProptestConfig::default() })]

    #[test]
    fn two_replicas_never_oversell_and_agree_once_they_have_read_each_other(steps in steps()) {
        check_invariants(2, &steps);
    }

    #[test]
    fn three_replicas_never_oversell_and_agree_once_they_have_read_each_other(steps in steps()) {
        check_invariants(3, &steps);
    }
}
