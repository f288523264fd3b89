//! The SQL of the journal tables; every statement is a named constant.

use crate::Fact;
use journal::{ActorId, Body, Entry, Hash, Head, Held, Run};
use sql::{Data, Row, all, each, first, parsed, text};
use std::collections::BTreeMap;

const IDENTITY: &str = "select actor from identity";
const BECOME: &str =
    "insert into identity (only_one, actor) values (1, ?1) on conflict (only_one) do update set actor = excluded.actor";
const HEADS: &str = "select actor, seq, hash from head";
const SET_HEAD: &str = "insert into head (actor, seq, hash) values (?1, ?2, ?3)
    on conflict (actor) do update set seq = excluded.seq, hash = excluded.hash";
const FROZEN: &str = "select actor, why from frozen";
const FREEZE: &str = "insert into frozen (actor, why) values (?1, ?2) on conflict do nothing";
const RETIRED: &str = "select actor, seq, hash from retired";
const RETIRE: &str = "insert into retired (actor, seq, hash) values (?1, ?2, ?3)
    on conflict (actor) do update set seq = excluded.seq, hash = excluded.hash";
const APPEND: &str = "insert into journal (actor, seq, hash, body) values (?1, ?2, ?3, ?4)";
const HASH_AT: &str = "select hash from journal where actor = ?1 and seq = ?2";
const AFTER: &str =
    "select seq, hash, body from journal where actor = ?1 and seq > ?2 and seq <= ?3 order by seq limit ?4";
const ENTRIES: &str = "select actor, seq, hash, body from journal where (actor, seq) > (?1, ?2)
    order by actor, seq limit ?3";

/// Entries per query when all entries are read.
const PAGE_SIZE: u32 = 1000;

/// Every statement. A test prepares them against the tables.
#[cfg(test)]
const STATEMENTS: &[&str] =
    &[IDENTITY, BECOME, HEADS, SET_HEAD, FROZEN, FREEZE, RETIRED, RETIRE, APPEND, HASH_AT, AFTER, ENTRIES];

fn head(row: &Row<'_>) -> sql::Result<Head> {
    Ok(Head { seq: row.get("seq")?, hash: parsed(row, "hash")? })
}

fn body(row: &Row<'_>) -> sql::Result<Body> {
    Body::from_text(text(row, "body")?.to_owned()).map_err(|error| sql::damaged("body", error))
}

pub(crate) fn identity(from: &dyn Data) -> sql::Result<Option<ActorId>> {
    first(from, IDENTITY, (), |row| parsed(row, "actor"))
}

pub(crate) fn become_actor(to: &dyn Data, actor: ActorId) -> sql::Result<()> {
    each(to, BECOME, [[actor.to_string()]])
}

/// The heads and ends of all journals.
pub(crate) fn held(from: &dyn Data) -> sql::Result<Held> {
    let ends = |row: &Row<'_>| Ok((parsed(row, "actor")?, head(row)?));
    let heads = all(from, HEADS, (), ends)?.into_iter().collect();
    let retired = all(from, RETIRED, (), ends)?.into_iter().collect();
    let frozen = all(from, FROZEN, (), |row| Ok((parsed(row, "actor")?, row.get("why")?)))?.into_iter().collect();
    let handovers = Fact::Handovers.read(from)?.unwrap_or_default();
    let heirs = Fact::Heirs.read(from)?.unwrap_or_default();
    Ok(Held { heads, frozen, retired, handovers, heirs })
}

/// Saves which journals were frozen, retired or handed over since `before`.
pub(crate) fn save_ends(to: &dyn Data, before: &Held, after: &Held) -> sql::Result<()> {
    // All replicas write shared tables as one actor, which needs no stand-in and is the heir of all others.
    if after.handovers != before.handovers && !to.is_shared() {
        Fact::Handovers.write(to, &after.handovers)?;
    }
    if after.heirs != before.heirs && !to.is_shared() {
        Fact::Heirs.write(to, &after.heirs)?;
    }
    for (actor, reason) in after.frozen.iter().filter(|(actor, _)| !before.frozen.contains_key(actor)) {
        tracing::error!(%actor, why = %reason, "this actor is frozen: any further entries from it will be rejected");
        each(to, FREEZE, [(actor.to_string(), reason)])?;
    }
    for (actor, end) in after.retired.iter().filter(|(actor, end)| before.retired.get(actor) != Some(end)) {
        tracing::info!(%actor, end = end.seq, "this actor is retired: its journal ends here");
        each(to, RETIRE, [(actor.to_string(), end.seq, end.hash.to_string())])?;
    }
    Ok(())
}

/// Appends entries, each the next one of its actor, and updates the heads.
pub(crate) fn append(to: &dyn Data, entries: &[Entry]) -> sql::Result<()> {
    let row = |entry: &Entry| (entry.actor.to_string(), entry.head.seq, entry.head.hash.to_string());
    each(
        to,
        APPEND,
        entries.iter().map(|entry| {
            let (actor, seq, hash) = row(entry);
            (actor, seq, hash, entry.body.text())
        }),
    )?;
    let last: BTreeMap<ActorId, &Entry> = entries.iter().map(|entry| (entry.actor, entry)).collect();
    each(to, SET_HEAD, last.into_values().map(row))
}

