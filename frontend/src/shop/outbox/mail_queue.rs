//! Sends the mails of orders, apart from their other tasks: a mail server can take minutes, or fail for days.

use super::{POLL_INTERVAL, record};
use crate::shop::Shop;
use crate::shop::mails::{ConnectionPermit, Failure, OrderMail, Verdict, prepare_order_mail};
use domain::Problem;
use domain::event::{EventKind, Mail, MailOutcome};
use domain::order::Order;
use order_rules::tasks::Task;
use order_rules::tasks::leases::{Claim, LeaseRequest, RENEWAL_INTERVAL};
use serve::clock;
use std::convert::Infallible;
use std::sync::Arc;
use tokio::time::sleep;
use uuid::Uuid;

/// Leases and sends mails as long as the frontend runs.
pub(super) async fn keep_sending(shop: Arc<Shop>) {
    loop {
        sleep(POLL_INTERVAL).await;
        while !shop.mailer.is_paused() && start_due_mails(&shop).await {}
    }
}

/// Tries all waiting mails again whenever the settings have changed, at any frontend.
pub(super) async fn follow_settings(shop: Arc<Shop>) {
    let mut last = shop.settings.current();
    loop {
        sleep(POLL_INTERVAL).await;
        let current = shop.settings.current();
        if current != last {
            retry_mails(&shop).await;
        }
        last = current;
    }
}

/// Ends the server's pause and the delays of all mails.
pub(crate) async fn retry_mails(shop: &Shop) {
    shop.mailer.resume();
    shop.checkout.orders().change_mail_leases(LeaseRequest::Resume).await;
}

/// Returns whether a mail was due.
async fn start_due_mails(shop: &Arc<Shop>) -> bool {
    let leased = shop.checkout.orders().lease_mails().await;
    if leased.is_empty() {
        return false;
    }
    // Another frontend may have got a mail server a moment ago.
    shop.settings.refresh().await;
    for (order, task) in leased {
        let Task::Mail(mail) = task else { continue };
        let permit = shop.mailer.permit().await;
        if shop.mailer.is_paused() {
            break;
        }
        tokio::spawn(claim_and_send(Arc::clone(shop), order, mail, permit));
    }
    true
}

async fn claim_and_send(shop: Arc<Shop>, order: Order, mail: Mail, permit: ConnectionPermit) {
    let orders = shop.checkout.orders();
    let claim = Claim { order: order.id, task: Task::Mail(mail), attempt: Uuid::new_v4().as_u64_pair().1 };
    let Some(order) = orders.claim_mail(order, claim).await else { return };
    let result = tokio::select! {
        result = Box::pin(send_and_record(&shop, &order, mail, &permit)) => result,
        never = keep_claim(&shop, claim) => match never {},
    };
    match result {
        Ok(Verdict::Done(_)) => (),
        Ok(Verdict::Retry { delay_ms }) => orders.change_mail_leases(LeaseRequest::Defer(claim, delay_ms)).await,
        Err(error) => tracing::warn!(number = %order.number, ?mail, %error, "a mail failed; it is tried again"),
    }
}

async fn keep_claim(shop: &Shop, claim: Claim) -> Infallible {
    loop {
        sleep(RENEWAL_INTERVAL).await;
        shop.checkout.orders().change_mail_leases(LeaseRequest::Claim(claim)).await;
    }
}

async fn send_and_record(
    shop: &Shop,
    order: &Order,
    mail: Mail,
    permit: &ConnectionPermit,
) -> Result<Verdict, Problem> {
    let mailer = &shop.mailer;
    let verdict = match prepare_order_mail(shop, order, mail).await? {
        OrderMail::Unsendable(outcome) => Verdict::Done(outcome),
        OrderMail::Ready { letter, to } if mailer.limits.take_order_mail(&to, mail, clock::now_ms()).is_err() => {
            mailer.record(&letter.id, Some(order.number), Err(Failure::RecipientLimit))
        }
        OrderMail::Ready { letter, to } => {
            let verdict = mailer.attempt(permit, &shop.settings, letter, Some(order.number)).await;
            if verdict != Verdict::Done(MailOutcome::Accepted) {
                mailer.limits.give_back_order_mail(&to, mail);
            }
            verdict
        }
    };
    if let Verdict::Done(outcome) = verdict {
        record(shop, order, EventKind::Mailed(mail, outcome)).await?;
    }
    Ok(verdict)
}
