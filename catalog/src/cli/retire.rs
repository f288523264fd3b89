//! `catalog retire`: calls the replica that takes over, until it is finished.

use crate::retirement::named;
use anstream::{eprintln, println};
use config::Member;
use domain::OperatorName;
use peers::Caller;
use serve::command_line::{Fatal, ReplicaConfig};
use std::collections::BTreeMap;
use std::time::{Duration, Instant};
use wire::calls::{ListStranded, ReadCheck};
use wire::retirement::{Done, RetirementRequest, Stranded, taker};

/// Maximum time for one call: the replica works for two seconds, and queries all others before.
const REQUEST_TIMEOUT: Duration = Duration::from_mins(2);
/// Time before the first progress message.
const REPORT_AFTER: Duration = Duration::from_secs(2);

/// The arguments of the command.
pub(super) struct Retire {
    pub(super) replicas: Vec<String>,
    pub(super) list: bool,
    pub(super) dry_run: bool,
    pub(super) although_it_answers: bool,
    pub(super) by: OperatorName,
}

pub(super) async fn retire(configs: &[ReplicaConfig], retire: Retire) -> Result<(), Fatal> {
    let (caller, members) = connect(configs)?;
    if retire.list {
        return list(&members, &caller).await;
    }
    let replicas = named(&retire.replicas).map_err(Fatal::Usage)?;
    let Retire { dry_run, although_it_answers, by, .. } = retire;
    let request = RetirementRequest { dry_run, although_it_answers, ..RetirementRequest::new(replicas, by) };
    let taker = take_over(&members, &caller, &request).await?;
    if !dry_run && let Some(check) = caller.call(taker, &ReadCheck).await.ok().and_then(|report| report.describe()) {
        println!("{check}");
    }
    Ok(())
}

/// Retires the catalogs of a lost machine, and prints the result. `configs` are those of all catalogs.
///
/// # Errors
/// The catalog's refusal. It is safe to try again.
pub async fn retire_with_machine(configs: &[ReplicaConfig], request: &RetirementRequest) -> Result<(), Fatal> {
    let (caller, members) = connect(configs)?;
    take_over(&members, &caller, request).await.map(drop)
}

fn connect(configs: &[ReplicaConfig]) -> Result<(Caller, Vec<&Member>), Fatal> {
    let first = configs.first().ok_or_else(|| Fatal::Usage("there is no catalog replica".into()))?;
    Ok((Caller::new(&first.secrets, &first.member.name), configs.iter().map(|config| &config.member).collect()))
}

/// Returns the catalog that has taken over.
async fn take_over<'a>(
    members: &[&'a Member],
    caller: &Caller,
    request: &RetirementRequest,
) -> Result<&'a Member, Fatal> {
    let taker = taker(members.iter().map(|member| member.name.as_str()), &request.replicas);
    let taker = taker.and_then(|name| members.iter().find(|member| member.name.as_str() == name));
    let taker = *taker.ok_or_else(|| Fatal::Usage("there is no catalog replica".into()))?;
    print_result(&until_finished(taker, caller, request).await?, taker, request.dry_run);
    Ok(taker)
}

async fn until_finished(taker: &Member, caller: &Caller, request: &RetirementRequest) -> Result<Done, Fatal> {
    let began = Instant::now();
    let mut total = Done::default();
    loop {
        let done = caller.with_timeout(REQUEST_TIMEOUT).call(taker, request).await;
        total = total.and(done.map_err(|error| Fatal::Failed(error.to_string()))?);
        if !total.unfinished {
            return Ok(total);
        }
        if began.elapsed() > REPORT_AFTER {
            eprintln!("so far {} titles, {} units, {} sales", total.titles, total.units, total.sales);
        }
    }
}

fn print_result(total: &Done, taker: &Member, dry_run: bool) {
    for ended in &total.actors {
        println!("{}, actor {}: ends at entry {}", ended.replica, ended.actor, ended.end);
    }
    let Done { titles, units, sales, .. } = total;
    let (name, verb) = (&taker.name, if dry_run { "would take over" } else { "took over" });
    println!(
        "{name} {verb} {units} units of {titles} titles, and {sales} sales that only the order replicas had recorded."
    );
    if total.twice > 0 {
        println!(
            "{} orders were sold twice, and no replica was left to cancel one of the sales: their units are back in stock.",
            total.twice
        );
    }
    if let Some(advice) = total.recount_advice() {
        println!("{advice}");
    }
}

async fn list(members: &[&Member], caller: &Caller) -> Result<(), Fatal> {
    let mut silent = Vec::new();
    for member in members {
        match caller.with_timeout(REQUEST_TIMEOUT).call(member, &ListStranded).await {
            Ok(stranded) => {
                show(&stranded);
                return Ok(());
            }
            Err(error) => silent.push(error.to_string()),
        }
    }
    Err(Fatal::Failed(silent.join("; ")))
}

fn show(stranded: &[Stranded]) {
    let mut by_replica: BTreeMap<&str, Vec<&Stranded>> = BTreeMap::new();
    for gone in stranded {
        by_replica.entry(&gone.replica).or_default().push(gone);
    }
    if by_replica.is_empty() {
        println!("No replica has a former actor: no units are stranded.");
    }
    for Stranded { actor, replica, end, titles, units, .. } in by_replica.into_values().flatten() {
        let end = if end.is_empty() { "not retired" } else { end };
        println!("{replica} was actor {actor}: {units} units of {titles} titles ({end})");
    }
}
