//! Tests the fulfilment of an order: its steps, restocked units, and sales by two disconnected replicas.

use domain::Fulfilment::{Cancelled, Packed, Placed, Shipped};
use domain::fulfilment::Remainder;
use domain::sale::{Basket, Line, Purchase, QuoteLine, RecordedSale, Sale, SoldLine};
use domain::tax::TaxClass;
use domain::{Buyer, Fulfilment, ItemId, Money, OrderId, Quantity};
use journal::ActorId;
use std::collections::BTreeSet;
use stock::{AdvanceError, Fields, Numbers, Op, Shelf, Sold};
use uuid::Uuid;

const SMALL: ActorId = ActorId::from_bits(1);
const LARGE: ActorId = ActorId::from_bits(2);
const BOOK: ItemId = ItemId(1);
const ORDER: OrderId = OrderId(Uuid::from_u128(7));

/// A replica with its journal.
struct Replica {
    shelf: Shelf,
    written: Vec<Op>,
}

impl Replica {
    /// Creates a replica with two copies of a book.
    fn new(me: ActorId) -> Self {
        let mut replica = Self { shelf: Shelf::new(me, Numbers::new('A', 0, false)), written: Vec::new() };
        let fields = Fields { title: Some("Emma".into()), cost: Money::from_cents(100).ok(), ..Fields::default() };
        replica.write(Op::Set { item: BOOK, hlc: 1, fields, provenance: None });
        replica.write(Op::Mint { item: BOOK, n: 2, reference: format!("opening-{me}"), provenance: None });
        replica
    }

    fn write(&mut self, op: Op) {
        self.written.push(op.clone());
        self.shelf.apply(self.shelf.me(), self.written.len() as u64, op);
        self.shelf.check().expect("own units are never below zero");
    }

    fn sell(&mut self) -> Option<Sale> {
        let basket = Basket::single(BOOK, Quantity::ONE);
        let purchase = Purchase::new(ORDER, Buyer::default(), basket);
        match self.shelf.sell(&purchase, 0) {
            Sold::Now(op) => self.write(op),
            Sold::Before(stored) => return Some(stored.sale),
            other => panic!("expected a sale, got {other:?}"),
        }
        None
    }

    fn advance(&mut self, to: Fulfilment) -> Result<usize, AdvanceError> {
        self.advance_instead(to, None)
    }

    fn advance_instead(&mut self, to: Fulfilment, instead_of: Option<ActorId>) -> Result<usize, AdvanceError> {
        let ops = self.shelf.advance(ORDER, (Placed, to), instead_of, 5)?;
        let written = ops.len();
        for op in ops {
            self.write(op);
        }
        Ok(written)
    }

    /// Applies all entries of `other`, then cancels the own sale or its lines where those entries require it.
    fn read(&mut self, other: &Self) {
        for (seq, op) in (1..).zip(&other.written) {
            self.shelf.apply(other.shelf.me(), seq, op.clone());
        }
        self.shelf.voids([ORDER]).into_iter().for_each(|void| self.write(void));
    }

    /// Sells the book together with another one.
    fn sells_two(me: ActorId) -> Self {
        let (mut replica, other) = (Self::new(me), ItemId(2));
        let fields = Fields { title: Some("Kim".into()), ..Fields::default() };
        replica.write(Op::Set { item: other, hlc: 1, fields, provenance: None });
        replica.write(Op::Mint { item: other, n: 1, reference: format!("other-{me}"), provenance: None });
        let basket =
            [BOOK, other].map(|item| Line { item, quantity: Quantity::ONE }).to_vec().try_into().expect("a basket");
        let Sold::Now(op) = replica.shelf.sell(&Purchase::new(ORDER, Buyer::default(), basket), 0) else {
            panic!("not sold")
        };
        replica.write(op);
        replica
    }

    fn cancel(&mut self, item: ItemId, instead_of: Option<ActorId>) -> Result<u64, AdvanceError> {
        self.reduce(Remainder::nothing(item), instead_of)
    }

    /// Cancels copies, and returns the own units of the book.
    fn reduce(&mut self, line: Remainder, instead_of: Option<ActorId>) -> Result<u64, AdvanceError> {
        self.shelf.cancel_lines(ORDER, (Placed, &[line]), instead_of, 5)?.into_iter().for_each(|op| self.write(op));
        Ok(self.units())
    }

