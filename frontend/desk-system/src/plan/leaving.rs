//! Removing a replica, for good or because its disk is lost.

use super::{Act, Check, OperatorStep, Plan, Sign, answers, find, lag, moved, others, taken_out};
use domain::{ItemId, Problem, ProblemKind};
use placement::Moves;
use shop::system::census::ReplicaStatus;
use std::collections::BTreeSet;
use text::areas::DeskPlanTexts;
use wire::cart::{COPIES, Layouts};
use wire::readiness::{CartDetail, CatalogDetail, JournalDetail};
use wire::retirement::{Done, MAX_NAMED_BOOKS};

/// Returns the plan to retire the catalog `name`. `planned` is the answer of the catalog that would take over, with its name.
pub(crate) fn leaving_catalog(
    texts: DeskPlanTexts,
    name: &str,
    catalogs: &[ReplicaStatus],
    orders: &[ReplicaStatus],
    planned: &Result<(String, Done), Problem>,
) -> Plan {
    let meant = planned.as_ref().map_or_default(|(_, done)| done.actors.as_slice());
    // The last poll may still show the actor that is to be retired as running.
    let is_meant = |status: &ReplicaStatus| {
        let actor = JournalDetail::from_json(&status.seen.detail).actor;
        actor.is_some_and(|actor| meant.iter().any(|ended| ended.actor.to_string() == actor))
    };
    let runs = find(catalogs, name).is_some_and(|status| answers(status) && !is_meant(status));
    let mut plan = Plan { act: Some(Act::Retire), ..Plan::default() };
    plan.must.push(match (runs, planned) {
        (false, _) => Check::when(true, texts.is_silent(name)),
        (true, Ok(_)) => Check::when(true, texts.new_identity(name)),
        (true, Err(_)) => Check::new(Sign::Wrong, texts.has_stopped(name)),
    });
    for other in others(catalogs, name) {
        plan.must.push(Check::when(answers(other), texts.may_have_entries(other.name())));
    }
    for order in orders.iter().filter(|order| order.written) {
        plan.must.push(Check::when(answers(order), texts.may_know_sales(order.name())));
    }
    let journals: Vec<_> = catalogs.iter().map(|status| JournalDetail::from_json(&status.seen.detail)).collect();
    let retired: BTreeSet<&str> = journals.iter().flat_map(|journal| &journal.retired).map(String::as_str).collect();
    match planned {
        Ok((_, done)) if is_complete(done, &retired) => return retired_already(texts, name, runs),
        Ok((taker, done)) => would(texts, &mut plan, taker, done, &retired),
        Err(problem) => {
            plan.would.extend(units_to_take_over(texts, name, catalogs));
            plan.refused = Some(format!("{} {}", sentence(&problem.detail), remedy(texts, name, problem)));
        }
    }
    if let (false, Ok((_, done))) = (runs, planned) {
        warn_if_unreachable(texts, &mut plan, name, done.units);
        plan.steps.extend(taken_out(texts, name));
    }
    if !runs && others(catalogs, name).count() == 1 {
        let left = texts.one_catalog_left();
        plan.warnings.push(left.into());
    }
    plan
}

/// Returns how many units a running catalog holds, which another would take over.
fn units_to_take_over(texts: DeskPlanTexts, name: &str, catalogs: &[ReplicaStatus]) -> Option<String> {
    let status = find(catalogs, name).filter(|status| answers(status))?;
    let units = CatalogDetail::from_json(&status.seen.detail).units_held?;
    let units = texts.units().format(units);
    Some(texts.units_to_take_over(name, units))
}

/// Returns the plan for a catalog that has been retired completely.
pub(crate) fn retired_already(texts: DeskPlanTexts, name: &str, runs: bool) -> Plan {
    let would = vec![texts.nothing_stranded(name)];
    let steps = if runs { Vec::new() } else { taken_out(texts, name).into() };
    Plan { would, steps, ..Plan::default() }
}

