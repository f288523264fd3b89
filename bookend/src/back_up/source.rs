//! One place from which a backup reads: a replica's file on this machine, PostgreSQL, or a running replica elsewhere.

use config::{Member, ReplicaName};
use peers::Caller;
use replica::{DataPlace, ExportQuery, Kind, OfflineReader};
use serve::command_line::Fatal;
use serve::health::ReadHealth;
use std::time::Duration;
use tokio::runtime::Handle;

/// Attempts for one page. A replica that crashed is back within a second.
const MAX_ATTEMPTS: u32 = 4;
const RETRY_DELAY: Duration = Duration::from_secs(1);
/// Maximum size of a page: one of objects that all have their maximum size, with room to spare.
const MAX_PAGE_BYTES: usize = 256 << 20;

/// The data of a replica. Its methods wait, so they need a thread that may, in a runtime.
pub(super) struct Source {
    pub(super) name: ReplicaName,
    kind: Kind,
    access: Access,
}

enum Access {
    Direct(Box<OfflineReader>),
    Remote(Caller, Member),
}

impl Source {
    /// Opens a file or PostgreSQL, whether a replica uses it or not. Data that no replica may start with is refused.
    pub(super) fn from_place(kind: Kind, place: &DataPlace) -> Result<Self, Fatal> {
        place.check()?;
        Ok(Self { name: place.name().clone(), kind, access: Access::Direct(Box::new(place.read_only()?)) })
    }

    /// Checks that a replica answers within `probe_timeout`.
    pub(super) fn from_member(
        kind: Kind,
        member: &Member,
        caller: &Caller,
        probe_timeout: Duration,
    ) -> Result<Self, Fatal> {
        let prober = caller.with_timeout(probe_timeout);
        Handle::current()
            .block_on(prober.call(member, &ReadHealth))
            .map_err(|error| Fatal::Failed(error.to_string()))?;
        let caller = caller.clone().with_answers_up_to(MAX_PAGE_BYTES);
        Ok(Self { name: member.name.clone(), kind, access: Access::Remote(caller, member.clone()) })
    }

    pub(super) fn query<Q: ExportQuery>(&self, query: &Q) -> Result<Q::Response, Fatal> {
        let mut attempt = 1;
        loop {
            let reply = match &self.access {
                Access::Direct(reader) => {
                    reader.snapshot(|data| query.run(self.kind, data)).map_err(|error| error.to_string())
                }
                Access::Remote(caller, member) => {
                    Handle::current().block_on(caller.call(member, query)).map_err(|error| error.to_string())
                }
            };
            match reply {
                Ok(reply) => return Ok(reply),
                Err(error) if attempt == MAX_ATTEMPTS => {
                    return Err(Fatal::Failed(format!("{} can't be read: {error}", self.name)));
                }
                Err(_) => std::thread::sleep(RETRY_DELAY),
            }
            attempt += 1;
        }
    }
}
