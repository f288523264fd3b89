//! Staff cancel orders as fakes, and block their senders. `order_rules::unpaid` decides which orders they can.

use super::listing::ListedOrder;
use super::packing::StaffStep;
use super::{OrderLookupError, OrderService};
use crate::Shop;
use crate::settings::blocked_senders::{self, Block, OrderSender};
use crate::settings::{SaveError, Setting, SettingsForm};
use domain::event::EventKind;
use domain::order::Order;
use domain::{Fulfilment, OperatorName, OrderNumber, Problem};
use futures::{StreamExt as _, TryStreamExt as _, future, stream};
use order_rules::unpaid::is_fake;
use serve::clock;
use text::ENGLISH;

/// Maximum orders that are read or changed at the same time.
const CONCURRENCY: usize = 8;

impl OrderService {
    /// Cancels orders without a mail. Returns how many are cancelled.
    pub async fn cancel_as_fakes(&self, orders: &[ListedOrder], by: &OperatorName) -> usize {
        // All are marked first. A cancellation gives its copies to the next waiting order, which would then send a mail.
        let mark = async |listed: &ListedOrder| {
            self.orders.add_event(&listed.order, EventKind::MarkedFake, by.clone()).await.ok().filter(is_fake)
        };
        let marked: Vec<Order> =
            stream::iter(orders).map(mark).buffered(CONCURRENCY).filter_map(future::ready).collect().await;
        let cancel = async |order| self.advance_order(StaffStep::new(order, by), Fulfilment::Cancelled).await.is_ok();
        let (waiting, holding): (Vec<&Order>, Vec<&Order>) = marked.iter().partition(|order| order.is_waiting());
        let results = stream::iter(waiting.into_iter().chain(holding)).map(cancel).buffered(CONCURRENCY);
        results.filter(|is_cancelled| future::ready(*is_cancelled)).count().await
    }

    /// Returns the code of the network from which an order has come; `None` if that is not known.
    pub async fn sender_of(&self, order: &Order) -> Result<Option<String>, OrderLookupError> {
        match &order.terms {
            Some(terms) => self.customers.load_sender(terms.customer).await,
            None => Ok(None),
        }
    }
}

/// Blocks the senders of these orders.
pub async fn block_senders(shop: &Shop, orders: &[ListedOrder]) -> Result<(), Problem> {
    let sender = async |ListedOrder { order, customer }: &ListedOrder| {
        let email = customer.as_ref().and_then(|customer| customer.email.as_ref());
        Ok::<_, OrderLookupError>(OrderSender {
            order: order.number,
            network: shop.orders.sender_of(order).await?,
            mailbox: email.map(|email| shop.visitor_limits.mailbox_code(email).to_string()),
        })
    };
    let senders: Vec<OrderSender> = stream::iter(orders).map(sender).buffered(CONCURRENCY).try_collect().await?;
    change_blocks(shop, |blocks| blocked_senders::add(blocks, &senders, clock::now_ms())).await
}

/// Lifts the blocks that this order has caused.
pub async fn unblock_sender(shop: &Shop, order: OrderNumber) -> Result<(), Problem> {
    change_blocks(shop, |blocks| blocks.retain(|block| block.order != order)).await
}

async fn change_blocks(shop: &Shop, change: impl FnOnce(&mut Vec<Block>)) -> Result<(), Problem> {
    // Another frontend may have changed them a moment ago.
    shop.settings.refresh().await;
    let mut blocks = shop.settings.loaded().await?.blocked_senders(clock::now_ms());
    change(&mut blocks);
    let texts = [(Setting::BlockedSenders, blocked_senders::to_text(&blocks))].into();
    match shop.settings.save(&SettingsForm { texts, ..SettingsForm::default() }, &shop.currency, ENGLISH).await {
        Ok(_) => Ok(()),
        Err(SaveError::Store(error)) => Err(error.into()),
        Err(SaveError::Refused(_, errors)) => {
            let messages: Vec<String> = errors.into_iter().map(|error| error.message).collect();
            Err(Problem::invalid("block", messages.join(" ")))
        }
    }
}
