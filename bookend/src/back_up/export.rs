//! Reads all data of a shop that keeps selling.
//!
//! The order of the reads makes the parts fit together, because each refers only to what existed before it:
//!
//! 1. The heads of the order journals, then those of the catalogs. So every order has its sale. A later sale has no order yet,
//!    and the restored shop rolls it forward.
//! 2. The entries up to these heads.
//! 3. Customers, covers and objects, which are stored before the entries that name them.

use super::plan::{self, JournalPlan};
use super::source::Source;
use crate::out::warn;
use crate::progress::share;
use crate::shop::Shop;
use backup::{Header, Part, Record, Row, ShopFiles};
use config::{Member, MembershipSetting, ReplicaName, Roster, Secrets, Tier};
use journal::{ActorId, Head, Heads, Run};
use membership::Membership;
use peers::Caller;
use replica::{ChangesQuery, DataPlace, EntriesQuery, Kind, Overview, OverviewQuery, RowChange, RowsQuery};
use serve::clock;
use serve::command_line::Fatal;
use std::collections::{BTreeMap, HashSet};
use std::time::Duration;
use tokio::runtime::Handle;
use wire::currency::ShopCurrency;

/// The tiers, in the order in which their heads are read.
pub(crate) const PARTS: [(Part, Kind); 3] =
    [(Part::Order, order::KIND), (Part::Catalog, catalog::KIND), (Part::Cart, cart::KIND)];
/// The progress after the last entry. The number of rows is not known in advance.
const ENTRIES_PERCENT: u8 = 80;
/// Maximum wait for ZooKeeper's list of cart replicas.
const ZOOKEEPER_TIMEOUT: Duration = Duration::from_secs(5);
/// Maximum time for the probe by which a backup leaves out a replica that hangs.
const PROBE_TIMEOUT: Duration = Duration::from_secs(10);

/// The last change of a row that was read at each replica, by its name.
pub(crate) type ChangeCursors = BTreeMap<String, RowChange>;

/// The readable replicas of all tiers, and what they had when the backup began.
pub(crate) struct Sources {
    tiers: Vec<TierSources>,
    missing: Vec<String>,
}

struct TierSources {
    part: Part,
    sources: Vec<(Source, Overview)>,
    journals: BTreeMap<ActorId, JournalPlan>,
}

impl TierSources {
    fn has_entry(&self, actor: ActorId, head: Head) -> Result<bool, Fatal> {
        let query = EntriesQuery { actor, after: head.seq.saturating_sub(1), upto: head.seq };
        for (source, Overview { held, .. }) in &self.sources {
            let is_given_up = held.retired.get(&actor).is_some_and(|end| end.seq < head.seq);
            if is_given_up
                || held.head(actor).seq >= head.seq && source.query(&query)?.is_some_and(|run| run.head == head)
            {
                return Ok(true);
            }
        }
        Ok(false)
    }
}

impl Sources {
    /// Reads the heads of all replicas. Warns of those that can't be read.
    ///
    /// # Errors
    /// If the others do not have all confirmed data of a tier.
    pub(crate) fn open(shop: &Shop, roster: &Roster, secrets: &Secrets) -> Result<Self, Fatal> {
        Self::open_within(shop, roster, secrets, PROBE_TIMEOUT)
    }

    /// Like [`Self::open`], with another time in which a replica has to answer.
    pub(crate) fn open_within(
        shop: &Shop,
        roster: &Roster,
        secrets: &Secrets,
        probe_timeout: Duration,
    ) -> Result<Self, Fatal> {
        let (mut tiers, mut missing) = (Vec::new(), Vec::new());
        // No other machine answers one that has missed a restore. What it has alone is still worth reading.
        let is_outdated = shop.paths.outdated().exists() && roster.store().is_none();
        for (part, kind) in PARTS {
            let mut members = members(roster, kind.tier, secrets);
            let absent = members.extract_if(.., |member| {
                is_outdated && !DataPlace::new(kind, &shop.paths, &member.name, None).exists()
            });
            missing.extend(absent.map(|member| member.name.to_string()));
            let mut sources = Vec::new();
            for member in &members {
                let source = open_source(shop, roster, secrets, kind, member, probe_timeout);
                match source.and_then(|source| source.query(&OverviewQuery).map(|overview| (source, overview))) {
                    Ok(source) => sources.push(source),
                    Err(error) if members.len() == 1 => return Err(error),
                    Err(error) => {
                        warn(format_args!("{} was skipped: {error}", member.name));
                        missing.push(member.name.to_string());
                    }
                }
            }
            if !is_outdated {
                reject_gaps(&members, &sources)?;
            }
            let journals = plan::journals(&sources.iter().map(|(_, overview)| &overview.held).collect::<Vec<_>>());
            tiers.push(TierSources { part, sources, journals });
        }
        Ok(Self { tiers, missing })
    }

