//! The map of the shop: its replicas, the calls between them, and the rates of the last ten seconds.
//!
//! It is a grid of ordinary elements whose borders are the lines. So it fits any number of replicas, and becomes a list on a phone.

use super::state::Condition;
use crate::System;
use crate::events::{Cause, Event};
use askama::Template;
use config::ReplicaName;
use domain::handover::HandoverStatus;
use peers::{Seen, State};
use serve::clock;
use serve::recent::{Count, WINDOW_S};
use std::collections::BTreeMap;
use text::Texts;
use wire::readiness::{CatalogDetail, JournalDetail};

#[derive(Template)]
#[template(path = "parts/desk/system/map.html")]
pub(super) struct Map {
    texts: Texts,
    is_demo: bool,
    shares_database: bool,
    frontend: Frontend,
    orders: Vec<Node>,
    catalogs: Vec<Node>,
    carts: Vec<Node>,
    /// The rates of all calls of one kind.
    buy_rate: String,
    sell_rate: String,
    read_rate: String,
    object_rate: String,
}

struct Frontend {
    name: String,
    request_rate: String,
    purchases: String,
    /// The other frontends, which count their own requests.
    others: Vec<Node>,
    /// The order replicas of the last purchases.
    turns: Vec<ReplicaName>,
    hit_percent: Option<u64>,
    cache_reads: String,
    placement: String,
    quorum: String,
    repairs: String,
}

/// A replica on the map.
struct Node {
    name: ReplicaName,
    condition: Condition,
    may_be_slow: bool,
    badge: String,
    note: String,
    /// Its percentage of the purchases or reads, if there were any.
    share: Option<u64>,
    /// The calls that it gets from this frontend, and a catalog's sales. Those of a catalog that is away are unknown.
    rate: String,
    sell_rate: String,
    /// The propagation between this replica and the one above it.
    link: Option<Link>,
}

struct Link {
    tone: &'static str,
    state: String,
    rates: String,
}

/// Formats a number of tenths: `0.4`, `6` or `1,200`.
pub(super) fn tenths(texts: Texts, tenths: u64) -> String {
    if tenths < 100 && !tenths.is_multiple_of(10) {
        format!("{}{}{}", tenths / 10, texts.formats().decimal_separator(), tenths % 10)
    } else {
        texts.number((tenths + 5) / 10)
    }
}

/// Formats the number of events in each second of the window.
pub(super) fn per_second(texts: Texts, count: u64) -> String {
    tenths(texts, count * 10 / WINDOW_S)
}

fn rate(texts: Texts, count: u64) -> String {
    texts.desk_overview().rate(per_second(texts, count))
}

/// Returns the details of a replica that answers. Those of any other are outdated.
fn report(seen: &Seen) -> Option<CatalogDetail> {
    matches!(seen.state, State::Ready | State::NotReady(_)).then(|| CatalogDetail::from_json(&seen.detail))
}

impl Node {
    fn new(texts: Texts, seen: &Seen, tier: &[Seen], events: &[Event]) -> Self {
        let words = texts.desk_overview();
        let condition = Condition::new(seen, tier, events);
        let since = texts.duration(clock::now_ms().saturating_sub(seen.since_ms) / 1000);
        let covered = HandoverStatus::from_json(&seen.detail).stands_in_for;
        let (badge, note) = match &condition {
            Condition::Up => (
                if covered.is_empty() { texts.status().up().into() } else { words.stands_in().into() },
                seen.uptime_ms.map_or_default(|uptime_ms| words.up_for(texts.duration(uptime_ms / 1000))),
            ),
            Condition::NotReady(_) => (texts.status().not_ready().into(), String::new()),
            Condition::HandedOver(_) => (words.stopped_for(since), words.handed_over().into()),
            Condition::Down(Cause::Stopped) => (words.stopped_for(since), String::new()),
            Condition::Down(Cause::Killed) => (words.killed_ago(since), String::new()),
            Condition::Down(Cause::Unknown) => (words.down_for(since), String::new()),
        };
        let [rate, sell_rate] = Default::default();
        let (name, may_be_slow) = (seen.member.name.clone(), seen.may_be_slow);
        Self { name, condition, may_be_slow, badge, note, share: None, rate, sell_rate, link: None }
    }

