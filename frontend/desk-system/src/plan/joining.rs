//! Adding a replica: the commands to enter, and its progress.

use super::{Check, OperatorStep, Sign, answers, find, lag, others};
use config::{Member, ReplicaName, Tier};
use peers::State;
use shop::system::census::ReplicaStatus;
use text::areas::DeskPlanTexts;
use wire::cart::Layouts;
use wire::readiness::{CartDetail, CatalogDetail};

/// Returns the first free name for another replica of this tier.
pub(crate) fn next_name(tier: Tier, statuses: &[ReplicaStatus]) -> Option<ReplicaName> {
    let names = ('A'..='Z').filter_map(|letter| format!("{tier}{letter}").parse::<ReplicaName>().ok());
    names.into_iter().find(|name| find(statuses, name.as_str()).is_none())
}

/// Returns the steps to add a replica. `written` has the members that env.cfg names, if known.
pub(crate) fn steps(texts: DeskPlanTexts, name: &ReplicaName, written: &[Member]) -> Vec<OperatorStep> {
    let mut steps = Vec::new();
    if written.iter().all(|member| member.name != *name) {
        let host = written.iter().find(|member| member.tier == name.tier()).or(written.first());
        let host = host.map_or_else(|| "127.0.0.1".to_owned(), |member| member.host.to_string());
        let port = written.iter().map(|member| member.port).max().and_then(|port| port.checked_add(1));
        let port = port.map_or_else(|| "PORT".to_owned(), |port| port.to_string());
        let lines = [format!("{name}_ip={host}"), format!("{name}_port={port}")];
        let says = texts.write_lines();
        steps.push(OperatorStep { says: says.into(), lines: lines.into() });
    }
    if matches!(name.tier(), Tier::Catalog | Tier::Order) {
        let command = format!("bookend {} join --name {name}", name.tier());
        steps.push(OperatorStep::new(texts.copy_data(), &[&command]));
    }
    steps.push(OperatorStep::new(texts.reload_others(), &["bookend reload"]));
    let alone = texts.reload_frontends();
    steps.push(OperatorStep::new(alone, &["bookend reload frontend"]));
    steps
}

/// Returns the progress of the replica `name`. `statuses` are the replicas of its tier, and `layouts` those of the cart tier.
pub(crate) fn checks(
    texts: DeskPlanTexts,
    name: &ReplicaName,
    statuses: &[ReplicaStatus],
    layouts: Option<&Layouts>,
) -> Vec<Check> {
    let Some(status) = find(statuses, name.as_str()) else {
        return vec![Check::when(false, texts.is_named(name))];
    };
    let mut checks = vec![written(texts, status), reachable(texts, status)];
    if answers(status) {
        checks.extend(
            others(statuses, name.as_str()).filter(|other| answers(other)).map(|other| meets(texts, other, status)),
        );
        checks.push(match &status.seen.state {
            State::NotReady(reason) => Check::when(false, texts.takes_part(reason)),
            _ => Check::when(true, texts.is_ready()),
        });
        checks.extend(share(texts, status, layouts));
    }
    checks.push(Check::when(status.in_fleet, texts.is_asked()));
    checks
}

/// Returns whether all checks hold.
pub(crate) fn is_settled(checks: &[Check]) -> bool {
    checks.iter().all(|check| check.sign == Sign::Holds)
}

fn written(texts: DeskPlanTexts, status: &ReplicaStatus) -> Check {
    let address = status.seen.member.address();
    if status.written {
        return Check::when(true, texts.is_named_at(address));
    }
    Check::new(Sign::Wrong, texts.was_removed())
}

fn reachable(texts: DeskPlanTexts, status: &ReplicaStatus) -> Check {
    match &status.seen.state {
        State::Unknown => Check::when(false, texts.not_asked()),
        State::Down(reason) => Check::when(false, texts.no_answer(reason)),
        State::NotReady(reason) if !answers(status) => Check::new(Sign::Wrong, texts.no_answer(reason)),
        State::Ready | State::NotReady(_) => Check::when(true, texts.answers()),
    }
}

/// Checks whether another replica of the tier knows this one, and whether this one has read the other's journal.
fn meets(texts: DeskPlanTexts, other: &ReplicaStatus, status: &ReplicaStatus) -> Check {
    let (them, name) = (other.name(), status.name());
    if status.seen.member.tier == Tier::Cart {
        let knows = CartDetail::from_json(&other.seen.detail).present.iter().any(|present| present == name);
        return Check::when(knows, texts.is_known(them));
    }
    match lag(other, name) {
        None => Check::when(false, texts.is_unknown(them)),
        Some(0) => Check::when(true, texts.has_entries(them)),
        Some(lacks) => Check::when(false, texts.lacks_entries(them, lacks)),
    }
}

/// Checks whether the replica has units to sell, or its part of the carts.
fn share(texts: DeskPlanTexts, status: &ReplicaStatus, layouts: Option<&Layouts>) -> Option<Check> {
    match status.seen.member.tier {
        Tier::Catalog => {
            let units = CatalogDetail::from_json(&status.seen.detail).units_held.unwrap_or(0);
            let says = if units > 0 { texts.has_share(units) } else { texts.no_share().to_owned() };
            Some(Check::when(units > 0, says))
        }
        Tier::Cart => Some(part(texts, status.name(), layouts)),
        Tier::Order | Tier::Frontend => None,
    }
}

