//! The state of the shop: which replicas are up and since when, how far they lag, and how many units they hold.
//!
//! All data comes from the replicas' `/readyz` responses and from earlier calls to them. Nothing is requested here, so a visit
//! costs nothing. `/about` and the desk show it.

mod machines;

pub use machines::MachineText;
pub use machines::describe as describe_machines;

use config::{Member, ReplicaName};
use peers::stand_in::stand_in_for;
use peers::{Fleet, Seen, State};
use serde_json::{Value, json};
use serve::clock;
use std::collections::BTreeSet;
use std::time::Instant;
use text::Texts;
use tier_clients::Clients;
use tier_clients::cache::Tally;
use wire::readiness::{CartDetail, CatalogDetail, JournalDetail, OrderDetail};
use wire::retirement::StrandedAlarm;

/// Maximum frozen journals that are listed for a replica. More than one is frozen only after a disaster.
const MAX_FROZEN: usize = 5;

/// The state of this frontend, and of the other tiers as it sees them.
pub struct ReplicaHealth {
    name: ReplicaName,
    started: Instant,
    /// All replicas of a shop on several machines, as env.cfg named them at the start.
    members: Vec<Member>,
    clients: Clients,
}

/// The replicas of each tier, for visitors.
pub struct TierReplicas {
    pub catalogs: Vec<Replica>,
    pub orders: Vec<Replica>,
    pub carts: Vec<Replica>,
}

/// The state of a replica, as text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Replica {
    /// `catalogA`.
    pub name: String,
    /// The address of its page; empty if the visitor may not see that.
    pub href: String,
    /// The CSS style: `up`, `waiting`, `down` or `unknown`.
    pub style: &'static str,
    /// `Up`, `Not ready: catching up`, `Down`.
    pub state: String,
    /// How long it has been in this state: `4 min`.
    pub since: String,
    /// Its reported details: `210 titles`, `in step with its peers`.
    pub facts: Vec<String>,
    /// Whether it is the replica of its tier that answered last.
    pub answered_last: bool,
}

impl ReplicaHealth {
    /// Creates the state of the frontend `name`, which starts now, in a shop with these replicas.
    pub(crate) fn new(name: ReplicaName, members: Vec<Member>, clients: Clients) -> Self {
        Self { name, started: Instant::now(), members, clients }
    }

    /// Returns the machines of the shop by number, without their addresses; none if it has only one.
    pub fn machines(&self, texts: Texts) -> Vec<MachineText> {
        describe_machines(texts, &self.members, |number, _| format!("{} {number}", texts.status().machine()))
    }

    /// Returns the replicas of the other tiers, without links and without the reasons for their states.
    pub fn tiers(&self, texts: Texts) -> TierReplicas {
        let Clients { catalogs, orders, objects, .. } = &self.clients;
        TierReplicas {
            catalogs: replicas_in(texts, catalogs.fleet(), catalogs.answered_last().as_ref()),
            orders: replicas_in(texts, orders.fleet(), orders.answered_last().as_ref()),
            carts: replicas_in(texts, &objects.fleet(), None),
        }
    }

    /// Returns the size, hits and misses of the cache.
    pub fn cache_tally(&self) -> Tally {
        self.clients.cache.tally()
    }

    /// Returns the details of this frontend's `/readyz`: the state of the other replicas, the cache, and the stranded units.
    pub fn readiness_detail(&self) -> Value {
        let Clients { cache, catalogs, orders, objects } = &self.clients;
        let tier = |fleet: &Fleet| -> Value {
            fleet
                .view()
                .into_iter()
                .map(|seen| (seen.member.name.to_string(), state_name(&seen.state).into()))
                .collect::<serde_json::Map<_, _>>()
                .into()
        };
        json!({
            "catalogs": tier(catalogs.fleet()),
            "orders": tier(orders.fleet()),
            "carts": tier(&objects.fleet()),
            "cache": cache.tally(),
            "stranded": stranded(catalogs.fleet()),
        })
    }

    pub fn name(&self) -> &str {
        self.name.as_str()
    }

    /// Returns the uptime in seconds.
    pub fn up_s(&self) -> u64 {
        self.started.elapsed().as_secs()
    }
}

