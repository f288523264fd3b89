//! Benchmarks of the stock logic in one batch of a catalog: deciding a sale, applying sales of other replicas, transferring
//! units, and the check before the commit.
//!
//! The single writer of a catalog does this for every purchase, while the next batch waits. Loading and storing are not
//! measured.

use divan::counter::ItemsCount;
use divan::{Bencher, black_box};
use domain::sale::{Basket, Purchase, Sale, SoldLine};
use domain::{Buyer, ItemId, Money, OrderId, OrderNumber, Quantity};
use journal::ActorId;
use stock::{Fields, Numbers, Op, Shelf, Sold, TransferMode, TransferRequest};
use uuid::Uuid;

const ME: ActorId = ActorId::from_bits(2);
const OTHER: ActorId = ActorId::from_bits(1);
const AT_MS: u64 = 1_767_225_600_000;
const UNITS: u64 = 1_000_000;
/// Purchases per batch: a single one, the load of 64 clients, and the maximum.
const BATCHES: [u32; 3] = [1, 64, 1024];

fn main() {
    divan::main();
}

/// Returns a shelf with `titles` unchanged books. Another actor holds half of the units of each.
fn shelf(titles: u32) -> Shelf {
    let mut before = Shelf::new(ME, Numbers::new('A', 0, false));
    for index in 0..titles {
        let (item, reference) = (ItemId(index), format!("opening-{index}"));
        let fields = Fields {
            title: Some(format!("The Measured Bookseller, Volume {index}")),
            language: Some("en".to_owned()),
            topic: Some("measuring".to_owned()),
            cost: Some(price()),
            ..Fields::default()
        };
        before.apply(ME, 1, Op::Set { item, hlc: AT_MS, fields, provenance: None });
        before.apply(ME, 2, Op::Mint { item, n: UNITS, reference, provenance: None });
        before.apply(ME, 3, Op::Give { item, to: OTHER, cum: UNITS / 2 });
    }
    let mut loaded = Shelf::new(ME, Numbers::new('A', 0, false));
    for book in before.changed_books() {
        let (state, accounts, gives) = (book.state.clone(), book.accounts.clone(), book.gives.clone());
        loaded.load_book(stock::Book::loaded(state, accounts, gives));
    }
    loaded
}

fn price() -> Money {
    Money::from_cents(1250).expect("12.50 is a price")
}

fn order(index: u32) -> OrderId {
    OrderId(Uuid::new_v5(&Uuid::NAMESPACE_OID, &index.to_be_bytes()))
}

/// Returns `count` purchases of one unit each, cycling through the titles.
fn purchases(count: u32, titles: u32) -> Vec<Purchase> {
    let purchase = |index: u32| {
        Purchase::new(order(index), Buyer::default(), Basket::single(ItemId(index % titles), Quantity::ONE))
    };
    (0..count).map(purchase).collect()
}

/// Sells each purchase and applies its entry, as the catalog does.
fn sell_all(mut shelf: Shelf, purchases: &[Purchase]) -> Shelf {
    for (seq, purchase) in (4..).zip(purchases) {
        match shelf.sell(purchase, AT_MS) {
            Sold::Now(op) => shelf.apply(ME, seq, op),
            other => panic!("there are enough units, not {other:?}"),
        }
    }
    shelf
}

/// A batch of purchases of one title: the sales of a popular book are decided one after the other.
#[divan::bench(args = BATCHES)]
fn sell_one_title(bencher: Bencher<'_, '_>, buys: u32) {
    let (shelf, purchases) = (shelf(1), purchases(buys, 1));
    let batch = bencher.counter(ItemsCount::new(buys)).with_inputs(|| shelf.clone());
    batch.bench_values(|shelf| sell_all(shelf, black_box(&purchases)));
}

/// A batch of purchases of different titles: the working set has one book for each.
#[divan::bench(args = BATCHES)]
fn sell_many_titles(bencher: Bencher<'_, '_>, buys: u32) {
    let (shelf, purchases) = (shelf(buys), purchases(buys, buys));
    let batch = bencher.counter(ItemsCount::new(buys)).with_inputs(|| shelf.clone());
    batch.bench_values(|shelf| sell_all(shelf, black_box(&purchases)));
}

/// Applies sales of another replica, each of a different title. Every catalog does this for every sale of its peers.
#[divan::bench(args = BATCHES)]
fn fold_sales_of_another(bencher: Bencher<'_, '_>, sales: u32) {
    let shelf = shelf(sales);
    let sell = |index: u32| {
        let line =
            SoldLine { item: ItemId(index), quantity: Quantity::ONE, cost: price(), condition: domain::Condition::New };
        let number = OrderNumber(u64::from(index) * 26 + 1);
        Op::Sell(Sale {
            order: order(index),
            number,
            buyer: Buyer::default(),
            lines: vec![line],
            at_ms: AT_MS,
            terms: None,
            taxes: None,
        })
    };
    let ops: Vec<Op> = (0..sales).map(sell).collect();
    let inputs = bencher.counter(ItemsCount::new(sales)).with_inputs(|| (shelf.clone(), ops.clone()));
    inputs.bench_values(|(mut shelf, ops)| {
        (1..).zip(ops).for_each(|(seq, op)| shelf.apply(OTHER, seq, op));
        shelf
    });
}

/// Decides a transfer request. A customer waits for this when another replica has run out of units.
#[divan::bench]
fn grant_rights(bencher: Bencher<'_, '_>) {
    let shelf = shelf(1);
    let at_least = UNITS / 2 + 1;
    let request = TransferRequest { item: ItemId(0), to: OTHER, at_least, mode: TransferMode::Sale };
    bencher.counter(ItemsCount::new(1_u32)).bench(|| black_box(&shelf).grant(black_box(&request)));
}

/// Checks that no own units are below zero. This runs for every book of a batch before each commit, in production too.
#[divan::bench(args = BATCHES)]
fn check_before_a_commit(bencher: Bencher<'_, '_>, books: u32) {
    let shelf = shelf(books);
    bencher.counter(ItemsCount::new(books)).bench(|| black_box(&shelf).check());
}
