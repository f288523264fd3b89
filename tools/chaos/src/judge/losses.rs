//! After a loss, the shop promises only what it knows. Every title has one copy, and an order is known by its customer's address.

use super::Verdict;
use domain::Fulfilment;
use domain::booking::{Direction, Method};
use serde::Deserialize;
use std::collections::{BTreeMap, BTreeSet};

pub(crate) const CARD_CENTS: u64 = 1_500;

/// What has really happened in one shop, and what the shop has said.
#[derive(Debug, Default)]
pub(crate) struct LossRecord {
    pub(crate) titles: Vec<String>,
    /// The IDs that the shop has given to them.
    pub(crate) items: Vec<u64>,
    /// The codes of the gift cards.
    pub(crate) cards: Vec<String>,
    pub(crate) card_of_order: BTreeMap<String, String>,
    pub(crate) purchases: Vec<Purchase>,
    pub(crate) shipments: Vec<Shipment>,
    pub(crate) cancellations: BTreeSet<String>,
    pub(crate) losses: u64,
    /// All orders of the shop before and after each check, and at the end.
    pub(crate) inspections: Vec<Vec<ShopOrder>>,
    pub(crate) final_books: Vec<ShopBook>,
}

/// An order that the shop has accepted.
#[derive(Debug)]
pub(crate) struct Purchase {
    pub(crate) email: String,
    pub(crate) title: String,
    pub(crate) is_waiting: bool,
    /// The number of shipments before the customer sent the order.
    pub(crate) shipped_before: usize,
}

#[derive(Debug)]
pub(crate) struct Shipment {
    pub(crate) email: String,
    pub(crate) title: String,
}

#[derive(Debug, Deserialize)]
pub(crate) struct ShopOrder {
    pub(crate) number: u64,
    pub(crate) fulfilment: Fulfilment,
    is_waiting: bool,
    customer: Option<Contact>,
    lines: Vec<Titled>,
    payments: Vec<Payment>,
}

#[derive(Debug, Deserialize)]
struct Contact {
    email: String,
}

#[derive(Debug, Deserialize)]
pub(crate) struct Titled {
    pub(crate) title: String,
}

#[derive(Debug, Deserialize)]
struct Payment {
    direction: Direction,
    amount_cents: u64,
    method: Option<Method>,
}

#[derive(Debug, Deserialize)]
pub(crate) struct ShopBook {
    pub(crate) item: u64,
    pub(crate) details: Titled,
    available: u64,
    is_archived: bool,
}

impl ShopOrder {
    pub(crate) fn email(&self) -> &str {
        self.customer.as_ref().map_or("", |customer| &customer.email)
    }

    pub(crate) fn title(&self) -> &str {
        self.lines.first().map_or("", |line| &line.title)
    }

    pub(crate) fn has_copy(&self) -> bool {
        self.fulfilment != Fulfilment::Cancelled && !self.is_waiting
    }

    /// What a card has paid for it, unless it is cancelled.
    fn card_cents(&self) -> u64 {
        let by_card =
            |payment: &&Payment| payment.method == Some(Method::GiftCard) && payment.direction == Direction::Payment;
        let cents = self.payments.iter().filter(by_card).map(|payment| payment.amount_cents).sum();
        if self.fulfilment == Fulfilment::Cancelled { 0 } else { cents }
    }
}

impl LossRecord {
    pub(crate) fn copies_on_shelf(&self, title: &str) -> u64 {
        u64::from(self.shipments.iter().all(|shipment| shipment.title != title))
    }

    fn final_orders(&self) -> &[ShopOrder] {
        self.inspections.last().map_or(&[], Vec::as_slice)
    }

    /// The customers who have received each title, or have the shop's word for it at the end.
    fn owners(&self) -> BTreeMap<&str, BTreeSet<&str>> {
        let shipped = self.shipments.iter().map(|shipment| (shipment.title.as_str(), shipment.email.as_str()));
        let confirmed =
            self.final_orders().iter().filter(|order| order.has_copy()).map(|order| (order.title(), order.email()));
        let mut owners: BTreeMap<_, BTreeSet<_>> = BTreeMap::new();
        for (title, email) in shipped.chain(confirmed) {
            owners.entry(title).or_default().insert(email);
        }
        owners
    }

