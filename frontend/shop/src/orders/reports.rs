//! The figures of a period: sales, takings, documents and best sellers. `order_rules::report` computes them.

use super::OrderReader;
use crate::browse::Book;
use crate::session::Seen;
use domain::{ItemId, Problem};
use futures::stream::{self, StreamExt as _, TryStreamExt as _};
use order_rules::report::{Period, Report};
use std::sync::Arc;

/// Maximum concurrent lookups of books.
const MAX_LOOKUPS: usize = 64;

impl OrderReader {
    /// Returns the figures of a period.
    pub async fn report(&self, period: &Period) -> Result<Report, Problem> {
        self.orders.report(period).await
    }

    /// Returns at most `limit` books with their sold copies, the most sold first.
    pub async fn best_sellers(&self, report: &Report, limit: usize) -> Result<Vec<(Arc<Book>, u64)>, Problem> {
        let mut sold: Vec<(ItemId, u64)> = report.sold.clone().into_iter().collect();
        sold.sort_by_key(|(_, copies)| std::cmp::Reverse(*copies));
        let look_up = async |(item, copies)| Ok((self.browse.book(item, &Seen::default()).await?.value, copies));
        stream::iter(sold).take(limit).map(look_up).buffered(MAX_LOOKUPS).try_collect().await
    }
}
