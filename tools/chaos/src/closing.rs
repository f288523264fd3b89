//! The state of the shop after all faults have ended: each replica's books, orders and journals, and when the replicas
//! agreed.
//!
//! Read from the replicas directly, without a proxy. `judge` evaluates it.

mod carts;
mod orders;

pub(crate) use carts::CartView;
pub(crate) use orders::OrderRow;

use crate::error::{ChaosError, While as _};
use crate::fault::Replica;
use crate::payments::PaymentView;
use crate::service::ServiceView;
use crate::shop::Shop;
use domain::ItemState;
use domain::sale::{Sale, SaleRef};
use journal::ActorId;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, Instant};
use stock::Op;
use uuid::Uuid;

/// Time between two checks whether all replicas agree.
const POLL_INTERVAL: Duration = Duration::from_millis(200);
/// Maximum time to wait for agreement. The promise is broken long before.
const AGREEMENT_TIMEOUT: Duration = Duration::from_secs(30);
/// Timeout of a request for a replica's state.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(20);
/// Books per request.
const PAGE_SIZE: usize = 1_000;
/// Maximum differences in a message.
const SHOWN: usize = 4;

/// Everything that the replicas store at the end.
#[derive(Clone, Debug, Default)]
pub struct FinalState {
    /// Units of each title in the opening stock.
    pub stock: BTreeMap<u32, u64>,
    pub catalogs: Vec<CatalogView>,
    pub orders: Vec<OrderView>,
    pub carts: Vec<CartView>,
    /// The orders with a customer.
    pub service: ServiceView,
    /// The online orders, and the records of the payment provider.
    pub payments: PaymentView,
    /// When all replicas agreed.
    pub agreement: Agreement,
    /// For each replica: whether its `check` command found no error, and the command's output.
    pub checks: Vec<(Replica, bool, String)>,
}

/// When the replicas were equal again.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Agreement {
    /// When the last fault had ended and the last customer had finished, in milliseconds since the run began.
    #[serde(rename = "mended_ms")]
    pub repaired_ms: u64,
    /// When all replicas of each tier were first found equal.
    pub agreed_ms: Option<u64>,
    /// The last difference that was found.
    pub differs: String,
}

/// The state of one catalog.
#[derive(Clone, Debug)]
pub struct CatalogView {
    pub replica: Replica,
    /// Its current actor.
    pub actor: ActorId,
    /// The actors whose journals it has frozen.
    pub frozen: BTreeSet<ActorId>,
    pub books: Vec<ItemState>,
    /// All entries of all journals that it stores.
    pub journal: Vec<Entry<Op>>,
}

/// The state of one order replica.
#[derive(Clone, Debug)]
pub struct OrderView {
    pub replica: Replica,
    /// Its current actor.
    pub actor: ActorId,
    pub rows: BTreeSet<OrderRow>,
    /// Orders that are found under another number than their own.
    pub aliases: BTreeMap<u64, Uuid>,
    /// All entries of all journals that it stores.
    pub journal: Vec<Entry<OrderOp>>,
}

/// An entry of a journal.
#[derive(Clone, Debug, Deserialize)]
pub struct Entry<O> {
    /// The actor that wrote it.
    pub actor: ActorId,
    pub seq: u64,
    pub body: O,
}

/// The entries of order replicas, reduced to the fields that are judged.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(tag = "op", rename_all = "lowercase")]
pub enum OrderOp {
    /// The first entry of an actor.
    Open { replica: String },
    /// An order for a sale.
    Place {
        sale: Sale,
        /// The position of the sale in the catalog's journal.
        at: SaleRef,
    },
    /// An event of an order, or further steps.
    #[serde(alias = "note", alias = "steps")]
    Event,
}

/// The status that a replica reports at `/readyz`.
#[derive(Clone, Debug)]
pub(crate) struct Report {
    pub(crate) ready: bool,
    pub(crate) actor: Option<ActorId>,
    pub(crate) frozen: BTreeSet<ActorId>,
    pub(crate) units_held: u64,
}

impl Shop {
    /// Returns the status of a replica, or nothing if it does not answer within `patience`.
    pub(crate) async fn report(&self, replica: Replica, patience: Duration) -> Option<Report> {
        self.report_at(&self.url(replica), patience).await
    }