fn would(texts: DeskPlanTexts, plan: &mut Plan, taker: &str, done: &Done, retired: &BTreeSet<&str>) {
    for ended in &done.actors {
        plan.would.push(if retired.contains(ended.actor.to_string().as_str()) {
            texts.journal_ended(&ended.replica, ended.actor, ended.end)
        } else {
            texts.journal_would_end(&ended.replica, ended.actor, ended.end)
        });
    }
    let (units, titles) = (texts.units().format(done.units), texts.titles().format(done.titles));
    plan.would.push(texts.would_take_units(taker, units, titles));
    if done.sales > 0 {
        let sales = texts.sales().format(done.sales);
        plan.would.push(texts.would_take_sales(taker, sales));
    }
    plan.warnings.extend(recount_advice(texts, done));
}

/// Names the books whose deliveries were lost, if any.
pub(crate) fn recount_advice(texts: DeskPlanTexts, done: &Done) -> Option<String> {
    let named: Vec<String> = done.lost_deliveries.iter().take(MAX_NAMED_BOOKS).map(ItemId::to_string).collect();
    let more = if done.lost_deliveries.len() > named.len() { texts.more_books() } else { "" };
    (!named.is_empty()).then(|| texts.recount(named.join(", ") + more))
}

/// Returns whether the retirement is complete.
fn is_complete(done: &Done, retired: &BTreeSet<&str>) -> bool {
    let ended = done.actors.iter().all(|ended| retired.contains(ended.actor.to_string().as_str()));
    ended && done.units == 0 && done.sales == 0
}

/// Adds the risks of retiring a catalog that does not answer.
fn warn_if_unreachable(texts: DeskPlanTexts, plan: &mut Plan, name: &str, units: u64) {
    let units = texts.units().format(units);
    plan.warnings.push(texts.may_still_sell(units, name));
    plan.warnings.push(texts.restart_instead(name));
    plan.warnings.push(texts.remove_directory(name));
}

fn sentence(detail: &str) -> String {
    let text = detail.trim_end_matches('.');
    format!("{text}.")
}

/// Returns what to do if a retirement is refused.
fn remedy(texts: DeskPlanTexts, name: &str, problem: &Problem) -> String {
    match problem.kind {
        ProblemKind::StillRunning => texts.stop_it(name),
        ProblemKind::PeerUnavailable => texts.start_peer(name),
        ProblemKind::EvidenceUnavailable => texts.start_all().into(),
        ProblemKind::WrongTaker => texts.other_configuration().into(),
        ProblemKind::NeverMember => texts.nothing_to_retire().into(),
        ProblemKind::TakerUnavailable | ProblemKind::Starting => texts.start_taker().into(),
        _ => texts.nothing_changed().into(),
    }
}

/// Returns the plan to remove the order replica `name`. The desk itself makes no change, because order replicas own nothing.
pub(crate) fn leaving_order(texts: DeskPlanTexts, name: &str, orders: &[ReplicaStatus]) -> Plan {
    let mut plan = Plan::default();
    plan.would.push(texts.holds_no_stock().into());
    let Some(status) = find(orders, name).filter(|status| answers(status)) else {
        plan.warnings.push(texts.orders_are_restored(name));
        plan.steps.push(OperatorStep::new(texts.start_empty(), &["bookend up"]));
        plan.steps.extend(taken_out(texts, name));
        return plan;
    };
    for other in others(orders, name) {
        let lacks = lag(status, other.name());
        let says = match lacks {
            Some(0) => texts.has_orders(other.name(), name),
            Some(lacks) => texts.lacks_orders(other.name(), name, lacks),
            None => texts.unknown_peer(other.name(), name),
        };
        plan.must.push(Check::when(lacks == Some(0) && answers(other), says));
    }
    if others(orders, name).count() == 0 {
        plan.refused = Some(texts.only_order_replica().into());
    } else if plan.must.iter().any(|check| check.sign != Sign::Holds) {
        plan.refused = Some(texts.wait_for_copy().into());
    } else {
        plan.steps.extend(taken_out(texts, name));
    }
    if others(orders, name).count() == 1 {
        plan.warnings.push(texts.one_order_replica_left().into());
    }
    plan
}

