//! Mails the shop about new orders, cancellations and withdrawals. `order_rules::tasks::shop_mails` decides which are due.

use super::OrderService;
use super::order_mails::OrderMail;
use super::shop_mail_text::shop_mail;
use domain::event::{EventKind, MailOutcome};
use domain::follow_up::ShopMail;
use domain::order::Order;
use domain::{OperatorName, Problem};

impl OrderService {
    /// Asks for a mail about what a customer is going to do, if the owner wants such mails.
    pub(super) async fn request_shop_mail(&self, order: &Order, mail: ShopMail) -> Result<(), Problem> {
        if self.settings.current().mails_the_shop() && !order.is_counter_sale() {
            self.orders.add_event(order, EventKind::ShopMailRequested(mail), OperatorName::default()).await?;
        }
        Ok(())
    }

    /// Writes a mail to the shop. An error means that it has to be tried again.
    pub(super) async fn prepare_shop_mail(&self, order: &Order, mail: ShopMail) -> Result<OrderMail, Problem> {
        let settings = self.settings.loaded().await?;
        if !settings.mails_the_shop() || settings.sender().is_none() {
            return Ok(OrderMail::Unsendable(MailOutcome::NoServer));
        }
        let (customer, books) = futures::join!(self.reader.customer(order), self.reader.books(order));
        let letter = shop_mail(&settings, &self.currency, order, customer.as_ref(), &books, mail);
        Ok(match letter.to.parse() {
            Ok(to) => OrderMail::Ready { letter, to },
            Err(_) => OrderMail::Unsendable(MailOutcome::Refused),
        })
    }
}
