//! The order replicas' part of `bookend restore`. One replica gets the journals and the customers. It is a new actor, so its
//! documents begin a new series.

use crate::store::{JOURNALLED, OrderTables, SoldBy, Store};
use ::serve::command_line::{Fatal, ReplicaConfig};
use backup::Row;
use domain::customer::SealedCustomer;
use domain::sale::RecordedSale;
use futures::future::try_join_all;
use journal::{Heads, Run};
use order_rules::Command;
use order_rules::evidence::lost_sale;
use replica::Copied;
use wire::evidence::one_for_each_order;

/// Sales per read.
const PAGE_SIZE: u32 = 1000;

/// An order replica that is being filled. Its methods wait, so they need a thread that may, in a runtime.
pub struct OrderLoader(Copied<OrderTables>);

/// The content of a restored order replica.
#[derive(Debug)]
pub struct LoadedOrders {
    pub orders: i64,
    /// The sales that its orders name, but no journal of a catalog has. They are from a catalog that the backup could not read.
    pub last_sales: Vec<RecordedSale>,
}

impl OrderLoader {
    /// Opens the empty data of the replica at `config`, which has no others.
    pub fn start(config: &ReplicaConfig) -> Result<Self, Fatal> {
        Copied::start(config, JOURNALLED, OrderTables::new(config.member.name.clone())).map(Self)
    }

    /// Stores the next entries of journals, in one transaction.
    pub fn load_entries(&self, runs: Vec<Run>) -> Result<(), Fatal> {
        self.0.load(runs)
    }

    /// Stores customers, unless the journals say that they are erased.
    pub fn load_rows(&self, rows: &[Row]) -> Result<(), Fatal> {
        let customer = |row: &Row| Some(SealedCustomer { id: row.key.parse().ok()?, sealed: row.bytes()? });
        let customers: Option<Vec<SealedCustomer>> = rows.iter().map(customer).collect();
        let customers = customers.ok_or_else(|| Fatal::Failed("a customer in the backup can't be read".into()))?;
        let keep = customers.into_iter().map(|customer| self.0.replica.execute(Command::Keep(customer)));
        self.0.wait(try_join_all(keep)).map(drop).map_err(|error| Fatal::Failed(error.to_string()))
    }

    /// Closes the data. `catalogs` are the last entries of the catalogs' journals in the backup.
    pub fn finish(self, catalogs: &Heads) -> Result<LoadedOrders, Fatal> {
        let Self(copied) = self;
        let store = Store::from_replica(&copied.replica);
        let mut last_sales = Vec::new();
        for actor in copied.wait(store.last_sales())?.into_keys() {
            let end = catalogs.get(&actor).map_or(0, |head| head.seq);
            let mut from = Some(end);
            while let Some(after) = from {
                let SoldBy { orders, next } = copied.wait(store.sold_by(actor, after, PAGE_SIZE))?;
                last_sales.extend(orders.iter().filter_map(|stored| lost_sale(stored, actor, end)));
                from = next;
            }
        }
        // An order is in two pages if its sale is in one and a step in the other.
        let last_sales = one_for_each_order(last_sales);
        let orders = copied.wait(store.count())?;
        copied.close();
        Ok(LoadedOrders { orders, last_sales })
    }
}