    /// Gets two more copies of the book, and sells all four.
    fn sells_four(me: ActorId) -> Self {
        let mut replica = Self::new(me);
        replica.write(Op::Mint { item: BOOK, n: 2, reference: format!("more-{me}"), provenance: None });
        let basket = Basket::single(BOOK, 4.try_into().expect("a quantity"));
        let Sold::Now(op) = replica.shelf.sell(&Purchase::new(ORDER, Buyer::default(), basket), 0) else {
            panic!("not sold")
        };
        replica.write(op);
        replica
    }

    fn units(&self) -> u64 {
        self.shelf.book(BOOK).map_or(0, |book| book.units_of(self.shelf.me()))
    }
}

#[test]
fn a_cancelled_order_gives_its_units_back_and_is_not_sold_again() {
    let mut replica = Replica::new(SMALL);
    replica.sell();
    assert_eq!((replica.units(), replica.advance(Packed), replica.units()), (1, Ok(1), 1));
    assert_eq!((replica.advance(Cancelled), replica.units()), (Ok(1), 2));
    assert_eq!(replica.sell().map(|sale| sale.order), Some(ORDER), "a repeated purchase gets the same answer");
    assert_eq!(replica.units(), 2);
}

#[test]
fn repeated_step_changes_nothing_and_invalid_step_is_refused() {
    let mut replica = Replica::new(SMALL);
    assert_eq!(replica.advance(Packed), Err(AdvanceError::Unknown));
    replica.sell();
    assert_eq!(replica.advance(Shipped), Err(AdvanceError::NoSuchStep { now: Placed, to: Shipped }));
    assert_eq!((replica.advance(Packed), replica.advance(Packed)), (Ok(1), Ok(0)));
    assert_eq!((replica.advance(Shipped), replica.advance(Shipped)), (Ok(1), Ok(0)));
    assert_eq!(replica.advance(Cancelled), Err(AdvanceError::NoSuchStep { now: Shipped, to: Cancelled }));
    assert_eq!(replica.units(), 1);
}

#[test]
fn what_is_known_of_an_order_elsewhere_counts_as_well() {
    let mut replica = Replica::new(SMALL);
    replica.sell();
    let cancel = replica.shelf.advance(ORDER, (Shipped, Cancelled), None, 5);
    assert_eq!(cancel, Err(AdvanceError::NoSuchStep { now: Shipped, to: Cancelled }));
}

#[test]
fn only_the_seller_of_an_order_advances_it() {
    let (mut seller, mut other) = (Replica::new(SMALL), Replica::new(LARGE));
    seller.sell();
    other.read(&seller);
    assert_eq!(other.advance(Packed), Err(AdvanceError::DecidedBy(SMALL)));
}

#[test]
fn for_a_retired_seller_one_other_decides_and_what_it_cancels_comes_in_there() {
    let (mut seller, mut heir) = (Replica::new(SMALL), Replica::new(LARGE));
    seller.sell();
    heir.read(&seller);
    assert_eq!((heir.advance_instead(Cancelled, Some(SMALL)), heir.units()), (Ok(2), 3));
    assert_eq!((heir.advance_instead(Cancelled, Some(SMALL)), heir.units()), (Ok(0), 3));
}

#[test]
fn of_an_order_sold_apart_and_cancelled_on_one_side_no_sale_is_left() {
    for (cancels, other) in [(SMALL, LARGE), (LARGE, SMALL)] {
        let (mut cancels, mut other) = (Replica::new(cancels), Replica::new(other));
        cancels.sell();
        other.sell();
        assert_eq!(cancels.advance(Cancelled), Ok(1));
        other.read(&cancels);
        cancels.read(&other);
        assert_eq!((cancels.units(), other.units()), (2, 2));
        assert_eq!(other.shelf.fulfilment(ORDER), Cancelled);
    }
}

#[test]
fn shipped_sale_wins_when_an_order_was_sold_twice() {
    for step in [Packed, Cancelled] {
        let (mut small, mut large) = (Replica::new(SMALL), Replica::new(LARGE));
        small.sell();
        large.sell();
        assert_eq!((large.advance(Packed), large.advance(Shipped), small.advance(step)), (Ok(1), Ok(1), Ok(1)));
        small.read(&large);
        large.read(&small);
        assert_eq!((small.units(), large.units()), (2, 1), "{step}");
        assert_eq!((small.shelf.fulfilment(ORDER), large.shelf.fulfilment(ORDER)), (Shipped, Shipped));
    }
}

