//! The customers of a run.
//!
//! A customer who gets no definite answer repeats the request with the same key. Half of the customers are regulars: they
//! stay with one frontend and buy titles with a large stock, so that each frontend always has a customer that it can serve.
//! The others also buy scarce titles, and switch to the other frontend when theirs does not answer.

use crate::clerk::{self, CLERK, Clerk};
use crate::error::ChaosError;
use crate::fault::Replica;
use crate::ledger::{Answer, Who};
use crate::run_context::{Asker, RunContext};
use crate::wares;
use rand::rngs::StdRng;
use rand::{RngExt as _, SeedableRng as _};
use std::ops::Range;
use std::time::{Duration, Instant};
use uuid::Uuid;

pub(crate) const CUSTOMERS: u32 = 12;
/// Pause between two purchases.
const PURCHASE_PAUSE_MS: Range<u64> = 20..60;
/// Pause before a request is repeated.
pub(crate) const PAUSES_MS: Range<u64> = 80..250;
/// Maximum time for one purchase before the customer begins another. The first is tried again when the shop closes.
pub(crate) const INSISTS: Duration = Duration::from_secs(20);
/// Maximum "not now" answers to one purchase before the customer begins another: the units may be on a replica that is out
/// of reach.
const MAX_NOT_NOW: u32 = 3;
/// Maximum time for a customer to finish when the shop closes.
pub(crate) const FINISHES: Duration = Duration::from_secs(10);

/// A purchase without a definite answer.
#[derive(Clone, Copy)]
struct PendingPurchase {
    item: u32,
    quantity: u32,
    key: Uuid,
}

struct Customer {
    run_context: RunContext,
    asker: Asker,
    number: u32,
    at: Replica,
    roams: bool,
    random: StdRng,
}

/// Runs customer `number` of the run with this seed until the shop closes. Number [`CLERK`] needs a session.
pub(crate) async fn shops(
    run_context: RunContext,
    number: u32,
    seed: u64,
    clerk: Option<Clerk>,
) -> Result<(), ChaosError> {
    let asker = Asker::new(run_context.clone(), Who::Customer(number))?.with_clerk(clerk);
    let random = StdRng::seed_from_u64(seed ^ (u64::from(number) << 32));
    let at = Replica::FRONTENDS[(number % 2) as usize];
    let mut customer = Customer { run_context, asker, number, at, roams: !wares::is_a_regular(number), random };
    let mut open = Vec::new();
    while !customer.run_context.is_closing() {
        if let Some(left) = customer.make_purchase().await {
            open.push(left);
        }
        customer.pause(PURCHASE_PAUSE_MS).await;
    }
    let until = Instant::now() + FINISHES;
    customer.roams = true;
    for left in open {
        if Instant::now() > until {
            break;
        }
        customer.buy_until_answered(left, until).await;
    }
    Ok(())
}

impl Customer {
    /// Makes one purchase, sometimes followed by a repeated request or a lookup. Returns the purchase if it got no definite
    /// answer.
    async fn make_purchase(&mut self) -> Option<PendingPurchase> {
        let (item, quantity) = wares::wish(self.number, &mut self.random);
        let is_clerk = self.number == CLERK;
        let key = if is_clerk { clerk::key(self.random.random()) } else { Uuid::from_u128(self.random.random()) };
        let wish = PendingPurchase { item, quantity, key };
        match self.buy_until_answered(wish, Instant::now() + INSISTS).await {
            Some(Answer::Bought { .. }) => {
                if self.random.random_bool(0.1) {
                    let of = if self.roams { self.at.peer() } else { self.at };
                    self.asker.buys(of, item, quantity, wish.key).await;
                }
                // The desk's session does not remember what it has seen, so no promise covers the clerk's lookups.
                if !is_clerk && self.random.random_bool(0.5) {
                    self.asker.looks_up(self.at, item).await;
                }
                None
            }
            Some(Answer::No { status: 404, .. }) => {
                if wares::is_delivered(item) {
                    // Sending fails only when the operator's task has ended; then there are no deliveries.
                    let _ = self.run_context.sold_out.send(item);
                }
                None
            }
            Some(_) => None,
            None => {
                if wares::is_delivered(item) {
                    // The remaining units may be on a replica that is out of reach.
                    let _ = self.run_context.sold_out.send(item);
                }
                Some(wish)
            }
        }
    }

    /// Repeats a purchase until there is a definite answer. Returns nothing if there is none in time.
    async fn buy_until_answered(&mut self, wish: PendingPurchase, until: Instant) -> Option<Answer> {
        let (mut closes, mut not_now) = (None, 0);
        loop {
            let answer = self.asker.buys(self.at, wish.item, wish.quantity, wish.key).await;
            match answer {
                Answer::Bought { .. } | Answer::No { .. } => return Some(answer),
                Answer::NotNow { .. } => not_now += 1,
                _ => {}
            }
            if self.run_context.is_closing() {
                // Before the run ends, the customer asks any frontend for the result.
                self.roams = true;
                closes.get_or_insert_with(|| Instant::now() + FINISHES);
            }
            if not_now >= MAX_NOT_NOW || Instant::now() > closes.unwrap_or(until) {
                return None;
            }
            if self.roams {
                self.at = self.at.peer();
            }
            self.pause(PAUSES_MS).await;
        }
    }

    async fn pause(&mut self, range: Range<u64>) {
        // Simulates the customer's think time; it does not wait for an event.
        tokio::time::sleep(Duration::from_millis(self.random.random_range(range))).await;
    }
}
