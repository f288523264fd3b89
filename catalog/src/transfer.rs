//! The catalogs' part of `bookend store copy`. The new replica takes over the units of all earlier ones.

use crate::covers::examined;
use crate::followers::ChangedBooks;
use crate::retirement::Takeover;
use crate::store::{self, CatalogTables, JOURNALLED, KIND, Store};
use ::serve::clock;
use ::serve::command_line::Fatal;
use domain::sale::RecordedSale;
use domain::{OperatorName, Problem};
use journal::ActorId;
use replica::{Copied, Fact, ReadError, Source, StoreCopy, copy_journals};
use std::collections::{BTreeMap, BTreeSet};
use stock::command::Command;
use wire::currency::ShopCurrency;
use wire::retirement::Done;

/// Missing covers per read.
const PART: u32 = 64;

/// Copies the data of all catalogs, and checks the result. Returns what was copied. `last_sales` are the last entries of catalogs
/// that orders refer to.
///
/// # Errors
/// If a part of the data is missing or can't be copied.
pub fn copy_store(copy: &StoreCopy, last_sales: &BTreeMap<ActorId, u64>) -> Result<String, Fatal> {
    let sources = copy.sources(KIND);
    let place = copy.target(KIND)?;
    let tables = CatalogTables::new(place.member.name.clone(), ChangedBooks::default(), clock::now_ms);
    let copied = copy_journals(sources, &place, JOURNALLED, tables)?;
    let store = Store::from_replica(&copied.replica);
    let done = reject_missing_entries(&copied, &store, last_sales)
        .and_then(|()| copy_covers(&copied, &store, sources))
        .and_then(|()| copy_currency(&copied, sources))
        .and_then(|()| take_over(&copied, &store, &[], "store copy"))
        .and_then(|()| check(&copied, &store));
    copied.close();
    done
}

/// Rejects data that lack the last entries of a catalog, whose units may be sold already.
fn reject_missing_entries(
    copied: &Copied<CatalogTables>,
    store: &Store,
    last_sales: &BTreeMap<ActorId, u64>,
) -> Result<(), Fatal> {
    let published = copied.replica.published();
    let held = &published.held;
    let accounted_for: BTreeSet<ActorId> =
        copied.complete.iter().chain(&published.me).chain(held.retired.keys()).copied().collect();
    let left = copied.wait(store.left_by_others(accounted_for))?;
    let lost = left.into_iter().find(|(.., (_, units))| *units > 0).map(|(_, replica, _)| replica);
    let is_missing =
        |(actor, seq): &(&ActorId, &u64)| !held.retired.contains_key(*actor) && held.head(**actor).seq < **seq;
    let names = copied.wait(store.incarnations())?;
    let unknown = || last_sales.iter().find(is_missing).map(|(actor, _)| names.get(actor).cloned().unwrap_or_default());
    match lost.or_else(unknown) {
        None => Ok(()),
        Some(replica) => Err(Fatal::Failed(format!(
            "the last entries of {replica} are missing. Copy its data here, or start the shop and run `bookend \
             catalog retire {replica}`"
        ))),
    }
}

fn copy_covers(copied: &Copied<CatalogTables>, store: &Store, sources: &[Source]) -> Result<(), Fatal> {
    let mut after = None;
    loop {
        let missing = copied.wait(store.missing_covers(after, PART))?;
        let Some(last) = missing.last() else { return Ok(()) };
        after = Some(*last);
        for hash in missing {
            for source in sources {
                let bytes = store::cover(source.data(), hash).map_err(ReadError::from)?;
                let image = bytes.and_then(|bytes| examined(bytes).ok()).filter(|image| image.cover.hash == hash);
                if let Some(image) = image {
                    copied
                        .wait(copied.replica.execute(Command::Keep(image)))
                        .map_err(|error| problem(&error.problem()))?;
                    break;
                }
            }
        }
    }
}

fn copy_currency(copied: &Copied<CatalogTables>, sources: &[Source]) -> Result<(), Fatal> {
    let mut latest: Option<ShopCurrency> = None;
    for source in sources {
        latest = latest.max(Fact::Currency.read(source.data()).map_err(ReadError::from)?);
    }
    let Some(currency) = latest else { return Ok(()) };
    copied.wait(copied.replica.record(Fact::Currency, &currency)).map_err(|error| problem(&error.problem()))
}

/// Retires all other actors. Adopts `last_sales`, which are in no journal.
pub(crate) fn take_over(
    copied: &Copied<CatalogTables>,
    store: &Store,
    last_sales: &[RecordedSale],
    command: &str,
) -> Result<(), Fatal> {
    let published = copied.replica.published();
    let others = published.held.heads.iter().filter(|(actor, _)| Some(**actor) != published.me);
    let ends = others.map(|(actor, end)| (*actor, *end)).collect();
    let by: OperatorName = command.parse().unwrap_or_default();
    let takeover = Takeover { replica: &copied.replica, store };
    // A delivery may be missing with the sales. Units are added only where a sale lacks them.
    let sold: BTreeSet<_> = last_sales.iter().flat_map(|placed| &placed.sale.lines).map(|line| line.item).collect();
    loop {
        let mut done = Done { lost_deliveries: sold.clone(), ..Done::default() };
        copied.wait(takeover.run(&ends, last_sales.to_vec(), &by, &mut done)).map_err(|error| problem(&error))?;
        if !done.unfinished {
            return Ok(());
        }
    }
}

fn check(copied: &Copied<CatalogTables>, store: &Store) -> Result<String, Fatal> {
    let report = copied.wait(store.check())?;
    if let Some(difference) = report.differences.first() {
        return Err(Fatal::Failed(format!("the copied catalog differs from its journals: {difference}")));
    }
    let me = copied.replica.published().me;
    let left = copied.wait(store.left_by_others(BTreeSet::new()))?;
    let units = left.into_iter().filter(|(actor, ..)| Some(*actor) == me).map(|(.., (_, units))| units).sum::<u64>();
    Ok(format!("{} titles with {units} units", report.books))
}

pub(crate) fn problem(problem: &Problem) -> Fatal {
    Fatal::Failed(problem.to_string())
}