/// Returns the change that removes the cart replica `name`. If it answers, it passes its data on; otherwise it is given up.
pub(crate) fn cart_act(name: &str, carts: &[ReplicaStatus]) -> Act {
    if find(carts, name).is_some_and(answers) { Act::Remove } else { Act::GiveUp }
}

/// Returns the plan for a change of the cart replica `name`. `change` has the current layouts and what would move.
pub(crate) fn leaving_cart(
    texts: DeskPlanTexts,
    name: &str,
    act: Act,
    carts: &[ReplicaStatus],
    change: &Result<(Layouts, Moves), Problem>,
) -> Plan {
    let mut plan = Plan { act: Some(act), ..Plan::default() };
    match change {
        Ok((now, moves)) => {
            let version = now.latest().version.saturating_add(1);
            plan.would.push(texts.next_layout(version, now.now().version, moved(texts, moves)));
            if let Some(next) = now.next() {
                plan.warnings.push(texts.layout_replaced(next.version));
            }
            let holders = now.latest().holders.keys().filter(|holder| *holder != name).count();
            if act != Act::Add && holders < COPIES {
                let copies = texts.replicas().format(holders as u64);
                plan.warnings.push(texts.fewer_copies(copies, COPIES));
            }
        }
        Err(problem) => plan.refused = Some(sentence(&problem.detail)),
    }
    plan.would.push(texts.carts_keep_working().into());
    for other in others(carts, name) {
        plan.must.push(Check::when(answers(other), texts.change_waits(other.name())));
    }
    if act == Act::GiveUp {
        plan.warnings.push(texts.gives_up_data(name));
    }
    if act != Act::Add {
        plan.steps.extend(taken_out(texts, name));
    }
    plan
}

/// Returns the remaining steps for the cart replica `name`, which is not in the latest layout; `None` if there is more to do.
pub(crate) fn left_cart(
    texts: DeskPlanTexts,
    name: &str,
    act: Act,
    layouts: &Layouts,
    carts: &[ReplicaStatus],
) -> Option<Plan> {
    let holds = layouts.latest().holders.contains_key(name);
    // If the replica fails before the others have all data, it may still have to be given up.
    if holds || act == Act::Add || (act == Act::GiveUp && layouts.now().holders.contains_key(name)) {
        return None;
    }
    let epoch = layouts.epoch();
    let mut lacking: Vec<&str> = layouts.lacking().map(String::as_str).collect();
    if lacking.is_empty() {
        // A replica that has not learnt the end of the change still counts on `name`.
        let is_behind = |other: &&ReplicaStatus| {
            let layout = CartDetail::from_json(&other.seen.detail).layout;
            answers(other) && layout.is_some_and(|reported| reported != epoch.to_string())
        };
        lacking.extend(others(carts, name).filter(is_behind).map(ReplicaStatus::name));
    }
    if lacking.is_empty() {
        let would = vec![texts.may_go(name, epoch)];
        return Some(Plan { would, steps: taken_out(texts, name).into(), ..Plan::default() });
    }
    let must = lacking.iter().map(|other| Check::when(false, texts.peer_has_part(other, epoch))).collect();
    let refused = texts.layout_is_changing(name);
    Some(Plan { must, refused: Some(refused), ..Plan::default() })
}

#[cfg(test)]
mod tests {
    use super::super::testing::{layouts, silent, status};
    use super::*;
    use crate::plan::testing::TEXTS;
    use serde_json::json;
    use wire::retirement::Ended;

    const ACTOR: &str = "000102030405060708090a0b0c0d0e0f";

