//! `/desk/replicas`: all replicas with what they hold, all events, and the progress of one that joins the shop.
//!
//! `replicas/change.rs` removes replicas and adds cart replicas to the layout.

pub(crate) mod change;
mod spread;

use crate::System;
use crate::event_list::EventList;
use crate::plan::{Check, OperatorStep, checks, is_settled, next_name, steps};
use actix_web::web::{Data, Path};
use askama::Template;
use config::{ReplicaName, Tier};
use desk_frame::access::{Administrator, AdministratorEvents, Desk};
use desk_frame::page::{DeskFrame, PageResult, Section, ok_page};
use domain::{Problem, ProblemKind};
use peers::Fleet;
use serde::Deserialize;
use serve::clock;
use shop::system::census::ReplicaStatus;
use shop::system::health::{MachineText, Replica, describe_machines, for_operators};
use spread::Spread;
use text::{Link, Texts};
use web::events::{LiveUpdate, event, going_on, no_place};
use web::visitor;
use wire::calls::ListStranded;
use wire::cart::Layouts;
use wire::retirement::Stranded;

/// The tiers on the desk, in the order in which a shop starts them.
pub(crate) const TIERS: [Tier; 3] = [Tier::Catalog, Tier::Order, Tier::Cart];

#[derive(Template)]
#[template(path = "pages/desk/replicas.html")]
struct ReplicasPage {
    frame: DeskFrame,
    tiers: Vec<TierSeen>,
    machines: Vec<MachineText>,
    /// The machines of which no replica responds.
    silent_machines: Vec<config::Host>,
    /// The error in `env.cfg`, if any.
    wrong: Option<String>,
    /// Units that no catalog can sell; `None` if no catalog answers.
    stranded: Option<Vec<Stranded>>,
    events: EventList,
    spread: Spread,
}

struct TierSeen {
    name: &'static str,
    replicas: Vec<Replica>,
    next: Option<ReplicaName>,
}

#[derive(Template)]
#[template(path = "pages/desk/replica.html")]
struct ReplicaPage {
    frame: DeskFrame,
    name: ReplicaName,
    live: Live,
    /// The error in `env.cfg`, if any.
    wrong: Option<String>,
    notice: Option<&'static str>,
    /// The commands that add the replica to the shop, if it is missing.
    steps: Vec<OperatorStep>,
    /// The links to possible changes.
    links: Vec<Link>,
}

/// The part of the page that is updated.
#[derive(Template)]
#[template(path = "parts/desk/system/replica.html")]
struct Live {
    texts: Texts,
    /// The state of the replica; `None` if the shop does not have it yet.
    replica: Option<Replica>,
    checks: Vec<Check>,
    settled: bool,
}

#[derive(Deserialize)]
struct ReplicasQuery {
    /// The change that was just made, after a form.
    done: Option<String>,
}

/// Returns the replicas of a tier, as this frontend sees them.
pub(crate) fn fleet(system: &System, tier: Tier) -> Fleet {
    match tier {
        Tier::Catalog => system.clients.catalogs.fleet().clone(),
        Tier::Order => system.clients.orders.fleet().clone(),
        Tier::Cart | Tier::Frontend => system.clients.objects.fleet(),
    }
}

/// Returns the heading of a tier's replicas.
const fn tier_name(texts: Texts, tier: Tier) -> &'static str {
    match tier {
        Tier::Catalog => texts.desk_system().catalogs(),
        Tier::Order => texts.desk_system().order_replicas(),
        Tier::Cart | Tier::Frontend => texts.status().cart_replicas(),
    }
}

pub(crate) async fn load_statuses(system: &System, tier: Tier) -> Vec<ReplicaStatus> {
    system.shop.system.census.statuses(tier, &fleet(system, tier)).await
}

/// Parses the name of a replica in an address.
fn named(desk: &Desk, text: &str) -> Result<ReplicaName, Problem> {
    let name = text.parse::<ReplicaName>().ok().filter(|name| TIERS.contains(&name.tier()));
    let none = desk.texts.desk_system().replica_names();
    name.ok_or_else(|| Problem::definite(ProblemKind::NoSuchReplica, none))
}

fn describe(texts: Texts, status: &ReplicaStatus, tier: &[ReplicaStatus]) -> Replica {
    let tier: Vec<_> = tier.iter().map(|other| other.seen.clone()).collect();
    let mut replica = for_operators(texts, &status.seen, &tier, None);
    if !status.in_fleet {
        replica.facts.push(texts.desk_system().is_new().into());
    }
    if !status.written {
        replica.facts.push(texts.desk_system().is_removed().into());
    }
    replica
}

