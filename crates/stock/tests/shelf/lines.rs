//! Tests baskets with several lines: all are sold or none, wherever the units are, and a refusal names every short line.

use domain::sale::{Basket, Line, Purchase, Refused};
use domain::{Buyer, ItemId, OrderId, Quantity, Shortfall};
use journal::ActorId;
use std::assert_matches;
use std::time::Duration;
use stock::command::{Holder, Lack, NotSold, TransferAnswer};
use stock::peer_sales::{Ask, PeerSaleStep, SaleWithPeers};
use stock::{Fields, Granted, Missing, Numbers, Op, Shelf, Sold, TransferMode};
use uuid::Uuid;

const A: ActorId = ActorId::from_bits(1);
const B: ActorId = ActorId::from_bits(2);
const AT_ONCE: Duration = Duration::ZERO;

fn units(number: u64) -> Quantity {
    number.try_into().expect("a quantity")
}

fn purchase(lines: &[(u32, u64)]) -> Purchase {
    let lines = lines.iter().map(|(item, requested)| Line { item: ItemId(*item), quantity: units(*requested) });
    Purchase::new(
        OrderId(Uuid::from_u128(1)),
        Buyer::default(),
        Basket::try_from(lines.collect::<Vec<_>>()).expect("a basket"),
    )
}

/// Two replicas that read each other's entries at once.
struct Shop {
    a: Shelf,
    b: Shelf,
    seq: u64,
}

impl Shop {
    /// Creates a shop from tuples of a book, its units at A, and its units at B.
    fn with(stock: &[(u32, u64, u64)]) -> Self {
        let mut shop = Self {
            a: Shelf::new(A, Numbers::new('A', 0, false)),
            b: Shelf::new(B, Numbers::new('B', 0, false)),
            seq: 0,
        };
        for (item, at_a, at_b) in stock {
            let fields = Fields { title: Some(format!("Book {item}")), ..Fields::default() };
            shop.write(A, &Op::Set { item: ItemId(*item), hlc: 1, fields, provenance: None });
            for (actor, n) in [(A, at_a), (B, at_b)] {
                shop.write(
                    actor,
                    &Op::Mint { item: ItemId(*item), n: *n, reference: format!("{item} {actor:?}"), provenance: None },
                );
            }
        }
        shop
    }

    fn write(&mut self, by: ActorId, op: &Op) {
        self.seq += 1;
        for shelf in [&mut self.a, &mut self.b] {
            shelf.apply(by, self.seq, op.clone());
            shelf.check().expect("own units are never below zero");
        }
    }

    fn count(&self, item: u32) -> u64 {
        self.a.book(ItemId(item)).expect("the book").state.count()
    }
}

#[test]
fn every_line_that_falls_short_is_named_and_no_other() {
    let mut shop = Shop::with(&[(1, 5, 0), (2, 1, 1), (3, 0, 0), (4, 0, 9)]);
    let purchase = purchase(&[(1, 5), (2, 3), (3, 1), (4, 9), (99, 2)]);
    let short =
        |item, requested, left| Shortfall { item: ItemId(item), requested: units(requested), left, on_sale: None };
    let lines = vec![short(2, 3, Some(2)), short(3, 1, Some(0)), short(99, 2, None)];
    for shelf in [&mut shop.a, &mut shop.b] {
        assert_eq!(shelf.sell(&purchase, 0), Sold::Refused(Refused::Short { lines: lines.clone() }));
    }
}

#[test]
fn a_basket_that_only_this_replica_lacks_is_not_refused() {
    let mut shop = Shop::with(&[(1, 5, 0), (2, 1, 1), (4, 0, 9)]);
    let missing = |item, held, required| Missing { item: ItemId(item), held, required };
    let sold = shop.a.sell(&purchase(&[(1, 5), (2, 2), (4, 1)]), 0);
    assert_eq!(sold, Sold::NeedsUnits(vec![missing(2, 1, 2), missing(4, 0, 1)]));
}

