//! `/desk`: a drawing of the shop's current state, which the open page keeps up to date.
//!
//! The page works without JavaScript; a reload updates it. With JavaScript, a server-sent event updates the drawing every
//! second ([`web::events`]).

mod drawing;
mod spread;

use crate::System;
use crate::recent_counters::Counts;
use crate::replicas::tier_name;
use crate::rights::Rights;
use actix_web::web::Data;
use askama::Template;
use cluster::ReplicaName;
use desk::access::{AdministratorEvents, Desk, Seller};
use desk::page::{DeskFrame, PageResult, Section, ok_page};
use domain::{ItemId, Problem};
use drawing::{Curve, Map};
use operations::Operations;
use serde::Deserialize;
use serve::{Fleet, Seen, State, clock};
use shop::system::health::{Replica, replicas, stranded};
use spread::Spread;
use std::collections::BTreeMap;
use text::Texts;
use web::events::{LiveUpdate, event, going_on, no_place};
use web::page::{see_other, title_of};
use web::visitor;
use wire::readiness::JournalDetail;
use wire::retirement::StrandedAlarm;

#[derive(Template)]
#[template(path = "pages/desk/picture.html")]
struct PicturePage {
    frame: DeskFrame,
    /// The id of the book whose copies are drawn; empty if none is chosen.
    book: String,
    /// The address of the events that update the drawing.
    events: String,
    picture: Picture,
}

/// The part of the page that is updated.
#[derive(Template)]
#[template(path = "parts/desk/system/picture.html")]
struct Picture {
    texts: Texts,
    /// The titles of all faults.
    faults: Vec<String>,
    /// Units that no catalog can sell.
    stranded: StrandedAlarm,
    map: Map,
    spread: Spread,
    buys: Curve,
    hits: Curve,
    cached: u64,
    copies: Option<Copies>,
    tiers: Vec<Tier>,
}

/// The catalogs that hold the copies of a book.
struct Copies {
    href: String,
    title: String,
    rights: Rights,
}

struct Tier {
    name: &'static str,
    replicas: Vec<Replica>,
    /// The largest lag of each replica behind the journal of a peer, in entries.
    behind: BTreeMap<String, u64>,
    /// The percentage of the reads or purchases that each replica has served; empty while there were none.
    shares: BTreeMap<String, u64>,
}

impl Tier {
    /// Adds each replica's share of the requests, also to its facts, once there are any. `describe` gets the percentage and the number.
    fn with_shares(mut self, served: &BTreeMap<String, u64>, describe: impl Fn(u64, u64) -> String) -> Self {
        let total: u64 = served.values().sum();
        for replica in &mut self.replicas {
            let count = served.get(&replica.name).copied().unwrap_or_default();
            if let Some(percent) = (count * 100 + total / 2).checked_div(total) {
                self.shares.insert(replica.name.clone(), percent);
                replica.facts.insert(0, describe(percent, count));
            }
        }
        self
    }
}

#[derive(Deserialize)]
struct PictureQuery {
    /// The id of a book, as it was typed.
    #[serde(default)]
    book: String,
}

impl PictureQuery {
    fn read(desk: &Desk) -> Result<Option<ItemId>, Problem> {
        let Self { book } = desk.query()?;
        let invalid = |_| Problem::invalid("book", desk.texts.desk_system().invalid_book());
        Some(book.trim()).filter(|book| !book.is_empty()).map(|book| book.parse().map_err(invalid)).transpose()
    }
}