    fn double_sales(&self) -> Vec<String> {
        let was_gone = |purchase: &&Purchase| {
            !purchase.is_waiting
                && self.shipments[..purchase.shipped_before].iter().any(|shipment| shipment.title == purchase.title)
        };
        let late = self
            .purchases
            .iter()
            .filter(was_gone)
            .map(|purchase| format!("{} was confirmed after it was shipped", purchase.title));
        let shared = self.owners().into_iter().filter(|(_, owners)| owners.len() > 1);
        late.chain(shared.map(|(title, owners)| format!("{title} belongs to {owners:?}"))).collect()
    }

    /// The confirmed orders that have survived, but have lost their copy or have another book.
    fn robbed_buyers(&self) -> Vec<String> {
        let kept = self
            .purchases
            .iter()
            .filter(|purchase| !purchase.is_waiting && !self.cancellations.contains(&purchase.email));
        let titles: BTreeMap<&str, &str> =
            kept.map(|purchase| (purchase.email.as_str(), purchase.title.as_str())).collect();
        let is_robbed = |order: &&ShopOrder| {
            titles.get(order.email()).is_some_and(|title| !order.has_copy() || order.title() != *title)
        };
        self.final_orders().iter().filter(is_robbed).map(|order| format!("{order:?}")).collect()
    }

    fn overdrawn_cards(&self) -> Vec<String> {
        let overdrawn = |orders: &Vec<ShopOrder>| {
            let mut spent: BTreeMap<&String, u64> = BTreeMap::new();
            for order in orders {
                if let Some(card) = self.card_of_order.get(order.email()) {
                    *spent.entry(card).or_default() += order.card_cents();
                }
            }
            spent.retain(|_, cents| *cents > CARD_CENTS);
            Vec::from_iter(spent.iter().map(|(card, cents)| format!("{card} has paid {cents} cents")))
        };
        self.inspections.iter().flat_map(overdrawn).collect()
    }

    /// The titles of which the shop offers another number of copies than it really has left.
    fn wrong_stock(&self) -> Vec<String> {
        let owners = self.owners();
        let is_wrong =
            |book: &&ShopBook| book.available != u64::from(!owners.contains_key(book.details.title.as_str()));
        let books =
            self.final_books.iter().filter(|book| !book.is_archived && self.titles.contains(&book.details.title));
        books.filter(is_wrong).map(|book| format!("{book:?}")).collect()
    }
}

pub(crate) fn judge(records: &[LossRecord]) -> Verdict {
    let breaches = |find: fn(&LossRecord) -> Vec<String>| Vec::from_iter(records.iter().flat_map(find));
    let total = |count: fn(&LossRecord) -> usize| records.iter().map(count).sum::<usize>() as u64;
    let orders = total(|record| record.purchases.len());
    let titles = total(|record| record.titles.len());
    let card_orders = total(|record| record.final_orders().iter().filter(|order| order.card_cents() > 0).count());
    let mut verdict = Verdict::default();
    verdict.check("No copy is confirmed twice", &breaches(LossRecord::double_sales), format!("{titles} copies"));
    verdict.check("A confirmed order keeps its book", &breaches(LossRecord::robbed_buyers), format!("{orders} orders"));
    verdict.check(
        "No card pays more than its value",
        &breaches(LossRecord::overdrawn_cards),
        format!("{card_orders} orders"),
    );
    verdict.check("Every copy that is left is on sale", &breaches(LossRecord::wrong_stock), format!("{titles} titles"));
    verdict.count("losses", records.iter().map(|record| record.losses).sum());
    verdict.count(
        "orders that had to wait",
        total(|record| record.purchases.iter().filter(|order| order.is_waiting).count()),
    );
    verdict.count("orders shipped", total(|record| record.shipments.len()));
    verdict.count("orders cancelled", total(|record| record.cancellations.len()));
    verdict.count("surviving orders that a card has paid for", card_orders);
    verdict
}
