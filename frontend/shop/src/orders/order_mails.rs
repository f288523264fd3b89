//! Mails a customer about an order, with its invoice or its credit notes as PDF files. `mails/order_mail.rs` has the texts.

use super::OrderService;
use crate::mails::order_mail;
use domain::account::Email;
use domain::event::{EventKind, Mail, MailOutcome};
use domain::mail_detail::{MailDetail, MailRefusal};
use domain::order::Order;
use domain::{OperatorName, Problem, ProblemKind};
use mail::{Letter, SendError};
use order_rules::tasks::enclosures::{enclosed, is_carrier, to_enclose};
use order_rules::tasks::{Task, missed_mails};
use text::ENGLISH;

/// A mail about an order.
pub(super) enum OrderMail {
    /// It can be sent.
    Ready { letter: Letter, to: Email },
    /// It leaves the outbox without an attempt.
    Unsendable(MailOutcome),
}

#[expect(clippy::missing_errors_doc, reason = "the type describes them")]
impl OrderService {
    /// Sends the mails again that a customer has missed, and returns the order.
    pub async fn resend_mails(&self, mut order: Order) -> Result<Order, Problem> {
        for mail in missed_mails(&order) {
            order = self.do_task(&order, Task::Mail(mail)).await?;
        }
        if !missed_mails(&order).is_empty() {
            let detail = "The mail server refuses this mail. Check the address and the settings.";
            return Err(Problem::definite(422, ProblemKind::MailRefused, detail));
        }
        self.do_visible_tasks(&order).await;
        Ok(order)
    }

    /// Writes a mail about an order. An error means that it has to be tried again.
    pub(super) async fn prepare_order_mail(&self, order: &Order, mail: Mail) -> Result<OrderMail, Problem> {
        let settings = self.settings.loaded().await?;
        let order = &self.enclose_documents(order.clone(), mail).await?;
        let Some(id) = order.customer_id().filter(|_| settings.sender().is_some()) else {
            return Ok(OrderMail::Unsendable(MailOutcome::NoServer));
        };
        let Some(customer) = self.customers.load(id).await? else {
            return Ok(OrderMail::Unsendable(MailOutcome::Refused));
        };
        let mut pdfs = Vec::new();
        let mut without_file = Vec::new();
        for document in enclosed(order, mail) {
            match self.document_pdf(order, &document.number()).await? {
                Some(file) => pdfs.push((format!("{}.pdf", document.number()), file)),
                None => without_file.push(document.index),
            }
        }
        let mut letter =
            Letter { pdfs, ..order_mail(&settings, &self.currency, order, &customer, mail, &without_file) };
        if order.email_correction_number() > 0 {
            // A mail program drops a Message-ID that it has seen, and both addresses may lead to it.
            letter.id = format!("{}-{}", letter.id, order.email_correction_number());
        }
        Ok(customer.email.map_or(OrderMail::Unsendable(MailOutcome::Refused), |to| OrderMail::Ready { letter, to }))
    }

    /// Gives a mail the documents that no other one carries, and returns the order.
    async fn enclose_documents(&self, mut order: Order, mail: Mail) -> Result<Order, Problem> {
        if !is_carrier(mail) {
            return Ok(order);
        }
        while let Some(due) = order.document_due() {
            match self.issue_document(&order).await {
                Ok(issued) if issued.valid_document(due.index).is_some() => order = issued,
                Err(problem) if !problem.definite => return Err(problem),
                // The document may wait for days. It gets a mail of its own then.
                Ok(_) | Err(_) => break,
            }
        }
        for index in to_enclose(&order, mail) {
            order = self.record_event(&order, EventKind::Enclosed(mail, index), OperatorName::default()).await?;
        }
        Ok(order)
    }

    /// Sends a mail about an order at once, because staff ask for it. An error means that they have to try again.
    pub(super) async fn resend_order_mail(&self, order: &Order, mail: Mail) -> Result<EventKind, Problem> {
        let letter = match self.prepare_order_mail(order, mail).await? {
            OrderMail::Ready { letter, .. } => letter,
            OrderMail::Unsendable(outcome) => return Ok(mail_event(order, mail, outcome, None)),
        };
        match self.mailer.send(letter).await {
            Ok(()) => Ok(mail_event(order, mail, MailOutcome::Accepted, None)),
            Err(error @ (SendError::Address | SendError::Refused(_))) => {
                Ok(mail_event(order, mail, MailOutcome::Refused, Some(error)))
            }
            Err(error @ (SendError::Deferred(_) | SendError::Server(_))) => Err(Problem::uncertain(
                503,
                ProblemKind::MailNotSent,
                ENGLISH.mail_errors().last_failure(ENGLISH.mail_errors().send_error(&error)),
            )),
        }
    }
}

/// Returns the event for a mail that left the outbox while the order was in this state.
pub(super) fn mail_event(order: &Order, mail: Mail, outcome: MailOutcome, error: Option<SendError>) -> EventKind {
    let refusal = error.and_then(|error| match error {
        SendError::Address => Some(MailRefusal::Address),
        SendError::Refused(reply) | SendError::Deferred(reply) => reply.try_into().ok().map(MailRefusal::Reply),
        SendError::Server(_) => None,
    });
    EventKind::Mailed(mail, outcome, MailDetail { correction: order.email_correction_number(), refusal })
}