    pub(crate) fn has_all_replicas(&self) -> bool {
        self.missing.is_empty()
    }

    /// Whether every catalog and order replica was read.
    pub(crate) fn has_all_journals(&self) -> bool {
        self.missing.iter().all(|name| name.parse::<ReplicaName>().is_ok_and(|name| matches!(name.tier(), Tier::Cart)))
    }

    /// Whether the operator has run `store restored` after this time, and so accepted what was lost before.
    pub(crate) fn is_restored_after(&self, at_ms: u64) -> bool {
        self.tiers.iter().flat_map(|tier| &tier.sources).any(|(_, overview)| overview.restored_ms > Some(at_ms))
    }

    /// Whether the database is empty, or is known to lack changes that the shop has confirmed.
    pub(crate) fn has_lost_data(&self) -> bool {
        let is_empty = |tier: &TierSources| matches!(tier.part, Part::Catalog) && tier.journals.is_empty();
        self.tiers.iter().any(|tier| is_empty(tier) || tier.sources.iter().any(|(_, overview)| overview.has_loss))
    }

    /// Whether the shop has the entries up to these heads, and not other ones in their places. Entries after the retirement of
    /// their actor don't count, because the operator has given them up.
    pub(crate) fn has_entries(&self, heads: &BTreeMap<Part, Heads>) -> Result<bool, Fatal> {
        for tier in &self.tiers {
            for (actor, head) in heads.get(&tier.part).into_iter().flatten() {
                if !tier.has_entry(*actor, *head)? {
                    return Ok(false);
                }
            }
        }
        Ok(true)
    }

    /// Returns the states that the cart replicas have of one object.
    pub(crate) fn read_object(&self, key: &str) -> Result<Vec<String>, Fatal> {
        // A key sorts right after its own beginning.
        let query = RowsQuery { after: key[..key.len() - 1].to_owned() };
        let mut states = Vec::new();
        for (source, _) in
            self.tiers.iter().filter(|tier| matches!(tier.part, Part::Cart)).flat_map(|tier| &tier.sources)
        {
            states
                .extend(source.query(&query)?.into_iter().filter(|row| row.key.starts_with(key)).map(|row| row.value));
        }
        Ok(states)
    }

    /// Returns the header of a backup that was begun at this time.
    pub(crate) fn header(&self, at_ms: u64, files: ShopFiles) -> Header {
        let ends =
            |tier: &TierSources| (tier.part, tier.journals.iter().map(|(actor, plan)| (*actor, plan.end)).collect());
        let overviews = self.tiers.iter().flat_map(|tier| &tier.sources).map(|(_, overview)| overview);
        let currencies = overviews.filter_map(|overview| overview.currency.clone());
        let currency = currencies.max_by_key(|currency| serde_json::from_value::<ShopCurrency>(currency.clone()).ok());
        Header {
            at_ms,
            files,
            currency,
            journals: self.tiers.iter().map(ends).collect(),
            missing: self.missing.clone(),
            previous: None,
        }
    }

    /// Calls `take` with the entries after these heads.
    pub(crate) fn read_entries(
        &self,
        heads: &BTreeMap<Part, Heads>,
        mut take: impl FnMut(Part, Run) -> Result<(), Fatal>,
    ) -> Result<(), Fatal> {
        for tier in &self.tiers {
            for (actor, JournalPlan { source, end }) in &tier.journals {
                let (source, _) = &tier.sources[*source];
                let mut after = heads.get(&tier.part).and_then(|heads| heads.get(actor)).map_or(0, |head| head.seq);
                while after < end.seq {
                    let run = source.query(&EntriesQuery { actor: *actor, after, upto: end.seq })?;
                    let lost = || Fatal::Failed(format!("{} lost entries during the backup: try again", source.name));
                    let run = run.ok_or_else(lost)?;
                    after = run.head.seq;
                    take(tier.part, run)?;
                }
            }
        }
        Ok(())
    }

    /// Returns the last changes of rows when the backup began.
    pub(crate) fn change_cursors(&self) -> ChangeCursors {
        let sources = self.tiers.iter().flat_map(|tier| &tier.sources);
        sources
            .filter_map(|(source, overview)| Some((source.name.to_string(), overview.last_change.clone()?)))
            .collect()
    }

