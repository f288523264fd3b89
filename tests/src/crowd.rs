//! Many concurrent customers, who record every answer.

use crate::{Answer, Bought, Cluster, Customer, wait_until};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::time::Duration;
use tokio::task::JoinSet;

/// Customers who buy until [`Crowd::stop`] is called.
#[derive(Debug)]
pub struct Crowd {
    customers: JoinSet<Ledger>,
    bought: Arc<AtomicUsize>,
    closing: Arc<AtomicBool>,
}

/// All answers that the customers got.
#[derive(Clone, Debug, Default)]
pub struct Ledger {
    /// Every confirmed order.
    pub bought: Vec<Bought>,
    /// All other answers, and the requests without an answer.
    pub refused: Vec<Answer>,
}

impl Crowd {
    /// Starts `customers`, who buy single units of `items` in turn, each starting at a different one.
    pub fn start(shop: &Cluster, customers: usize, items: &[u32]) -> Self {
        Self::start_with((0..customers).map(|_| shop.customer()), items)
    }

    /// Like [`Self::start`], with these customers.
    pub fn start_with(customers: impl IntoIterator<Item = Customer>, items: &[u32]) -> Self {
        let (bought, closing) = (Arc::<AtomicUsize>::default(), Arc::<AtomicBool>::default());
        let mut set = JoinSet::new();
        for (nth, customer) in customers.into_iter().enumerate() {
            let items = items.to_vec();
            let (bought, closing) = (bought.clone(), closing.clone());
            set.spawn(async move { buy_until_closed(customer, &items, nth, &bought, &closing).await });
        }
        Self { customers: set, bought, closing }
    }

    /// Waits until `more` further orders have been confirmed.
    pub async fn buys(&self, more: usize) {
        let target = self.bought.load(Ordering::Relaxed) + more;
        wait_until(Duration::from_secs(30), &format!("{more} more orders"), async || {
            let bought = self.bought.load(Ordering::Relaxed);
            if bought >= target { Ok(()) } else { Err(format!("{} are missing", target - bought)) }
        })
        .await;
    }

    /// Waits until all customers have finished their current purchase, and returns their answers.
    pub async fn stop(self) -> Ledger {
        self.closing.store(true, Ordering::Relaxed);
        let mut all = Ledger::default();
        for ledger in self.customers.join_all().await {
            all.bought.extend(ledger.bought);
            all.refused.extend(ledger.refused);
        }
        all
    }
}

impl Ledger {
    /// Fails if any purchase was refused.
    #[track_caller]
    pub fn has_no_refusals(&self) {
        let first: Vec<String> = self.refused.iter().take(5).map(ToString::to_string).collect();
        let (refused, bought) = (self.refused.len(), self.bought.len());
        assert!(refused == 0, "{refused} requests failed beside {bought} orders; first {first:#?}");
    }
}

async fn buy_until_closed(
    customer: Customer,
    items: &[u32],
    nth: usize,
    bought: &AtomicUsize,
    closing: &AtomicBool,
) -> Ledger {
    let mut ledger = Ledger::default();
    for item in items.iter().cycle().skip(nth) {
        if closing.load(Ordering::Relaxed) {
            break;
        }
        match customer.buys(*item, 1).await {
            Ok(order) => {
                ledger.bought.push(order);
                bought.fetch_add(1, Ordering::Relaxed);
            }
            Err(answer) => ledger.refused.push(answer),
        }
    }
    ledger
}