/// Adds each replica's share of all reads or purchases to its facts, once there are any.
fn add_shares(texts: Texts, system: &System, tier: Tier, replicas: &mut [Replica]) {
    let (served, describe): (_, fn(Texts, u64, String) -> String) = match tier {
        Tier::Catalog => (system.clients.catalogs.reads_served(), |texts, percent, count| {
            texts.desk_system().read_share(percent, count)
        }),
        Tier::Order => (system.clients.orders.purchases_served(), |texts, percent, count| {
            texts.desk_system().purchase_share(percent, count)
        }),
        Tier::Cart | Tier::Frontend => return,
    };
    let total: u64 = served.values().map(|count| count.total).sum();
    for replica in replicas {
        let count = served.get(&replica.name).map_or(0, |count| count.total);
        if let Some(percent) = (count * 100 + total / 2).checked_div(total) {
            replica.facts.insert(0, describe(texts, percent, texts.number(count)));
        }
    }
}

pub(crate) async fn list(Administrator(desk): Administrator, system: Data<System>) -> PageResult {
    let texts = desk.texts;
    let mut tiers = Vec::new();
    for tier in TIERS {
        let statuses = load_statuses(&system, tier).await;
        let mut replicas: Vec<Replica> = statuses.iter().map(|status| describe(texts, status, &statuses)).collect();
        add_shares(texts, &system, tier, &mut replicas);
        tiers.push(TierSeen { name: tier_name(texts, tier), replicas, next: next_name(tier, &statuses) });
    }
    let written = system.shop.system.census.written().await;
    let members = written.as_deref().unwrap_or_default();
    let catalogs: Vec<String> =
        fleet(&system, Tier::Catalog).members().iter().map(|member| member.name.to_string()).collect();
    let page = ReplicasPage {
        events: EventList::new(texts, desk.settings().zone(), &system.look_for_events()),
        spread: Spread::from_trails(texts, &system.trails.latest(), &catalogs, clock::now_ms()),
        frame: desk.frame(Section::System, texts.desk().replicas()),
        tiers,
        machines: describe_machines(texts, members, |_, ip| ip.to_string()),
        silent_machines: crate::lost_machine::silent_machines(&system).await,
        wrong: written.err(),
        stranded: system.clients.catalogs.read(&ListStranded).await.ok(),
    };
    ok_page(&page)
}

/// Returns the layouts of the cart tier, if the replica belongs to it.
async fn layouts(system: &System, name: &ReplicaName) -> Option<Layouts> {
    if name.tier() == Tier::Cart { system.clients.objects.layouts().await.ok() } else { None }
}

impl Live {
    fn from_statuses(texts: Texts, name: &ReplicaName, statuses: &[ReplicaStatus], layouts: Option<&Layouts>) -> Self {
        let checks = checks(texts.desk_plans(), name, statuses, layouts);
        let status = statuses.iter().find(|status| status.name() == name.as_str());
        Self {
            texts,
            replica: status.map(|status| describe(texts, status, statuses)),
            settled: is_settled(&checks),
            checks,
        }
    }
}

pub(crate) async fn show(Administrator(desk): Administrator, system: Data<System>, name: Path<String>) -> PageResult {
    let texts = desk.texts;
    let query: ReplicasQuery = desk.query()?;
    let name = named(&desk, &name)?;
    let (statuses, layouts) = futures::join!(load_statuses(&system, name.tier()), layouts(&system, &name));
    let live = Live::from_statuses(texts, &name, &statuses, layouts.as_ref());
    let written = system.shop.system.census.written().await;
    let status = statuses.iter().find(|status| status.name() == name.as_str());
    let (is_there, is_in) = (status.is_some(), status.is_some_and(|status| status.in_fleet && status.written));
    let mut links = Vec::new();
    if layouts.as_ref().is_some_and(|layouts| is_there && !layouts.latest().holders.contains_key(name.as_str())) {
        links.push(Link::new(format!("/desk/replicas/{name}/join"), texts.desk_system().join_link()));
    }
    if is_there || name.tier() == Tier::Catalog {
        links.push(Link::new(format!("/desk/replicas/{name}/leave"), texts.desk_system().leave_link()));
    }
    let page = ReplicaPage {
        frame: desk.frame(Section::System, &name),
        live,
        notice: query.done.is_some().then_some(texts.desk_system().layout_changes()),
        steps: if is_in {
            Vec::new()
        } else {
            steps(texts.desk_plans(), &name, written.as_deref().unwrap_or_default())
        },
        wrong: written.err(),
        links,
        name,
    };
    ok_page(&page)
}

/// Streams the replica's progress until the operator's session ends.
pub(crate) async fn events(
    AdministratorEvents(desk): AdministratorEvents,
    system: Data<System>,
    name: Path<String>,
) -> PageResult {
    let texts = desk.texts;
    let name = named(&desk, &name)?;
    let Some(place) = desk.shop.people.staff.watchers.place(visitor::address(&desk.request)) else {
        return Ok(no_place());
    };
    Ok(going_on(place, async move || {
        if !desk.is_signed_in() {
            return LiveUpdate::Over;
        }
        let (statuses, layouts) = futures::join!(load_statuses(&system, name.tier()), layouts(&system, &name));
        let live = Live::from_statuses(texts, &name, &statuses, layouts.as_ref());
        live.render().map_or(LiveUpdate::Over, |html| LiveUpdate::Event(event("picture", &html)))
    }))
}
