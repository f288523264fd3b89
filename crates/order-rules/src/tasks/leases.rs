//! The leases by which an order replica keeps frontends from doing the same task.
//!
//! A due task is *offered* to one frontend for a short time. A mail can take minutes, so the attempt that sends it *claims* it,
//! and renews the claim until it is done. A crashed frontend therefore holds up a mail for seconds only. A mail that failed is
//! *deferred*. A restart forgets all leases, which can repeat a task but loses none.
//!
//! Times are durations since any fixed moment.

use super::Task;
use domain::OrderId;
use domain::customer::SealedCustomer;
use domain::order::Order;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::time::Duration;

/// The duration of an offer and of a claim. It is also the delay before a failed task is tried again, unless it is deferred.
const LEASE: Duration = Duration::from_secs(15);
/// The duration of the first offer of [`Task::CollectRound`], and of the longest. Each takes twice as long as the one before, because
/// providers limit the number of reads. The order's page asks the provider at once.
const FIRST_ROUND_LEASE: Duration = Duration::from_mins(10);
const LONGEST_ROUND_LEASE: Duration = Duration::from_hours(2);
/// Time between two renewals of a claim. One of them may get lost.
pub const RENEWAL_INTERVAL: Duration = Duration::from_secs(4);

/// Maximum mails of one queue that a lease offers.
pub const MAX_MAILS: usize = 64;

/// What a task needs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TaskOrder {
    pub order: Order,
    /// The order's customer, if the replica has their data.
    pub customer: Option<SealedCustomer>,
}

/// The claim of one attempt to a task.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Claim {
    pub order: OrderId,
    pub task: Task,
    /// A random number that identifies the attempt.
    pub attempt: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum LeaseRequest {
    /// Begin or renew a claim.
    Claim(Claim),
    /// End a claim, and offer its task again after this many milliseconds.
    Defer(Claim, u64),
    /// Offer all tasks again that are not claimed.
    Resume,
}

#[derive(Clone, Copy, Debug)]
enum Lease {
    Offer { duration: Duration },
    Claim { attempt: u64 },
    Deferral,
}

/// Leases, each with its end.
#[derive(Debug, Default)]
pub struct Leases(BTreeMap<(OrderId, Task), (Lease, Duration)>);

impl Leases {
    /// Forgets the leases that have ended, unless the next offer follows from them.
    pub fn expire(&mut self, now: Duration) {
        self.0.retain(|(_, task), (_, end)| {
            now < *end || *task == Task::CollectRound && now < *end + LONGEST_ROUND_LEASE
        });
    }

    /// Offers at most `limit` of these tasks that have no lease.
    pub fn offer(&mut self, due: Vec<(OrderId, Task)>, limit: usize, now: Duration) -> Vec<(OrderId, Task)> {
        let free: Vec<_> = due.into_iter().filter(|key| self.lease(*key, now).is_none()).take(limit).collect();
        for key in &free {
            let duration = match (key.1, self.0.get(key)) {
                (Task::CollectRound, Some((Lease::Offer { duration }, _))) => LONGEST_ROUND_LEASE.min(*duration * 2),
                (Task::CollectRound, _) => FIRST_ROUND_LEASE,
                _ => LEASE,
            };
            self.0.insert(*key, (Lease::Offer { duration }, now + duration));
        }
        free
    }

    /// Returns whether the request is granted.
    pub fn apply(&mut self, request: LeaseRequest, now: Duration) -> bool {
        let (claim, lease, duration) = match request {
            LeaseRequest::Claim(claim) => (claim, Lease::Claim { attempt: claim.attempt }, LEASE),
            LeaseRequest::Defer(claim, delay_ms) => (claim, Lease::Deferral, Duration::from_millis(delay_ms)),
            LeaseRequest::Resume => {
                self.0.retain(|_, (lease, _)| matches!(lease, Lease::Claim { .. }));
                return true;
            }
        };
        let key = (claim.order, claim.task);
        let is_granted = match self.lease(key, now) {
            // Each replica makes its own offers, so the attempt may have got the task from another one.
            None | Some(Lease::Offer { .. }) => true,
            Some(Lease::Claim { attempt }) => attempt == claim.attempt,
            Some(Lease::Deferral) => false,
        };
        if is_granted {
            self.0.insert(key, (lease, now + duration));
        }
        is_granted
    }

    fn lease(&self, key: (OrderId, Task), now: Duration) -> Option<Lease> {
        self.0.get(&key).filter(|(_, end)| now < *end).map(|(lease, _)| *lease)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use domain::event::Mail;
    use uuid::Uuid;

    fn claim(order: u128, attempt: u64) -> Claim {
        Claim { order: OrderId(Uuid::from_u128(order)), task: Task::Mail(Mail::Received), attempt }
    }

    /// Returns the order whose mail is offered, if those of orders 1 and 2 are due.
    fn offer(leases: &mut Leases, now: Duration) -> Option<u128> {
        let due = [1, 2].map(|order| (claim(order, 0).order, claim(order, 0).task));
        leases.offer(due.into(), 1, now).first().map(|(order, _)| order.0.as_u128())
    }

    #[test]
    fn a_renewed_claim_outlasts_a_slow_server_and_ends_after_a_crash() {
        let mut leases = Leases::default();
        let mut now = Duration::ZERO;
        while now < Duration::from_mins(30) {
            assert!(leases.apply(LeaseRequest::Claim(claim(1, 7)), now));
            now += 2 * RENEWAL_INTERVAL;
            assert_ne!(offer(&mut leases, now), Some(1));
            assert!(!leases.apply(LeaseRequest::Claim(claim(1, 8)), now));
        }
        assert_eq!(offer(&mut leases, now + LEASE), Some(1));
    }

    #[test]
    fn a_deferred_mail_waits_and_lets_others_pass() {
        let mut leases = Leases::default();
        assert_eq!(offer(&mut leases, Duration::ZERO), Some(1));
        assert!(leases.apply(LeaseRequest::Defer(claim(1, 7), 100_000), Duration::ZERO));
        assert!(!leases.apply(LeaseRequest::Claim(claim(1, 7)), Duration::ZERO), "a late renewal");
        let offers = [0, 99, 100].map(|seconds| offer(&mut leases, Duration::from_secs(seconds)));
        assert_eq!(offers, [Some(2), Some(2), Some(1)]);
    }

    #[test]
    fn resuming_ends_deferrals_but_no_claim() {
        let mut leases = Leases::default();
        for request in [LeaseRequest::Claim(claim(1, 7)), LeaseRequest::Defer(claim(2, 8), 600), LeaseRequest::Resume] {
            assert!(leases.apply(request, Duration::ZERO));
        }
        assert_eq!([(); 2].map(|()| offer(&mut leases, Duration::ZERO)), [Some(2), None]);
    }

    #[test]
    fn an_unpaid_special_order_is_read_at_growing_intervals() {
        let mut leases = Leases::default();
        let task = (OrderId(Uuid::from_u128(1)), Task::CollectRound);
        let is_offered = |minute: &u64| {
            leases.expire(Duration::from_mins(*minute));
            !leases.offer(vec![task], 1, Duration::from_mins(*minute)).is_empty()
        };
        let minutes: Vec<u64> = (0..7 * 24 * 60).filter(is_offered).collect();
        assert_eq!(minutes[..7], [0, 10, 30, 70, 150, 270, 390]);
        assert_eq!(minutes.len(), 87);
    }
}