    fn done(units: u64) -> Done {
        let ended = Ended { actor: ACTOR.parse().expect("an actor"), replica: "catalogB".into(), end: 7 };
        Done { actors: vec![ended], titles: 2, units, sales: 1, ..Done::default() }
    }

    fn up(name: &str) -> ReplicaStatus {
        status(name, json!({"actor": "x", "lag": {}}))
    }

    fn refusal(kind: ProblemKind) -> Result<(String, Done), Problem> {
        Err(Problem::definite(kind, "it is so").with_status(409))
    }

    #[test]
    fn retirement_plan_shows_moves_and_oversell_risk() {
        let planned = Ok(("catalogA".to_owned(), done(12)));
        let plan = leaving_catalog(TEXTS, "catalogB", &[up("catalogA"), silent("catalogB")], &[up("orderA")], &planned);
        assert_eq!(plan.allowed(), Some(Act::Retire));
        assert!(plan.must.iter().all(|check| check.sign == Sign::Holds) && plan.must.len() == 3, "{plan:?}");
        let all = plan.would.join(" ");
        assert!(
            all.contains("would end at entry 7") && all.contains("12 copies of 2 titles") && all.contains("1 sale ")
        );
        let warned = plan.warnings.join(" ");
        assert!(warned.contains("up to 12 copies") && warned.contains("Only one catalog would be left"), "{warned}");
        assert!(plan.steps[0].lines[0] == "bookend down catalogB", "{plan:?}");
    }

    #[test]
    fn a_refused_retirement_tells_what_to_do_instead() {
        let statuses = [up("catalogA"), status("catalogB", json!({"actor": "x", "units_held": 9}))];
        let plan = leaving_catalog(TEXTS, "catalogB", &statuses, &[], &refusal(ProblemKind::StillRunning));
        assert!(
            plan.would[0].starts_with("catalogB currently holds 9 copies that it can sell on its own."),
            "{plan:?}"
        );
        assert!(plan.allowed().is_none() && plan.steps.is_empty(), "{plan:?}");
        assert_eq!(plan.refused.as_deref(), Some("it is so. Run “bookend down catalogB”, then reload this page."));
        assert_eq!(plan.must[0].sign, Sign::Wrong);
        for kind in [
            ProblemKind::PeerUnavailable,
            ProblemKind::EvidenceUnavailable,
            ProblemKind::WrongTaker,
            ProblemKind::NeverMember,
            ProblemKind::Starting,
            ProblemKind::Internal,
        ] {
            assert!(
                leaving_catalog(TEXTS, "catalogB", &statuses, &[], &refusal(kind.clone())).allowed().is_none(),
                "{kind}"
            );
        }
    }

    #[test]
    fn returned_catalog_stays_and_its_old_actor_is_ended() {
        let planned = Ok(("catalogA".to_owned(), done(0)));
        let knows = status("catalogA", json!({"retired": [ACTOR]}));
        let seems_up = [up("catalogA"), status("catalogB", json!({"actor": ACTOR}))];
        let plan = leaving_catalog(TEXTS, "catalogB", &seems_up, &[], &planned);
        assert!(!plan.warnings.is_empty(), "what was seen is older than what is planned: {plan:?}");
        let plan = leaving_catalog(TEXTS, "catalogB", &[knows, up("catalogB")], &[], &planned);
        assert!(plan.would[0].contains("ended at entry 7") && plan.warnings.is_empty(), "{plan:?}");
        assert!(plan.steps.is_empty(), "it goes on");
        let knows = status("catalogA", json!({"retired": [ACTOR]}));
        let over = Ok(("catalogA".to_owned(), Done { sales: 0, ..done(0) }));
        let plan = leaving_catalog(TEXTS, "catalogB", &[knows, silent("catalogB")], &[], &over);
        assert!(plan.act.is_none() && plan.steps.len() == 2, "{plan:?}");
        let nothing = Ok(("catalogA".to_owned(), Done::default()));
        assert!(leaving_catalog(TEXTS, "catalogB", &[up("catalogA")], &[], &nothing).allowed().is_none());
    }

