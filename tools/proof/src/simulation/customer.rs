//! A simulated customer: buys with a key for each purchase, retries with the same key after an uncertain answer, and checks
//! the books that it bought.

use super::world::World;
use domain::item::Versions;
use domain::order::{Purchase, Receipt};
use domain::sale::{Basket, Line, Refused};
use domain::{Buyer, ItemId, OrderId, Shortfall};
use order_rules::buying::PurchaseError;
use std::collections::BTreeMap;
use std::rc::Rc;
use uuid::Uuid;

pub(super) const BOOKS: u32 = 3;

/// The versions of each book that a session has seen.
type Seen = BTreeMap<ItemId, Versions>;

/// Buys and looks at books until the task is dropped.
pub(super) async fn shop(world: Rc<World>, number: u64) {
    let mut seen = Seen::new();
    for purchase in 0..=u128::MAX {
        let pause = world.pause(20, 500);
        world.executor.sleep(pause).await;
        let frontend = world.frontends[usize::try_from(world.pick(2)).unwrap_or(0)].clone();
        if world.chance(300) {
            let item = ItemId(u32::try_from(world.pick(BOOKS.into())).unwrap_or(0));
            look(&world, &frontend, item, &mut seen).await;
            continue;
        }
        let order = OrderId(Uuid::from_u128(u128::from(number) << 64 | purchase));
        buy(&world, number, Purchase::new(order, Buyer::default(), basket(&world)), &mut seen).await;
    }
}

fn basket(world: &World) -> Basket {
    let lines: BTreeMap<u32, u64> = (0..=world.pick(6) / 5)
        .map(|_| (u32::try_from(world.pick(BOOKS.into())).unwrap_or(0), 1 + world.pick(8) / 7))
        .collect();
    let line = |(item, units): (u32, u64)| Line { item: ItemId(item), quantity: units.try_into().expect("one or two") };
    Basket::try_from(lines.into_iter().map(line).collect::<Vec<_>>()).expect("a book is named once")
}

pub(super) async fn buy(world: &Rc<World>, number: u64, purchase: Purchase, seen: &mut Seen) {
    let order = purchase.order;
    // Half of the customers retry at the same frontend, the others at the other one.
    let stays = number.is_multiple_of(2);
    let mut doubted = false;
    for attempt in 0..6 {
        let frontend = world.frontends[if stays { 0 } else { attempt % world.frontends.len() }].clone();
        let bought = frontend.buy(world, &purchase).await;
        world.say("customer", || format!("{order} {} -> {}", lines(&purchase.basket), describe(&bought)));
        // A frontend does not know the unanswered requests of the other frontend.
        if (stays || !doubted) && !matches!(bought, Ok(_) | Err(PurchaseError::Uncertain(_))) {
            world.auditor.borrow_mut().refused(order);
        }
        match bought {
            Ok(receipt) => {
                if doubted {
                    world.reach("an answer that was lost was given again");
                }
                check_receipt(world, &purchase, &receipt, seen);
                return look_at(world, &frontend, &receipt, seen).await;
            }
            Err(PurchaseError::Uncertain(_)) => {
                doubted = true;
                world.reach("a customer got an uncertain answer");
                let pause = world.pause(100, 800);
                world.executor.sleep(pause).await;
            }
            Err(PurchaseError::Refused(Refused::OtherBasket { .. })) => {
                return world.breach(format!("order {order} is known with another basket"));
            }
            Err(PurchaseError::Refused(Refused::Short { lines })) => {
                return short(world, &purchase.basket, &lines);
            }
            Err(PurchaseError::Refused(_) | PurchaseError::Unreachable(_) | PurchaseError::OverLimit(_)) => return,
        }
    }
}

/// Checks a refusal for lack of units: it names lines of the basket, each with fewer units left than wanted.
fn short(world: &World, basket: &Basket, short: &[Shortfall]) {
    let wrong = |one: &&Shortfall| {
        let line = Line { item: one.item, quantity: one.requested };
        let enough = one.left.is_some_and(|left| left >= one.requested.units().into());
        enough || !basket.lines().contains(&line)
    };
    if let Some(wrong) = short.iter().find(wrong) {
        world.breach(format!("{wrong:?} is no shortfall of {}", lines(basket)));
    }
    if short.iter().any(|one| one.left == Some(0)) {
        world.reach("a book was sold out");
    }
    if short.len() > 1 {
        world.reach("a basket fell short of several lines");
    }
}

fn check_receipt(world: &World, purchase: &Purchase, receipt: &Receipt, seen: &mut Seen) {
    let requested = purchase.basket.lines().iter().map(|line| (line.item, line.quantity));
    if receipt.order.id != purchase.order || !receipt.order.lines.iter().map(|l| (l.item, l.quantity)).eq(requested) {
        world.breach(format!("order {} was answered with {:?}", purchase.order, receipt.order));
    }
    if receipt.order.lines.len() > 1 {
        world.reach("a basket of several lines was sold");
    }
    if receipt.copies > 1 {
        world.reach("an order had two copies when its buyer was told");
    }
    world.auditor.borrow_mut().record_confirmed(&receipt.order);
    for state in &receipt.items {
        let versions = seen.entry(state.id).or_default();
        for (actor, seq) in state.versions() {
            let highest = versions.entry(actor).or_default();
            *highest = seq.max(*highest);
        }
    }
}

/// Checks that the books shown after a purchase include the sale.
async fn look_at(world: &Rc<World>, frontend: &Rc<super::frontend::FrontendNode>, receipt: &Receipt, seen: &mut Seen) {
    let at = receipt.order.sale;
    // If two catalogs sold the order, its recorded sale may be the other catalog's. Then this answer does not include it.
    let this = |state: &&domain::ItemState| state.parts.get(&at.actor).is_some_and(|part| part.seq >= at.seq);
    for item in receipt.items.iter().filter(this).map(|state| state.id) {
        let Some(state) = look(world, frontend, item, seen).await else { continue };
        if state.parts.get(&at.actor).is_none_or(|part| part.seq < at.seq) {
            world.breach(format!("order {} is not in what its buyer is shown of item {item}", receipt.order.id));
        }
    }
}

async fn look(
    world: &Rc<World>,
    frontend: &Rc<super::frontend::FrontendNode>,
    item: ItemId,
    seen: &mut Seen,
) -> Option<domain::ItemState> {
    let versions = seen.entry(item).or_default().clone();
    let state = frontend.look(world, item, &versions).await?;
    let now = state.versions();
    if versions.iter().any(|(actor, seq)| now.get(actor).is_none_or(|shown| shown < seq)) {
        world.breach(format!("a session saw item {item} go back in time"));
    }
    seen.insert(item, now);
    Some(state)
}

fn lines(basket: &Basket) -> String {
    let line = |line: &Line| format!("{}x{}", line.quantity.units(), line.item);
    basket.lines().iter().map(line).collect::<Vec<_>>().join("+")
}

fn describe(bought: &Result<Receipt, PurchaseError>) -> String {
    match bought {
        Ok(receipt) => format!("order {} by {:?}, {} copies", receipt.order.number, receipt.order.sale, receipt.copies),
        Err(error) => format!("{error:?}"),
    }
}