    /// Calls `take` with the rows that have changed after these cursors, each state once, and returns the next cursors.
    /// `None` if a replica can't tell what has changed since. One that can't be read now keeps its cursor.
    pub(crate) fn read_changes(
        &self,
        cursors: &ChangeCursors,
        mut take: impl FnMut(Part, Vec<Row>) -> Result<(), Fatal>,
    ) -> Result<Option<ChangeCursors>, Fatal> {
        let mut cursors = cursors.clone();
        let mut taken = HashSet::new();
        for tier in &self.tiers {
            // A file that is not migrated yet notes no changes. Its replica is stopped, and its peers have its rows too.
            for (source, _) in tier.sources.iter().filter(|(_, overview)| overview.last_change.is_some()) {
                let Some(cursor) = cursors.get_mut(source.name.as_str()) else { return Ok(None) };
                let mut has_more = true;
                while has_more {
                    let Some(mut page) = source.query(&ChangesQuery { after: cursor.clone() })? else {
                        return Ok(None);
                    };
                    page.rows.retain(|row| taken.insert((row.key.clone(), blake3::hash(row.value.as_bytes()))));
                    if !page.rows.is_empty() {
                        take(tier.part, page.rows)?;
                    }
                    *cursor = page.last;
                    has_more = page.has_more;
                }
            }
        }
        Ok(Some(cursors))
    }

    /// Calls `write` with each record, and with the progress in percent.
    pub(crate) fn export(&self, mut write: impl FnMut(&Record, u8) -> Result<(), Fatal>) -> Result<(), Fatal> {
        let total = self.tiers.iter().flat_map(|tier| tier.journals.values()).map(|plan| plan.end.seq).sum();
        let mut done = 0;
        self.read_entries(&BTreeMap::new(), |part, run| {
            done += run.bodies.len() as u64;
            write(&Record::Entries(part, run), share(done, total, ENTRIES_PERCENT))
        })?;
        for (tier, percent) in self.tiers.iter().zip((ENTRIES_PERCENT..).step_by(6)) {
            let mut query = RowsQuery { after: String::new() };
            loop {
                let pages = tier.sources.iter().map(|(source, _)| source.query(&query));
                let rows = plan::merge_pages(pages.collect::<Result<_, _>>()?);
                let Some(last) = rows.last() else { break };
                query.after.clone_from(&last.key);
                write(&Record::Rows(tier.part, rows), percent)?;
            }
        }
        Ok(())
    }
}

/// Returns the replicas of a tier that have data of their own, or one for the tables that all share.
fn members(roster: &Roster, tier: Tier, secrets: &Secrets) -> Vec<Member> {
    let mut members: Vec<Member> = roster.in_tier(tier).cloned().collect();
    if roster.store().is_some() {
        members.truncate(1);
    } else if tier == Tier::Cart && *roster.membership() != MembershipSetting::Static {
        let settings = membership::Settings::new(roster, tier, secrets.cluster, clock::now_ms).accepting_others();
        let membership = Membership::start(settings);
        let mut views = membership.views();
        Handle::current().block_on(async {
            // Without the list, the layout still shows which replicas are missing.
            drop(tokio::time::timeout(ZOOKEEPER_TIMEOUT, views.wait_for(|view| view.healthy)).await);
            membership.close().await;
        });
        let listed = views.borrow().extend(&members);
        return listed.unwrap_or(members);
    }
    members
}

fn open_source(
    shop: &Shop,
    roster: &Roster,
    secrets: &Secrets,
    kind: Kind,
    member: &Member,
    probe_timeout: Duration,
) -> Result<Source, Fatal> {
    let place = DataPlace::new(kind, &shop.paths, &member.name, roster.store());
    // In a container, the replica may be on this machine, and its file in another volume.
    if roster.store().is_some() || shop.is_on_this_machine(member) && place.exists() {
        return Source::from_place(kind, &place);
    }
    let caller = Caller::new(secrets, &member.name);
    let is_named = roster.member(member.name.as_str()).is_some();
    Source::from_member(kind, member, &if is_named { caller } else { caller.encrypting() }, probe_timeout)
}

fn reject_gaps(members: &[Member], sources: &[(Source, Overview)]) -> Result<(), Fatal> {
    let needed = if sources.is_empty() {
        members.iter().map(|member| member.name.to_string()).collect()
    } else {
        let layouts =
            sources.iter().filter_map(|(source, overview)| Some((source.name.as_str(), overview.holders.as_ref()?)));
        plan::needed_holders(&layouts.collect::<Vec<_>>())
    };
    if needed.is_empty() {
        return Ok(());
    }
    Err(Fatal::Failed(format!(
        "no backup was made, because it would be missing the data from {}. Replicas whose data is not on this \
         machine must be running: see `bookend status`",
        needed.join(" and ")
    )))
}
