//! Sends the mails of orders, apart from their other tasks: a mail server can take minutes, or fail for days.

use super::POLL_INTERVAL;
use crate::mails::{ConnectionPermit, Failure, Verdict};
use crate::orders::OrderService;
use crate::orders::order_mails::{OrderMail, mail_event};
use domain::event::{EventKind, MailOutcome};
use domain::order::Order;
use domain::{OperatorName, Problem};
use order_rules::tasks::Task;
use order_rules::tasks::leases::{Claim, LeaseRequest, RENEWAL_INTERVAL};
use serve::clock;
use std::convert::Infallible;
use std::sync::Arc;
use tokio::time::sleep;
use uuid::Uuid;

impl OrderService {
    /// Leases and sends mails as long as the frontend runs.
    pub(super) async fn run_mail_queue(self: Arc<Self>) {
        loop {
            sleep(POLL_INTERVAL).await;
            while !self.mailer.is_paused() && self.start_due_mails().await {}
        }
    }

    /// Tries all waiting mails again whenever the settings have changed, at any frontend.
    pub(super) async fn follow_settings(self: Arc<Self>) {
        let mut last = self.settings.current();
        loop {
            sleep(POLL_INTERVAL).await;
            let current = self.settings.current();
            if current != last {
                self.retry_mails().await;
            }
            last = current;
        }
    }

    /// Ends the server's pause and the delays of all mails.
    pub async fn retry_mails(&self) {
        self.mailer.resume();
        self.orders.change_mail_leases(LeaseRequest::Resume).await;
    }

    /// Returns whether a mail was due.
    async fn start_due_mails(self: &Arc<Self>) -> bool {
        let leased = self.orders.lease_mails().await;
        if leased.is_empty() {
            return false;
        }
        // Another frontend may have got a mail server a moment ago.
        self.settings.refresh().await;
        for (order, task) in leased {
            let permit = self.mailer.permit().await;
            if self.mailer.is_paused() {
                break;
            }
            tokio::spawn(Arc::clone(self).claim_and_send(order, task, permit));
        }
        true
    }

    async fn claim_and_send(self: Arc<Self>, order: Order, task: Task, permit: ConnectionPermit) {
        let orders = &self.orders;
        let claim = Claim { order: order.id, task, attempt: Uuid::new_v4().as_u64_pair().1 };
        let Some(order) = orders.claim_mail(order, claim).await else { return };
        let result = tokio::select! {
            result = Box::pin(self.send_due_mail(&order, task, &permit)) => result,
            never = self.keep_claim(claim) => match never {},
        };
        match result {
            Ok(Verdict::Done(_)) => (),
            Ok(Verdict::Retry { delay_ms }) => orders.change_mail_leases(LeaseRequest::Defer(claim, delay_ms)).await,
            Err(error) => tracing::warn!(number = %order.number, ?task, %error, "a mail failed; it is tried again"),
        }
    }

    async fn keep_claim(&self, claim: Claim) -> Infallible {
        loop {
            sleep(RENEWAL_INTERVAL).await;
            self.orders.change_mail_leases(LeaseRequest::Claim(claim)).await;
        }
    }

    async fn send_due_mail(&self, order: &Order, task: Task, permit: &ConnectionPermit) -> Result<Verdict, Problem> {
        let mailer = &self.mailer;
        let prepared = match task {
            Task::Mail(mail) => self.prepare_order_mail(order, mail).await?,
            Task::ShopMail(mail) => self.prepare_shop_mail(order, mail).await?,
            _ => return Ok(Verdict::Done(MailOutcome::NoServer)),
        };
        let (verdict, error) = match prepared {
            OrderMail::Unsendable(outcome) => (Verdict::Done(outcome), None),
            OrderMail::Ready { letter, to } if mailer.limits.take_order_mail(&to, task, clock::now_ms()).is_err() => {
                (mailer.record(&letter.id, Some(order.number), Err(Failure::RecipientLimit)), None)
            }
            OrderMail::Ready { letter, to } => {
                let (verdict, error) = mailer.attempt(permit, letter, Some(order.number)).await;
                if verdict != Verdict::Done(MailOutcome::Accepted) {
                    mailer.limits.give_back_order_mail(&to, task);
                }
                (verdict, error)
            }
        };
        let event = match (task, verdict) {
            (Task::Mail(mail), Verdict::Done(outcome)) => mail_event(order, mail, outcome, error),
            (Task::ShopMail(mail), Verdict::Done(outcome)) => EventKind::ShopMailed(mail, outcome),
            _ => return Ok(verdict),
        };
        self.record_event(order, event, OperatorName::default()).await?;
        Ok(verdict)
    }
}
