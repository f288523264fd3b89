//! Stored data without any rows, for tests of batches.

use domain::balance::{BalanceChange, BalanceId};
use domain::check::{Check, TitleDoubt};
use domain::{FulfilmentStep, ItemId, OrderId};
use std::collections::{BTreeMap, BTreeSet};
use std::convert::Infallible;
use std::sync::Arc;
use stock::{Balances, Book, KnownSale, Reference, Rows};

pub(crate) struct NoRows;

impl Rows for NoRows {
    type Error = Infallible;

    fn sales(&self, _: &BTreeSet<OrderId>) -> Result<Vec<KnownSale>, Infallible> {
        Ok(Vec::new())
    }

    fn advances(&self, _: &BTreeSet<OrderId>) -> Result<Vec<(OrderId, FulfilmentStep)>, Infallible> {
        Ok(Vec::new())
    }

    fn books(&self, _: &BTreeSet<ItemId>) -> Result<Vec<Book>, Infallible> {
        Ok(Vec::new())
    }

    fn references(&self, _: &BTreeSet<String>) -> Result<Vec<(String, Reference)>, Infallible> {
        Ok(Vec::new())
    }

    fn balances(&self, _: &[(BalanceId, BalanceChange)]) -> Result<Balances, Infallible> {
        Ok(Balances::default())
    }

    fn losses(&self) -> Arc<Check> {
        Arc::default()
    }

    fn doubts(&self, _: &BTreeSet<ItemId>) -> Result<BTreeMap<ItemId, TitleDoubt>, Infallible> {
        Ok(BTreeMap::new())
    }
}