    const fn is_down(&self) -> bool {
        matches!(self.condition, Condition::Down(_) | Condition::HandedOver(_))
    }

    /// Whether a demo offers Start instead of Stop and Kill. A replica that is only late for a probe is still running.
    const fn can_start(&self) -> bool {
        self.is_down() && !(self.may_be_slow && matches!(self.condition, Condition::Down(Cause::Unknown)))
    }

    /// Returns its classes in the style sheet.
    fn style(&self) -> String {
        format!("{}{}", self.condition.tone(), if self.is_down() { " away" } else { "" })
    }
}

/// Returns how many entries a replica lacks, according to the `reports` of those that answer.
fn count_missing(seen: &Seen, reports: &[JournalDetail]) -> u64 {
    let lag = reports.iter().filter_map(|report| report.lag.as_ref()?.get(seen.member.name.as_str())).sum();
    if report(seen).is_some() {
        return lag;
    }
    // A peer that has started since this one went away knows nothing of it, and reports its whole journal as missing.
    let own = JournalDetail::from_json(&seen.detail).heads;
    let beyond = |report: &JournalDetail| -> u64 {
        report.heads.iter().map(|(actor, seq)| seq.saturating_sub(own.get(actor).copied().unwrap_or(0))).sum()
    };
    if own.is_empty() { 0 } else { reports.iter().map(beyond).max().unwrap_or(0).min(lag) }
}

impl Link {
    fn new(texts: Texts, pair: [&Seen; 2], tier: &[Seen]) -> Self {
        let words = texts.desk_overview();
        let reports: Vec<JournalDetail> = tier.iter().filter_map(report).map(|detail| detail.journal).collect();
        let missing = pair.map(|seen| count_missing(seen, &reports));
        let pushes = pair.map(|seen| report(seen)?.journal.recent_pushes);
        let lags = pair.iter().zip(missing).filter(|(_, entries)| *entries > 0);
        let lags: Vec<String> = lags.map(|(seen, entries)| words.is_behind(entries, &seen.member.name)).collect();
        // Both may answer this frontend, and still not reach each other.
        let is_split = pair.iter().all(|seen| report(seen).is_some_and(|detail| detail.misses_peer))
            && reports.len() == tier.len();
        let is_stuck = missing.iter().zip(pushes).any(|(entries, pushes)| *entries > 0 && pushes == Some(0));
        let has_contact = !pushes.contains(&None) && !is_split;
        let state = match (lags.is_empty(), has_contact) {
            (true, true) => words.in_sync().into(),
            (true, false) => words.no_contact().into(),
            (false, _) => lags.join(", "),
        };
        let rates = pushes[0].zip(pushes[1]).map(|(up, down)| words.pushes(rate(texts, down), rate(texts, up)));
        Self {
            tone: if has_contact && !is_stuck { "good" } else { "wait away" },
            state,
            rates: rates.unwrap_or_default(),
        }
    }
}

/// Returns the rate of all sales. It is only a minimum while the window has the last sales of a catalog that can't report them any more.
fn sell_rate(texts: Texts, catalogs: &[Seen]) -> String {
    let has_just_left = |seen: &Seen| report(seen).is_none() && clock::now_ms() < seen.since_ms + WINDOW_S * 1000;
    let reported = rate(texts, catalogs.iter().filter_map(|seen| report(seen)?.recent_sales).sum());
    if catalogs.iter().any(has_just_left) { format!("≥\u{a0}{reported}") } else { reported }
}

/// Returns the catalogs or the order replicas, with their shares of what this frontend has asked for.
fn paired_nodes(texts: Texts, tier: &[Seen], served: &BTreeMap<String, Count>, events: &[Event]) -> Vec<Node> {
    let total = recent_sum(served);
    let node = |(place, seen): (usize, &Seen)| {
        let own = served.get(seen.member.name.as_str()).map_or(0, |count| count.recent);
        let node = Node::new(texts, seen, tier, events);
        let copies = report(seen).and_then(|detail| detail.units_held);
        Node {
            share: (own * 100 + total / 2).checked_div(total),
            rate: rate(texts, own),
            sell_rate: report(seen).and_then(|detail| detail.recent_sales).map_or_default(|sales| rate(texts, sales)),
            link: place.checked_sub(1).map(|above| Link::new(texts, [&tier[above], seen], tier)),
            note: copies
                .map_or_else(|| node.note.clone(), |copies| texts.desk_overview().copies_held(texts.number(copies))),
            ..node
        }
    };
    tier.iter().enumerate().map(node).collect()
}