/// Describes each journal that one of these replicas has frozen, for operators.
pub fn frozen_journals(texts: Texts, replicas: &[Seen]) -> BTreeSet<String> {
    let details: Vec<JournalDetail> = replicas.iter().map(|seen| JournalDetail::from_json(&seen.detail)).collect();
    details.iter().flat_map(frozen).map(|(journal, reason)| texts.desk_system().journal(journal, reason)).collect()
}

/// Returns one replica of a `tier`, for operators.
pub fn for_operators(texts: Texts, seen: &Seen, tier: &[Seen], last: Option<&ReplicaName>) -> Replica {
    let mut replica = replica(texts, seen, last, clock::now_ms());
    replica.href = format!("/desk/replicas/{}", seen.member.name);
    match (&seen.state, stand_in_for(tier, seen.member.name.as_str())) {
        (State::NotReady(reason), _) => replica.state = format!("{}: {reason}", replica.state),
        (State::Down(_), Some(stand_in)) => {
            replica.style = "waiting";
            replica.state = texts.desk_system().stopped_with_stand_in(&stand_in.name);
        }
        (State::Down(_), None) => {
            replica.state = format!("{}: {}", replica.state, texts.desk_system().not_responding());
        }
        (State::Ready | State::Unknown, _) => {}
    }
    let layout = CartDetail::from_json(&seen.detail).layout;
    replica.facts.extend(layout.map(|epoch| texts.desk_system().layout(epoch)));
    replica.facts.extend(frozen_journals(texts, std::slice::from_ref(seen)));
    replica
}

fn replicas_in(texts: Texts, fleet: &Fleet, last: Option<&ReplicaName>) -> Vec<Replica> {
    let now_ms = clock::now_ms();
    fleet.view().iter().map(|seen| replica(texts, seen, last, now_ms)).collect()
}

fn replica(texts: Texts, seen: &Seen, last: Option<&ReplicaName>, now_ms: u64) -> Replica {
    let (style, state) = match &seen.state {
        State::Ready => ("up", texts.status().up().to_owned()),
        State::NotReady(_) => ("waiting", texts.status().not_ready().to_owned()),
        State::Down(_) => ("down", texts.status().down().to_owned()),
        State::Unknown => ("unknown", texts.status().unknown().to_owned()),
    };
    let facts =
        if matches!(seen.state, State::Ready | State::NotReady(_)) { facts(texts, &seen.detail) } else { Vec::new() };
    Replica {
        name: seen.member.name.to_string(),
        href: String::new(),
        style,
        state,
        since: texts.duration(now_ms.saturating_sub(seen.since_ms) / 1000),
        facts,
        answered_last: last == Some(&seen.member.name),
    }
}

/// Returns what a replica reports, as text. Unknown fields are left out.
fn facts(texts: Texts, detail: &Value) -> Vec<String> {
    let CatalogDetail { journal: journals, titles, units_held, .. } = CatalogDetail::from_json(detail);
    let cart = CartDetail::from_json(detail);
    let status_texts = texts.status();
    let mut facts = Vec::new();
    facts.extend(titles.map(|titles| texts.titles(titles)));
    facts.extend(units_held.map(|units| status_texts.units_held().format(units)));
    facts.extend(OrderDetail::from_json(detail).orders.map(|orders| status_texts.orders_stored().format(orders)));
    facts.extend(cart.objects.map(|objects| status_texts.objects_stored().format(objects)));
    facts.extend(Some(cart.hints).filter(|hints| *hints > 0).map(|hints| status_texts.hints_stored().format(hints)));
    if cart.whole == Some(false) {
        facts.push(status_texts.filling().into());
    }
    if let Some(lag) = &journals.lag {
        let behind: Vec<String> = lag
            .iter()
            .map(|(peer, entries)| (peer, *entries))
            .filter(|(_, entries)| *entries > 0)
            .map(|(peer, entries)| status_texts.peer_lacks(entries, peer))
            .collect();
        if behind.is_empty() && !lag.is_empty() {
            facts.push(status_texts.in_sync().into());
        }
        facts.extend(behind);
    }
    facts.extend(frozen(&journals).map(|(journal, _)| status_texts.journal_frozen(journal)));
    if !journals.retired.is_empty() {
        facts.push(status_texts.journals_retired().format(journals.retired.len() as u64));
    }
    facts
}

