//! Removing a replica, for good or because its disk is lost.

use super::{Act, Check, OperatorStep, Plan, Sign, answers, find, lag, moved, others, taken_out};
use domain::{Problem, ProblemKind};
use placement::Moves;
use shop::desk::ReplicaStatus;
use std::collections::BTreeSet;
use text::formats::counted;
use wire::cart::{COPIES, Layouts};
use wire::readiness::{CartDetail, CatalogDetail, JournalDetail};
use wire::retirement::Done;

/// Returns the plan to retire the catalog `name`. `planned` is the answer of the catalog that would take over, with its name.
pub(crate) fn leaving_catalog(
    name: &str,
    catalogs: &[ReplicaStatus],
    orders: &[ReplicaStatus],
    planned: &Result<(String, Done), Problem>,
) -> Plan {
    let meant = planned.as_ref().map(|(_, done)| done.actors.as_slice()).unwrap_or_default();
    // The last poll may still show the actor that is to be retired as running.
    let is_meant = |status: &ReplicaStatus| {
        let actor = JournalDetail::from_json(&status.seen.detail).actor;
        actor.is_some_and(|actor| meant.iter().any(|ended| ended.actor.to_string() == actor))
    };
    let runs = find(catalogs, name).is_some_and(|status| answers(status) && !is_meant(status));
    let mut plan = Plan { act: Some(Act::Retire), ..Plan::default() };
    plan.must.push(match (runs, planned) {
        (false, _) => Check::when(true, format!("{name} does not answer")),
        (true, Ok(_)) => Check::when(true, format!("{name} has a new identity: this retires the old one")),
        (true, Err(_)) => Check::new(Sign::Wrong, format!("{name} does not run any more")),
    });
    for other in others(catalogs, name) {
        plan.must
            .push(Check::when(answers(other), format!("{} answers: it may have read the last entries", other.name())));
    }
    for order in orders.iter().filter(|order| order.written) {
        plan.must.push(Check::when(answers(order), format!("{} answers: it may know the last sales", order.name())));
    }
    let journals: Vec<_> = catalogs.iter().map(|status| JournalDetail::from_json(&status.seen.detail)).collect();
    let retired: BTreeSet<&str> = journals.iter().flat_map(|journal| &journal.retired).map(String::as_str).collect();
    match planned {
        Ok((_, done)) if is_complete(done, &retired) => return retired_already(name, runs),
        Ok((taker, done)) => would(&mut plan, taker, done, &retired),
        Err(problem) => {
            plan.would.extend(units_to_take_over(name, catalogs));
            plan.refused = Some(format!("{} {}", sentence(&problem.detail), remedy(name, problem)));
        }
    }
    if let (false, Ok((_, done))) = (runs, planned) {
        warn_if_unreachable(&mut plan, name, done.units);
        plan.steps.extend(taken_out(name));
    }
    if !runs && others(catalogs, name).count() == 1 {
        let left = "One catalog is left then: while it is down nothing is sold, and its data has no second copy.";
        plan.warnings.push(left.into());
    }
    plan
}

/// Returns how many units a running catalog holds, which another would take over.
fn units_to_take_over(name: &str, catalogs: &[ReplicaStatus]) -> Option<String> {
    let status = find(catalogs, name).filter(|status| answers(status))?;
    let units = CatalogDetail::from_json(&status.seen.detail).units_held?;
    let units = counted(units, "unit", "units");
    Some(format!("{name} may sell {units} alone now. Another catalog would take over what is left of them."))
}

/// Returns the plan for a catalog that has been retired completely.
pub(crate) fn retired_already(name: &str, runs: bool) -> Plan {
    let would = vec![format!("{name} left no stranded units.")];
    let steps = if runs { Vec::new() } else { taken_out(name).into() };
    Plan { would, steps, ..Plan::default() }
}

fn would(plan: &mut Plan, taker: &str, done: &Done, retired: &BTreeSet<&str>) {
    for ended in &done.actors {
        let verb = if retired.contains(ended.actor.to_string().as_str()) { "ended" } else { "would end" };
        plan.would
            .push(format!("The journal of {} (actor {}) {verb} at entry {}.", ended.replica, ended.actor, ended.end));
    }
    let (units, titles) = (counted(done.units, "unit", "units"), counted(done.titles, "title", "titles"));
    plan.would.push(format!("{taker} would take over {units} of {titles}, and may sell them from then on."));
    if done.sales > 0 {
        let sales = counted(done.sales, "sale", "sales");
        plan.would.push(format!("{taker} would take over {sales} that only order replicas know: their numbers stay."));
    }
    plan.warnings.extend(done.recount_advice());
}

