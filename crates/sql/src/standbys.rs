//! Refuses a PostgreSQL cluster whose failover could lose confirmed orders.

use crate::{Data, Error, Result, Row, only};

/// Every user may read these columns. A logical subscriber is connected to a database, and the named programs make backups.
/// Neither can take over.
pub(crate) const REPLICATION: &str = "select current_setting('synchronous_standby_names') <> '' as is_synchronous,
    coalesce(current_setting('bookend.failover', true), '') = 'never' as never_fails_over,
    exists (select from pg_stat_replication as sender join pg_stat_activity as activity using (pid)
        where activity.datid is null and sender.application_name !~ '^(pg_basebackup|pg_receivewal|barman_)') as has_standby";

const REMEDY: &str = "so a failover would lose confirmed orders. Set synchronous_standby_names = '*' on each server, \
    and reload it. With Patroni, set synchronous_mode and synchronous_mode_strict to true instead";

/// Checks the row of [`REPLICATION`] at the primary.
pub(crate) fn check(row: &Row<'_>, lists_several_servers: bool) -> Result<()> {
    if row.get("is_synchronous")? {
        return Ok(());
    }
    if lists_several_servers {
        return Err(Error::Unsafe(format!(
            "the address of PostgreSQL lists several servers, but none is a synchronous standby, {REMEDY}. If only one \
             server is left, list only that one"
        )));
    }
    if row.get("has_standby")? && !row.get::<bool>("never_fails_over")? {
        return Err(Error::Unsafe(format!(
            "PostgreSQL has a standby that is not synchronous, {REMEDY}. If that standby never takes over, add the \
             parameter options=-cbookend.failover=never to the address"
        )));
    }
    Ok(())
}

/// Refuses a primary with a connected standby that commits don't wait for.
///
/// The other servers of the address don't count here, so that a replica can restart on the only server that a failover has left.
///
/// # Errors
/// [`Error::Unsafe`], with what to set.
pub fn reject_asynchronous_standby(data: &dyn Data) -> Result<()> {
    if data.is_shared() { only(data, REPLICATION, (), |row| check(row, false)) } else { Ok(()) }
}