#[test]
fn a_counter_sale_that_was_repeated_apart_takes_one_copy() {
    for (buyer, copies, left) in [(Buyer::counter(), 1, 3), (Buyer::counter(), 2, 1), (Buyer::default(), 1, 2)] {
        let [mut small, mut large] = [(SMALL, 1), (LARGE, copies)].map(|(me, copies)| {
            let mut replica = Replica::new(me);
            let copies = Quantity::try_from(copies).expect("a quantity");
            let purchase = Purchase::new(ORDER, buyer.clone(), Basket::single(BOOK, copies));
            let Sold::Now(sale) = replica.shelf.sell(&purchase, 0) else { panic!("not sold") };
            replica.write(sale);
            assert_eq!((replica.advance(Packed), replica.advance(Shipped)), (Ok(1), Ok(1)));
            replica
        });
        large.read(&small);
        small.read(&large);
        assert_eq!(small.shelf.book(BOOK).expect("a book").total(), left);
    }
}

#[test]
fn a_cancelled_line_returns_its_units_once_and_the_last_line_cancels_the_order() {
    let (seller, mut heir) = (Replica::sells_two(SMALL), Replica::new(LARGE));
    heir.read(&seller);
    for (mut replica, instead_of, units) in [(seller, None, 2), (heir, Some(SMALL), 3)] {
        assert_eq!((replica.cancel(BOOK, instead_of), replica.cancel(BOOK, instead_of)), (Ok(units), Ok(units)));
        assert_eq!(replica.shelf.fulfilment(ORDER), Placed);
        assert_eq!((replica.cancel(ItemId(2), instead_of), replica.shelf.fulfilment(ORDER)), (Ok(units), Cancelled));
    }
}

#[test]
fn a_line_that_was_cancelled_apart_returns_to_stock_unless_it_is_packed() {
    for (is_packed, units) in [(false, 2), (true, 1)] {
        let (mut valid, mut other) = (Replica::sells_two(SMALL), Replica::sells_two(LARGE));
        if is_packed {
            assert_eq!(valid.advance(Packed), Ok(1));
            assert_eq!(valid.cancel(BOOK, None), Err(AdvanceError::NoSuchStep { now: Packed, to: Cancelled }));
        }
        assert_eq!(other.cancel(BOOK, None), Ok(2));
        valid.read(&other);
        other.read(&valid);
        assert_eq!((valid.units(), other.units()), (units, 2));
    }
}

#[test]
fn sold_copies_stand_on_the_shelf_until_they_are_packed_or_cancelled() {
    let unpacked = |replica: &Replica| -> Vec<ItemId> {
        replica.shelf.unpacked_lines(ORDER).iter().map(|line| line.item).collect()
    };
    for step in [Packed, Cancelled] {
        let mut replica = Replica::sells_two(SMALL);
        assert_eq!(unpacked(&replica), [BOOK, ItemId(2)]);
        replica.write(Op::CancelLine { order: ORDER, item: ItemId(2), remaining: 0, at_ms: 1 });
        assert_eq!(unpacked(&replica), [BOOK]);
        assert_eq!(replica.advance(step), Ok(1));
        assert_eq!(unpacked(&replica), []);
    }
}

fn keep(copies: u32) -> Remainder {
    Remainder { item: BOOK, copies }
}

#[test]
fn cancelled_copies_return_once_also_for_a_retired_seller() {
    let (seller, mut heir) = (Replica::sells_four(SMALL), Replica::new(LARGE));
    heir.read(&seller);
    for (mut replica, instead_of) in [(seller, None), (heir, Some(SMALL))] {
        let before = replica.units();
        for (copies, returned, unpacked) in [(9, 0, 4), (3, 1, 3), (3, 1, 3), (1, 3, 1), (3, 3, 1), (0, 4, 0)] {
            assert_eq!(replica.reduce(keep(copies), instead_of), Ok(before + returned), "keep {copies}");
            let lines = replica.shelf.unpacked_lines(ORDER);
            assert_eq!(lines.iter().map(|line| line.copies).sum::<u32>(), unpacked, "keep {copies}");
        }
        assert_eq!(replica.shelf.fulfilment(ORDER), Cancelled);
    }
}

