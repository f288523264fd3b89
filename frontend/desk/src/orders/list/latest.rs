//! Orders by their state alone, the latest first. The addresses of earlier releases promise this sequence.

use super::query::ListQuery;
use domain::Problem;
use domain::order::{Latest, ListPosition, Receipt};
use futures::{StreamExt as _, stream};
use shop::Shop;
use shop::order_reader::OrdersPart;
use shop::order_reader::listing::{ListedOrder, OrderPage, Tab};

/// Maximum customers that are read at the same time.
const CONCURRENCY: usize = 16;

/// Returns the orders after the query's cursor, without a total, and the cursor of the next ones.
pub(super) async fn load(
    shop: &Shop,
    query: &ListQuery,
    limit: u32,
) -> Result<(OrderPage, Option<ListPosition>), Problem> {
    let fulfilment = if let Tab::State(state) = query.tab { Some(state) } else { None };
    let OrdersPart { receipts, next, stale } =
        shop.order_reader.latest(&Latest { fulfilment, after: query.cursor, limit }).await?;
    let with_customer = |Receipt { order, .. }| async move {
        ListedOrder { customer: shop.order_reader.customer(&order).await, order }
    };
    let orders = stream::iter(receipts).map(with_customer).buffered(CONCURRENCY).collect().await;
    Ok((OrderPage { orders, stale, ..OrderPage::default() }, next))
}