#[test]
fn units_of_all_lines_are_fetched_in_one_request() {
    let mut shop = Shop::with(&[(1, 2, 0), (2, 1, 1), (3, 0, 1)]);
    let purchase = purchase(&[(1, 2), (2, 2), (3, 1)]);
    let lack = |item, held, required| {
        let holders = vec![Holder { actor: B, units: 1, given: 0 }];
        Lack { item: ItemId(item), held, required, holders }
    };
    let mut peer_sale = SaleWithPeers::new(purchase.clone());
    let step = peer_sale.decided(Err(NotSold::NeedsUnits(vec![lack(2, 1, 2), lack(3, 0, 1)])), AT_ONCE);
    // `Gather` takes even the last unit, because the sale is made here and can't use units at the holder.
    let requests = [2, 3].map(|item| Ask { item: ItemId(item), at_least: 1, mode: TransferMode::Gather });
    assert_eq!(step, PeerSaleStep::Ask { from: B, requests: requests.to_vec() });
    for request in requests {
        let Granted::Now(give) = shop.b.grant(&request.by(A)) else { panic!("B has one") };
        shop.write(B, &give);
    }
    assert_eq!(peer_sale.answered(B, &[TransferAnswer::Given; 2]), PeerSaleStep::Decide);
    let Sold::Now(sell) = shop.a.sell(&purchase, 0) else { panic!("everything is here") };
    shop.write(A, &sell);
    assert_eq!([1, 2, 3].map(|item| shop.count(item)), [0, 0, 0]);
    assert_matches!(shop.b.sell(&purchase, 0), Sold::Before(_), "the same order is the same sale everywhere");
}

#[test]
fn another_holder_is_asked_for_the_units_of_a_silent_one() {
    let third = ActorId::from_bits(3);
    let lack = |item, actors: &[ActorId]| {
        let holders = actors.iter().map(|actor| Holder { actor: *actor, units: 1, given: 0 }).collect();
        Lack { item: ItemId(item), held: 0, required: 1, holders }
    };
    let ask = |item| Ask { item: ItemId(item), at_least: 1, mode: TransferMode::Gather };
    let mut peer_sale = SaleWithPeers::new(purchase(&[(1, 1), (2, 1), (3, 1)]));
    let lacks = vec![lack(1, &[B, third]), lack(2, &[third]), lack(3, &[B])];
    let step = peer_sale.decided(Err(NotSold::NeedsUnits(lacks)), AT_ONCE);
    assert_eq!(step, PeerSaleStep::Ask { from: B, requests: vec![ask(1), ask(3)] });
    assert_eq!(peer_sale.answered(B, &[]), PeerSaleStep::Ask { from: third, requests: vec![ask(1), ask(2)] });
    assert_eq!(
        peer_sale.answered(third, &[TransferAnswer::Given; 2]),
        PeerSaleStep::Away { item: ItemId(3), holder: B }
    );
}

#[test]
fn a_basket_that_falls_short_after_units_were_gathered_leaves_them_on_the_shelf() {
    let mut shop = Shop::with(&[(1, 0, 1), (2, 1, 0)]);
    let request = Ask { item: ItemId(1), at_least: 1, mode: TransferMode::Gather }.by(A);
    let Granted::Now(give) = shop.b.grant(&request) else { panic!("B has one") };
    shop.write(B, &give);
    // Meanwhile another customer bought the other book.
    let other = Purchase { order: OrderId(Uuid::from_u128(2)), ..purchase(&[(2, 1)]) };
    let Sold::Now(sell) = shop.a.sell(&other, 0) else { panic!("A has it") };
    shop.write(A, &sell);
    let short = vec![Shortfall { item: ItemId(2), requested: Quantity::ONE, left: Some(0), on_sale: None }];
    assert_eq!(shop.a.sell(&purchase(&[(1, 1), (2, 1)]), 0), Sold::Refused(Refused::Short { lines: short }));
    assert_eq!(shop.count(1), 1);
}
