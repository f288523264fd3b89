//! Which catalog does the work that belongs to one of them, such as that of a book's home.
//!
//! A catalog does its own work, unless another one writes a journal with its name. Then that stand-in does it. With a shared
//! database, a catalog does the work of any other one whose callers come to it.

use crate::peers::Peers;
use config::Member;
use domain::handover::HandoverStatus;
use domain::{Problem, ProblemKind};
use journal::{ActorId, Handover, Held};
use parking_lot::Mutex;
use peers::stand_in::SETTLING_TIME;
use replica::ReadError;
use std::collections::BTreeMap;
use std::time::{Duration, Instant};
use tokio::sync::{RwLock, RwLockReadGuard, RwLockWriteGuard};

/// Maximum time that a handover waits for the work in progress.
const MAX_WAIT: Duration = Duration::from_secs(2);

/// What a catalog remembers about handovers.
pub(crate) struct Duties {
    /// The catalog of each actor that has taken part in one.
    names: Mutex<BTreeMap<ActorId, String>>,
    /// The last handover of each journal, and when it was noticed; `None` if that was before this process started.
    noticed: Mutex<BTreeMap<ActorId, (Handover, Option<Instant>)>>,
    /// Shared by the work in progress, and taken by a handover. So a count, for example, is booked where it was compared.
    work: RwLock<()>,
}

/// While this exists, the work stays at this catalog.
pub(crate) type Duty<'a> = RwLockReadGuard<'a, ()>;

impl Duties {
    pub(crate) fn new(held: &Held) -> Self {
        let noticed = held.handovers.iter().map(|(journal, handover)| (*journal, (handover.clone(), None)));
        Self { names: Mutex::default(), noticed: Mutex::new(noticed.collect()), work: RwLock::default() }
    }

    /// Waits for the work in progress. No more begins until the guard is dropped.
    pub(super) async fn pause(&self) -> Result<RwLockWriteGuard<'_, ()>, Problem> {
        let busy = |_| Problem::definite(ProblemKind::Busy, "a stock count or an import is taking too long");
        tokio::time::timeout(MAX_WAIT, self.work.write()).await.map_err(busy)
    }

    fn name_of(&self, actor: ActorId) -> Option<String> {
        self.names.lock().get(&actor).cloned()
    }

    /// Returns when each journal last changed its writer.
    pub(super) fn change_times(&self, held: &Held) -> Vec<(ActorId, Instant)> {
        let mut noticed = self.noticed.lock();
        for (journal, handover) in &held.handovers {
            if noticed.get(journal).is_none_or(|(last, _)| last != handover) {
                noticed.insert(*journal, (handover.clone(), Some(Instant::now())));
            }
        }
        noticed.iter().filter_map(|(journal, (_, time))| Some((*journal, (*time)?))).collect()
    }
}

/// A journal that is written by another catalog than the one that began it.
pub(super) struct LentJournal {
    pub(super) journal: ActorId,
    pub(super) writer: ActorId,
    /// The name of the writer's catalog.
    pub(super) stand_in: String,
}

impl Peers {
    /// Looks up the catalogs of new actors in handovers. The methods here that don't wait ignore a handover until then.
    pub(crate) async fn load_names(&self) -> Result<(), ReadError> {
        let published = self.replica.published();
        let mut actors = published.held.handovers.iter().flat_map(|(journal, handover)| [*journal, handover.to]);
        if actors.any(|actor| self.duties.name_of(actor).is_none()) {
            let names = self.store.incarnations().await?;
            self.duties.names.lock().extend(names);
        }
        Ok(())
    }

    /// The journals of catalog `name` that a stand-in writes. If the stand-in has lost its data, only a retirement helps.
    pub(super) fn lent_journals(&self, held: &Held, name: &str) -> Vec<LentJournal> {
        let lent = |(&journal, &Handover { to: writer, .. }): (&ActorId, &Handover)| {
            let stand_in = self.duties.name_of(writer)?;
            let is_lent = self.duties.name_of(journal)? == name && stand_in != name && !held.has_ended(journal);
            let is_lost = held.has_ended(writer) || self.is_replaced(writer, &stand_in);
            (is_lent && !is_lost).then_some(LentJournal { journal, writer, stand_in })
        };
        held.handovers.iter().filter_map(lent).collect()
    }

    /// The actor that does the work of the stopped peer `name`. That may be this catalog's.
    pub(crate) fn stand_in_of(&self, name: &str) -> Option<ActorId> {
        let held = &self.replica.published().held;
        // A peer that is back with an empty disk sells as a new actor, even before it has its former journal.
        if self.replica.actor_of(name).is_some_and(|actor| held.may_write(actor, actor)) {
            return None;
        }
        let mut writers = self.lent_journals(held, name).into_iter().map(|lent| lent.writer);
        writers.find(|writer| held.may_write(*writer, *writer))
    }

    /// The peers for which no catalog stands in. Together with this one, they have every entry.
    pub(crate) fn active_peers(&self) -> Vec<&Member> {
        self.fleet.members().iter().filter(|peer| self.stand_in_of(peer.name.as_str()).is_none()).collect()
    }

    /// Whether this catalog does the work of catalog `name` now, which may be its own.
    pub(crate) fn acts_for(&self, name: &str) -> bool {
        if self.replica.is_shared() {
            return true;
        }
        let published = self.replica.published();
        let Some(me) = published.me else { return name == self.me.name.as_str() };
        if name == self.me.name.as_str() {
            published.held.writer_of(me) == me && self.lent_journals(&published.held, name).is_empty()
        } else {
            self.stand_in_of(name) == Some(me)
        }
    }

    /// Begins work that belongs to catalog `name`.
    ///
    /// # Errors
    /// 503 if another catalog does that work now.
    pub(crate) async fn begin_duty(&self, name: &str) -> Result<Duty<'_>, Problem> {
        let duty = self.hold_journals().await;
        self.load_names().await?;
        let detail = || format!("another catalog does the work of {name} now; try again in a moment");
        self.acts_for(name).then_some(duty).ok_or_else(|| Problem::definite(ProblemKind::HandedOver, detail()))
    }

    /// Keeps the journals that this catalog writes here.
    pub(crate) async fn hold_journals(&self) -> Duty<'_> {
        self.duties.work.read().await
    }

    /// When the work of catalog `name` last passed from one catalog to another.
    pub(crate) fn last_handover_of(&self, name: &str) -> Option<Instant> {
        let times = self.duties.change_times(&self.replica.published().held).into_iter();
        let is_named = |journal| self.duties.name_of(journal).is_some_and(|other| other == name);
        times.filter(|(journal, _)| is_named(*journal)).map(|(_, time)| time).max()
    }

    /// Whether a journal has just changed its writer. A peer that gives no units is then worth asking again.
    pub(crate) fn is_handing_over(&self) -> bool {
        let times = self.duties.change_times(&self.replica.published().held);
        times.iter().any(|(_, time)| time.elapsed() < SETTLING_TIME)
    }

    pub(crate) fn handover_status(&self) -> HandoverStatus {
        let names = self.fleet.members().iter().map(|peer| peer.name.to_string());
        HandoverStatus {
            stands_in_for: names.filter(|name| self.acts_for(name)).collect(),
            is_handing_over: self.is_handing_over(),
            shares_data: self.replica.is_shared(),
        }
    }
}