    #[test]
    fn an_order_replica_may_leave_once_the_others_have_all_its_orders() {
        let of = |lag| [status("orderA", json!({"lag": {"orderB": lag}})), up("orderB")];
        let plan = leaving_order(TEXTS, "orderA", &of(0));
        assert!(plan.refused.is_none() && plan.steps.len() == 2 && plan.warnings.len() == 1, "{plan:?}");
        assert!(leaving_order(TEXTS, "orderA", &of(3)).refused.is_some_and(|reason| reason.contains("Wait")));
        assert!(
            leaving_order(TEXTS, "orderA", &of(0)[..1])
                .refused
                .is_some_and(|reason| reason.contains("only order replica"))
        );
        let lost = leaving_order(TEXTS, "orderB", &[up("orderA"), silent("orderB")]);
        assert!(lost.refused.is_none() && lost.warnings[0].contains("restore any orders"), "{lost:?}");
    }

    #[test]
    fn a_cart_replica_that_is_in_no_layout_may_leave_once_the_others_have_all_data() {
        let now = layouts(&["cartA", "cartB"]);
        assert!(left_cart(TEXTS, "cartB", Act::Remove, &now, &[]).is_none());
        let request = now.differing(&wire::cart::LayoutDiff { remove: vec!["cartB"], ..Default::default() });
        let mut coming = now.change(request.expect("a layout")).expect("a change");
        let waits = left_cart(TEXTS, "cartB", Act::Remove, &coming, &[]).expect("nothing to be done");
        assert!(waits.refused.is_some_and(|reason| reason.contains("Keep cartB running")) && waits.must.len() == 1);
        assert!(left_cart(TEXTS, "cartB", Act::GiveUp, &coming, &[]).is_none(), "it died meanwhile");
        coming.note_whole("cartA");
        for (layout, may_leave) in [("1 to 2", false), ("2", true)] {
            let plan = left_cart(TEXTS, "cartB", Act::Remove, &coming, &[status("cartA", json!({"layout": layout}))]);
            assert_eq!(plan.expect("nothing to be done").refused.is_none(), may_leave, "cartA knows layout {layout}");
        }
        let left = left_cart(TEXTS, "cartB", Act::GiveUp, &coming, &[]).expect("nothing to be done");
        assert!(left.refused.is_none() && left.steps.len() == 2 && left.act.is_none(), "{left:?}");
        assert!(left_cart(TEXTS, "cartB", Act::Add, &coming, &[]).is_none());
    }

    #[test]
    fn live_cart_replica_hands_over_and_a_silent_one_is_given_up() {
        let statuses = [up("cartA"), up("cartB"), up("cartC"), silent("cartD")];
        assert_eq!((cart_act("cartA", &statuses), cart_act("cartD", &statuses)), (Act::Remove, Act::GiveUp));
        let moves = Moves { copies: 3072, moved: 1024, share: 1.0 / 3.0, least_share: 0.25 };
        let change = Ok((layouts(&["cartA", "cartB", "cartC"]), moves));
        let plan = leaving_cart(TEXTS, "cartC", Act::Remove, &statuses, &change);
        assert!(plan.would[0].contains("1024 of 3072") && plan.would[0].contains("33%"), "{plan:?}");
        assert!(plan.warnings[0].contains("on only 2 replicas"), "{plan:?}");
        let lost = leaving_cart(TEXTS, "cartD", Act::GiveUp, &statuses, &change);
        assert!(lost.warnings.iter().any(|text| text.contains("discards any data")), "{lost:?}");
        let refused = Err(Problem::invalid("remove", "cartX holds nothing"));
        assert!(leaving_cart(TEXTS, "cartX", Act::Remove, &statuses, &refused).allowed().is_none());
        let added = leaving_cart(TEXTS, "cartD", Act::Add, &statuses, &change);
        assert!(added.steps.is_empty() && added.allowed() == Some(Act::Add));
    }
}
