//! The order replicas' part of `bookend store copy`.

use crate::store::{JOURNALLED, KIND, OrderTables, Store, customers_page};
use ::serve::command_line::Fatal;
use futures::future::try_join_all;
use journal::ActorId;
use order_rules::Command;
use replica::{Copied, ReadError, Source, StoreCopy, copy_journals};
use std::collections::BTreeMap;

/// Customers per read.
const PART: u32 = 64;

#[derive(Debug)]
pub struct CopiedOrders {
    pub orders: usize,
    /// The last entry of each catalog actor that they refer to.
    pub last_sales: BTreeMap<ActorId, u64>,
}

/// Copies the data of all order replicas, and checks the result.
pub fn copy_store(copy: &StoreCopy) -> Result<CopiedOrders, Fatal> {
    let sources = copy.sources(KIND);
    let config = copy.target(KIND)?;
    let copied = copy_journals(sources, &config, JOURNALLED, OrderTables::new(config.member.name.clone()))?;
    let done = copy_customers(&copied, sources).and_then(|()| check(&copied));
    copied.close();
    done
}

/// Copies the data of customers, which is in no journal. Their orders may still be missing here.
fn copy_customers(copied: &Copied<OrderTables>, sources: &[Source]) -> Result<(), Fatal> {
    for source in sources {
        let mut after = None;
        loop {
            let page = customers_page(source.data(), after, PART).map_err(ReadError::from)?;
            let Some(last) = page.last() else { break };
            after = Some(last.id);
            let keep = page.into_iter().map(|customer| copied.replica.execute(Command::Keep(customer)));
            copied.wait(try_join_all(keep)).map_err(|error| Fatal::Failed(error.to_string()))?;
        }
    }
    Ok(())
}

fn check(copied: &Copied<OrderTables>) -> Result<CopiedOrders, Fatal> {
    let store = Store::from_replica(&copied.replica);
    let report = copied.wait(store.check())?;
    if let Some(difference) = report.differences.first() {
        return Err(Fatal::Failed(format!("the copied orders differ from their journals: {difference}")));
    }
    Ok(CopiedOrders { orders: report.orders, last_sales: copied.wait(store.last_sales())? })
}