/// Returns whether the retirement is complete.
fn is_complete(done: &Done, retired: &BTreeSet<&str>) -> bool {
    let ended = done.actors.iter().all(|ended| retired.contains(ended.actor.to_string().as_str()));
    ended && done.units == 0 && done.sales == 0
}

/// Adds the risks of retiring a catalog that does not answer.
fn warn_if_unreachable(plan: &mut Plan, name: &str, units: u64) {
    let units = counted(units, "unit", "units");
    plan.warnings.push(format!(
        "Make sure that its process has ended. If it is only disconnected and still sells, up to {units} may be sold a second time \
         before it hears of this: bookend down {name}"
    ));
    plan.warnings.push(format!(
        "If its disk is intact, start it again instead: then nothing is lost. Deliveries and losses that only {name} knew \
         of are forgotten by this: count those books."
    ));
    plan.warnings.push(format!(
        "Its data must not come back: remove the directory {name} of the data directory before it starts on it again."
    ));
}

fn sentence(detail: &str) -> String {
    let text = detail.trim_end_matches('.');
    format!("{text}.")
}

/// Returns what to do if a retirement is refused.
fn remedy(name: &str, problem: &Problem) -> String {
    match problem.kind {
        ProblemKind::StillRunning => format!("Type bookend down {name}, and reload this page."),
        ProblemKind::PeerUnavailable => format!(
            "Type bookend up. If it is lost too, both are retired in one call: bookend catalog retire {name} and its name."
        ),
        ProblemKind::EvidenceUnavailable => "Type bookend up, and reload this page.".into(),
        ProblemKind::WrongTaker => {
            "This frontend has read another env.cfg than the catalogs: bookend reload frontend".into()
        }
        ProblemKind::NeverMember => "There is nothing to retire.".into(),
        ProblemKind::TakerUnavailable | ProblemKind::Starting => "Start it, and reload this page.".into(),
        _ => "Nothing was changed.".into(),
    }
}

/// Returns the plan to remove the order replica `name`. The desk itself makes no change, because order replicas own nothing.
pub(crate) fn leaving_order(name: &str, orders: &[ReplicaStatus]) -> Plan {
    let mut plan = Plan::default();
    plan.would.push("An order replica holds no stock, and copies its orders to the others.".into());
    let Some(status) = find(orders, name).filter(|status| answers(status)) else {
        plan.warnings.push(format!(
            "{name} does not answer. The others restore orders that only it had from the catalogs' journals, with the \
             same ids and numbers."
        ));
        plan.steps.push(OperatorStep::new(
            "To have it back after its disk is lost, start it on an empty directory: it reads everything from the others.",
            &["bookend up"],
        ));
        plan.steps.extend(taken_out(name));
        return plan;
    };
    for other in others(orders, name) {
        let lacks = lag(status, other.name());
        let says = match lacks {
            Some(0) => format!("{} has every order that {name} took", other.name()),
            Some(lacks) => format!("{} has every order that {name} took: {lacks} entries are missing", other.name()),
            None => format!("{} has every order that {name} took: {name} does not know of it", other.name()),
        };
        plan.must.push(Check::when(lacks == Some(0) && answers(other), says));
    }
    if others(orders, name).count() == 0 {
        let only = "It is the only order replica: without it nothing is sold.";
        plan.refused = Some(format!("{only} Add another one first."));
    } else if plan.must.iter().any(|check| check.sign != Sign::Holds) {
        plan.refused = Some("Wait until another replica has everything, and reload this page.".into());
    } else {
        plan.steps.extend(taken_out(name));
    }
    if others(orders, name).count() == 1 {
        plan.warnings.push(
            "One order replica is left then: each order is on one disk alone, and while it is away nothing is sold."
                .into(),
        );
    }
    plan
}

/// Returns the change that removes the cart replica `name`. If it answers, it passes its data on; otherwise it is given up.
pub(crate) fn cart_act(name: &str, carts: &[ReplicaStatus]) -> Act {
    if find(carts, name).is_some_and(answers) { Act::Remove } else { Act::GiveUp }
}