#[test]
fn of_copies_that_were_cancelled_apart_the_smaller_remainder_applies() {
    for (at_valid, at_other, units) in [(3, 3, 1), (3, 1, 3), (1, 3, 3)] {
        let (mut valid, mut other) = (Replica::sells_four(SMALL), Replica::sells_four(LARGE));
        assert!(valid.reduce(keep(at_valid), None).is_ok() && other.reduce(keep(at_other), None).is_ok());
        valid.read(&other);
        other.read(&valid);
        assert_eq!((valid.units(), other.units()), (units, 4), "{at_valid} and {at_other}");
    }
}

#[test]
fn an_adopted_sale_keeps_its_cancellations() {
    let (mut seller, mut heir) = (Replica::sells_four(SMALL), Replica::new(LARGE));
    assert_eq!(seller.reduce(keep(3), None), Ok(1));
    let sale = seller.shelf.sale_for_replay(ORDER).expect("a sale").clone();
    let recorded = RecordedSale { sale: sale.sale, at: sale.at, advances: seller.shelf.advances(ORDER) };
    // The sale and the cancellation are lost with the seller's disk.
    seller.written.truncate(3);
    heir.read(&seller);
    for op in heir.shelf.adopt(&recorded, &[SMALL], &BTreeSet::new()).expect("enough units") {
        heir.write(op);
    }
    let rest = heir.shelf.inherit(BOOK, SMALL).expect("no stock is negative").expect("a unit is left");
    heir.write(rest);
    assert_eq!(heir.units(), 3, "its own two, and the cancelled one");
}

#[test]
fn a_retirement_returns_the_cancelled_copies_of_a_second_sale_once() {
    let retire = |heir: &mut Replica, lost| {
        for (reference, units) in heir.shelf.unreturned_units(ORDER, lost) {
            heir.write(Op::Mint { item: units.item, n: units.delta.unsigned_abs(), reference, provenance: None });
        }
        heir.shelf.book(BOOK).expect("the book").total()
    };
    let cancel = |replica: &mut Replica, copies, instead_of| {
        let entries = replica.shelf.cancel_lines(ORDER, (Placed, &[Remainder { item: BOOK, copies }]), instead_of, 0);
        entries.expect("it decides").into_iter().for_each(|op| replica.write(op));
    };
    for (actors, remaining) in
        [[SMALL, LARGE], [LARGE, SMALL]].into_iter().flat_map(|pair| [0, 1, 2].map(|n| (pair, n)))
    {
        let [mut heir, lost] = actors.map(|me| {
            let mut replica = Replica::new(me);
            let basket = Basket::single(BOOK, Quantity::try_from(2).expect("a quantity"));
            let Sold::Now(sale) = replica.shelf.sell(&Purchase::new(ORDER, Buyer::default(), basket), 0) else {
                panic!("not sold")
            };
            replica.write(sale);
            replica
        });
        cancel(&mut heir, remaining, None);
        heir.read(&lost);
        for _ in 0..2 {
            assert_eq!(retire(&mut heir, actors[1]), 4 - u64::from(remaining), "{actors:?}");
        }
        cancel(&mut heir, 0, Some(actors[1]));
        assert_eq!(retire(&mut heir, actors[1]), 4, "{actors:?} {remaining}");
    }
}

#[test]
fn a_sale_has_the_price_and_class_that_the_customer_confirmed() {
    let line = SoldLine {
        item: BOOK,
        quantity: Quantity::ONE,
        cost: Money::from_cents(80).expect("a price"),
        condition: domain::Condition::New,
        regular: None,
    };
    let quote = vec![QuoteLine { line, class: TaxClass::STANDARD }];
    let purchase = Purchase { quote, ..Purchase::new(ORDER, Buyer::default(), Basket::single(BOOK, Quantity::ONE)) };
    let Sold::Now(Op::Sell(sale)) = Replica::new(SMALL).shelf.sell(&purchase, 0) else { panic!("not sold") };
    assert_eq!((sale.lines, sale.taxes.expect("taxes").class(BOOK)), (vec![line], TaxClass::STANDARD));
}