    /// Returns the status of the replica at `url`, or nothing if it does not answer within `patience`.
    pub(crate) async fn report_at(&self, url: &str, patience: Duration) -> Option<Report> {
        let answer = self.http.get(format!("{url}/readyz")).timeout(patience).send().await.ok()?;
        let body: Value = answer.json().await.ok()?;
        let detail = &body["detail"];
        let frozen = detail["frozen"].as_object().into_iter().flatten();
        Some(Report {
            ready: body["ready"].as_bool()?,
            actor: detail["actor"].as_str().and_then(|actor| actor.parse().ok()),
            frozen: frozen.filter_map(|(actor, _)| actor.parse().ok()).collect(),
            units_held: detail["units_held"].as_u64().unwrap_or(0),
        })
    }

    pub(crate) async fn get(&self, replica: Replica, path: &str) -> Result<String, ChaosError> {
        let doing = || format!("asking {replica} for {path}");
        let request = self.http.get(format!("{}{path}", self.url(replica))).timeout(REQUEST_TIMEOUT);
        let answer = self.with_replica_credentials(request).send().await;
        answer.during(doing())?.error_for_status().during(doing())?.text().await.during(doing())
    }

    /// Adds the credentials of a replica to a request.
    fn with_replica_credentials(&self, request: reqwest::RequestBuilder) -> reqwest::RequestBuilder {
        let request = request.bearer_auth(self.secrets.token.expose());
        request.header("Bookend-Cluster", self.secrets.cluster.to_string())
    }

    pub(crate) async fn books(&self, replica: Replica) -> Result<Vec<ItemState>, ChaosError> {
        let mut books: Vec<ItemState> = Vec::new();
        loop {
            let after = books.last().map_or_default(|book| format!("&after={}", book.id));
            let text = self.get(replica, &format!("/internal/books?limit={PAGE_SIZE}{after}")).await?;
            let page: Vec<ItemState> = serde_json::from_str(&text).during(format!("reading the books of {replica}"))?;
            let is_last = page.len() < PAGE_SIZE;
            books.extend(page);
            if is_last {
                return Ok(books);
            }
        }
    }

    async fn journal<O: for<'d> Deserialize<'d>>(&self, replica: Replica) -> Result<Vec<Entry<O>>, ChaosError> {
        let mut entries = Vec::new();
        let read = |line: &str| {
            entries.push(serde_json::from_str(line).during(format!("reading the journals of {replica}"))?);
            Ok(())
        };
        self.lines(replica, "dump", read).await?;
        Ok(entries)
    }

    /// Returns how the replicas of a tier differ, if they do, as far as this can be checked without reading every order.
    async fn find_difference(&self) -> Result<Option<String>, ChaosError> {
        let [one, two] = Replica::CATALOGS;
        let reports = futures::future::join_all(Replica::CATALOGS.map(|at| self.report(at, REQUEST_TIMEOUT))).await;
        let frozen: BTreeSet<ActorId> = reports.into_iter().flatten().flat_map(|report| report.frozen).collect();
        let (ours, theirs) = futures::try_join!(self.books(one), self.books(two))?;
        let books = |books: Vec<ItemState>| books.into_iter().map(|book| without_frozen_parts(book, &frozen)).collect();
        if let Some(difference) = difference(one, two, &books(ours), &books(theirs)) {
            return Ok(Some(difference));
        }
        match self.order_journals_differ().await? {
            None => self.carts_differ().await,
            difference => Ok(difference),
        }
    }

    /// Waits until all replicas of each tier are equal. `now_ms` is the clock of the run, and `mended_ms` the time to count
    /// from.
    ///
    /// The time of agreement is taken before all orders are read: reading them is slow after a long run, but is no
    /// delay of the shop.
    pub(crate) async fn agreement(&self, mended_ms: u64, now_ms: impl Fn() -> u64) -> Agreement {
        let began = Instant::now();
        let mut differs = String::new();
        while began.elapsed() < AGREEMENT_TIMEOUT {
            let found = self.find_difference().await;
            let agreed_ms = Some(now_ms());
            let found = if matches!(found, Ok(None)) { self.orders_differ().await } else { found };
            match found {
                Ok(None) => return Agreement { repaired_ms: mended_ms, agreed_ms, differs: String::new() },
                Ok(Some(difference)) => differs = difference,
                Err(error) => differs = error.to_string(),
            }
            tokio::time::sleep(POLL_INTERVAL).await;
        }
        Agreement { repaired_ms: mended_ms, agreed_ms: None, differs }
    }