/// Returns the plan for a change of the cart replica `name`. `change` has the current layouts and what would move.
pub(crate) fn leaving_cart(
    name: &str,
    act: Act,
    carts: &[ReplicaStatus],
    change: &Result<(Layouts, Moves), Problem>,
) -> Plan {
    let mut plan = Plan { act: Some(act), ..Plan::default() };
    match change {
        Ok((now, moves)) => {
            let version = now.latest().version.saturating_add(1);
            plan.would.push(format!("Layout {version} would follow layout {}. {}", now.now().version, moved(moves)));
            if let Some(next) = now.next() {
                plan.warnings.push(format!("Layout {} is not complete yet, and this one replaces it.", next.version));
            }
            let holders = now.latest().holders.keys().filter(|holder| *holder != name).count();
            if act != Act::Add && holders < COPIES {
                let copies = counted(holders as u64, "replica", "replicas");
                plan.warnings.push(format!("Each cart and each list would be on {copies} only, and not on {COPIES}."));
            }
        }
        Err(problem) => plan.refused = Some(sentence(&problem.detail)),
    }
    plan.would.push("Carts and lists are read and written meanwhile, by both layouts.".into());
    for other in others(carts, name) {
        plan.must.push(Check::when(answers(other), format!("{} answers: the change waits for it", other.name())));
    }
    if act == Act::GiveUp {
        plan.warnings.push(format!(
            "{name} does not answer. If its disk is intact, start it again (bookend up) and remove it afterwards: this \
             gives up all data that only {name} has."
        ));
    }
    if act != Act::Add {
        plan.steps.extend(taken_out(name));
    }
    plan
}

/// Returns the remaining steps for the cart replica `name`, which is not in the latest layout; `None` if there is more to do.
pub(crate) fn left_cart(name: &str, act: Act, layouts: &Layouts, carts: &[ReplicaStatus]) -> Option<Plan> {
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
        let would = vec![format!("{name} holds nothing under layout {epoch}: it may go.")];
        return Some(Plan { would, steps: taken_out(name).into(), ..Plan::default() });
    }
    let must =
        lacking.iter().map(|other| Check::when(false, format!("{other} has its part of layout {epoch}"))).collect();
    let refused = format!(
        "The layout is changing already. {name} must run until the others have everything; reload this page later."
    );
    Some(Plan { must, refused: Some(refused), ..Plan::default() })
}