fn recent_sum(served: &BTreeMap<String, Count>) -> u64 {
    served.values().map(|count| count.recent).sum()
}

impl Frontend {
    fn new(texts: Texts, system: &System, others: &[Seen], events: &[Event]) -> Self {
        let words = texts.desk_overview();
        let (clients, purchases) = (&system.clients, &system.shop.buying.purchases.counters);
        let (hits, misses) = clients.cache.recent_hits_and_misses();
        let size = clients.objects.quorum_size();
        let (placement, quorum) = match () {
            () if system.shares_database => (words.shared_database().into(), words.asks_one().into()),
            () if size.holders >= clients.objects.fleet().members().len() => {
                (words.each_has_all().into(), words.quorum_size(size.holders, size.needed))
            }
            () => (words.placed_on(size.holders), words.quorum_size(size.holders, size.needed)),
        };
        Self {
            name: system.shop.system.health.name().into(),
            request_rate: per_second(
                texts,
                system.responses.answered.in_window() + system.responses.failed.in_window(),
            ),
            purchases: words
                .purchases(texts.number(purchases.sold.read().recent), texts.number(purchases.failed.read().recent)),
            others: others.iter().map(|seen| Node::new(texts, seen, others, events)).collect(),
            turns: clients.orders.last_turns(),
            hit_percent: (hits * 100 + hits.midpoint(misses)).checked_div(hits + misses),
            cache_reads: words.cache_reads(per_second(texts, hits + misses)),
            placement,
            quorum,
            repairs: words.read_repairs(clients.objects.work().values().map(|work| work.repairs).sum()),
        }
    }
}

impl Map {
    pub(super) fn new(texts: Texts, system: &System, other_frontends: &[Seen], events: &[Event]) -> Self {
        let clients = &system.clients;
        let (purchases, reads) = (clients.orders.purchases_served(), clients.catalogs.reads_served());
        let (catalogs, carts) = (clients.catalogs.fleet().view(), clients.objects.fleet().view());
        let work = clients.objects.work();
        let cart = |seen: &Seen| {
            let answers = work.get(seen.member.name.as_str()).map_or(0, |work| work.recent_answers);
            Node { note: texts.desk_overview().answers(rate(texts, answers)), ..Node::new(texts, seen, &carts, events) }
        };
        Self {
            texts,
            is_demo: system.demo.is_some(),
            shares_database: system.shares_database,
            frontend: Frontend::new(texts, system, other_frontends, events),
            orders: paired_nodes(texts, &clients.orders.fleet().view(), &purchases, events),
            catalogs: paired_nodes(texts, &catalogs, &reads, events),
            carts: carts.iter().map(cart).collect(),
            buy_rate: rate(texts, recent_sum(&purchases)),
            sell_rate: sell_rate(texts, &catalogs),
            read_rate: rate(texts, recent_sum(&reads)),
            object_rate: rate(texts, work.values().map(|work| work.recent_answers).sum()),
        }
    }

    pub(super) fn conditions(&self) -> Vec<(ReplicaName, Condition)> {
        let nodes = [&self.orders, &self.catalogs, &self.carts].into_iter().flatten();
        nodes.map(|node| (node.name.clone(), node.condition.clone())).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::plan::testing::silent;

    #[test]
    fn a_replica_that_is_only_late_keeps_its_stop_button() {
        let can_start = |may_be_slow| {
            let seen = Seen { may_be_slow, ..silent("catalogB").seen };
            Node::new(text::Language::English.texts(), &seen, &[], &[]).can_start()
        };
        assert_eq!([true, false].map(can_start), [false, true]);
    }
}