/// Returns the frozen journals by their writers, with the reason. A journal has two histories, for example, if its replica went
/// on writing after a backup was restored.
fn frozen(journals: &JournalDetail) -> impl Iterator<Item = (&str, &str)> {
    journals.frozen.iter().take(MAX_FROZEN).map(|(actor, reason)| (id_prefix(actor), reason.as_str()))
}

/// Returns the first digits of an id, enough to tell it from others.
fn id_prefix(id: &str) -> &str {
    id.get(..8).unwrap_or(id)
}

/// Returns the alarm of the catalog that reports the most stranded units. The alarm has zero units if all can be sold.
pub fn stranded(catalogs: &Fleet) -> StrandedAlarm {
    let alarms = catalogs.view().into_iter().filter(|seen| matches!(seen.state, State::Ready | State::NotReady(_)));
    worst(alarms.map(|seen| seen.detail))
}

/// Returns the number of gift cards that have paid more than their value.
pub fn overdrawn_cards(catalogs: &Fleet) -> u64 {
    let ready = catalogs.view().into_iter().filter(|seen| matches!(seen.state, State::Ready));
    ready.filter_map(|seen| CatalogDetail::from_json(&seen.detail).overdrawn_cards).max().unwrap_or(0)
}

fn worst(details: impl Iterator<Item = Value>) -> StrandedAlarm {
    let alarms = details.filter_map(|detail| CatalogDetail::from_json(&detail).stranded);
    alarms.max_by_key(|alarm| alarm.units).unwrap_or_default()
}

fn state_name(state: &State) -> &'static str {
    match state {
        State::Unknown => "unknown",
        State::Ready => "ready",
        State::NotReady(_) => "not ready",
        State::Down(_) => "down",
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use text::ENGLISH;
    use text::Language;

    #[test]
    fn the_alarm_with_the_most_stranded_units_is_shown() {
        let command = "catalog retire catalogB";
        let alarm = |units| json!({"stranded": {"units": units, "command": command, "settling": false}});
        assert_eq!(worst([alarm(3), json!(null), alarm(340), alarm(0)].into_iter()).units, 340);
        assert_eq!(worst([json!({"stranded": "nothing"})].into_iter()), StrandedAlarm::default());
    }

    #[test]
    fn a_replicas_report_is_shown_as_text() {
        let catalog = json!({"actor": "00", "titles": 1, "units_held": 12, "lag": {"catalogB": 0}, "frozen": {}});
        assert_eq!(facts(ENGLISH, &catalog), ["1 title", "can sell 12 copies on its own", "in sync with the others"]);
        let order =
            json!({"orders": 2, "lag": {"orderB": 1, "orderC": 0}, "frozen": {"0a": "it forked"}, "retired": ["0b"]});
        let forked = "no longer accepts new entries from journal 0a";
        assert_eq!(facts(ENGLISH, &order), ["2 orders", "orderB is 1 entry behind", forked, "1 journal is retired"]);
        let journals = JournalDetail::from_json(&order);
        assert_eq!(frozen(&journals).collect::<Vec<_>>(), [("0a", "it forked")], "the operator is told why");
        assert_eq!(facts(Language::German.texts(), &order)[..2], ["2 Bestellungen", "orderB liegt 1 Eintrag zurück"]);
        let cart = json!({"objects": 3, "hints": 1, "layout": "1", "whole": false});
        assert_eq!(
            facts(ENGLISH, &cart),
            ["3 baskets, lists and accounts", "holding 1 record for others", "copying data from the others"]
        );
        assert_eq!(facts(ENGLISH, &json!({"objects": 1, "hints": 0, "whole": true})), ["1 basket, list or account"]);
        for strange in [json!({}), json!(null), json!({"titles": "many", "lag": 3})] {
            assert_eq!(facts(ENGLISH, &strange), [""; 0], "{strange}");
        }
    }
}
