//! The statements that lock and read the journals in shared tables.

use crate::facts::Fact;
use journal::{ActorId, Hash, Head, Held, Witness};
use sql::{PgRow, Postgres, parsed};

/// Starts a batch: locks the journal, so that one replica writes at a time, and reads how far it goes. The lock is a write, so
/// the commit waits for the synchronous standbys even if the batch changes nothing.
pub(crate) const LOCK: &str =
    "begin; select 'head' as kind, actor, seq, hash, '' as why from head order by actor for update; ";
/// Reads how far the journals go without a lock.
const LOOK: &str = "select 'head' as kind, actor, seq, hash, '' as why from head; ";
/// Reads which journals have ended.
const ENDS: &str = "select 'retired' as kind, actor, seq, hash, '' as why from retired;
    select 'frozen' as kind, actor, 0::bigint as seq, '' as hash, why from frozen; ";
/// Lists the synchronous standbys. A quorum counts as one, because only one of its standbys is certain to have each commit.
/// This is the function behind `pg_stat_replication`; the view also reads all sessions, which is too slow for each commit.
const STANDBYS: &str = "select 'standby' as kind from pg_stat_get_wal_senders() where sync_state = 'sync';
    select 'standby' as kind from pg_stat_get_wal_senders() where sync_state = 'quorum' limit 1; ";

/// The state of shared tables.
#[derive(Default)]
pub(crate) struct SharedState {
    /// How far the journals go.
    pub(crate) held: Held,
    /// Number of synchronous standbys that this database user can see.
    pub(crate) standbys: usize,
    /// The time of the last recorded restore; 0 if there was none.
    pub(crate) restored_ms: u64,
    /// Whether a replica has found that confirmed entries are missing.
    pub(crate) has_loss: bool,
    /// The hash of the entry that the reader's witness names, if the tables have one at that place.
    pub(crate) hash_at_witness: Option<Hash>,
}

/// Reads the state without a lock. It may contain a commit that no standby has.
pub(crate) fn look(connection: &Postgres, witness: Option<Witness>) -> sql::Result<SharedState> {
    parse(&connection.script(&[LOOK, ENDS, STANDBYS, &history(witness)].concat())?)
}

/// Begins a batch, and reads the state without the standbys.
pub(crate) fn lock(connection: &Postgres, witness: Option<Witness>) -> sql::Result<SharedState> {
    parse(&connection.begin(&[LOCK, ENDS, &history(witness)].concat())?)
}

/// Commits a batch. Returns the number of standbys that have it, and all before it.
pub(crate) fn commit(connection: &Postgres) -> sql::Result<usize> {
    Ok(connection.commit_and_query(STANDBYS)?.len())
}

/// The statements that show whether the tables were restored. They have no parameters, so that they need no round trip of their own.
fn history(witness: Option<Witness>) -> String {
    let (restored, loss) = (Fact::Restored.name(), Fact::Loss.name());
    let facts = format!(
        "select 'restored' as kind, value from fact where name = '{restored}'
        union all select 'loss', value from fact where name = '{loss}'"
    );
    let Some(Witness { actor, head, .. }) = witness else { return facts };
    format!("{facts} union all select 'witness', hash from journal where actor = '{actor}' and seq = {}", head.seq)
}

fn parse(rows: &[PgRow]) -> sql::Result<SharedState> {
    let mut state = SharedState::default();
    for row in rows {
        let row = sql::Row::from(row);
        let actor = || parsed::<ActorId>(&row, "actor");
        let end = || Ok::<_, sql::Error>(Head { seq: row.get("seq")?, hash: parsed(&row, "hash")? });
        match sql::text(&row, "kind")? {
            "standby" => state.standbys += 1,
            "restored" => state.restored_ms = parsed(&row, "value")?,
            "loss" => state.has_loss = true,
            "witness" => state.hash_at_witness = Some(parsed(&row, "value")?),
            "head" => drop(state.held.heads.insert(actor()?, end()?)),
            "retired" => drop(state.held.retired.insert(actor()?, end()?)),
            _ => drop(state.held.frozen.insert(actor()?, row.get("why")?)),
        }
    }
    Ok(state)
}
