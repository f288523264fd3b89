//! Staff cancel orders as fakes, and block their senders. `order_rules::unpaid` decides which orders they can.

use super::OrderService;
use super::packing::StaffStep;
use crate::Shop;
use crate::mails::mailbox;
use crate::order_reader::OrderLookupError;
use crate::order_reader::listing::ListedOrder;
use domain::account::Email;
use domain::event::EventKind;
use domain::order::Order;
use domain::{Fulfilment, OperatorName, OrderNumber, Problem};
use futures::{StreamExt as _, TryStreamExt as _, future, stream};
use order_rules::unpaid::is_fake;
use serve::clock;
use settings::blocked_senders::{self, Block};
use settings::{SaveError, Setting, SettingsForm};
use std::collections::BTreeMap;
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
        let cancel = async |marked: &Order| {
            // With many orders, a real customer has had the time to pay.
            let current = self.orders.order(marked.id).await.ok().map(|receipt| receipt.order);
            let Some(order) = current.filter(is_fake) else { return false };
            self.advance_order(StaffStep::new(&order, by), Fulfilment::Cancelled).await.is_ok()
        };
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

/// Returns the e-mail address of these orders, if all have the same one.
pub fn common_email(orders: &[ListedOrder]) -> Option<&Email> {
    let mut emails = orders.iter().map(|listed| listed.customer.as_ref()?.email.as_ref());
    let first = emails.next()??;
    emails.all(|other| other.is_some_and(|other| mailbox(other) == mailbox(first))).then_some(first)
}

/// Blocks the networks from which these orders have come, as far as they are known.
pub async fn block_networks(shop: &Shop, orders: &[ListedOrder]) -> Result<(), Problem> {
    let sender = async |listed: &ListedOrder| {
        let code = shop.orders.sender_of(&listed.order).await?;
        Ok::<_, OrderLookupError>(code.map(|code| (code, listed.order.number)))
    };
    let senders: Vec<_> = stream::iter(orders).map(sender).buffered(CONCURRENCY).try_collect().await?;
    // The first order of each network stands for it.
    let senders: BTreeMap<String, OrderNumber> = senders.into_iter().flatten().rev().collect();
    change_blocks(shop, |blocks| {
        for (code, order) in senders {
            blocked_senders::add(blocks, code, order, clock::now_ms());
        }
    })
    .await
}

/// Blocks the [`common_email`] of these orders, if they have one.
pub async fn block_email(shop: &Shop, orders: &[ListedOrder]) -> Result<(), Problem> {
    let Some((email, first)) = common_email(orders).zip(orders.first()) else { return Ok(()) };
    let code = shop.orders.visitor_limits.mailbox_code(email).to_string();
    change_blocks(shop, |blocks| blocked_senders::add(blocks, code, first.order.number, clock::now_ms())).await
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