/// Writes a row that needs new pages, because it is large and can't be compressed. The caller has to roll it back.
pub(crate) fn append_ballast(to: &dyn Data) -> sql::Result<()> {
    let body: String = (0..1000_u16).map(|n| blake3::hash(&n.to_le_bytes()).to_string()).collect();
    each(to, APPEND, [("", 0_u64, "", body.as_str())])
}

/// The hash of entry `at` of an actor; the genesis hash for 0.
pub fn hash_at(from: &dyn Data, of: ActorId, at: u64) -> sql::Result<Option<Hash>> {
    if at == 0 {
        return Ok(Some(Head::genesis(of).hash));
    }
    first(from, HASH_AT, (of.to_string(), at), |row| parsed(row, "hash"))
}

/// At most `most` entries of an actor after number `after` and up to `upto`; `None` if there are none.
///
/// The run ends with the stored hash. If a body was damaged on this disk, the hash does not match, so the receiver detects the
/// damage and does not mistake it for a fork.
pub(crate) fn run_after(from: &dyn Data, of: ActorId, after: u64, upto: u64, most: u32) -> sql::Result<Option<Run>> {
    let parameters = (of.to_string(), after, upto, most);
    let entries = all(from, AFTER, parameters, |row| Ok((head(row)?, body(row)?)))?;
    let (Some((head, _)), Some(before)) = (entries.last(), hash_at(from, of, after)?) else { return Ok(None) };
    let (head, after) = (*head, Head { seq: after, hash: before });
    Ok(Some(Run { actor: of, after, bodies: entries.into_iter().map(|(_, body)| body).collect(), head }))
}

/// The bodies of at most `most` entries of an actor after number `after` and up to `upto`, with their numbers.
pub fn bodies_after(from: &dyn Data, of: ActorId, after: u64, upto: u64, most: u32) -> sql::Result<Vec<(u64, Body)>> {
    all(from, AFTER, (of.to_string(), after, upto, most), |row| Ok((row.get("seq")?, body(row)?)))
}

/// Calls `each` with every entry of all journals, by actor and number, until it returns an error.
///
/// Outside a transaction, no read is open while `each` runs. It may write to a slow pipe, and an open read would prevent
/// checkpoints from emptying the log.
///
/// # Errors
/// If the journal can't be read, or the error of `each`.
pub fn entries<E: From<sql::Error>>(from: &dyn Data, mut each: impl FnMut(Entry) -> Result<(), E>) -> Result<(), E> {
    let (mut actor, mut seq) = (String::new(), 0);
    loop {
        let read = |row: &Row<'_>| Ok(Entry { actor: parsed(row, "actor")?, head: head(row)?, body: body(row)? });
        let page = all(from, ENTRIES, (&actor, seq, PAGE_SIZE), read)?;
        let Some(last) = page.last() else { return Ok(()) };
        (actor, seq) = (last.actor.to_string(), last.head.seq);
        page.into_iter().try_for_each(&mut each)?;
    }
}

#[cfg(test)]
mod tests {
    use super::{STATEMENTS, entries};
    use crate::database::reader;
    use crate::{Database, JOURNAL_TABLES, RETIRED_TABLE};

    #[test]
    fn all_entries_are_read_in_order_without_blocking_checkpoints() {
        let directory = tempfile::tempdir().expect("a directory");
        let database = Database::open(directory.path(), "test.db", &[JOURNAL_TABLES, RETIRED_TABLE]).expect("opens");
        let fill = "with recursive n (n) as (select 0 union all select n + 1 from n where n < 2999)
            insert into journal select printf('%032x', n % 2), n / 2 + 1, printf('%064x', n), n from n";
        database.writer.execute(fill, ()).expect("writes");
        let reader = reader(&directory.path().join("test.db")).expect("opens");
        let mut shown = Vec::new();
        let all = entries(&reader, |entry| {
            if shown.len() % 1500 == 0 {
                let empty = "pragma wal_checkpoint(truncate)";
                let busy: bool = database.writer.query_row(empty, (), |row| row.get("busy"))?;
                assert!(!busy, "the reader holds the log after {} entries", shown.len());
            }
            shown.push((entry.actor, entry.head.seq));
            Ok::<_, sql::Error>(())
        });
        all.expect("reads");
        assert!(shown.len() == 3000 && shown.is_sorted(), "{} entries", shown.len());
    }

    #[test]
    fn every_statement_fits_the_tables() {
        let directory = tempfile::tempdir().expect("a directory");
        let database = Database::open(directory.path(), "test.db", &[JOURNAL_TABLES, RETIRED_TABLE]).expect("opens");
        for statement in STATEMENTS {
            let prepared = database.writer.prepare(statement);
            assert!(prepared.is_ok(), "{statement}: {:?}", prepared.err());
        }
    }
}