    /// Reads the state of all replicas. `confirmed` has the order numbers that buyers were given, `lists` the ids of all known
    /// lists.
    pub(crate) async fn closing(
        &self,
        stock: BTreeMap<u32, u64>,
        agreement: Agreement,
        confirmed: &BTreeMap<u64, Uuid>,
        lists: &BTreeSet<Uuid>,
        service: ServiceView,
        payments: PaymentView,
    ) -> Result<FinalState, ChaosError> {
        let (mut catalogs, mut orders, mut checks) = (Vec::new(), Vec::new(), Vec::new());
        for replica in Replica::CATALOGS {
            let report = self.require_report(replica).await?;
            let (books, journal) = (self.books(replica).await?, self.journal(replica).await?);
            let actor =
                report.actor.ok_or_else(|| ChaosError::new(format!("{replica} does not report its identity")))?;
            catalogs.push(CatalogView { replica, actor, frozen: report.frozen, books, journal });
        }
        for replica in Replica::ORDERS {
            let report = self.require_report(replica).await?;
            let rows = self.orders(replica).await?;
            let aliases = self.aliases(replica, &rows, confirmed).await;
            let actor =
                report.actor.ok_or_else(|| ChaosError::new(format!("{replica} does not report its identity")))?;
            orders.push(OrderView { replica, actor, rows, aliases, journal: self.journal(replica).await? });
        }
        for replica in Replica::KEEPERS {
            let check = self.command(replica, &["check"]).await?;
            let output = [check.stdout, check.stderr].map(|stream| String::from_utf8_lossy(&stream).trim().to_owned());
            checks.push((replica, check.status.success(), output.join(" ").trim().to_owned()));
        }
        let carts = self.carts(lists).await?;
        Ok(FinalState { stock, catalogs, orders, carts, service, payments, agreement, checks })
    }

    async fn require_report(&self, replica: Replica) -> Result<Report, ChaosError> {
        let report = self.report(replica, REQUEST_TIMEOUT).await;
        report.ok_or_else(|| ChaosError::new(format!("{replica} does not answer after the last fault")))
    }

    /// Finds the orders that are listed under another number than the one that their buyers were given.
    async fn aliases(
        &self,
        at: Replica,
        rows: &BTreeSet<OrderRow>,
        confirmed: &BTreeMap<u64, Uuid>,
    ) -> BTreeMap<u64, Uuid> {
        let listed: BTreeSet<(u64, Uuid)> = rows.iter().map(|row| (row.number, row.uuid)).collect();
        let mut aliases = BTreeMap::new();
        for (number, uuid) in confirmed.iter().filter(|(number, uuid)| !listed.contains(&(**number, **uuid))) {
            let found = self.get(at, &format!("/orders/{number}")).await;
            if found.is_ok_and(|text| text.contains(&uuid.to_string())) {
                aliases.insert(*number, *uuid);
            }
        }
        aliases
    }
}

/// Returns a book as JSON, without the parts of frozen journals: each replica keeps the entries of these that it read
/// first.
fn without_frozen_parts(mut book: ItemState, frozen: &BTreeSet<ActorId>) -> String {
    book.parts.retain(|actor, _| !frozen.contains(actor));
    // A price that the second writer of a frozen journal set stays at the replicas that accepted it.
    if frozen.contains(&book.cost.stamp.1) {
        book.cost = domain::item::Register { value: domain::Money::default(), ..book.cost };
    }
    serde_json::to_string(&book).unwrap_or_default()
}

/// Describes how two sets differ, with a few examples.
fn difference(one: Replica, two: Replica, ours: &BTreeSet<String>, theirs: &BTreeSet<String>) -> Option<String> {
    let only = |a: &BTreeSet<String>, b: &BTreeSet<String>| {
        let some: Vec<String> = a.difference(b).take(SHOWN).cloned().collect();
        (a.difference(b).count(), some.join(", "))
    };
    let ((count, some), (others, other)) = (only(ours, theirs), only(theirs, ours));
    (count + others > 0)
        .then(|| format!("{count} records only at {one}, {others} only at {two}; at {one}: {some}; at {two}: {other}"))
}

impl OrderOp {
    /// Returns the order that this entry places, and the position of its sale.
    pub fn placed(&self) -> Option<(Uuid, SaleRef)> {
        match self {
            Self::Open { .. } | Self::Event => None,
            Self::Place { sale, at } => Some((sale.order.0, *at)),
        }
    }
}
