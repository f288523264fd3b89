//! [`OrderReader`]: single orders with their books and customers. `listing.rs` and `reports.rs` add lists and sums.

use super::{OrderLookupError, OrdersPart, progress};
use crate::browse::{Book, Browse};
use crate::customers::Customers;
use crate::session::Seen;
use crate::settings::SettingsStore;
use domain::order::{Latest, ListPosition, Order, OrdersOf, Receipt};
use domain::sale::SoldLine;
use domain::{Buyer, OrderId, OrderNumber};
use futures::future::join_all;
use order_rules::advance_payment;
use public_api::customer::Customer;
use std::sync::Arc;
use tier_clients::orders::Orders;

/// Reads orders, and changes none. A method fails with 503 if no replica answers.
pub struct OrderReader {
    pub(crate) orders: Arc<Orders>,
    pub(crate) customers: Arc<Customers>,
    pub(crate) browse: Browse,
    pub(crate) settings: Arc<SettingsStore>,
}

impl OrderReader {
    /// Returns the order of a link. The id in the link is secret. An order number is not, so it opens nothing here.
    pub async fn by_link(&self, id: &str) -> Result<Receipt, OrderLookupError> {
        let order: OrderId = id.parse().map_err(|_| OrderLookupError::Unknown)?;
        self.orders.order(order).await
    }

    /// Returns the order with this number, for staff.
    pub async fn by_number(&self, number: OrderNumber) -> Result<Order, OrderLookupError> {
        Ok(self.orders.numbered(number).await?.order)
    }

    /// Returns the orders that were split off from this one, as far as a replica that answers has them.
    pub async fn second_orders(&self, order: &Order) -> Vec<Order> {
        let receipts = join_all(order.second_orders().map(|id| self.orders.order(id))).await;
        receipts.into_iter().flatten().map(|receipt| receipt.order).collect()
    }

    /// Returns orders of this customer, latest first: at most `limit` after `after`.
    pub async fn by_buyer(
        &self,
        buyer: Buyer,
        after: Option<ListPosition>,
        limit: u32,
    ) -> Result<OrdersPart, OrderLookupError> {
        self.orders.of_buyer(&OrdersOf { buyer, after, limit }).await
    }

    /// Returns a part of all orders, or of those in one state, latest first.
    pub async fn latest(&self, query: &Latest) -> Result<OrdersPart, OrderLookupError> {
        self.orders.latest(query).await
    }

    /// Returns the book of each line; `None` for one that can't be shown now. An order can be shown without any catalog: it has
    /// the prices, only the titles are missing.
    pub async fn books(&self, order: &Order) -> Vec<Option<Arc<Book>>> {
        // A slightly outdated title does no harm.
        let seen = Seen::default();
        let book = async |line: &SoldLine| Some(self.browse.book(line.item, &seen).await.ok()?.value);
        join_all(order.lines.iter().map(book)).await
    }

    /// Returns the customer of an order; `None` if it has none, the data were erased, or no replica that answers has them.
    pub async fn customer(&self, order: &Order) -> Option<Customer> {
        self.customers.load(order.customer_id()?).await.ok()?
    }

    /// Returns the customer of the buyer's latest order, if it has one. The data fill in the form of the next order.
    pub async fn last_customer(&self, buyer: Buyer) -> Option<Customer> {
        let latest = self.by_buyer(buyer, None, 1).await.ok()?;
        let order = &latest.receipts.first()?.order;
        let mut customer = self.customer(order).await?;
        // They have given this payment up, probably to pay in another way.
        if progress::online::is_abandoned(order) && !advance_payment::has_lapsed(order) {
            let methods = self.settings.current().payment_methods(order.terms.as_ref()?.handover);
            customer.payment = methods.into_iter().find(|method| !method.is_online());
        }
        Some(customer)
    }
}