#[cfg(test)]
mod tests {
    use super::super::testing::{layouts, silent, status};
    use super::*;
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
        Err(Problem::definite(409, kind, "it is so"))
    }

    #[test]
    fn retirement_plan_shows_moves_and_oversell_risk() {
        let planned = Ok(("catalogA".to_owned(), done(12)));
        let plan = leaving_catalog("catalogB", &[up("catalogA"), silent("catalogB")], &[up("orderA")], &planned);
        assert_eq!(plan.allowed(), Some(Act::Retire));
        assert!(plan.must.iter().all(|check| check.sign == Sign::Holds) && plan.must.len() == 3, "{plan:?}");
        let all = plan.would.join(" ");
        assert!(
            all.contains("would end at entry 7") && all.contains("12 units of 2 titles") && all.contains("1 sale ")
        );
        let warned = plan.warnings.join(" ");
        assert!(warned.contains("up to 12 units") && warned.contains("One catalog is left"), "{warned}");
        assert!(plan.steps[0].lines[0] == "bookend down catalogB", "{plan:?}");
    }

    #[test]
    fn a_refused_retirement_tells_what_to_do_instead() {
        let statuses = [up("catalogA"), status("catalogB", json!({"actor": "x", "units_held": 9}))];
        let plan = leaving_catalog("catalogB", &statuses, &[], &refusal(ProblemKind::StillRunning));
        assert!(plan.would[0].starts_with("catalogB may sell 9 units alone now."), "{plan:?}");
        assert!(plan.allowed().is_none() && plan.steps.is_empty(), "{plan:?}");
        assert_eq!(plan.refused.as_deref(), Some("it is so. Type bookend down catalogB, and reload this page."));
        assert_eq!(plan.must[0].sign, Sign::Wrong);
        for kind in [
            ProblemKind::PeerUnavailable,
            ProblemKind::EvidenceUnavailable,
            ProblemKind::WrongTaker,
            ProblemKind::NeverMember,
            ProblemKind::Starting,
            ProblemKind::Unknown("anything".into()),
        ] {
            assert!(leaving_catalog("catalogB", &statuses, &[], &refusal(kind.clone())).allowed().is_none(), "{kind}");
        }
    }

    #[test]
    fn returned_catalog_stays_and_its_old_actor_is_ended() {
        let planned = Ok(("catalogA".to_owned(), done(0)));
        let knows = status("catalogA", json!({"retired": [ACTOR]}));
        let seems_up = [up("catalogA"), status("catalogB", json!({"actor": ACTOR}))];
        let plan = leaving_catalog("catalogB", &seems_up, &[], &planned);
        assert!(!plan.warnings.is_empty(), "what was seen is older than what is planned: {plan:?}");
        let plan = leaving_catalog("catalogB", &[knows, up("catalogB")], &[], &planned);
        assert!(plan.would[0].contains("ended at entry 7") && plan.warnings.is_empty(), "{plan:?}");
        assert!(plan.steps.is_empty(), "it goes on");
        let knows = status("catalogA", json!({"retired": [ACTOR]}));
        let over = Ok(("catalogA".to_owned(), Done { sales: 0, ..done(0) }));
        let plan = leaving_catalog("catalogB", &[knows, silent("catalogB")], &[], &over);
        assert!(plan.act.is_none() && plan.steps.len() == 2, "{plan:?}");
        let nothing = Ok(("catalogA".to_owned(), Done::default()));
        assert!(leaving_catalog("catalogB", &[up("catalogA")], &[], &nothing).allowed().is_none());
    }

    #[test]
    fn an_order_replica_may_leave_once_the_others_have_all_its_orders() {
        let of = |lag| [status("orderA", json!({"lag": {"orderB": lag}})), up("orderB")];
        let plan = leaving_order("orderA", &of(0));
        assert!(plan.refused.is_none() && plan.steps.len() == 2 && plan.warnings.len() == 1, "{plan:?}");
        assert!(leaving_order("orderA", &of(3)).refused.is_some_and(|reason| reason.contains("Wait")));
        assert!(
            leaving_order("orderA", &of(0)[..1]).refused.is_some_and(|reason| reason.contains("only order replica"))
        );
        let lost = leaving_order("orderB", &[up("orderA"), silent("orderB")]);
        assert!(lost.refused.is_none() && lost.warnings[0].contains("restore orders"), "{lost:?}");
    }

    #[test]
    fn a_cart_replica_that_is_in_no_layout_may_leave_once_the_others_have_all_data() {
        let now = layouts(&["cartA", "cartB"]);
        assert!(left_cart("cartB", Act::Remove, &now, &[]).is_none());
        let request = now.differing(&wire::cart::LayoutDiff { remove: vec!["cartB"], ..Default::default() });
        let mut coming = now.change(request.expect("a layout")).expect("a change");
        let waits = left_cart("cartB", Act::Remove, &coming, &[]).expect("nothing to be done");
        assert!(waits.refused.is_some_and(|reason| reason.contains("must run")) && waits.must.len() == 1);
        assert!(left_cart("cartB", Act::GiveUp, &coming, &[]).is_none(), "it died meanwhile");
        coming.note_whole("cartA");
        for (layout, may_leave) in [("1 to 2", false), ("2", true)] {
            let plan = left_cart("cartB", Act::Remove, &coming, &[status("cartA", json!({"layout": layout}))]);
            assert_eq!(plan.expect("nothing to be done").refused.is_none(), may_leave, "cartA knows layout {layout}");
        }
        let left = left_cart("cartB", Act::GiveUp, &coming, &[]).expect("nothing to be done");
        assert!(left.refused.is_none() && left.steps.len() == 2 && left.act.is_none(), "{left:?}");
        assert!(left_cart("cartB", Act::Add, &coming, &[]).is_none());
    }

    #[test]
    fn live_cart_replica_hands_over_and_a_silent_one_is_given_up() {
        let statuses = [up("cartA"), up("cartB"), up("cartC"), silent("cartD")];
        assert_eq!((cart_act("cartA", &statuses), cart_act("cartD", &statuses)), (Act::Remove, Act::GiveUp));
        let moves = Moves { copies: 3072, moved: 1024, share: 1.0 / 3.0, least_share: 0.25 };
        let change = Ok((layouts(&["cartA", "cartB", "cartC"]), moves));
        let plan = leaving_cart("cartC", Act::Remove, &statuses, &change);
        assert!(plan.would[0].contains("1024 of 3072") && plan.would[0].contains("33 %"), "{plan:?}");
        assert!(plan.warnings[0].contains("on 2 replicas only"), "{plan:?}");
        let lost = leaving_cart("cartD", Act::GiveUp, &statuses, &change);
        assert!(lost.warnings.iter().any(|text| text.contains("gives up all data")), "{lost:?}");
        let refused = Err(Problem::invalid("remove", "cartX holds nothing"));
        assert!(leaving_cart("cartX", Act::Remove, &statuses, &refused).allowed().is_none());
        let added = leaving_cart("cartD", Act::Add, &statuses, &change);
        assert!(added.steps.is_empty() && added.allowed() == Some(Act::Add));
    }
}
