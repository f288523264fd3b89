//! The controls of `bookend demo`: a link that signs in, Stop, Kill and Start for each replica, and the switch of the sample traffic.
//!
//! Only the frontend of a demo has these routes. A button runs the command that an operator would type.

use crate::System;
use crate::events::{Cause, EventKind};
use crate::replicas::fleet;
use actix_web::HttpRequest;
use actix_web::web::Data;
use config::{Host, Member, Paths, ReplicaName};
use desk_frame::access::AdministratorForm;
use desk_frame::page::PageResult;
use domain::{Problem, ProblemKind};
use launch::Program;
use serde::Deserialize;
use serve::clock;
use serve::endpoint::Endpoint;
use serve::input::Query;
use std::path::PathBuf;
use std::process::Stdio;
use std::time::Duration;
use tokio::time::timeout;
use web::page::see_other;

/// The address that signs in, with the operator's token as `token`.
pub const SIGN_IN_PATH: &str = "/desk/demo/sign-in";
/// Maximum wait for a command, and then for the probes to notice what it has done, so that the next page shows it.
const MAX_WAIT: Duration = Duration::from_secs(2);

/// The proof that this shop is a demo.
pub struct Demo {
    pause_file: PathBuf,
}

impl Demo {
    /// Returns `None` unless `bookend demo` has made this shop, and no other machine can reach it.
    pub fn find(paths: &Paths, members: &[Member], has_public_address: bool) -> Option<Self> {
        let is_local = members.iter().all(|member| matches!(member.host, Host::Ip(ip) if ip.is_loopback()));
        (is_local && !has_public_address && paths.demo().is_file()).then(|| Self { pause_file: paths.demo_pause() })
    }

    pub(crate) fn has_traffic(&self) -> bool {
        !self.pause_file.exists()
    }
}

pub(crate) fn endpoints() -> Vec<Endpoint> {
    vec![
        serve::endpoint::page_at(SIGN_IN_PATH).get(sign_in),
        desk_frame::endpoint::page_at("/desk/demo/replicas").post(control_replica).into(),
        desk_frame::endpoint::page_at("/desk/demo/traffic").post(switch_traffic).into(),
    ]
}

#[derive(Deserialize)]
struct SignInQuery {
    token: String,
}

async fn sign_in(system: Data<System>, request: HttpRequest, Query(query): Query<SignInQuery>) -> PageResult {
    Ok(desk_frame::sign_in::enter_with_token(&system.shop, &request, "Demo", &query.token, "/desk"))
}

/// The button that was pressed, with the name of its replica.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ControlForm {
    stop: Option<String>,
    kill: Option<String>,
    start: Option<String>,
}

async fn control_replica(
    AdministratorForm(_, form): AdministratorForm<ControlForm>,
    system: Data<System>,
) -> PageResult {
    let (name, command, cause): (_, &[&str], _) = match form {
        ControlForm { stop: Some(name), kill: None, start: None } => (name, &["down"], Some(Cause::Stopped)),
        ControlForm { stop: None, kill: Some(name), start: None } => (name, &["kill"], Some(Cause::Killed)),
        // Without a supervisor, it stays down after the next kill too.
        ControlForm { stop: None, kill: None, start: Some(name) } => (name, &["up", "--supervise", "off"], None),
        ControlForm { .. } => return Err(Problem::invalid("stop", "Send one of stop, kill and start.").into()),
    };
    let unknown = || Problem::definite(ProblemKind::NoSuchReplica, "This page controls no such replica.");
    let name: ReplicaName = name.parse().map_err(|_| unknown())?;
    let fleet = fleet(&system, name.tier());
    if fleet.members().iter().all(|member| member.name != name) {
        return Err(unknown().into());
    }
    // The anchor returns the keyboard's focus to the replica's button.
    let page = see_other(&format!("/desk#control-{name}"));
    // The button may be on a page that was opened earlier.
    if cause.is_some() && fleet.is_gone(&name) {
        return Ok(page);
    }
    system.events.lock().expect_outage(name.as_str(), cause.unwrap_or_default());
    // The command goes on without this request: a catalog that starts may have to wait for its peer.
    let result = timeout(MAX_WAIT, tokio::spawn(run(command, name.clone()))).await;
    let has_effect = match cause {
        Some(_) => timeout(MAX_WAIT, fleet.until_down(&name)).await.is_ok(),
        None => fleet.until_ready(&name, MAX_WAIT).await,
    };
    match result {
        // The second command of a double click fails, because the first one has done the work.
        Ok(Ok(Err(problem))) if !has_effect => {
            system.events.lock().expect_outage(name.as_str(), Cause::Unknown);
            Err(problem.into())
        }
        _ => Ok(page),
    }
}

/// Runs a command of `bookend`, which finds the shop in the environment of this process.
async fn run(arguments: &[&str], replica: ReplicaName) -> Result<(), Problem> {
    let failure = |reason: &str| {
        Problem::uncertain(ProblemKind::NoAnswer, format!("`bookend {} {replica}` has failed: {reason}", arguments[0]))
    };
    let mut command =
        tokio::process::Command::from(Program::own_command().map_err(|error| failure(&error.to_string()))?);
    let output = command.args(arguments).arg(replica.as_str()).stdin(Stdio::null()).output().await;
    let output = output.map_err(|error| failure(&error.to_string()))?;
    if output.status.success() { Ok(()) } else { Err(failure(String::from_utf8_lossy(&output.stderr).trim())) }
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct TrafficForm {
    on: bool,
}

async fn switch_traffic(
    AdministratorForm(_, form): AdministratorForm<TrafficForm>,
    system: Data<System>,
) -> PageResult {
    if let Some(demo) = system.demo.as_ref().filter(|demo| demo.has_traffic() != form.on) {
        let (result, event) = if form.on {
            (tokio::fs::remove_file(&demo.pause_file).await, EventKind::TrafficStart)
        } else {
            (tokio::fs::write(&demo.pause_file, "").await, EventKind::TrafficStop)
        };
        result.map_err(|error| Problem::definite(ProblemKind::Internal, error.to_string()))?;
        system.events.lock().add(clock::steady_ms(), "", event);
    }
    Ok(see_other("/desk#traffic"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_demo_that_other_machines_can_reach_has_no_controls() {
        let directory = tempfile::tempdir().expect("a directory");
        let paths = Paths::new(directory.path());
        let is_demo = |ip: [u8; 4], has_public_address| {
            let name: ReplicaName = "frontend".parse().expect("a name");
            let member = Member { tier: name.tier(), letter: name.letter(), name, host: Host::Ip(ip.into()), port: 1 };
            Demo::find(&paths, &[member], has_public_address).is_some()
        };
        assert!(!is_demo([127, 0, 0, 1], false));
        std::fs::write(paths.demo(), "").expect("created");
        let found = [is_demo([127, 0, 0, 1], false), is_demo([127, 0, 0, 1], true), is_demo([0, 0, 0, 0], false)];
        assert_eq!(found, [true, false, false]);
    }
}
