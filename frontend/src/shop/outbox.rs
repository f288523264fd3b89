//! Does the tasks of orders: mails, documents, restocking and erasure. `order_rules::tasks` decides which are open.
//!
//! A task is done first and recorded afterwards. After a crash in between it is done again, with the same Message-ID or
//! idempotency key.

mod mail_queue;

pub(crate) use mail_queue::retry_mails;

use crate::shop::{Shop, documents, mails};
use domain::event::{EventKind, Return};
use domain::order::Order;
use domain::{OperatorName, Problem};
use futures::future::join_all;
use order_rules::events::EventRequest;
use order_rules::tasks::{Task, tasks};
use std::sync::Arc;
use std::time::Duration;

/// Pause when no task is due, or all have failed.
const POLL_INTERVAL: Duration = Duration::from_secs(1);

/// Leases and does tasks as long as the frontend runs.
pub(crate) async fn keep_working(shop: Arc<Shop>) {
    tokio::spawn(mail_queue::keep_sending(Arc::clone(&shop)));
    tokio::spawn(mail_queue::follow_settings(Arc::clone(&shop)));
    loop {
        tokio::time::sleep(POLL_INTERVAL).await;
        while do_due_tasks(&shop).await {}
    }
}

/// Returns whether a task succeeded.
async fn do_due_tasks(shop: &Shop) -> bool {
    let leased = shop.checkout.orders().lease_tasks().await;
    if leased.is_empty() {
        return false;
    }
    // Another frontend may have changed the letterhead a moment ago.
    shop.settings.refresh().await;
    let attempts: Vec<_> = leased.iter().map(|(order, task)| attempt(shop, order, *task)).collect();
    join_all(attempts).await.contains(&true)
}

/// Issues documents and restocks returns at once, so that the next page shows them. The outbox repeats what fails.
pub(crate) async fn settle(shop: &Shop, order: &Order) {
    for (task, _) in tasks(order) {
        if matches!(task, Task::Issue(_) | Task::Restock(_)) {
            attempt(shop, order, task).await;
        }
    }
}

async fn attempt(shop: &Shop, order: &Order, task: Task) -> bool {
    let done = perform(shop, order, task).await;
    if let Err(problem) = &done {
        tracing::warn!(number = %order.number, ?task, why = %problem, "a task of an order failed; it is tried again");
    }
    done.is_ok()
}

/// Does a task at once and records it. Returns the order.
pub(crate) async fn perform(shop: &Shop, order: &Order, task: Task) -> Result<Order, Problem> {
    let done = match task {
        Task::Issue(_) => return documents::issue(shop, order).await,
        Task::Mail(mail) => EventKind::Mailed(mail, mails::send_order_mail(shop, order, mail).await?),
        Task::Restock(one) => restock(shop, order, one).await.map(|()| EventKind::Restocked(one))?,
        Task::Erase => shop.lookups.forget(order).await.map(|()| EventKind::Erased)?,
        Task::EraseInvoiceAddress => EventKind::InvoiceAddressErased,
    };
    record(shop, order, done).await
}

async fn record(shop: &Shop, order: &Order, event: EventKind) -> Result<Order, Problem> {
    shop.checkout.orders().record(order.number, EventRequest::Record(event, OperatorName::default())).await
}

async fn restock(shop: &Shop, order: &Order, one: Return) -> Result<(), Problem> {
    let key = format!("return-{}-{}-{}", order.id.without_secret(), one.item, one.before);
    let key = key.parse().expect("it is short and visible");
    let event = order.events.iter().find(|event| event.kind == EventKind::Returned(one));
    let by = event.map(|event| event.by.clone()).unwrap_or_default();
    match shop.browse.catalogs().add_units(one.item, one.quantity.units().into(), Some(&key), &by).await {
        // A disconnected replica recorded this return with another quantity, and that one is in stock.
        Err(problem) if problem.kind != "other-use" => Err(problem),
        _ => Ok(()),
    }
}
