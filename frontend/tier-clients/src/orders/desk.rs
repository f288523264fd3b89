//! Lists, counts, searches and sums of orders, each from one order replica.
//!
//! Counts can't be merged, so the first replica answers alone. At the same time the others report their journals. If they have
//! entries that the answer lacks, the query is repeated and waits for them. If that fails too, or one is silent, the result is stale.

use super::{OrderLookupError, Orders, READY_TIMEOUT};
use config::Member;
use domain::customer::{Country, SealedCustomer};
use domain::timeouts;
use domain::{ItemId, Problem};
use futures::future::{join, join_all};
use journal::Heads;
use order_rules::listing::messages::{
    ChangesQuery, ListQuery, Request, Response, SealedChanges, SealedPage, SearchQuery, TopSellersQuery,
};
use order_rules::listing::{Count, DaySales};
use order_rules::report::Period;
use order_rules::search::CustomerTerms;
use order_rules::waiting::Demand;
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::collections::BTreeMap;
use wire::paths;

/// The result of a query.
#[derive(Clone, Debug)]
pub struct Reading<T> {
    pub value: T,
    /// Whether the latest orders or changes may be missing.
    pub stale: bool,
}

/// Every query fails with 503 if no order replica answers.
impl Orders {
    pub async fn list(&self, query: &ListQuery) -> Result<Reading<SealedPage>, Problem> {
        self.read(paths::LIST_ORDERS, query).await
    }

    /// Returns the sizes of the lists that have orders, by name.
    pub async fn counts(&self) -> Result<Reading<BTreeMap<String, Count>>, Problem> {
        self.read(paths::COUNT_ORDERS, &()).await
    }

    pub async fn demand(&self) -> Result<Reading<Demand>, Problem> {
        self.read(paths::DEMAND, &()).await
    }

    /// Returns a page of the orders that a search finds.
    pub async fn search(&self, query: &SearchQuery) -> Result<Reading<SealedPage>, Problem> {
        self.read(paths::SEARCH_ORDERS, query).await
    }

    /// Returns the orders that have changed after a cursor.
    pub async fn changes(&self, query: &ChangesQuery) -> Result<Reading<SealedChanges>, Problem> {
        self.read(paths::CHANGED_ORDERS, query).await
    }

    /// Returns the days of a period that had sales.
    pub async fn daily_sales(&self, period: &Period) -> Result<Reading<Vec<DaySales>>, Problem> {
        self.read(paths::DAILY_SALES, period).await
    }

    /// Returns the most sold books of a period, with their copies.
    pub async fn top_sellers(&self, query: &TopSellersQuery) -> Result<Reading<Vec<(ItemId, u64)>>, Problem> {
        self.read(paths::TOP_SELLERS, query).await
    }

    /// Returns the net cents of the taxed deliveries of a period, by country.
    pub async fn delivered_sales(&self, period: &Period) -> Result<Reading<Vec<(Country, u64)>>, Problem> {
        self.read(paths::DELIVERED_SALES, period).await
    }

    /// Gives a replica the search terms of some customers that lack them. Returns whether more lack them; `None` after an error.
    pub async fn index_customers(
        &self,
        member: &Member,
        terms: impl Fn(&SealedCustomer) -> CustomerTerms,
    ) -> Option<bool> {
        let (customers, has_more): (Vec<SealedCustomer>, bool) =
            self.ask(member, &[], paths::UNINDEXED_CUSTOMERS, &()).await?;
        if !customers.is_empty() {
            let terms: Vec<CustomerTerms> = customers.iter().map(terms).collect();
            let () = self.ask(member, &[], paths::INDEX_CUSTOMERS, &terms).await?;
        }
        Some(has_more)
    }

    /// Returns the replica that queries go to first.
    pub fn first_replica(&self) -> Option<Member> {
        self.ranked().into_iter().next()
    }

    async fn read<Q: Serialize, T: DeserializeOwned>(&self, path: &str, query: &Q) -> Result<Reading<T>, Problem> {
        let mut ready = self.ranked();
        if ready.is_empty() && self.fleet().until_any_ready(READY_TIMEOUT).await {
            ready = self.ranked();
        }
        // Replicas that count as down are asked if no other answers: their state may be outdated.
        let mut members = [ready.clone(), self.others(&ready)].concat();
        // One that says that it is not ready may lack orders without knowing which, as after a restore.
        for seen in self.fleet().view().iter().filter(|seen| matches!(seen.state, serve::State::NotReady(_))) {
            members.retain(|member| member.name != seen.member.name);
        }
        for (place, member) in members.iter().enumerate() {
            let peers = ready.get(place + 1..).unwrap_or_default();
            if let Some(reading) = self.read_at(member, peers, path, query).await {
                self.replicas.answered(&member.name);
                return Ok(reading);
            }
        }
        Err(Problem::from(OrderLookupError::Unreachable).because(self.fleet().summary()))
    }

    async fn read_at<Q: Serialize, T: DeserializeOwned>(
        &self,
        member: &Member,
        peers: &[Member],
        path: &str,
        query: &Q,
    ) -> Option<Reading<T>> {
        let mut request = Request { query, wait_for: Heads::new() };
        let mut reports = Vec::new();
        for peer in peers {
            reports.push(self.ask::<_, Heads>(peer, self.fleet().members(), paths::ORDER_HEADS, &()));
        }
        let first = self.ask::<_, Response<T>>(member, peers, path, &request);
        let (response, reports) = join(first, join_all(reports)).await;
        let mut response = response?;
        let answered = 1 + reports.iter().flatten().count();
        for (actor, head) in reports.into_iter().flatten().flatten() {
            if request.wait_for.get(&actor).is_none_or(|other| other.seq < head.seq) {
                request.wait_for.insert(actor, head);
            }
        }
        if is_behind(&response, &request.wait_for)
            && let Some(later) = self.ask(member, self.fleet().members(), path, &request).await
        {
            response = later;
        }
        let is_any_silent = response.held.is_some() && answered < self.fleet().members().len();
        let stale = is_any_silent || is_behind(&response, &request.wait_for) || !response.is_complete;
        Some(Reading { value: response.value, stale })
    }

    /// Probes decide whether a replica is down: a slow query must not take it away from purchases.
    async fn ask<Q: Serialize, T: DeserializeOwned>(
        &self,
        member: &Member,
        alternatives: &[Member],
        path: &str,
        body: &Q,
    ) -> Option<T> {
        let call = self.replicas.caller().post(member, path, body, timeouts::REQUEST);
        match self.fleet().while_needed(member, alternatives, call).await {
            Ok(answer) => Some(answer),
            Err(error) => {
                tracing::debug!(peer = %member.name, %error, path, "an order replica did not answer a query");
                None
            }
        }
    }
}

fn is_behind<T>(response: &Response<T>, heads: &Heads) -> bool {
    response.held.as_ref().is_some_and(|held| held.lacks(heads))
}