impl Picture {
    async fn load(system: &System, operations: &Operations, texts: Texts, book: Option<ItemId>) -> Self {
        let (catalogs, orders, carts) =
            (&system.clients.catalogs, &system.clients.orders, system.clients.objects.fleet());
        let words = texts.desk_system();
        let tier = |tier, fleet: &Fleet, last: Option<ReplicaName>| Tier {
            name: tier_name(texts, tier),
            replicas: replicas(texts, fleet, last.as_ref()),
            behind: lags(&fleet.view()),
            shares: BTreeMap::new(),
        };
        let mut tiers = vec![
            tier(cluster::Tier::Order, orders.fleet(), orders.answered_last())
                .with_shares(&orders.purchases_served(), |percent, count| {
                    words.purchase_share(percent, texts.number(count))
                }),
            tier(cluster::Tier::Catalog, catalogs.fleet(), catalogs.answered_last())
                .with_shares(&catalogs.reads_served(), |percent, count| words.read_share(percent, texts.number(count))),
            tier(cluster::Tier::Cart, &carts, None),
        ];
        tiers.retain(|tier| !tier.replicas.is_empty());
        let names: Vec<String> = catalogs.fleet().members().iter().map(|member| member.name.to_string()).collect();
        let seconds = system.counters.per_second();
        let share = |second: &Counts| (second.hits * 100).checked_div(second.hits + second.misses);
        Self {
            texts,
            faults: operations.alarms.overview(texts).faults.into_iter().map(|fault| fault.title).collect(),
            stranded: stranded(catalogs.fleet()),
            map: Map::from_tiers(texts, system.shop.system.health.name(), &tiers),
            spread: Spread::from_trails(texts, &system.trails.latest(), &names, clock::now_ms()),
            buys: Curve::from_values(seconds.iter().map(|second| Some(second.buys)), None),
            hits: Curve::from_values(seconds.iter().map(share), Some(100)),
            cached: system.clients.cache.tally().items,
            copies: match book {
                Some(item) => Some(Copies::load(system, texts, item).await),
                None => None,
            },
            tiers,
        }
    }
}

impl Copies {
    async fn load(system: &System, texts: Texts, item: ItemId) -> Self {
        let (title, rights) =
            futures::join!(title_of(&system.shop, texts, item), Rights::load(&system.shop, texts, item));
        Self { href: format!("/desk/books/{item}"), title, rights }
    }
}

/// Returns how many entries each replica lacks, according to the replicas that answer.
fn lags(replicas: &[Seen]) -> BTreeMap<String, u64> {
    let mut behind = BTreeMap::new();
    let answering = replicas.iter().filter(|replica| matches!(replica.state, State::Ready | State::NotReady(_)));
    for (name, lag) in answering.filter_map(|replica| JournalDetail::from_json(&replica.detail).lag).flatten() {
        let max_lag: &mut u64 = behind.entry(name).or_default();
        *max_lag = lag.max(*max_lag);
    }
    behind
}

pub(crate) async fn show(Seller(desk): Seller, system: Data<System>) -> PageResult {
    // `/desk` is the address that all staff type.
    if !desk.is_administrator() {
        return Ok(see_other("/desk/today"));
    }
    let book = PictureQuery::read(&desk)?;
    let query = book.map_or_else(String::new, |book| format!("?book={book}"));
    ok_page(&PicturePage {
        frame: desk.frame(Section::System, desk.texts.desk().system()),
        book: book.map_or_else(String::new, |book| book.to_string()),
        events: format!("/desk/events{query}"),
        picture: Picture::load(&system, desk.operations(), desk.texts, book).await,
    })
}

/// Streams the drawing until the operator's session ends.
pub(crate) async fn events(AdministratorEvents(desk): AdministratorEvents, system: Data<System>) -> PageResult {
    let texts = desk.texts;
    let book = PictureQuery::read(&desk)?;
    let Some(place) = desk.shop.people.staff.watchers.place(visitor::address(&desk.request)) else {
        return Ok(no_place());
    };
    Ok(going_on(place, async move || {
        if !desk.is_signed_in() {
            return LiveUpdate::Over;
        }
        Picture::load(&system, desk.operations(), texts, book)
            .await
            .render()
            .map_or(LiveUpdate::Over, |html| LiveUpdate::Event(event("picture", &html)))
    }))
}