fn part(texts: DeskPlanTexts, name: &str, layouts: Option<&Layouts>) -> Check {
    let Some(layouts) = layouts else {
        return Check::when(false, texts.no_layout());
    };
    let epoch = layouts.epoch();
    if !layouts.latest().holders.contains_key(name) {
        return Check::when(false, texts.not_in_layout(epoch));
    }
    let lacking: Vec<&str> = layouts.lacking().map(String::as_str).collect();
    if lacking.is_empty() {
        return Check::when(true, texts.has_part(epoch));
    }
    Check::when(false, texts.layout_waits(epoch, lacking.join(", ")))
}

#[cfg(test)]
mod tests {
    use super::super::testing::{layouts, name, new, silent, status, written};
    use super::*;
    use crate::plan::testing::TEXTS;
    use serde_json::json;

    fn says(checks: &[Check]) -> Vec<(&'static str, &str)> {
        checks.iter().map(|check| (check.word(TEXTS), check.says.as_str())).collect()
    }

    #[test]
    fn a_catalog_on_its_way_is_followed_from_the_file_to_its_share() {
        let with_lag = |lag| status("catalogA", json!({"actor": "a", "lag": {"catalogB": 0, "catalogC": lag}}));
        let before = status("catalogA", json!({"actor": "a", "lag": {"catalogB": 0}}));
        let joiner = name("catalogC");
        assert_eq!(
            says(&checks(TEXTS, &joiner, std::slice::from_ref(&before), None)),
            [("Not yet", "catalogC is listed in env.cfg")]
        );
        let silent = new(silent("catalogC"));
        let results = checks(TEXTS, &joiner, &[before.clone(), silent], None);
        assert_eq!(results.iter().map(|check| check.word(TEXTS)).collect::<Vec<_>>(), ["Yes", "Not yet", "Not yet"]);
        let runs = new(status("catalogC", json!({"actor": "c", "units_held": 0, "lag": {}})));
        let results = checks(TEXTS, &joiner, &[before, runs.clone()], None);
        assert!(results[2].says.contains("is still using an older env.cfg"), "{results:?}");
        let results = checks(TEXTS, &joiner, &[with_lag(12), runs], None);
        assert_eq!(results[2].says, "Has all journal entries from catalogA (12 missing)");
        let done = status("catalogC", json!({"actor": "c", "units_held": 7, "lag": {"catalogA": 0}}));
        let results = checks(TEXTS, &joiner, &[with_lag(0), done], None);
        assert!(is_settled(&results) && results[4].says.contains("copies it can sell on its own: 7)"), "{results:?}");
    }

    #[test]
    fn another_clusters_replica_at_its_address_is_wrong_and_its_details_are_ignored() {
        let mut stranger = new(status("orderC", json!({})));
        stranger.seen.state = State::NotReady("a replica of another cluster answers at its address".into());
        let results =
            checks(TEXTS, &name("orderC"), &[status("orderA", json!({"lag": {"orderC": 0}})), stranger], None);
        assert_eq!((results.len(), results[1].word(TEXTS)), (3, "No"));
        assert!(results[1].says.contains("another cluster"), "{results:?}");
    }

    #[test]
    fn a_cart_replica_holds_nothing_before_the_layout_says_so() {
        let statuses =
            [status("cartA", json!({"present": ["cartA", "cartD"]})), status("cartD", json!({"objects": 0}))];
        let results = checks(TEXTS, &name("cartD"), &statuses, Some(&layouts(&["cartA"])));
        assert!(results[4].word(TEXTS) == "Not yet" && results[4].says.contains("isn’t in layout 1"), "{results:?}");
        assert!(is_settled(&checks(TEXTS, &name("cartD"), &statuses, Some(&layouts(&["cartA", "cartD"])))));
        assert!(!is_settled(&checks(TEXTS, &name("cartD"), &statuses, None)));
    }

    #[test]
    fn new_replica_gets_a_free_name_and_syncs_before_joining() {
        let statuses = [status("catalogA", json!({})), status("catalogC", json!({}))];
        let next = next_name(Tier::Catalog, &statuses).expect("a name");
        assert_eq!(next.as_str(), "catalogB");
        let lines: Vec<String> =
            steps(TEXTS, &next, &written(&["catalogA", "orderA"])).into_iter().flat_map(|step| step.lines).collect();
        let expected = ["catalogB_ip=127.0.0.1", "catalogB_port=8012", "bookend catalog join --name catalogB"];
        assert_eq!(lines[..3], expected);
        assert_eq!(lines[3..], ["bookend reload", "bookend reload frontend"]);
        let cart = steps(TEXTS, &name("cartD"), &written(&["cartD"]));
        assert_eq!(cart[0].lines, ["bookend reload"], "it is in the file, and reads nothing beforehand");
    }
}
